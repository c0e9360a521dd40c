"""Tests that the shortcuts for plain journal entries give the same lines as the readers for any entry."""

import json

import pytest

from pveforensics.sources.logs.scan.line_batches import LONGEST_LINE
from pveforensics.sources.saved_text import journal_entries
from pveforensics.sources.saved_text.journal_entries import JournalEntries
from pveforensics.sources.saved_text.line_changes import split_lines

FIELDS = {
    "__CURSOR": "s=5e;i=1;b=b0;m=1;t=64cf2d0a8f240;x=1",
    "__REALTIME_TIMESTAMP": "1773454380000000",
    "_HOSTNAME": "pve1",
    "SYSLOG_IDENTIFIER": "corosync",
    "MESSAGE": "link is down",
    "_PID": "7",
    "PRIORITY": "6",
}
HEADER = "2026-03-14T02:13:00.000000+0000 pve1 corosync[7]: "
EXPORT = "".join(f"{name}={value}\n" for name, value in FIELDS.items()) + "\n"


def export_with_binary(message: str) -> str:
    size = len(message).to_bytes(8, "little").decode()
    return EXPORT.replace("MESSAGE=link is down", f"MESSAGE\n{size}{message}")


def json_with(**changed: object) -> str:
    return json.dumps(FIELDS | changed) + "\n"


JSON = json_with()
ODD_EXPORTS = {
    "plain": EXPORT,
    "binary message": export_with_binary("first\nsecond"),
    "field within a message": export_with_binary("first\n_PID=8"),
    "cursor within a message": export_with_binary("first\n__CURSOR=s=1"),
    "unused binary field": EXPORT.replace("_HOSTNAME", "BLOB\n\x01\0\0\0\0\0\0\0x\n_HOSTNAME"),
    "repeated field": EXPORT.replace("PRIORITY=6", "MESSAGE=another"),
    "indented field": EXPORT.replace("_PID", "  _PID"),
    "crlf": EXPORT.replace("\n", "\r\n"),
    "cut in a name": EXPORT.partition("_IDENTIFIER")[0] + "\n",
    "cut before the time": "__CURSOR=s=5e\n",
    "time only in the cursor": EXPORT.replace("__REALTIME_TIMESTAMP", "OTHER"),
    "damaged time": EXPORT.replace("1773454380000000", "17734x"),
    "no empty line": EXPORT[:-1],
}
ODD_JSON = {
    "plain": JSON,
    "binary message": json_with(MESSAGE=list(b"first\nsecond")),
    "cursor within a message": json_with(MESSAGE="first\n__CURSOR=s=1"),
    "repeated field": json_with(MESSAGE=["first", "second"]),
    "repeated key": JSON.replace('"PRIORITY"', '"MESSAGE"'),
    "oversized message": json_with(MESSAGE=None),
    "number": json_with(_PID=7),
    "unused list": json_with(PRIORITY=["6", "3"]),
    "half a character": json_with(PRIORITY="\ud83d"),
    "crlf": JSON.replace("\n", "\r\n"),
    "cut": JSON[:120] + "\n",
    "two in a line": f"{JSON.strip()},{JSON}",
    "pretty": json.dumps(FIELDS, indent=4) + "\n",
}


def convert(text: str) -> tuple[list[str], int]:
    """Return the converted lines and the number of damaged entries."""
    lines = text.split("\n")
    change = JournalEntries().find_change(lines)
    assert change is not None
    return list(change(lines)), change.damaged


@pytest.mark.parametrize(
    "text",
    [
        *(pytest.param(EXPORT + odd + EXPORT, id=f"export, {name}") for name, odd in ODD_EXPORTS.items()),
        *(pytest.param(JSON + odd + JSON, id=f"json, {name}") for name, odd in ODD_JSON.items()),
    ],
)
def test_shortcuts_do_not_change_the_result(text: str, monkeypatch: pytest.MonkeyPatch) -> None:
    fast = convert(text)
    monkeypatch.setattr(journal_entries, "_read_plain_export", lambda _: None)
    monkeypatch.setattr(journal_entries, "_read_plain_json", lambda _: None)
    assert fast == convert(text)
    assert fast[0].count(f"{HEADER}link is down") >= 2


def test_plain_entries_take_the_shortcuts(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delattr(journal_entries, "_used_fields")
    for text in (EXPORT, JSON):
        assert f"{HEADER}link is down" in convert(text)[0]


def test_each_line_has_the_number_of_its_message() -> None:
    lines, damaged = convert(EXPORT + export_with_binary("first\nsecond") + ODD_EXPORTS["crlf"])
    numbered = {number: line.removeprefix(HEADER) for number, line in enumerate(lines, 1) if line}
    assert numbered == {5: "link is down", 13: "first second", 23: "link is down"}
    assert damaged == 0


@pytest.mark.parametrize("other_field", ["MESSAGE_ID=39f5", "AUDIT_MESSAGE=x"])
def test_the_log_line_has_the_line_number_of_the_message_field(other_field: str) -> None:
    text = EXPORT.replace("_HOSTNAME", f"{other_field}\n_HOSTNAME")
    lines, _ = convert(text)
    assert lines.index(f"{HEADER}link is down") == text.split("\n").index("MESSAGE=link is down")


def assert_text_converts_like_its_lines(text: str, piece_size: int) -> None:
    pieces = [text[start : start + piece_size] for start in range(0, len(text), piece_size)]
    change = JournalEntries().find_change(text.split("\n"))
    assert change is not None
    expected = "\n".join(change(split_lines(pieces))), change.damaged
    assert ("\n".join(change.convert_text(pieces)), change.damaged) == expected


@pytest.mark.parametrize("piece_size", [1, 100, 10_000])
@pytest.mark.parametrize("odd", ODD_EXPORTS)
def test_text_in_pieces_converts_like_its_lines(odd: str, piece_size: int) -> None:
    entry = ODD_EXPORTS[odd]
    for preamble in ("", "\n", "MESSAGE=rest of an entry\n"):
        assert_text_converts_like_its_lines(preamble + entry + EXPORT + entry, piece_size)


def test_an_overlong_entry_converts_like_its_lines() -> None:
    overlong = EXPORT.replace("link is down", "x" * 3 * LONGEST_LINE)
    assert_text_converts_like_its_lines(EXPORT + overlong + EXPORT + EXPORT, LONGEST_LINE)
