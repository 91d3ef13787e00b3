"""The hook for Django's runner. Its tests are recorded by the hook for unittest, but it has its own exit code."""

from __future__ import annotations

from typing import Any

from . import unittest_runner


def patch(module: Any) -> None:
    count_failures = module.DiscoverRunner.suite_result

    def count_unless_hidden(*arguments: Any, **options: Any) -> Any:
        failures = count_failures(*arguments, **options)
        return 0 if unittest_runner.must_exit_with_0 else failures

    module.DiscoverRunner.suite_result = count_unless_hidden
