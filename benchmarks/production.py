"""Compares the cost of `analyze` on large clusters with that of another installation, such as the previous release.

    python benchmarks/production.py --against OTHER/bin/pveforensics BUNDLE... [--rounds 3]

The two programs run alternately. Give bundles that differ only in their number of guests to see how the cost grows.
"""

import argparse
import shlex
import statistics
import sys
import tempfile
from pathlib import Path

from scan import measure

OWN = [sys.executable, "-m", "pveforensics"]
DEMO = Path(__file__).parents[1] / "demo" / "demo-cluster.tgz"


def analyze(program: list[str], bundle: Path) -> tuple[float, int]:
    """Return the CPU seconds and the peak memory in MB of one analysis with all three outputs."""
    with tempfile.TemporaryDirectory() as reports:
        outputs = [f"--output={reports}/r.html", f"--json={reports}/r.json", f"--markdown={reports}/r.md"]
        return measure([*program, "analyze", str(bundle), "--jobs=1", *outputs])


def main() -> None:
    """Print the costs of each bundle."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("bundles", type=Path, nargs="+")
    parser.add_argument("--against", type=shlex.split, required=True, help="the command of the other installation")
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    for program in (OWN, options.against):
        analyze(program, DEMO)  # The first run compiles the rules.
    seconds = []
    for bundle in options.bundles:
        pairs = [(analyze(OWN, bundle), analyze(options.against, bundle)) for _ in range(options.rounds)]
        cpu_ratio = statistics.median(own_s / other_s for (own_s, _), (other_s, _) in pairs)
        memory_ratio = statistics.median(own_mb / other_mb for (_, own_mb), (_, other_mb) in pairs)
        seconds.append(statistics.median(own_s for (own_s, _), _ in pairs))
        print(f"{bundle}: {seconds[-1]:.1f} s, {seconds[-1] / seconds[0]:.1f} x the first bundle")
        print(f"  {cpu_ratio:.2f} x the CPU time and {memory_ratio:.2f} x the memory of the other installation")


if __name__ == "__main__":
    main()
