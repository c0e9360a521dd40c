"""An outcome follows from the rows, and a recovery from a sign of work after the last error."""

import pytest

from pveforensics.incidents.endings.outcome import EndEvidence, Recovery, date_return, decide_outcome, find_recovery
from pveforensics.model import IncidentCategory, OutageRow, Status
from pveforensics.timebase import SECOND, Instant, Meaning


def at(second, meaning=Meaning.ITSELF):
    return Instant(second * SECOND, meaning=meaning)


def row(subject, start, end, **fields):
    return OutageRow(subject, "down", "logged", at(start), end and at(end), **fields)


def decide(rows=(), *, persists=False, is_over=False, recovery=None, **more):
    evidence = EndEvidence(has_failed=True, persists=persists, is_over=is_over, recovery=recovery, **more)
    return decide_outcome(evidence, IncidentCategory.OUTAGE, None, rows)


@pytest.mark.parametrize("sign", [None, at(10), at(30, Meaning.LAST_LINE)], ids=["none", "earlier", "a last line"])
def test_a_recovery_cannot_be_made_without_a_sign_of_work_after_the_last_error(sign):
    assert find_recovery(at(20), sign) is None
    with pytest.raises(ValueError, match="sign of work"):
        Recovery(sign, at(20))


def test_the_first_sign_that_follows_the_last_error_dates_the_recovery():
    assert find_recovery(at(20), at(10), at(25), at(40)).sign == at(25)


def test_undated_errors_need_no_dated_sign():
    assert decide(is_over=True, recovery=find_recovery(None)).outcome.status == "recovered"


def test_nothing_has_recovered_without_a_recovery():
    status, outcome, _ = decide([row("storage:nas@alpha", 10, 20, end_bound="earliest")], is_over=True)
    assert (status, outcome.status, outcome.end) == (Status.UNKNOWN, "unconfirmed", None)


def test_a_sign_of_work_ends_nothing_that_persists_or_is_not_over():
    recovery = Recovery(at(30), at(20))
    assert decide(persists=True, is_over=True, recovery=recovery).outcome.status == "ongoing"
    assert decide(recovery=recovery).outcome.status == "unconfirmed"


def test_a_doubt_prevents_an_all_clear_and_a_recovery_but_hides_no_failure():
    assert decide_outcome(EndEvidence()).status is Status.NO_FAILURE
    assert decide_outcome(EndEvidence(is_in_doubt=True)).status is Status.UNKNOWN
    assert decide(is_over=True, recovery=Recovery(at(30)), is_in_doubt=True).status is Status.UNKNOWN
    assert decide(persists=True, is_in_doubt=True).status is Status.ONGOING


@pytest.mark.parametrize(
    ("category", "more", "outcome"),
    [
        (IncidentCategory.WARNING, {}, "failed_request"),
        (IncidentCategory.WARNING, {"persists": True}, "ongoing"),
        (IncidentCategory.WARNING, {"is_over": True, "recovery": Recovery(at(30))}, "recovered"),
        (IncidentCategory.OUTAGE, {}, "unconfirmed"),
    ],
)
def test_a_futile_request_awaits_no_recovery_unless_something_was_out(category, more, outcome):
    evidence = EndEvidence(has_failed=True, is_futile_request=True, **more)
    assert decide_outcome(evidence, category).outcome.status == outcome


def test_data_on_an_old_node_keeps_only_the_status_open():
    status, outcome, _ = decide(persists=True, recovery_despite_data=Recovery(at(30)))
    assert (status, outcome.status, outcome.end) == (Status.ONGOING, "recovered", at(30))


@pytest.mark.parametrize(
    ("meaning", "bound", "basis"),
    [(Meaning.ITSELF, "exact", "logged"), (Meaning.DETECTED, "latest", "logged"), (Meaning.OUTPUT, "latest", "output")],
)
def test_the_sign_of_work_gives_the_bound_and_the_basis(meaning, bound, basis):
    outcome = decide(is_over=True, recovery=Recovery(at(30, meaning), at(20))).outcome
    assert (outcome.end, outcome.end_bound, outcome.basis) == (at(30), bound, basis)


def test_a_last_error_dates_no_return_however_close_it_is():
    assert date_return([row("storage:nas@alpha", 10, 10, end_bound="earliest", end_close=True)], None) is None
    assert date_return([row("storage:nas@alpha", 10, 20, end_bound="latest", end_close=True)], None) == at(20)


def test_guests_that_are_back_confirm_a_part_of_the_recovery():
    back = row("vm:100", 10, 20)
    assert decide([back]).outcome.status == "partly_confirmed"
    assert decide([back, row("node:alpha", 10, None)]).outcome.status == "unconfirmed"


def test_an_order_to_start_counts_only_for_a_guest_that_is_running():
    ordered = [row("vm:100", 10, 20, end_bound="earliest")]
    assert decide(ordered).outcome.status == "unconfirmed"
    assert decide(ordered, restarted_guests=frozenset({"vm:100"})).outcome.status == "partly_confirmed"
