#!/usr/bin/env python3
"""Compares two builds of discovery: start, first registrations, wake-ups, memory, writes, reads and DNS.
Needs wrk and dnsperf. Without --peer, the other build is the last release.

A shared machine changes its speed by more than two builds differ. So both clusters run all the time and take each
load in turns of one second. Two processes of one build differ too, so the comparison is repeated with new clusters.

    bench/builds.py [--peer COMMAND] [--ours COMMAND] [--only PATTERN] [--clusters 6] [--turns 6] [--warm 4]
"""
import argparse
import collections
import functools
import http.client
import os
import re
import statistics
import subprocess
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from typing import Any

sys.dont_write_bytecode = True
import summary  # noqa: E402
from cluster import PUT, REGISTER, ROOT, Cluster, shown  # noqa: E402
from members import Member  # noqa: E402

TURN_S = 1
STARTS = 4
CHANGES = 400
# Seconds after which new agents have finished their start.
SETTLE_S = 5
# Seconds of writes after which the compilers of three new servers are done, on two cores.
COMPILE_S = 15
# Each turn writes the same keys. With the same values, it would change nothing and cause no event.
CHANGE = PUT.replace('string.rep("v", 128)', 'string.rep("v", 118) .. os.time()')


def http_load(where: str, connections: int, request: str) -> Callable[[Cluster, int], tuple[float, float]]:
    """Returns a load: a function of cluster and seconds that returns the rate and the CPU time per request, µs."""
    def run(cluster: Cluster, seconds: int) -> tuple[float, float]:
        rate, _, cost = cluster.load(where, connections, request, seconds)
        return rate, cost
    return run


LOADS: dict[str, Callable[..., tuple[float, float]]] = {
    **{f"writes, {where}, {count} at a time": http_load(where, count, CHANGE)
       for where, count in (("leader", 32), ("leader", 128), ("leader", 1), ("follower", 32), ("follower", 1))},
    "registrations, 32 at a time": http_load("leader", 32, REGISTER),
    **{name: http_load(where, summary.CONNECTIONS, path) for name, where, path in summary.READS},
    "DNS, 3 instances": summary.dns_load,
}


def first_registrations(command: str) -> dict[str, float]:
    """Measures three new servers, whose code is not compiled yet, as when a whole site registers again."""
    with summary.agents() as (home, started):
        cluster = Cluster(command, home)
        started += cluster.members
        figures: dict[str, float] = {}
        for name, seconds in (("in the first second", 1), ("in the next 4 s", 4)):
            rate, _, cost = cluster.load("leader", 32, REGISTER, seconds)
            figures |= {f"registrations {name}: per s": rate, f"registrations {name}: CPU, µs": cost}
        return figures


def wake_ups(command: str) -> dict[str, float]:
    """Measures the time from a TTL check's result on the leader until a blocked query on a follower returns."""
    with summary.agents() as (home, started):
        cluster = Cluster(command, home)
        started += cluster.members
        check = '{"CheckID": "flip", "TTL": "1h", "Status": "passing"}'
        cluster.leader.put("/v1/agent/service/register", f'{{"Name": "flip", "Port": 1, "Check": {check}}}')
        summary.await_service(cluster.follower, "flip", 1)
        reader = http.client.HTTPConnection(cluster.follower.address, cluster.follower.ports["http"], timeout=30)
        late = []
        reader.request("GET", "/v1/health/service/flip")
        answer = reader.getresponse()
        for count in range(CHANGES):
            answer.read()
            reader.request("GET", f"/v1/health/service/flip?index={answer.getheader('X-Consul-Index')}")
            time.sleep(0.02)
            begun = time.monotonic()
            cluster.leader.put(f"/v1/agent/check/{'pass' if count % 2 else 'fail'}/flip")
            answer = reader.getresponse()
            late.append(1000 * (time.monotonic() - begun))
        reader.close()
        return {"wake-up after a TTL update: median, ms": statistics.median(late),
                "wake-up after a TTL update: 99th percentile, ms": statistics.quantiles(late, n=100)[-1]}


