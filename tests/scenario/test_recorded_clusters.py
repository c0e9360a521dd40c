"""Bundles that were recorded on a real Proxmox VE stack. `tests/fixtures/recorded/README.md` says what happened."""

import functools
from pathlib import Path

import pytest
from invariants import find_contradictions

from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

RECORDED = Path(__file__).parents[1] / "fixtures" / "recorded"
NAMES = sorted(folder.name for folder in RECORDED.iterdir() if folder.is_dir())
COLLECTED = [name for name in NAMES if (RECORDED / name / "cluster.tgz").exists()]
PACK = load_pack((), examples=False)


@functools.cache
def recorded_case(name):
    """Return the analysis of a recording, which all tests share."""
    return analyze([str(path) for path in sorted((RECORDED / name).iterdir())], PACK)


@pytest.mark.parametrize("name", NAMES)
def test_the_report_agrees_with_itself(name):
    assert find_contradictions(recorded_case(name)) == []


@pytest.mark.parametrize("name", NAMES)
def test_no_file_is_taken_for_damaged(name):
    case = recorded_case(name)
    assert [problem for problem in case.not_read if problem.damage] == []
    assert case.complete


@pytest.mark.parametrize("name", COLLECTED)
def test_a_vacuumed_journal_does_not_begin_with_a_boot(name):
    boots = {(boot.node, boot.start.iso()[11:19]) for boot in recorded_case(name).history.boots}
    first_boots = {(node, "12:11:07") for node in ("pve1", "pve2", "pve3")}
    assert boots - {("pve1", "12:24:52")} == first_boots


def test_a_healthy_cluster_has_no_failure():
    case = recorded_case("healthy")
    assert case.summary.status == "no_failure"
    assert [finding.rule for finding in case.findings if finding.class_ == "evidence_gap"] == []


@pytest.mark.parametrize("name", ["fenced-newer-data-on-old-node", "fenced-newer-data-pvereport"])
def test_only_the_isolated_node_went_down(name):
    findings = recorded_case(name).findings
    (reset,) = (finding for finding in findings if finding.class_ in ("fencing", "unclean_boot"))
    assert (reset.rule, reset.nodes, reset.causes[0].cause) == ("self-fence", ("pve1",), "network")
