"""The drill's results as Markdown."""
import itertools
from collections import defaultdict
from dataclasses import dataclass, field

from drill_cluster import Product
from drill_faults import Fault
from drill_machine import CHECK_INTERVAL_S
from drill_queries import KINDS, TICK_S, WrongAnswer, seconds
from drill_trial import Result

# An instance fails at any time between two checks, and DNS changes at any time between two queries.
RESOLUTION_S = CHECK_INTERVAL_S + TICK_S


@dataclass
class Row:
    """A fault in one role, and the results by the name of the product."""

    fault: Fault
    role: str
    results: dict[str, Result] = field(default_factory=dict)

    @property
    def title(self) -> str:
        return f"{self.fault.name}, {self.role}" if self.role else self.fault.name


def figures(result: Result) -> str:
    """Returns a cell of the table."""
    if not result.window_s:
        return "not measured"
    parts = " / ".join(f"{seconds(each for each in result.wrong if each.kind == kind):g}" for kind in KINDS)
    unfinished = any((each.tick + 1) * TICK_S == result.window_s for each in result.wrong)
    summed = len({(each.tick, each.machine) for each in result.wrong}) * TICK_S
    return f"**{seconds(result.wrong):g}{'+' if unfinished else ''}** ({parts}), sum {summed:g}"


def comparison(row: Row) -> str:
    """Says how discovery compares with Consul."""
    ours, peer = (row.results.get(name, Result()) for name in ("discovery", "consul"))
    if not (ours.window_s and peer.window_s):
        return ""
    excess = seconds(ours.wrong) - seconds(peer.wrong)
    if excess == 0:
        return "equal"
    return ("WORSE" if excess > 0 else "better") + (", within the resolution" if abs(excess) <= RESOLUTION_S else "")


def periods(answers: list[WrongAnswer]) -> str:
    """Returns the parts of the window that have such answers."""
    ticks = {each.tick for each in answers}
    starts = sorted(tick for tick in ticks if tick - 1 not in ticks)
    ends = sorted(tick + 1 for tick in ticks if tick + 1 not in ticks)
    return ", ".join(f"{start * TICK_S:g}-{end * TICK_S:g}" for start, end in zip(starts, ends, strict=True))


def details(row: Row, product: Product) -> str:
    """Returns what happened when, and which machines gave which wrong answer."""
    result = row.results[product.name]
    lines = [f"{product.name}, {row.title}: {figures(result)}; load {result.load:.1f}", "; ".join(result.events)]
    groups = defaultdict(list)
    for each in sorted(result.wrong):
        groups[f"{each.service}, {each.kind} ({each.detail})"].append(each)
    for defect, answers in groups.items():
        lines.append(f"{defect}: {periods(answers)} s on {' '.join(sorted({each.machine for each in answers}))}")
    if product.is_ours:
        lines.append(f"risks and notifications: {'; '.join(result.alerts) or 'none'}")
    return "\n- ".join(lines) + "\n"


def table(rows: list[Row], products: list[Product]) -> str:
    """Returns the table, its legend, and the description of each fault."""
    head = ["fault", "window, s", *(each.name for each in products), "discovery is"]
    body = [[row.title, str(max(each.window_s for each in row.results.values())),
             *(figures(row.results[each.name]) for each in products), comparison(row)] for row in rows]
    lines = [f"| {' | '.join(cells)} |" for cells in (head, ["---"] * len(head), *body)]
    lines += ["", f"Seconds in which at least one machine was wrong ({' / '.join(KINDS)}), and the sum of",
              f"all machines' seconds. +: still wrong at the end of the window. The resolution is {RESOLUTION_S} s."]
    lines += [f"Consul runs {'with' if each.dns_cache else 'without'} dns_config.use_cache."
              for each in products if not each.is_ours]
    lines.append("")
    for fault, _ in itertools.groupby(row.fault for row in rows):
        lines.append(f"- {fault.name}: {' '.join((fault.cause.__doc__ or '').split())}")
    return "\n".join(lines)
