"""What every forge client must do with attachments."""

import threading

import pytest

from postroom.forges import attachments
from postroom.forges.github_attachments import GitHubAttachments
from standins.forges.driver import PNG
from standins.forges.web import Reply, serve

JPEG, GIF, WEBP = b"\xff\xd8\xff\xe0", b"GIF89a", b"RIFF\n\0\0\0WEBPVP8 "
UUID = "0a1b2c3d-0a1b-0a1b-0a1b-0a1b2c3d4e5f"


def absolute(hosted, link):
    return f"{hosted.url}/{hosted.name}{link}" if link.startswith("/") else link


@pytest.mark.parametrize("private", [False, True])
async def test_images_are_downloaded_however_they_are_linked(hosted, forge, private):
    ref = hosted.open_issue()
    links = [hosted.upload(ref, content, "größe.png") for content in (PNG, JPEG, GIF, WEBP)]
    links[1], links[2] = absolute(hosted, links[1]), links[2].removeprefix("/")
    body = f'![a]({links[0]} "title"){{width=9}} <img width="9" src="{links[1]}"> ![again]({links[0]})'
    comment = f"[a link](<{links[2]}>) and ![b][b]\n\n[b]: {links[3]}"
    hosted.edit(ref, body=body)
    hosted.comment(ref, comment)
    if private:
        hosted.make_private()
    assert [tuple(dict(each).values()) for each in await forge.images(ref, [body, comment])] == [
        (links[0], "image-1.png", PNG, ""),
        (links[1], "image-2.jpg", JPEG, ""),
        (links[2], "image-3.gif", GIF, ""),
        (links[3], "image-4.webp", WEBP, ""),
    ]


async def test_an_uploaded_picture_can_be_linked_and_only_our_others_are_removed(hosted, forge):
    hosted.commit("work", {"cart": "new"})
    ref = hosted.open_pull("work", by="bot")
    theirs = hosted.upload(ref)
    old, new = [await forge.upload_image(ref.number, "a1.png", PNG + each) for each in (b"old", b"new\r\n")]
    await forge.describe_pull_request(ref.number, f"![]({new})")
    await forge.remove_other_images(ref.number, [new])
    found = [each.content for each in await forge.images(ref, [theirs, old, new])]
    assert found == [PNG, b"" if hosted.kind == "gitea" else PNG + b"old", PNG + b"new\r\n"]


async def test_other_links_cause_no_request(hosted, forge):
    ref = hosted.open_issue()
    link = absolute(hosted, hosted.upload(ref))
    with serve(lambda request: pytest.fail("another server was asked")) as other:
        links = [link.replace(hosted.url, each) for each in (other, other[5:], f"{hosted.url}@{other[7:]}")]
        links += [f"{other}/?{link}", f"{link}/../../user", f"{hosted.url}/api/v1/user", "docs/logo.png"]
        links += [f"/uploads/{'a' * 32}/{name}" for name in ("%2e%2e", "..%2f..%2fvariables", "%252e", "\ud800")]
        assert await forge.images(ref, [f"![]({each})" for each in links]) == []
    assert forge.usage.requests == 0


@pytest.fixture
def download(gitlab):
    """Download one attachment, for which the forge gives the reply of a function."""

    async def run(answer):
        gitlab.server.intercept = lambda request: "/uploads/" in request.path and answer(request)
        async with gitlab.connect() as forge:
            [found] = await forge.images(ref := gitlab.open_issue(), [gitlab.upload(ref)])
        return found

    return run


async def test_only_the_forges_own_redirect_is_followed_and_without_credentials(download):
    requests = []

    def storage(request):
        requests.append(request)
        return Reply(200, PNG) if request.path == "/file" else Reply(302, headers={"location": "/file"})

    def redirect(location):
        return lambda request: Reply(302, headers={"location": location, "set-cookie": "session=1; Path=/"})

    with serve(storage) as url:
        assert (await download(redirect(f"{url}/file"))).content == PNG
        assert "redirected" in (await download(redirect(f"{url}/further"))).problem
    assert [each.path for each in requests] == ["/file", "/further"]
    assert not any({"authorization", "cookie"} & each.headers.keys() for each in requests)
    tokens = []
    found = await download(lambda request: tokens.append("authorization" in request.headers) or redirect("x")(request))
    assert "redirected" in found.problem
    assert tokens[0]
    assert not any(tokens[1:])


