"""A batch runs only on marked nodes and fitting bases, resumes, and yields a truth that doubts itself."""

import json
import sys
from collections import Counter
from pathlib import Path

import pytest
from drill.batch import Assignment, BatchEntry, find_obstacles, read_batch, require_playable
from drill.command_line import main
from drill.conclusion import add_to_history, conclude
from drill.errors import DrillError, UnmarkedNodeError
from drill.lab import MARKER, Lab
from drill.logbook import EpisodeLabel, Interlude, Logbook, Plan
from drill.probe.readings import ProbeChange
from drill.recording import record
from drill.settings import LabSettings, fill_command, read_toml
from drill.site import Site
from drill.truth import TrueAction, TrueFault, Truth, read_json, write_truth
from msgspec.structs import replace
from support.recordings.index import recording_file

HERE = Path(__file__).parent
SITE = read_json(HERE / "site.example.json", Site)
BATCH = read_batch(HERE / "batches/recorder.toml")

FAKE_LAB = """
echo "$@" >> "$0.calls"
for command; do :; done
if [ "$1" = "$UNMARKED" ]; then sh -c "$command"; fi
"""


@pytest.mark.parametrize("unmarked", ["console", "ssh"])
def test_a_node_without_the_marker_is_refused_and_ends_the_batch(unmarked, tmp_path, capsys):
    """One way to the nodes leads to this machine, which has no marker."""
    (tmp_path / "lab").write_text(f"UNMARKED={unmarked}{FAKE_LAB}")
    lab = f"sh {tmp_path}/lab"
    commands = "".join(f"{name} = '{lab} {name}'\n" for name in ("reset", "clock", "power", "link", "nas", "stop"))
    (tmp_path / "lab.toml").write_text(
        f"instances = ['a']\nsite = '{HERE}/site.example.json'\nssh = '{lab} ssh'\n"
        f"[commands]\nconsole = '{lab} console {{command}}'\n{commands}"
    )
    (tmp_path / "batch.toml").write_text("[[episodes]]\nscenario = 'nas-dies'\nbase = 'any'\nseed = 1\n" * 2)
    paths = [str(tmp_path / name) for name in ("lab.toml", "batch.toml", "episodes")]

    assert main(["record", *paths, "--cmd", "true"]) == 3

    assert MARKER in capsys.readouterr().err
    calls = (tmp_path / "lab.calls").read_text().splitlines()
    assert [call for call in calls if call.startswith(("console", "ssh")) and f"test -e {MARKER}" not in call] == []
    assert (calls.count("reset"), calls.count("stop")) == (1, 1)
    assert list(tmp_path.rglob("truth.json")) == []


def test_the_recorder_runs_in_a_whole_batch_or_in_single_episodes():
    assert all(assignment.recorder for assignment in BATCH)
    assert sum(assignment.recorder for assignment in read_batch(HERE / "batches/release.toml")) == 14


def test_no_way_leads_to_a_node_before_its_marker_was_seen():
    lab = Lab(read_toml(HERE / "settings.example.toml", LabSettings), "red", SITE)
    for reach in (lambda: lab.console("ash", "true"), lambda: lab.ssh("ash", "root", "true")):
        with pytest.raises(UnmarkedNodeError):
            reach()
    with pytest.raises(UnmarkedNodeError):
        lab.address_of("ash")
    with pytest.raises(UnmarkedNodeError):
        lab.address_of_guest(SITE.manual_guests[0])


def test_a_value_stays_one_argument_and_an_empty_one_is_left_out():
    assert fill_command("lab {command} {export}", command="echo {a} 'b'", export="") == ["lab", "echo {a} 'b'"]


def test_a_second_run_records_only_what_is_missing_and_from_scratch(tmp_path):
    assignments = BATCH[:3]
    interrupted = tmp_path / assignments[1].name
    played = []

    def run(failing):
        def make_command(assignment, instance):
            played.append((assignment.name, instance))
            result = "during.tgz" if assignment.name == failing else "truth.json"
            return [sys.executable, "-IS", "-c", f"open({str(tmp_path / assignment.name / result)!r}, 'x')"]

        played.clear()
        return sorted(line.split()[0] for line in record(assignments, ["a", "b"], tmp_path, make_command))

    assert run(failing=interrupted.name) == ["FAILED", "recorded", "recorded"]
    assert [instance for _, instance in played[:2]] == ["a", "b"]
    assert run(failing=None) == ["recorded"]
    assert played == [(interrupted.name, "a")]
    assert sorted(path.name for path in interrupted.iterdir()) == ["runner.log", "truth.json"]
    assert run(failing=None) == []


