"""The stored basis of a statement fits its kind and its words. Each law yields its faults in a JSON report."""

import re

from pveforensics.model import SentenceBasis
from pveforensics.model.hedges import lowest_basis
from pveforensics.report.story.statements import highest_basis
from support.checks.invariants import CODE, QUOTATION

_HEDGES = {"likely": ("likely", "possible", "unknown", "stated"), "possibly": ("possible", "unknown", "stated")}
"""The bases that a statement with each word may have."""


def statements_of(document):
    return [statement for story in document.stories for statement in story.statements]


def no_statement_is_surer_than_its_kind(document):
    for statement in statements_of(document):
        basis = SentenceBasis(statement.basis)
        if lowest_basis(basis, highest_basis(statement.kind)) is not basis:
            yield f"{statement.kind} is {basis}: {statement.text}"


def no_statement_is_surer_than_its_words(document):
    for statement in statements_of(document):
        words = re.findall(r"\w+", CODE.sub("", QUOTATION.sub("", statement.text)).lower())
        if any(word in words and statement.basis not in bases for word, bases in _HEDGES.items()):
            yield f"{statement.kind} is {statement.basis}: {statement.text}"


LAWS_OF_BASES = (no_statement_is_surer_than_its_kind, no_statement_is_surer_than_its_words)
