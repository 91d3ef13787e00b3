import pytest

from runners.rig import Rig


@pytest.fixture
async def rig(post, anna):
    rig = Rig(post, anna)
    yield rig
    rig.let_go()
    for job in rig.folder.glob("runs/*.json"):  # or a supervisor would wait for the daemon
        job.unlink(missing_ok=True)
