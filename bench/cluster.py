#!/usr/bin/env python3
"""Measures three servers of discovery and of Consul in turn: writes, reads, the time until all servers have
a check's result, and a killed leader. Needs wrk.

    bench/cluster.py [--seconds 6] [--warm 2] [--changes 100] [--kills 3] [--only-kills] [--ours COMMAND] [--peer COMMAND]

With --tls, the servers use mutual TLS and the loads HTTPS. That needs python3-cryptography.
"""
import argparse
import http.client
import os
import re
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path

sys.dont_write_bytecode = True
from agents import free_port, until  # noqa: E402
from members import Member, free_ports  # noqa: E402

ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
SERVERS = 3
WARM_S = 2
TIMEOUT_S = 60
WRITERS = 8
AFTER_DEATH_S = 6
UNITS = {"us": 0.001, "ms": 1, "s": 1000}
PUT = """
local sent = 0
request = function()
  sent = sent + 1
  return wrk.format("PUT", "/v1/kv/bench/" .. sent, nil, string.rep("v", 128))
end
"""
REGISTER = """
local sent = 0
request = function()
  sent = sent + 1
  local entry = '{"Node": "n-%d", "Address": "10.0.0.%d", "Service": {"Service": "s-%d", "Port": 80}}'
  return wrk.format("PUT", "/v1/catalog/register", nil, entry:format(sent % 200, sent % 200, sent))
end
"""
LOADS = [
    *((f"PUT, {where}, {count} connections", where, count, PUT) for where in ("leader", "follower") for count in (1, 32, 128)),
    *((f"GET, {where}, {mode}", where, 32, f"/v1/kv/bench/9?{mode}") for where, mode in (
        ("leader", "default"), ("leader", "consistent"), ("leader", "stale"), ("follower", "default"), ("follower", "stale"))),
    ("GET health of a service, leader", "leader", 32, "/v1/health/service/web?passing"),
    ("services put into the catalog, leader", "leader", 32, REGISTER),
]


def tls_keys(number: int) -> dict[str, object]:
    """Returns the configuration of a server whose clients need no certificates."""
    from authority import Authority
    keys = Authority(Path(ROOT, "target/certificates-4096"), 4096).configuration(f"n{number}")
    return {**keys, "verify_incoming": False, "verify_incoming_rpc": True}


class Cluster:
    """Servers that have a leader."""

    def __init__(self, command: str, home: str, tls: bool = False) -> None:
        ports = free_ports() | ({"https": free_port()} if tls else {})
        self.scheme = "https" if tls else "http"
        self.members = [Member(command, home, number, ports, SERVERS, keys=tls_keys(number) if tls else None)
                        for number in range(SERVERS)]
        self.leader = self.elected(self.members)
        self.follower = next(each for each in self.members if each is not self.leader)

    @staticmethod
    def elected(members):
        """Returns the leader on which all servers agree."""
        end = time.monotonic() + TIMEOUT_S
        while time.monotonic() < end:
            named = {each.get("/v1/status/leader") for each in members}
            found = [each for each in members if named == {f"{each.address}:{each.ports['server']}"}]
            if found:
                return found[0]
            time.sleep(0.02)
        raise RuntimeError("no leader")

    def load(self, where: str, connections: int, request: str, seconds: int) -> tuple[float, float, float]:
        """Returns requests per second, the 99th percentile in ms, and the CPU time of all servers per request, µs. The target is a path or a script."""
        target = getattr(self, where)
        with tempfile.NamedTemporaryFile("w", suffix=".lua") as script:
            path = request if request.startswith("/") else "/"
            script.write("" if path == request else request)
            script.flush()
            command = ["wrk", "-t1", f"-c{connections}", f"-d{seconds}", "--latency", "-s", script.name,
                     f"{self.scheme}://{target.address}:{target.ports[self.scheme]}{path}"]
            before = sum(each.cpu() for each in self.members)
            output = subprocess.run(command, check=True, capture_output=True, text=True).stdout
            used = sum(each.cpu() for each in self.members) - before
        if "Non-2xx" in output:
            raise RuntimeError(output)
        requests = int(re.search(r"(\d+) requests in", output)[1])
        if requests == 0:
            raise RuntimeError(f"no request was answered within {seconds} s; with --tls, raise --warm and --seconds")
        late, unit = re.search(r"99%\s+([\d.]+)(us|ms|s)", output).groups()
        return float(re.search(r"Requests/sec:\s+([\d.]+)", output)[1]), float(late) * UNITS[unit], 1e6 * used / requests

    def checked(self, changes):
        """Returns the milliseconds from a check's result on one server until another server's DNS shows it."""
        other = next(each for each in self.members if each not in (self.leader, self.follower))
        other.put("/v1/agent/service/register", '{"Name": "flip", "Port": 1, "Check": {"CheckID": "flip", "TTL": "1h"}}')
        late = []
        for count in range(changes):
            verdict, answers = (("pass", 1), ("fail", 0))[count % 2]
            begun = time.monotonic()
            other.put(f"/v1/agent/check/{verdict}/flip")
            late.append(1000 * (until((self.follower.address, self.follower.ports["dns"]), "flip.service.consul", answers) - begun))
        return sorted(late)

    def kill_leader(self):
        """Returns the seconds without an acknowledged write, and the number of acknowledged writes that are lost."""
        left = [each for each in self.members if each is not self.leader]
        end = time.monotonic() + WARM_S + AFTER_DEATH_S
        acknowledged, times = [], []

        def write(number):
            member = left[number % len(left)]
            for count in range(1_000_000):
                if time.monotonic() > end:
                    return
                key = f"/v1/kv/kill/{number}-{count}"
                connection = http.client.HTTPConnection(member.address, member.ports["http"], timeout=2)
                try:
                    connection.request("PUT", key, "x")
                    if connection.getresponse().read() == b"true":
                        times.append(time.monotonic())
                        acknowledged.append(key)
                except (OSError, http.client.HTTPException):
                    pass
                finally:
                    connection.close()

        threads = [threading.Thread(target=write, args=(number,)) for number in range(WRITERS)]
        for each in threads:
            each.start()
        time.sleep(WARM_S)
        self.leader.kill()
        for each in threads:
            each.join()
        survivor = self.elected(left)
        times.sort()
        times.append(end)
        gap = max(later - earlier for earlier, later in zip(times, times[1:]))
        return gap, sum(survivor.get(key) is None for key in acknowledged)

    def close(self) -> None:
        """Ends all servers."""
        for each in self.members:
            each.kill()


