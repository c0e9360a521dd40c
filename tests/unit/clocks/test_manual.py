"""A time zone or clock offset that the user sets for one node replaces what the bundle indicates."""

import json
import warnings

import pytest
from typer.testing import CliRunner

from pveforensics import pipeline
from pveforensics.cli import _guarded, app
from pveforensics.clocks.manual import parse_clock_offset
from pveforensics.errors import PveForensicsWarning, UsageError
from pveforensics.model import Options
from pveforensics.rulepack import load_pack

pytestmark = pytest.mark.filterwarnings("error::pveforensics.errors.PveForensicsWarning")


@pytest.fixture(scope="module")
def pack():
    return load_pack((), examples=False)


@pytest.fixture
def bundle(tmp_path, monkeypatch):
    """Return a function that writes three memberships for each node, whose clock is ahead by the given minutes."""
    monkeypatch.chdir(tmp_path)

    def write(stamp="2026-11-22T{time}+00:00", has_shared_events=True, **minutes_ahead):
        for number, (node, ahead) in enumerate(minutes_ahead.items()):
            lines = []
            for minute in (10, 20, 30):
                ring = minute if has_shared_events else minute + number
                written = stamp.format(time=f"09:{minute + ahead}:00")
                lines.append(
                    f"{written} {node} corosync[900]:   [TOTEM ] A new membership (1.{ring}) was formed. Members\n"
                )
            (tmp_path / "b" / node / "etc").mkdir(parents=True)
            (tmp_path / "b" / node / "etc" / "timezone").write_text("Etc/UTC\n")
            (tmp_path / "b" / node / "syslog").write_text("".join(lines))

    return write


def analyze(pack, **options):
    return pipeline.analyze(["b"], pack, Options(year=2026, **options))


def times_of(case, node):
    return [event.at.iso()[11:19] for event in case.events if event.node == node]


def offsets_of(case):
    return {node.name: node.clock_offset_s for node in case.nodes if node.in_bundle}


def test_the_zone_of_one_node_overrides_its_files(bundle, pack):
    bundle("Nov 22 {time}", has_shared_events=False, kestrel=0, osprey=0)
    case = analyze(pack, timezone="Europe/Berlin", timezones={"OSPREY.example.com": "America/New_York"})
    assert (times_of(case, "kestrel")[0], times_of(case, "osprey")[0]) == ("09:10:00", "14:10:00")
    assert case.options.timezones == {"osprey": "America/New_York"}


def test_a_timestamp_with_an_offset_is_not_reinterpreted(bundle, pack):
    bundle(kestrel=0)
    assert times_of(analyze(pack, timezones={"kestrel": "Asia/Tokyo"}), "kestrel")[0] == "09:10:00"


def test_an_offset_moves_events_and_the_window_but_not_the_evidence(bundle, pack):
    bundle(has_shared_events=False, kestrel=0, osprey=0)
    case = analyze(pack, clock_offsets={"osprey": 90}, since="2026-11-22T09:09Z", until="2026-11-22T09:29Z")
    assert times_of(case, "kestrel") == ["09:10:00", "09:20:00"]
    assert times_of(case, "osprey") == ["09:18:30", "09:28:30"]
    assert next(event.evidence[0].at.iso()[11:19] for event in case.events if event.node == "osprey") == "09:20:00"


@pytest.mark.parametrize(
    ("manual", "expected"),
    [
        ({"osprey": 120}, {"kestrel": 0, "osprey": 120}),
        ({"kestrel": -120}, {"kestrel": -120, "osprey": 0}),
        ({"kestrel": -60, "osprey": 60}, {"kestrel": -60, "osprey": 60}),
    ],
)
def test_an_offset_that_fits_the_logs_is_applied_once_without_a_warning(bundle, pack, manual, expected):
    bundle(kestrel=0, osprey=2)
    case = analyze(pack, clock_offsets=manual)
    assert offsets_of(case) == expected
    assert times_of(case, "kestrel") == times_of(case, "osprey")


@pytest.mark.parametrize(
    ("node", "seconds", "shown"), [("osprey", 0, "was 2 min ahead of"), ("heron", 90, "agreed with")]
)
def test_an_offset_that_contradicts_the_logs_wins_with_a_warning(bundle, pack, node, seconds, shown):
    bundle(heron=0, kestrel=0, osprey=2)
    with pytest.warns(PveForensicsWarning, match=f"the clock of {node} {shown}"):
        case = analyze(pack, clock_offsets={node: seconds})
    assert offsets_of(case) == {"heron": 0, "kestrel": 0, "osprey": 120, node: seconds}


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"timezones": {"falcon": "UTC"}}, "falcon: .* kestrel, osprey"),
        ({"clock_offsets": {"falcon": 5}}, "falcon: .* kestrel, osprey"),
        ({"timezones": {"osprey": "Mars/Olympus"}}, "Mars/Olympus"),
        ({"clock_offsets": {"osprey": "90"}}, "number of seconds"),
        ({"clock_offsets": {"osprey": float("nan")}}, "number of seconds"),
        ({"clock_offsets": {"osprey": 1e30}}, "10 years"),
    ],
)
def test_invalid_settings_are_usage_errors(bundle, pack, options, message):
    bundle(kestrel=0, osprey=0)
    with pytest.raises(UsageError, match=message):
        analyze(pack, **options)


def test_the_report_does_not_present_a_manual_offset_as_measured(bundle):
    bundle(has_shared_events=False, kestrel=0)
    page = CliRunner().invoke(app, ["analyze", "b", "--clock-offset", "kestrel=+90s", "-o", "-"]).stdout
    assert "The clock is assumed to have been 90 s ahead (set with" in page


def test_offsets_need_a_unit():
    assert [parse_clock_offset(text) for text in ("+90s", "-2m", "+1h30m", "1.5min")] == [90, -120, 5400, 90]
    for text in ("90", "0", "1h30", "+", "s", "1m-5s"):
        with pytest.raises(UsageError, match="unit"):
            parse_clock_offset(text)


def test_inventory_and_timeline_apply_the_offset(bundle):
    bundle(has_shared_events=False, kestrel=0)
    printed = CliRunner().invoke(app, ["inventory", "b", "--clock-offset", "kestrel=-2m", "--json", "-"]).stdout
    inventory = json.loads(printed)
    assert inventory["generator"]["options"]["clock_offsets"] == {"kestrel": -120}
    assert inventory["nodes"][0]["coverage"][0]["start"].startswith("2026-11-22T09:12:00")
    printed = CliRunner().invoke(app, ["timeline", "b", "--all", "--clock-offset", "kestrel=-2m"]).stdout
    assert printed.startswith("2026-11-22T09:12:00.000Z")


@pytest.mark.parametrize("command", ["analyze", "inventory"])
@pytest.mark.parametrize(("node", "code"), [("osprey", 0), ("ospray", 2)])
def test_redaction_covers_the_names_in_options_warnings_and_errors(bundle, capsys, command, node, code):
    bundle(kestrel=0, osprey=0)
    warnings.simplefilter("always", PveForensicsWarning)
    words = [command, "b", "--redact", "--json", "-", "--clock-offset", f"{node}=+90s", "--timezone", f"{node}=UTC"]
    assert _guarded(lambda: app(words, standalone_mode=False)) == code
    printed = capsys.readouterr()
    assert "ospr" not in printed.out + printed.err
    assert "kestrel" not in printed.out + printed.err
    assert ("warning: The logs show" in printed.err) == (command == "analyze" and code == 0)
