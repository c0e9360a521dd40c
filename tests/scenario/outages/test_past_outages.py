"""An outage that was repaired stays in the past."""

import pytest
from support.simulations.cluster_simulation import tarball
from support.simulations.repeated_outages import random_pair
from support.variations import seeds

from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

PACK = load_pack((), examples=False)
SEEDS = seeds(8)


def accounts(files, folder):
    """Return the main failure, cause, status and downtimes of each failure."""
    bundle = folder / "cluster.tgz"
    bundle.write_bytes(tarball(files, mtime=1_790_000_000))
    case = analyze([str(bundle)], PACK, Options(logs=False))
    findings = {finding.id: (finding.rule, finding.start) for finding in case.findings}
    failures = [incident for incident in case.summary.incidents if incident.category != "risk"]
    return [
        {
            "main": findings[incident.head],
            "cause": (findings.get(incident.cause.finding), incident.cause.brief),
            "status": incident.status,
            "guests": {
                (row.subject, row.effect, row.start, row.end)
                for row in case.downtimes
                if row.incident == incident.incident
            },
        }
        for incident in failures
    ]


@pytest.mark.parametrize("seed", SEEDS)
def test_two_outages_of_one_node_keep_their_facts_and_are_joined_only_as_a_relapse(seed, tmp_path):
    pair = random_pair(seed)
    (earlier,) = accounts(pair.files(has_second=False), tmp_path)
    (later,) = accounts(pair.files(has_first=False), tmp_path)
    both = accounts(pair.files(), tmp_path)
    assert earlier["status"] == "recovered", pair
    is_relapse = earlier["main"][0] == later["main"][0] and pair.gap_s < 12 * 3600
    if is_relapse:
        assert both == [{**earlier, "status": later["status"], "guests": earlier["guests"] | later["guests"]}], pair
    else:
        assert both == [earlier, later], pair
