"""Runs one version of pveforensics on many bundles, and notes the findings, lead, statuses and downtimes of each.

`compare_release.py` starts this script once for each version. It uses only the command line, which all of them share.
"""

import gc
import json
import sys
import tempfile
from collections import Counter
from pathlib import Path

PACK = Path(__file__).resolve().parent / "pack"


def count_findings(report):
    """Return how many findings each rule has, by subject and severity."""
    return Counter(
        f"finding {each['rule']} on {each['subject']} ({each['criticality']})" for each in report["findings"]
    )


def name_lead(report):
    """Return the main failure of the leading incident. Its ID and its sentences may change with any release."""
    summary = report["summary"]
    heads = {incident["head"] for incident in summary["incidents"] if incident["incident"] == summary["incident"]}
    return next((f"{each['rule']} on {each['subject']}" for each in report["findings"] if each["id"] in heads), "none")


def list_statuses(report):
    """Return the status of the report, and of each node and guest at the end of the logs."""
    statuses = {"status": report["summary"]["status"]}
    statuses.update((f"status of {node['name']}", node["state"]) for node in report["at_end"]["nodes"])
    statuses.update((f"status of {guest['guest']}", guest["state"]) for guest in report["at_end"]["guests"])
    return statuses


def sum_downtimes(report):
    """Return the seconds for which each guest was out, which people bill by. Planned stops have a sum of their own."""
    seconds = Counter()
    for row in report["downtimes"]:
        kind = "planned" if row["planned"] else "unplanned"
        seconds[f"{kind} downtime of {row['guest']}"] += (row["duration_s"] or 0) - row["uptime_s"]
    return {name: f"{total:.0f} s" for name, total in seconds.items()}


def observe(bundle):
    """Analyze a bundle with a custom rule pack, and return its results by name."""
    from support.command_line import run

    with tempfile.TemporaryDirectory() as folder:
        options = ("--rules", PACK, "--no-logs", "--jobs", "1")
        done = run("analyze", bundle, "-o", "report.html", "--json", "report.json", *options, cwd=folder)
        path = Path(folder, "report.json")
        if not path.exists():
            return {"error": f"exit code {done.returncode}: {done.stderr.strip()}"}
        report = json.loads(path.read_bytes())
    return {**count_findings(report), "lead": name_lead(report), **list_statuses(report), **sum_downtimes(report)}


def main():
    """Write the results of the bundles in the arguments to standard output."""
    gc.set_threshold(1_000_000)
    json.dump([observe(bundle) for bundle in sys.argv[1:]], sys.stdout)


if __name__ == "__main__":
    main()
