#!/usr/bin/env python3
"""Measures a site of real agents, with gossip and mutual TLS, beside Consul.

Each client agent has five checked services, and asks DNS every two seconds. Health changes twice a second. There is no
other warm-up. Everything runs in a network namespace of its own. Needs root, nftables and python3-cryptography.
"""
import argparse
import base64
import itertools
import os
import re
import socket
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

sys.dont_write_bytecode = True
from agents import dns, until  # noqa: E402
from authority import Authority  # noqa: E402
from cluster import ROOT, SERVERS, shown  # noqa: E402
from members import Member, wait  # noqa: E402

PORTS = {"http": 8500, "dns": 8600, "server": 8300, "serf_lan": 8301, "serf_wan": 8302}
CHECKED_PORT = 9000
INSTANCES = 10
SAMPLES = 31
# CPU time and bytes are those of the end of the steady load.
WINDOW_S = 60
COUNTER = """table inet site { chain out { type filter hook output priority 0;
meta l4proto {tcp, udp} th dport 8300-8302 counter accept;
meta l4proto {tcp, udp} th sport 8300-8302 counter accept; }; }"""


def sent_bytes() -> int:
    """Returns the bytes that agents have sent each other."""
    rules = subprocess.run(["nft", "list", "ruleset"], check=True, capture_output=True, text=True).stdout
    return sum(int(each) for each in re.findall(r"bytes (\d+)", rules))


def accept_checks() -> None:
    """Is the service behind all TCP checks."""
    with socket.create_server(("127.0.0.1", CHECKED_PORT), backlog=1024) as listener:
        while True:
            listener.accept()[0].close()


def services(number: int) -> list[dict[str, object]]:
    """Returns four services with a TCP check, and one whose health this script sets."""
    tcp = {"tcp": f"127.0.0.1:{CHECKED_PORT}", "interval": "10s"}
    checks = [{"id": "flaps", "ttl": "1h", "status": "passing"}, tcp, tcp, tcp, tcp]
    return [{"name": f"s{kind}-{number // INSTANCES}", "port": 80, "check": check} for kind, check in enumerate(checks)]


def start(command: str, home: str, count: int, peer: bool, members: list[Member]) -> None:
    """Starts servers and client agents one after the other, and adds them to the list."""
    authority = Authority(Path(ROOT, "target/certificates-site"), 4096)
    common: dict[str, object] = {"encrypt": base64.b64encode(os.urandom(32)).decode()}
    if peer:
        # discovery answers from memory, too.
        common["dns_config"] = {"use_cache": True}
    for number in range(SERVERS + count):
        keys = common | authority.configuration(f"n{number}", "server" if number < SERVERS else "agent")
        if number >= SERVERS:
            keys["services"] = services(number - SERVERS)
        members.append(Member(command, home, number, PORTS, SERVERS, keys=keys))
        wait(f"n{number} answers", members[-1].alive)
    wait("all are members", lambda: members[0].alive() == len(members))


