"""The throughput figures of one benchmark run, as tables and a chart."""

import sys
from collections import defaultdict
from collections.abc import Mapping
from pathlib import Path
from statistics import median
from typing import Any, NamedTuple

from report import REACHED, to_markdown

MAX_MEMORY_MB = 150
GREY = "#808080"
"""Readable on light and dark pages."""


class Goal(NamedTuple):
    """How many times as fast as a baseline a system should be."""

    work: str
    system: str
    baseline: str
    least: float
    floor: str = ""
    """The system that sends the same statements with nothing around them."""


GOALS = [
    Goal("drain", "embedded", "pgqueuer", 2.5, "floor"),
    Goal("drain", "embedded", "graphile-worker", 0.9, "floor"),
    Goal("drain", "daemon", "pgqueuer", 2, "floor"),
    Goal("create-16", "daemon", "pgqueuer", 2),
    Goal("create-1", "embedded", "pgqueuer", 1, "floor"),
    Goal("create-1", "daemon", "pgqueuer", 0.5, "floor"),
    Goal("create-batch", "embedded", "pgqueuer", 0.8, "floor"),
    Goal("create-1", "sync-sqlite", "huey", 0.8, "floor-sqlite"),
    Goal("start", "daemon", "release-0.3", 1.67),
    Goal("full-table", "full, first round", "empty", 0.9),
    Goal("http", "daemon", "release-0.2", 2.5),
    Goal("mcp", "daemon", "release-0.2", 2.5),
    Goal("webhooks", "daemon", "release-0.2", 2.5),
]


class Results:
    """Figures by workload and system, one for each round. Methods take the workloads' titles by name."""

    def __init__(self) -> None:
        self.rates: defaultdict[tuple[str, str], list[float]] = defaultdict(list)
        self.cpu_ms: defaultdict[tuple[str, str], list[float]] = defaultdict(list)
        self.trials: defaultdict[tuple[str, str], list[tuple[float, dict[str, Any]]]] = defaultdict(list)
        """The rate of each setting in the calibration pass, the chosen one first."""

    def add(self, work: str, system: str, rate: float, *, cpu_ms: float | None = None) -> None:
        """Record one round, and show progress."""
        self.rates[work, system].append(rate)
        if cpu_ms is not None:
            self.cpu_ms[work, system].append(cpu_ms)
        print(f"{work}, {system}: {rate:,.0f}", file=sys.stderr)

    def describe_rates(self, unit: str, titles: Mapping[str, str]) -> str:
        """Return the median and range of each system."""
        cells = [cell for cell in self.rates if cell[0] in titles]
        works = dict.fromkeys(work for work, _ in cells)
        rows = [
            [name, *(self._cell(work, name) for work in works)] for name in dict.fromkeys(name for _, name in cells)
        ]
        return to_markdown([[unit, *(titles[work] for work in works)], *rows]) if rows else ""

    def describe_goals(self, titles: Mapping[str, str], peaks_mb: list[float]) -> str:
        """Return every goal that was measured, met or not."""
        rows = []
        for work, system, baseline, least, floor in GOALS:
            if ratio := self._ratio(work, system, baseline):
                at_floor = f"{limit:.2f}" if (limit := self._ratio(work, floor, baseline)) else ""
                compared = f"{system} / {baseline}"
                rows.append([titles[work], compared, f"{ratio:.2f}", at_floor, f"≥ {least}", REACHED[ratio >= least]])
        if peak := max(peaks_mb, default=0):
            met = REACHED[peak <= MAX_MEMORY_MB]
            rows.append(["daemon's peak RSS under these loads (MB)", "", f"{peak:.0f}", "", f"≤ {MAX_MEMORY_MB}", met])
        return to_markdown([["workload", "ratio", "measured", "floor", "target", "met"], *rows]) if rows else ""

    def describe_settings(self, titles: Mapping[str, str]) -> str:
        """Return the settings that were tried and chosen."""
        rows = []
        for (work, system), trials in self.trials.items():
            best, *others = (f"{' / '.join(map(str, setting.values()))} ({rate:,.0f})" for rate, setting in trials)
            rows.append([f"{system}: {titles[work]}", " / ".join(trials[0][1]), best, "; ".join(others)])
        return to_markdown([["calibration (jobs/s)", "settings", "chosen", "also tried"], *rows]) if rows else ""

    def draw(self, titles: Mapping[str, str], file: Path) -> None:
        """Draw the medians of four workloads."""
        from matplotlib import rcParams
        from matplotlib.figure import Figure

        rcParams.update({"svg.fonttype": "none", "svg.hashsalt": "", "text.color": GREY, "ytick.color": GREY})
        figure = Figure(figsize=(9, 6), layout="constrained")
        works = ("drain", "create-batch", "create-1", "create-16")
        for axes, work in zip(figure.subplots(2, 2).flat, works, strict=True):
            rates = {name: median(found) for (each, name), found in reversed(self.rates.items()) if each == work}
            colours = ["#2f81f7" if name.startswith(("embedded", "daemon", "sync")) else GREY for name in rates]
            axes.bar_label(axes.barh(list(rates), list(rates.values()), color=colours), fmt=" {:,.0f}")
            axes.set(title=f"{titles[work]}: jobs/s", xticks=[], frame_on=False)
            axes.margins(x=0.2)
        figure.savefig(file, transparent=True, metadata={"Date": None})

    def _ratio(self, work: str, system: str, baseline: str) -> float | None:
        ours, theirs = self.rates.get((work, system)), self.rates.get((work, baseline))
        return median(ours) / median(theirs) if ours and theirs else None

    def _cell(self, work: str, system: str) -> str:
        if (work, system) not in self.rates:
            return ""
        rates, cpu_ms = self.rates[work, system], self.cpu_ms[work, system]
        spread = f" ±{(max(rates) - min(rates)) / 2 / median(rates):.0%}" if len(rates) > 1 else ""
        return f"{median(rates):,.0f}{spread}" + (f" ({median(cpu_ms):.2f} ms CPU)" if cpu_ms else "")
