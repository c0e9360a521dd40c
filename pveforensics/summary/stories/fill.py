"""Fills the sentences of a story with facts."""

import re
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.findings.matched_facts import conditions_hold, fill_placeholders, resolve_optional, write_names
from pveforensics.incidents.circumstances.story_context import StoryFact
from pveforensics.model import Evidence, NarrativeRole, SentenceBasis
from pveforensics.rulepack.procedures import FACT, Conditional, ConditionalText
from pveforensics.rulepack.stories import SentenceTemplate, StoryTemplate
from pveforensics.summary.clauses import as_sentence
from pveforensics.summary.stories.kinds import kind_in_story
from pveforensics.summary.stories.statements import Statement
from pveforensics.summary.stories.values import word_value
from pveforensics.summary.times import row_opening, sentence_time
from pveforensics.timebase import Instant

KnownFacts = Callable[[str], StoryFact | None]
"""Returns a fact by its name, if it is known."""


class FilledSentence(NamedTuple):
    """A statement with its template and the facts that it rests on."""

    statement: Statement
    template: SentenceTemplate
    facts: Sequence[StoryFact]
    is_quote: bool
    """Whether the logged error is all that it states."""


class FailureBases(NamedTuple):
    """How the failure of a story and its reason are known."""

    failure: SentenceBasis = SentenceBasis.LOGGED
    reason: SentenceBasis = SentenceBasis.LOGGED


def fill_story(
    story: StoryTemplate, facts: KnownFacts, lines: Sequence[Evidence], bases: FailureBases = FailureBases()
) -> Iterator[FilledSentence]:
    """Yield the sentences whose facts are known. One whose facts have no lines cites `lines`."""
    if not _applies(story, facts):
        return
    for template in story.sentences:
        if not _applies(template, facts):
            continue
        sentences = (_fill_sentence(story, template, each, facts, lines, bases) for each in template.alternatives)
        if sentence := next(filter(None, sentences), None):
            yield sentence


def _fill_sentence(
    story: StoryTemplate,
    template: SentenceTemplate,
    alternative: ConditionalText,
    facts: KnownFacts,
    lines: Sequence[Evidence],
    bases: FailureBases,
) -> FilledSentence | None:
    if not _applies(alternative, facts):
        return None
    fill = partial(fill_placeholders, write=partial(_write, facts))
    pattern = resolve_optional(alternative.text, fill).strip()
    filled = fill(pattern)
    if not filled:
        return None
    placeholders = [placeholder for placeholder in FACT.finditer(pattern) if placeholder["name"]]
    dated = [placeholder["name"] for placeholder in placeholders if placeholder["form"]]
    named = [placeholder["name"] for placeholder in placeholders]
    used = _look_up((*template.cite, *dated, *named, *alternative.when, *template.when), facts)
    evidence = [line for fact in used for line in fact.evidence]
    if not evidence and template.role is not NarrativeRole.UNKNOWN:
        evidence = list(lines)
    at = next(filter(None, (fact.at for fact in _look_up((template.at, *dated), facts))), None)
    text = as_sentence(filled)
    link = next((phrase for phrase in template.link if phrase in text), "")
    is_quote = named == ["error"]
    kind = kind_in_story(story, template, is_quote=is_quote)
    statement = Statement(kind, text, evidence, link, at, template.paragraph)
    statement = replace(statement, row_text=_word_row(pattern, fill, facts))
    statement = statement.resting_on(*_bases_of(template, placeholders, bases))
    return FilledSentence(statement, template, used, is_quote=is_quote)


def _word_row(pattern: str, fill: Callable[[str], str | None], facts: KnownFacts) -> str:
    """Return a sentence that opens with a time without that time, which makes it a row. Any other is no row."""
    opening, _, rest = pattern.partition(", ")
    placeholder = FACT.fullmatch(opening)
    fact = facts(placeholder["name"]) if placeholder and placeholder["form"] == "at" else None
    if fact is None or fact.at is None:
        return ""
    return as_sentence(", ".join(filter(None, (row_opening(fact.at), fill(rest)))))


def _bases_of(
    template: SentenceTemplate, placeholders: Sequence[re.Match[str]], bases: FailureBases
) -> Iterator[SentenceBasis]:
    """Yield what a sentence rests on. One that gives a time reports a logged event, and any other explains events."""
    is_dated = any(placeholder["form"] for placeholder in placeholders)
    yield template.basis or (SentenceBasis.LOGGED if is_dated else SentenceBasis.DERIVED)
    yield bases.failure
    if any(placeholder["name"] == "reason" for placeholder in placeholders):
        yield bases.reason


def _look_up(names_or_conditions: Sequence[str], facts: KnownFacts) -> list[StoryFact]:
    names = (condition.partition("=")[0] for condition in names_or_conditions)
    return list(filter(None, map(facts, dict.fromkeys(names))))


def _applies(part: Conditional, facts: KnownFacts) -> bool:
    return conditions_hold(part, lambda name: word_value(fact.value) if (fact := facts(name)) else None)


def _write(facts: KnownFacts, placeholder: re.Match[str], before: str) -> str | None:
    """Return the text of a fact. A flag has an empty one, and only decides whether its optional part appears."""
    fact = facts(placeholder["name"])
    if fact is None:
        return None
    if not placeholder["form"]:
        value = word_value(fact.value)
        names = "" if isinstance(value, bool) else value
        return write_names(placeholder, (names,) if isinstance(names, str) else names, fact.count)
    if fact.at is None:
        return None
    phrase = _write_time(fact.at, placeholder["form"])
    opens_sentence = not before or before.endswith(". ")
    return phrase[0].upper() + phrase[1:] if opens_sentence else phrase


def _write_time(at: Instant, form: str) -> str:
    if form == "at":
        return sentence_time(at)
    if form == "since":
        return f"{'since at least' if at.meaning.is_latest else 'since'} {at.utc_words()}"
    return at.utc_words()
