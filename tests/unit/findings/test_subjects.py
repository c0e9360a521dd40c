"""The subject of a finding names one thing, and stays the same when the fault recurs."""

import functools

import pytest
from facts import event, facts, span
from support.bundles.pve import case_on_disk, excerpt

from pveforensics.case import schema
from pveforensics.findings.detect import apply_rules
from pveforensics.migration.loading import parse_document
from pveforensics.rulepack import load_pack


@functools.cache
def pack():
    return load_pack((), examples=False)


def subjects(rule_id, *things):
    rules = [rule for rule in pack().rules if rule.id == rule_id]
    return [finding.subject for finding in apply_rules(rules, pack().questions, facts(*things)).findings]


def test_a_state_gives_its_thing_whatever_its_time_and_count():
    first = span("disk:sda@alpha", "failing", 10, 20, dev="sda", count="3")
    later = span("disk:sda@alpha", "failing", 5000, 5100, dev="sda", count="9")
    assert subjects("disk-errors", first) == subjects("disk-errors", later) == ["disk:sda@alpha"]


def test_an_event_gives_the_thing_in_the_title():
    failure = event("backup.guest_failed", "alpha", 10, vmid="105", reason="no space")
    assert subjects("guest-backup-failed", failure) == ["guest:vm:105"]


def test_an_incidental_field_is_no_subject():
    assert subjects("cpu-lockup", event("soft_lockup", "beta", 10, process="kvm", pid="77")) == ["node:beta"]


@pytest.mark.parametrize(("node", "peer"), [("alpha", "beta"), ("beta", "alpha")])
def test_both_ends_name_a_link_alike(node, peer):
    fields = {"shape": "flapping", "links": "alpha-beta/1", "peers": peer, "numbers": "1", "explained_by": ""}
    trouble = span(f"node:{node}", "network_trouble", 10, 200, flaps="6", repeated="6", **fields)
    assert subjects("flapping-link", trouble) == ["link:alpha/beta/1"]


def test_the_configuration_of_the_cluster_does_not_depend_on_who_sent_it():
    risks = [span(f"config:links@{node}", "links", what="one_link", present="yes") for node in ("alpha", "beta")]
    assert subjects("one-corosync-link", risks[0]) == subjects("one-corosync-link", *risks) == ["cluster:all"]


@pytest.mark.parametrize(
    ("lists", "subject"),
    [
        ({"nodes": ["alpha"], "guests": ["vm:100"], "jobs": ["100-0"]}, "job:100-0"),
        ({"nodes": ["alpha"], "guests": ["vm:100"], "storages": ["nas"]}, "storage:nas@alpha"),
        ({"nodes": ["alpha"], "guests": ["vm:100"]}, "guest:vm:100"),
        ({"nodes": ["alpha"], "guests": ["vm:100", "vm:101"]}, "node:alpha"),
        ({"nodes": ["alpha", "beta"]}, "cluster:all"),
        ({"nodes": ["alpha"], "subject": "disk:sda@alpha"}, "disk:sda@alpha"),
    ],
)
def test_a_stored_finding_gets_a_subject_unless_it_has_one(lists, subject):
    document = parse_document({"schema": schema.SCHEMA, "findings": [{"id": "f-1", **lists}]})
    assert document.findings[0].subject == subject


def test_a_container_that_a_message_calls_a_vm_is_a_container(tmp_path):
    files = excerpt(
        "02:10:07 pvedaemon[1501]: <root@pam> starting task UPID:alpha:00001000:00002000:69B4C3A7:vzstart:310:root@pam:",
        "02:11:07 pvedaemon[1501]: vm 310 - unable to parse value of 'net3' - format error",
    )
    result = case_on_disk(tmp_path, files)
    assert [each.guests for each in result.findings if each.rule == "guest-setting-ignored"] == [("ct:310",)]
