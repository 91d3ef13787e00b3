"""What all forges have in common. Accounts are login names; a deleted account is the empty string."""

from enum import StrEnum
from typing import Annotated, Literal

from pydantic import AwareDatetime, BaseModel, BeforeValidator, ConfigDict

from postroom.core.text import clean
from postroom.forges.linkbacks import is_linkback

ForgeKind = Literal["github", "gitlab", "gitea"]
CommentId = int | str
"""A number on a forge. Other trackers use UUIDs."""
Text = Annotated[str, BeforeValidator(lambda value: "" if value is None else clean(value))]


class Record(BaseModel):
    model_config = ConfigDict(frozen=True, extra="forbid", defer_build=True)


class Location(Record):
    """Where a repository is hosted."""

    kind: ForgeKind
    url: str
    """The forge's web address, such as `https://github.com`."""
    repository: str
    """`owner/name`; on GitLab also `group/subgroup/name`."""
    fork: str = ""
    """The fork on the same forge that gets our branches, if the repository itself does not."""


class Repository(Record):
    name: Text
    """The current name, which differs from the location's after a rename."""
    url: Text
    clone_url: str
    default_branch: Text
    private: bool
    archived: bool
    can_push: bool
    """Whether the account's role allows pushing. The token may allow less: see `Forge.access`."""
    id: int = 0
    has_issues: bool = True
    has_pulls: bool = True
    pulls_need_write_access: bool = False
    """Whether only accounts that can push may open a pull request."""
    parent: Text = ""
    """For a fork, the name of the repository that it was forked from."""


class Access(Record):
    """What a token may do in a repository. Problems and warnings are sentences that include the fix."""

    account: str
    repository: Repository
    problems: tuple[str, ...]
    """Why publishing would fail."""
    warnings: tuple[str, ...]


class Quota(Record):
    limit: int
    remaining: int
    resets_at: AwareDatetime


class Ref(Record):
    """An issue or a pull request. GitLab numbers the two separately."""

    number: int
    pull: bool = False

    def __str__(self) -> str:
        return f"{'!' if self.pull else '#'}{self.number}"


class Issue(Record):
    """An issue, or the conversation of a pull request."""

    ref: Ref
    title: Text
    body: Text
    author: Text
    url: Text
    open: bool
    locked: bool
    labels: tuple[Text, ...]
    assignees: tuple[Text, ...]
    created_at: AwareDatetime
    updated_at: AwareDatetime
    synced_with: tuple[tuple[Text, int], ...] = ()
    """The repository and number of each issue on a forge that the tracker keeps equal to this one."""
    earlier_authors: tuple[Text, ...] = ()
    """If `author` is an editor who is no member: the creator, and then the other such editors."""
    confidential: bool = False
    """Fewer people may read it than its project's other issues."""
    id: str = ""
    """The id by which the tracker's webhooks name it, if that is not its number."""
    priority: Text = ""
    """The name of its priority, in a tracker that has a field for that."""


class Blocker(Record):
    """An open issue that has to be closed before another. It has no title, which not every reader may see."""

    ref: Ref
    project: str = ""
    """Empty for the tracker's own."""
    confidential: bool = False


class PullRequest(Record):
    number: int
    title: Text
    body: Text
    author: Text
    url: Text
    open: bool
    merged: bool
    draft: bool
    head: Text
    head_sha: Text
    base: Text
    fork: bool
    conflict: bool | None
    """None while unknown. Reliable only in the result of `Forge.pull_request`."""
    closed_at: AwareDatetime | None = None
    """When it was merged or closed."""
    head_repository: int | None = None
    """The id of the repository that has the branch, unless that was deleted."""

    @property
    def ref(self) -> Ref:
        return Ref(number=self.number, pull=True)


class Comment(Record):
    id: CommentId
    author: Text
    body: Text
    url: Text
    created_at: AwareDatetime
    updated_at: AwareDatetime
    passage: Text = ""
    """For an inline comment, the part of the issue's description that it is about."""


class Quoted(Record):
    """Somebody's words, given as context. The author may be untrusted."""

    author: Text
    body: Text
    updated_at: AwareDatetime | None = None


class LineComment(Record):
    path: Text
    line: int | None
    body: Text
    diff_hunk: Text = ""
    start_line: int | None = None
    """Set if the comment concerns a range, which ends at `line`."""
    parents: tuple[Quoted, ...] = ()
    """The earlier comments of its thread, oldest first."""


