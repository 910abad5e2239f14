#!/usr/bin/env python3
"""Compares two builds of discovery: the start, writes, reads and DNS. Needs wrk and dnsperf.

A shared machine changes its speed by more than two builds differ. So both clusters run all the time and take each
load in turns of one second. Two processes of one build differ too, so the comparison is repeated with new clusters.

    bench/builds.py --peer COMMAND [--ours COMMAND] [--only PATTERN] [--clusters 6] [--turns 6] [--warm 4]
"""
import argparse
import collections
import os
import re
import statistics
import sys
from collections.abc import Callable, Sequence
from typing import Any

sys.dont_write_bytecode = True
import summary  # noqa: E402
from cluster import PUT, REGISTER, ROOT, Cluster, shown  # noqa: E402

TURN_S = 1
STARTS = 4
# Seconds of writes after which the compilers of three new servers are done, on two cores.
COMPILE_S = 15
# Each turn writes the same keys. With the same values, it would change nothing and cause no event.
CHANGE = PUT.replace('string.rep("v", 128)', 'string.rep("v", 118) .. os.time()')


def http_load(where: str, connections: int, request: str) -> Callable[[Cluster, int], tuple[float, float]]:
    """Returns a load: a function of cluster and seconds that returns the rate and the CPU time per request, µs."""
    def run(cluster, seconds):
        rate, _, cost = cluster.load(where, connections, request, seconds)
        return rate, cost
    return run


LOADS = {
    **{f"writes, {where}, {count} at a time": http_load(where, count, CHANGE)
       for where, count in (("leader", 32), ("leader", 128), ("leader", 1), ("follower", 32), ("follower", 1))},
    "registrations, 32 at a time": http_load("leader", 32, REGISTER),
    **{name: http_load(where, summary.CONNECTIONS, path) for name, where, path in summary.READS},
    "DNS, 3 instances": summary.dns_load,
}


def in_turns(measure: Callable[[Any], Any], pair: Sequence[Any], turns: int) -> list[list[float]]:
    """Returns the mean figures of each of the two. The order is A B B A, which cancels a steady drift."""
    results: tuple[list[Any], list[Any]] = [], []
    for turn in range(turns):
        for side in (0, 1) if turn % 2 == 0 else (1, 0):
            results[side].append(measure(pair[side]))
    return [[statistics.mean(column) for column in zip(*each)] for each in results]


def compare(commands, options):
    """Yields the name of each figure with its value for both builds."""
    if re.search(options.only, "start"):
        first, second = in_turns(lambda command: summary.start(command).values(), commands, STARTS)
        yield from zip(("start of a server, s", "start of a server: CPU, s"), first, second)
    loads = {name: load for name, load in LOADS.items() if re.search(options.only, name)}
    if not loads:
        return
    with summary.agents() as (home, started):
        clusters = []
        for side, command in enumerate(commands):
            clusters.append(Cluster(command, os.path.join(home, str(side))))
            started += clusters[-1].members
            summary.fill(clusters[-1])
        # In one piece: in turns, each cluster would compile while the other one is measured.
        first, second = (http_load("leader", 32, PUT)(cluster, COMPILE_S) for cluster in clusters)
        yield from zip((f"writes in the first {COMPILE_S} s: per s", f"writes in the first {COMPILE_S} s: CPU, µs"), first, second)
        for name, load in loads.items():
            for cluster in clusters:
                load(cluster, options.warm)
            first, second = in_turns(lambda cluster, load=load: load(cluster, TURN_S), clusters, options.turns)
            yield from zip((f"{name}: per s", f"{name}: CPU, µs"), first, second)


def main():
    """Measures both builds and prints a table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--ours", default=os.path.join(ROOT, "agent/dist/target/discovery/bin/discovery"))
    parser.add_argument("--peer", required=True, help="the command of the other build")
    parser.add_argument("--only", default="", help="a regular expression for the names of the loads, or start")
    parser.add_argument("--clusters", type=int, default=6, help="number of clusters of each build; an even one")
    parser.add_argument("--turns", type=int, default=6, help="seconds of each load that are measured in each cluster")
    parser.add_argument("--warm", type=int, default=4, help="seconds of each load before it is measured")
    options = parser.parse_args()
    figures = collections.defaultdict(list)
    for number in range(options.clusters):
        # The cluster that is loaded first shares the cores with the start of the other one, so the builds take turns.
        step = 1 if number % 2 == 0 else -1
        for name, *values in compare((options.ours, options.peer)[::step], options):
            figures[name].append(values[::step])
    print("| | ours | peer | ours / peer: median | lowest, highest |\n| --- | --- | --- | --- | --- |")
    for name, pairs in figures.items():
        ours, peer = (shown(statistics.median(side)) for side in zip(*pairs))
        ratios = [first / second for first, second in pairs]
        print(f"| {name} | {ours} | {peer} | {statistics.median(ratios):.2f} | {min(ratios):.2f}, {max(ratios):.2f} |")


if __name__ == "__main__":
    main()
