"""The timeline of an incident: which rows are key rows, and which of them label the chart."""

import pytest
from small_cases import NIC_HANG, account, at, finding, line, meant, rebooted, reset

from pveforensics.model import Course, Criticality, Ending, Interval
from pveforensics.timebase import Meaning


def nic_hang(start, rule="nic"):
    return finding(start=start, end=start, rule=rule, class_="network_failure", course=Course.EVENT, headline=NIC_HANG)


def labels(case):
    return [row.label for row in case.story if row.label]


def test_the_first_fault_the_main_failure_and_the_recovery_are_labeled():
    case = account(nic_hang(540), finding(start=560, end=700))
    assert labels(case) == ["NIC eno1 hung", "alpha lost quorum", "alpha regained quorum"]


def test_a_long_incident_keeps_its_recovery_among_five_labels_and_the_key_rows():
    hangs = [nic_hang(400 + 10 * number, f"nic-{number}") for number in range(14)]
    case = account(*hangs, finding(start=560, end=700))
    assert 3 <= len(labels(case)) <= 5
    assert labels(case)[-1] == "alpha regained quorum"
    assert all(row.key for row in case.story if row.label)


def test_a_label_leaves_the_bound_of_its_time_to_a_field():
    case = account(meant(reset(), Meaning.LAST_LINE_BEFORE_LOSS), nodes=[rebooted("alpha")])
    assert (case.story[0].label, case.story[0].bound) == ("alpha was reset by its watchdog", "earliest")


def test_the_wait_for_quorum_after_a_boot_is_no_key_row():
    def is_key(opened_by):
        window = Interval("node:alpha", "inquorate", at(720), at(800), {"opened_by": opened_by}, (line("alpha", 720),))
        case = account(
            nic_hang(540),
            reset(),
            finding(start=720, end=800, criticality=Criticality.LOW),
            nodes=[rebooted("alpha")],
            intervals=[window],
        )
        return next(row.key for row in case.story if row.at == at(720) and "lost quorum" in row.text)

    assert not is_key("start")
    assert is_key("loss")


def test_a_run_of_equal_rows_is_one_key_row():
    case = account(*(nic_hang(start) for start in (400, 440, 480, 520)), finding(start=560, end=700))
    assert [row.text for row in case.story if row.key and "NIC" in row.text] == [
        "NIC eno1 hung. This recurred 3 times, most recently at 2026-03-14 02:08:40 UTC."
    ]


@pytest.mark.parametrize(
    ("needs", "text"),
    [
        (("running:ct:200",), "CT 200 was running again."),
        (("running:vm:100", "running:vm:101"), "VM 100 and VM 101 were running again."),
        (("storage:nas@alpha",), "Storage nas was working again."),
        (("backup:vm:100:nas",), "A backup of VM 100 had succeeded."),
    ],
)
def test_a_recovery_without_words_in_its_rule_names_what_worked_again(needs, text):
    proof = {"recovered_by": at(900), "recovery_proof": (line("alpha", 900),)}
    failure = finding(end=None, class_="service_failure", headline=NIC_HANG, needs_working=needs, **proof)
    row = account(failure).story[-1]
    assert (row.text, row.bound) == (text, "latest")


def test_the_last_message_of_a_failure_is_worded_as_an_occurrence():
    failure = finding(end=900, class_="network_failure", headline=NIC_HANG, ending=Ending.SILENCE)
    assert account(failure).story[-1].text == "NIC eno1 hung (last logged occurrence)."
