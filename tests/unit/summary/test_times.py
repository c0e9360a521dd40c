"""A time and a duration are worded by what they stand for, and never with two qualifiers at once."""

import pytest
from small_cases import account, finding
from support.checks.case_facts import printed_headline

from pveforensics.case import schema
from pveforensics.case.restore import restore_total
from pveforensics.incidents.length_words import describe_length, describe_length_so_far
from pveforensics.model import Course, Event, GuestEffect


def row(seconds, **keys):
    return restore_total(schema.ImpactRow(guest="vm:100", duration_s=seconds, **keys))


@pytest.mark.parametrize(
    ("keys", "words"),
    [
        ({}, "81 s"),
        ({"bound": "at_most", "start_bound": "earliest"}, "up to 82 s"),
        ({"bound": "at_least", "start_bound": "latest"}, "at least 81 s"),
        ({"bound": "at_most", "start_bound": "detected"}, "about 81 s"),
        ({"bound": "at_most", "start_bound": "detected", "end_bound": "latest"}, "up to 82 s"),
        ({"bound": "at_least", "start_bound": "about", "ongoing": True}, "about 81 s so far"),
    ],
)
def test_a_duration_is_a_bound_or_an_estimate_but_not_both(keys, words):
    assert describe_length_so_far([row(81.3, **keys)]) == words


def test_one_duration_for_several_guests_is_true_of_each():
    estimated = {"bound": "at_most", "start_bound": "detected"}
    assert describe_length([row(80, **estimated), row(85, **estimated)]) == "about 85 s"
    assert describe_length([row(20, **estimated), row(100, **estimated)]) == "20 s to 2 min"
    assert describe_length([row(20, **estimated), row(100)]) == "20 s to 2 min"
    assert describe_length([row(20, bound="at_least"), row(100)]) == "at least 20 s"
    assert describe_length([row(20, bound="at_least"), row(100, bound="at_most")]) == ""


@pytest.mark.parametrize(
    ("keys", "in_headline", "in_timeline"),
    [
        ({"class_": "storage_failure", "end": None}, "since at least 02:10", "latest"),
        ({"class_": "storage_failure"}, "by 02:10 for at least 60 s", "latest"),
        ({"class_": "storage_failure", "start": 5}, "by 02:00 for at least 10 min", "latest"),
        ({"class_": "hardware_error", "course": Course.EVENT}, "at 02:10", "exact"),
        ({}, "at 02:10 for 60 s", "exact"),
    ],
)
def test_the_headline_and_the_timeline_agree_on_whether_a_start_is_a_bound(keys, in_headline, in_timeline):
    case = account(finding(**keys))
    assert in_headline in printed_headline(case)
    assert case.story[0].bound == in_timeline


def test_the_impact_table_agrees_with_the_headline_on_a_failure_that_was_detected_late():
    case = account(finding(class_="storage_failure", guests=("vm:100",), impact=GuestEffect("hung")))
    assert [(row.total.first.start_bound, describe_length([row.total])) for row in case.impact] == [
        ("latest", "at least 60 s")
    ]


def test_a_failure_that_was_detected_at_its_end_has_no_duration():
    hang = finding(class_="storage_failure", guests=("vm:100",), impact=GuestEffect("hung"), start=600, end=600.1)
    assert [row.total.seconds for row in account(hang).impact] == [None]


@pytest.mark.parametrize(("program", "words"), [("kernel", "since 02:10"), ("smartd", "since at least 02:10")])
def test_only_a_hardware_fault_that_a_check_found_may_be_older_than_its_line(program, words):
    fault = finding(class_="hardware_error", course=Course.FAULT, end=None)
    event = Event("disk_error", "alpha", fault.start, evidence=fault.evidence, program=program)
    assert words in printed_headline(account(fault, events=(event,)))
