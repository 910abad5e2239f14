"""Agents of one datacenter, on addresses of the loopback."""
import http.client
import json
import os
import signal
import subprocess
import time
from collections.abc import Callable
from typing import Any, TypeVar

from agents import free_port

TICKS = os.sysconf("SC_CLK_TCK")
TIMEOUT_S = 240
T = TypeVar("T")


def wait(what: str, done: Callable[[], T], pause: float = 0.1, timeout: float = TIMEOUT_S) -> T:
    """Polls until the result is true, and returns it."""
    end = time.monotonic() + timeout
    while not (result := done()):
        if time.monotonic() > end:
            raise TimeoutError(f"not within {timeout} s: {what}")
        time.sleep(pause)
    return result


def free_ports() -> dict[str, int]:
    """Ports of every kind; all agents use the same."""
    return {name: free_port() for name in ("http", "dns", "server", "serf_lan", "serf_wan")}


class Member:
    """An agent with its own address; the first agents are servers."""

    def __init__(self, command: str, home: str | os.PathLike[str], number: int, ports: dict[str, int],
                 servers: int = 1, network: str = "127.0.0", keys: dict[str, object] | None = None) -> None:
        self.address, self.ports = f"{network}.{number + 1}", ports
        server = number < servers
        directory = os.path.join(home, f"n{number}")
        config = {
            "node_name": f"n{number}",
            "server": server,
            "bind_addr": self.address,
            "client_addr": self.address,
            "data_dir": os.path.join(directory, "data"),
            "ports": ports,
            # Consul's default is for slow machines, discovery's for production.
            "performance": {"raft_multiplier": 1},
            "disable_update_check": True,
        }
        if server:
            config["bootstrap_expect"] = servers
        if number > 0:
            config["retry_join"] = [f"{network}.1:{ports['serf_lan']}"]
        config.update(keys or {})
        definitions = os.path.join(directory, "conf.d")
        os.makedirs(definitions)
        for name, content in (("agent", config), ("web", {"service": {"name": "web", "port": 80}})):
            with open(os.path.join(definitions, name + ".json"), "w", encoding="utf-8") as out:
                json.dump(content, out)
        self.line, self.log = [command, "agent", f"-config-dir={definitions}"], os.path.join(directory, "log")
        self.start()

    def start(self) -> None:
        """Starts the process, also after it was killed."""
        with open(self.log, "ab") as log:
            self.process = subprocess.Popen(self.line, stdout=log, stderr=log, start_new_session=True)

    def put(self, path: str, body: str | bytes | None = None) -> None:
        """Sends a PUT request; fails unless it succeeds."""
        connection = http.client.HTTPConnection(self.address, self.ports["http"], timeout=10)
        connection.request("PUT", path, body)
        answer = connection.getresponse()
        text = answer.read()
        connection.close()
        if answer.status != 200:
            raise RuntimeError(f"{path}: {answer.status} {text}")

    def get(self, path: str) -> Any:
        """Returns the answer, or None."""
        connection = http.client.HTTPConnection(self.address, self.ports["http"], timeout=2)
        try:
            connection.request("GET", path)
            answer = connection.getresponse()
            return json.loads(answer.read()) if answer.status == 200 else None
        except (OSError, ValueError, http.client.HTTPException):
            return None
        finally:
            connection.close()

    def counter(self, name):
        """Returns the value of a counter of the metrics; None if the agent has no such one."""
        counters = (self.get("/v1/agent/metrics") or {}).get("Counters", [])
        return next((each["Count"] for each in counters if each["Name"] == name), None)

    def gauge(self, name: str) -> float:
        """Returns the value of a gauge of the metrics, or 0."""
        gauges = (self.get("/v1/agent/metrics") or {}).get("Gauges", [])
        return float(next((each["Value"] for each in gauges if each["Name"] == name), 0))

    def cpu(self) -> float:
        """Returns the CPU time used so far, in seconds."""
        with open(f"/proc/{self.process.pid}/stat", encoding="ascii") as file:
            fields = file.read().rsplit(")", 1)[1].split()
        return (int(fields[11]) + int(fields[12])) / TICKS

    def rss_mib(self) -> float:
        """Returns the resident memory."""
        with open(f"/proc/{self.process.pid}/status", encoding="ascii") as file:
            return next(int(line.split()[1]) for line in file if line.startswith("VmRSS:")) / 1024

    def kill(self) -> None:
        """Kills the agent, as a power failure would."""
        if self.process.poll() is None:
            os.kill(self.process.pid, signal.SIGKILL)
            self.process.wait()

    def alive(self) -> int | None:
        """Returns the number of members that the agent lists as alive; None while it does not answer."""
        members = self.get("/v1/agent/members")
        return None if members is None else sum(each["Status"] == 1 for each in members)
