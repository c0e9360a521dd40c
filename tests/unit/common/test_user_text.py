"""Files as people save them are read exactly, or refused with one line."""

import gzip
import json

import pytest

from pveforensics.case.recognize import is_json_report
from pveforensics.common.user_text import decode_text, parse_json
from pveforensics.errors import UsageError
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


def test_utf16_that_powershell_appended_to_a_file_is_read():
    first, added = row("Birch") * 4, row("Jörg")
    assert decode_text(first.encode() + added.encode("utf-16-le"), "list") == first + added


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
def test_a_code_page_is_read_as_its_words_suggest(customer, page):
    assert decode_text(row(customer).encode(page), "list") == row(customer)


@pytest.mark.parametrize(
    ("data", "problem"),
    [
        (row("Jörg").encode() + row("Jörg").encode("cp1252"), "line 4 is not valid UTF-8"),
        (row("Birch").encode("utf-16")[:-1], "not valid UTF-16"),
        (bytes(range(32)) * 4, "not a text file"),
    ],
)
def test_a_damaged_file_is_refused(data, problem):
    with pytest.raises(UsageError, match=f"^list .*{problem}"):
        decode_text(data, "list")


def test_no_break_spaces_are_replaced_only_if_they_break_the_syntax(tmp_path):
    assert parse_json('{"a": "9\u00a0GB"}'.encode(), "file") == {"a": "9\u00a0GB"}
    assert parse_json('{\n\u00a0"a":\u00a0"9\u00a0GB"}'.encode(), "file") == {"a": "9 GB"}
    path = tmp_path / "rule.yaml"
    path.write_text("a: 9\u00a0GB\n", "utf-32")
    assert load_yaml(path) == {"a": "9\u00a0GB"}
    path.write_text("a:\n\u00a0\u00a0b:\u00a0c\n", "utf-16-be")
    assert load_yaml(path) == {"a": {"b": "c"}}
    path.write_text("reason: Peña lo sabe, se cambiará mañana\n", "cp1252")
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
