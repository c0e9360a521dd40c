"""The `stories` of the JSON report: complete, reproducible from the rest of it, and redacted like it."""

import re

import pytest
from msgspec.structs import replace
from support.command_line import run
from support.recordings.index import recording_path
from support.shared_cases import recording_case

import pveforensics
from pveforensics.case import schema
from pveforensics.case.document import document_json, make_document
from pveforensics.case.json_schema import make_json_schema
from pveforensics.migration.loading import load_document
from pveforensics.redaction.name_map import read_map
from pveforensics.redaction.redactor import Redactor
from pveforensics.report.story.compose import StoryReport, add_stories
from pveforensics.report.story.statements import StatementKind, StoryBasis, StoryPart

WITH_LOGIN = "access-log-owned-by-root-after"
RECORDINGS = ("power-cut", "switch-reboots", "qemu-process-killed", "nas-share-full", WITH_LOGIN)
CLAIMS = ("failure", "trigger", "event", "fix", "data_loss", "still_affected", "step", "other_outage", "hazard")
ORIGINALS = re.compile(r"\bpve1\b|pihole|jellyfin|homeassistant|fileserver")


@pytest.fixture(scope="module", params=RECORDINGS)
def document(request):
    return add_stories(make_document(recording_case(request.param)))


def statements_of(document):
    return [statement for story in document.stories for statement in story.statements]


def test_the_stored_stories_are_those_that_the_stored_report_gives(document):
    stored = load_document(document_json(document))
    assert stored.stories[0].incident == document.summary.incident
    assert add_stories(replace(stored, stories=[])).stories == stored.stories


def test_every_statement_has_a_part_a_kind_and_a_basis(document):
    for statement in statements_of(document):
        assert statement.text
        assert statement.part in set(StoryPart)
        assert statement.kind in set(StatementKind)
        assert statement.basis in set(StoryBasis)
        assert "".join(phrase.text for phrase in statement.phrases) in ("", statement.text)


def test_a_statement_that_claims_a_fact_cites_lines_of_the_report(document):
    statements = statements_of(document)
    claims = [each for each in statements if each.kind in CLAIMS or each.basis == StoryBasis.LOGGED]
    assert claims
    # No line shows how Proxmox VE works.
    sentences = (sentence for incident in document.summary.incidents for sentence in incident.explanation)
    mechanisms = {sentence.text for sentence in sentences if sentence.kind == "mechanism"}
    assert [claim.text for claim in claims if not claim.evidence and claim.text not in mechanisms] == []
    rows = [row for story in document.stories for row in (*story.impact, *story.proofs)]
    assert {key for each in (*statements, *rows) for key in each.evidence} <= set(document.evidence)


def test_people_and_addresses_are_values_of_a_statement():
    document = make_document(recording_case(WITH_LOGIN))
    row = schema.SequenceRow(kind="action", actor="root", text="It ended while root was logged in from 10.170.0.1.")
    sequences = [replace(sequence, rows=[row]) for sequence in document.sequences]
    story = StoryReport(replace(document, sequences=sequences)).story
    (phrases,) = (statement.phrases for statement in story.statements if statement.kind == "step")
    mentions = [(phrase.role, phrase.text) for phrase in phrases if phrase.role]
    assert mentions == [("person", "root"), ("address", " from 10.170.0.1")]


def test_the_schema_names_every_part_and_basis():
    keys = make_json_schema()["$defs"]["StoryStatement"]["properties"]
    for key, values in (("part", StoryPart), ("basis", StoryBasis)):
        assert [value for value in values if value not in keys[key]["description"]] == []


@pytest.fixture(scope="module")
def plain():
    document = add_stories(make_document(recording_case("power-cut")))
    assert ORIGINALS.search(repr(document.stories))
    return document


def check_redacted(text):
    stored = load_document(text.encode())
    assert stored.stories[0].impact
    assert not ORIGINALS.search(text)
    assert add_stories(stored).stories == stored.stories


def test_analyze_stores_redacted_stories(tmp_path):
    done = run("analyze", recording_path("power-cut"), "--redact", "--jobs=1", "--json", "c.json", cwd=tmp_path)
    assert done.returncode in (0, 1)
    check_redacted((tmp_path / "c.json").read_text())


def test_python_stores_redacted_stories():
    check_redacted(pveforensics.analyze(recording_path("power-cut"), redact=True, jobs=1).to_json())


def test_render_shows_no_name_of_the_stored_stories(plain, tmp_path):
    (tmp_path / "c.json").write_bytes(document_json(plain))
    done = run("render", "c.json", "--redact", "-o", "r.html", "--brief", "b.html", cwd=tmp_path)
    assert done.returncode == 0
    for text in (done.stdout, *((tmp_path / name).read_text() for name in ("r.html", "b.html"))):
        assert "node-a" in text
        assert not ORIGINALS.search(text)


def test_a_name_that_only_a_stored_story_has_does_not_survive_the_redaction(plain):
    edited = schema.StoryStatement(part="title", kind="failure", basis="logged", text="Okrendal failed.")
    document = replace(plain, stories=[replace(plain.stories[0], statements=[edited])])
    redacted = add_stories(Redactor(read_map(None)).redact_document(document))
    assert "Okrendal" not in document_json(redacted).decode()
