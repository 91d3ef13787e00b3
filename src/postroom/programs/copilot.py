"""Copilot CLI, run as `copilot --acp`."""

import json
from collections.abc import Iterator

from postroom.programs.acp.program import AcpProgram
from postroom.programs.base import MCP_COMMAND, MCP_VARIABLES
from postroom.programs.events import merged, read_jsonc
from postroom.programs.model import Account
from postroom.programs.profile_builder import HostEnvironment, ProfileBuilder, parse_headers

TOKEN = "COPILOT_GITHUB_TOKEN"
URL = "COPILOT_PROVIDER_BASE_URL"
PROVIDER_KEYS = ("COPILOT_PROVIDER_BEARER_TOKEN", "COPILOT_PROVIDER_API_KEY")
PLANS = ("", "individual.", "business.", "enterprise.")


class Copilot(AcpProgram):
    """GitHub's Copilot CLI. Its login could push to all the user's repositories, so the sandbox gets only a token."""

    passes_server = False  # it drops a session's stdio servers

    def _options(self) -> list[str]:
        variables = {name: f"${{{name}}}" for name in MCP_VARIABLES}
        server = {"type": "local", "command": MCP_COMMAND[0], "args": MCP_COMMAND[1:], "env": variables, "tools": ["*"]}
        return ["--additional-mcp-config", json.dumps({"mcpServers": {"postroom": server}}), "--allow-tool=postroom"]

    def _find_accounts(self, host: HostEnvironment) -> Iterator[Account]:
        variables = host.variables
        if url := variables.get(URL):
            identity = (url, *(variables.get(name, "") for name in PROVIDER_KEYS))
            yield Account(description=f"the provider in {URL}", identity=identity, variable=URL)
        for name, token in host.pick([TOKEN, "GH_TOKEN", "GITHUB_TOKEN"]).items():
            yield Account(description=f"the Copilot subscription in {name}", identity=(token,), is_subscription=True)
        folder = host.path("COPILOT_HOME", ".copilot")
        state = read_jsonc(folder / "config.json")
        user = state["lastLoggedInUser"] or state["last_logged_in_user"]
        yield Account.of_login(folder, "Copilot subscription", user["login"].text)

    def _configure_sandbox(self, builder: ProfileBuilder) -> None:
        folder = builder.host.path("COPILOT_HOME", ".copilot")
        variables = builder.host.variables
        user = merged(read_jsonc(folder / "config.json"), read_jsonc(folder / "settings.json"))
        builder.files[".copilot/settings.json"] = json.dumps(user.pick("model", "effortLevel", "deniedUrls"))
        if url := variables.get(URL):
            headers = parse_headers(variables.get("COPILOT_PROVIDER_HEADERS", "").replace(r"\n", "\n"))
            if not builder.relay_variables("provider", URL, url, PROVIDER_KEYS, headers):
                builder.variables[URL] = builder.relay("provider", url, [], headers)
        elif token := variables.get(TOKEN):
            builder.variables[TOKEN] = token
            builder.reaches_model = True
            plan_urls = [f"https://api.{plan}githubcopilot.com" for plan in PLANS]
            builder.allow_urls("github", "https://api.github.com", *plan_urls)
