"""The stories of `rules/stories`, as they are written: with placeholders and conditions on facts."""

import enum

from pveforensics.model import NarrativeRole, NarrativeTopic, SentenceBasis
from pveforensics.rulepack.clauses import Example
from pveforensics.rulepack.procedures import Conditional, ConditionalText


class SharedPart(enum.StrEnum):
    """What every narrative gets, unless a sentence of its story replaces it.

    No narrative has the survivors or the recovery any longer, but the stories of users may still name them.
    """

    GUESTS = "guests"
    SURVIVORS = "survivors"
    RECOVERY = "recovery"
    CONTRIBUTING = "contributing"
    UNKNOWN = "unknown"
    CAUSE = "cause"
    CONSEQUENCE = "consequence"


class SentenceTemplate(Conditional, frozen=True, kw_only=True):
    """One sentence of a story. Its text is the first of the `alternatives` whose facts are known."""

    alternatives: tuple[ConditionalText, ...]
    role: NarrativeRole = NarrativeRole.MECHANISM
    at: str = ""
    cite: tuple[str, ...] = ()
    link: tuple[str, ...] = ()
    covers: tuple[str, ...] = ()
    replaces: tuple[str, ...] = ()
    paragraph: bool = False
    topic: NarrativeTopic = NarrativeTopic.BY_ROLE
    basis: SentenceBasis | None = None
    line: int = 0


class StoryExample(Example, frozen=True):
    """A small bundle whose narrative or list must have the phrases of `says` in this order, and none of `never`."""

    says: tuple[str, ...] = ()
    never: tuple[str, ...] = ()


class StoryTemplate(Conditional, frozen=True, kw_only=True):
    """The paragraph about a failure that one of `rules` found. `facts` names the modules that provide its facts."""

    id: str
    sentences: tuple[SentenceTemplate, ...]
    title: str = ""
    rules: tuple[str, ...] = ()
    facts: tuple[str, ...] = ()
    hedges: bool = False
    examples: tuple[StoryExample, ...] = ()
    path: str = ""
    line: int = 0
