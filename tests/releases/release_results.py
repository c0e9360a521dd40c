"""Runs one version of pveforensics on many inputs, and counts the results that users' programs can rely on.

`compare_release.py` starts this script once for each version. It uses only the command line, which all of them share.
"""

import gc
import json
import sys
import tempfile
from collections import Counter
from pathlib import Path

_COUNTED_TABLES = ("impact", "downtimes", "changes", "requirements")
_KEYED_BY_ID = "evidence"


def filled_keys(value, path=""):
    """Yield the path of each key that has a value in a JSON report. Zero is a value, but false is the usual default."""
    if path and value is not False and value not in (None, "", [], {}):
        yield path
    if isinstance(value, dict):
        for key, item in value.items():
            if key != "fields":
                yield from filled_keys(item, f"{path}[]" if path == _KEYED_BY_ID else f"{path}.{key}".lstrip("."))
    elif isinstance(value, list):
        for item in value:
            yield from filled_keys(item, f"{path}[]")


def _with_fields(name, fields):
    yield name
    yield from (f"{name} with {field}" for field, value in fields.items() if value)


def count_results(report):
    """Return how often a JSON report has each result. Keys, states and events only have to be present."""
    present = {f"key {path}" for path in filled_keys(report)}
    for interval in report["intervals"]:
        kind = interval["subject"].partition(":")[0]
        present.update(_with_fields(f"state {kind}.{interval['state']}", interval.get("fields", {})))
    for event in report["events"]:
        present.update(_with_fields(f"event {event['kind']}", event.get("fields", {})))
    for finding in report["findings"]:
        present.add(f"finding {finding['rule']} rated {finding['criticality']}")
        present.update(f"finding {finding['rule']} about {name}" for name in (*finding["nodes"], *finding["guests"]))
    results = Counter(present)
    results.update(f"finding {finding['rule']}" for finding in report["findings"])
    results.update({f"rows of {table}": len(report.get(table, ())) for table in _COUNTED_TABLES})
    return results


def observe(arguments):
    """Run one command, and return its results."""
    from command_line import run

    with tempfile.TemporaryDirectory() as folder:
        done = run(*arguments, cwd=folder)
        report = Path(folder, "report.json")
        if not report.exists():
            results = {"rows": len(done.stdout.splitlines())}
        elif "--accept" in arguments:
            findings = json.loads(report.read_bytes())["findings"]
            results = {"accepted findings": sum(bool(finding["accepted"]) for finding in findings)}
        else:
            results = count_results(json.loads(report.read_bytes()))
    return {"exit": done.returncode, "error": done.stderr.strip(), "results": results}


def main():
    """Read the arguments of each run by the path for its results from standard input."""
    gc.set_threshold(1_000_000)
    for path, arguments in json.load(sys.stdin).items():
        Path(path).write_text(json.dumps(observe(arguments)))


if __name__ == "__main__":
    main()
