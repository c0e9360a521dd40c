"""The start of a second instance on a replica is one event, and the story reports it once."""

from support.checks.case_facts import what_happened
from support.shared_cases import recording_case


def _recovery_and_its_sentences(name):
    case = recording_case(name)
    recovery = next(finding for finding in case.findings if finding.rule == "came-back-with-old-data")
    return recovery, [line for line in what_happened(case).splitlines() if recovery.headline.says in line]


def test_second_instance_is_no_separate_recovery():
    recovery, sentences = _recovery_and_its_sentences("both-copies-run")
    assert recovery.impact.effect == "data_lost"
    assert not sentences


def test_recovery_by_ha_is_still_reported():
    _, sentences = _recovery_and_its_sentences("fenced-after-ifdown")
    assert len(sentences) == 1
