#!/usr/bin/env python3
"""The web page in Chromium with a large catalog: first page, typing, time until a failure shows, memory of the tab."""
import argparse
import contextlib
import glob
import json
import os
import random
import shutil
import statistics
import subprocess
import time
import urllib.request

from agents import Agent, free_port

ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
SERVICES_PER_NODE = 5
KEYS = 5000
OPERATIONS_PER_TRANSACTION = 64

# Services that fail at the same time while the catalog changes.
FAILING = 20

# Runs before the page: notes when the first statement is painted, and how long each key took until its paint.
PROBE = """
window.keys = [];
new PerformanceObserver((list) => keys.push(...list.getEntries().map((each) => each.duration)))
  .observe({type: 'event', durationThreshold: 16});
window.painted = (wanted) => new Promise((done) => {
  const watch = new MutationObserver(() => {
    if (!wanted()) return;
    watch.disconnect();
    requestAnimationFrame(() => setTimeout(() => done([performance.now(), Date.now()])));
  });
  watch.observe(document, {subtree: true, childList: true, characterData: true});
});
window.first = painted(() => /service/.test(document.querySelector('h1')?.textContent));
"""


class Browser:
    """One tab of a headless Chromium, driven by the WebDriver protocol."""

    def __init__(self):
        self.base = f"http://127.0.0.1:{free_port()}"
        self.driver = subprocess.Popen(["chromedriver", "--silent", "--port=" + self.base.rpartition(":")[2]],
                                       stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        arguments = ["--headless", "--disable-gpu", "--disable-background-networking", "--disable-component-update",
                     "--window-size=1280,900", *(["--no-sandbox"] if os.geteuid() == 0 else [])]
        wanted = {"capabilities": {"alwaysMatch": {"goog:chromeOptions": {"args": arguments}}}}
        time.sleep(3)
        self.base += "/session/" + self.call("/session", wanted)["sessionId"]
        self.devtools("Page.addScriptToEvaluateOnNewDocument", source=PROBE)
        self.devtools("Performance.enable")

    def call(self, path, body, method="POST"):
        """Returns the value of a WebDriver command."""
        request = urllib.request.Request(self.base + path, json.dumps(body).encode(), method=method)
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=120) as answer:
            return json.load(answer)["value"]

    def devtools(self, command, **parameters):
        """Returns the result of a DevTools command."""
        return self.call("/goog/cdp/execute", {"cmd": command, "params": parameters})

    def run(self, script):
        """Returns the script's result; waits for a promise."""
        return self.call("/execute/sync", {"script": script, "args": []})

    def press(self, key):
        """Presses and releases a key."""
        actions = [{"type": kind, "value": key} for kind in ("keyDown", "keyUp")]
        self.call("/actions", {"actions": [{"type": "key", "id": "keyboard", "actions": actions}]})

    def renderer_mib(self):
        """Returns the memory that belongs to the largest renderer process alone."""
        largest = 0
        todo = [self.driver.pid]
        while todo:
            pid = todo.pop()
            with contextlib.suppress(OSError):
                for path in glob.glob(f"/proc/{pid}/task/*/children"):
                    todo += read(path).split()
                if "--type=renderer" in read(f"/proc/{pid}/cmdline"):
                    largest = max(largest, int(read(f"/proc/{pid}/status").split("RssAnon:")[1].split()[0]))
        return largest / 1024

    def close(self):
        """Ends browser and driver."""
        self.call("", {}, "DELETE")
        self.driver.terminate()


def read(path):
    """Returns the text of a file."""
    with open(path, encoding="utf-8") as file:
        return file.read()


def check(service, status):
    """Returns the operation that sets the check of a service, each of which has one instance."""
    name = f"service-{service}"
    return {"Check": {"Verb": "set", "Check": {"Node": f"node-{service // SERVICES_PER_NODE}", "CheckID": name, "Name": name,
                                               "ServiceID": name, "Status": status, "Output": f"{status} at {time.ctime()}"}}}


