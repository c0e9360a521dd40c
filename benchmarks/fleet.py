"""Compares `pveforensics fleet` with one `analyze` after another, and measures its cost per bundle at two sizes.

    python benchmarks/fleet.py [--sizes 200 2000] [--sample 20] [--jobs 2]

The script generates small bundles. Each cluster sends four of them, a month apart, and every second one has a fence.
"""

import argparse
import hashlib
import os
import subprocess
import sys
import tempfile
import time
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path

import msgspec
import psutil

sys.path.append(str(Path(__file__).resolve().parents[1] / "tests/fixtures"))

from cluster_story import Story, tarball

PROGRAM = (sys.executable, "-m", "pveforensics")
NODES = ("pve1", "pve2", "pve3")
BEGIN = datetime(2026, 1, 1, tzinfo=UTC)
BUNDLES_PER_CLUSTER = 4
LOG_S = 12 * 3600
POLL_S = 0.1
MB = 2**20


class RunCost(msgspec.Struct, frozen=True):
    """The elapsed time of a command, and the peak resident memory of its main process and of its largest worker."""

    seconds: float
    main_mb: float
    worker_mb: float


def make_bundle(number: int) -> bytes:
    """Return an archive with twelve hours of logs from three nodes. No two numbers give the same archive."""
    cluster, month = divmod(number, BUNDLES_PER_CLUSTER)
    story = Story(*NODES, begin=(BEGIN + timedelta(days=30 * month, minutes=cluster)).isoformat())
    story.start_all(ha=NODES, master="pve1")
    cut = LOG_S - 3600
    story.quiet(60, cut)
    if number % 2:
        formed = story.lose((("pve1", "pve2"), ("pve3",)), cut, quorate=("pve1", "pve2"))
        story.expire("pve3", formed, cut - 4)
        story.fence_seen("pve1", "pve3", formed, cut, guest="vm:100", target="pve1")
        story.rejoin("pve3", cut + 170, dirty=True)
    story.quiet(cut + 600, LOG_S)
    for node in NODES:
        story.files[f"{node}/etc/machine-id"] = hashlib.md5(f"{cluster} {node}".encode()).hexdigest() + "\n"
    return tarball(story.tree())


def write_bundles(folder: Path, count: int) -> list[Path]:
    """Write the bundles into one directory per customer, and return their paths."""
    paths = [folder / f"customer{number // BUNDLES_PER_CLUSTER}" / f"{number}.tgz" for number in range(count)]
    for number, path in enumerate(paths):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(make_bundle(number))
    return paths


def time_analyze(bundles: list[Path], outputs: Path) -> float:
    """Return the mean elapsed time of `analyze`, started once for each bundle."""
    began = time.perf_counter()
    for bundle in bundles:
        files = ("-o", outputs / "report.html", "--json", outputs / "report.json")
        subprocess.run([*PROGRAM, "analyze", "-q", *files, bundle], check=True, stdout=subprocess.DEVNULL)
    return (time.perf_counter() - began) / len(bundles)


def measure_fleet(bundles: Path, output: Path, jobs: int) -> RunCost:
    """Run `fleet` and sample its memory. `wait4` would miss the workers, which are children of a fork server."""
    began = time.perf_counter()
    command = [*PROGRAM, "fleet", "-q", "--jobs", str(jobs), "-o", str(output), str(bundles)]
    process = psutil.Popen(command, stdout=subprocess.DEVNULL)
    main_bytes = worker_bytes = 0
    while process.poll() is None:
        with suppress(psutil.NoSuchProcess):
            main_bytes = max(main_bytes, process.memory_info().rss)
            for worker in process.children(recursive=True):
                worker_bytes = max(worker_bytes, worker.memory_info().rss)
        time.sleep(POLL_S)
    if process.returncode:
        sys.exit(f"`fleet` ended with exit code {process.returncode}")
    return RunCost(time.perf_counter() - began, main_bytes / MB, worker_bytes / MB)


def require_all_analyzed(output: Path, count: int) -> None:
    """Stop unless each bundle has its JSON report, so that a run that skips bundles is not measured as a fast one."""
    reports = len(list(output.glob("cases/*/*.json.gz")))
    if reports != count:
        sys.exit(f"`fleet` wrote {reports} JSON reports for {count} bundles")


def parse_options() -> argparse.Namespace:
    """Return the command-line options."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--sizes", type=int, nargs=2, default=(200, 2000), metavar=("SMALL", "LARGE"))
    parser.add_argument("--sample", type=int, default=20, help="the number of bundles that `analyze` is timed on")
    parser.add_argument("--jobs", type=int, default=min(2, os.cpu_count() or 1))
    return parser.parse_args()


def main() -> None:
    """Generate the bundles, run both commands, and print the table."""
    options = parse_options()
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        sample = write_bundles(folder / "sample", options.sample)
        time_analyze(sample[:1], folder)  # The first run compiles the rules.
        analyze_s = time_analyze(sample, folder)
        print(f"`analyze`: {analyze_s:.2f} s per bundle, on {len(sample)} bundles\n")
        print("| Bundles | Time per bundle | Speedup over `analyze` | Main process | Largest worker | Second run |")
        print("|---:|---:|---:|---:|---:|---:|")
        costs = []
        for count in options.sizes:
            bundles, output = folder / f"bundles{count}", folder / f"fleet{count}"
            write_bundles(bundles, count)
            cost = measure_fleet(bundles, output, options.jobs)
            require_all_analyzed(output, count)
            repeated = measure_fleet(bundles, output, options.jobs)
            bundle_s = cost.seconds / count
            print(
                f"| {count:,} | {bundle_s:.3f} s | {analyze_s / bundle_s:.1f} | {cost.main_mb:.0f} MB "
                f"| {cost.worker_mb:.0f} MB | {repeated.seconds:.1f} s |",
                flush=True,
            )
            costs.append(msgspec.structs.replace(cost, seconds=bundle_s))
    small, large = costs
    print(
        f"| Ratio | {large.seconds / small.seconds:.2f} | | {large.main_mb / small.main_mb:.2f} "
        f"| {large.worker_mb / small.worker_mb:.2f} | |"
    )


if __name__ == "__main__":
    main()
