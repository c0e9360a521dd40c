"""Rules written for the first release still fire, and a rule that cannot work is reported."""

import json

import pytest
from msgspec.structs import replace

from pveforensics.authoring.lint import lint_pack
from pveforensics.authoring.run_examples import case_of_example
from pveforensics.cli.notices import warn_about_pack
from pveforensics.findings.older_rules import OlderFields
from pveforensics.model import Cluster, Event, Evidence, Facts, History, Interval, Outcome
from pveforensics.rulepack import _load_procedures, load_pack
from pveforensics.rulepack.clauses import EventClause, all_clauses
from pveforensics.rulepack.older_fields import older_fields
from pveforensics.rulepack.single_files import load_consequences
from pveforensics.rulepack.vocabulary import vocabulary

LOG = """\
Mar 14 02:00:00 alpha kernel: nfs: server 192.0.2.50 not responding, still trying
Mar 14 02:03:00 alpha kernel: nfs: server 192.0.2.50 OK
Mar 14 02:04:00 alpha pve-ha-lrm[2094]: node had no service configured for 60 rounds, going idle.
Mar 14 02:13:07 alpha kernel: e1000e 0000:00:1f.6 eno1: Detected Hardware Unit Hang:
"""
STEPS = {
    "my-nas": {"state": "storage.offline", "where": {"told": "kernel"}},
    "my-idle": {"event": "lrm_going_idle"},
    "my-nic": {"state": "node.network_trouble", "where": {"shape": "nic", "explained_by": ""}},
    "my-typo": {"state": "storage.offline", "where": {"tolt": "kernel"}},
}
LINE = Evidence("syslog", 1, "alpha", "a line")


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    root = tmp_path_factory.mktemp("pack")
    (root / "findings" / "near_miss").mkdir(parents=True)
    outcomes = ({"fires": True}, {"fires": False}, {"could_not_check": True})
    for name, step in STEPS.items():
        rule = {"id": name, "class": "near_miss", "title": "A title", "summary": "A summary.", "why": "A reason."}
        rule |= {"criticality": "low", "confidence": 0.5, "find": [{"as": "it", **step}]}
        rule["press"] = [{"text": "Upgrade", "command": "apt full-upgrade"}]
        rule["examples"] = [{"name": "a log", "lines": {"alpha": LOG}, "expect": each} for each in outcomes]
        (root / "findings" / "near_miss" / f"{name}.yaml").write_text(json.dumps(rule))
    return str(root)


@pytest.fixture(scope="module")
def case(folder):
    pack = load_pack([folder])
    example = next(rule for rule in pack.rules if rule.id == "my-nas").examples[0]
    routine = "Mar 14 01:00:00 alpha CRON[1]: (root) CMD (true)\n" * 3000
    return case_of_example(replace(example, lines={"alpha": routine + LOG}), pack)


def test_older_fields_and_timeline_events_fire_in_a_large_log(case):
    assert {"my-nas", "my-idle", "my-nic"} <= {finding.rule for finding in case.findings}


def test_an_unknown_name_is_a_note_and_a_check_that_was_not_run(case):
    assert [check.outcome for check in case.checks if check.rule == "my-typo"] == [Outcome.COULD_NOT_CHECK]
    assert [note for note in case.notes if "my-typo" in note and "no field 'tolt'" in note]


def test_the_terminal_warns_about_an_unknown_name(folder, capsys):
    warn_about_pack(load_pack([folder]))
    assert "warning: The rule my-typo" in capsys.readouterr().err


def test_later_lint_checks_only_warn(folder):
    problems = lint_pack([folder])
    assert [each for each in problems if "needs a caution" in each.message]
    assert [each.path.rpartition("/")[2] for each in problems if not each.advice] == ["my-typo.yaml"]


def test_shipped_rules_need_no_timeline_event():
    pack = load_pack()
    named = {kind for each in all_clauses(pack.entries) if isinstance(each, EventClause) for kind in each.kinds}
    shown = {each.kind for each in pack.signatures} - {each.kind for each in pack.signatures if not each.timeline}
    assert not named & shown


