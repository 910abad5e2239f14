#!/usr/bin/python3
"""Measures the restart of a client agent with mutual TLS, and its memory. Needs python3-cryptography.

    bench/client_start.py [--ours COMMAND] [--peer COMMAND]... [--starts 15] [--plain]

Each command, which may be Consul's, has a server and a client agent. All keys have 4,096 bits, as Puppet's do. The
clients are killed and started in turns, each time with a new service. A start lasts until the client's own DNS
answers that service.
"""
import argparse
import json
import statistics
import sys
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path

sys.dont_write_bytecode = True
from agents import until  # noqa: E402
from authority import Authority  # noqa: E402
from members import Member, free_ports  # noqa: E402

ROOT = Path(__file__).resolve().parent.parent
BITS = 4096
# The first handshakes run cold code on the server.
UNMEASURED_STARTS = 2
# Seconds in which the compilers of the last start finish, and after which memory is read.
PAUSE_S = 1
IDLE_S = 30


def tls_keys(command: str, node: str) -> dict[str, object]:
    """Returns what tls => 'puppet' configures, as far as the command knows it."""
    authority = Authority(ROOT / f"target/certificates-{BITS}", BITS)
    keys = authority.configuration(node)
    if Path(command).name != "consul":
        keys |= {"crl_file": str(authority.directory / "crl.pem"), "server_certnames": ["n0"]}
    return keys


def await_service(member: Member, name: str, instances: int) -> float:
    """Returns when the agent's DNS has answered that many instances."""
    return until((member.address, member.ports["dns"]), f"{name}.service.consul", instances, pause=0.01)


def new_client(command: str, tls: bool, stack: ExitStack) -> Member:
    """Starts a server and a client agent, which the stack kills."""
    home = stack.enter_context(tempfile.TemporaryDirectory(prefix="client-start-", ignore_cleanup_errors=True))
    ports = free_ports()
    for number in (0, 1):
        member = Member(command, home, number, ports, keys=tls_keys(command, f"n{number}") if tls else {})
        stack.callback(member.kill)
        await_service(member, "web", number + 1)
    return member


def restart(client: Member, service: str) -> tuple[float, float]:
    """Returns the time and the CPU time of a start."""
    client.kill()
    time.sleep(PAUSE_S)
    definition = Path(client.log).parent / "conf.d/new.json"
    definition.write_text(json.dumps({"service": {"name": service, "port": 80}}), encoding="utf-8")
    begun = time.monotonic()
    client.start()
    return await_service(client, service, 1) - begun, client.cpu()


def main() -> None:
    """Measures all commands and prints a table of medians."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--ours", default=str(ROOT / "agent/dist/target/discovery/bin/discovery"))
    parser.add_argument("--peer", action="append", default=[], help="another build, or Consul")
    parser.add_argument("--starts", type=int, default=15)
    parser.add_argument("--plain", action="store_true", help="without TLS")
    options = parser.parse_args()
    commands = [options.ours, *options.peer]
    with ExitStack() as stack:
        clients = [new_client(command, not options.plain, stack) for command in commands]
        rounds = [[restart(client, f"new{number}") for client in clients]
                  for number in range(UNMEASURED_STARTS + options.starts)]
        time.sleep(IDLE_S)
        print("| command | start, s | shortest, longest | CPU time, s | memory, MiB |\n" + "| --- " * 5 + "|")
        for side, (command, client) in enumerate(zip(commands, clients, strict=True)):
            times, cpu = zip(*(each[side] for each in rounds[UNMEASURED_STARTS:]), strict=True)
            print(f"| {command} | {statistics.median(times):.2f} | {min(times):.2f}, {max(times):.2f} "
                  f"| {statistics.median(cpu):.2f} | {client.rss_mib():.0f} |")


if __name__ == "__main__":
    main()
