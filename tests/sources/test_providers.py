"""What providers sign and say: published signatures, their own libraries as judges, and any value in any place."""

import json
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from slack_sdk.signature import Clock, SignatureVerifier
from standardwebhooks import Webhook

from postroom.sources.mentions import find_mentions
from postroom.sources.providers import PROVIDERS
from postroom.sources.settings import Genuine, Source, fingerprint
from postroom.sources.settings_file import load_sources
from postroom.sources.signatures import Refused, Signed, WebhookRequest
from sources.support import NOW, sample

KEY = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"
BODY = '{"action":"create","type":"Issue","data":{"title":"déjà vu 👋"},"webhookTimestamp":1700000000000}'.encode()
SLACK = (
    b"token=xyzz0WbapA4vBCDEFasx0q6G&team_id=T1DC2JH3J&team_domain=testteamnow&channel_id=G8PSS9T3V"
    b"&channel_name=foobar&user_id=U2CERLKJA&user_name=roadrunner&command=%2Fwebhook-collect&text="
    b"&response_url=https%3A%2F%2Fhooks.slack.com%2Fcommands%2FT1DC2JH3J%2F397700885554%2F96rGlfmibIGlgcZRskXaIFfN"
    b"&trigger_id=398738663015.47445629121.803a0bc887a14d10d2c447fce8b6703c"
)
FORGE = "e0ac233de70199b42d340e2fcc1f0fe4d40c6de98e9ed801d37ef7c5755533da"
VECTORS: list[tuple[str, str, bytes, int, dict[str, str]]] = [
    # Published by GitHub, Slack, Standard Webhooks, Svix and in RFC 4231.
    ("github", "It's a Secret to Everybody", b"Hello, World!", NOW, {
        "X-Hub-Signature-256": "sha256=757107ea0eb2509fc211221cce984b8a37570b6d7586c22c46f4379c8b043e17",
    }),
    ("slack", "8f742231b10e8888abcd99yyyzzz85a5", SLACK, 1531420618, {
        "X-Slack-Signature": "v0=a2114d57b48eac39b9ad189dd8316235a7b4a8d21a10bd27519666489c69b503",
        "X-Slack-Request-Timestamp": "1531420618",
    }),
    ("standard", KEY.removeprefix("whsec_"), b'{"test": 2432232314}', 1614265330, {
        "webhook-id": "msg_p5jXN8AQM9LWM0D4loKWxJek",
        "webhook-timestamp": "1614265330",
        "webhook-signature": "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=",
    }),
    ("svix", "whsec_plJ3nmyCDGBKInavdOK15jsl", b'{"event_type":"ping","data":{"success":true}}', 1731705121, {
        "svix-id": "msg_loFOjxBNrRLzqYUf",
        "svix-timestamp": "1731705121",
        "svix-signature": "v1,rAvfW3dJ/X/qxhsaXPOyyCGmRKsaKWcsNccKXlIktD0=",
    }),
    ("generic", "Jefe", b"what do ya want for nothing?", NOW, {
        "X-Signature": "5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843",
    }),
    # Made with openssl.
    ("gitea", "the-forge-secret-0123456789", BODY, NOW, {"X-Gitea-Signature": FORGE}),
    ("forgejo", "the-forge-secret-0123456789", BODY, NOW, {"X-Forgejo-Signature": FORGE}),
    ("linear", "linear_wh_0123456789abcdef", BODY, NOW, {
        "Linear-Signature": "bc0bbc842d18d9869c2d77106f6fb1d73c2022fb31621873e5dccd63c783c3ed",
    }),
    ("sentry", "sentry-client-secret-0123456789abcdef", BODY, NOW, {
        "Sentry-Hook-Signature": "b66a8b34f58bd17fafa77425eccaf5e0ce358a01b4b20c8eebe030dc72495601",
    }),
    ("pagerduty", "pagerduty-secret-0123456789abcdef", BODY, NOW, {
        "X-PagerDuty-Signature": f"v1={'0' * 64},v1=444afc8be4ed4d5728e5ae0cf2df783f4bdf16eb4e44129057d750d069f0d93d",
    }),
    ("stripe", "whsec_c3RyaXBlIGtleXMgYXJlIHRha2VuIGxpdGVyYWxseQ", BODY, NOW, {
        "Stripe-Signature": "t=1700000000,v1=fcfc156e595dbc19e644e40db18c16a647ddee9c0aecb2ac4a02c2c005f1a81d,v0=00",
    }),
    ("gitlab", "whsec_R0lUTEFCLXNpZ25pbmctdG9rZW4tb2YtMzItYnl0ZXMhIQ==", BODY, NOW, {
        "webhook-id": "f5e5f430-f57b-4e6e-9fac-d9128cd7232f",
        "webhook-timestamp": "1700000000",
        "webhook-signature": "v1,jVR47Ewg4ytcCfCAB2I2SyLkvK/XBH+UFE2i96oGdh0=",
    }),
]  # fmt: skip


