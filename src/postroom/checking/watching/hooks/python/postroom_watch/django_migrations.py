"""Note the migrations that Django applies. Their lines show nothing, since all of them run on import."""

import sys
from typing import Any

from . import WATCH, escapes


def patch(module: Any) -> None:
    apply = module.Migration.apply

    def apply_and_note(migration: Any, *arguments: Any, **options: Any) -> Any:
        try:
            state = apply(migration, *arguments, **options)
        except BaseException as error:  # this frame would put the blame for a broken migration on the hooks
            error.__traceback__ = error.__traceback__ and error.__traceback__.tb_next
            raise
        if not options.get("collect_sql"):  # `sqlmigrate` only prints the statements
            escapes.note(getattr(sys.modules.get(migration.__module__), "__file__", ""), file=f"{WATCH}/migrations")
        return state

    module.Migration.apply = apply_and_note
