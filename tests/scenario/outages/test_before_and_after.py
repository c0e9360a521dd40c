"""With both bundles, a report has the diagnosis of the first and an end. With the second alone, it contradicts neither."""

import random
import shlex
import tarfile

import pytest
from support.checks.case_facts import (
    cause_rule,
    headline_gives_cause,
    headline_rules,
    leading_impact,
    leading_incident,
    missing_from,
)
from support.checks.invariants import find_contradictions
from support.command_line import run
from support.recordings.index import recording_path
from support.recordings.repaired_recordings import recorded_archive, recorded_case

from pveforensics.case.document import make_document
from pveforensics.findings.past_tense import in_past_tense
from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.report.terminal import terminal_summary
from pveforensics.rulepack import load_pack

PACK = load_pack(examples=False)
SEED = 80
CAUSES = {
    "idmap-not-delegated": "lacked the range root:44:1",
    "access-log-owned-by-root": "/var/log/pveproxy/access.log",
    "shutdown-holds-lock": "pending shutdown",
    "config-db-duplicate": "database",
}


def as_baseline(during, after):
    return analyze([str(after)], PACK, Options(baseline=str(during)))


def as_first_bundle(during, after):
    return analyze([str(during), str(after)], PACK)


def as_last_bundle(during, after):
    return analyze([str(after), str(during)], PACK)


def with_seeded_ways(names):
    """Pair each name with one way of passing the earlier bundle, so that every way is used."""
    ways = [as_baseline, as_first_bundle, as_last_bundle]
    shuffled = random.Random(SEED).sample(sorted(names), len(names))
    return [(name, ways[position % len(ways)]) for position, name in enumerate(shuffled)]


@pytest.mark.parametrize(("name", "combine"), with_seeded_ways(CAUSES))
def test_both_bundles_give_the_diagnosis_of_the_first_and_the_end_from_the_second(name, combine):
    during = recorded_case(name, "during")
    both = combine(recorded_archive(name, "during"), recorded_archive(name))
    symptom = next(finding.rule for finding in during.findings if finding.id == leading_incident(during).head)

    assert (leading_incident(during).status, leading_incident(both).status) == ("ongoing", "recovered")
    assert CAUSES[name] in both.summary.headline
    assert headline_gives_cause(both)
    assert symptom in headline_rules(both)
    assert leading_impact(during).keys() <= leading_impact(both).keys()
    assert not [repair for repair in both.repairs if repair.incident == both.summary.incident]
    assert find_contradictions(both) == []


@pytest.mark.parametrize("name", [*CAUSES, "network-edit"])
def test_the_second_bundle_alone_leads_with_the_same_outage(name):
    during, after = recorded_case(name, "during"), recorded_case(name)
    assert leading_incident(after).status == "recovered"
    assert headline_rules(after) & headline_rules(during)
    assert leading_impact(during).keys() <= {
        row.guest for row in after.impact if row.incident == after.summary.incident
    }


def test_the_repair_is_not_taken_for_the_cause():
    both = as_baseline(recording_path("failing-lxc-hook"), recording_path("failing-lxc-hook-removed"))
    assert "lxc.hook.pre-start" in both.summary.headline
    assert cause_rule(both) == "requirement-unmet"
    assert [finding.earlier is not None for finding in both.findings if finding.id == both.summary.root_cause] == [True]
    assert [change.role for change in both.history.changes if change.key == "lxc.hook.pre-start"] == [""]


def test_a_fault_is_not_over_because_the_newer_bundle_lacks_the_output_that_showed_it(tmp_path):
    during = recording_path("bridge-recreated")
    with tarfile.open(during) as whole, tarfile.open(tmp_path / "later.tar", "w") as later:
        for member in whole:
            if member.isfile() and not member.name.endswith("ip-address.txt"):
                later.addfile(member, whole.extractfile(member))
    both = as_baseline(during, tmp_path / "later.tar")
    assert "guests-without-network" in headline_rules(both)
    assert both.summary.status == "unknown"


def test_a_fault_that_persists_is_reported_once_and_names_the_command_for_later(tmp_path):
    archive = recorded_archive("idmap-not-delegated", "during")
    printed = run("analyze", archive, "--baseline", archive, cwd=tmp_path).stdout
    assert "Status: Ongoing" in printed
    assert "lacked" not in printed
    command = f"pveforensics analyze --ssh root@pve1 --baseline {shlex.quote(archive)}"
    assert f"After the repair, run: {command}" in printed.splitlines()


@pytest.mark.parametrize(
    ("subject", "culprits"), [("node:pmx-a", ("pmx-b", "pmx-c")), ("ct:300", ("backup-nas",)), ("vm:120", ("vCPUs",))]
)
def test_the_logs_keep_the_cause_of_each_repaired_outage(subject, culprits):
    case = recorded_case("network-edit")
    of_subject = {row.incident for row in case.outages if row.subject == subject}
    incidents = (incident for incident in case.summary.incidents if incident.incident in of_subject)
    [outage] = (incident for incident in incidents if not missing_from(incident.headline, *culprits))
    assert outage.cause.basis != "unknown"
    assert (outage.category, outage.status) == ("outage", "recovered")


def test_running_guests_are_cut_off_when_their_bridge_is_removed():
    during = recorded_case("network-edit", "during")
    assert leading_impact(during).keys() == {"vm:110", "vm:120", "ct:300"}
    blamed = [change.subject for change in during.history.changes if change.incident == during.summary.incident]
    assert blamed == ["file:/etc/network/interfaces"]
    assert "/etc/network/interfaces" in terminal_summary(make_document(during))


@pytest.mark.parametrize(
    ("present", "past"),
    [
        ("bridge vmbr1 does not exist", "bridge vmbr1 did not exist"),
        (
            "the setting “args: it is” names CPUs that the node lacks.",
            "the setting “args: it is” named CPUs that the node lacked.",
        ),
        ("the lists in /srv/has are missing", "the lists in /srv/has were missing"),
    ],
)
def test_only_the_verbs_of_a_state_change_their_tense(present, past):
    assert in_past_tense(present) == past


def test_a_long_kernel_log_shows_how_long_a_guest_was_off_its_bridge(tmp_path):
    def line(second, text):
        return f"2026-03-14T{second // 3600:02}:{second // 60 % 60:02}:{second % 60:02}+00:00 alpha kernel: {text}\n"

    routine = [line(second, "vmbr1: port 2(tap900i0) entered forwarding state") for second in range(0, 36_000, 20)]
    outage = [
        line(40_000, "vmbr0: port 2(tap100i0) entered disabled state"),
        line(40_000, "vmbr0: port 1(eno1) entered disabled state"),
        line(40_003, "vmbr0: port 1(eno1) entered forwarding state"),
        line(50_800, "vmbr0: port 2(tap100i0) entered forwarding state"),
        line(60_000, "vmbr1: port 2(tap900i0) entered forwarding state"),
    ]
    (tmp_path / "syslog").write_text("".join(routine + outage))
    case = analyze([str(tmp_path)], PACK)
    assert [(row.guest, row.effect, row.total.seconds) for row in case.impact] == [("vm:100", "unreachable", 10_800)]


def test_guests_that_were_likely_cut_off_have_the_time_of_their_return():
    case = recorded_case("network-edit")
    (row,) = (row for row in case.impact if row.guest == "vm:110" and row.incident == case.summary.incident)
    assert (row.effect, row.total.bound) == ("unreachable", "at_least")
    assert row.end.iso().startswith("2026-12-29T01:47:16")
    assert not list(find_contradictions(case))
