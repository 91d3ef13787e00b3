"""A stand-in model for real agent programs. It plays a script, so that a test decides what the agent does."""

import json
import re
import ssl
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any, NamedTuple

Step = str | tuple[str, dict[str, Any]]
Event = dict[str, Any]


class Turn(NamedTuple):
    """What the user, a tool or the assistant said."""

    role: str
    text: str


class Refusal(NamedTuple):
    """An HTTP error that the model returns instead of an answer."""

    status: int
    error: Event
    headers: dict[str, str]


def usage_limit(resets_at: int) -> Refusal:
    """Return a 429 for an exhausted plan, with the reset time in Anthropic's headers and in OpenAI's body."""
    error = {"type": "usage_limit_reached", "message": "The usage limit has been reached", "resets_at": resets_at}
    headers = {
        "anthropic-ratelimit-unified-status": "rejected",
        "anthropic-ratelimit-unified-reset": str(resets_at),
        "anthropic-ratelimit-unified-representative-claim": "five_hour",
        "retry-after": str(resets_at - int(time.time())),
    }
    return Refusal(429, error, headers)


ACCOUNT = {"id": "a", "workspace_backend_origin": "https://chatgpt.com", "account_routing_override": "NO_CONSTRAINT"}
"""Codex looks a subscription's account up before its first request."""
RENEWED_LOGIN = {"access_token": "renewed", "refresh_token": "next", "expires_in": 86_400, "scope": "user:inference"}
RATE_LIMIT = Refusal(429, {"type": "rate_limit_error", "message": "Too many requests"}, {})
BAD_LOGIN = Refusal(401, {"type": "authentication_error", "message": "Invalid API key"}, {})
OUTAGE = Refusal(503, {"type": "api_error", "message": "Service unavailable"}, {})
BAD_REQUEST = Refusal(400, {"type": "invalid_request_error", "message": "The image is too large"}, {})


