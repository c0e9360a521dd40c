"""Files as people save them are read exactly, or refused with one line."""

import gzip
import json
import re

import pytest

from pveforensics.case.recognize import is_json_report
from pveforensics.common.user_text import decode_text, parse_json
from pveforensics.errors import PveForensicsWarning, UsageError
from pveforensics.migration.loading import load_document
from pveforensics.redaction.name_map import read_map
from pveforensics.rulepack.yamlfile import load_yaml

UNICODE = ["utf-8", "utf-16-le", "utf-16-be", "utf-32-le", "utf-32-be"]


def row(customer):
    return f"path;customer\nmay.tgz;{customer}\n"


@pytest.mark.parametrize("mark", ["", "\ufeff"])
@pytest.mark.parametrize("encoding", UNICODE)
def test_unicode_is_read_with_or_without_a_mark(encoding, mark):
    text = row("Żółw Ärzte")
    assert decode_text((mark + text.replace("\n", "\r\n")).encode(encoding), "list") == text


@pytest.mark.parametrize(
    ("customer", "page"),
    [
        ("Bäckerei Groß \u2013 Köln", "cp1252"),
        ("Société Générale", "cp1252"),
        ("Łukasz Żak", "cp1250"),
        ("Связь Телеком", "cp1251"),
        ("Kovač", "cp1250"),
        ("Der Speicher ist \u201ezu groß\u201c", "cp1252"),
        ("Peña lo sabe, se cambiará mañana", "cp1252"),
        ("Bilinen sorun, değiştirilecek", "cp1254"),
        ("株式会社のサーバーです", "cp932"),
    ],
)
def test_a_code_page_is_read_as_its_words_suggest_and_named(customer, page):
    with pytest.warns(PveForensicsWarning, match="^list .* guessed") as caught:
        assert decode_text(row(customer).encode(page), "list") == row(customer)
    named = re.search(r"cp\d+", str(caught[0].message))[0]
    assert row(customer).encode(page).decode(named) == row(customer)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize(
    "text",
    ["", "a", "{}", "ñ", row("Muñoz"), row("a+AGE-"), row("~{abc~}"), "# coding: cp1251\nä", "x" * 300_000 + "ä"],
    ids=lambda text: ascii(text[-12:]),
)
def test_unicode_is_never_taken_for_another_encoding(text, encoding):
    assert decode_text(text.encode(encoding), "list") == text


DAMAGED = {
    "a code page behind a mark": row("Birch").encode("utf-8-sig") + row("Jörg").encode("cp1252"),
    "cut UTF-8": row("Jörg").encode() + "ö".encode()[:1],
    "cut UTF-16": row("Birch").encode("utf-16")[:-1],
    "UTF-16 appended to UTF-8": row("Birch").encode() * 4 + row("Jörg").encode("utf-16-le"),
    "binary": bytes(range(32)) * 4,
}


@pytest.mark.parametrize("data", DAMAGED.values(), ids=DAMAGED)
def test_a_damaged_file_is_refused(data):
    with pytest.raises(UsageError, match=r"^list is not a text file, or it is damaged"):
        decode_text(data, "list")


def test_no_break_spaces_are_replaced_only_if_they_break_the_syntax_of_yaml(tmp_path):
    assert parse_json('{"a": "9\u00a0GB"}'.encode(), "file") == {"a": "9\u00a0GB"}
    with pytest.raises(UsageError, match="line 2 column 1"):
        parse_json('{\n\u00a0"a": 9}'.encode(), "file")
    path = tmp_path / "rule.yaml"
    path.write_text("a: 9\u00a0GB\n", "utf-32")
    assert load_yaml(path) == {"a": "9\u00a0GB"}
    path.write_text("a:\n\u00a0\u00a0b:\u00a0c\n", "utf-16")
    assert load_yaml(path) == {"a": {"b": "c"}}
    path.write_text("reason: Peña lo sabe, se cambiará mañana\n", "cp1252")
    with pytest.warns(PveForensicsWarning, match="cp1252"):
        assert load_yaml(path) == {"reason": "Peña lo sabe, se cambiará mañana"}


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-be", "utf-32"])
@pytest.mark.parametrize("pack", [bytes, gzip.compress])
def test_a_report_that_was_saved_again_is_recognized_and_read(tmp_path, encoding, pack):
    report = {"schema": "pveforensics.case/1", "cluster": {"name": "höhe" * 300}}
    path = tmp_path / "saved.json"
    path.write_bytes(pack(json.dumps(report, indent=4, sort_keys=True, ensure_ascii=False).encode(encoding)))
    assert is_json_report(path)
    assert load_document(path.read_bytes()).cluster.name == "höhe" * 300


def test_a_map_that_was_saved_again_is_read(tmp_path):
    names = {"host": {"eiche": "node4"}}
    path = tmp_path / "map.json"
    path.write_text(json.dumps({"schema": "pveforensics.redact-map/1", "key": "ab", "names": names}), "utf-16")
    assert read_map(str(path)).names == names
