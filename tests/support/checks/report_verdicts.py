"""The verdicts on the golden reports. `make golden` runs this module to count the known faults and list stale verdicts.

A golden file shows only that a page has not changed. Its verdict says whether an administrator would send it, and has
the hash of the text that was judged. `tests/golden/README.md` has the method.
"""

import csv
import hashlib
import re
from pathlib import Path
from typing import NamedTuple

FOLDER = Path(__file__).parents[2] / "golden"
_FILE_NAME = re.compile(r"test_report(?P<ticket>_with_ticket)?\[(?P<name>.+)\]\.txt")


class Verdict(NamedTuple):
    report: str
    judged: str
    false_statement: str = "no"
    reason: str = ""


def known_faults(folder=FOLDER):
    return _read_verdicts(folder / "known-faults.tsv")


def sendable(folder=FOLDER):
    return _read_verdicts(folder / "sendable.tsv")


def _read_verdicts(path):
    with path.open(encoding="utf-8", newline="") as file:
        return [Verdict(**row) for row in csv.DictReader(file, delimiter="\t", quoting=csv.QUOTE_NONE)]


def hash_reports(folder=FOLDER):
    """Return the hash of each golden report, under a name such as `storage.nas-dies` or `ticket.nic-disconnected`."""
    hashes = {}
    for path in sorted(folder.glob("__snapshots__/test_reports/test_report*.txt")):
        parts = _FILE_NAME.fullmatch(path.name)
        name = f"ticket.{parts['name']}" if parts["ticket"] else parts["name"]
        hashes[name] = hashlib.sha256(path.read_bytes()).hexdigest()[:8]
    return hashes


def describe_verdicts(folder=FOLDER):
    """Yield a line for each report that needs a new verdict, and then the number of known faults."""
    hashes, faults, approved = hash_reports(folder), known_faults(folder), sendable(folder)
    verdicts = {verdict.report: verdict for verdict in (*faults, *approved)}
    for name, current in hashes.items():
        verdict = verdicts.get(name)
        if verdict is None:
            yield f"{name} ({current}) is new. Judge it before you add it."
        elif verdict.judged != current and verdict.reason:
            yield f"{name} ({current}) has changed. Check its known fault: {verdict.reason}"
        elif verdict.judged != current:
            yield f"{name} ({current}) has changed. Check that it can still be sent."
    false_count = sum(fault.false_statement == "yes" for fault in faults)
    yield f"Known faults: {len(faults)} of {len(hashes)} reports cannot be sent, {false_count} with a false statement."


if __name__ == "__main__":
    print(*describe_verdicts(), sep="\n")
