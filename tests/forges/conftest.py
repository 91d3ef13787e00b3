import pytest


@pytest.fixture
async def forge(hosted):
    async with hosted.connect() as forge:
        yield forge
