"""Prints how the findings, lead, statuses and downtimes of our recordings differ from those of an earlier commit.

It judges nothing. Commits are unpacked in build/releases/.
"""

import argparse
import json
import os
import re
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
RECORDINGS = ROOT / "tests/fixtures/recordings"
RELEASES = ROOT / "build/releases"


def git(*arguments):
    return subprocess.run(["git", *arguments], cwd=ROOT, stdout=subprocess.PIPE, check=True).stdout


def install(revision):
    """Return a directory with the program of a commit. It runs with the libraries of this interpreter."""
    commit = git("rev-parse", "--verify", f"{revision}^{{commit}}").decode().strip()
    folder = RELEASES / commit
    if not folder.exists():
        unfinished = folder.with_suffix(".partial")
        unfinished.mkdir(parents=True, exist_ok=True)
        archive = git("archive", commit, "pveforensics", "rules", "reports", "pyproject.toml")
        subprocess.run(["tar", "-x"], input=archive, cwd=unfinished, check=True)
        unfinished.rename(folder)
    return folder


def list_bundles(batches):
    """Yield the name and the path of each recording. `batches` are directories with further episodes."""
    own = [*HERE.glob("samples/*"), *RECORDINGS.rglob("*.tgz"), *RECORDINGS.rglob("*.tar.xz"), *ROOT.glob("demo/*.tgz")]
    paths = {bundle.relative_to(ROOT): bundle for bundle in own}
    for batch in map(Path.resolve, batches):
        paths.update({bundle.relative_to(batch.parent): bundle for bundle in batch.rglob("*.tgz")})
    for path, bundle in sorted(paths.items()):
        yield re.sub(r"^tests/\w+/(?:recordings/)?|(?:/cluster)?\.t.*", "", path.as_posix()), bundle


def run_version(program, bundles):
    """Return the results of each bundle, from one process."""
    environment = os.environ | {"PYTHONPATH": f"{program}{os.pathsep}{HERE.parent}"}
    command = [sys.executable, "-P", HERE / "release_results.py", *bundles]
    return json.loads(subprocess.run(command, env=environment, stdout=subprocess.PIPE, check=True).stdout)


def describe_differences(old, new):
    """Yield a line for each result that differs. A bundle that fails in both versions is no agreement."""
    for name in sorted(old.keys() | new.keys()):
        if old.get(name) != new.get(name) or name == "error":
            yield f"{name}: {old.get(name, 'none')} -> {new.get(name, 'none')}"


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("old", help="the commit or tag of the earlier release")
    parser.add_argument("new", nargs="?", help="a commit to compare instead of the working tree")
    parser.add_argument("--only", default="", metavar="REGEX", help="select recordings by name, such as storage/")
    parser.add_argument("--batches", nargs="*", type=Path, default=[], help="directories with further episodes")
    options = parser.parse_args()
    programs = (install(options.old), install(options.new) if options.new else ROOT)
    bundles = {name: path for name, path in list_bundles(options.batches) if re.search(options.only, name)}
    if not bundles:
        parser.error(f"no recording matches {options.only}")
    with ThreadPoolExecutor() as pool:
        older, newer = pool.map(lambda program: run_version(program, bundles.values()), programs)
    differing = 0
    for name, old, new in zip(bundles, older, newer, strict=True):
        if lines := list(describe_differences(old, new)):
            print(name, *lines, sep="\n  ")
            differing += 1
    print(f"{differing} of {len(bundles)} recordings differ.")


if __name__ == "__main__":
    main()
