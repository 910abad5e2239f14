#!/usr/bin/env python3
"""Measures a server in Rome while Paris works, is paused, and has no leader. Three servers in each.

    bench/datacenters.py [--seconds 30] [--command COMMAND]

All the time, 50 clients of that server read a key of Paris ten times a second, or wait for the answer.
"""
import argparse
import http.client
import multiprocessing
import os
import signal
import sys
import tempfile
import threading
import time

sys.dont_write_bytecode = True
from agents import dns, until  # noqa: E402
from members import Member, free_ports  # noqa: E402

ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
FORWARDING_CLIENTS = 50
REMOTE = "web.service.paris.discovery"


def start(command, home, ports, name, network, other):
    """Returns the three servers of a datacenter."""
    keys = {"datacenter": name, "retry_join_wan": [f"{other}.{number}" for number in (1, 2, 3)]}
    return [Member(command, os.path.join(home, name), number, ports, 3, network, keys) for number in range(3)]


def get(connection, path):
    """Returns the status."""
    connection.request("GET", path)
    answer = connection.getresponse()
    answer.read()
    return answer.status


def forward(address, port):
    """Runs the clients that read in Paris, in a process of their own."""
    def read():
        connection = http.client.HTTPConnection(address, port)
        while True:
            get(connection, "/v1/kv/key?dc=paris")
            time.sleep(0.1)

    for _ in range(FORWARDING_CLIENTS):
        threading.Thread(target=read).start()


def measure(server, seconds):
    """Returns the columns of one row."""
    connection = http.client.HTTPConnection(server.address, server.ports["http"])
    name_server = (server.address, server.ports["dns"])
    probes = (
        lambda: dns(name_server, "web.service.discovery") == 3,
        lambda: dns(name_server, REMOTE) == 3,
        lambda: get(connection, "/v1/health/service/web") == 200,
    )
    times, wrong, memory = [[] for _ in probes], 0, 0
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        for probe, measured in zip(probes, times):
            begun = time.monotonic()
            wrong += not probe()
            measured.append(time.monotonic() - begun)
        memory = max(memory, server.rss_mib())
        time.sleep(0.005)
    return [f"{1000 * sorted(each)[len(each) * 99 // 100]:.1f}" for each in times] + [str(wrong), f"{memory:.0f}"]


def main():
    """Prints a table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seconds", type=float, default=30, help="of each state")
    parser.add_argument("--command", default=os.path.join(ROOT, "agent/dist/target/discovery/bin/discovery"))
    options = parser.parse_args()
    ports = free_ports()
    with tempfile.TemporaryDirectory(prefix="datacenters-", ignore_cleanup_errors=True) as home:
        paris = start(options.command, home, ports, "paris", "127.0.1", "127.0.2")
        rome = start(options.command, home, ports, "rome", "127.0.2", "127.0.1")
        server = rome[0]
        clients = multiprocessing.Process(target=forward, args=(server.address, ports["http"]), daemon=True)

        def row(state):
            print(f"| {state} | " + " | ".join(measure(server, options.seconds)) + " |", flush=True)

        try:
            until((server.address, ports["dns"]), REMOTE, 3, pause=0.1)
            clients.start()
            measure(server, 2 * options.seconds)
            print("| Paris | p99 of DNS, ms | of DNS for Paris | of HTTP | wrong answers | most memory, MiB |")
            print("| --- " * 6 + "|")
            row("works")
            for each in paris:
                each.process.send_signal(signal.SIGSTOP)
            row("is paused")
            for each in paris:
                each.process.send_signal(signal.SIGCONT)
            row("continues")
            for each in paris[:2]:
                each.kill()
            row("has no leader")
        finally:
            if clients.is_alive():
                clients.kill()
            for each in paris + rome:
                each.kill()


if __name__ == "__main__":
    main()
