"""An agent with Consul's configuration keys, HTTP API and DNS: start, query, stop."""
import http.client
import json
import os
import signal
import socket
import struct
import subprocess
import tempfile
import time

TYPES = {"A": 1, "SRV": 33}
# The OPT record of RFC 6891, for replies of up to 4,096 bytes.
EDNS_RECORD = struct.pack(">BHHIH", 0, 41, 4096, 0, 0)
TIMEOUT_S = 30


def free_port() -> int:
    """Returns a port that is free for TCP and UDP on the loopback."""
    while True:
        with socket.socket() as stream, socket.socket(type=socket.SOCK_DGRAM) as packets:
            stream.bind(("127.0.0.1", 0))
            try:
                packets.bind(stream.getsockname())
                return int(stream.getsockname()[1])
            except OSError:
                continue


def dns_reply(server: tuple[str, int], name: str, kind: str, timeout: float, edns: bool = False) -> bytes | None:
    """Returns the reply to a query, or None. Without EDNS, Consul answers at most three records."""
    query = struct.pack(">HHHHHH", 7, 0x0100, 1, 0, 0, edns)
    for label in name.rstrip(".").split("."):
        query += bytes([len(label)]) + label.encode()
    query += b"\0" + struct.pack(">HH", TYPES[kind], 1)
    if edns:
        query += EDNS_RECORD
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as udp:
        udp.settimeout(timeout)
        try:
            udp.connect(server)
            udp.send(query)
            return udp.recv(65535)
        except OSError:
            return None


def dns(server: tuple[str, int], name: str, kind: str = "A", timeout: float = 0.5) -> int | None:
    """Returns the number of answers, or None without a reply. The server is its address and port."""
    reply = dns_reply(server, name, kind, timeout)
    return None if reply is None else struct.unpack_from(">H", reply, 6)[0]


def until(server: tuple[str, int], name: str, answers: int, pause: float = 0.001) -> float:
    """Queries DNS until it returns this number of answers; returns that time."""
    end = time.monotonic() + TIMEOUT_S
    while time.monotonic() < end:
        if dns(server, name) == answers:
            return time.monotonic()
        time.sleep(pause)
    raise RuntimeError(f"{name} never had {answers} answers")


class Agent:
    """A single server in an empty directory; discovery and Consul get the same configuration."""

    def __init__(self, command: str) -> None:
        self.command = command
        self.home = tempfile.mkdtemp(prefix="first-light-")
        self.definitions = os.path.join(self.home, "conf.d")
        os.mkdir(self.definitions)
        self.ports = {name: free_port() for name in ("http", "dns", "server", "serf_lan", "serf_wan")}
        config = {
            "node_name": "bench",
            "datacenter": "home",
            "server": True,
            "bootstrap_expect": 1,
            "bind_addr": "127.0.0.1",
            "data_dir": os.path.join(self.home, "data"),
            "performance": {"raft_multiplier": 1},
            "disable_update_check": True,
            "enable_local_script_checks": True,
            "ports": self.ports,
        }
        self.config = os.path.join(self.home, "agent.json")
        with open(self.config, "w", encoding="utf-8") as file:
            json.dump(config, file)
        self.process = None

    def start(self) -> float:
        """Starts the agent; returns the time of the exec."""
        log = open(os.path.join(self.home, "agent.log"), "ab")
        begun = time.monotonic()
        self.process = subprocess.Popen(
            [self.command, "agent", f"-config-file={self.config}", f"-config-dir={self.definitions}"],
            stdout=log, stderr=log, start_new_session=True)
        log.close()
        return begun

    def stop(self) -> float:
        """Stops the agent as an operator would; returns how long that took."""
        begun = time.monotonic()
        self.process.send_signal(signal.SIGINT)
        self.process.wait(TIMEOUT_S)
        return time.monotonic() - begun

    def http(self, method, path, body=None, timeout=2.0):
        """Returns status and body."""
        connection = http.client.HTTPConnection("127.0.0.1", self.ports["http"], timeout=timeout)
        try:
            connection.request(method, path, body)
            answer = connection.getresponse()
            return answer.status, answer.read().decode()
        finally:
            connection.close()

    def put(self, path: str, body: str | None = None) -> str:
        """Sends a PUT request; fails unless it succeeds."""
        status, text = self.http("PUT", path, body, timeout=10)
        if status != 200:
            raise RuntimeError(f"{path}: {status} {text}")
        return text

    def dns(self, name, timeout=0.5):
        """Returns the number of A records, or None without a reply."""
        return dns(("127.0.0.1", self.ports["dns"]), name, timeout=timeout)

    def until(self, name, answers):
        """Queries DNS until it returns this number of answers; returns that time."""
        return until(("127.0.0.1", self.ports["dns"]), name, answers)

    def ready(self) -> "Agent":
        """Waits until the agent accepts writes."""
        end = time.monotonic() + TIMEOUT_S
        while time.monotonic() < end:
            try:
                if self.http("PUT", "/v1/kv/ready", "yes") == (200, "true"):
                    return self
            except OSError:
                pass
            time.sleep(0.02)
        raise RuntimeError("not ready; its log is in " + self.home)

    def rss_mib(self):
        """Returns the resident memory."""
        with open(f"/proc/{self.process.pid}/status", encoding="ascii") as file:
            for line in file:
                if line.startswith("VmRSS:"):
                    return int(line.split()[1]) / 1024
        raise RuntimeError("no VmRSS")

    def cpu_seconds(self):
        """Returns the CPU time used so far, including all children that have ended."""
        with open(f"/proc/{self.process.pid}/stat", encoding="ascii") as file:
            fields = file.read().rpartition(")")[2].split()
        return sum(int(ticks) for ticks in fields[11:15]) / os.sysconf("SC_CLK_TCK")

    def drop(self, name, text):
        """Writes a definition by renaming; returns the time just before."""
        aside = os.path.join(self.definitions, "." + name)
        with open(aside, "w", encoding="utf-8") as file:
            file.write(text)
        begun = time.monotonic()
        os.rename(aside, os.path.join(self.definitions, name))
        return begun
