"""Runs one version of pveforensics on many inputs, and counts the results that users' programs can rely on.

`compare_release.py` starts this script once for each version. It uses only the command line, which all of them share.
"""

import gc
import json
import sys
import tempfile
from collections import Counter
from datetime import datetime, timedelta
from pathlib import Path

_COUNTED_TABLES = ("impact", "downtimes", "changes", "requirements")
_LEAD_TIME = timedelta(minutes=10)
_KEYED_BY_ID = "evidence"
_SEVERITIES = ("info", "low", "medium", "high", "catastrophic")
_CUSTOM_RULES = {path.stem for path in Path(__file__).parent.glob("pack/findings/*/*.yaml")}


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


def highest_severity(report):
    """Return the severity that decides `--fail-on` without a custom pack, whose findings could hide a change."""
    findings = (finding for finding in report["findings"] if finding["rule"] not in _CUSTOM_RULES)
    return max((finding["criticality"] for finding in findings), key=_SEVERITIES.index, default=_SEVERITIES[0])


def sum_downtimes(report):
    """Return the seconds for which each guest was out, which people bill by. Planned stops have a sum of their own."""
    seconds = Counter()
    for row in report.get("downtimes", ()):
        kind = "planned" if row["planned"] else "unplanned"
        seconds[f"{kind} downtime of {row['guest']}"] += (row["duration_s"] or 0) - row.get("uptime_s", 0)
    return seconds


def list_statuses(report):
    """Return the status of the report, of each node and guest, and of each finding's incident.

    Incidents are joined and split between versions, so a finding stands for its incident.
    """
    statuses = {"the report": report["summary"]["status"]}
    statuses.update((node["name"], node["state"]) for node in report["at_end"]["nodes"])
    statuses.update((guest["guest"], guest["state"]) for guest in report["at_end"]["guests"])
    names = {
        finding["id"]: f"{finding['rule']} on {finding['subject']} at {finding['start']}"
        for finding in report["findings"]
    }
    for incident in report["summary"]["incidents"]:
        members = (key for role in incident["roles"] if role["role"] != "risk" for key in role["findings"])
        statuses.update((f"the incident with {names[key]}", incident["status"]) for key in members)
    return statuses


def times_to_cut(report):
    """Return a time before the leading incident, and its middle if the recording goes beyond its end."""
    leading = next((each for each in report["incidents"] if each["id"] == report["summary"]["incident"]), None)
    if leading is None or not leading["start"]:
        return {}
    start = datetime.fromisoformat(leading["start"])
    times = {"before": start - _LEAD_TIME}
    if leading["end"]:
        times["during"] = start + (datetime.fromisoformat(leading["end"]) - start) / 2 + timedelta(seconds=1)
    return {moment: time.isoformat(timespec="seconds") for moment, time in times.items()}


def _read_report(report, arguments):
    if "--accept" in arguments:
        return {"results": {"accepted findings": sum(bool(finding["accepted"]) for finding in report["findings"])}}
    verdicts = {"severity": highest_severity(report), "statuses": list_statuses(report)}
    if "--since" in arguments or "--until" in arguments:
        return verdicts | {"results": {}}
    return verdicts | times_to_cut(report) | {"results": count_results(report), "downtimes": sum_downtimes(report)}


def observe(arguments):
    """Run one command, and return its results."""
    from support.command_line import run

    with tempfile.TemporaryDirectory() as folder:
        done = run(*arguments, cwd=folder)
        report = Path(folder, "report.json")
        outcome = {"exit": done.returncode, "error": done.stderr.strip()}
        if not report.exists():
            return outcome | {"results": {"rows": len(done.stdout.splitlines())}}
        return outcome | _read_report(json.loads(report.read_bytes()), arguments)


def main():
    """Read the arguments of each run by the path for its results from standard input."""
    gc.set_threshold(1_000_000)
    for path, arguments in json.load(sys.stdin).items():
        Path(path).write_text(json.dumps(observe(arguments)))


if __name__ == "__main__":
    main()
