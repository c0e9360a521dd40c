"""Compares the CPU time and the memory of this installation with that of another one, on the inputs of the other scripts.

    python benchmarks/releases.py OTHER/bin/python [--only INPUT ...] [--cache DIRECTORY]

Both run at the same time on one core, so that other load affects them alike. It needs systemd-journal-remote.
"""

import argparse
import ctypes
import os
import subprocess
import sys
import tempfile
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor
from functools import partial
from pathlib import Path

import fleet
import metrics
from bundles import CASES, files_of
from node_archives import Cluster, cached_bundle
from production import DEMO
from scan import EXIT_CODES_WITH_RESULT

HERE = Path(__file__).resolve().parent
PROGRAM = ("-m", "pveforensics")
OUTPUTS = ("-q", "-o", "report.html", "--json", "report.json")
ANALYZE = (*PROGRAM, "analyze", *OUTPUTS)
LEAST_TOTAL_S = 15
"""A short run is repeated until it has taken this long."""

_PR_SET_CHILD_SUBREAPER = 36

Arguments = list[str | Path]


def generated(folder: Path, script: str, *options: str) -> Path:
    """Return a directory that a script has filled. The directory is its last argument."""
    if not folder.exists():
        subprocess.run([sys.executable, HERE / script, *options, folder], check=True, stdout=subprocess.DEVNULL)
    return folder


def bundle_run(name: str, cache: Path) -> Arguments:
    """Return the arguments for a case of `bundles.py`."""
    case = CASES[name]
    command = (*PROGRAM, "timeline", "--all", "-o", "all.parquet") if case.is_timeline else ANALYZE
    return [*command, *files_of(cached_bundle(case.cluster, cache), case.form)]


def activity_run(cache: Path, *options: str) -> Arguments:
    """Return the arguments for the cluster of `activity.py`."""
    return [*ANALYZE, *options, cached_bundle(Cluster(nodes=3, days=7, activity=10), cache) / "cluster"]


def fleet_run(cache: Path) -> Arguments:
    """Return the arguments for 100 bundles of `fleet.py`."""
    folder = cache / "fleet"
    if not folder.exists():
        fleet.write_bundles(folder, 100)
    return [*PROGRAM, "fleet", "-q", "-o", "fleet", folder]


RUNS: dict[str, Callable[[Path], Arguments]] = {
    "demo": lambda _: [*ANALYZE, DEMO],
    "lab-cluster": lambda _: [*ANALYZE, HERE / "lab-cluster.tgz"],
    **{name: partial(bundle_run, name) for name in CASES},
    "noisy-syslog": lambda cache: [*ANALYZE, generated(cache / "noisy", "noisy_syslog.py", "--megabytes", "256")],
    "mass-fence": lambda cache: [*ANALYZE, generated(cache / "mass-fence", "mass_fence.py") / "cluster"],
    "activity": activity_run,
    "activity-redacted": lambda cache: activity_run(cache, "--redact"),
    "metrics": lambda cache: [*ANALYZE, metrics.with_metrics(cached_bundle(metrics.CLUSTER, cache) / "archives", "9")],
    "whatif": lambda cache: [*PROGRAM, "whatif", *OUTPUTS, generated(cache / "whatif", "whatif.py", "--write")],
    "fleet": fleet_run,
    "serve": lambda _: [HERE / "serve.py", "--rounds", "2", "--megabytes", "100"],
}


def measure(python: str, arguments: Arguments) -> tuple[float, int]:
    """Return the CPU seconds of all processes of a run, and the peak memory of the largest in MB."""
    os.sched_setaffinity(0, {min(os.sched_getaffinity(0))})
    # The workers of a fork server outlive their parent. Adopting them lets their time count.
    ctypes.CDLL(None).prctl(_PR_SET_CHILD_SUBREAPER, 1)
    with tempfile.TemporaryDirectory() as folder:
        process = subprocess.Popen([python, *arguments], cwd=folder, stdout=subprocess.DEVNULL)
        usages = []
        while True:
            try:
                pid, status, usage = os.wait4(-1, 0)
            except ChildProcessError:
                break
            usages.append(usage)
            if pid == process.pid:
                process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode not in EXIT_CODES_WITH_RESULT:
        raise subprocess.CalledProcessError(process.returncode, process.args)
    return sum(usage.ru_utime + usage.ru_stime for usage in usages), max(usage.ru_maxrss for usage in usages) >> 10


def compare(name: str, arguments: Arguments, other: str) -> None:
    """Print the row of one input."""
    own_s = other_s = rounds = 0
    while own_s < LEAST_TOTAL_S:
        with ProcessPoolExecutor(2) as pool:
            own_run, other_run = pool.map(measure, (sys.executable, other), (arguments, arguments))
        own_s += own_run[0]
        other_s += other_run[0]
        rounds += 1
    time = f"{own_s / rounds:.1f} s | {own_s / other_s:.2f}"
    memory = f"{own_run[1]} MB | {own_run[1] / other_run[1]:.2f}"
    print(f"| `{name}` | {time} | {memory} |", flush=True)


def main() -> None:
    """Generate the missing inputs, and print the table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("other", type=Path, help="the interpreter of the other installation")
    parser.add_argument("--only", nargs="+", choices=RUNS, default=list(RUNS), metavar="INPUT", help=", ".join(RUNS))
    parser.add_argument("--cache", type=Path, default=Path(tempfile.gettempdir(), "pveforensics-benchmarks"))
    options = parser.parse_args()
    print("| Input | CPU time | Relative | Memory | Relative |\n|---|---:|---:|---:|---:|")
    for name in options.only:
        # A command inherits the peak memory of the process that starts it, so another one generates the input.
        with ProcessPoolExecutor(1) as pool:
            arguments = pool.submit(prepare, name, options.cache.absolute()).result()
        compare(name, arguments, str(options.other.absolute()))


def prepare(name: str, cache: Path) -> Arguments:
    """Return the arguments of a run, and generate its input unless it is cached."""
    return RUNS[name](cache)


if __name__ == "__main__":
    main()
