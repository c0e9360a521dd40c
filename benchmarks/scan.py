"""Measures the CPU time of `pveforensics analyze` on long syslog files, next to other programs that read them.

    python benchmarks/scan.py [--rounds 5] [--noisy | --findings | FOLDER-WITH-GZ-FILES]

The programs run alternately, because the speed of most machines changes while they are measured.
"""

from __future__ import annotations

import argparse
import json
import os
import shutil
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

from generate import HABITS

OTHERS = {
    "zcat": ["zcat"],
    "rg -z": ["rg", "-z", "-c", "-e", "quorum|watchdog|fence|Retransmit List|link: 0 is down"],
    "lnav": ["lnav", "-n", "-c", ":filter-in watchdog"],
}
ANALYZE = (sys.executable, "-m", "pveforensics", "analyze", "-q")
EXIT_CODES_WITH_RESULT = (0, 1, 4)
"""A search exits with 1 if it finds nothing, and `analyze` with 4 if it reaches a limit."""


def measure(command: list[str]) -> tuple[float, int]:
    """Return the CPU seconds of a process and its workers, and the peak memory of the largest of them in MB."""
    process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    _, status, usage = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode not in EXIT_CODES_WITH_RESULT:
        sys.exit(f"Exit code {process.returncode}: {' '.join(command)}")
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss >> 10


def analyze(folder: Path, reports: Path) -> list[str]:
    """Return the command that writes the HTML report and the JSON report to the directory `reports`."""
    return [*ANALYZE, "-o", str(reports / "report.html"), "--json", str(reports / "report.json"), str(folder)]


def compare(commands: dict[str, list[str]], baseline: str, rounds: int) -> None:
    """Print the median CPU time of each command relative to the baseline, and its peak memory."""
    results = [{name: measure(command) for name, command in commands.items()} for _ in range(rounds)]
    for name in commands:
        ratio = statistics.median(result[name][0] / result[baseline][0] for result in results)
        seconds = statistics.median(result[name][0] for result in results)
        print(f"{name:10} {ratio:5.2f} x {baseline}, {seconds:.1f} s, {max(result[name][1] for result in results)} MB")


def generate(folder: Path, megabytes: int, *options: str) -> None:
    """Write logs in a separate process, because the measured commands inherit the peak memory of this one."""
    script = Path(__file__).with_name("generate.py")
    subprocess.run([sys.executable, script, folder, "--megabytes", str(megabytes), *options], check=True)


def compare_programs(folder: Path, reports: Path, rounds: int) -> None:
    """Measure the .gz files in a folder with each program that is installed."""
    files = sorted(map(str, folder.rglob("*.gz")))
    others = {name: [*command, *files] for name, command in OTHERS.items() if shutil.which(command[0])}
    compare({"analyze": analyze(folder, reports), **others}, "zcat", rounds)


def compare_on_many_findings(scratch: Path, megabytes: int, rounds: int) -> None:
    """Measure logs with errors of all kinds, on which the stages after reading take much of the time."""
    generate(scratch / "logs", megabytes, "--nodes", "4", "--every", "2000", "--all-errors")
    compare_programs(scratch / "logs", scratch, rounds)
    report = json.loads((scratch / "report.json").read_bytes())
    print(f"{len(report['findings']):,} findings in {len(report['incidents']):,} incidents")


def compare_on_noisy_logs(scratch: Path, megabytes: int, rounds: int) -> None:
    """Measure the logs on which releases are compared."""
    script = Path(__file__).with_name("noisy_syslog.py")
    subprocess.run([sys.executable, script, scratch / "logs", "--megabytes", str(megabytes)], check=True)
    compare_programs(scratch / "logs", scratch, rounds)


def compare_habits(scratch: Path, megabytes: int, rounds: int) -> None:
    """Measure each logging pattern relative to a quiet log."""
    for habit in HABITS:
        generate(scratch / habit, megabytes, "--nodes", "2", "--files", "2", "--every", "20000", "--habit", habit)
    compare({habit: analyze(scratch / habit, scratch) for habit in HABITS}, "quiet", rounds)


def main() -> None:
    """Measure a folder, a log with thousands of findings, or a log for each logging pattern."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    source = parser.add_mutually_exclusive_group()
    source.add_argument("folder", type=Path, nargs="?")
    source.add_argument("--noisy", action="store_true", help="generate the logs of noisy_syslog.py")
    source.add_argument("--findings", action="store_true", help="generate logs with thousands of findings")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument(
        "--megabytes", type=int, help="the size of generated logs (default: 256, or 1024 with --noisy or --findings)"
    )
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as scratch:
        if options.folder:
            compare_programs(options.folder, Path(scratch), options.rounds)
        elif options.noisy:
            compare_on_noisy_logs(Path(scratch), options.megabytes or 1024, options.rounds)
        elif options.findings:
            compare_on_many_findings(Path(scratch), options.megabytes or 1024, options.rounds)
        else:
            compare_habits(Path(scratch), options.megabytes or 256, options.rounds)


if __name__ == "__main__":
    main()
