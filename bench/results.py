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


GOALS = [
    Goal("drain", "embedded", "pgqueuer", 3),
    Goal("drain", "embedded", "graphile-worker", 1.3),
    Goal("drain", "daemon", "pgqueuer", 1.5),
    Goal("create-16", "daemon", "pgqueuer", 2),
    Goal("create-1", "daemon", "pgqueuer", 0.6),
    Goal("create-1", "embedded", "pgqueuer", 1),
    Goal("create-batch", "embedded", "pgqueuer", 1),
    Goal("create-1", "embedded-sqlite", "huey", 1),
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
        print(f"{work}, {system}: {rate:,.0f}/s", file=sys.stderr)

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
        for work, system, baseline, least in GOALS:
            if (work, system) in self.rates and (work, baseline) in self.rates:
                ratio = median(self.rates[work, system]) / median(self.rates[work, baseline])
                compared = f"{system} / {baseline}"
                rows.append([titles[work], compared, f"≥ {least}", f"{ratio:.2f}", REACHED[ratio >= least]])
        if peak := max(peaks_mb, default=0):
            met = REACHED[peak <= MAX_MEMORY_MB]
            rows.append(["daemon's peak RSS under these loads (MB)", "", f"≤ {MAX_MEMORY_MB}", f"{peak:.0f}", met])
        return to_markdown([["workload", "ratio", "target", "measured", "met"], *rows]) if rows else ""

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
            colours = ["#2f81f7" if name.startswith(("embedded", "daemon")) else GREY for name in rates]
            axes.bar_label(axes.barh(list(rates), list(rates.values()), color=colours), fmt=" {:,.0f}")
            axes.set(title=f"{titles[work]}: jobs/s", xticks=[], frame_on=False)
            axes.margins(x=0.2)
        figure.savefig(file, transparent=True, metadata={"Date": None})

    def _cell(self, work: str, system: str) -> str:
        rates, cpu_ms = self.rates[work, system], self.cpu_ms[work, system]
        spread = f" ±{(max(rates) - min(rates)) / 2 / median(rates):.0%}" if len(rates) > 1 else ""
        return f"{median(rates):,.0f}{spread}" + (f" ({median(cpu_ms):.2f} ms CPU)" if cpu_ms else "")
