"""An outage that was repaired stays in the past. Set RANDOM_PAIRS to a larger number for a longer run."""

import os

import pytest
from cluster_simulation import tarball
from repeated_outages import random_pair

from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

PACK = load_pack((), examples=False)
SEEDS = range(int(os.environ.get("RANDOM_PAIRS", "8")))


def accounts(files, folder):
    """Return the main failure, cause, status and downtimes of each failure, and the position of the leading one."""
    bundle = folder / "cluster.tgz"
    bundle.write_bytes(tarball(files, mtime=1_790_000_000))
    case = analyze([str(bundle)], PACK, Options(logs=False))
    findings = {finding.id: (finding.rule, finding.start) for finding in case.findings}
    failures = [incident for incident in case.summary.incidents if incident.category != "risk"]
    found = [
        {
            "main": findings[incident.head],
            "cause": (findings.get(incident.cause.finding), incident.cause.brief),
            "status": incident.status,
            "guests": [
                (row.guest, row.effect, row.start, row.end) for row in case.impact if row.incident == incident.incident
            ],
        }
        for incident in failures
    ]
    return found, [incident.incident for incident in failures].index(case.summary.incident)


@pytest.mark.parametrize("seed", SEEDS)
def test_two_outages_of_one_node_are_each_reported_as_if_they_were_alone(seed, tmp_path):
    pair = random_pair(seed)
    (earlier,), _ = accounts(pair.files(has_second=False), tmp_path)
    (later,), _ = accounts(pair.files(has_first=False), tmp_path)
    both, leading = accounts(pair.files(), tmp_path)
    assert both[0] == earlier, pair
    assert both[1:] == [later], pair
    assert earlier["status"] == "recovered", pair
    assert leading == 1, pair
