"""One fault on one cluster: the measured window, and what is observed in it."""
import json
import os
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass, field

from drill_cluster import Cluster
from drill_machine import Machine
from drill_queries import Service, WrongAnswer, query

# Rare, because only discovery gets these requests.
RISK_POLL_S = 4


@dataclass
class Result:
    """Has no window if the measurement did not finish."""

    window_s: int = 0
    load: float = 0
    wrong: list[WrongAnswer] = field(default_factory=list)
    events: list[str] = field(default_factory=list)
    alerts: list[str] = field(default_factory=list)


class Trial:
    """A fault of one machine hits the target. No fault hits only the bystander, which is a client agent."""

    def __init__(self, cluster: Cluster, role: str, result: Result) -> None:
        self.cluster, self.result = cluster, result
        self.target, self.bystander = cluster.machine(role or "client"), cluster.machines[-1]
        self.begun = time.monotonic()
        self.earlier_notifications = len(self._subjects())
        result.events.append(f"leader {cluster.machine('leader').name}")
        if role:
            result.events.append(f"target {self.target.name} ({self.target.address})")

    @contextmanager
    def window(self, window_s: int, *services: Service) -> Iterator[None]:
        """Queries web and these services for that time, while the body causes the fault."""
        over = threading.Event()
        self.begun = time.monotonic()
        self.note(f"the clock shows {time.strftime('%H:%M:%S')}")
        with ThreadPoolExecutor() as pool:
            wrong = pool.submit(query, self.cluster.machines, [self.cluster.web, *services], window_s, over)
            risks = pool.submit(self._watch_risks, over)
            try:
                yield
                self.result.wrong = wrong.result()
            finally:
                over.set()
        self.result.alerts = risks.result() + self._subjects()[self.earlier_notifications:]
        self.result.window_s, self.result.load = window_s, os.getloadavg()[0]

    def note(self, event: str) -> None:
        """Records an event with its time in the window."""
        self.result.events.append(f"{time.monotonic() - self.begun:.1f} s {event}")

    def at(self, second: float, event: str) -> None:
        """Waits for that second of the window, so that both products get the same schedule."""
        time.sleep(max(0, self.begun + second - time.monotonic()))
        self.note(event)

    def fail_instances(self, second: float, *machines: Machine) -> None:
        """Stops web on these machines at that second, for the rest of the window."""
        self.at(second, "web fails on " + " and ".join(each.address for each in machines))
        for each in machines:
            each.stop_instance()

    def _subjects(self) -> list[str]:
        return [json.loads(line)["Subject"] for line in self.cluster.notifications.read_text().splitlines()]

    def _watch_risks(self, over: threading.Event) -> list[str]:
        first: dict[str, float] = {}
        while self.cluster.product.is_ours and not over.wait(RISK_POLL_S):
            for machine in {*self.cluster.servers, self.target}:
                gauges = (machine.get("/v1/agent/metrics") or {}).get("Gauges", [])
                seen = {f"metric {each['Labels']['kind']}" for each in gauges
                        if each["Name"] == "discovery_risk" and each["Value"]}
                checks = machine.get("/v1/health/checks/discovery-risks?stale") or []
                seen |= {f"check {each['CheckID']}" for each in checks}
                for each in seen:
                    first.setdefault(each, time.monotonic() - self.begun)
        return [f"{each} at {second:.0f} s" for each, second in first.items()]
