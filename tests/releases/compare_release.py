"""Lists the results that an earlier commit gives on our recordings and that the working tree lacks.

The exit code is 1 if `corrected.toml` does not explain one of them. Commits and their results are kept in build/releases/.
"""

import argparse
import hashlib
import json
import os
import re
import subprocess
import sys
import tempfile
import tomllib
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
RECORDINGS = ROOT / "tests/fixtures/recordings"
RELEASES = ROOT / "build/releases"
OBSERVER = HERE / "release_results.py"
PACK = HERE / "pack"

_ANALYZE = ("analyze", "-o", "report.html", "--json", "report.json")
_COMPLETED = (0, 1, 4)
_SAME_DOWNTIME_S = 5


def git(*arguments):
    return subprocess.run(["git", *arguments], cwd=ROOT, stdout=subprocess.PIPE, check=True).stdout


def install(revision):
    """Return a directory with the program of a commit. It runs with the libraries of this interpreter."""
    commit = git("rev-parse", "--verify", f"{revision}^{{commit}}").decode().strip()
    folder = RELEASES / commit
    if not folder.exists():
        unfinished = folder.with_suffix(".partial")
        (unfinished / "results").mkdir(parents=True, exist_ok=True)
        archive = git("archive", commit, "pveforensics", "rules", "reports", "pyproject.toml")
        subprocess.run(["tar", "-x"], input=archive, cwd=unfinished, check=True)
        unfinished.rename(folder)
    return folder


def write_accept_file(release):
    """Return a file that accepts every rule of a release, so that a finding that moves to a new rule is noticed."""
    rules = sorted(path.stem for path in release.glob("rules/findings/*/*.yaml"))
    file = release / "accepted.yaml"
    file.write_text("".join(f"- {{rule: {rule}, reason: It is known.}}\n" for rule in rules))
    return file


def list_bundles(batches):
    """Yield the name and the path of each recording. `batches` are directories with further episodes."""
    own = [*HERE.glob("samples/*"), *RECORDINGS.rglob("*.tgz"), *RECORDINGS.rglob("*.tar.xz"), *ROOT.glob("demo/*.tgz")]
    paths = {bundle.relative_to(ROOT): bundle for bundle in own}
    for batch in map(Path.resolve, batches):
        paths.update({bundle.relative_to(batch.parent): bundle for bundle in batch.rglob("*.tgz")})
    for path, bundle in sorted(paths.items()):
        yield re.sub(r"^tests/\w+/(?:recordings/)?|(?:/cluster)?\.t.*", "", path.as_posix()), bundle


def list_runs(bundles, accept_file):
    """Yield the name and the arguments of each run."""
    commands = {
        "report": [*_ANALYZE, "--rules", PACK, "--fail-on", "high"],
        "accept": [*_ANALYZE, "--accept", accept_file, "--fail-on", "low", "--no-logs"],
        "grep": ["timeline", "--all", "--grep", r"pump=stalled|COMMAND=\S+ \w|(?i:quorum|failed)"],
        "important": ["timeline", "--important", "--since", "-2h"],
    }
    for name, bundle in bundles.items():
        for run, command in commands.items():
            yield f"{name}/{run}", [*command, bundle, "--jobs", "1"]


def list_cut_runs(bundles, outcomes):
    """Yield further runs for each report of a fault. They begin the logs shortly before it, or end them during it."""
    for name, bundle in bundles.items():
        whole = outcomes.get(f"{name}/report", {})
        for moment, option in (("before", "--since"), ("during", "--until")):
            if time := whole.get(moment):
                yield f"{name}/report-{moment}", [*_ANALYZE, option, time, "--no-logs", bundle, "--jobs", "1"]


def _fingerprint(arguments):
    """Return a hash of everything but the program that decides the results of a run, in any checkout."""
    digest = hashlib.sha256(repr(arguments).replace(str(ROOT), "").encode())
    for path in (OBSERVER, *(argument for argument in arguments if isinstance(argument, Path))):
        for file in filter(Path.is_file, (path, *sorted(path.rglob("*")))):
            digest.update(file.read_bytes())
    return digest.hexdigest()


