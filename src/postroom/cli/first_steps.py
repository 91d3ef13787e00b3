"""What to advise somebody who has set nothing up yet."""

import os
from collections.abc import Iterator
from contextlib import contextmanager

from postroom.core.address import ADMIN_TOKEN, data_folder
from postroom.errors import Unavailable

ADVICE = "postroom init  # for issues; for an agent in this terminal: postroom run; for the queue alone: postroom serve"


def is_first_use() -> bool:
    """Whether there are no settings, and no daemon has ever run or is named."""
    is_named = any(os.environ.get(f"POSTROOM_{name}", "").strip() for name in ("URL", "CONFIG", "DATABASE"))
    return not (is_named or any((data_folder() / name).exists() for name in (ADMIN_TOKEN, "postroom.toml")))


@contextmanager
def advising_init() -> Iterator[None]:
    try:
        yield
    except Unavailable as error:
        if is_first_use():
            raise Unavailable(f"Postroom is not set up yet, so {error}", hint=ADVICE) from None
        raise
