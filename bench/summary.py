#!/usr/bin/env python3
"""Measures the start, the first seconds, reads, DNS and memory of discovery and of Consul in turn. Needs wrk and dnsperf.

    bench/summary.py [--scenario start,cold,reads,client,checks] [--ours COMMAND] [--peer COMMAND]
"""
import argparse
import contextlib
import json
import os
import re
import statistics
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True
import checks  # noqa: E402
from agents import until  # noqa: E402
from cluster import PUT, ROOT, Cluster, shown  # noqa: E402
from members import Member, free_ports  # noqa: E402

COLD_S = 3
WARM_S = 5
LOAD_S = 6
CONNECTIONS = 32
CONFIRMATIONS = "discovery_raft_read_confirmations_total"
HEALTH = "/v1/health/service/three?passing"
READS = [
    ("health of a service, leader", "leader", HEALTH),
    ("health of a service, follower", "follower", HEALTH),
    ("key, default mode", "leader", "/v1/kv/key"),
    ("key, consistent", "leader", "/v1/kv/key?consistent"),
]


@contextlib.contextmanager
def agents():
    """Yields a directory and a list; the agents in the list are killed at the end."""
    started = []
    with tempfile.TemporaryDirectory(prefix="summary-", ignore_cleanup_errors=True) as home:
        try:
            yield home, started
        finally:
            for each in started:
                each.kill()


def await_service(member: Member, name: str, instances: int) -> None:
    """Waits until the agent's DNS answers that many instances."""
    until((member.address, member.ports["dns"]), f"{name}.service.consul", instances, pause=0.01)


def start(command: str) -> dict[str, float]:
    """Measures a single server until DNS answers the service of its definition file."""
    with agents() as (home, started):
        begun = time.monotonic()
        started.append(Member(command, home, 0, free_ports()))
        await_service(started[0], "web", 1)
        return {"start of a server, s": time.monotonic() - begun, "… CPU time, s": started[0].cpu()}


def cold(command):
    """Measures writes to three new servers from the moment when they have a leader."""
    figures = {}
    for connections in (CONNECTIONS, 1):
        with agents() as (home, started):
            cluster = Cluster(command, home)
            started += cluster.members
            rate, _, _ = cluster.load("leader", connections, PUT, COLD_S)
            figures[f"writes in the first {COLD_S} s, {connections} at a time, per s"] = rate
    return figures


def fill(cluster: Cluster) -> None:
    """Writes the key and the service that READS and dns_load ask for."""
    cluster.leader.put("/v1/kv/key", "v" * 128)
    for number in (1, 2, 3):
        cluster.leader.put("/v1/catalog/register", json.dumps({
            "Node": f"three-{number}", "Address": f"127.3.0.{number}", "Service": {"Service": "three", "Port": 80},
            "Check": {"CheckID": "up", "Name": "up", "Status": "passing", "ServiceID": "three"}}))
    await_service(cluster.follower, "three", 3)


def reads(command):
    """Measures reads of a key and of a service with three checked instances, on three servers."""
    figures = {}
    with agents() as (home, started):
        cluster = Cluster(command, home)
        started += cluster.members
        fill(cluster)
        for name, where, path in READS:
            cluster.load(where, CONNECTIONS, path, WARM_S)
            before = getattr(cluster, where).counter(CONFIRMATIONS)
            rate, late, cost = cluster.load(where, CONNECTIONS, path, LOAD_S)
            figures |= {f"{name}: per s": rate, f"{name}: p99, ms": late, f"{name}: CPU, µs": cost}
            if before is not None:
                asked = getattr(cluster, where).counter(CONFIRMATIONS) - before
                figures[f"{name}: confirmations for 10,000"] = 10_000 * asked / (rate * LOAD_S)
        dns_load(cluster, WARM_S)
        figures["DNS, 3 instances: per s"], figures["DNS, 3 instances: CPU, µs"] = dns_load(cluster, LOAD_S)
    return figures


def dns_load(cluster, seconds):
    """Returns queries per second, and the CPU time of all servers per query, µs."""
    leader = cluster.leader
    before = sum(each.cpu() for each in cluster.members)
    with tempfile.NamedTemporaryFile("w") as queries:
        queries.write("three.service.consul A\n")
        queries.flush()
        output = subprocess.run(
            ["dnsperf", "-s", leader.address, "-p", str(leader.ports["dns"]), "-d", queries.name,
             "-c", "8", "-q", "200", "-t", "2", "-l", str(seconds)], check=True, capture_output=True, text=True).stdout
    if not re.search(r"NOERROR \d+ \(100\.00%\)", output):
        raise RuntimeError(output)
    used = sum(each.cpu() for each in cluster.members) - before
    answered = int(re.search(r"Queries completed:\s+(\d+)", output)[1])
    return float(re.search(r"Queries per second:\s+([\d.]+)", output)[1]), 1e6 * used / answered


def client(command):
    """Measures a client agent with five checks, half a minute after its start."""
    ports = free_ports()
    target = f"127.0.0.1:{ports['http']}"
    kinds = [{"tcp": target}, {"tcp": target}, {"http": f"http://{target}/v1/status/leader"}, {"args": ["/bin/true"]}]
    all_checks = [kind | {"interval": "10s"} for kind in kinds] + [{"ttl": "1h", "status": "passing"}]
    services = [{"name": f"s{number}", "port": 80, "check": check} for number, check in enumerate(all_checks)]
    with agents() as (home, started):
        started.append(Member(command, home, 0, ports))
        await_service(started[0], "web", 1)
        started.append(Member(command, home, 1, ports, keys={"services": services, "enable_local_script_checks": True}))
        time.sleep(30)
        await_service(started[1], "s3", 1)
        return {"client agent: memory, MiB": started[1].rss_mib(), "client agent: CPU time until then, s": started[1].cpu()}


def many_checks(command):
    """Measures a server with 1,000 services and 2,000 checks, 70 s after its start."""
    return checks.measure(command, 1000, 40)


# The scenarios with their rounds; the table has the medians.
SCENARIOS = {"start": (start, 7), "cold": (cold, 3), "reads": (reads, 1), "client": (client, 1), "checks": (many_checks, 1)}


def main():
    """Measures discovery and Consul and prints a table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--scenario", default=",".join(SCENARIOS))
    parser.add_argument("--ours", default=os.path.join(ROOT, "agent/dist/target/discovery/bin/discovery"))
    parser.add_argument("--peer", default=os.path.join(ROOT, "target/peer/usr/bin/consul"))
    options = parser.parse_args()
    print("| | ours | peer | ours / peer |\n| --- | --- | --- | --- |")
    for scenario in options.scenario.split(","):
        measure, rounds = SCENARIOS[scenario]
        pairs = [(measure(options.ours), measure(options.peer)) for _ in range(rounds)]
        for name in pairs[0][0]:
            ours, peer = (statistics.median(pair[side].get(name, 0) for pair in pairs) for side in (0, 1))
            compared = f"{shown(peer)} | {ours / peer:.2f}" if peer else "|"
            print(f"| {name} | {shown(ours)} | {compared} |", flush=True)


if __name__ == "__main__":
    main()
