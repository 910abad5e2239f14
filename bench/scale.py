#!/usr/bin/python3
"""Measures three servers with mutual TLS and the audit log under thousands of client agents.

    bench/scale.py [--agents 500 2000 5000] [--bits 4096] [--steady 30] [--soak MINUTES] [--ours COMMAND]
    bench/scale.py --agents 2000 --only-restarts --peer COMMAND

One process runs the agents' own code for TLS, calls, subscriptions and anti-entropy, each agent with a certificate
and an address of its own. They take no part in gossip, which the simulations cover. Needs python3-cryptography
and 12 GiB of memory.
"""
import argparse
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

sys.dont_write_bytecode = True
from authority import Authority  # noqa: E402
from members import Member, free_ports, wait  # noqa: E402
from soak import soak  # noqa: E402

ROOT = Path(__file__).resolve().parent.parent
SERVERS = 3
RATE = 50
# Seconds of changes before the first restart, in which all agents learn the size of the datacenter.
WARM_S = 5
# A collection stops all agents at once, and the compiler takes the servers' cores; real agents cause neither.
GENERATOR_OPTIONS = ["-XX:+UseParallelGC", "-Xms10g", "-Xmx10g", "-Xmn5g", "-XX:+AlwaysPreTouch",
                     "-XX:+UseTransparentHugePages", "-XX:MaxInlineLevel=5", "-XX:FreqInlineSize=60",
                     "-XX:InlineSmallCode=600", "-Dvertx.disableDnsResolver=true"]
BUILD = """
. agent/dist/src/main/sh/prerequisites.bash
need_build_tools >&2
maven -q -Pbench -Dmaven.test.skip=true package -pl bench/generator -am >&2
echo "$JAVA25_HOME/bin/java" bench/generator/target/classes:"$(cat bench/generator/target/class-path)"
"""


class Fleet:
    """The servers and the generator of one run, and its figures."""

    def __init__(self, options: argparse.Namespace, command: str, agents: int, home: Path) -> None:
        self.agents, self.home = agents, home
        self.figures: dict[str, float] = {}
        self.authority = Authority(ROOT / f"target/certificates-{options.bits}", options.bits)
        for number in range(agents):
            self.authority.certificate(f"agent{number}")
        ports = free_ports()
        self.servers = [Member(command, home, number, ports, SERVERS, keys=self.keys(number, ports))
                        for number in range(SERVERS)]
        java, classes = options.generator.split()
        addresses = [f"{each.address}:{ports['server']}" for each in self.servers]
        with open(home / "generator.log", "wb") as log:
            self.generator = subprocess.Popen(
                [java, *GENERATOR_OPTIONS, "-cp", classes,
                 "io.discovery.generator.Generator", str(agents), self.authority.directory, home / "agents",
                 *addresses],
                cwd=ROOT, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, text=True)

    def keys(self, number: int, ports: dict[str, int]) -> dict[str, object]:
        """Returns what the class discovery configures for tls => 'puppet', and the API on the loopback."""
        return {**self.authority.configuration(f"n{number}"), "crl_file": str(self.authority.directory / "crl.pem"),
                "server_certnames": [f"n{each}" for each in range(SERVERS)],
                "retry_join": [f"127.0.0.{each + 1}:{ports['serf_lan']}" for each in range(SERVERS)]}

    def ask(self, line: str) -> Any:
        """Sends a command to the generator."""
        assert self.generator.stdin and self.generator.stdout
        print(line, file=self.generator.stdin, flush=True)
        return json.loads(self.generator.stdout.readline())

    def leader(self) -> Member:
        """Waits for a leader."""
        return wait("a leader", lambda: [each for each in self.servers
                                         if (each.get("/v1/status/leader") or "").startswith(each.address + ":")])[0]

    def term(self) -> int:
        """Returns the term of the leader."""
        return int(self.leader().gauge("discovery_raft_term"))

    def change_common(self) -> int:
        """Changes the service that all agents follow; returns the number of the change."""
        number: int = self.ask("begin")
        check = {"CheckID": "common", "Name": "common", "ServiceID": "common", "Status": "passing",
                 "Output": str(number)}
        body = {"Node": "common", "Address": "192.0.2.1", "Service": {"Service": "common", "Port": 80}, "Check": check}

        def written() -> bool:
            with suppress(OSError, RuntimeError):
                self.leader().put("/v1/catalog/register", json.dumps(body))
                return True
            return False
        wait("a write", written)
        return number

    def settle(self) -> None:
        """Waits until a new change, and all before it, have reached their subscribers."""
        number = self.change_common()
        wait("all agents are current", lambda: self.ask(f"pending {number}") == 0)

    def failed_members(self) -> int:
        """Returns how many nodes have a critical serfHealth."""
        return sum(each["CheckID"] == "serfHealth" for each in self.leader().get("/v1/health/state/critical") or [])

    @contextmanager
    def phase(self, name: str) -> Iterator[None]:
        """Records the time of a phase, and the CPU time and memory of the servers."""
        begun = time.monotonic()
        before = {each.process.pid: each.cpu() for each in self.servers if each.process.poll() is None}
        yield
        living = [each for each in self.servers if each.process.poll() is None]
        self.note(f"{name}: time, s", time.monotonic() - begun)
        used = sum(each.cpu() - before.get(each.process.pid, 0) for each in living)
        self.note(f"{name}: CPU of all servers, s", used)
        self.note(f"{name}: largest server, MiB", max(each.rss_mib() for each in living))

    def note(self, name: str, value: float) -> None:
        """Records a figure."""
        self.figures[name] = value
        print(f"{self.agents} agents: {name}: {value:.4g}", file=sys.stderr, flush=True)

    def close(self) -> None:
        """Kills all processes."""
        self.generator.kill()
        self.generator.wait()
        for each in self.servers:
            each.kill()


