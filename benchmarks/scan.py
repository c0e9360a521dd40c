"""How much processor time `pveforensics analyze` takes for long logs, beside other programs that read them.

    python benchmarks/scan.py [--rounds 5] [FOLDER-WITH-GZ-FILES]

Whole processes run in turn, since the speed of most machines changes while they are measured.
"""

from __future__ import annotations

import argparse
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


def measure(command: list[str]) -> tuple[float, int]:
    """Seconds of processor time of a process with its workers, and the most memory that one of them had, in MB."""
    process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    _, _, usage = os.wait4(process.pid, 0)
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss >> 10


def analyze(folder: Path) -> list[str]:
    """Our command, with the report and the case document as people have them written."""
    return [sys.executable, "-m", "pveforensics", "analyze", "-q", "-o", os.devnull, "--json", "-", str(folder)]


def compare(commands: dict[str, list[str]], beside: str, rounds: int) -> None:
    """Print the medians of each command's processor time, in shares of one of them."""
    found = [{name: measure(command) for name, command in commands.items()} for _ in range(rounds)]
    for name in commands:
        share = statistics.median(each[name][0] / each[beside][0] for each in found)
        sys.stdout.write(f"{name:10} {share:5.2f} x {beside}, {max(each[name][1] for each in found)} MB\n")


def main() -> None:
    """Measure a folder, or logs of each habit."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path, nargs="?")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--megabytes", type=int, default=256)
    options = parser.parse_args()
    if options.folder:
        files = sorted(map(str, options.folder.rglob("*.gz")))
        others = {name: [*command, *files] for name, command in OTHERS.items() if shutil.which(command[0])}
        compare({"analyze": analyze(options.folder), **others}, "zcat", options.rounds)
        return
    with tempfile.TemporaryDirectory() as name:
        for habit in HABITS:
            # in a process of its own: what is measured would inherit the memory of this one
            size = ["--megabytes", str(options.megabytes), "--nodes", "2", "--files", "2", "--every", "20000"]
            subprocess.run(
                [sys.executable, Path(__file__).with_name("generate.py"), Path(name, habit), *size, "--habit", habit],
                check=True,
            )
        compare({habit: analyze(Path(name, habit)) for habit in HABITS}, "quiet", options.rounds)


if __name__ == "__main__":
    main()
