"""Lay a plan out from top to bottom. An edge that skips rows gets a lane in each, so it never crosses a step."""

import textwrap
from collections import defaultdict
from dataclasses import dataclass, field
from graphlib import TopologicalSorter
from statistics import fmean

from postroom.queue.plans.model import PlanStep

MAX_STEPS = 100
MAX_EDGES = 300
WIDTH, HEIGHT = 220, 64
GAP_X, GAP_Y = 20, 40
LINE_LENGTH = 23
MAX_PHONE_WIDTH = 2 * (WIDTH + 2 * GAP_X)


@dataclass(eq=False)
class Node:
    """A step, or a lane that carries the edges of one step through a row. `x` is its middle."""

    step: PlanStep | None
    row: int
    above: list["Node"] = field(default_factory=list)
    x: float = 0

    @property
    def y(self) -> int:
        return 2 + self.row * (HEIGHT + GAP_Y)

    @property
    def width(self) -> int:
        return WIDTH if self.step else 0

    @property
    def lines(self) -> list[str]:
        return textwrap.wrap(self.step.title if self.step else "", LINE_LENGTH, max_lines=2, placeholder=" …")


@dataclass(kw_only=True)
class Drawing:
    """What the template needs."""

    width: float
    height: int
    nodes: list[Node]
    edges: list[tuple[str, str]]
    """Each an SVG path, and the standing of its predecessor."""


def draw(steps: list[PlanStep]) -> Drawing | None:
    """Return None if there is nothing to draw, or too much to read."""
    if not 0 < len(steps) <= MAX_STEPS or sum(len(step.after) for step in steps) > MAX_EDGES:
        return None
    nodes = {step.id: Node(step, row=0) for step in steps}
    after = {step.id: [id for id in step.after if id in nodes] for step in steps}
    for id in TopologicalSorter(after).static_order():
        nodes[id].row = max((nodes[each].row + 1 for each in after[id]), default=0)

    lanes: dict[tuple[str, int], Node] = {}
    routes = []
    for step in steps:
        for id in after[step.id]:
            route = [nodes[id]]
            for row in range(nodes[id].row + 1, nodes[step.id].row):
                route.append(lanes.setdefault((id, row), Node(None, row, above=[route[-1]])))
            nodes[step.id].above.append(route[-1])
            routes.append(([*route, nodes[step.id]], step.waits_for.get(id, "done")))
    return Drawing(
        width=_place([*nodes.values(), *lanes.values()]),
        height=max(node.y for node in nodes.values()) + HEIGHT + 2,
        nodes=list(nodes.values()),
        edges=[(_path(route), standing) for route, standing in routes],
    )


def _place(nodes: list[Node]) -> float:
    """Centre each row, ordered by the mean position of the predecessors to avoid crossings. Return the width."""
    rows = defaultdict(list)
    for node in nodes:
        rows[node.row].append(node)
    widths = {number: sum(node.width + GAP_X for node in row) for number, row in rows.items()}
    for number, row in sorted(rows.items()):
        left = (max(widths.values()) - widths[number]) / 2
        for node in sorted(row, key=lambda node: fmean([each.x for each in node.above] or [0])):
            node.x = left + (node.width + GAP_X) / 2
            left += node.width + GAP_X
    return max(widths.values())


def _path(route: list[Node]) -> str:
    x, parts = route[0].x, [f"M{route[0].x:g} {route[0].y + HEIGHT}"]
    for node in route[1:]:
        middle = node.y - GAP_Y // 2 - 3
        parts.append(f"C{x:g} {middle} {node.x:g} {middle} {node.x:g} {node.y - 8}")
        parts.append(f"V{node.y - 1 if node.step else node.y + HEIGHT}")
        x = node.x
    return "".join(parts)
