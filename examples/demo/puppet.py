"""Stands in for Puppet: replays what the unit discovery-puppet has copied of real runs. RunOutcomeTest records them."""

import re
import shutil
import time
from pathlib import Path

COMMITS = {"1": "1a2b3c4d", "2": "2b3c4d5e", "broken": "3c4d5e6f"}
RUNS = Path(__file__).resolve().with_name("runs")


def config_version() -> str:
    """That of the release in the file `version`."""
    return f"production {COMMITS[Path('version').read_text().strip()]}"


def report_run(machine: str, began: float, run: str = "changed") -> None:
    """Reports one of the recorded runs, with the current version, as if it ended now."""
    directory = Path(machine, "puppet")
    directory.mkdir(exist_ok=True)
    shutil.copy(RUNS / run / "changed_resources", directory)
    now = time.time()
    summary = (RUNS / run / "last_run_summary.yaml").read_text()
    summary = re.sub("config: .*", f'config: "{config_version()}"', summary)
    summary = re.sub("total: .*\n  last_run: .*", f"total: {now - began:.1f}\n  last_run: {int(now)}", summary)
    (directory / "next").write_text(summary)
    (directory / "next").replace(directory / "last_run_summary.yaml")
