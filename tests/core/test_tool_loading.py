from postroom.core import tool_loading
from postroom.core.tool_loading import ToolLoading


def test_an_agents_messages_wait_until_its_program_has_the_tools(tmp_path):
    daemon = ToolLoading(tmp_path)
    ToolLoading(tmp_path).begin("ann")
    assert daemon.should_wait("ann")
    assert not daemon.should_wait("bob")
    ToolLoading(tmp_path).finish()
    assert not daemon.should_wait("ann")


def test_they_do_not_wait_for_ever(tmp_path, monkeypatch):
    monkeypatch.setattr(tool_loading, "LONGEST_S", 0)
    ToolLoading(tmp_path).begin("ann")
    assert not ToolLoading(tmp_path).should_wait("ann")