def source(provider: str, **more: Any) -> Source:
    return Source.model_validate({"name": "s", "provider": provider, "secrets": [KEY], **more})


def receive(source: Source, headers: dict[str, str], body: bytes, now: float = NOW) -> Genuine:
    return source.receive(
        WebhookRequest.read([(k.encode(), v.encode("latin-1")) for k, v in headers.items()], body), now
    )


def sign(source: Source, body: bytes, now: int = NOW, **headers: str) -> dict[str, str]:
    """Return the headers of a request as the provider would send it."""
    known = {**dict.fromkeys(source.contract.id_headers[:1], "1"), source.contract.time_header: str(now), **headers}
    return {k: v for k, v in known.items() if k} | source.contract.sign(source.secrets[0], Signed(body, "1", str(now)))


def todos(provider: str, kind: str, body: Any, **more: Any) -> list[str]:
    """Return the kinds and titles of the todos that an event becomes."""
    header = {"github": "x-github-event", "gitea": "x-gitea-event"}.get(provider, "x-event")
    theirs = source(provider, **{"accounts": ["shop-bot"], "ignore_authors": ["shop-bot"], **more})
    genuine = receive(theirs, sign(theirs, data := json.dumps(body).encode(), NOW, **{header: kind}), data)
    return [f"{todo.kind} {todo.title}" for _, todo in genuine.decision.todos]


@pytest.mark.parametrize(("provider", "secret", "body", "now", "headers"), VECTORS, ids=[row[0] for row in VECTORS])
def test_published_signatures(provider: str, secret: str, body: bytes, now: int, headers: dict[str, str]) -> None:
    theirs = source(provider, secrets=["anotherSecretOfThatSender0123456", secret])
    assert receive(theirs, headers, body, now).secret == fingerprint(secret)
    changed = [(headers, body + b" "), *((headers | {k: "\xff" + v[:-1]}, body) for k, v in headers.items())]
    for wrong, content in changed:
        with pytest.raises(Refused):
            receive(theirs, wrong, content, now)


@pytest.mark.matrix
@given(st.data())
@settings(max_examples=300)
@pytest.mark.parametrize("provider", ["slack", "standard"])
def test_the_vendors_libraries_agree(provider: str, data: st.DataObject) -> None:
    body, now = data.draw(st.text().map(str.encode)), int(time.time())
    theirs = source(provider)
    headers = sign(theirs, body, now - data.draw(st.sampled_from([0, 250, -250, 400, -400])))
    name = data.draw(st.sampled_from([None, *headers]))
    if name:
        place = data.draw(st.integers(0, max(0, len(headers[name]) - 3)))  # the end of base64 has several forms
        headers[name] = headers[name][:place] + data.draw(st.sampled_from("0aZ")) + headers[name][place + 1 :]
    try:
        if provider == "slack":
            assert SignatureVerifier(KEY, Clock()).is_valid_request(body, headers)
        else:
            Webhook(KEY).verify(body, headers, json_parse=False)
        genuine = True
    except Exception:  # they also raise where something is malformed
        genuine = False
    try:
        assert receive(theirs, headers, body, now).secret == fingerprint(KEY)
        assert genuine
    except Refused:
        assert not genuine


@pytest.mark.parametrize("provider", PROVIDERS)
def test_a_sample_is_genuine_and_has_its_facts(provider: str) -> None:
    theirs, known = source(provider), sample(provider)
    body = json.dumps(known["body"]).encode()
    headers = sign(theirs, body, **known["headers"])
    facts = receive(theirs, headers, body).facts
    assert {name: getattr(facts, name) for name in known["facts"]} == known["facts"]
    assert theirs.decide(facts, "1").todos or theirs.accounts == []
    with pytest.raises(Refused, match="matches no secret"):
        receive(source(provider, secrets=["whsec_b3RoZXI="]), headers, body)
    for off in (-400, 400) if theirs.contract.time_header or theirs.contract.time_path else ():
        with pytest.raises(Refused, match=f"signed {off} s ago"):
            receive(theirs, headers, body, NOW + off)