def measure(command, options):
    """Returns figures by name."""
    return ({} if options.only_kills else under_load(command, options)) | killed_leaders(command, options)


def under_load(command, options):
    """Measures rates, latencies and costs of a cluster without faults."""
    figures = {}
    with tempfile.TemporaryDirectory(prefix="cluster-", ignore_cleanup_errors=True) as home:
        cluster = Cluster(command, home, options.tls)
        try:
            for name, where, connections, request in LOADS:
                cluster.load(where, connections, request, options.warm)
                rate, late, cost = cluster.load(where, connections, request, options.seconds)
                figures |= {f"{name}: per s": rate, f"{name}: p99, ms": late, f"{name}: CPU, µs": cost}
            late = cluster.checked(options.changes)
            figures |= {"check to DNS of another server: median, ms": statistics.median(late),
                        "check to DNS of another server: p99, ms": late[len(late) * 99 // 100]}
        finally:
            cluster.close()
    return figures


def killed_leaders(command, options):
    """Measures how long writes fail after the leader is killed, and how many acknowledged ones are lost."""
    gaps, lost = [], 0
    for _ in range(options.kills):
        with tempfile.TemporaryDirectory(prefix="cluster-", ignore_cleanup_errors=True) as home:
            cluster = Cluster(command, home, options.tls)
            try:
                gap, gone = cluster.kill_leader()
            finally:
                cluster.close()
            gaps.append(gap)
            lost += gone
    return {"leader killed: no write for, s": statistics.median(gaps), "the same, longest, s": max(gaps),
            "acknowledged writes lost": lost}


def shown(value: float) -> str:
    """Formats a number with three significant digits."""
    return f"{value:,.0f}" if value >= 100 else f"{value:.3g}"


def main():
    """Measures discovery and Consul and prints a table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only-kills", action="store_true", help="leave out everything but the killed leaders")
    parser.add_argument("--tls", action="store_true", help="mutual TLS between servers, and HTTPS for the loads")
    parser.add_argument("--seconds", type=int, default=6, help="duration of each load")
    parser.add_argument("--warm", type=int, default=WARM_S, help="seconds of each load before it is measured")
    parser.add_argument("--changes", type=int, default=100, help="number of status changes of a check")
    parser.add_argument("--kills", type=int, default=3, help="number of leaders to kill")
    parser.add_argument("--ours", default=os.path.join(ROOT, "agent/dist/target/discovery/bin/discovery"))
    parser.add_argument("--peer", default=os.path.join(ROOT, "target/peer/usr/bin/consul"))
    options = parser.parse_args()
    ours, peer = (measure(each, options) for each in (options.ours, options.peer))
    print("| | ours | peer | ours / peer |\n| --- | --- | --- | --- |")
    for name, value in ours.items():
        ratio = f"{value / peer[name]:.2f}" if peer[name] else ""
        print(f"| {name} | {shown(value)} | {shown(peer[name])} | {ratio} |")


if __name__ == "__main__":
    main()