class NewLineComment(Record):
    """A comment on a line that a pull request's diff shows on its new side."""

    path: str
    line: int
    old_path: str
    """Differs from `path` only for a renamed file."""
    old_line: int | None
    """The line's number before the change, or None if it was added."""
    body: str


class NewReview(Record):
    """A review that neither approves nor requests changes."""

    commit: str
    body: str
    comments: tuple[NewLineComment, ...]
    marker: str
    """Identifies the review, so that it is posted once."""


class Verdict(StrEnum):
    APPROVED = "approved"
    CHANGES_REQUESTED = "changes_requested"
    COMMENTED = "commented"


class Action(StrEnum):
    OPENED = "opened"
    EDITED = "edited"
    LABELLED = "labelled"
    UNLABELLED = "unlabelled"
    ASSIGNED = "assigned"
    UNASSIGNED = "unassigned"
    REVIEW_REQUESTED = "review_requested"
    CLOSED = "closed"
    REOPENED = "reopened"
    MERGED = "merged"
    COMMENT = "comment"
    COMMENT_EDITED = "comment_edited"
    REVIEW = "review"


class Activity(Record):
    """One thing that an account did to an issue or pull request."""

    key: str
    """Distinguishes activities of one action on one issue. For a comment or review, the forge's id."""
    action: Action
    issue: Issue
    """The state when it was read, not when the activity happened."""
    actor: Text
    """For an edit, the text's author: the APIs name no editor, and any other editor is a project member."""
    at: AwareDatetime
    target: Text = ""
    """The label, assignee or requested reviewer."""
    on_behalf_of: Text = ""
    """The account that had an integration do this. It may be answered, but does not vouch for the text."""
    text: Text = ""
    url: Text = ""
    """The link to a comment or review."""
    comment_id: CommentId | None = None
    verdict: Verdict | None = None
    line_comments: tuple[LineComment, ...] = ()
    passage: Quoted | None = None
    """What an inline comment is about. These are not the actor's words, so they are no part of `full_text`."""

    @property
    def id(self) -> str:
        """Unique within the repository, and the same whichever method returned the activity."""
        return f"{self.issue.ref}:{self.action}:{self.key}"

    @property
    def is_linkback(self) -> bool:
        """Whether it is a comment that an integration has written in the actor's name."""
        return self.action == Action.COMMENT and is_linkback(self.text)

    @property
    def full_text(self) -> str:
        """The text, followed by a review's line comments."""
        lines = [f"{each.path}:{each.line or ''} {each.body}" for each in self.line_comments]
        return "\n\n".join(filter(None, [self.text, *lines]))


class Changes(Record):
    activities: tuple[Activity, ...]
    """Oldest first."""
    cursor: str
    """Opaque. Store it in the same transaction as the activities. It stays the same while the repository is quiet."""
    more: bool = False
    """Whether a backlog remains, so that the next call should follow at once."""
    priorities: dict[int, str] = {}
    """The `priority` of each recently updated issue, by its number. A change of that is no activity."""


class CheckState(StrEnum):
    PENDING = "pending"
    PASSED = "passed"
    FAILED = "failed"
    NEUTRAL = "neutral"
    """Skipped, cancelled, or allowed to fail."""


class Check(Record):
    """The latest result of one CI job or commit status."""

    id: str
    """Unique for the commit; a rerun has a new id."""
    name: Text
    state: CheckState
    description: Text
    url: Text
    job_id: int | None = None
    """Set if the forge may have a log."""
    project: int | None = None
    """The id of the fork that has run the job, if any."""
    ran: bool = True
    """False if it failed without running a step, so that no commit can fix it. The description has the reason."""
    ended_at: AwareDatetime | None = None
    """For a commit status, when it was set. On GitLab, only jobs have it."""


class CheckResults(Record):
    checks: tuple[Check, ...]
    refused: tuple[str, ...]
    """The kinds of results that the token may not read, as phrases such as "commit statuses"."""


class AttachedFile(Record):
    """A file that is attached to an issue or its comment, and that the text does not link."""

    ref: Ref
    name: Text
    author: Text
    created_at: AwareDatetime | None
    """None if the tracker cannot tell since when it is attached."""
    is_editable: bool = False
    """Its author can rename it without a trace, and can attach an older upload by editing the issue."""
    link: str
    """What a text would embed it by. Empty if that is unknown, so that it may belong to a restricted comment."""


class Attachment(Record):
    """An image or a text file that was uploaded to the forge."""

    url: str
    """Exactly as written in the text."""
    name: str
    """A safe file name with the extension of the real type. Two links to one attachment have the same name."""
    content: bytes
    problem: str
    """Why the content is empty."""
