"""An incident begins with what stopped working."""

import datetime
import random

import pytest
from support.checks.case_facts import leading_impact, leading_incident
from support.checks.outage_properties import (
    analyze_recording,
    as_lines_of,
    lines_about_failure,
    lost_without_rules,
    pack_without_faults,
    passing_messages,
    remove_lines,
)
from support.recordings.index import names_with_check, recording_path
from support.recordings.measured_recordings import EPISODES
from support.recordings.unpacking import unpack
from support.shared_cases import recording_case, shared_case
from support.variations import sample, seeds

SEEDS = seeds(4)
REPAIRED_DRILLS = [
    "backup-lock-removed",
    "bind-mount-source-recreated",
    "busy-snapshot-unlocked",
    "hosts-entry-corrected-by-reboot",
    "iso-ejected-after-startall",
    "pmxcfs-not-started-at-boot",
    "replica-rebuilt",
    "restored-guest-replica-renamed",
]
"""These have their journals as text, from which lines can be removed."""
FAILURES = [name for name, episode in EPISODES.items() if episode.status == "recovered"]
KNOWN_LOSSES = {
    # Only the rules show that the stall harms guests, so the longer outage of an OSD before it leads.
    "ceph-full-after-outage.tar.xz": ["the status", "the start", "the subject"],
    # Without a causal link, the failure of /etc/pve leads, and not the full disk before it.
    "root-full-of-backups.tar.xz": ["the start"],
    # Only a rule sees that the guests were not attached to the repaired bridge.
    "nic-renamed.tar.xz": ["the status"],
    # These incidents of clusters still depend on their rules.
    "guests-run-twice.tar.xz": ["the start"],
    "nas-frozen-wrong-node-rebooted.tar.xz": ["the guests"],
}


def repairs_of(case):
    """Return the procedures that repair something. Those that save data or undo a precaution are always due."""
    return {repair.procedure for repair in case.repairs if repair.stage not in ("data", "leftovers")}


def fixes_of(case):
    """Return the changes that the rules ask for now, apart from those that protect data."""
    changes = (step for step in case.steps if step.remedy.step == "press" and step.purpose == "now" and not step.repair)
    return {step.remedy.text for step in changes if step.haste not in ("overwritten", "doubtful")}


@pytest.mark.parametrize(
    "archive",
    sample(map(recording_path, [*FAILURES, "power-cut", *names_with_check("without-rules")])),
    ids=lambda path: path.name,
)
def test_without_rules_an_incident_loses_only_its_cause_and_advice(archive):
    bare = analyze_recording(archive, pack_without_faults())
    assert list(lost_without_rules(shared_case(archive), bare)) == KNOWN_LOSSES.get(archive.name, [])


@pytest.mark.parametrize("seed", SEEDS)
def test_what_works_is_not_repaired_whichever_lines_are_missing(seed, tmp_path):
    chance = random.Random(seed)
    name = chance.choice(REPAIRED_DRILLS)
    bundle = unpack(recording_path(name), tmp_path / "bundle")
    full = recording_case(name)
    places = lines_about_failure(full)
    remove_lines(bundle, set(chance.sample(places, chance.randint(1, len(places)))))
    reduced = analyze_recording(bundle)
    assert repairs_of(reduced) <= repairs_of(full), name
    assert fixes_of(reduced) <= fixes_of(full), name
    assert reduced.summary.status in ("recovered", "no_failure"), name


@pytest.mark.parametrize("name", FAILURES)
def test_what_a_probe_saw_working_gets_no_repair_check_or_fix(name):
    case = recording_case(name)
    assert (repairs_of(case), fixes_of(case)) == (set(), set())


def test_a_replica_is_not_replaced_once_its_job_works_although_an_error_names_no_job(tmp_path):
    bundle = unpack(recording_path("restored-guest-replica-renamed"), tmp_path)
    (log,) = bundle.glob("pve1/var/log/pve/tasks/*/*:vzmigrate:*")
    log.write_text("".join(line for line in log.read_text().splitlines(keepends=True) if "job 201-0" not in line))
    case = analyze_recording(bundle)
    assert repairs_of(case) == set()
    assert (case.summary.status, leading_incident(case).kind) == ("recovered", "no-common-snapshot")


@pytest.mark.parametrize("seed", SEEDS)
def test_a_message_displaces_no_later_outage(seed, tmp_path):
    chance = random.Random(seed)
    name = chance.choice(["qdevice-dead-in-maintenance", "switch-reboots"])
    rule, example = chance.choice(passing_messages())
    first = EPISODES[name].outages[0].start - datetime.timedelta(seconds=chance.randint(60, 90))
    bundle = unpack(recording_path(name), tmp_path)
    (bundle / "hv1/var/log/daemon.log").write_text(as_lines_of("hv1", example, first))
    full, case = recording_case(name), analyze_recording(bundle)
    assert (leading_incident(case).kind, leading_incident(case).start) == (
        leading_incident(full).kind,
        leading_incident(full).start,
    ), rule
    assert (case.summary.status, leading_impact(case).keys()) == (full.summary.status, leading_impact(full).keys()), (
        rule
    )