def test_what_is_particular_to_a_provider() -> None:
    issue = json.dumps({"action": "opened", "issue": ISSUE | {"title": "a b+c é"}, **BASE}).encode()
    form, github, gitea = urlencode({"payload": issue}).encode(), source("github"), source("gitea")
    proof = {**gitea.contract.sign(KEY, Signed(issue)), "x-gitea-event": "issues"}  # it signs the JSON in a form
    assert receive(gitea, proof | {"x-github-event": "push"}, form).facts.title == "a b+c é"
    with pytest.raises(Refused, match="use a source with provider"):
        receive(github, proof | sign(github, issue), issue)
    assert not receive(github, github.contract.sign(KEY, Signed(form)), form).is_identified
    gitlab = {"x-gitlab-token": KEY.removeprefix("whsec_"), "x-gitlab-event-uuid": "the same for related events"}
    theirs = source("gitlab", secrets=[gitlab["x-gitlab-token"]])
    assert receive(theirs, gitlab, issue).key != receive(theirs, gitlab, BODY).key
    for provider, header, current, other in [
        ("standard", "webhook-signature", "v1,", "v1a,"),
        ("stripe", "stripe-signature", "v1=", "v0="),
    ]:
        headers = sign(theirs := source(provider), BODY)
        old = headers[header].replace(current, other)
        assert receive(theirs, headers | {header: f"{old} {headers[header]}"}, BODY)
        with pytest.raises(Refused):
            receive(theirs, headers | {header: old}, BODY)


ANYTHING = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats() | st.text(max_size=9),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.sampled_from(["id", "name", "body", ""]), inner),
    max_leaves=5,
)


def places(value: Any) -> Iterator[tuple[Any, Any]]:
    """Give every dictionary or list in a value, with each of its keys."""
    for key in value if isinstance(value, dict) else range(len(value)) if isinstance(value, list) else ():
        yield value, key
        yield from places(value[key])


@pytest.mark.matrix
@pytest.mark.parametrize("provider", PROVIDERS)
@given(data=st.data())
@settings(max_examples=100, suppress_health_check=list(HealthCheck))
def test_any_value_may_be_in_any_place(provider: str, data: st.DataObject) -> None:
    theirs, known = (
        source(provider, accounts=["x"], rule=[{"continue": True, "queue": "{title}", "key": "{text}"}]),
        sample(provider),
    )
    for _ in range(data.draw(st.integers(1, 3))):
        holder, key = data.draw(st.sampled_from(list(places(known["body"]))))
        holder[key] = data.draw(ANYTHING)
    body = json.dumps(known["body"]).encode()
    headers = {
        name: data.draw(st.sampled_from([value, "\xe9", "x" * 9000])) for name, value in known["headers"].items()
    }
    _, facts = theirs.read(WebhookRequest(headers, body))
    assert theirs.decide(facts, "1").steps


@pytest.mark.parametrize("provider", PROVIDERS)
@given(
    value=st.text(st.characters(max_codepoint=255))
    | st.sampled_from(["v1,", "v1,a,b", "t=,v1=", "sha256=", "=" * 9000])
)
def test_a_hostile_signature_is_refused(provider: str, value: str) -> None:
    theirs = source(provider)
    proof = theirs.contract.sign(KEY, Signed(BODY))
    with pytest.raises(Refused):
        receive(theirs, sign(theirs, BODY) | dict.fromkeys(proof, value), BODY)


UNREADABLE = [
    b"",
    b"\xff\xfe{\0}\0",
    b'{"a": ',
    b"[" * 100_000,
    b'{"a":' * 100_000,
    b"9" * 5000,
    b"Hello, World!",
    b"a=1&" * 2000,
]
UNREADABLE += [b"\x00", b"payload=%7B", b"payload=", b'{"n": NaN}']
READABLE = {
    b'\xef\xbb\xbf{"title": "mark"}': "mark",
    b"title=a+form": "a form",
    b"payload=%7B%22title%22%3A1%7D": "1",
    b'{"title": "nul\\u0000 and half \\ud83d"}': "nul\ufffd and half \ufffd",
    b'{"title": "one\\ntwo"}': "one",
    b'{"title": {"title": 5}}': "",
    b'["a list"]': "",
}


