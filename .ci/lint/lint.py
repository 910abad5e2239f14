"""Runs the linters and type checkers of shell, Ruby, Python and JavaScript; see CONTRIBUTING.md.

Code that is older than its checker is listed in baseline.txt: a file may keep as many findings of
a rule as it had, so new code is checked in every file. `--baseline` lowers the numbers to today's.
"""

import re
import subprocess
import sys
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

HERE = Path(".ci/lint")
BASELINE = HERE / "baseline.txt"


@dataclass(frozen=True)
class Checker:
    """A program, the language that it reads, and the pattern of a finding in its output."""

    language: str
    command: str
    pattern: str
    # A type checker has a finding in nearly every line of a file without types.
    checks_types: bool = False

    @property
    def name(self) -> str:
        return self.command.split()[0]


@dataclass(frozen=True)
class Finding:
    file: str
    rule: str
    line: str


CHECKERS = (
    Checker("sh", "shellcheck -x --format=gcc", r"(?P<file>[^:]+):\d+:.*\[(?P<rule>SC\d+)\]"),
    Checker(
        "rb",
        f"rubocop --config {HERE}/rubocop.yml --cache false --format emacs",
        r"(?P<file>[^:]+):\d+:\d+: .: (\[Correctable\] )?(?P<rule>[\w/]+):",
    ),
    Checker(
        "py",
        f"ruff check --config {HERE}/ruff.toml --no-cache --output-format concise",
        r"(?P<file>[^:]+):\d+:\d+: (?P<rule>[\w-]+)",
    ),
    Checker(
        "js",
        "biome lint --vcs-enabled=false --error-on-warnings --max-diagnostics=none --reporter=github",
        r"::(error|warning) title=(?P<rule>[^,]+),file=(?P<file>[^,]+),",
    ),
    Checker(
        "py",
        # bench/members.py is older than this check.
        "mypy --strict --scripts-are-modules --follow-imports=silent --cache-dir=target/mypy"
        " --untyped-calls-exclude=members",
        r"(?P<file>[^:]+):\d+: error:",
        checks_types=True,
    ),
    Checker(
        "js",
        "tsc --allowJs --checkJs --strict --noEmit --target es2023 --module es2022 --pretty false",
        r"(?P<file>[^(]+)\(\d+,\d+\): error",
        checks_types=True,
    ),
)


def language_of(file: Path) -> str:
    """The usual suffix of the file's language, also for a script without one."""
    if file.suffix:
        return file.suffix[1:].replace("bash", "sh")
    with file.open("rb") as content:
        shebang = re.match(rb"#!.*\b(?:ba)?(sh|ruby|python)3?\b", content.readline())
    return {b"sh": "sh", b"ruby": "rb", b"python": "py"}[shebang[1]] if shebang else ""


def project_files() -> list[Path]:
    command = ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"]
    names = subprocess.run(command, check=True, capture_output=True, text=True).stdout
    return [Path(name) for name in names.split("\0") if Path(name).is_file()]


def run(checker: Checker, files: list[str]) -> list[Finding]:
    done = subprocess.run([*checker.command.split(), *files], check=False, capture_output=True, text=True)
    findings = []
    for line in done.stdout.replace(f"{Path.cwd()}/", "").splitlines():
        if found := re.match(checker.pattern, line):
            rule = checker.name if checker.checks_types else f"{checker.name}:{found['rule']}"
            findings.append(Finding(found["file"], rule, line))
    if done.returncode != 0 and not findings:
        sys.exit(f"{checker.name} failed with status {done.returncode}:\n{done.stdout}{done.stderr}")
    return findings


def read_baseline() -> dict[tuple[str, str], float]:
    """The allowed number by file and rule; `any` is for files that a type checker leaves out."""
    rows = (line.split() for line in BASELINE.read_text().splitlines())
    return {(file, rule): float(count.replace("any", "inf")) for file, rule, count in rows}


def lower_baseline(allowed: dict[tuple[str, str], float], counts: Counter[tuple[str, str]]) -> None:
    rows = (
        f"{file} {rule} {'any' if limit == float('inf') else min(int(limit), counts[file, rule])}\n"
        for (file, rule), limit in sorted(allowed.items())
        if counts[file, rule]
    )
    BASELINE.write_text("".join(rows))


def main() -> int:
    languages = {str(file): language_of(file) for file in project_files()}
    findings: list[Finding] = []
    for checker in CHECKERS:
        files = [file for file, language in languages.items() if language == checker.language]
        findings += run(checker, files)
        print(f"{checker.name}: {len(files)} files")
    counts = Counter((each.file, each.rule) for each in findings)
    allowed = read_baseline()
    if sys.argv[1:] == ["--baseline"]:
        lower_baseline(allowed, counts)
    excess = sorted(key for key, count in counts.items() if count > allowed.get(key, 0))
    for key in excess:
        print(f"\n{key[0]}: {counts[key]} of {key[1]}, allowed are {allowed.get(key, 0):.0f}")
        print(*(each.line for each in findings if (each.file, each.rule) == key), sep="\n")
    return 1 if excess else 0


if __name__ == "__main__":
    sys.exit(main())
