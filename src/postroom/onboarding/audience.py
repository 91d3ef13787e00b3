"""Make sure that somebody hears of a question or a pull request."""

from postroom.errors import Invalid
from postroom.forges.accounts import has_bot_name
from postroom.onboarding.dialog import Dialog
from postroom.onboarding.plan import Plan


def check_target(url: str) -> str:
    import apprise

    if not (url.startswith(("env:", "file:")) or apprise.Apprise.instantiate(url)):
        raise Invalid(
            "this is not an address for notifications", hint="use an Apprise URL, such as ntfys://ntfy.sh/TOPIC"
        )
    return url


def offer_notifications(plan: Plan, account: str, *, url: str | None, dialog: Dialog) -> str:
    """Return a note, unless a person has heard it already.

    A forge notifies nobody of their own activity. Whether an account is the user's own, only they know.
    """
    if not (url or has_bot_name(account)) and "source" in plan.tables:
        other = "a GitHub App (--app-id)" if plan.location.kind == "github" else "a machine account"
        note = (
            f"Postroom posts as {account}. If that is your own account, you get no notifications and cannot approve "
            f"the pull requests. Use {other} to avoid that"
        )
        if plan.notifies or not dialog.may_ask:
            return f"{note}." if plan.notifies else f"{note}, or be notified: postroom init --notify URL"
        dialog.say(f"{note}.")
        while url is None:
            try:
                typed = dialog.ask("URL for notifications, such as ntfys://ntfy.sh/TOPIC (Enter for none)", default="")
                url = typed and check_target(typed)
            except Invalid as error:
                dialog.say(f"{error}; {error.hint}")
    if url:
        plan.tables["notify"] = {
            "name": plan.source.name if plan.source else plan.source_name,
            "url": url,
            "queues": [plan.queue],
        }
    return ""
