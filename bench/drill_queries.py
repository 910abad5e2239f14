"""Steady DNS queries to all machines, and what is wrong in their answers."""
import itertools
import socket
import struct
import threading
import time
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from agents import TYPES, dns_reply
from drill_machine import PORTS, Machine

TICK_S = 0.5
# A later reply counts as none.
TIMEOUT_S = 2
# Enough that no query waits for a thread while all machines are silent.
THREADS = 256
NOERROR, NXDOMAIN = 0, 3
UNANSWERED, MISSING, DEAD = KINDS = ("no answer", "healthy missing", "dead answered")


@dataclass(frozen=True)
class Service:
    """A queried name, and the addresses of its instances that really work."""

    name: str
    healthy: Callable[[], set[str]]
    ticks_between_queries: int = 1
    # If not all instances fit into a reply, any of the healthy ones are right.
    fits: bool = True


@dataclass(frozen=True, order=True)
class WrongAnswer:
    """One defect in the answer of one machine."""

    tick: int
    machine: str
    service: str
    kind: str
    detail: str


def seconds(answers: Iterable[WrongAnswer]) -> float:
    """Returns the time in which at least one machine gave such an answer."""
    return len({each.tick for each in answers}) * TICK_S


def after_name(reply: bytes, offset: int) -> int:
    """Returns the offset after a name, which ends with an empty label or a pointer."""
    while 0 < reply[offset] < 0xC0:
        offset += 1 + reply[offset]
    return offset + (2 if reply[offset] else 1)


def addresses(reply: bytes) -> set[str]:
    """Returns the A records of the answer section (RFC 1035, 4.1)."""
    found = set()
    offset = after_name(reply, 12) + 4
    for _ in range(struct.unpack_from(">H", reply, 6)[0]):
        offset = after_name(reply, offset)
        kind, _, _, length = struct.unpack_from(">HHIH", reply, offset)
        offset += 10 + length
        if kind == TYPES["A"]:
            found.add(socket.inet_ntoa(reply[offset - length:offset]))
    return found


def defects(machine: Machine, service: Service) -> list[tuple[str, str]]:
    """Sends one query; returns kind and detail of all that is wrong in the answer."""
    before = service.healthy()
    reply = dns_reply((machine.address, PORTS["dns"]), f"{service.name}.service.consul", "A", TIMEOUT_S, edns=True)
    if reply is None:
        return [(UNANSWERED, "no reply")] if machine.is_on else []
    if (code := reply[3] & 15) not in (NOERROR, NXDOMAIN):
        return [(UNANSWERED, f"rcode {code}")]
    # An instance that has changed during the query may be in the answer or not.
    answered, after = addresses(reply), service.healthy()
    if not answered and before & after:
        return [(MISSING, "all")]
    missing = (before & after) - answered if service.fits else set()
    return [(MISSING, each) for each in missing] + [(DEAD, each) for each in answered - before - after]


def query(machines: list[Machine], services: list[Service], window_s: int,
          cancelled: threading.Event) -> list[WrongAnswer]:
    """Queries for that time. A result holds until the next query; the list of machines may change meanwhile."""
    begun, ticks = time.monotonic(), int(window_s / TICK_S)
    sent = []
    with ThreadPoolExecutor(THREADS) as pool:
        for tick in range(ticks):
            # In the middle of the tick, so that no query races with an event of the schedule.
            if cancelled.wait(begun + (tick + 0.5) * TICK_S - time.monotonic()):
                break
            for (number, machine), service in itertools.product(enumerate(machines), services):
                if machine.is_on and (tick + number) % service.ticks_between_queries == 0:
                    sent.append((tick, machine, service, pool.submit(defects, machine, service)))
    return [WrongAnswer(tick, machine.name, service.name, *defect)
            for first, machine, service, result in sent for defect in result.result()
            for tick in range(first, min(first + service.ticks_between_queries, ticks))]
