"""The start of a finding says whether the failure can be older."""

import pytest

from pveforensics.findings.starts import mark_starts
from pveforensics.model import (
    Cluster,
    Course,
    Coverage,
    Criticality,
    Event,
    Evidence,
    Facts,
    Finding,
    History,
    Snapshot,
)
from pveforensics.timebase import SECOND, Instant, Meaning

LOG_START = Instant(1_780_000_000 * SECOND)
LATER = LOG_START.plus(600)
COLLECTED = LOG_START.plus(900)
OUTPUT = Evidence("alpha/zpool-status.txt", 1, "alpha", "state: DEGRADED", at=COLLECTED)


def logged(at):
    return Evidence("alpha/syslog", 7, "alpha", "an error", at=at)


def meaning_of(class_, start, *lines, program="pvestatd", **keys):
    """Return the meaning of the start of an outage that cites these lines."""
    facts = Facts(
        events=(Event(kind="error", node="alpha", at=start, evidence=(logged(start),), program=program),),
        history=History(Cluster()),
        coverage=(Coverage("alpha", LOG_START, COLLECTED, "alpha/syslog"),),
        snapshots=(Snapshot("zpool_status", "alpha", COLLECTED, evidence=(OUTPUT,)),),
    )
    finding = Finding(
        rule="test-rule",
        class_=class_,
        criticality=Criticality.HIGH,
        confidence=0.9,
        title="",
        summary="",
        nodes=("alpha",),
        start=start,
        evidence=lines,
        **{"course": Course.OUTAGE, **keys},
    )
    return mark_starts([finding], facts)[0].start.meaning


@pytest.mark.parametrize(
    ("class_", "start", "keys", "meaning"),
    [
        ("storage_failure", LATER, {}, Meaning.DETECTED),
        ("storage_failure", LOG_START.plus(9), {}, Meaning.LOG_START),
        ("storage_failure", LATER, {"end": COLLECTED, "intermittent": True}, Meaning.ITSELF),
        ("storage_failure", LATER.meant_as(Meaning.TASK_START), {}, Meaning.TASK_START),
        ("hardware_error", LATER, {"program": "smartd"}, Meaning.DETECTED),
        ("hardware_error", LATER, {"program": "kernel"}, Meaning.ITSELF),
        ("quorum_loss", LATER, {}, Meaning.ITSELF),
    ],
)
def test_a_failure_that_a_check_finds_can_be_older_than_its_first_line(class_, start, keys, meaning):
    assert meaning_of(class_, start, logged(start), **keys) is meaning


def test_a_state_can_be_older_than_the_output_that_shows_it():
    assert meaning_of("quorum_loss", COLLECTED, OUTPUT) is Meaning.OUTPUT


def test_a_start_that_the_output_states_is_exact():
    assert meaning_of("quorum_loss", LATER, OUTPUT) is Meaning.ITSELF
