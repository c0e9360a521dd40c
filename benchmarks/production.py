"""Compares the cost of `analyze` on the archives of large clusters with that of unpacking them.

    python benchmarks/production.py ARCHIVE... [--against OTHER/bin/pveforensics] [--rounds 3]

The programs run alternately. Give archives that differ only in their number of guests to see how the cost grows.
"""

import argparse
import shlex
import sys
import tempfile
from pathlib import Path

from scan import compare, measure

OWN = [sys.executable, "-m", "pveforensics"]
DEMO = Path(__file__).parents[1] / "demo" / "demo-cluster.tgz"


def analyze(program: list[str], archive: Path, reports: str) -> list[str]:
    """Return the command that writes all three reports to the directory `reports`."""
    outputs = [f"--output={reports}/r.html", f"--json={reports}/r.json", f"--markdown={reports}/r.md"]
    return [*program, "analyze", str(archive), "--jobs=1", *outputs]


def main() -> None:
    """Print the costs of each archive."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("archives", type=Path, nargs="+")
    parser.add_argument("--against", type=shlex.split, help="also measure the command of another installation")
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    programs = {"analyze": OWN, "other": options.against} if options.against else {"analyze": OWN}
    with tempfile.TemporaryDirectory() as reports:
        for program in programs.values():
            measure(analyze(program, DEMO, reports))  # The first run compiles the rules.
        for archive in options.archives:
            print(archive)
            commands = {name: analyze(program, archive, reports) for name, program in programs.items()}
            commands["tar"] = ["sh", "-c", 'tar xzOf "$0" | wc -l', str(archive)]
            compare(commands, "tar", options.rounds)


if __name__ == "__main__":
    main()
