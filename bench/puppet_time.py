#!/usr/bin/env python3
"""Measures what the Puppet modules add to a run: `puppet apply` with them, and with plain files in their place.

The times are those that Puppet reports, without the start of Ruby. The CPU time is that of the whole process,
which also converts the catalog and writes the report. Needs Puppet.

    bench/puppet_time.py [--peer COMMIT] [--only PATTERN] [--rounds 5]
"""
import argparse
import json
import os
import re
import resource
import shutil
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

sys.dont_write_bytecode = True
from agents import Agent  # noqa: E402

ROOT = Path(__file__).resolve().parent.parent
SERVICES = 50
LOOKUPS = 20
INSTANCES = 5000
MODULES = {"discovery": "puppet-module", "discovery_hiera": "hiera-backend"}


class Times(NamedTuple):
    """The seconds of one run."""

    reported: float
    cpu: float


def children_cpu() -> float:
    """Returns the CPU time of the processes that have ended."""
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


class Puppet:
    """Puppet with its own directories, and without Facter's cloud facts."""

    def __init__(self, home: Path, tree: Path, command: str, port: int) -> None:
        self.home, self.command, self.port = home, command, port
        (home / "modules").mkdir(parents=True)
        for name, directory in MODULES.items():
            (home / "modules" / name).symlink_to(tree / directory)

    def apply(self, manifest: str, *options: str) -> Times:
        """Returns the time to compile and to apply the catalog."""
        line = ["puppet", "apply", "--detailed-exitcodes", *options, "-e", manifest,
                f"--modulepath={self.home}/modules",
                *(f"--{each}={self.home / each}" for each in ("confdir", "vardir", "publicdir", "codedir"))]
        facter = {"RUBYLIB": str(ROOT / "spec/facter"), "RUBYOPT": "-rtest_configuration"}
        before = children_cpu()
        run = subprocess.run(line, env=os.environ | facter, capture_output=True, text=True, check=False)
        if run.returncode not in (0, 2):
            raise RuntimeError(run.stderr)
        reported = sum(float(each) for each in re.findall(r"in ([\d.]+) seconds", run.stdout))
        return Times(reported, children_cpu() - before)

    def services(self, validate: bool) -> Times:
        """Declares services with the module."""
        return self.apply(f"""
            class {{ 'discovery': install_method => 'none', config_dir => '{self.home}/etc',
                     command => '{self.command}', validate => {json.dumps(validate)} }}
            {SERVICES}.each |$n| {{ discovery::service {{ "web${{n}}": port => 80 }} }}""")

    def files(self) -> Times:
        """Declares as many plain files."""
        return self.apply(f"{SERVICES}.each |$n| {{ file {{ \"{self.home}/web${{n}}\": content => '80' }} }}")

    def first_run(self, ours: bool) -> Times:
        """Writes all services, with or without validation."""
        shutil.rmtree(self.home / "etc", ignore_errors=True)
        return self.services(ours)

    def unchanged_run(self, ours: bool) -> Times:
        """Finds all services, or all plain files, as they should be."""
        return self.services(True) if ours else self.files()

    def hiera(self, ours: bool, values: dict[str, list[str]]) -> str:
        """Returns the option for a hierarchy that has the agent, or a file with these values."""
        (self.home / "common.yaml").write_text(json.dumps(values))
        agent = {"name": "agent", "lookup_key": "discovery_hiera", "options": {"port": self.port}}
        file = {"name": "file", "data_hash": "yaml_data", "datadir": ".", "path": "common.yaml"}
        (self.home / "hiera.yaml").write_text(json.dumps({"version": 5, "hierarchy": [agent if ours else file]}))
        return f"--hiera_config={self.home}/hiera.yaml"

    def lookups(self, ours: bool) -> Times:
        """Looks up different services, from the agent or from a file."""
        values = {f"discovery::host_ports::web{n}": ["127.0.0.1:80"] for n in range(LOOKUPS)}
        return self.apply(f'{LOOKUPS}.each |$n| {{ lookup("discovery::host_ports::web${{n}}", Array[String, 1]) }}',
                          self.hiera(ours, values))

    def large_lookup(self, ours: bool) -> Times:
        """Looks up the large service in Hiera, or an empty list in a file."""
        key = "discovery::endpoints::large"
        return self.apply(f"lookup('{key}', Array[Hash, {INSTANCES if ours else 0}])", self.hiera(ours, {key: []}))

    def large_call(self, ours: bool) -> Times:
        """Asks the function for the large service, or does nothing."""
        call = f"discovery::endpoints(large, {{ port => {self.port}, min => {INSTANCES} }})"
        return self.apply(f"$found = {call if ours else '[]'}")