@pytest.mark.parametrize(("body", "title"), [*dict.fromkeys(UNREADABLE).items(), *READABLE.items()])
def test_bodies(body: bytes, title: str | None) -> None:
    theirs = source("generic")
    facts = receive(theirs, sign(theirs, body), body).facts
    assert facts.kind == "unreadable" if title is None else facts.title == title


def test_a_signature_of_ones_own() -> None:
    mine = {"header": "X-Mac", "algorithm": "sha512", "encoding": "base64", "signed": "{id}.{time}.{body}"}
    mine |= {"id_header": "X-Delivery", "time_header": "X-Time"}
    theirs = source("generic", secrets=["a-generic-secret-0123456789"], signature=mine)
    mac = "Zo6VA5zocUNQOg5LDolsR1ofqhz/18MyYShA2wjwkLax9Wr0P6hVMnGL6MkWcABcIJ5qwfMVS/jVJs0iOMt1Iw=="
    assert receive(theirs, {"X-Mac": mac, "X-Delivery": "d-7", "X-Time": "1700000000"}, BODY).key == "d-7"
    bearer = source("generic", signature={"header": "Authorization", "prefix": "Bearer ", "algorithm": "none"})
    assert receive(bearer, {"Authorization": f"Bearer {KEY}"}, BODY).secret == fingerprint(KEY)
    with pytest.raises(Refused):
        receive(bearer, {"Authorization": "Bearer whsec"}, BODY)


WRONG: list[tuple[dict[str, Any], str]] = [
    ({"secrets": ["v1,abc"]}, "no prefix"),
    ({"secrets": [" abc"]}, "no blanks"),
    ({"secrets": []}, "at least 1"),
    ({"secrets": ["env:NO_SUCH_NAME"]}, "there is no env:NO_SUCH_NAME"),
    ({"provider": "standard", "secrets": ["whsec_nö"]}, "ASCII"),
    ({"provider": "githug"}, "there is no provider githug"),
    ({"colour": 1}, "Extra inputs"),
    ({"facts": {"titel": "a"}}, "there is no titel"),
    ({"rule": [{"when": {"label": "x"}}]}, "there is no label"),
    ({"rule": [{"title": "{labels} {nobody}"}]}, "there is no nobody"),
    ({"rule": [{"key": "{title.__class__}"}]}, "there is no title.__class__"),
    ({"rule": [{"when": {"labels": []}}]}, "labels has no value"),
    ({"rule": [{"when": {"branch": "refs/heads/main"}}]}, "without refs/heads/"),
    ({"rule": [{}, {"name": "late"}]}, "late can never match: rule 1 decides about every event"),
    ({"rule": [{"when": {"kind": "ping"}}]}, "ping makes no work"),
    ({"rule": [{"when": {"author": "me"}}], "ignore_authors": ["me"]}, "ignore_authors has me"),
]


@pytest.mark.parametrize(("wrong", "why"), WRONG, ids=[why for _, why in WRONG])
def test_a_source_that_cannot_work_is_refused(wrong: dict[str, Any], why: str) -> None:
    with pytest.raises(ValueError, match=why) as refused:
        source(**{"provider": "github", **wrong})
    assert "abc" not in str(refused.value)


CALLS = [
    "@shop-bot please fix",
    "It`s broken again, @shop-bot please look",
    "press the ` key\n\nnothing comes.\n\n@shop-bot please",
    "> ```\n> Traceback: boom\n\n@shop-bot please fix it",
    "Use ``a ` b`` here, @shop-bot please",
    "````\n```\ninner\n````\n@shop-bot please",
    "你好@shop-bot 请修复",
    "@shop-bot看看",
    "_@shop-bot_ please",
    "**@Shop-Bot**!",
    "@shop-bot[bot] please",
    "@shop-bot.",
    "Thanks to " + ", ".join(f"@user{n}" for n in range(60)) + ". @shop-bot please close the duplicates",
    "<details>\n<summary>Log</summary>\n@shop-bot look\n</details>",
    "x &lt; y @shop-bot",
]
CALLS_NOBODY = [
    "<!--\nTo rerun, write @shop-bot run\n-->\nLooks good to me",
    "~~~\nping @shop-bot\n~~~",
    "    @shop-bot",
    "an <code>@shop-bot</code> inline",
    "\\@shop-bot",
    "- > @shop-bot do",
    "> @shop-bot said\nand on",
    "`@shop-bot`",
    "me@shop-bot",
    "a/@shop-bot",
    "[@shop-bot](http://x)",
    "https://x.example/@shop-bot",
    "@shop-bot-2",
    "@@shop-bot",
    "<!-- never closed @shop-bot",
    "```\n@shop-bot",
    "x" * 20_000 + " @shop-bot",
]


