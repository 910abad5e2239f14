#!/usr/bin/env python3
"""Measures what the Puppet modules add to a run: `puppet apply` with them, and with plain files in their place.

The times are those that Puppet reports, without the start of Ruby. Needs Puppet.
"""
import argparse
import json
import os
import re
import shutil
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path

sys.dont_write_bytecode = True
from agents import Agent  # noqa: E402

ROOT = Path(__file__).resolve().parent.parent
SERVICES = 50
LOOKUPS = 20


class Puppet:
    """Puppet with its own directories, and without Facter's cloud facts."""

    def __init__(self, home: Path, command: str, port: int) -> None:
        self.home, self.command, self.port = home, command, port
        (home / "modules").mkdir()
        for name, directory in (("discovery", "puppet-module"), ("discovery_hiera", "hiera-backend")):
            (home / "modules" / name).symlink_to(ROOT / directory)

    def apply(self, manifest: str, *options: str) -> float:
        """Returns the time to compile and to apply the catalog."""
        line = ["puppet", "apply", "--detailed-exitcodes", *options, "-e", manifest,
                f"--modulepath={self.home}/modules",
                *(f"--{each}={self.home / each}" for each in ("confdir", "vardir", "publicdir", "codedir"))]
        facter = {"RUBYLIB": str(ROOT / "spec/facter"), "RUBYOPT": "-rtest_configuration"}
        run = subprocess.run(line, env=os.environ | facter, capture_output=True, text=True, check=False)
        if run.returncode not in (0, 2):
            raise RuntimeError(run.stderr)
        return sum(float(each) for each in re.findall(r"in ([\d.]+) seconds", run.stdout))

    def services(self, validate: bool) -> float:
        """Declares services with the module."""
        return self.apply(f"""
            class {{ 'discovery': install_method => 'none', config_dir => '{self.home}/etc',
                     command => '{self.command}', validate => {json.dumps(validate)} }}
            {SERVICES}.each |$n| {{ discovery::service {{ "web${{n}}": port => 80 }} }}""")

    def files(self) -> float:
        """Declares as many plain files."""
        return self.apply(f"{SERVICES}.each |$n| {{ file {{ \"{self.home}/web${{n}}\": content => '80' }} }}")

    def first_run(self, ours: bool) -> float:
        """Writes all services, with or without validation."""
        shutil.rmtree(self.home / "etc", ignore_errors=True)
        return self.services(ours)

    def unchanged_run(self, ours: bool) -> float:
        """Finds all services, or all plain files, as they should be."""
        return self.services(True) if ours else self.files()

    def lookups(self, ours: bool) -> float:
        """Looks up different services, from the agent or from a file."""
        values = {f"discovery::host_ports::web{n}": ["127.0.0.1:80"] for n in range(LOOKUPS)}
        (self.home / "common.yaml").write_text(json.dumps(values))
        agent = {"name": "agent", "lookup_key": "discovery_hiera", "options": {"port": self.port}}
        file = {"name": "file", "data_hash": "yaml_data", "datadir": ".", "path": "common.yaml"}
        (self.home / "hiera.yaml").write_text(json.dumps({"version": 5, "hierarchy": [agent if ours else file]}))
        return self.apply(f'{LOOKUPS}.each |$n| {{ lookup("discovery::host_ports::web${{n}}", Array[String, 1]) }}',
                          f"--hiera_config={self.home}/hiera.yaml")


def print_row(name: str, run: Callable[[bool], float], rounds: int) -> None:
    """Measures both ways in turn, and prints the medians."""
    pairs = [(run(True), run(False)) for _ in range(rounds)]
    ours, plain = (statistics.median(each) for each in zip(*pairs, strict=True))
    print(f"| {name} | {ours:.2f} | {plain:.2f} | {ours - plain:.2f} |", flush=True)


def main() -> None:
    """Prints a table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--ours", default=str(ROOT / "agent/dist/target/discovery/bin/discovery"))
    parser.add_argument("--rounds", type=int, default=5)
    options = parser.parse_args()
    agent = Agent(options.ours)
    agent.start()
    try:
        agent.ready()
        for number in range(LOOKUPS):
            agent.put("/v1/agent/service/register", json.dumps({"Name": f"web{number}", "Port": 80}))
        with tempfile.TemporaryDirectory(prefix="puppet-time-") as home:
            puppet = Puppet(Path(home), options.ours, agent.ports["http"])
            puppet.files()
            print("| run | with, s | without, s | added, s |\n| --- | --- | --- | --- |")
            print_row(f"validation in the first run with {SERVICES} services", puppet.first_run, options.rounds)
            print_row(f"an unchanged run with {SERVICES} services", puppet.unchanged_run, options.rounds)
            print_row(f"a catalog with {LOOKUPS} lookups", puppet.lookups, options.rounds)
    finally:
        agent.stop()
        shutil.rmtree(agent.home)


if __name__ == "__main__":
    main()
