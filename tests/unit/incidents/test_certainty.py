"""A cause is never more certain than its evidence, and has one confidence word in an incident."""

from pveforensics.incidents.causes.certainty import _agree, _limit_to_evidence, claimed_causes
from pveforensics.incidents.failures import confidence_word
from pveforensics.model import Cause, Criticality, Finding


def finding(class_: str, *causes: Cause, confidence: float = 0.99) -> Finding:
    return Finding(
        rule=class_,
        class_=class_,
        criticality=Criticality.HIGH,
        confidence=confidence,
        title="",
        summary="",
        causes=causes,
    )


def words(*findings: Finding) -> list[str]:
    return [confidence_word(cause.confidence) for each in findings for cause in claimed_causes(each)]


def test_a_cause_without_a_supporting_line_is_only_possible() -> None:
    assert words(_limit_to_evidence(finding("network_failure", Cause("configuration", 0.99)))) == ["possible"]


def test_a_cause_that_restates_its_finding_is_not_named() -> None:
    assert words(finding("network_failure", Cause("network", 0.9))) == []


def test_one_cause_has_one_word_in_an_incident() -> None:
    members = [finding("fencing", Cause("network", value)) for value in (0.99, 0.8, 0.5)]
    assert words(*_agree(members)) == ["likely", "likely"]


def test_an_effect_is_not_more_certain_of_a_cause_than_the_finding_that_shows_it() -> None:
    source = finding("network_failure", Cause("network", 0.5), Cause("others_down", 0.3))
    assert words(*_agree([source, finding("quorum_loss", Cause("network", 0.9))])) == ["possible"]
