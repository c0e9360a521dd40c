"""The case document: its keys, its times, its evidence, and the way there and back."""

import gzip
import json
import os
from pathlib import Path

import cases
import msgspec
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from support.variations import rounds

from pveforensics.case import document, schema
from pveforensics.errors import UsageError
from pveforensics.migration.loading import load_document, parse_document
from pveforensics.model import Event, Options
from pveforensics.report.html import report_html
from pveforensics.report.markdown import markdown_summary
from pveforensics.report.story.compose import StoryReport, tell_report
from pveforensics.report.terminal import terminal_summary

GOLDEN = Path(__file__).parents[1] / "report" / "golden" / "fenced.json"
KEYS = {
    "": "schema generator complete bundles cluster nodes sources not_read intervals events partitions beliefs placement changes findings incidents checks benign unexplained evidence",
    "generator": "name version rules_sha256 options now",
    "bundles": "name size sha256",
    "cluster": "name nodes expected_votes quorum qdevice",
    "nodes": "name nodeid in_bundle timezone timezone_basis year_basis clock_offset_s clock_error_s boots coverage",
    "sources": "path node kind size sha256 lines first last",
    "not_read": "path reason",
    "intervals": "subject state start end start_error_s end_error_s evidence",
    "events": "id kind node at error_s basis fields count evidence",
    "partitions": "start end groups",
    "beliefs": "node start end quorate members master lrm",
    "findings": "id rule class criticality confidence title summary nodes guests storages jobs start end evidence causes ruled_out remedies stopwatch docs",
    "incidents": "id title start end root findings links impact",
    "checks": "rule outcome reason",
    "benign": "text why evidence",
}


@pytest.mark.parametrize("part", KEYS)
def test_every_key_of_the_contract_is_present(part):
    whole = document.case_document(cases.fenced())
    value = whole[part] if part else whole
    assert value, "the part must have something to look at"
    for one in value if isinstance(value, list) else [value]:
        assert set(KEYS[part].split()) <= set(one)


def test_inner_keys_of_the_contract():
    whole = document.case_document(cases.fenced())
    finding = next(each for each in whole["findings"] if each["class"] == "fencing")
    assert set(finding["causes"][0]) >= {"cause", "confidence", "for", "against"}
    assert set(finding["ruled_out"][0]) >= {"cause", "why", "evidence"}
    assert set(finding["remedies"][0]) >= {"text", "command", "caution"}
    assert finding["stopwatch"][0] == {
        "step": "lock lost to watchdog expired",
        "expected_s": [42.0, 61.0],
        "measured_s": 46.0,
        "note": "",
        "start": "2026-03-14T02:10:25.000Z",
    }
    assert set(whole["incidents"][0]["links"][0]) == {"from", "to", "why"}
    assert set(whole["incidents"][0]["impact"]["guests"][0]) >= {"guest", "name", "down_from", "down_to", "data_age_s"}
    assert {"start", "end", "ended_by"} <= set(whole["nodes"][0]["boots"][0])
    assert {"ring", "nodes", "votes", "quorate"} == set(whole["partitions"][0]["groups"][0])
    evidence = next(iter(whole["evidence"].values()))
    assert set(evidence) >= {"path", "line", "node", "at", "written", "text", "match", "before", "after"}


def test_an_empty_case_has_empty_lists_and_nothing_missing():
    whole = document.case_document(cases.empty())
    assert set(KEYS[""].split()) <= set(whole)
    assert whole["placement"] == whole["changes"] == whole["findings"] == []


def test_times_are_utc_with_milliseconds_or_null():
    whole = document.case_document(cases.fenced())
    fencing = next(each for each in whole["findings"] if each["class"] == "fencing")
    assert fencing["start"] == "2026-03-14T02:11:11.000Z"
    assert next(each for each in whole["intervals"] if each["subject"] == "link:alpha/beta/0")["end"] is None


@pytest.mark.parametrize("name", cases.ALL)
def test_all_evidence_that_is_cited_is_there(name):
    whole = document.case_document(cases.ALL[name]())

    def cited(value):
        if isinstance(value, dict):
            for key, each in value.items():
                if key in ("evidence", "for", "against") and isinstance(each, list):
                    yield from each
                else:
                    yield from cited(each)
        elif isinstance(value, list):
            for each in value:
                yield from cited(each)

    parts = {key: value for key, value in whole.items() if key != "evidence"}
    assert set(cited(parts)) == set(whole["evidence"])


