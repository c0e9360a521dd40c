"""--note adds what no log shows, and changes nothing else."""

import json

import pytest
from support.bundles.edited_node import EditedNode
from support.command_line import run

import pveforensics
from pveforensics.clocks.dating.typed_notes import split_note
from pveforensics.clocks.dating.window import parse_incident_time
from pveforensics.errors import UsageError
from pveforensics.model import WallClock
from pveforensics.timebase import parse_moment

NOTES = ["Ticket <b>7</b>, ” vm:101 password=hunter2", "02:51 Replaced the cable of alpha", "yesterday 08:00 Moved"]


@pytest.fixture(scope="module")
def directory(tmp_path_factory):
    """Return a directory with a bundle and its report. VM 101 has been down since 02:50."""
    root = tmp_path_factory.mktemp("notes")
    node = EditedNode()
    node.now += 600
    node.start(101, fails=True)
    pveforensics.analyze(node.collect(root / "bundle")).to_json(root / "plain.json")
    return root


def split(note):
    last = parse_moment("2026-03-14T12:00:00Z")
    at, text = split_note(note, lambda time: parse_incident_time(time, last, WallClock()))
    return at and at.iso()[8:16], text


@pytest.mark.parametrize(
    ("time", "text", "expected"),
    [
        *(("01:05", text, "14T01:05") for text in ("The cable", "2 disks", "PSU replaced", "SMART failed", "Sat down")),
        *(
            ("", text, None)
            for text in ("2 disks failed", "5m cable", "May be the fan", "Now it works", "10.0.0.1 too")
        ),
        ("01:05 CET:", "Done", "14T00:05"),
        ("yesterday 22:00 -", "Done", "13T22:00"),
        ("Mar 13 9:30 pm", "Done", "13T21:30"),
        ("2026-03-12 07:00:09", "Done", "12T07:00"),
        ("2026-03-12T07:00Z", "Done", "12T07:00"),
        ("-2h", "Done", "14T10:00"),
        ("2 hours ago", "Done", "14T10:00"),
    ],
)
def test_the_time_takes_no_word_of_the_text(time, text, expected):
    assert split(f"{time} {text}") == (expected, text)


@pytest.mark.parametrize(
    ("note", "expected"),
    [
        ("Friday deployments are now banned", (None, "Friday deployments are now banned")),
        ("04:44 Sunday backup job was running", ("14T04:44", "Sunday backup job was running")),
        ("04:44 Sunday HA tests ran", ("14T04:44", "Sunday HA tests ran")),
        ("Midnight backups were moved", (None, "Midnight backups were moved")),
        ("Yesterday we replaced the cable", ("13T00:00", "Yesterday we replaced the cable")),
        ("2 hours ago the UPS failed", ("14T10:00", "2 hours ago the UPS failed")),
        ("22:00 Friday Ceph was updated", ("13T22:00", "Friday Ceph was updated")),
        ("22:00 Friday: updated Ceph", ("13T22:00", "updated Ceph")),
        ("Friday 22:00 updated Ceph", ("13T22:00", "updated Ceph")),
    ],
)
def test_a_word_that_may_belong_to_the_sentence_stays_in_it(note, expected):
    assert split(note) == expected


@pytest.mark.parametrize(
    ("time", "expected"),
    [("06:30", "02T06:30"), ("22:00", "01T22:00"), ("yesterday 06:30", "01T06:30"), ("today 23:00", "02T23:00")],
)
def test_a_time_without_a_date_is_the_one_nearest_to_the_incident(directory, time, expected):
    case = pveforensics.analyze(directory / "bundle", notes=f"{time} Replaced the cable")
    assert case.document.annotations[0].at[8:16] == expected


@pytest.mark.parametrize("note", ["", "01:05", "25:61 Done", "2026-13-01 Done", "long " * 500], ids=len)
def test_an_invalid_note_is_refused(note):
    with pytest.raises(UsageError, match="--note"):
        split(note)


def test_notes_are_text_in_every_output_and_decide_nothing(directory):
    case = pveforensics.analyze(directory / "bundle", notes=NOTES)
    document = json.loads(case.to_json())
    assert [(note["at"], note["incident"]) for note in document["annotations"]] == [
        ("2026-02-01T08:00:00.000Z", None),
        ("2026-02-02T02:51:00.000Z", document["summary"]["incident"]),
        (None, None),
    ]
    assert document | {"annotations": [], "stories": []} == json.loads((directory / "plain.json").read_text()) | {
        "stories": []
    }
    for output in (case.to_html(), case.to_markdown(), case.to_jira(), case.to_postmortem()):
        assert "“Replaced the cable of alpha”" in output
        assert "101 password" in output
        assert [text for text in ("hunter2", "VM 101 password") if text in output] == []
    assert "<b>7" not in case.to_html() + case.to_markdown()


@pytest.mark.parametrize("command", [("render", "plain.json"), ("analyze", "bundle", "--jobs", "1")])
def test_a_note_is_redacted(directory, command):
    done = run(*command, "--note", NOTES[1], "--note", NOTES[0], "--redact", "-o", f"{command[0]}.html", cwd=directory)
    assert "Note (02:51:00): “Replaced the cable of " in done.stdout
    page = (directory / f"{command[0]}.html").read_text()
    assert [text for text in ("of alpha", "hunter2") if text in page] == []


def test_render_keeps_earlier_notes_and_adds_none_to_a_redacted_report(directory):
    pveforensics.analyze(directory / "bundle", notes="First").to_json(directory / "noted.json")
    assert "Note: “First”\nNote: “Second”" in run("render", "noted.json", "--note", "Second", cwd=directory).stdout
    pveforensics.analyze(directory / "bundle", redact=True).to_json(directory / "redacted.json")
    assert run("render", "redacted.json", "--note", "alpha", cwd=directory).returncode == 2


def test_many_notes_do_not_displace_the_repair_from_the_ticket(directory):
    case = pveforensics.analyze(directory / "bundle", notes=[f"Call {number}" + " word" * 90 for number in range(30)])
    assert "qm start 101" in case.to_markdown()
    assert "more notes" in case.to_markdown()