def memory(command: str) -> dict[str, float]:
    """Measures three idle servers and a client agent."""
    with summary.agents() as (home, started):
        cluster = Cluster(command, home)
        started += cluster.members
        servers = len(cluster.members)
        client = Member(command, home, servers, cluster.leader.ports, servers)
        started.append(client)
        summary.await_service(client, "web", servers + 1)
        time.sleep(SETTLE_S)
        return {"memory of an idle server, MiB": max(each.rss_mib() for each in cluster.members),
                "memory of an idle client agent, MiB": client.rss_mib()}


# These need new agents, so the builds run one after the other.
ON_NEW_AGENTS = {"first registrations": first_registrations, "wake-ups": wake_ups, "memory": memory}


def last_release() -> str:
    """Returns the command of the last release, which is built if it is not in the user's cache."""
    script = os.path.join(ROOT, "acceptance/src/main/sh/build-release")
    version = subprocess.check_output([script, "--list"], text=True).splitlines()[-1].split()[0]
    return os.path.join(subprocess.check_output([script, version], text=True).strip(), "bin/discovery")


def in_turns(measure: Callable[[Any], Any], pair: Sequence[Any], turns: int) -> list[list[float]]:
    """Returns the mean figures of each of the two. The order is A B B A, which cancels a steady drift."""
    results: tuple[list[Any], list[Any]] = [], []
    for turn in range(turns):
        for side in (0, 1) if turn % 2 == 0 else (1, 0):
            results[side].append(measure(pair[side]))
    return [[statistics.mean(column) for column in zip(*each, strict=True)] for each in results]


def compare(commands: Sequence[str], options: argparse.Namespace) -> Iterator[tuple[str, float, float]]:
    """Yields the name of each figure with its value for both builds."""
    if re.search(options.only, "start"):
        first, second = in_turns(lambda command: summary.start(command).values(), commands, STARTS)
        yield from zip(("start of a server, s", "start of a server: CPU, s"), first, second, strict=True)
    for name, measure in ON_NEW_AGENTS.items():
        if re.search(options.only, name):
            one, other = map(measure, commands)
            yield from ((figure, value, other[figure]) for figure, value in one.items())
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
        first, second = (list(http_load("leader", 32, PUT)(cluster, COMPILE_S)) for cluster in clusters)
        name = f"writes in the first {COMPILE_S} s"
        yield from zip((f"{name}: per s", f"{name}: CPU, µs"), first, second, strict=True)
        for name, load in loads.items():
            for cluster in clusters:
                load(cluster, options.warm)
            first, second = in_turns(functools.partial(load, seconds=TURN_S), clusters, options.turns)
            yield from zip((f"{name}: per s", f"{name}: CPU, µs"), first, second, strict=True)


def main() -> None:
    """Measures both builds and prints a table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--ours", default=os.path.join(ROOT, "agent/dist/target/discovery/bin/discovery"))
    parser.add_argument("--peer", help="the command of the other build; default: the last release")
    parser.add_argument("--only", default="",
                        help="a regular expression for the loads, start, first registrations, wake-ups or memory")
    parser.add_argument("--clusters", type=int, default=6, help="number of clusters of each build; an even one")
    parser.add_argument("--turns", type=int, default=6, help="seconds of each load that are measured in each cluster")
    parser.add_argument("--warm", type=int, default=4, help="seconds of each load before it is measured")
    options = parser.parse_args()
    peer_command = options.peer or last_release()
    figures = collections.defaultdict(list)
    for number in range(options.clusters):
        # The cluster that is loaded first shares the cores with the start of the other one, so the builds take turns.
        step = 1 if number % 2 == 0 else -1
        for name, *values in compare((options.ours, peer_command)[::step], options):
            figures[name].append(values[::step])
    print("| | ours | peer | ours / peer: median | lowest, highest |\n| --- | --- | --- | --- | --- |")
    for name, pairs in figures.items():
        ours, peer = (shown(statistics.median(side)) for side in zip(*pairs, strict=True))
        ratios = [first / second for first, second in pairs]
        print(f"| {name} | {ours} | {peer} | {statistics.median(ratios):.2f} | {min(ratios):.2f}, {max(ratios):.2f} |")


if __name__ == "__main__":
    main()