def test_the_golden_document_of_a_fenced_node():
    data = document.document_json(document.case_document(cases.fenced()))
    if os.environ.get("UPDATE_GOLDEN"):
        GOLDEN.write_bytes(data)
    assert json.loads(data) == json.loads(GOLDEN.read_bytes()), (
        "changed on purpose? run again with UPDATE_GOLDEN=1 and review the difference"
    )


@pytest.mark.parametrize("name", cases.ALL)
def test_a_document_read_back_draws_the_same_bytes(name):
    whole = cases.document(cases.ALL[name]())
    again = load_document(document.document_json(whole))
    assert document.document_json(again) == document.document_json(whole)
    assert report_html(again) == report_html(whole)
    assert markdown_summary(again) == markdown_summary(whole)
    assert terminal_summary(again) == terminal_summary(whole)


@pytest.mark.parametrize("name", cases.ALL)
def test_a_summary_that_was_made_once_gives_every_output(name):
    whole = document.case_document(cases.ALL[name]())
    summary = StoryReport(whole)
    for _ in range(2):
        assert report_html(summary) == report_html(whole)
        assert markdown_summary(summary) == markdown_summary(whole)
        assert terminal_summary(summary) == terminal_summary(whole)


@pytest.mark.parametrize(
    "name",
    [
        *sorted(cases.ALL.keys() - {"hostile"}),
        *(k for k, payload in enumerate(cases.PAYLOADS) if "\ud83d" not in payload),
    ],
)
def test_a_document_with_types_is_the_plain_one(name):
    case = cases.ALL[name]() if name in cases.ALL else cases.hostile(cases.PAYLOADS[name])
    typed, plain = document.make_document(case), document.case_document(case)
    assert document.document_json(typed) == document.document_json(plain)
    assert msgspec.convert(plain, schema.Document) == typed


def alike(one, other):
    """Whether two values are equal with all types within: 1 and 1.0 are drawn differently."""
    if type(one) is not type(other):
        return False
    if isinstance(one, msgspec.Struct):
        return all(alike(getattr(one, name), getattr(other, name)) for name in one.__struct_fields__)
    if isinstance(one, dict):
        return list(one) == list(other) and all(alike(one[key], other[key]) for key in one)
    if isinstance(one, list | tuple):
        return len(one) == len(other) and all(map(alike, one, other))
    return one == other


@pytest.mark.parametrize("name", [name for name in cases.ALL if name != "hostile"])
def test_direct_rendering_matches_rendering_after_a_round_trip(name):
    typed = cases.document(cases.ALL[name]())
    assert parse_document(typed) is typed
    assert alike(typed, msgspec.json.decode(msgspec.json.encode(typed), type=schema.Document))


def test_a_document_is_written_as_json_writes_it():
    many = document.case_document(cases.many(4, 130))
    assert document.document_json(many).decode() == json.dumps(many, ensure_ascii=False, indent=1) + "\n"


@pytest.mark.parametrize("number", [7, 2**64, -(2**70)])
@pytest.mark.parametrize("text", ["\ud83d\ude00", "\udcff", "plain \u00e4"])
def test_any_text_and_number_can_be_written(number, text):
    read = json.loads(document.document_json({"schema": schema.SCHEMA, "numbers": [number], "texts": {"a": [text]}}))
    assert read["numbers"] == [number]
    assert read["texts"]["a"] == [json.loads(json.dumps(text))]


def test_lone_surrogates_survive_as_json_escapes():
    data = document.document_json(document.case_document(cases.hostile("\udcff\udc80")))
    assert rb"\udcff\udc80" in data
    data.decode("utf-8")


@pytest.mark.parametrize("items", [1, 2, 100])
@pytest.mark.parametrize("text", ["a\n ]\n}", "\udcff\udc80"])
def test_the_pieces_of_a_report_are_its_json(text, items, monkeypatch):
    monkeypatch.setattr(document, "_ITEMS_PER_PIECE", items)
    report = document.make_document(cases.hostile(text))
    assert b"".join(document.document_pieces(report)) == document.document_json(report)


def test_the_document_contains_no_local_directory_paths():
    case = cases.case(cases.fenced().nodes, options=Options(rules=("/home/someone/secret-project/my-rules/",)))
    data = document.document_json(document.case_document(case))
    assert b"my-rules" in data
    assert b"someone" not in data


