"""The start of a second instance on a replica is one event, and the narrative reports it once."""

from support.checks.case_facts import leading_incident
from support.shared_cases import recording_case


def _recovery_and_its_sentences(name):
    case = recording_case(name)
    recovery = next(finding for finding in case.findings if finding.rule == "came-back-with-old-data")
    return recovery, [each for each in leading_incident(case).narrative if each.link == recovery.headline.says]


def test_second_instance_is_no_separate_recovery():
    recovery, sentences = _recovery_and_its_sentences("both-copies-run")
    assert recovery.impact.effect == "data_lost"
    assert not sentences


def test_recovery_by_ha_is_still_reported():
    _, sentences = _recovery_and_its_sentences("fenced-after-ifdown")
    assert len(sentences) == 1
