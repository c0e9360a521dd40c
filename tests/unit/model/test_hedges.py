"""One function chooses "likely" and "possibly", and no statement is stored as surer than its kind or its words."""

import ast
import re

import pytest
from support.package_sources import syntax_nodes

from pveforensics.model import SentenceBasis as Basis
from pveforensics.model.hedges import basis_at, hedge, limit_basis
from pveforensics.report.story.statements import StatementKind, StoryPart, state

WRITERS = ("advice", "incidents", "report", "summary")
HEDGE = re.compile(r"\b(?:likely|possibly|probably)\b", re.IGNORECASE)


def spelled_hedges(nodes):
    """Return the strings with a hedge, apart from documentation and from the values with which a fact is compared."""
    exempt = [node for node in nodes if isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)]
    exempt += (node for node in nodes if isinstance(node, ast.Compare))
    inside = {part for node in exempt for part in ast.walk(node)}
    strings = (node for node in nodes if isinstance(node, ast.Constant) and isinstance(node.value, str))
    return [node.value for node in strings if HEDGE.search(node.value) and node not in inside]


def test_no_writer_spells_a_hedge():
    found = {str(path): spelled_hedges(nodes) for path, nodes in syntax_nodes().items() if path.parts[0] in WRITERS}
    assert {path: texts for path, texts in found.items() if texts} == {}


def test_a_spelled_hedge_is_found():
    source = """"It is likely."\nif fields["down"] == "likely":\n    print(f"It {'likely ' if flag else ''}failed.")"""
    assert spelled_hedges(list(ast.walk(ast.parse(source)))) == ["likely "]


@pytest.mark.parametrize(
    ("confidence", "words"),
    [(0.95, ""), (0.94, "Likely: likely"), (0.75, "Likely: likely"), (0.74, "Possible: possibly")],
)
def test_the_confidence_chooses_the_words(confidence, words):
    assert hedge(basis_at(confidence), "{Adjective}: {adverb}") == words


@pytest.mark.parametrize("basis", [Basis.LIKELY, Basis.POSSIBLE])
def test_a_hedged_text_is_stored_with_the_basis_of_its_hedge(basis):
    text = f"The fault was {hedge(basis)}fixed."
    assert state(StoryPart.LEAD, StatementKind.FIX, Basis.DERIVED, text).basis == basis


@pytest.mark.parametrize(
    "text",
    [
        "The log states: “likely a bug”.",
        "Cron ran `echo possibly`.",
        "Node likely-01 was reset.",
        "The file /srv/likely is missing.",
        "Shut it down if possible.",
    ],
)
def test_a_quotation_or_a_name_is_no_hedge(text):
    assert limit_basis(Basis.LOGGED, text) is Basis.LOGGED


def test_the_words_of_the_administrator_stay_stated():
    assert limit_basis(Basis.STATED, "It was likely the switch.") is Basis.STATED


def test_no_statement_rises_above_its_kind():
    assert state(StoryPart.LEAD, StatementKind.FIX, Basis.LOGGED, "It was fixed.").basis == Basis.DERIVED
