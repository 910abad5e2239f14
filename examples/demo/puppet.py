"""Stands in for Puppet: writes the extract of a run that an installed agent gets from the unit discovery-puppet."""

import time
from pathlib import Path

COMMITS = {"1": "1a2b3c4d", "2": "2b3c4d5e", "broken": "3c4d5e6f"}
RESOURCES = ("File[/srv/web/version]", "Service[web]")


def config_version() -> str:
    """That of the release in the file `version`."""
    return f"production {COMMITS[Path('version').read_text().strip()]}"


def report_run(machine: str, began: float, outcome: str = "changed") -> None:
    """Reports a run that ends now. Its outcome is changed, unchanged or held."""
    directory = Path(machine, "puppet")
    directory.mkdir(exist_ok=True)
    counts = {each: len(RESOURCES) if each == outcome else 0 for each in ("changed", "held")}
    effect = "\theld" if outcome == "held" else ""
    lines = [f"{each}\tProfile::Web{effect}\n" for each in RESOURCES if outcome != "unchanged"]
    (directory / "changed_resources").write_text("".join(lines))
    now = time.time()
    summary = f"""\
version:
  config: "{config_version()}"
application:
  converged_environment: production
resources:
  changed: {counts["changed"]}
  total: 120
time:
  total: {now - began:.1f}
  last_run: {int(now)}
events:
  noop: {counts["held"]}
"""
    if outcome == "held":
        summary += "report:\n  turn: postponed\n"
    (directory / "next").write_text(summary)
    (directory / "next").replace(directory / "last_run_summary.yaml")
