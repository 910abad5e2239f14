"""An agent with many services and checks."""
import http.client
import json
import shutil
import time

from agents import TIMEOUT_S, Agent
from targets import Targets, address

CHECK_INTERVAL_S = 10


def measure(command, services, seconds):
    """Measures the cost of services with two checks each, and the delay of the checks."""
    targets = Targets()
    agent = Agent(command)
    reports = define(agent, targets, services)
    agent.start()
    try:
        return observe(agent, targets, services, reports, seconds)
    finally:
        agent.stop()
        shutil.rmtree(agent.home)


def define(agent, targets, services):
    """Writes the definitions; returns the paths that report the TTL checks as passing."""
    reports = []
    for i in range(services):
        definition = {"id": f"s{i}", "name": f"s{i % 100}", "port": 1000 + i, "checks": []}
        for number in (2 * i, 2 * i + 1):
            target = f"{address(number)}:{targets.port}"
            kind = (
                {"tcp": target}, {"http": f"http://{target}/"}, {"ttl": "60s"}, {"args": ["/bin/true"]}
            )[number % 4]
            check = {"id": f"c{number}", "name": f"c{number}", "status": "passing"} | kind
            if "ttl" in kind:
                reports.append(f"/v1/agent/check/pass/c{number}")
            else:
                check["interval"] = f"{CHECK_INTERVAL_S}s"
            definition["checks"].append(check)
        agent.drop(f"s{i}.json", json.dumps({"service": definition}))
    return reports


def observe(agent, targets, services, reports, seconds):
    """Returns the figures of an agent that was just started."""
    agent.ready()
    # one of the two products answers before it has read all files
    while len(json.loads(agent.http("GET", "/v1/agent/checks", timeout=TIMEOUT_S)[1])) < 2 * services:
        time.sleep(0.1)
    report(agent, reports, 3 * CHECK_INTERVAL_S)
    begun, used = time.monotonic(), agent.cpu_seconds()
    report(agent, reports, seconds)
    used, passed = agent.cpu_seconds() - used, time.monotonic() - begun
    late = sorted(targets.lateness(begun, CHECK_INTERVAL_S))
    rss = agent.rss_mib()
    critical = len(json.loads(agent.http("GET", "/v1/health/state/critical", timeout=TIMEOUT_S)[1]))
    if critical or len(late) < services // 2:
        raise RuntimeError(f"{critical} checks are critical, {len(late)} ran more than once")
    return {
        "2 checks each: CPU, % of a core": 100 * used / passed,
        "2 checks each: lateness p50, ms": 1000 * late[len(late) // 2],
        "2 checks each: lateness p99, ms": 1000 * late[len(late) * 99 // 100],
        "2 checks each: RSS, MiB": rss,
    }


def report(agent, reports, seconds):
    """Reports every TTL check as passing once an interval."""
    connection = http.client.HTTPConnection("127.0.0.1", agent.ports["http"], timeout=TIMEOUT_S)
    pause = CHECK_INTERVAL_S / len(reports)
    end = time.monotonic() + seconds
    due = time.monotonic()
    while due < end:
        for path in reports:
            time.sleep(max(0, due - time.monotonic()))
            due += pause
            connection.request("PUT", path)
            answer = connection.getresponse()
            text = answer.read()
            if answer.status != 200:
                raise RuntimeError(f"{path}: {answer.status} {text.decode()}")
            if due >= end:
                break
    connection.close()