def test_an_interruption_stops_the_episodes_that_are_running(tmp_path):
    def make_command(assignment, _):
        pid_file = tmp_path / "pid"
        if assignment is BATCH[0]:
            return ["sh", "-c", f"until [ -s {pid_file} ]; do sleep 0.1; done"]
        return ["sh", "-c", f"echo $$ > {pid_file}; exec sleep 600"]

    lines = record(BATCH[:2], ["a", "b"], tmp_path, make_command)
    next(lines)
    lines.close()
    assert not Path("/proc", (tmp_path / "pid").read_text().strip()).exists()


@pytest.mark.parametrize("path", sorted((HERE / "batches").iterdir()), ids=lambda path: path.stem)
def test_a_batch_names_scenarios_and_collects_during_half_of_them_or_none(path):
    assignments = read_batch(path)
    expected = 0 if "collect_during = false" in path.read_text() else len(assignments) // 2
    assert sum(assignment.collects_during for assignment in assignments) == expected


@pytest.mark.parametrize(
    ("scenario", "older_outage", "count"),
    [
        ("both-copies-run", True, 0),
        ("qdevice-dead-in-maintenance", False, 0),
        ("fenced-after-ifdown", False, 2),
        ("storage-full", False, 1),
        ("busy-day", True, 1),
    ],
)
def test_a_scenario_runs_only_on_a_base_that_meets_its_needs(scenario, older_outage, count):
    assignment = Assignment("01", BatchEntry(scenario, "any", 1, older_outage), recorder=False, collects_during=False)
    assert len(find_obstacles(assignment, SITE)) == count


@pytest.mark.parametrize(
    ("name", "unrepaired"), [("customers-1", 10), ("customers-2", 10), ("customers-3", 10), ("customers-4", 12)]
)
def test_a_round_has_a_day_of_history_and_one_fault_in_each_episode(name, unrepaired):
    assignments = read_batch(HERE / f"batches/{name}.toml")
    assert all(each.history_h >= 24 and not each.conditions and not each.is_busy for each in assignments)
    groups = Counter(each.entry.group for each in assignments)
    assert groups.pop("healthy") == 5
    assert len(groups) == 9
    assert min(groups.values()) >= 3
    assert sum(each.entry.plain for each in assignments) == len(assignments) * 3 / 4
    assert sum(each.entry.unrepaired for each in assignments) == unrepaired


def test_a_history_needs_a_lab_that_can_age():
    settings = read_toml(HERE / "settings.example.toml", LabSettings)
    settings = replace(settings, site=str(HERE / "site.example.json"))
    entry = BatchEntry("nas-dies", "any", 1)
    assignments = [Assignment("01", entry, recorder=False, collects_during=False, history_h=26)]
    require_playable(assignments, settings)
    for command in ("", "my-lab catch-up"):
        with pytest.raises(DrillError, match="`age`"):
            require_playable(assignments, replace(settings, commands=replace(settings.commands, age=command)))


def test_an_unknown_scenario_is_an_error(tmp_path, capsys):
    (tmp_path / "batch.toml").write_text("episodes = [{ scenario = 'meteor', base = 'any', seed = 1 }]")
    assert main(["plan", str(tmp_path / "batch.toml")]) == 2
    assert "meteor" in capsys.readouterr().err


def truth_after(*changes, site=SITE, **notes):
    """Return the truth of a NAS that dies at 1000, on a base that was up at 100."""
    label = EpisodeLabel("", "", expected=["vm:310"])
    logbook = Logbook(label=label, fault=TrueFault(1000, None, ""), ready_at=100, collected_at={"cluster": 2000})
    vars(logbook).update(notes)
    assignment = Assignment("01", BatchEntry("nas-dies", "any", 1), recorder=False, collects_during=False)
    boot = [(0, "node:ash", "down"), (10, "node:ash", "ok"), (0, "vm:310", "down"), (50, "vm:310", "ok")]
    return conclude(assignment, site, logbook, [ProbeChange(*change) for change in (*boot, *changes)])


HANG = (1002, "vm:310", "hung"), (1100, "vm:310", "ok")
EARLY_STOP = (500, "ct:420", "down"), (540, "ct:420", "ok")