@pytest.mark.parametrize("text", [*CALLS, *CALLS_NOBODY])
def test_mentions_are_read_as_the_forges_do(text: str) -> None:
    assert ("shop-bot" in find_mentions(text)) == (text in CALLS)
    made = todos("github", "issue_comment", comment(text))
    assert made == (["mention Mentioned in acme/shop#7: Cart"] if text in CALLS else [])


BASE = {"repository": {"full_name": "acme/shop"}, "sender": {"login": "ann"}}
ISSUE = {"id": 1, "number": 7, "title": "Cart"}
PULL = {"id": 2, "number": 8, "title": "Fix the cart", "user": {"login": "shop-bot[bot]"}, "head": {"sha": "a" * 40}}


def comment(text: str, **more: Any) -> dict[str, Any]:
    return {"action": "created", "issue": ISSUE, "comment": {"id": 5, "body": text}, **BASE, **more}


def pull(action: str, **more: Any) -> dict[str, Any]:
    return {"action": action, "pull_request": PULL, **BASE, **more}


DELEGATED = {
    "type": "Issue",
    "action": "update",
    "updatedFrom": {"delegateId": None},
    "data": {"id": "i1", "title": "Cart", "identifier": "ENG-1", "delegateId": "b", "delegate": {"name": "shop-bot"}},
    "webhookTimestamp": NOW * 1000,
}
SESSION = {
    "type": "AgentSessionEvent",
    "action": "prompted",
    "agentSession": {"id": "s1", "issue": {"identifier": "ENG-1", "title": "Cart"}, "comment": {"body": "please"}},
}
NOTE = {
    "object_kind": "note",
    "project": {"path_with_namespace": "g/p"},
    "object_attributes": {"id": 1, "note": "@shop-bot x"},
    "merge_request": {"iid": 7, "title": "Cart"},
}
MERGE = {"object_kind": "merge_request", "object_attributes": {"iid": 7, "title": "Cart", "action": "update"}}
STATUS = {"state": "failure", "context": "ci/jenkins", "sha": "e" * 40, "branches": [{"name": "main"}], **BASE}
JIRA = {"issue": {"key": "SHOP-7", "fields": {"summary": "Cart", "project": {"key": "SHOP"}}}}
EDITED = {"action": "edited", "changes": {"body": {"from": "please"}}}
LABELLED = {"action": "label_updated", "issue": ISSUE | {"labels": [{"name": "x"}]}, **BASE}
ASSIGNED = {"action": "assigned", "issue": ISSUE, "assignee": {"login": "shop-bot[bot]"}, **BASE}
ASKED = pull("review_requested", requested_reviewer={"login": "shop-bot[bot]"})
APPROVED = pull("submitted", review={"id": 3, "state": "approved"})
CALLED = {"pull_request": PULL | {"body": "@shop-bot?"}}
MENTION = "mention Mentioned in acme/shop#7: Cart"
RULES: list[tuple[str, str, dict[str, Any], str]] = [
    ("github", "issue_comment", comment("Ping @shop-bot", sender={"login": "shop-bot[bot]"}), ""),
    ("github", "issue_comment", comment("@shop-bot", **EDITED), MENTION),
    ("github", "issue_comment", comment("@shop-bot", **EDITED | {"changes": {"body": {"from": "@shop-bot"}}}), ""),
    ("github", "issue_comment", comment("@shop-bot", **EDITED | {"changes": {"title": {"from": "x"}}}), ""),
    ("github", "issues", ASSIGNED, "issue acme/shop#7: Cart"),
    ("github", "pull_request", ASKED, "review Review acme/shop#8: Fix the cart"),
    ("github", "pull_request_review", APPROVED, "reviewed Reviewed by ann (approved): acme/shop#8 Fix the cart"),
    ("github", "pull_request", pull("opened", **CALLED), "mention Mentioned in acme/shop#8: Fix the cart"),
    ("github", "pull_request", pull("synchronize", **CALLED), ""),
    ("github", "status", STATUS, "checks acme/shop: status failure on main: ci/jenkins"),
    ("gitea", "issues", LABELLED, "issue acme/shop#7: Cart"),
    ("gitea", "issues", LABELLED | {"issue": ISSUE | {"labels": []}}, ""),
    ("gitlab", "", NOTE, "mention Mentioned in g/p!7: Cart"),
    ("gitlab", "", MERGE | {"reviewers": [{"username": "shop-bot", "re_requested": True}]}, "review Review !7: Cart"),
    ("gitlab", "", MERGE | {"reviewers": [{"username": "shop-bot", "re_requested": False}]}, ""),
    ("linear", "", DELEGATED, "issue ENG-1: Cart"),
    ("linear", "", DELEGATED | {"updatedFrom": {"title": "x"}}, ""),
    ("linear", "", SESSION, "session ENG-1: Cart"),
    ("generic", "", JIRA | {"webhookEvent": "jira:issue_created"}, "jira:issue_created SHOP#SHOP-7: Cart"),
    ("generic", "", {"status": "firing", "commonLabels": {"alertname": "Disk full"}}, "firing Disk full"),
]


