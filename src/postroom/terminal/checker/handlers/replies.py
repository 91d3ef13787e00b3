"""What an agent in a terminal is told about its verdict. `checking/steps/verdict.py` decides that verdict."""

from dataclasses import replace

from postroom.checking.findings import LOST_TESTS
from postroom.checking.outcome import Cause, Outcome
from postroom.checking.reporting.api import IS_DATA, advise, list_lines, render_text
from postroom.checking.steps.api import Completion, Judgement, list_failures, list_losses, list_untold, summarize_losses
from postroom.sandbox.causes import cut_middle
from postroom.terminal.checker.execution.runner import Result
from postroom.terminal.checker.git_state.submission import Submission

MAX_FAILURE_LINES = 30
MAX_FAILURE_CHARACTERS = 3000
_IS_CUT = "[…] Run the command yourself for its whole output."
_NO_TRY = "This does not count toward your three tries."
_ADVICE = {
    Cause.SHARED_STATE: (
        f"{_NO_TRY} If you have run a migration or left a server running, undo that. "
        "Otherwise leave the code as it is, and ask your user to repair the tests' database or service."
    ),
    Cause.OTHER_CODE: (
        f"{_NO_TRY} Run any command that is named above. If the tests have reached a server of yours, stop it. "
        "If the server is not yours, leave it running, and let the tests start their own on a free port."
    ),
}


def send_back_for_merge(submission: Submission, completion: Completion) -> Judgement | None:
    """Return a refusal if the agent should first merge some predecessors."""
    unmerged = [loss for loss in list_untold(submission.losses, completion) if loss.is_unmerged]
    if not unmerged:
        return None
    lines = [f"No test has run, since {summarize_losses(unmerged)}. To merge that:", f"    {submission.merge_command}"]
    if submission.patch_command:
        lines += [
            "If your sandbox does not let git write to .git, run this instead:",
            f"    {submission.patch_command}",
        ]
    lines.append("If you have left it out on purpose, complete the todo again, and say why in the result.")
    work = replace(completion.work, verdict="incomplete", summary=summarize_losses(unmerged))
    return Judgement(work, is_refused=True, text="\n".join(lines), topics=[loss.topic for loss in unmerged])


def add_reply(judgement: Judgement, submission: Submission, result: Result, completion: Completion) -> Judgement:
    """Return a judgement with its text for the agent."""
    work = judgement.work
    if judgement.topics:
        return judgement
    if judgement.is_refused:
        failure = describe_failure(result, f"{work.revision}, in {work.directory}")
        # Lost work is often why the tests fail. It comes first, since the failure ends with the tests' own output.
        losses = submission.losses if result.losses is None else result.losses
        lines = [
            *list_losses(list_untold(losses, completion)),
            failure,
            *(f"⚠️ {warning}" for warning in submission.warnings),
        ]
        refusal = judgement._replace(text="\n".join(lines))
        return _ask_to_install(refusal, submission.installs, completion) if submission.installs else refusal

    findings = judgement.findings if result.findings else []
    reported = list_lines(findings, "warning")
    parts = [replace(work, warnings=[warning for warning in work.warnings if warning not in reported]).describe()]
    if findings:
        parts.append(render_text(findings, commit=submission.commit[:7], all_notes=True))
        parts += [*filter(None, map(advise, findings)), IS_DATA]
    return judgement._replace(text="\n\n".join(parts))


def describe_failure(result: Result, place: str) -> str:
    """Return a new failure, or why there is no verdict, in a few lines."""
    if result.outcome is Outcome.FAILED:
        lines = [f"❌ {line}" for line in list_failures(result.findings)]
    elif result.cause is Cause.CHANGE:
        lines = [f"❌ this change keeps the check from giving a verdict: {result.obstacle}"]
        lines += [f"❌ {finding.describe()}" for finding in result.findings if finding.kind in LOST_TESTS]
    else:
        lines = [f"There is no verdict: {result.obstacle}."]
    if result.cause in _ADVICE:
        lines.append(_ADVICE[result.cause])
    lines += [f"{refusal}. Only your user can do that." for refusal in result.refusals]
    if result.own_prepare:
        lines.append(
            f"The check makes a new database of its own. To replace yours in the same way: {result.own_prepare}"
        )
    explanation = [line for line in result.explanation.strip().splitlines() if f"❌ {line.rstrip('.')}" not in lines]
    details = "\n".join(cut_middle(explanation, MAX_FAILURE_LINES, _IS_CUT))
    if len(details) > MAX_FAILURE_CHARACTERS:
        details = f"{details[:MAX_FAILURE_CHARACTERS]}\n{_IS_CUT}"
    return "\n".join([*lines, f"Checked: {place}. {IS_DATA}", details])


def _ask_to_install(refusal: Judgement, installs: str, completion: Completion) -> Judgement:
    """A missing package can cause any failure, so the first one after such a change is not blamed on the agent."""
    advice = f"The check installs nothing, and {installs}."
    if installs in completion.told:
        return refusal._replace(text=f"{refusal.text}\n{advice}")
    text = f"{advice} If you have not done so, do that first. {_NO_TRY}\n{refusal.text}"
    summary = f"the check fails, perhaps since {installs}"
    work = replace(refusal.work, verdict="unchecked", summary=summary)
    return refusal._replace(work=work, text=text, question="", topics=[installs])