def derive(state, fields, *, others=(), events=()):
    kind, _, name = state.partition(".")
    interval = Interval(f"{kind}:alpha" if kind == "node" else f"{kind}:x@alpha", name, None, None, fields, (LINE,))
    facts = Facts(events=tuple(events), history=History(Cluster(), intervals=(interval, *others)))
    return OlderFields(facts).derive(interval)


def test_every_older_field_belongs_to_a_state_and_has_a_value():
    for state, derivations in older_fields().items():
        assert vocabulary().find_states([state]), state
        assert derive(state, {}).keys() == derivations.keys()


@pytest.mark.parametrize(
    ("state", "fields", "name", "value"),
    [
        ("config.mounts", {"present": "unknown"}, "told", "unknown"),
        ("config.token", {"runtime": "1650"}, "size", "1650"),
        ("clock.stepped", {"shown_by": "stamps"}, "why", "its stamps fell back"),
        ("node.no_log", {"logs": "none"}, "why", "no log in the bundle"),
        ("lock.set", {"cleared_by": "boot"}, "recovery_clears", "yes"),
        ("lock.set", {"cleared_by": "recovery"}, "boot_clears", "no"),
        ("lock.set", {"reason": "rebooted"}, "proof", "yes"),
        ("guest.placement", {"verdict": "start_fails", "never_copied": "yes"}, "severity", "catastrophic"),
        ("guest.placement", {"verdict": "start_fails", "row": "26"}, "severity", "medium"),
        ("service.blocked", {"sign": "pmxcfs_db_error"}, "alone", "yes"),
    ],
)
def test_compared_values_are_those_of_the_first_release(state, fields, name, value):
    assert derive(state, fields)[name] == value


@pytest.mark.parametrize(("disk", "partition", "value"), [("sda", "sda3", "yes"), ("nvme1", "nvme10n1", "")])
def test_readonly_follows_from_a_file_system_on_the_disk(disk, partition, value):
    damaged = Interval(f"filesystem:{partition}@alpha", "damaged", None, None, {"dev": partition})
    assert derive("disk.failing", {"dev": disk}, others=[damaged])["readonly"] == value


def test_the_watchdog_lists_the_kinds_of_its_lines():
    events = [Event(kind="watchdog_expired", node="alpha", at=None, evidence=(LINE,))]
    assert derive("node.watchdog_expiring", {}, events=events)["said"] == "watchdog_expired"


def test_a_causal_path_from_before_after_recovery_still_reaches_past_the_recovery(tmp_path):
    path = "- {causes: quorum_loss, effects: task_failure, shared: same, because: it follows, within: 10m%s}\n"
    (tmp_path / "consequences.yaml").write_text(path % "")
    assert [path.after_recovery for path in load_consequences([tmp_path])] == [600]
    (tmp_path / "consequences.yaml").write_text(path % "" + path % ", after_recovery: 1m")
    assert [path.after_recovery for path in load_consequences([tmp_path])] == [0, 60]


def test_a_copy_without_repairs_gets_the_shipped_ones(tmp_path):
    shipped = {procedure.id for procedure in load_pack(examples=False).procedures}
    assert {procedure.id for procedure in _load_procedures(tmp_path)} == shipped


def test_an_outdated_copy_and_an_unused_repair_are_named(tmp_path, capsys):
    (tmp_path / "own/repairs").mkdir(parents=True)
    (tmp_path / "own/repairs/cooling.yaml").touch()
    pack = load_pack(examples=False)
    warn_about_pack(pack)
    warn_about_pack(pack._replace(folders=(str(tmp_path / "copy"), str(tmp_path / "own"))))
    outdated, unused = capsys.readouterr().err.splitlines()
    assert "copy replaces the built-in rules" in outdated
    assert "cooling.yaml is not used" in unused