def run_version(program, runs):
    """Return the outcome of each run. One process makes all those whose results are not yet stored."""
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary) if program == ROOT else program / "results"
        files = {name: folder / _fingerprint(arguments) for name, arguments in runs.items()}
        missing = {str(file): runs[name] for name, file in files.items() if not file.exists()}
        environment = os.environ | {"PYTHONPATH": f"{program}{os.pathsep}{HERE.parent}"}
        request = json.dumps(missing, default=str)
        subprocess.run([sys.executable, "-P", OBSERVER], input=request, text=True, env=environment, check=True)
        return {name: json.loads(file.read_text()) for name, file in files.items()}


def run_versions(programs, runs):
    """Return the outcomes of each version. The versions run at the same time."""
    with ThreadPoolExecutor() as pool:
        return list(pool.map(lambda program: run_version(program, runs), programs))


def find_losses(old, new):
    """Yield what the older outcome of a run has and the newer one lacks. A run that failed has checked nothing."""
    for version, outcome in (("older", old), ("newer", new)):
        if outcome["exit"] not in _COMPLETED:
            yield f"the {version} version failed with exit code {outcome['exit']}: {outcome['error']}"
            return
    if old["exit"] != new["exit"]:
        yield f"exit code ({old['exit']} -> {new['exit']})"
    if old.get("severity") != new.get("severity"):
        yield f"highest severity ({old.get('severity')} -> {new.get('severity')})"
    yield from _changed_statuses(old.get("statuses", {}), new.get("statuses", {}))
    yield from _changed_downtimes(old.get("downtimes", {}), new.get("downtimes", {}))
    gone = old["results"].keys() - new["results"].keys()
    for result, count in sorted(old["results"].items()):
        is_part_of_loss = any(result[: separator.start()] in gone for separator in re.finditer(r"[ .\[]", result))
        remaining = new["results"].get(result, 0)
        if remaining < count and not is_part_of_loss:
            yield f"{result} ({count} -> {remaining})"


def _changed_statuses(old, new):
    for name in sorted(old.keys() & new.keys()):
        if old[name] != new[name]:
            yield f"status of {name} ({old[name]} -> {new[name]})"


def _changed_downtimes(old, new):
    """Yield each sum that differs. One that grew may be an outage that did not happen."""
    for name in sorted(old.keys() | new.keys()):
        before_s, after_s = old.get(name, 0), new.get(name, 0)
        if abs(after_s - before_s) > _SAME_DOWNTIME_S:
            yield f"{name} ({before_s:.0f} s -> {after_s:.0f} s)"


def print_losses(losses, corrections):
    """Print the losses below their explanations, and return the number of those that have none."""
    for correction in corrections:
        if explained := [loss for loss in losses if any(re.search(form, loss) for form in correction["results"])]:
            print(f"Corrected: {correction['why']}", *explained, sep="\n  ")
            losses = [loss for loss in losses if loss not in explained]
    print(f"Unexplained: {len(losses)}", *losses, sep="\n  ")
    return len(losses)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("old", help="the commit or tag of the earlier release")
    parser.add_argument("new", nargs="?", help="a commit to check instead of the working tree")
    parser.add_argument("--only", default="", metavar="REGEX", help="select runs by name, such as storage/.*/report")
    parser.add_argument("--batches", nargs="*", type=Path, default=[], help="directories with further episodes")
    options = parser.parse_args()
    older = install(options.old)
    newer = install(options.new) if options.new else ROOT
    bundles = dict(list_bundles(options.batches))
    all_runs = list_runs(bundles, write_accept_file(older))
    runs = {name: arguments for name, arguments in all_runs if re.search(options.only, name)}
    if not runs:
        parser.error(f"no run matches {options.only}")
    print(f"Comparing {len(runs)} runs.", flush=True)
    old, new = run_versions((older, newer), runs)
    cut_runs = dict(list_cut_runs(bundles, old))
    print(f"Comparing {len(cut_runs)} runs with --since or --until.", flush=True)
    old_cut, new_cut = run_versions((older, newer), cut_runs)
    old |= old_cut
    new |= new_cut
    losses = [f"{name}: {loss}" for name in sorted(old) for loss in find_losses(old[name], new[name])]
    by_commit = tomllib.loads((HERE / "corrected.toml").read_text())
    return 1 if print_losses(losses, by_commit.get(older.name[:8], ())) else 0


if __name__ == "__main__":
    sys.exit(main())