class Model:
    """Speaks as Anthropic's messages, OpenAI's responses and chat completions, and Gemini's API do."""

    def __init__(self) -> None:
        self.script: list[Step] = []
        """What the assistant does in a conversation: a text to say, or a tool to call with these arguments.

        In arguments `$td` and `$ls` stand for the id and the lease of the last todo that it was shown.
        """
        self.asked: list[list[Turn]] = []
        """The whole conversation, each time that an answer was wanted."""
        self.tools: list[str] = []
        """The tools that the last request offered."""
        self.bodies: list[str] = []
        """Each request for an answer, with its system prompt and its descriptions of tools."""
        self.refusal: Refusal | None = None
        """While set, every request gets this error."""
        self.refusals: dict[str, Refusal] = {}
        """The same for the requests to one path."""
        self.renewals: list[str] = []
        """Each request for a new access token."""
        self.requests: list[tuple[str, dict[str, str]]] = []
        """The host and path of each request for an answer, and its headers together with the model's name."""
        self.tls: ssl.SSLContext | None = None
        """With this, it also acts as an HTTPS proxy behind which it is every host."""
        self.input_tokens = 1
        self.output_tokens = 1
        """What each request to Anthropic's or OpenAI's API is said to have used."""
        self.served = 0
        """How many requests it has answered, including those for a title or a summary."""
        self.searches = 0
        """How many of them have looked up a hidden tool."""
        self.think_s = 0.0
        self.at_once = self.most_at_once = 0
        model = self

        class Handler(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def log_message(self, *_: object) -> None:
                """Print nothing."""

            def do_GET(self) -> None:
                self.answer(json.dumps({"data": [], "models": [], "accounts": [ACCOUNT]}).encode(), "application/json")

            do_HEAD = do_GET

            def do_CONNECT(self) -> None:
                assert model.tls
                self.send_response(200)
                self.end_headers()
                with model.tls.wrap_socket(self.connection, server_side=True) as connection:
                    Handler(connection, self.client_address, self.server)
                self.close_connection = True

            def do_POST(self) -> None:
                content = self.rfile.read(int(self.headers["content-length"]))
                path = self.path.partition("?")[0]
                if path.endswith("/oauth/token"):
                    model.renewals.append(content.decode())
                    return self.answer(json.dumps(RENEWED_LOGIN).encode(), "application/json")
                wanted = json.loads(content)
                speak = next((each for end, each in DIALECTS.items() if path.endswith(end)), None)
                if speak is None:  # Claude Code also asks how many tokens a text has
                    return self.answer(b'{"input_tokens": 1, "totalTokens": 1}', "application/json")
                headers = {name.lower(): value for name, value in self.headers.items()}
                model.requests.append((headers["host"] + path, headers | {"model": wanted.get("model")}))
                model.bodies.append(json.dumps(wanted))
                if refusal := model.refusals.get(path, model.refusal):
                    error = refusal.error | ({"code": refusal.status} if speak is _contents else {})
                    body = json.dumps({"type": "error", "error": error}).encode()
                    return self.answer(body, "application/json", refusal.status, **refusal.headers)
                turns, tools, as_events = speak(wanted)
                events = as_events(model.next_step(turns, tools), f"{time.time_ns()}", wanted.get("model"))
                _set_usage(events, speak, model.input_tokens, model.output_tokens)
                model.served += 1
                lines = [
                    f"event: {event.get('type')}\n" * ("type" in event) + f"data: {json.dumps(event)}\n\n"
                    for event in events
                ]
                return self.answer("".join(lines).encode(), "text/event-stream")

            def answer(self, body: bytes, kind: str, status: int = 200, **headers: str) -> None:
                self.send_response(status)
                for name, value in headers.items():
                    self.send_header(name, value)
                self.send_header("content-type", kind)
                self.send_header("content-length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

        self.server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server.server_port}"
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def next_step(self, turns: list[Turn], tools: list[str]) -> Step:
        """Return what the assistant does now, by how often it has spoken."""
        if not set(tools) - {"respond_in_schema"}:  # a title for the conversation, a note to remember, or the like
            return "ok"
        searches = [turn.text for turn in turns if turn.role == "tool" and turn.text.startswith("<functions>")]
        spoken = sum(turn.role == "assistant" for turn in turns) - len(searches)
        step = self.script[spoken] if spoken < len(self.script) else "I have read it."
        hidden = _find_hidden_tool(step, tools)
        if hidden and not any(f'"{hidden}"' in search for search in searches):
            self.searches += 1
            return "tool_search", {"query": f"select:{hidden}"}
        self.asked.append(turns)
        self.tools = tools
        self.at_once += 1
        self.most_at_once = max(self.at_once, self.most_at_once)
        time.sleep(self.think_s)
        self.at_once -= 1
        if isinstance(step, str):
            return step
        name = _find_tool(step[0], tools)
        arguments, shown = json.dumps(step[1]), "\n".join(turn.text for turn in turns)
        for mark, pattern in (("$td", r"td_[0-9a-f-]{36}"), ("$ls", r"ls_[0-9a-f-]{36}")):
            arguments = arguments.replace(mark, (re.findall(pattern, shown) or ["?"])[-1])
        if hidden:
            return "tool_call", {"name": hidden, "arguments": json.loads(arguments)}
        return (name, json.loads(arguments)) if name else f"There is no tool {step[0]} among {tools}."


def _find_tool(name: str, tools: list[str]) -> str | None:
    return next((tool for tool in tools if name in (tool, re.sub(r".*(__|postroom[_-])", "", tool))), None)


def _find_hidden_tool(step: Step, tools: list[str]) -> str | None:
    """Qwen Code may not show the tools of MCP servers. The model then looks each up, which is no step of a script."""
    if isinstance(step, str) or _find_tool(step[0], tools) or "tool_call" not in tools:
        return None
    return f"mcp__postroom__{step[0]}"


def _set_usage(events: list[Event], speak: Any, input: int, output: int) -> None:
    total = input + output
    if speak is _messages:  # like the real API, it tells the output only at the end of a message
        events[0]["message"]["usage"] = {"input_tokens": input, "output_tokens": 1}
        events[-2]["usage"] = {"input_tokens": input, "output_tokens": output}
    elif speak is _responses:
        events[-1]["response"]["usage"] = {"input_tokens": input, "output_tokens": output, "total_tokens": total}
    elif speak is _completions:
        for event in events:
            event["usage"] = {"prompt_tokens": input, "completion_tokens": output, "total_tokens": total}


def _text(content: Any) -> str:
    if isinstance(content, list):
        return "\n".join(part.get("text") or _image(part) or _text(part.get("content")) for part in content)
    return content or ""


def _image(part: Event) -> str:
    return f"<image {part.get('source') or part.get('image_url')}>" if "image" in part.get("type", "") else ""


def _messages(wanted: dict[str, Any]) -> tuple[list[Turn], list[str], Any]:
    turns = [Turn(turn["role"], _text(turn["content"])) for turn in wanted["messages"]]
    return turns, [tool["name"] for tool in wanted.get("tools", ())], _as_messages


def _as_messages(step: Step, id: str, model: str) -> list[Event]:
    block: Event = {"type": "text", "text": ""}
    delta: Event = {"type": "text_delta", "text": step}
    if not isinstance(step, str):
        block = {"type": "tool_use", "id": f"toolu_{id}", "name": step[0], "input": {}}
        delta = {"type": "input_json_delta", "partial_json": json.dumps(step[1])}
    usage = {"input_tokens": 1, "output_tokens": 1}
    message = {"id": id, "type": "message", "role": "assistant", "model": model, "content": [], "usage": usage}
    end = {"stop_reason": "end_turn" if isinstance(step, str) else "tool_use", "stop_sequence": None}
    return [
        {"type": "message_start", "message": message},
        {"type": "content_block_start", "index": 0, "content_block": block},
        {"type": "content_block_delta", "index": 0, "delta": delta},
        {"type": "content_block_stop", "index": 0},
        {"type": "message_delta", "delta": end, "usage": usage},
        {"type": "message_stop"},
    ]


def _responses(wanted: dict[str, Any]) -> tuple[list[Turn], list[str], Any]:
    turns = [
        Turn(
            "assistant" if item.get("type", "").endswith("_call") else item.get("role", "tool"),
            _text(item.get("content") or item.get("output")),
        )
        for item in wanted["input"]
        if item.get("type") != "reasoning"
    ]
    tools = wanted.get("tools", ())
    inner = [f"{tool['name']}__{one['name']}" for tool in tools for one in tool.get("tools", ())]
    return turns, [tool.get("name", tool["type"]) for tool in tools] + inner, _as_responses


def _as_responses(step: Step, id: str, model: str) -> list[Event]:
    item: Event = {"type": "message", "role": "assistant", "id": id, "content": [{"type": "output_text", "text": step}]}
    if not isinstance(step, str):
        space, _, name = step[0].rpartition("__")
        item = {"type": "function_call", "call_id": id, "name": name, "arguments": json.dumps(step[1])}
        item |= {"namespace": space} if space else {}
        if name == "apply_patch":  # a freeform tool, which takes text instead of JSON
            item = {"type": "custom_tool_call", "call_id": id, "name": name, **step[1]}
    usage = {"input_tokens": 1, "output_tokens": 1, "total_tokens": 2}
    item |= {"id": id, "status": "completed"}
    texts = [step] if isinstance(step, str) else []
    return [
        {"type": "response.created", "response": {"id": id, "created_at": 1, "model": model}},
        {"type": "response.output_item.added", "output_index": 0, "item": item | ({"content": []} if texts else {})},
        *({"type": "response.output_text.delta", "item_id": id, "delta": text} for text in texts),
        {"type": "response.output_item.done", "output_index": 0, "item": item},
        {"type": "response.completed", "response": {"id": id, "model": model, "output": [item], "usage": usage}},
    ]


def _completions(wanted: dict[str, Any]) -> tuple[list[Turn], list[str], Any]:
    turns = [Turn(turn["role"], _text(turn.get("content"))) for turn in wanted["messages"]]
    return turns, [tool["function"]["name"] for tool in wanted.get("tools") or ()], _as_completions


def _as_completions(step: Step, id: str, model: str) -> list[Event]:
    said: Event = {"content": step}
    if not isinstance(step, str):
        function = {"name": step[0], "arguments": json.dumps(step[1])}
        said = {"tool_calls": [{"index": 0, "id": id, "type": "function", "function": function}]}
    end = "stop" if isinstance(step, str) else "tool_calls"
    usage = {"prompt_tokens": 1, "completion_tokens": 1, "total_tokens": 2}
    head = {"id": id, "object": "chat.completion.chunk", "created": 1, "model": model, "usage": usage}
    parts = [({"role": "assistant", **said}, None), ({}, end)]
    return [{**head, "choices": [{"index": 0, "delta": delta, "finish_reason": why}]} for delta, why in parts]


def _contents(wanted: dict[str, Any]) -> tuple[list[Turn], list[str], Any]:
    def text(part: Event) -> str:
        return part.get("text") or (f"<image {part['inlineData']}>" if "inlineData" in part else json.dumps(part))

    turns = [
        Turn("assistant" if turn["role"] == "model" else "user", "\n".join(map(text, turn["parts"])))
        for turn in wanted["contents"]
    ]
    tools = [each["name"] for tool in wanted.get("tools", ()) for each in tool.get("functionDeclarations", ())]
    return turns, tools, _as_contents


def _as_contents(step: Step, id: str, model: str) -> list[Event]:
    part = {"text": step} if isinstance(step, str) else {"functionCall": {"name": step[0], "args": step[1]}}
    usage = {"promptTokenCount": 1, "candidatesTokenCount": 1, "totalTokenCount": 2}
    candidate = {"content": {"role": "model", "parts": [part]}, "finishReason": "STOP"}
    return [{"candidates": [candidate], "usageMetadata": usage}]


DIALECTS = {
    "messages": _messages,
    "responses": _responses,
    "chat/completions": _completions,
    ":streamGenerateContent": _contents,
}