def fill(agent, nodes):
    """Registers the nodes, their services and the keys."""
    operations = [{"KV": {"Verb": "set", "Key": f"app/{key % 100}/setting-{key}", "Value": "eA=="}} for key in range(KEYS)]
    for service in range(nodes * SERVICES_PER_NODE):
        node, name = f"node-{service // SERVICES_PER_NODE}", f"service-{service}"
        if service % SERVICES_PER_NODE == 0:
            operations.append({"Node": {"Verb": "set", "Node": {"Node": node, "Address": "192.0.2.1"}}})
        operations.append({"Service": {"Verb": "set", "Node": node, "Service": {"ID": name, "Service": name, "Tags": ["blue"]}}})
        operations.append(check(service, "critical" if service < FAILING else "passing"))
    for first in range(0, len(operations), OPERATIONS_PER_TRANSACTION):
        agent.put("/v1/txn", json.dumps(operations[first:first + OPERATIONS_PER_TRANSACTION]))


def report(name, millis):
    """Prints median and maximum."""
    print(f"{name}: median {statistics.median(millis):.0f} ms, most {max(millis):.0f} ms of {len(millis)}", flush=True)


def speed(agent, browser, url):
    """Loads the page with an empty cache, lets services fail, and types into the search."""
    loads, failures = [], []
    for _ in range(7):
        browser.call("/url", {"url": "about:blank"})
        browser.devtools("Network.clearBrowserCache")
        browser.call("/url", {"url": url})
        loads.append(browser.run("return first")[0])
        time.sleep(1)
    report("first page", loads)
    for service in range(100, 110):
        browser.run(f"window.red = painted(() => [...document.querySelectorAll('.problem.critical .cause-text')]"
                    f".some((each) => each.textContent.includes('service-{service}')))")
        begun = time.time()
        agent.put("/v1/txn", json.dumps([check(service, "critical")]))
        failures.append(browser.run("return red")[1] - 1000 * begun)
        agent.put("/v1/txn", json.dumps([check(service, "passing")]))
        time.sleep(random.random())
    report("failure until painted", failures)
    # The first keys are typed while the lists still load.
    browser.press("/")
    browser.run("keys.length = 0")
    backspace = "\ue003"
    typed = "".join(word + backspace * len(word) for word in ("service-4711", "node-99", "app/7/setting", "e blue"))
    for key in typed:
        browser.press(key)
        time.sleep(0.12)
    print(f"typing: slowest of {len(typed)} keys {browser.run('return Math.max(16, ...keys)')} ms until its paint", flush=True)


def memory(agent, browser, url, options):
    """Keeps the first page open while one service fails and another recovers at each step."""
    browser.call("/url", {"url": "about:blank"})
    browser.call("/url", {"url": url})
    browser.run("return first")
    failing = list(range(FAILING))
    begun = time.monotonic()
    steps = round(60 / options.step)
    for step in range(options.minutes * steps + 1):
        if step % (5 * steps) == 0 or step == options.minutes * steps:
            browser.devtools("HeapProfiler.collectGarbage")
            metrics = {each["name"]: each["value"] for each in browser.devtools("Performance.getMetrics")["metrics"]}
            print(f"minute {step // steps}, {2 * step} changes: heap {metrics['JSHeapUsedSize'] / 2**20:.2f} MiB, "
                  f"{metrics['Nodes']:.0f} DOM nodes, {metrics['JSEventListeners']:.0f} listeners, "
                  f"process {browser.renderer_mib():.0f} MiB; "
                  + browser.run("return document.querySelector('.headline').innerText.replace(/\\s+/g, ' ')"), flush=True)
        failing.append(random.randrange(options.nodes * SERVICES_PER_NODE))
        agent.put("/v1/txn", json.dumps([check(failing.pop(0), "passing"), check(failing[-1], "critical")]))
        time.sleep(max(0, begun + (step + 1) * options.step - time.monotonic()))


def main():
    """Measures one server and one tab."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--nodes", type=int, default=1000)
    parser.add_argument("--minutes", type=int, default=0, help="measure memory for so long, instead of speed")
    parser.add_argument("--step", type=float, default=2, help="seconds between two failures")
    parser.add_argument("--command", default=os.path.join(ROOT, "agent/dist/target/discovery/bin/discovery"))
    options = parser.parse_args()
    agent = Agent(options.command)
    agent.start()
    try:
        fill(agent.ready(), options.nodes)
        url = f"http://127.0.0.1:{agent.ports['http']}/ui/"
        with contextlib.closing(Browser()) as browser:
            if options.minutes:
                memory(agent, browser, url, options)
            else:
                speed(agent, browser, url)
    finally:
        agent.stop()
    shutil.rmtree(agent.home)


if __name__ == "__main__":
    main()
