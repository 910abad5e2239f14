#!/usr/bin/env python3
"""Measures the cost of one server and of client agents that start at once, of discovery and Consul in turn.

    bench/fleet.py [--agents 20] [--idle 30] [--ours COMMAND] [--peer COMMAND]
"""
import argparse
import os
import statistics
import sys
import tempfile
import time

sys.dont_write_bytecode = True
from members import Member, free_ports  # noqa: E402

ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
TIMEOUT_S = 120
REST_S = 10


def measure(command, agents, idle):
    """Returns figures by name."""
    ports = free_ports()
    with tempfile.TemporaryDirectory(prefix="fleet-", ignore_cleanup_errors=True) as home:
        members = [Member(command, home, 0, ports)]
        try:
            while not members[0].get("/v1/status/leader"):
                time.sleep(0.05)
            begun = time.monotonic()
            members += [Member(command, home, number + 1, ports) for number in range(agents)]
            up, seeing = {}, {}
            while len(seeing) < len(members):
                if time.monotonic() - begun > TIMEOUT_S:
                    raise RuntimeError("membership did not converge")
                for each in members:
                    alive = None if each in seeing else each.alive()
                    if alive is not None:
                        up.setdefault(each, time.monotonic())
                    if alive == len(members):
                        seeing[each] = time.monotonic()
                time.sleep(0.05)
            clients = members[1:]
            start = statistics.median(each.cpu() for each in clients)
            time.sleep(REST_S)
            before = [each.cpu() for each in members]
            time.sleep(idle)
            used = [100 * (each.cpu() - was) / idle for each, was in zip(members, before)]
            last = max(up.values())
            return {
                "last agent up, s": last - begun,
                "then membership converges, s": max(seeing.values()) - last,
                "CPU of a start, s": start,
                "idle CPU, % of a core": statistics.median(used[1:]),
                "resident, MiB": statistics.median(each.rss_mib() for each in clients),
                "server: idle CPU, % of a core": used[0],
                "server: resident, MiB": members[0].rss_mib(),
            }
        finally:
            for each in members:
                each.kill()


def main():
    """Measures discovery and Consul and prints a table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--agents", type=int, default=20)
    parser.add_argument("--idle", type=float, default=30, help="seconds at rest that are measured")
    parser.add_argument("--ours", default=os.path.join(ROOT, "agent/dist/target/discovery/bin/discovery"))
    parser.add_argument("--peer", default=os.path.join(ROOT, "target/peer/usr/bin/consul"))
    options = parser.parse_args()
    ours, peer = (measure(each, options.agents, options.idle) for each in (options.ours, options.peer))
    print("| | ours | peer |\n| --- | --- | --- |")
    for name, value in ours.items():
        print(f"| {name} | {value:.2f} | {peer[name]:.2f} |")


if __name__ == "__main__":
    main()
