"""The drill's servers and client agents, with equivalent settings for both products."""
import base64
import datetime
import os
import time
from dataclasses import dataclass
from pathlib import Path

from authority import UNTIL, Authority
from drill_host import resolve
from drill_machine import SERVERS, Machine
from drill_queries import TICK_S, Service, defects
from members import wait

SERVER_NAMES = [f"n{number}" for number in range(SERVERS)]
# Small enough to fill in seconds, and large enough for the large service.
QUOTA_MB = 32
START_TIMEOUT_S = 90
# So that the end of one fault is not counted for the next.
STABLE_S = 3


@dataclass(frozen=True)
class Product:
    """discovery or Consul."""

    name: str
    command: str
    dns_cache: bool = True

    @property
    def is_ours(self) -> bool:
        return self.name == "discovery"


class Cluster:
    """The first machines are the servers. With a lifetime, all certificates and revocation lists expire after it."""

    def __init__(self, product: Product, home: Path, logs: Path, lifetime_s: int | None) -> None:
        self.product, self.home, self.logs = product, home, logs
        now = datetime.datetime.now(datetime.timezone.utc)
        until = now + datetime.timedelta(seconds=lifetime_s) if lifetime_s else UNTIL
        self.authority = Authority(home / "tls", 2048, until)
        self.gossip_key = base64.b64encode(os.urandom(32)).decode()
        self.notifications = logs / "notifications.jsonl"
        self.notifications.touch()
        self.machines: list[Machine] = []
        self.replaced: list[Machine] = []
        self.web = Service("web", lambda: {each.address for each in self.machines if each.instance})

    @property
    def servers(self) -> list[Machine]:
        return self.machines[:SERVERS]

    def start(self, clients: int) -> None:
        """Starts the servers first, because a failed join is repeated only after 30 s."""
        self.build_servers("127.0.1")
        self.machine("leader")
        for number in range(SERVERS, SERVERS + clients):
            self.machines.append(self._build(number, "127.0.1"))
        self.settle(START_TIMEOUT_S)

    def build_servers(self, network: str) -> None:
        """Starts servers with empty disks in that network, which take over the names of any earlier ones."""
        resolve(self.home / f"hosts-{network}",
                {name: f"{network}.{number + 1}" for number, name in enumerate(SERVER_NAMES)})
        self.replaced += self.servers
        for number in range(SERVERS):
            self.machines[number:number + 1] = [self._build(number, network)]

    def machine(self, role: str) -> Machine:
        """Returns a machine that has the role now."""
        leader = wait("a leader", self._leaders, timeout=START_TIMEOUT_S)[0]
        if role == "client":
            return self.machines[SERVERS]
        return leader if role == "leader" else next(each for each in self.servers if each is not leader)

    def start_stopped(self) -> None:
        """Starts every agent and instance that does not run."""
        for each in self.machines:
            each.start_instance()
            if not each.is_on:
                each.start()

    def settle(self, timeout_s: float) -> None:
        """Waits until membership, Raft and all answers have been right for some seconds."""
        since = time.monotonic()

        def stable() -> bool:
            nonlocal since
            if not self._is_healthy():
                since = time.monotonic()
            return time.monotonic() - since >= STABLE_S
        wait("a healthy cluster", stable, TICK_S, timeout_s)

    def close(self) -> None:
        """Removes all machines."""
        for each in {*self.machines, *self.replaced}:
            each.close()

    def _leaders(self) -> list[Machine]:
        return [each for each in self.servers if (each.get("/v1/status/leader") or "").startswith(each.address + ":")]

    def _is_healthy(self) -> bool:
        health = self.servers[0].get("/v1/operator/autopilot/health") or {}
        return health.get("FailureTolerance") == 1 and all(
            each.alive() == len(self.machines) and not defects(each, self.web) for each in self.machines)

    def _build(self, number: int, network: str) -> Machine:
        keys = self.authority.configuration(f"n{number}", "server" if number < SERVERS else "agent")
        keys |= {"retry_join": SERVER_NAMES, "enable_local_script_checks": True}
        if self.product.is_ours:
            # As with tls => 'puppet', where the leader creates the gossip key.
            keys |= {"crl_file": str(self.authority.directory / "crl.pem"), "server_certnames": SERVER_NAMES}
            if number < SERVERS:
                channel = {"args": ["/bin/sh", "-c", 'printf "%s\\n" "$(cat)" >>"$0"', str(self.notifications)]}
                # The default hold is longer than most windows.
                keys["notify"] = {"contacts": ["file"], "channels": {"file": channel}, "hold": "2s"}
                keys["state_max_mb"] = QUOTA_MB
        else:
            keys |= {"disable_update_check": True, "encrypt": self.gossip_key,
                     "dns_config": {"use_cache": self.product.dns_cache}}
        return Machine(self.product.command, self.home / network, number, network, keys, self.logs)
