#!/usr/bin/env python3
"""A Git source with many keys: the first synchronisation, an unchanged poll, a one-line commit, the webhook."""
import argparse
import http.client
import json
import os
import shutil
import statistics
import subprocess
import time

from agents import Agent

ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
SECRET = "0123456789abcdef"
FILES_PER_DIRECTORY = 1000


def commit(repository, files, first):
    """Commits files, given as path and content, without a work tree."""
    lines = ["commit refs/heads/main", f"committer ops <ops@example.lan> {int(time.time())} +0000", "data 6", "change"]
    if not first:
        lines.append("from refs/heads/main^0")
    for path, content in files:
        lines += [f"M 644 inline {path}", f"data {len(content)}", content]
    subprocess.run(["git", "-C", repository, "fast-import", "--quiet"], input="\n".join(lines).encode() + b"\n", check=True)


def wait_for(agent, key, value):
    """Returns when the key has the value."""
    end = time.monotonic() + 300
    while agent.http("GET", f"/v1/kv/{key}?raw", timeout=60)[1] != value:
        if time.monotonic() > end:
            raise RuntimeError(f"{key} never became {value}; the log is in {agent.home}")
        time.sleep(0.005)


def webhook(agent):
    """Calls the webhook as GitLab does."""
    connection = http.client.HTTPConnection("127.0.0.1", agent.ports["http"], timeout=10)
    connection.request("POST", "/v1/git/webhook/data", "{}", {"X-Gitlab-Token": SECRET})
    if connection.getresponse().status != 202:
        raise RuntimeError("the webhook was refused")
    connection.close()


def measure(agent, keys):
    """Prints one line for each figure."""
    repository = os.path.join(agent.home, "origin.git")
    subprocess.run(["git", "init", "-q", "--bare", "-b", "main", repository], check=True)
    commit(repository, [(f"d{i // FILES_PER_DIRECTORY}/f{i}", f"value {i}") for i in range(keys)], True)
    print(f"resident memory without a source: {agent.rss_mib():.0f} MiB")
    source = {"name": "data", "source": f"file://{repository}", "interval": "1h", "webhook_secret": SECRET}
    begun = agent.drop("git.json", json.dumps({"git_sync": [source]}))
    wait_for(agent, "data/d0/f0", "value 0")
    print(f"first synchronisation of {keys} keys: {time.monotonic() - begun:.1f} s")
    times = []
    for version in range(10):
        commit(repository, [("d0/f0", f"version {version}")], False)
        begun = time.monotonic()
        webhook(agent)
        wait_for(agent, "data/d0/f0", f"version {version}")
        times.append(time.monotonic() - begun)
    print(f"webhook to readable key, one-line commit: median {statistics.median(times):.3f} s, longest {max(times):.3f} s")
    polls, before = 200, agent.cpu_seconds()
    for _ in range(polls):
        agent.put("/v1/git/sync/data")
    print(f"CPU time of an unchanged poll, with its request: {(agent.cpu_seconds() - before) / polls * 1000:.1f} ms")
    print(f"resident memory with the source: {agent.rss_mib():.0f} MiB")


def main():
    """Measures one server."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--keys", type=int, default=100_000)
    parser.add_argument("--command", default=os.path.join(ROOT, "agent/dist/target/discovery/bin/discovery"))
    options = parser.parse_args()
    agent = Agent(options.command)
    agent.start()
    try:
        measure(agent.ready(), options.keys)
    finally:
        agent.stop()
    shutil.rmtree(agent.home)


if __name__ == "__main__":
    main()