def steady_load(clients: list[Member], stop: threading.Event) -> None:
    """Changes a check every half second; a quarter of the machines then ask for the service of another group."""
    begun = time.monotonic()
    for tick in itertools.count():
        if stop.wait(max(0.0, begun + tick / 2 - time.monotonic())):
            return
        clients[tick // 2 * 7 % len(clients)].put(f"/v1/agent/check/{'pass' if tick % 2 else 'fail'}/flaps")
        for number in range(tick % 4, len(clients), 4):
            group = (number + INSTANCES) % len(clients) // INSTANCES
            dns((clients[number].address, PORTS["dns"]), f"s0-{group}.service.consul")


def median_ms(sample: Callable[[int], float]) -> float:
    """Takes samples with pauses, as a quiet site would."""
    found = []
    for number in range(SAMPLES):
        time.sleep(0.25)
        found.append(sample(number))
    return 1000 * statistics.median(found)


def write(server: Member, number: int) -> float:
    """Returns the duration of one write."""
    begun = time.monotonic()
    server.put("/v1/kv/key", str(number))
    return time.monotonic() - begun


def wake_up(server: Member, reader: Member, number: int) -> float:
    """Returns the time from the start of a write until a blocked query on a client agent has it."""
    index = reader.get("/v1/kv/key")[0]["ModifyIndex"]
    with socket.create_connection((reader.address, PORTS["http"]), timeout=30) as blocked:
        blocked.sendall(f"GET /v1/kv/key?index={index} HTTP/1.1\r\nHost: {reader.address}\r\n\r\n".encode())
        time.sleep(0.1)
        begun = time.monotonic()
        server.put("/v1/kv/key", f"wake {number}")
        blocked.recv(1)
        return time.monotonic() - begun


def spread(clients: list[Member], number: int) -> float:
    """Returns the time from a check's result until the DNS of all machines shows it."""
    begun = time.monotonic()
    clients[0].put(f"/v1/agent/check/{'pass' if number % 2 else 'fail'}/service:single")
    last = max(until((each.address, PORTS["dns"]), "single.service.consul", number % 2) for each in clients)
    return float(last - begun)


def costs(servers: list[Member], clients: list[Member]) -> dict[str, float]:
    """Measures for one window."""
    def counters() -> list[float]:
        return [100 * sum(each.cpu() for each in servers), sent_bytes() / 1000,
                100 * statistics.mean(each.cpu() for each in clients)]

    before = counters()
    time.sleep(WINDOW_S)
    names = ("CPU of the servers, % of a core", "bytes between agents, kB/s", "CPU of a client agent, % of a core")
    figures = {name: (last - first) / WINDOW_S for name, first, last in zip(names, before, counters(), strict=True)}
    return figures | {"resident memory of a client agent, MiB": statistics.median(each.rss_mib() for each in clients)}


def latencies(servers: list[Member], clients: list[Member]) -> dict[str, float]:
    """Measures beside the steady load."""
    leader = next(each for each in servers if each.get("/v1/status/leader").startswith(each.address + ":"))
    clients[0].put("/v1/agent/service/register", '{"Name": "single", "Port": 1, "Check": {"TTL": "1h"}}')
    spread(clients, 1)
    return {"one write at the leader, median, ms": median_ms(partial(write, leader)),
            "a blocked query's wake-up on a client agent, median, ms": median_ms(partial(wake_up, leader, clients[-1])),
            "from a check's result to DNS on the last machine, median, ms": median_ms(partial(spread, clients))}


def measure(command: str, peer: bool, options: argparse.Namespace) -> dict[str, float]:
    """Returns the figures of one product."""
    members: list[Member] = []
    stop = threading.Event()
    directory = tempfile.TemporaryDirectory(prefix="site-", ignore_cleanup_errors=True)
    with directory as home, ThreadPoolExecutor(1) as thread:
        try:
            start(command, home, options.agents, peer, members)
            servers, clients = members[:SERVERS], members[SERVERS:]
            load = thread.submit(steady_load, clients, stop)
            time.sleep(max(0, options.minutes * 60 - WINDOW_S))
            figures = costs(servers, clients) | latencies(servers, clients)
            stop.set()
            load.result()
            log = Path(servers[0].log).read_text(encoding="utf-8")
            return figures | {"false failures": len(re.findall("failed: no member reaches|EventMemberFailed", log))}
        finally:
            stop.set()
            for each in members:
                each.kill()


def main() -> None:
    """Measures both products and prints a table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--ours", default=os.path.join(ROOT, "agent/dist/target/discovery/bin/discovery"))
    parser.add_argument("--peer", default=os.path.join(ROOT, "target/peer/usr/bin/consul"))
    parser.add_argument("--agents", type=int, default=100, help="number of client agents, at most 250")
    parser.add_argument("--minutes", type=float, default=10, help="of steady load before the latencies are measured")
    parser.add_argument("--inside", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if not options.inside:
        os.execvp("unshare", ["unshare", "--net", sys.executable, *sys.argv, "--inside"])
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    subprocess.run(["nft", COUNTER], check=True)
    threading.Thread(target=accept_checks, daemon=True).start()
    ours, peer = measure(options.ours, False, options), measure(options.peer, True, options)
    print("| figure | discovery | Consul | ratio |\n| --- | --- | --- | --- |")
    for name, value in ours.items():
        ratio = f"{value / peer[name]:.2f}" if peer[name] else ""
        print(f"| {name} | {shown(value)} | {shown(peer[name])} | {ratio} |")


if __name__ == "__main__":
    main()
