"""Fills the sentences of a story with facts."""

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.findings.sentences import OPTIONAL
from pveforensics.model import Evidence, NarrativeRole, join_names
from pveforensics.rulepack.procedures import ConditionalText
from pveforensics.rulepack.stories import STORY_FACT, SentenceTemplate, StoryTemplate
from pveforensics.summary.clauses import as_sentence
from pveforensics.summary.stories.context import StoryFact
from pveforensics.summary.stories.statements import Statement
from pveforensics.summary.times import sentence_time
from pveforensics.timebase import Instant

_MOST_NAMES = 8

KnownFacts = Mapping[str, StoryFact]


class FilledSentence(NamedTuple):
    """A statement with its template and the facts that it rests on."""

    statement: Statement
    template: SentenceTemplate
    facts: Sequence[StoryFact]


def fill_story(story: StoryTemplate, facts: KnownFacts, lines: Sequence[Evidence]) -> Iterator[FilledSentence]:
    """Yield the sentences whose facts are known. One whose facts have no lines cites `lines`."""
    if not _applies(story, facts):
        return
    for template in story.sentences:
        if _applies(template, facts) and (alternative := _choose(template.alternatives, facts)):
            yield _fill_sentence(template, alternative, facts, lines)


def _choose(alternatives: Sequence[ConditionalText], facts: KnownFacts) -> ConditionalText | None:
    for alternative in alternatives:
        text = _resolve_optional(alternative.text, facts)
        if text and _applies(alternative, facts) and _is_known(text, facts):
            return alternative
    return None


def _fill_sentence(
    template: SentenceTemplate, alternative: ConditionalText, facts: KnownFacts, lines: Sequence[Evidence]
) -> FilledSentence:
    pattern = _resolve_optional(alternative.text, facts).strip()
    placeholders = list(STORY_FACT.finditer(pattern))
    dated = [placeholder["name"] for placeholder in placeholders if placeholder["form"]]
    named = [placeholder["name"] for placeholder in placeholders]
    used = _look_up((*template.cite, *dated, *named, *alternative.when, *template.when), facts)
    evidence = [line for fact in used for line in fact.evidence]
    if not evidence and template.role is not NarrativeRole.UNKNOWN:
        evidence = list(lines)
    at = next(filter(None, (fact.at for fact in _look_up((template.at, *dated), facts))), None)
    text = as_sentence(STORY_FACT.sub(lambda placeholder: _write(placeholder, facts), pattern))
    link = next((phrase for phrase in template.link if phrase in text), "")
    return FilledSentence(Statement(template.role, text, evidence, link, at, template.paragraph), template, used)


def _look_up(names_or_conditions: Sequence[str], facts: KnownFacts) -> list[StoryFact]:
    names = (condition.partition("=")[0] for condition in names_or_conditions)
    return [facts[name] for name in dict.fromkeys(names) if name in facts]


def _applies(part: StoryTemplate | SentenceTemplate | ConditionalText, facts: KnownFacts) -> bool:
    is_excluded = any(_holds(condition, facts) for condition in part.unless)
    return not is_excluded and all(_holds(condition, facts) for condition in part.when)


def _holds(condition: str, facts: KnownFacts) -> bool:
    name, equals, values = condition.partition("=")
    return name in facts and (not equals or facts[name].value in values.split("|"))


def _resolve_optional(text: str, facts: KnownFacts) -> str:
    return OPTIONAL.sub(lambda part: part[1] if _is_known(part[1], facts) else "", text)


def _is_known(text: str, facts: KnownFacts) -> bool:
    """Return whether every fact in a text is known, with its time if the text needs that."""
    for placeholder in STORY_FACT.finditer(text):
        fact = facts.get(placeholder["name"])
        if fact is None or (placeholder["form"] and fact.at is None):
            return False
    return True


def _write(placeholder: re.Match[str], facts: KnownFacts) -> str:
    """Return the text of a known fact. A flag has none, and only decides whether its optional part appears."""
    fact = facts[placeholder["name"]]
    if placeholder["form"] and fact.at is not None:
        phrase = _write_time(fact.at, placeholder["form"])
        before = placeholder.string[: placeholder.start()]
        opens_sentence = not before or before.endswith(". ")
        return phrase[0].upper() + phrase[1:] if opens_sentence else phrase
    names = _names_in(fact)
    if placeholder["plural"] is not None:
        count = len(names) if fact.count is None else fact.count
        return placeholder["singular" if count == 1 else "plural"]
    return join_names(names, _MOST_NAMES)


def _names_in(fact: StoryFact) -> Sequence[str]:
    if isinstance(fact.value, bool):
        return ("",)
    return (fact.value,) if isinstance(fact.value, str) else fact.value


def _write_time(at: Instant, form: str) -> str:
    if form == "at":
        return sentence_time(at)
    if form == "since":
        return f"{'since at least' if at.meaning.is_latest else 'since'} {at.utc_words()}"
    return at.utc_words()
