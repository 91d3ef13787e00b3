"""Start measuring this process, in the way that its Python allows."""

import os
import sys
from contextlib import suppress

from . import escapes
from .lines import Report
from .request import Request


def start() -> None:
    with suppress(OSError):  # the process then counts as not measured
        request = Request()
        sources = [source for source in request.measure if source.endswith(".py")]
        if sources and hasattr(sys, "monitoring"):
            from . import bytecode, monitoring

            monitoring.start(Report(sources, bytecode.find_lines), sys.monitoring)
        elif sources:
            from . import loading, probes

            loading.start(Report(sources, probes.find_lines))
        if request.notes_reads:
            from . import reads

            reads.start(request)
        escapes.note("measured", os.getpid())
