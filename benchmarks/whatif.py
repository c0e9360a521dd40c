"""Compares the CPU time of `pveforensics whatif` with that of `analyze` on a large generated cluster.

    python benchmarks/whatif.py [--rounds 5] [--nodes 32] [--guests 2000]
    python benchmarks/whatif.py --write FOLDER

The commands run alternately, because the speed of most machines changes during a measurement.
"""

import argparse
import json
import shlex
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

from large_cluster import write_cluster
from scan import measure

EXIT_PARTIAL = 4


def command_line(command: str, bundle: Path, outputs: Path) -> list[str]:
    """Return the command line that writes the page and the JSON document into `outputs`."""
    files = ["-o", str(outputs / f"{command}.html"), "--json", str(outputs / f"{command}.json")]
    return [sys.executable, "-m", "pveforensics", command, "-q", *files, str(bundle)]


def compare_commands(bundle: Path, outputs: Path, rounds: int) -> None:
    """Print the median CPU time and the peak memory of both commands, and the ratio of their CPU times."""
    commands = {name: command_line(name, bundle, outputs) for name in ("analyze", "whatif")}
    # The first run compiles the rules, and proves that a command that fails early is not measured as a fast one.
    for command in commands.values():
        code = subprocess.run(command, check=False, stdout=subprocess.DEVNULL).returncode
        if code not in (0, EXIT_PARTIAL):  # At this size, `analyze` shortens its placement table.
            sys.exit(f"{shlex.join(command)} ended with exit code {code}")
    scenarios = json.loads((outputs / "whatif.json").read_bytes())["scenarios"]
    with_fixes = sum(bool(scenario["fixes"]) for scenario in scenarios)
    sys.stdout.write(f"{len(scenarios)} single failures, {with_fixes} with fixes\n")

    seconds: dict[str, list[float]] = {name: [] for name in commands}
    megabytes = dict.fromkeys(commands, 0)
    for _ in range(rounds):
        for name, command in commands.items():
            cpu_time, memory = measure(command)
            seconds[name].append(cpu_time)
            megabytes[name] = max(megabytes[name], memory)
    for name in commands:
        sys.stdout.write(f"{name:8} {statistics.median(seconds[name]):6.2f} s, {megabytes[name]} MB\n")
    ratios = [whatif / analyze for whatif, analyze in zip(seconds["whatif"], seconds["analyze"], strict=True)]
    sys.stdout.write(f"ratio    {statistics.median(ratios):6.2f} ({min(ratios):.2f} to {max(ratios):.2f})\n")


def main() -> None:
    """Generate the cluster, and either measure it or keep it."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--nodes", type=int, default=32, choices=range(4, 201), metavar="4..200")
    parser.add_argument("--guests", type=int, default=2000)
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--write", type=Path, metavar="FOLDER", help="write the bundle there and measure nothing")
    options = parser.parse_args()
    if options.write:
        write_cluster(options.write, options.nodes, options.guests)
        return
    with tempfile.TemporaryDirectory() as folder:
        bundle = Path(folder, "bundle")
        write_cluster(bundle, options.nodes, options.guests)
        compare_commands(bundle, Path(folder), options.rounds)


if __name__ == "__main__":
    main()
