"""The machines of the demonstration: each is a directory, a loopback address and an agent."""

import errno
import http.client
import json
import shlex
import socket
import subprocess
import time
from collections.abc import Callable, Iterable
from contextlib import closing, suppress
from pathlib import Path
from typing import Any

SERVERS = {f"server{n}": f"127.0.10.{n}" for n in (1, 2, 3)}
WEBS = {f"web{n}": f"127.0.10.1{n}" for n in (1, 2, 3)}
ADDRESSES = {**SERVERS, **WEBS, "balancer": "127.0.10.21"}
# Not the agent's default ports, which an installed agent may want. A taken port is replaced by one of the next.
FIRST_PORTS = {"web": 9000, "server": 9300, "serf_lan": 9400, "http": 9500, "dns": 9600}
PORT_ATTEMPTS = 100
# For one condition, on a busy machine. Linux may share the CPU among sessions, so that seven starting agents together
# get as much of it as one busy program in another terminal.
TIMEOUT_SECONDS = 300
# For one request, so that a lost one does not use up the time of its condition.
REQUEST_SECONDS = 20
POLL_SECONDS = 0.1
STOP_SECONDS = 10


class Failure(Exception):
    """Why the demonstration cannot continue."""


def is_free(address: str, port: int) -> bool:
    with socket.socket() as tcp, socket.socket(type=socket.SOCK_DGRAM) as udp:
        tcp.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            tcp.bind((address, port))
            udp.bind((address, port))
        except OSError as error:
            if error.errno == errno.EADDRINUSE:
                return False
            raise Failure(f"cannot listen on {address}: {error}; the interface lo needs 127.0.0.0/8") from error
    return True


def free_port(first: int) -> int:
    for port in range(first, first + PORT_ATTEMPTS):
        if all(is_free(address, port) for address in ADDRESSES.values()):
            return port
    raise Failure(f"the {PORT_ATTEMPTS} ports from {first} on are taken; free one of them")


def get(address: str, port: int, path: str) -> str:
    """Returns the body of a successful answer, or raises OSError. Uses no proxy."""
    with closing(http.client.HTTPConnection(address, port, timeout=REQUEST_SECONDS)) as connection:
        try:
            connection.request("GET", path)
            response = connection.getresponse()
            body = response.read().decode()
        except http.client.HTTPException as error:
            raise OSError(error) from error
    if response.status != http.HTTPStatus.OK:
        raise OSError(body)
    return body


def write(path: str, content: object) -> None:
    Path(path).write_text(json.dumps(content, indent=2) + "\n")


def handler(script: str) -> list[str]:
    """The arguments with which an agent runs a script in the directory of the demonstration."""
    return ["/bin/sh", "-c", f". {shlex.quote(str(Path('env').resolve()))} && {script}"]


def log_end(name: str) -> str:
    return "\n".join([f"The last lines of {name}:", *Path(name, "agent.log").read_text().splitlines()[-10:]])


class Machines:
    """Keeps all files below the current directory."""

    def __init__(self) -> None:
        self.ports = {name: free_port(first) for name, first in FIRST_PORTS.items()}
        self.agents: dict[str, subprocess.Popen[bytes]] = {}
        self.last_answer = ""

    def api(self, name: str) -> str:
        return f"{ADDRESSES[name]}:{self.ports['http']}"

    def configure(self, name: str, key: str) -> None:
        Path(name, "conf.d").mkdir(parents=True)
        config: dict[str, object] = {
            "node_name": name,
            "datacenter": "demo",
            "data_dir": str(Path(name, "data").resolve()),
            "puppet_state_dir": str(Path(name, "puppet").resolve()),
            "bind_addr": ADDRESSES[name],
            "client_addr": ADDRESSES[name],
            "ports": {use: port for use, port in self.ports.items() if use != "web"},
            "retry_join": list(SERVERS.values()),
            "retry_interval": "1s",
            "encrypt": key,
            "leave_on_terminate": False,
            "skip_leave_on_interrupt": True,
        }
        if name in SERVERS:
            config |= {"server": True, "bootstrap_expect": len(SERVERS)}
            channels = {"inbox": {"args": handler("{ cat; echo; } >>inbox.jsonl")}}
            write(f"{name}/conf.d/notify.json", {"notify": {"contacts": ["inbox"], "channels": channels, "hold": "2s"}})
        write(f"{name}/agent.json", config)

    def start(self, name: str, words: list[str]) -> None:
        with open(f"{name}/agent.log", "a") as log:
            self.agents[name] = subprocess.Popen(words, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def stop(self, names: Iterable[str]) -> None:
        agents = [self.agents[name] for name in names]
        for agent in agents:
            agent.terminate()
        for agent in agents:
            with suppress(subprocess.TimeoutExpired):
                agent.wait(STOP_SECONDS)
            agent.kill()
            agent.wait()

    def close(self) -> None:
        self.stop(self.agents)
        for name in WEBS:
            if Path(name).exists():
                subprocess.run(["webctl", "stop", name], check=False)

    def ask(self, path: str) -> Any:
        self.last_answer = get(ADDRESSES["balancer"], self.ports["http"], path)
        return json.loads(self.last_answer)

    def healthy(self) -> list[str]:
        return sorted(each["Node"]["Node"] for each in self.ask("/v1/health/service/web?passing"))

    def wait_for(self, what: str, condition: Callable[[], object]) -> None:
        deadline = time.monotonic() + TIMEOUT_SECONDS
        self.last_answer = "none"
        while time.monotonic() < deadline:
            for name, agent in self.agents.items():
                if agent.poll() is not None:
                    raise Failure(f"the agent of {name} has ended\n{log_end(name)}")
            try:
                if condition():
                    return
            except OSError as error:
                self.last_answer = str(error)
            time.sleep(POLL_SECONDS)
        # The logs are removed with the directory.
        print(*map(log_end, self.agents), f"The last answer: {self.last_answer}", sep="\n")
        raise Failure(f"waited {TIMEOUT_SECONDS} s for {what}; the machine is too busy, or the cluster was changed")