def test_the_boot_ends_the_outage_of_the_base_and_is_no_outage_itself(tmp_path):
    truth = truth_after(*HANG)
    assert truth.valid
    assert {(outage.subject, outage.end, outage.planned) for outage in truth.outages} == {
        ("node:ash", 10, True),
        ("vm:310", 1100, False),
    }
    write_truth(truth, tmp_path)
    assert read_json(tmp_path / "truth.json", Truth) == truth
    stored = json.loads((tmp_path / "truth.json").read_text())
    assert stored.keys() >= json.loads(recording_file("networking-restarted", ".truth.json").read_text()).keys()
    assert stored["chronic"] == []
    assert stored["outages"][0].keys() == {"subject", "effect", "start", "end", "planned", "source"}


def test_an_earlier_day_has_the_times_of_the_nodes_clocks():
    poweroff = TrueAction(-100, -99, "root", "ash", "ssh", "systemctl poweroff", "node:ash", "routine", ok=True)
    logbook = Logbook(ready_at=-200, actions=[poweroff], plans=[Plan(["node:ash"], -100, -80)])
    changes = [ProbeChange(at, "node:ash", state) for at, state in ((-300, "down"), (-290, "ok"), (-90, "down"))]
    truth = truth_after(*HANG, site=add_to_history(SITE, logbook, changes, behind_s=90000))
    assert truth.valid
    assert truth.actions[-1].at == -90100
    assert {(outage.start, outage.end) for outage in truth.outages if outage.planned} == {
        (SITE.past_outages[0].start, -90290),
        (-90090, 10),
    }


def test_an_episode_is_invalid_without_its_effect_or_with_an_unexplained_outage():
    assert not truth_after().valid
    assert not truth_after(*EARLY_STOP, *HANG).valid
    assert truth_after(*EARLY_STOP, *HANG, plans=[Plan(["ct:420"], 499, 510)]).valid


def test_another_incident_has_its_own_outages_and_must_have_one():
    interludes = [Interlude("crash", TrueFault(499, "ash", "it crashed"), Plan(["ct:420"], 499, 545))]
    truth = truth_after(*EARLY_STOP, *HANG, interludes=interludes)
    assert truth.valid
    assert [outage.subject for outage in truth.other_incidents[0].outages] == ["ct:420"]
    assert "ct:420" not in {outage.subject for outage in truth.outages}
    assert not truth_after(*HANG, interludes=interludes).valid


def test_the_repair_of_another_incident_is_routine_for_the_ticket():
    logbook = Logbook(role="repair")
    with logbook.belonging_to("crash"):
        logbook.act("root", "ash", "ssh", "pct start 420", "ct:420", lambda: None)
    logbook.act("root", "ash", "ssh", "qm start 310", "vm:310", lambda: None)
    actions = truth_after(*HANG, actions=logbook.actions).actions
    assert [(action.role, action.effect, action.belongs_to) for action in actions] == [
        ("routine", "unrelated chore", "setup"),
        ("routine", "repair", "crash"),
        ("repair", "repair", None),
    ]


def test_what_is_left_broken_must_still_be_broken_at_the_end():
    truth = truth_after(HANG[0], left_broken={"vm:310"}, healthy_at_end=True)
    assert (truth.valid, truth.healthy_at_end, truth.broken_at_end) == (True, False, {"vm:310": "hung"})
    assert not truth_after(*HANG, left_broken={"vm:310"}).valid


@pytest.mark.parametrize(
    ("ticket", "subject"), [("mail froze at TIME", "vm:310"), ("dns was slow at TIME", "node:ash")]
)
def test_the_ticket_has_a_subject_that_failed_and_a_local_time(ticket, subject):
    truth = truth_after(*HANG, label=EpisodeLabel("", ticket, expected=["quorum:ash", "vm:310"]))
    assert (truth.ticket_subject, truth.ticket_time) == (subject, "1970-01-01T01:15:00+01:00")
    assert truth.ticket.endswith("01:15")


def test_a_guest_that_goes_on_from_its_replica_has_lost_data():
    assert truth_after(*HANG, (1050, "vm:311", "ok", "birch")).data_lost == []
    assert truth_after(*HANG, (1050, "vm:311", "ok", "ash")).data_lost == ["vm:311"]


@pytest.mark.parametrize(("migrated_at", "lost"), [(1040, []), (1500, ["vm:311"])])
def test_a_migration_keeps_the_data_only_if_it_came_first(migrated_at, lost):
    move = TrueAction(migrated_at, migrated_at + 5, "root", None, "ssh", "qm migrate", "vm:311", "routine", ok=True)
    assert truth_after(*HANG, (1050, "vm:311", "ok", "ash"), actions=[move]).data_lost == lost
