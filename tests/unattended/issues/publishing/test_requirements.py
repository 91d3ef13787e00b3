"""The checklist of an issue, from its run to the pull request."""

import sys

import pytest

from engines import on_sqlite
from postroom.unattended.issues.model import FEEDBACK, ISSUE
from postroom.unattended.issues.reconciling import rechecks
from unattended.issues.agent import complete_with_tests
from unattended.issues.publishing.project import Project, settle_rechecks

pytestmark = on_sqlite
TEST = """\
import unittest, cart
class Cart(unittest.TestCase):
    def test_old(self): self.assertTrue(cart.LIMIT)
"""
FIX = "echo 'LIMIT = 9' > cart.py; echo '    def test_limit(self): self.assertEqual(cart.LIMIT, 9)' >> test_cart.py"
TEXT = "- [ ] I have searched for duplicates\n- [x] Agree on it\n- [ ] The limit is 9\n- [ ] Tell @owner"
FILES = {"cart.py": "LIMIT = 1\n", "test_cart.py": TEST, ".gitignore": "__pycache__\n"}


@pytest.mark.real_run
@pytest.mark.matrix
async def test_the_list_is_in_the_pull_request_and_stays_true(post, hosted, monkeypatch):
    monkeypatch.setattr(rechecks, "POLL_S", 0.05)
    hosted.commit("main", FILES)
    shop = Project(post, hosted)
    await shop.configure(runner={"check": f"{sys.executable} -m unittest", "check_merge": True}, poll_interval_s=3600)
    hosted.commit("main", {".github/ISSUE_TEMPLATE/bug.md": "- [ ] I have searched for duplicates"})  # not yet fetched
    script = f"grep -q test_limit test_cart.py || {{ {FIX}; }}{complete_with_tests({1: 'test_limit'})}"

    todo = await shop.work(script, kind=ISSUE, facts={"text": TEXT})

    assert [rejection.reason for rejection in todo.rejections] == ['Requirement 2 ("Tell @owner"): no test is named.']
    [run] = await shop.state.runners.list_runs(todo.id)
    assert "> 1. The limit is 9\n> 2. Tell @owner" in (post.settings.data / f"runs/{run.id}.task").read_text()
    confirmed = "- ✅ 1. The limit is 9\n  - `test_cart.py::Cart::test_limit` passes, and fails without the change."
    [pull] = hosted.pulls()
    assert f"{confirmed}\n- ⚠️ 2. Tell @\u200b" in pull.body
    assert "- ⚠️ No test stands behind requirement 2" in pull.body
    assert "duplicates" not in pull.body

    hosted.edit(shop.issue, body="- [x] The limit is 9\n- [ ] Old carts work")
    await shop.work(f"echo Limits > NEWS{complete_with_tests({3: 'unchanged: test_old'})}", kind=FEEDBACK)
    [pull] = hosted.pulls()
    assert confirmed in pull.body
    assert "Withdrawn by the issue." in pull.body
    assert "- ▫️ 3. Old carts work\n  - Added later by the issue." in pull.body

    hosted.commit(pull.head, {"test_cart.py": TEST})
    await shop.state.polling.poll_now("forge")
    await post.let_pass(rechecks.QUIET_S)
    assert await settle_rechecks(post) == []
    assert "- ⚠️ 1. The limit is 9\n  - `test_cart.py::Cart::test_limit` is not the name" in hosted.pulls()[0].body


async def test_an_issue_with_too_many_requirements_is_refused_with_the_limit(post, hosted):
    shop = Project(post, hosted)
    await shop.configure()
    todo = await shop.work(kind=ISSUE, facts={"text": "\n".join(f"- [ ] Case {number}" for number in range(51))})
    assert todo.reason == "cancelled"
    assert "at most 50 requirements" in shop.comments()[0]
    assert await shop.state.runners.list_runs() == []