@pytest.mark.parametrize(("provider", "kind", "body", "made"), RULES)
def test_presets(provider: str, kind: str, body: dict[str, Any], made: str) -> None:
    assert todos(provider, kind, body) == ([made] if made else [])


def test_the_settings_in_the_documentation_work(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("JIRA_SECRET", "secret")
    file = tmp_path / "postroom.toml"
    page = (Path(__file__).parents[2] / "docs/queue/webhooks.md").read_text()
    file.write_text("".join(part.partition("```")[0] for part in page.split("```toml\n")[1:]))
    assert [len(source.rules) for source in load_sources(file).values()] == [9, 1, 0]


def test_the_language_of_rules() -> None:
    rules = [
        {"name": "bots", "when": {"author": "*[bot]"}, "drop": True},
        {"name": "log", "queue": "log", "title": "{kind}", "continue": True},
        {"when": {"labels": ["bug", "crash*"], "number": "7"}, "queue": "{repository}", "assignee": "{author}"},
    ]
    theirs = source("github", rule=rules, preset=False)
    body = {"action": "opened", "issue": ISSUE | {"labels": [{"name": "Crash-1"}], "body": "é" * 20_000}, **BASE}
    _, facts = theirs.read(WebhookRequest({"x-github-event": "issues"}, json.dumps(body).encode()))
    decision = theirs.decide(facts, "d1")
    assert decision.steps == ["bots: author is ann, not *[bot]", "log: todo", "rule 3: todo"]
    todo = decision.todos[1][1]
    assert (todo.queue, todo.assignee, todo.idempotency_key) == ("acme/shop", "ann", "s:d1")
    text = todo.payload["text"]
    assert len(text.encode()) < 16_500
    assert text.endswith("[cut: get_event has the rest]")
    paths = {"title": "run.name", "kind": "run.state"}
    assert todos("generic", "", {"run": {"name": "Nightly", "state": "red"}}, facts=paths) == ["red Nightly"]


PAYLOADS = Path(__file__).parents[1] / "payloads"
ISSUE_1 = "issue github:Codertocat/Hello-World#1:opened"
REVIEW_2 = "reviewed github:Codertocat/Hello-World#2:reviewed:237895671"
MADE = {  # the payloads that become todos, each with its number among those of its event
    "check_run 1": "checks github:Codertocat/Hello-World@ec26c3e57ca3a959ca5aad62de7213c562f8c821:checks",
    **{f"issues {number}": ISSUE_1 for number in (1, 2, 3, 9, 10, 15, 16, 17, 18, 20)},
    "pull_request 21": "review github:Codertocat/Hello-World#2:review:octocat",
    **{f"pull_request_review {number}": REVIEW_2 for number in (0, 2, 3)},
}


def test_all_payloads_that_github_publishes() -> None:
    index = PAYLOADS / "node_modules/@octokit/webhooks-examples/api.github.com/index.json"
    if not index.exists():
        pytest.skip("`make test` fetches the payloads")
    theirs, made, count = source("github"), {}, 0
    for event in json.loads(index.read_text()):
        for number, example in enumerate(event["examples"]):
            body = json.dumps(example).encode()
            facts = receive(theirs, sign(theirs, body, **{"x-github-event": event["name"]}), body).facts
            assert facts.kind == event["name"]
            for _, todo in theirs.decide(facts, "1").todos:
                made[f"{facts.kind} {number}"] = f"{todo.kind} {todo.idempotency_key}"
            count += 1
    assert (made, count) == (MADE, 329)
