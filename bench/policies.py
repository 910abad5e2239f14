#!/usr/bin/env python3
"""Measures health queries of one server without ACLs, and with tokens, in short alternating rounds. Needs wrk.

    bench/policies.py [--seconds 1] [--rounds 30] [--ours COMMAND]
"""
import argparse
import json
import os
import re
import shutil
import statistics
import subprocess
import sys

sys.dont_write_bytecode = True
from agents import Agent  # noqa: E402

ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
QUERY = "/v1/health/service/web?passing"
WARM_ROUNDS = 8
ACL = {"acl": {"enabled": True, "default_policy": "deny", "tokens": {"initial_management": "root", "default": "root"}}}
RULES = {
    "a token that reads everything": 'node_prefix "" { policy = "read" } service_prefix "" { policy = "read" }',
    "a token whose answers are filtered": 'node_prefix "web" { policy = "read" } service "web" { policy = "read" }',
}


def put(agent, path, body):
    return json.loads(agent.put(path, json.dumps(body)))


def load(agent, token, seconds):
    """Returns requests per second, and the server's CPU time for each, µs."""
    header = ["-H", f"X-Consul-Token: {token}"] if token else []
    before = agent.cpu_seconds()
    url = f"http://127.0.0.1:{agent.ports['http']}{QUERY}"
    out = subprocess.run(["wrk", "-t1", "-c32", f"-d{seconds}s", *header, url], check=True, capture_output=True, text=True).stdout
    if "Non-2xx" in out:
        raise RuntimeError(out)
    count = int(re.search(r"(\d+) requests in", out)[1])
    return count / seconds, (agent.cpu_seconds() - before) / count * 1e6


def measure(plain, protected, options):
    for agent in plain, protected:
        agent.ready()
        for number in range(3):
            put(agent, "/v1/catalog/register", {"Node": f"web{number}", "Address": "192.0.2.1", "Service": {"Service": "web"}})
    cases = {"without ACLs": (plain, "")}
    for number, (name, rules) in enumerate(RULES.items()):
        policy = put(protected, "/v1/acl/policy", {"Name": f"p{number}", "Rules": rules})
        cases[name] = protected, put(protected, "/v1/acl/token", {"Policies": [{"ID": policy["ID"]}]})["SecretID"]
    rounds = [{name: load(*case, options.seconds) for name, case in cases.items()} for _ in range(WARM_ROUNDS + options.rounds)]
    del rounds[:WARM_ROUNDS]
    for name in cases:
        rate, cpu = (statistics.median(each[name][column] for each in rounds) for column in (0, 1))
        ratio = statistics.median(each[name][0] / each["without ACLs"][0] for each in rounds)
        print(f"{name:36} {rate:8.0f} per second {cpu:6.1f} µs   ratio {ratio:.2f}")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seconds", type=int, default=1, help="duration of each load")
    parser.add_argument("--rounds", type=int, default=30)
    parser.add_argument("--ours", default=os.path.join(ROOT, "agent/dist/target/discovery/bin/discovery"))
    options = parser.parse_args()
    plain, protected = Agent(options.ours), Agent(options.ours)
    protected.drop("acl.json", json.dumps(ACL))
    plain.start()
    protected.start()
    try:
        measure(plain, protected, options)
    finally:
        for agent in plain, protected:
            agent.stop()
            shutil.rmtree(agent.home)


if __name__ == "__main__":
    main()
