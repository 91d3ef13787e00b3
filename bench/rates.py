"""The throughput figures of one benchmark run, as tables and a chart."""

import io
import sys
from collections import defaultdict
from collections.abc import Mapping
from statistics import median
from typing import Any, NamedTuple

from report import to_markdown

GREY = "#808080"
"""Readable on light and dark pages."""


class Comparison(NamedTuple):
    """A system and its baseline on one workload."""

    work: str
    system: str
    baseline: str
    floor: str = ""
    """The system that sends the same statements with nothing around them."""


COMPARISONS = [
    Comparison("drain", "embedded", "pgqueuer", "floor"),
    Comparison("drain", "embedded", "graphile-worker", "floor"),
    Comparison("drain", "daemon", "pgqueuer", "floor"),
    Comparison("create-16", "daemon", "pgqueuer"),
    Comparison("create-1", "embedded", "pgqueuer", "floor"),
    Comparison("create-1", "daemon", "pgqueuer", "floor"),
    Comparison("create-batch", "embedded", "pgqueuer", "floor"),
    Comparison("create-1", "sync-sqlite", "huey", "floor-sqlite"),
    Comparison("full-table", "full, first round", "empty"),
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

    def describe_ratios(self, titles: Mapping[str, str]) -> str:
        """Return the comparisons that were measured for these workloads."""
        rows = []
        for work, system, baseline, floor in COMPARISONS:
            if work in titles and (ratio := self._ratio(work, system, baseline)):
                at_floor = f"{limit:.2f}" if (limit := self._ratio(work, floor, baseline)) else ""
                rows.append([titles[work], f"{system} / {baseline}", f"{ratio:.2f}", at_floor])
        return to_markdown([["workload", "compared", "ratio", "floor"], *rows]) if rows else ""

    def describe_settings(self, titles: Mapping[str, str]) -> str:
        """Return the settings that were tried and chosen."""
        rows = []
        for (work, system), trials in self.trials.items():
            best, *others = (f"{' / '.join(map(str, setting.values()))} ({rate:,.0f})" for rate, setting in trials)
            rows.append([f"{system}: {titles[work]}", " / ".join(trials[0][1]), best, "; ".join(others)])
        return to_markdown([["calibration (jobs/s)", "settings", "chosen", "also tried"], *rows]) if rows else ""

    def draw(self, titles: Mapping[str, str]) -> str:
        """Return an SVG chart with the medians of four workloads."""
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
        chart = io.StringIO()
        figure.savefig(chart, format="svg", transparent=True, metadata={"Date": None})
        return chart.getvalue()

    def _ratio(self, work: str, system: str, baseline: str) -> float | None:
        ours, theirs = self.rates.get((work, system)), self.rates.get((work, baseline))
        return median(ours) / median(theirs) if ours and theirs else None

    def _cell(self, work: str, system: str) -> str:
        if (work, system) not in self.rates:
            return ""
        rates, cpu_ms = self.rates[work, system], self.cpu_ms[work, system]
        spread = f" ±{(max(rates) - min(rates)) / 2 / median(rates):.0%}" if len(rates) > 1 else ""
        return f"{median(rates):,.0f}{spread}" + (f" ({median(cpu_ms):.2f} ms CPU)" if cpu_ms else "")
