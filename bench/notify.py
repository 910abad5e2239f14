#!/usr/bin/env python3
"""A rolling restart of many nodes: the number of notifications, and the CPU time of the notifier's thread."""
import argparse
import glob
import json
import os
import shutil
import time

from agents import Agent

ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
SERVICES_PER_NODE = 5

# Nodes that are down at the same time, and time between two restarts: each is down for ten seconds.
DOWN = 100
STEP_S = 0.1


def register(agent, node, status, with_services=False):
    """Sets the checks of a node and of its services."""
    names = [f"s{node % 100}-{i}" for i in range(SERVICES_PER_NODE)]
    base = {"Node": f"n{node}", "Address": "192.0.2.1"}
    if with_services:
        for name in names:
            agent.put("/v1/catalog/register", json.dumps({**base, "Service": {"ID": name, "Service": name}}))
    checks = [{"CheckID": name or "node", "Name": "check", "ServiceID": name, "Status": status} for name in ["", *names]]
    agent.put("/v1/catalog/register", json.dumps({**base, "Checks": checks}))


def notifier_seconds(agent):
    """Returns the CPU time of the thread named notify."""
    for path in glob.glob(f"/proc/{agent.process.pid}/task/*/stat"):
        try:
            with open(path, encoding="ascii") as file:
                name, _, fields = file.read().rpartition(")")
        except FileNotFoundError:
            continue
        if name.endswith("(notify"):
            return sum(int(ticks) for ticks in fields.split()[11:13]) / os.sysconf("SC_CLK_TCK")
    raise RuntimeError("the notifier does not run; the log is in " + agent.home)


def measure(agent, nodes):
    """Restarts each node once, then waits for longer than the hold time."""
    agent.drop("notify.json", json.dumps({"notify": {"contacts": ["log"], "channels": {"log": {"args": ["/bin/true"]}}}}))
    for node in range(nodes):
        register(agent, node, "passing", True)
    begun, before = time.monotonic(), notifier_seconds(agent)
    for step in range(nodes + DOWN):
        if step < nodes:
            register(agent, step, "critical")
        if step >= DOWN:
            register(agent, step - DOWN, "passing")
        time.sleep(max(0, begun + (step + 1) * STEP_S - time.monotonic()))
    share = (notifier_seconds(agent) - before) / (time.monotonic() - begun)
    time.sleep(35)
    with open(os.path.join(agent.home, "agent.log"), encoding="utf-8") as log:
        messages = log.read().count("notification written")
    print(f"{nodes} nodes, {nodes * SERVICES_PER_NODE} services: {messages} messages, {100 * share:.2f} % of a core")


def main():
    """Measures one server."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--nodes", type=int, default=1000)
    parser.add_argument("--command", default=os.path.join(ROOT, "agent/dist/target/discovery/bin/discovery"))
    options = parser.parse_args()
    agent = Agent(options.command)
    agent.start()
    try:
        measure(agent.ready(), options.nodes)
    finally:
        agent.stop()
    shutil.rmtree(agent.home)


if __name__ == "__main__":
    main()
