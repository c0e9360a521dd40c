"""The stories of `rules/stories`, as they are written: with placeholders and conditions on facts."""

import enum

from msgspec import Struct

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import NarrativeRole
from pveforensics.rulepack.clauses import Example
from pveforensics.rulepack.procedures import ConditionalText

STORY_FACT = LazyPattern(
    r"\{(?P<name>[a-z][a-z0-9_]*)(?:\.(?P<form>at|since|time)|:(?P<singular>[^{}|]*)\|(?P<plural>[^{}|]*))?\}"
)
"""A placeholder for the value of a fact, for its time, or for a word that agrees with it in number."""


class SharedPart(enum.StrEnum):
    """What every narrative gets, unless a sentence of its story replaces it."""

    GUESTS = "guests"
    SURVIVORS = "survivors"
    RECOVERY = "recovery"
    CONTRIBUTING = "contributing"
    UNKNOWN = "unknown"


class SentenceTemplate(Struct, frozen=True, kw_only=True):
    """One sentence of a story. Its text is the first of the `alternatives` whose facts are known."""

    alternatives: tuple[ConditionalText, ...]
    role: NarrativeRole = NarrativeRole.MECHANISM
    when: tuple[str, ...] = ()
    unless: tuple[str, ...] = ()
    at: str = ""
    cite: tuple[str, ...] = ()
    link: tuple[str, ...] = ()
    covers: tuple[str, ...] = ()
    replaces: tuple[str, ...] = ()
    paragraph: bool = False
    line: int = 0


class StoryExample(Example, frozen=True):
    """A small bundle whose narrative must have the phrases of `says` in this order, and none of `never`."""

    says: tuple[str, ...] = ()
    never: tuple[str, ...] = ()


class StoryTemplate(Struct, frozen=True, kw_only=True):
    """The paragraph about a failure that one of `rules` found. `facts` names the modules that provide its facts."""

    id: str
    sentences: tuple[SentenceTemplate, ...]
    title: str = ""
    rules: tuple[str, ...] = ()
    facts: tuple[str, ...] = ()
    when: tuple[str, ...] = ()
    unless: tuple[str, ...] = ()
    hedges: bool = False
    examples: tuple[StoryExample, ...] = ()
    path: str = ""
    line: int = 0
