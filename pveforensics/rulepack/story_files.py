"""Reads the stories of the built-in pack."""

from pathlib import Path
from typing import Any

from pveforensics.model import NarrativeRole, NarrativeTopic, SentenceBasis
from pveforensics.rulepack import fields
from pveforensics.rulepack.fields import Required, Table, YamlPlace
from pveforensics.rulepack.load import load_entries
from pveforensics.rulepack.procedure_files import CONDITIONS, EXAMPLE_BUNDLE
from pveforensics.rulepack.procedures import FACT_NAME, ConditionalText
from pveforensics.rulepack.stories import SentenceTemplate, SharedPart, StoryExample, StoryTemplate

STORY_FILES = "stories/**/*.yaml"


def load_stories(folder: Path) -> tuple[StoryTemplate, ...]:
    """Return the stories of a pack. Raises RulePackError with file, line and key."""
    return load_entries([folder], STORY_FILES, _parse_story)


def _parse_story(data: Any, origin: YamlPlace) -> StoryTemplate:
    return StoryTemplate(path=origin.path, line=origin.line, **fields.parse_mapping(_STORY, data, origin))


def _parse_sentence(data: Any, origin: YamlPlace) -> SentenceTemplate:
    values = fields.parse_mapping(_SENTENCE, data, origin)
    return SentenceTemplate(alternatives=values.pop("text"), line=origin.line, **values)


def _parse_alternative(data: Any, origin: YamlPlace) -> ConditionalText:
    if isinstance(data, str):
        return ConditionalText(text=fields.parse_text(data, origin))
    return ConditionalText(**fields.parse_mapping(_ALTERNATIVE, data, origin))


def _parse_example(data: Any, origin: YamlPlace) -> StoryExample:
    values = fields.parse_mapping(_EXAMPLE, data, origin)
    expected = values.pop("expect")
    return StoryExample(fires=True, line=origin.line, **expected, **values)


_TEXTS = fields.parse_one_or_more(fields.parse_text)
_NAME = fields.accept_name("a name in lowercase with underscores", FACT_NAME)
_ALTERNATIVE: Table = {**CONDITIONS, "text": Required(fields.parse_text)}
_SENTENCE: Table = {
    **CONDITIONS,
    "text": Required(fields.parse_one_or_more(_parse_alternative)),
    "role": fields.parse_member(NarrativeRole),
    "at": _NAME,
    "cite": fields.parse_one_or_more(_NAME),
    "link": _TEXTS,
    "covers": _TEXTS,
    "replaces": fields.parse_one_or_more(fields.parse_one_of(tuple(SharedPart))),
    "topic": fields.parse_member(NarrativeTopic),
    "basis": fields.parse_member(SentenceBasis),
    "paragraph": fields.parse_flag,
}
_EXPECT: Table = {"says": _TEXTS, "never": _TEXTS}
_EXAMPLE: Table = {
    **EXAMPLE_BUNDLE,
    "expect": Required(fields.parse_into(dict, _EXPECT)),
}
_STORY: Table = {
    **CONDITIONS,
    "id": Required(fields.parse_identifier),
    "title": Required(fields.parse_text),
    "rules": Required(fields.parse_one_or_more(fields.parse_identifier)),
    "facts": fields.parse_one_or_more(_NAME),
    "hedges": fields.parse_flag,
    "sentences": Required(fields.parse_one_or_more(_parse_sentence)),
    "examples": fields.parse_list(_parse_example),
}