def test_many_events_are_bounded_and_cited_ones_stay():
    cited = cases.line("alpha", 600, "corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down", 4711)
    noise = tuple(
        Event("noise", "alpha", cases.t(k), {}, (cases.line("alpha", k, "x: y", 10_000 + k),)) for k in range(5000)
    )
    fenced = cases.fenced()
    case = cases.case(
        fenced.nodes,
        findings=fenced.findings,
        events=(*noise, Event("corosync_link_down", "alpha", cases.t(600), {}, (cited,))),
    )
    whole = document.case_document(case)
    assert len(whole["events"]) <= document.EVENTS_KEPT + 1
    assert whole["events_total"] == 5001
    assert any(event["kind"] == "corosync_link_down" for event in whole["events"])


@pytest.mark.parametrize(
    "data",
    [
        b"",
        b"{}",
        b"[]",
        b"null",
        b"\xff\xfe",
        b"<html>",
        b'{"schema": "other/1"}',
        b'{"schema": "pveforensics.case/2"}',
        b'{"schema": 1}',
        b"[" * 100_000,
        b'{"schema": "pveforensics.case/1", "findings": [{"id": 3}]}',
        b'{"schema": "pveforensics.case/1", "nodes": {}}',
        b'{"schema": "pveforensics.case/1", "x": NaN}',
    ],
)
def test_a_foreign_or_broken_document_is_a_usage_error_of_one_line(data):
    with pytest.raises(UsageError) as raised:
        load_document(data, "case.json")
    assert str(raised.value).startswith("case.json ")
    assert "\n" not in str(raised.value)


@pytest.mark.parametrize("text", ["", "yesterday", "<b>x</b>", "2026-03-14", "2026-03-14T02:11:11.000Z or so"])
def test_a_text_in_place_of_a_time_is_refused_with_its_place(text):
    whole = document.case_document(cases.fenced())
    whole["nodes"][0]["boots"][0]["next_start"] = text
    with pytest.raises(UsageError) as raised:
        load_document(document.document_json(whole), "case.json")
    assert str(raised.value) == "case.json is damaged: Expected a time - at `$.nodes[0].boots[0].next_start`"


def test_a_packed_document_is_read_and_a_damaged_one_is_a_usage_error():
    data = document.document_json(document.case_document(cases.fenced()))
    packed = gzip.compress(data)
    assert load_document(packed) == load_document(data)
    for broken in (packed[:-100], packed[:40] + b"????" + packed[44:], packed[:5]):
        with pytest.raises(UsageError, match=r"^case\.json\.gz is damaged"):
            load_document(broken, "case.json.gz")


def test_a_document_of_a_newer_version_still_draws():
    whole = document.case_document(cases.fenced()) | {"new_part": [1, 2]}
    whole["findings"][0]["new_key"] = {"a": 1}
    assert "alpha was reset" in report_html(load_document(document.document_json(whole)))


_TEXTS = st.one_of(
    st.text(max_size=8), st.sampled_from(["2026-03-14T02:00:00.000Z", "alpha", "node:alpha", "e-1", "fencing", "high"])
)
_VALUES = st.recursive(
    st.one_of(
        st.none(),
        st.booleans(),
        st.integers(-(10**20), 10**20),
        st.floats(allow_nan=False, allow_infinity=False),
        _TEXTS,
    ),
    lambda inner: st.one_of(st.lists(inner, max_size=3), st.dictionaries(_TEXTS, inner, max_size=3)),
    max_leaves=6,
)


_FENCED = document.document_json(document.case_document(cases.fenced()))


@settings(max_examples=rounds(150))
@given(st.sampled_from(sorted(json.loads(_FENCED))), st.integers(0, 9), _VALUES, st.text(max_size=6))
def test_a_document_with_one_damaged_value_draws_or_is_refused(part, place, value, key):
    whole = json.loads(_FENCED)
    target = whole[part]
    if isinstance(target, list) and target:
        one = target[place % len(target)]
        if isinstance(one, dict):
            one[sorted(one)[place % len(one)]] = value
        else:
            target[0] = value
    elif isinstance(target, dict) and target:
        target[key or sorted(target)[place % len(target)]] = value
    else:
        whole[part] = value
    try:
        loaded = load_document(json.dumps(whole).encode("utf-8", "surrogatepass"))
    except UsageError:
        return
    report = tell_report(loaded)
    assert report_html(report).startswith("<!doctype html>")
    assert len(markdown_summary(report)) <= 4000
    terminal_summary(report)


def test_the_sample_of_events_has_the_rare_kinds():
    events = [Event("session.opened", "alpha", cases.t(second)) for second in range(2 * document.EVENTS_KEPT)]
    events.insert(1, Event("backup.guest_failed", "alpha", cases.t(0)))
    listed = document.case_document(cases.case(cases.fenced().nodes, events=tuple(events)))["events"]
    assert {event["kind"] for event in listed} == {"session.opened", "backup.guest_failed"}
