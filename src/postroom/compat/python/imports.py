"""All old import paths, served by an import hook so that the core and type checkers know nothing of them.

Every command imports this module, so it imports nothing of Postroom. Module names are relative to `postroom`.
"""

import sys
from collections.abc import Sequence
from importlib import import_module
from importlib.machinery import ModuleSpec
from types import ModuleType
from typing import Any

REMOVED_MODULES = {
    # 0.1
    "address": ["compat.python.client"],
    "desk": ["compat.python.model", "compat.python.client"],
    "endpoint": ["compat.python.records"],
    "hand": ["worker"],
    "happening": ["compat.python.stream"],
    "mail_client": ["compat.python.post"],
    "message": ["compat.python.records"],
    "model": ["library.model", "compat.python.model"],
    "post": ["compat.python.records", "compat.python.post"],
    # 0.2
    "activity": ["monitoring.activity"],
    "cli.operate": ["cli.backup", "cli.service"],
    "cli.state": ["cli.open", "cli.status", "cli.tail", "cli.trace"],
    "handler_thread": ["worker.thread"],
    "hooks": ["sessions.model", "sessions.service", "sessions.routes"],
    "trace": ["monitoring.model", "monitoring.status", "monitoring.stream", "monitoring.trace", "monitoring.routes"],
}
"""Each offers the public names of the modules that replaced it."""

MOVED_NAMES = {
    # 0.1
    "coordination": {"compat.python.coordination": "CLIENT_ID REQUIRED"},
    "daemon": {"embedded": "connect"},
    "worker": {
        "compat.python.worker": "Handler Refuse",
        "client": "Client Todo",
        "worker.claims": "WAIT_S",
        "worker.leases": "BATCH logger",
        "worker.model": "RELEASE_S",
    },
    # 0.2
    "caller": {"process": "is_alive"},
    "cli.agent": {"cli.runner": "RUNNERS RUNS list_runners log runner runs"},
    "cli.todo": {"cli.queue": "QUEUES list_queues queue set_queue"},
    "cli.token": {"cli.completion": "completion"},
    "db.engine": {"db.schema": "MIGRATIONS VERSIONS load_migrations migrate"},
    "db.postgres": {"db.notify": "NOTIFY_PAUSE_S"},
    "edges.http": {"edges.body": "read_body"},
    "pages.todos": {"pages.timeline": "LONG_MS Moment Part WORDS", "pages.runs": "show_log"},
    "runners.service": {"runners.launch": "KEEP_S", "runners.scheduler": "LEASE_S"},
    "runners.supervisor": {"runners.processes": "GRACE_S"},
    "todos.model": {"queues.model": "Queue QueueChanges"},
    "todos.routes": {"queues.routes": "list_queues update_queue"},
    "todos.service": {"todos.search": "PAGE"},
    "todos.store": {"todos.search": "PART_OF_ID"},
}
"""For a module that still exists: the new homes of the names that left it."""

TRANSLATIONS = {
    "client": "compat.python.client",
    "coordination": "compat.python.coordination",
    "errors": "compat.python.errors",
    "library.model": "compat.python.model",
    "worker": "compat.python.worker",
}
"""Imported right after their module, whose classes they extend with the arguments and attributes of 0.1."""


class Finder:
    """An entry for `sys.meta_path` that handles the modules in the tables above, and no others."""

    def find_spec(self, fullname: str, path: Sequence[str] | None, target: Any = None) -> ModuleSpec | None:
        package, _, name = fullname.partition(".")
        if package != "postroom" or not (name in REMOVED_MODULES or name in MOVED_NAMES or name in TRANSLATIONS):
            return None
        later = sys.meta_path[sys.meta_path.index(self) + 1 :]
        found = filter(None, (finder.find_spec(fullname, path, target) for finder in later))
        spec = next(found, ModuleSpec(fullname, None))
        spec.loader = _Loader(name, spec.loader)  # type: ignore[assignment]  # importlib.abc is slow to import
        return spec


class _Loader:
    def __init__(self, name: str, original: Any) -> None:
        self.name = name
        self.original = original

    def __getattr__(self, name: str) -> Any:
        return getattr(self.original, name)  # `python -m` and tracebacks ask a loader for code and source

    def create_module(self, spec: ModuleSpec) -> None:
        return None

    def exec_module(self, module: ModuleType) -> None:
        if self.original:
            self.original.exec_module(module)
        for home in REMOVED_MODULES.get(self.name, ()):
            vars(module).update({name: value for name, value in vars(_import(home)).items() if name[0] != "_"})
        if self.name in MOVED_NAMES:
            vars(module)["__getattr__"] = self.find_moved
        if self.name in TRANSLATIONS:
            _import(TRANSLATIONS[self.name])

    def find_moved(self, name: str) -> Any:
        for home, names in MOVED_NAMES[self.name].items():
            if name in names.split():
                return getattr(_import(home), name)
        raise AttributeError(f"module 'postroom.{self.name}' has no attribute {name!r}")


def _import(name: str) -> ModuleType:
    return import_module(f"postroom.{name}")