def steady(fleet: Fleet, seconds: int) -> None:
    """Health changes all the time, and the common service every five seconds. The first half is not measured."""
    def run() -> None:
        for _ in range(seconds // 5):
            fleet.change_common()
            time.sleep(5)
    fleet.ask(f"rate {RATE}")
    run()
    fleet.settle()
    fleet.ask("millis")
    with fleet.phase("steady"):
        run()
    fleet.settle()
    for kind, millis in fleet.ask("millis").items():
        what = "a service that all follow" if kind == "common" else "a check's result"
        fleet.note(f"steady: {what} to the last subscriber, median, ms", statistics.median(millis))
        fleet.note(f"steady: {what} to the last subscriber, longest, ms", max(millis))


def restart(fleet: Fleet, name: str, victims: list[Member]) -> None:
    """Kills servers and starts them at once; lasts until all agents are current and the servers are back."""
    term = fleet.term()
    survivors = [each for each in fleet.servers if each not in victims]
    with fleet.phase(name):
        for each in victims:
            each.kill()
        for each in victims:
            each.start()
        fleet.settle()
    wait("all servers follow", lambda: all(each.get("/v1/catalog/nodes?consistent&node-meta=a:b") == []
                                           for each in fleet.servers))
    fleet.note(f"{name}: new terms", fleet.term() - term)
    if survivors:
        wait("no server counts as failed", lambda: fleet.failed_members() == 0)
    time.sleep(5)


def restarts(fleet: Fleet) -> None:
    """Restarts the leader, then all servers."""
    restart(fleet, "leader killed", [fleet.leader()])
    restart(fleet, "all restarted", fleet.servers)
    fleet.note("agents with a gap in DNS", fleet.ask("gaps"))


def access(fleet: Fleet) -> None:
    """Changes a policy, then revokes the certificate of the last agent."""
    fleet.ask("note-identities")
    with fleet.phase("changed policy"):
        policy = {"name": "all", "certnames": ["*"], "rules": 'key_prefix "shared/" { policy = "read" }'}
        for number in range(SERVERS):
            file = fleet.home / f"n{number}/conf.d/policy.new"
            file.write_text(json.dumps({"policies": [policy]}), encoding="utf-8")
            os.rename(file, file.with_suffix(".json"))
        wait("all agents have the policy", lambda: fleet.ask("old-identities") == 0)
    fleet.ask("forget-last")
    with fleet.phase("revoked certificate"):
        fleet.authority.revoke([f"agent{fleet.agents - 1}"])
        wait("the agent is cut off", lambda: fleet.ask("last-is-cut-off"))
        fleet.settle()


def measure(fleet: Fleet, options: argparse.Namespace) -> None:
    """Runs all phases."""
    with fleet.phase("first start"):
        fleet.change_common()
        wait("all agents are registered", lambda: fleet.ask("unready") == 0, pause=1)
    fleet.ask("scan")
    if options.only_restarts:
        fleet.ask(f"rate {RATE}")
        time.sleep(WARM_S)
        fleet.settle()
        restarts(fleet)
        return
    steady(fleet, options.steady)
    if options.soak:
        soak(fleet.servers, fleet.home, options.soak)
        return
    leader = fleet.leader()
    restart(fleet, "follower restarted", [next(each for each in fleet.servers if each is not leader)])
    restarts(fleet)
    access(fleet)


def main() -> None:
    """Measures each size and prints a table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--agents", type=int, nargs="+", default=[500, 2000, 5000])
    parser.add_argument("--bits", type=int, default=4096, help="of the servers' RSA keys; the default is Puppet's")
    parser.add_argument("--steady", type=int, default=30, help="seconds of the steady state that are measured")
    parser.add_argument("--soak", type=float, default=0, help="minutes of heavy load, instead of the restarts")
    parser.add_argument("--ours", default=str(ROOT / "agent/dist/target/discovery/bin/discovery"))
    parser.add_argument("--peer", help="the command of another build, whose servers get the same agents")
    parser.add_argument("--only-restarts", action="store_true", help="only those of the leader and of all servers")
    parser.add_argument("--generator", help="'JAVA CLASS-PATH' of a generator that is built already")
    options = parser.parse_args()
    options.generator = options.generator or subprocess.check_output(["bash", "-ec", BUILD], cwd=ROOT, text=True)
    columns = []
    builds = {"": options.ours, **({", peer": options.peer} if options.peer else {})}
    runs = [(f"{agents}{label}", command, agents) for agents in options.agents for label, command in builds.items()]
    for _, command, agents in runs:
        home = Path(tempfile.mkdtemp(prefix="scale-"))
        print(f"the logs are in {home}", file=sys.stderr)
        fleet = Fleet(options, command, agents, home)
        try:
            measure(fleet, options)
        except TimeoutError as late:
            print(f"{agents} agents: FAILED: {late}; unreachable: {fleet.ask('unreachable')}", file=sys.stderr)
            fleet.note("failed", 1)
        finally:
            fleet.close()
        columns.append(fleet.figures)
    print("| agents | " + " | ".join(title for title, _, _ in runs) + " |\n| --- " + "| --- " * len(columns) + "|")
    for name in dict.fromkeys(name for each in columns for name in each):
        print(f"| {name} | " + " | ".join(f"{each[name]:.4g}" if name in each else "" for each in columns) + " |")
    sys.exit(any("failed" in each for each in columns))


if __name__ == "__main__":
    main()
