#!/usr/bin/env python3
"""Measures the slowest writes of warm servers beside Consul, and the longest pause of a server with a full state.

The clusters take the load in turns, so a slow phase of the machine hits both. Needs wrk.
"""
import argparse
import base64
import itertools
import json
import os
import re
import shutil
import statistics
import sys
import tempfile
from contextlib import ExitStack, closing
from pathlib import Path

sys.dont_write_bytecode = True
from agents import Agent  # noqa: E402
from cluster import PUT, ROOT, Cluster, shown  # noqa: E402

WRITERS = 32
WARM_S = 15
TURN_S = 4
TURNS = 9
KEYS_IN_TRANSACTION = 64


def percentiles(commands: list[str]) -> list[tuple[float, ...]]:
    """Returns the 99th percentile of each turn for each product, in ms."""
    with ExitStack() as stack:
        clusters = []
        for command in commands:
            home = stack.enter_context(tempfile.TemporaryDirectory(prefix="tail-", ignore_cleanup_errors=True))
            clusters.append(stack.enter_context(closing(Cluster(command, home))))
            clusters[-1].load("leader", WRITERS, PUT, WARM_S)
        turns = [[each.load("leader", WRITERS, PUT, TURN_S)[1] for each in clusters] for _ in range(TURNS)]
        return list(zip(*turns, strict=True))


def write_keys(agent: Agent, batch: int) -> bool:
    """Writes small keys, which give the collector the most objects. Returns false if the state is full."""
    value = base64.b64encode(b"v" * 128).decode()
    keys = [{"KV": {"Verb": "set", "Key": f"k/{batch}/{n}", "Value": value}} for n in range(KEYS_IN_TRANSACTION)]
    try:
        agent.put("/v1/txn", json.dumps(keys))
    except RuntimeError as error:
        if ": 507 " not in str(error):
            raise
        return False
    return True


def longest_pause(command: str) -> float:
    """Fills a server to its quota and overwrites all keys. Returns the longest stop of its threads, in ms."""
    agent = Agent(command)
    log = Path(agent.home, "safepoints")
    os.environ["DISCOVERY_JAVA_OPTS"] = f"-Xlog:safepoint:file={log}"
    agent.start()
    try:
        agent.ready()
        batches = next(batch for batch in itertools.count() if not write_keys(agent, batch))
        for batch in range(batches):
            write_keys(agent, batch)
        return max(int(each) for each in re.findall(r"Total: (\d+) ns", log.read_text())) / 1e6
    finally:
        agent.stop()
        shutil.rmtree(agent.home)


def main() -> None:
    """Prints a table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--ours", default=os.path.join(ROOT, "agent/dist/target/discovery/bin/discovery"))
    parser.add_argument("--peer", default=os.path.join(ROOT, "target/peer/usr/bin/consul"))
    options = parser.parse_args()
    both = percentiles([options.ours, options.peer])
    print("| figure | discovery | Consul | ratio |\n| --- | --- | --- | --- |")
    for name, (ours, peer) in {"median": map(statistics.median, both), "worst": map(max, both)}.items():
        print(f"| 99th percentile, {name} turn, ms | {shown(ours)} | {shown(peer)} | {ours / peer:.2f} |", flush=True)
    print(f"| longest pause up to a full state, ms | {shown(longest_pause(options.ours))} | | |")


if __name__ == "__main__":
    main()
