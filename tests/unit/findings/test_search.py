"""Searches by bisection, by value or skipped entirely give the same result as an exhaustive search."""

import math
import re

import pytest
from facts import at
from hypothesis import assume, given, settings
from hypothesis import strategies as st
from support.variations import rounds

from pveforensics.findings.conditions import Passes, check_fields
from pveforensics.findings.context import EVERYTHING, resolve_window
from pveforensics.findings.evaluate import _ordered
from pveforensics.findings.index import FactMatch, NodeFacts
from pveforensics.findings.sentences import SentenceWords
from pveforensics.rulepack import clauses
from pveforensics.rulepack.clauses import (
    ClauseWindow,
    WindowEdge,
)

SECONDS = st.integers(0, 120)
NODES = ("alpha", "beta")


def moment(second, error_s):
    return None if second is None else at(second, error_s)


MATCHES = st.lists(
    st.builds(
        lambda node, start, length, error_s, dev: FactMatch(
            node,
            moment(start, error_s),
            moment(None if length is None else (start or 0) + length, error_s),
            {} if dev is None else {"dev": dev},
        ),
        st.sampled_from(NODES),
        st.one_of(st.none(), st.integers(0, 3), SECONDS),
        st.one_of(st.none(), st.just(0), SECONDS),
        st.sampled_from([0.0, 0.5, 4.0, 100.0]),
        st.sampled_from([None, "", "sda", "sdb", "unknown"]),
    ),
    max_size=40,
)
EDGES = st.builds(
    WindowEdge, st.just("x"), st.sampled_from(["start", "end"]), st.sampled_from([-40.0, -5.0, 0.0, 0.5, 5.0, 60.0])
)
WINDOWS = st.one_of(st.none(), st.builds(ClauseWindow, EDGES, EDGES))
WHERES = st.one_of(
    st.just(()),
    st.lists(
        st.builds(
            lambda op, values: ("dev", clauses.FieldTest(op, values)),
            st.sampled_from(["in", "not"]),
            st.sampled_from([("sda",), ("", "sdb"), ("unknown",)]),
        ),
        max_size=2,
    ).map(tuple),
)


def when(match):
    return match.start.us if match.start else -math.inf


def looked_at_all(facts_of_nodes, window, passing, *, backwards, limit):
    """Apply the clause literally: filter each node's matches in the window, then take the first or last of all."""
    rows = []
    for every, moments in facts_of_nodes:
        dated = sorted((match for match in every if not (moments and match.start is None)), key=when)
        undated = [match for match in every if moments and match.start is None]
        placed = [match for match in (reversed(dated) if backwards else dated) if window.holds(match)]
        if window.undated:  # A state without a start or end matches a line without a time.
            placed = [match for match in dated if match.start is None and match.end is None]
        rows += [match for match in (placed if window.bounded else [*placed, *undated]) if passing(match)][:limit]
    return tuple(sorted(rows, key=when, reverse=backwards)[:limit])


@settings(max_examples=rounds(500))
@given(
    st.lists(st.tuples(MATCHES, st.booleans()), max_size=3),
    MATCHES,
    WINDOWS,
    WHERES,
    st.booleans(),
    st.booleans(),
    st.sampled_from([2, 50]),
)
def test_matches_are_those_of_every_match(facts_of_nodes, primaries, between, where, backwards, doubtful, limit):
    window = resolve_window(between, {"x": primaries[0]}) if primaries else EVERYTHING
    assume(window.low.us <= window.high.us)

    def passing(match):
        return check_fields(where, match.fields, doubtful=doubtful) is not Passes.NO

    made = [NodeFacts(every, moments=moments) for every, moments in facts_of_nodes]
    found = _ordered(made, window, where, passing, "last" if backwards else "first", limit)
    expected = looked_at_all(facts_of_nodes, window, passing, backwards=backwards, limit=limit)
    assert [id(match) for match in found] == [id(match) for match in expected]


# --- sentences -------------------------------------------------------------------------------

PLACEHOLDER = re.compile(r"\{([a-z_][a-z0-9_]*)(?:\.(start|end|at|duration|node|count|state|fields\.[A-Za-z0-9_]+))?\}")


def substituted(sentence_words, template):
    """A sentence by substitution alone: parts in brackets first, then what is left."""

    def known(text):
        return all(sentence_words._value(found[1], found[2] or "")[1] for found in PLACEHOLDER.finditer(text))

    kept = re.sub(r"\[\[(.*?)\]\]", lambda found: found[1] if known(found[1]) else "", template, flags=re.DOTALL)
    text = PLACEHOLDER.sub(lambda found: sentence_words._value(found[1], found[2] or "")[0], kept)
    return re.sub(r"(?<=\S) {2,}(?=\S)", " ", text).strip(), known(template)


PIECES = st.lists(
    st.sampled_from(
        [
            "a",
            " ",
            "  ",
            "\n",
            "[[",
            "]]",
            "{node}",
            "{times}",
            "{x.start}",
            "{x.end}",
            "{x.duration}",
            "{x.fields.dev}",
            "{x.fields.none}",
            "{y.node}",
            "{x.count}",
        ]
    ),
    max_size=12,
).map("".join)


@settings(max_examples=500)
@given(PIECES, st.booleans(), st.sampled_from(["sda", "a  b", "[[x]]", "{node}"]))
def test_a_sentence_is_what_substitution_makes_of_its_template(template, dated, dev):
    sentence_words = SentenceWords(
        {"x": FactMatch("alpha", at(5), None, {"dev": dev})}, {"node": "alpha", "nodes": ""}, dated=dated
    )
    text, known = substituted(sentence_words, template)
    assert sentence_words.fill(template) == text
    assert sentence_words.value(template) == (text if known else None)


@pytest.mark.parametrize(
    ("template", "text"),
    [
        ("It failed ({times} times).", "It failed (once)."),
        ("It failed (1{times} times).", "It failed (11 times)."),
        ("It failed from {x.start}[[ to {x.end}]] ({times} reports).", "It failed at 02:00:05 UTC (1 report)."),
    ],
)
def test_a_single_occurrence_is_described_as_one_point_in_time(template, text):
    words = SentenceWords({"x": FactMatch("alpha", at(5), at(5), {})}, {"times": "1"}, dated=False)
    assert words.fill(template) == text


def test_a_phrase_for_a_word_that_is_unknown_is_filled_too():
    phrases = {"guests": {"": "A guest[[ of {node}]]"}}
    assert (
        SentenceWords({}, {"node": "alpha"}, dated=False, phrases=phrases).fill("{guests} has no copy")
        == "A guest of alpha has no copy"
    )
    assert SentenceWords({}, {}, dated=False, phrases=phrases).fill("{guests} has no copy") == "A guest has no copy"
