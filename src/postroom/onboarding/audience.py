"""Make sure that somebody hears of a question or a pull request."""

import click

from postroom.errors import Invalid
from postroom.forges.accounts import has_bot_name
from postroom.onboarding.dialog import say
from postroom.onboarding.plan import Plan


def check_target(url: str) -> str:
    import apprise

    if not (url.startswith(("env:", "file:")) or apprise.Apprise.instantiate(url)):
        raise Invalid("this is no address for notifications", hint="use an Apprise URL, such as ntfys://ntfy.sh/TOPIC")
    return url


def offer_notifications(plan: Plan, account: str, *, url: str | None, may_ask: bool) -> None:
    """A forge notifies nobody of their own activity. Whether an account is the user's own, only they know."""
    if not (url or has_bot_name(account)) and "source" in plan.tables:
        other = (
            "a GitHub App (--app-id) or a machine account" if plan.location.kind == "github" else "a machine account"
        )
        say(
            f"Postroom writes as {account}. If that is your own account, the forge does not notify you of its pull "
            f"requests and questions, and you cannot approve them. To avoid that, use {other}."
        )
        if not (plan.notifies or may_ask):
            say("For notifications from Postroom itself: postroom init --notify ntfys://ntfy.sh/TOPIC")
        while may_ask and not plan.notifies and url is None:
            try:
                typed = click.prompt(
                    "Notify you at, such as ntfys://ntfy.sh/TOPIC (Enter for nowhere)", "", show_default=False
                )
                url = typed.strip() and check_target(typed.strip())
            except Invalid as error:
                say(f"{error}; {error.hint}")
    if url:
        plan.tables["notify"] = {
            "name": plan.source.name if plan.source else plan.name,
            "url": url,
            "queues": [plan.queue],
        }