@pytest.mark.parametrize("location", ["http://127.0.0.1:99999/", "http://[", "file:///nowhere", ""])
async def test_an_impossible_redirect_is_a_problem(download, location):
    assert (await download(lambda request: Reply(302, headers={"location": location}))).problem


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "cp1252"])
async def test_a_log_is_saved_as_utf_8(download, encoding):
    log = "\x1b[31mError\x1b[0m in café.py\r\n"
    found = await download(lambda request: Reply(200, log.encode(encoding)))
    assert found.name == "file-1.txt"
    assert found.content.decode() == (log.replace("é", "\ufffd") if encoding == "cp1252" else log)


@pytest.mark.parametrize(("content", "problem"), [(b"", "empty"), (b"%PDF-1.4", "neither"), (b"\n<html>", "web page")])
async def test_a_file_of_no_use_has_its_reason(download, content, problem):
    assert problem in (await download(lambda request: Reply(200, content))).problem


async def test_a_huge_file_is_refused_by_its_header(download):
    found = await download(lambda request: Reply(200, PNG, {"content-length": 50_000_000}))
    assert found.problem == "it is larger than 5 MB"


async def test_a_large_file_of_unknown_size_is_refused(download):
    content = PNG + bytes(attachments.MAX_BYTES)
    chunks = b"%x\r\n%s\r\n0\r\n\r\n" % (len(content), content)
    found = await download(lambda request: Reply(200, chunks, {"transfer-encoding": "chunked", "content-length": 1}))
    assert found.problem == "it is larger than 5 MB"


async def test_a_slow_file_does_not_hold_up_the_others(gitlab, monkeypatch):
    monkeypatch.setattr(attachments, "DEADLINE_S", 3)
    ref, done = gitlab.open_issue(), threading.Event()
    gitlab.server.intercept = lambda request: request.path.endswith("slow.png") and done.wait(30) and None
    async with gitlab.connect() as forge:
        found = await forge.images(ref, [gitlab.upload(ref, name="slow.png"), gitlab.upload(ref)])
    done.set()
    assert [each.problem for each in found] == ["the download took too long", ""]


@pytest.mark.parametrize("reply", [Reply(429), Reply(502), Reply(401, {"message": "No"}), Reply(200, b"<html>")])
@pytest.mark.parametrize("kind", ["github", "gitlab"])
async def test_a_failing_forge_raises_nothing(request, kind, reply):
    hosted = request.getfixturevalue(kind)
    hosted.server.intercept = lambda _: reply
    async with hosted.connect() as forge:
        [found] = await forge.images(ref := hosted.open_issue(), [hosted.upload(ref)])
    assert found.content == b""
    assert bool(found.problem)


@pytest.mark.parametrize("hosted", ["gitea", "github", "gitlab"], indirect=True)
async def test_long_texts_are_searched_in_linear_time(hosted, forge):
    """A quadratic search would take hours, and so end at the test's timeout."""
    texts = [part * (1_000_000 // len(part)) for part in ("a/", "![](", "a", "uploads/", ". ")]
    assert await forge.images(hosted.open_issue(), texts) == []


def test_on_github_com_only_githubs_own_signed_links_count():
    signed = f"https://private-user-images.githubusercontent.com/1/2-{UUID}.png?jwt=a.b&c=d"
    others = [signed.replace(".com", ".com.example.test"), signed.replace("https", "http"), signed.replace("priv", "")]
    links = GitHubAttachments(None, "https://github.com")._signed_links
    assert links({"body_html": f'<img src="{signed.replace("&", "&amp;")}">'}) == {UUID: signed}
    assert links({"body_html": "".join(f'<a href="{each}">' for each in others)}) == {}
