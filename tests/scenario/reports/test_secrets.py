"""A secret that one line marks is in no output, even where other lines hold it unmarked or encoded."""

import base64
import json

import pytest
from msgspec.structs import replace

from pveforensics.case.document import document_json, make_document
from pveforensics.common.masking import MASK
from pveforensics.common.structure_masking import secrets_in
from pveforensics.migration.loading import load_document
from pveforensics.model.known_secrets import KnownSecrets
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack
from pveforensics.timeline.tables import event_table

SECRET = "Moor!Huhn-7@x"
LOG = f"""\
2026-03-15T09:10:01+00:00 alpha pvedaemon[7]: trying {SECRET}
2026-03-15T09:10:02+00:00 alpha corosync[5]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
2026-03-15T09:10:03+00:00 alpha pmxcfs[6]: [status] notice: node lost quorum
2026-03-15T09:10:04+00:00 alpha hook[7]: mount -o password={SECRET}
"""


@pytest.fixture(scope="module")
def case(tmp_path_factory):
    folder = tmp_path_factory.mktemp("secrets")
    (folder / "syslog").write_text(LOG)
    return analyze([str(folder)], load_pack((), examples=False))


@pytest.mark.parametrize(
    "spelling",
    [SECRET, SECRET.upper(), "Moor%21Huhn-7%40x", r"Moor\x21Huhn\x2d7\x40x", SECRET.encode().hex().upper(), SECRET[:8]],
)
def test_a_known_secret_is_removed_in_every_encoding(spelling):
    known = KnownSecrets(secrets_in(f"password='{SECRET}'"))
    assert known.remove(f"saw {spelling} here") == f"saw {MASK} here"


def test_the_password_of_a_basic_header_is_known():
    header = f"Authorization: Basic {base64.b64encode(f'bob:{SECRET}'.encode()).decode()}"
    assert KnownSecrets(secrets_in(header)).remove(SECRET) == MASK


def test_an_ordinary_word_as_a_password_tears_no_holes():
    assert not KnownSecrets(secrets_in(["password=backup", "password=2026-03-15", "password=123456"]))


def test_the_report_holds_no_unmarked_copy(case):
    text = document_json(make_document(case)).decode()
    assert f"trying {MASK}" in text
    assert SECRET not in text


def test_an_older_report_is_masked_when_it_is_loaded(case):
    stored = json.loads(document_json(make_document(case)))
    key, line = next((key, line) for key, line in stored["evidence"].items() if line["match"])
    matched, prefix = line["text"][slice(*line["match"])], "root@pam!mon=Tok3n-value "
    line |= {"text": prefix + line["text"], "match": [place + len(prefix) for place in line["match"]]}
    stored["findings"][0]["title"] += " Tok3n-value"
    document = load_document(json.dumps(stored).encode())
    assert b"Tok3n" not in document_json(document)
    assert document.evidence[key].text[slice(*document.evidence[key].match)] == matched


def test_the_event_table_holds_no_unmarked_copy(case):
    event = case.events[0]
    marked, bare = (replace(event.evidence[0], text=text) for text in (f"password={SECRET}", f"trying {SECRET}"))
    table = event_table([replace(event, evidence=(bare,), fields={"why": SECRET}), replace(event, evidence=(marked,))])
    assert SECRET not in str(table.to_pylist())
