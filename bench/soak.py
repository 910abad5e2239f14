"""Registrations, locks, blocking queries and snapshots at a high rate, and what the servers keep of them."""
import http.client
import itertools
import json
import os
import threading
import time
from collections import Counter
from collections.abc import Callable
from pathlib import Path

from members import Member

SAMPLES = 12
Send = Callable[[str, str, object], bytes]


def register(send: Send, number: int) -> None:
    """Adds a node with a service, both with new names, and removes it."""
    name = f"soak-{threading.get_ident()}-{number}"
    send("PUT", "/v1/catalog/register", {"Node": name, "Address": "192.0.2.2", "Service": {"Service": name}})
    send("PUT", "/v1/catalog/deregister", {"Node": name})


def lock(send: Send, number: int) -> None:
    """Locks a new key with a new session, whose end deletes the key."""
    settings = {"Behavior": "delete", "TTL": "10s", "LockDelay": "1s"}
    session = json.loads(send("PUT", "/v1/session/create", settings))["ID"]
    send("PUT", f"/v1/kv/soak/{session}?acquire={session}", number)
    send("PUT", f"/v1/session/destroy/{session}", None)


def block(send: Send, number: int) -> None:
    """Waits in vain for a change of a new name."""
    send("GET", f"/v1/health/service/absent-{number}?index=999999999999&wait=20ms", None)


def snapshot(send: Send, _: int) -> None:
    """Downloads a snapshot."""
    send("GET", "/v1/snapshot", None)
    time.sleep(10)


def repeat(server: Member, work: Callable[[Send, int], None], end: float, counts: Counter[str]) -> None:
    """Repeats the work on one connection until the end, and counts it."""
    connection = http.client.HTTPConnection(server.address, server.ports["http"], timeout=60)

    def send(method: str, path: str, body: object) -> bytes:
        connection.request(method, path, None if body is None else json.dumps(body))
        answer = connection.getresponse()
        content = answer.read()
        if answer.status != 200:
            raise OSError(f"{path}: {answer.status}")
        return content

    for number in itertools.takewhile(lambda _: time.monotonic() < end, itertools.count()):
        try:
            work(send, number)
            counts[work.__name__] += 1
        except (OSError, http.client.HTTPException):
            counts["errors"] += 1
            connection.close()
            time.sleep(0.1)


def disk_mib(directory: Path) -> float:
    """Returns the size of the files below a directory, some of which may just have been removed."""
    total = 0
    for file in directory.rglob("*"):
        try:
            total += file.stat().st_size
        except FileNotFoundError:
            continue
    return total / 2**20


def soak(servers: list[Member], home: Path, minutes: float) -> None:
    """Loads every server, and prints the largest one's use of resources at intervals."""
    begun = time.monotonic()
    counts: Counter[str] = Counter()
    for server, work in itertools.product(servers, (register, lock, block, snapshot)):
        threading.Thread(target=repeat, args=(server, work, begun + 60 * minutes, counts), daemon=True).start()
    print("| minute | memory, MiB | descriptors | disk, MiB | done so far |\n| --- | --- | --- | --- | --- |")
    for _ in range(SAMPLES):
        time.sleep(60 * minutes / SAMPLES)
        memory = max(each.rss_mib() for each in servers)
        descriptors = max(len(os.listdir(f"/proc/{each.process.pid}/fd")) for each in servers)
        disk = max(disk_mib(home / f"n{number}/data") for number in range(len(servers)))
        done = ", ".join(f"{count} {name}" for name, count in sorted(counts.items()))
        minute = (time.monotonic() - begun) / 60
        print(f"| {minute:.0f} | {memory:.0f} | {descriptors} | {disk:.0f} | {done} |", flush=True)