ROWS = {
    f"validation in the first run with {SERVICES} services": Puppet.first_run,
    f"an unchanged run with {SERVICES} services": Puppet.unchanged_run,
    f"a catalog with {LOOKUPS} lookups": Puppet.lookups,
    f"{INSTANCES} instances in Hiera": Puppet.large_lookup,
    f"{INSTANCES} instances in the function": Puppet.large_call,
}


def register_large(agent: Agent) -> None:
    """Registers a service on many machines. Each check has the longest output, as that of a web page does."""
    check = {"Name": "page", "ServiceID": "large", "Status": "passing", "Output": "x" * 4096}
    for number in range(INSTANCES):
        node = {"Node": f"host{number}.example.lan", "Address": f"127.1.{number // 250}.{number % 250 + 1}"}
        agent.put("/v1/catalog/register",
                  json.dumps(node | {"Service": {"Service": "large", "Port": 80, "Tags": ["a"]}, "Check": check}))


def export(commit: str, tree: Path) -> Path:
    """Writes the modules of a commit to a new directory, and returns it."""
    tree.mkdir()
    archive = subprocess.check_output(["git", "archive", commit, *MODULES.values()], cwd=ROOT)
    subprocess.run(["tar", "-x"], input=archive, cwd=tree, check=True)
    return tree


def print_rows(name: str, run: Callable[[Puppet, bool], Times], puppets: dict[str, Puppet], rounds: int) -> None:
    """Measures both ways with each tree, and prints the medians. The order alternates, which cancels a steady drift."""
    times: dict[tuple[str, bool], list[Times]] = {(tree, ours): [] for tree in puppets for ours in (True, False)}
    # These runs create the files that the others find unchanged.
    for tree, ours in times:
        run(puppets[tree], ours)
    for number in range(rounds):
        for tree, ours in reversed(times) if number % 2 else times:
            times[tree, ours].append(run(puppets[tree], ours))
    medians = {key: Times(*map(statistics.median, zip(*runs, strict=True))) for key, runs in times.items()}
    for tree in puppets:
        full, plain = medians[tree, True], medians[tree, False]
        print(f"| {name} | {tree} | {full.reported:.2f} | {plain.reported:.2f} | {full.reported - plain.reported:.2f} "
              f"| {full.cpu - plain.cpu:.2f} |", flush=True)


def main() -> None:
    """Prints a table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--ours", default=str(ROOT / "agent/dist/target/discovery/bin/discovery"))
    parser.add_argument("--peer", help="a commit whose modules are measured, too, with the same agent")
    parser.add_argument("--only", default="", help="a regular expression for the names of the runs, such as unchanged")
    parser.add_argument("--rounds", type=int, default=5)
    options = parser.parse_args()
    agent = Agent(options.ours)
    agent.start()
    try:
        agent.ready()
        for number in range(LOOKUPS):
            agent.put("/v1/agent/service/register", json.dumps({"Name": f"web{number}", "Port": 80}))
        register_large(agent)
        with tempfile.TemporaryDirectory(prefix="puppet-time-") as home:
            trees = {"ours": ROOT} | ({"peer": export(options.peer, Path(home, "tree"))} if options.peer else {})
            puppets = {name: Puppet(Path(home, name), tree, options.ours, agent.ports["http"])
                       for name, tree in trees.items()}
            print("| run | modules | with, s | without, s | added, s | added CPU, s |\n|" + " --- |" * 6)
            for name, run in ROWS.items():
                if re.search(options.only, name):
                    print_rows(name, run, puppets, options.rounds)
    finally:
        agent.stop()
        shutil.rmtree(agent.home)


if __name__ == "__main__":
    main()
