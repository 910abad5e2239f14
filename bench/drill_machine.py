"""A machine of the drill: an agent, its disk, an instance of the service web, and what systemd provides."""
import json
import os
import socket
import subprocess
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from drill_host import Disk
from members import Member

SERVERS = 3
# The namespace has no other programs, so the default ports are free.
PORTS = {"http": 8500, "dns": 8600, "server": 8300, "serf_lan": 8301, "serf_wan": 8302}
WEB_PORT = 8080
CHECK_INTERVAL_S = 1
# The unit's 180 s would take a quarter of the run.
WATCHDOG_S = 12
# The kernel completes the connections of checks without accept(); this is room for an hour of them.
BACKLOG = 4096


class Machine(Member):
    """Starts at once. It is queried from the start of its agent until kill(), also if the agent ends by itself."""

    def __init__(self, command: str, home: Path, number: int, network: str, keys: dict[str, object],
                 logs: Path) -> None:
        self.name = f"n{number}"
        self.directory = home / self.name
        self.disk = Disk(self.directory / "disk")
        self.data = self.disk.path / "data"
        self.instance: socket.socket | None = None
        self.is_on = False
        self.last_sign_of_life = 0.0
        self.log_is_read = threading.Event()
        self.log_is_read.set()
        reader, self.pipe = os.pipe()
        self.notify = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
        self.notify.bind(str(self.directory / "notify"))
        threading.Thread(target=self._copy_log, args=(reader, logs / f"{self.name}.log"), daemon=True).start()
        threading.Thread(target=self._receive_notifications, daemon=True).start()
        super().__init__(command, home, number, PORTS, SERVERS, network, {**keys, "data_dir": str(self.data)})

    def start(self) -> None:
        """Starts the instance and the agent."""
        self.start_instance()
        check = {"tcp": f"{self.address}:{WEB_PORT}", "interval": f"{CHECK_INTERVAL_S}s"}
        self.define("web", [{"name": "web", "port": WEB_PORT, "check": check}])
        systemd = {"NOTIFY_SOCKET": self.notify.getsockname(), "WATCHDOG_USEC": str(WATCHDOG_S * 1_000_000)}
        self.process = subprocess.Popen(self.line, stdin=subprocess.DEVNULL, stdout=self.pipe, stderr=self.pipe,
                                        env=os.environ | systemd, start_new_session=True)
        self.is_on = True

    def kill(self) -> None:
        """Kills the agent, and ends the queries to it."""
        self.is_on = False
        super().kill()

    def define(self, file: str, services: list[dict[str, object]]) -> None:
        """Writes a file of definitions."""
        aside = self.directory / "definition"
        aside.write_text(json.dumps({"services": services}))
        aside.rename(self.directory / "conf.d" / f"{file}.json")

    def start_instance(self) -> None:
        """Opens the port of web, unless it is open."""
        self.instance = self.instance or socket.create_server((self.address, WEB_PORT), backlog=BACKLOG)

    def stop_instance(self) -> None:
        """Closes the port of web."""
        instance, self.instance = self.instance, None
        if instance:
            instance.close()

    def power_off(self) -> None:
        """Kills the agent first, so that it cannot report the end of the instance."""
        self.kill()
        self.stop_instance()

    @contextmanager
    def stalled_log(self) -> Iterator[None]:
        """Stops reading the agent's output, and fills the pipe as hours of logging would."""
        self.log_is_read.clear()
        # The pipe is opened again, because a duplicate would share O_NONBLOCK with the agent.
        filler = os.open(f"/proc/self/fd/{self.pipe}", os.O_WRONLY | os.O_NONBLOCK)
        try:
            # The reader finishes one read before it stops; the second pass fills that room.
            for size in (4096, 1):
                with suppress(BlockingIOError):
                    while True:
                        os.write(filler, bytes(size))
                time.sleep(0.2)
            yield
        finally:
            os.close(filler)
            self.log_is_read.set()

    def close(self) -> None:
        """Ends the processes and threads, and removes the disk."""
        self.power_off()
        os.close(self.pipe)
        self.notify.shutdown(socket.SHUT_RDWR)
        self.disk.close()

    def _copy_log(self, reader: int, file: Path) -> None:
        with open(reader, "rb", buffering=0) as source, file.open("ab", buffering=0) as log:
            while self.log_is_read.wait() and (text := source.read(4096)):
                log.write(text.replace(b"\0", b""))

    def _receive_notifications(self) -> None:
        with self.notify:
            while message := self.notify.recv(4096):
                if b"WATCHDOG=1" in message:
                    self.last_sign_of_life = time.monotonic()
