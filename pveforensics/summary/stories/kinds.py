"""The table of the kinds of statement, each with the highest basis on which it is ever stored.

A kind whose highest basis is a guess needs three recorded outages. `make statements` counts them.
"""

from collections.abc import Mapping
from typing import NamedTuple

from pveforensics.model import NarrativeRole as Role
from pveforensics.model import NarrativeTopic as Topic
from pveforensics.model import SentenceBasis as Basis
from pveforensics.model.hedges import GUESSES
from pveforensics.rulepack.procedures import FACT
from pveforensics.rulepack.stories import SentenceTemplate, SharedPart, StoryTemplate


class SentenceKind(NamedTuple):
    """A kind of statement. `name` is its key in the JSON report."""

    name: str
    role: Role
    basis: Basis
    topic: Topic = Topic.BY_ROLE


# What came before the failure
TRIGGER = SentenceKind("trigger", Role.TRIGGER, Basis.LOGGED)
EARLIER_FAULT = SentenceKind("earlier_fault", Role.TRIGGER, Basis.LOGGED)
NEW_KERNEL = SentenceKind("new_kernel", Role.MECHANISM, Basis.LOGGED)
DISK_ERRORS = SentenceKind("disk_errors", Role.MECHANISM, Basis.LOGGED)
FULL_STORAGE = SentenceKind("full_storage", Role.MECHANISM, Basis.LOGGED)
UNREQUESTED_STOP = SentenceKind("unrequested_stop", Role.MECHANISM, Basis.DERIVED)

# The failure and its cause
FAILURE = SentenceKind("failure", Role.EFFECT, Basis.LOGGED, Topic.FAILURE)
QUOTE = SentenceKind("quote", Role.TRIGGER, Basis.LOGGED)
LASTING_LOSS = SentenceKind("lasting_loss", Role.MECHANISM, Basis.DERIVED)
LOST_LOCK = SentenceKind("lost_lock", Role.MECHANISM, Basis.DERIVED)
FAILED_HOOK = SentenceKind("failed_hook", Role.MECHANISM, Basis.LOGGED)
SERVER = SentenceKind("server", Role.MECHANISM, Basis.LOGGED)
SILENCE = SentenceKind("silence", Role.MECHANISM, Basis.DERIVED)
UNAFFECTED_PEERS = SentenceKind("unaffected_peers", Role.MECHANISM, Basis.DERIVED)
HINT = SentenceKind("hint", Role.MECHANISM, Basis.LIKELY)
CAUSE = SentenceKind("cause", Role.MECHANISM, Basis.LOGGED)
SHARED_POWER = SentenceKind("shared_power", Role.MECHANISM, Basis.LIKELY)
SHARED_SWITCH = SentenceKind("shared_switch", Role.MECHANISM, Basis.LIKELY)
SHARED_SERVER = SentenceKind("shared_server", Role.MECHANISM, Basis.LIKELY)

# Why it spread or lasted
CONTRIBUTING_FAULT = SentenceKind("contributing_fault", Role.CONTRIBUTING, Basis.DERIVED)
HOLDUP = SentenceKind("holdup", Role.MECHANISM, Basis.DERIVED)
LOST_ALERT = SentenceKind("lost_alert", Role.MECHANISM, Basis.LOGGED)
STAYED_DOWN = SentenceKind("stayed_down", Role.EFFECT, Basis.DERIVED)
OLD_DATA = SentenceKind("old_data", Role.EFFECT, Basis.DERIVED)
RELAPSE = SentenceKind("relapse", Role.EFFECT, Basis.DERIVED)
RELATED_EVENT = SentenceKind("related_event", Role.EFFECT, Basis.LOGGED)
LATER_STOP = SentenceKind("later_stop", Role.RECOVERY, Basis.LOGGED, Topic.EXPLANATION)
END = SentenceKind("end", Role.RECOVERY, Basis.DERIVED)

# What the bundle shows about a ticket, and what it leaves open
OBSERVATION = SentenceKind("observation", Role.EFFECT, Basis.DERIVED, Topic.EXPLANATION)
QUESTION = SentenceKind("question", Role.UNKNOWN, Basis.UNKNOWN)
NEXT_TEST = SentenceKind("next_test", Role.UNKNOWN, Basis.UNKNOWN, Topic.NEXT_TEST)
OPEN_FIX = SentenceKind("open_fix", Role.UNKNOWN, Basis.UNKNOWN)
OPEN_END = SentenceKind("open_end", Role.UNKNOWN, Basis.UNKNOWN)

# What a page adds to the narrative. `report/story/` words these, and places the sentences above as events or causes.
OF_PAGES: Mapping[str, Basis] = {
    **{kind.name: kind.basis for kind in (FAILURE, TRIGGER, CAUSE, QUESTION)},
    **dict.fromkeys(("event", "occurrence", "step"), Basis.LOGGED),
    **dict.fromkeys(("remark", "fix", "selection", "state", "gap", "key_fact"), Basis.DERIVED),
    **dict.fromkeys(("still_affected", "data_loss", "effect"), Basis.DERIVED),
    **dict.fromkeys(("other_problem", "other_outage", "hazard"), Basis.DERIVED),
    **dict.fromkeys(("next_step", "change", "test", "goal", "action", "caution"), Basis.DERIVED),
    **dict.fromkeys(("stated_cause", "stated_fix", "note"), Basis.STATED),
    "unread": Basis.UNKNOWN,
}

CAUSES = frozenset(kind.name for kind in (CAUSE, SHARED_POWER, SHARED_SWITCH, SHARED_SERVER))
"""The sentences that a cause which the administrator states replaces."""

FIRST_EXPLANATIONS = CAUSES | {OLD_DATA.name, FAILED_HOOK.name}
LAST_EXPLANATIONS = frozenset(kind.name for kind in (RELATED_EVENT, SERVER, UNAFFECTED_PEERS))
"""Where the explanations exceed their limit, the first of these stay longest, and the last go first."""

CONSEQUENCE = "consequence"
"""The name for a sentence of a story that says more than the consequence of its rule."""

GENERAL_KNOWLEDGE = "general_knowledge"
"""The name for a sentence of a story that explains how Proxmox VE works. No line of a bundle shows that."""


def kind_in_story(story: StoryTemplate, sentence: SentenceTemplate, *, is_quote: bool = False) -> SentenceKind:
    """Return the kind of a sentence in `rules/stories/`. The guesses of a story are counted apart from its facts."""
    basis = Basis.UNKNOWN if sentence.role is Role.UNKNOWN else sentence.basis or Basis.LOGGED
    name = f"{'guess' if basis in GUESSES else 'story'}.{story.id}"
    if _is_general(sentence):
        name = GENERAL_KNOWLEDGE
    if SharedPart.CONSEQUENCE in sentence.replaces:
        name = CONSEQUENCE
    return SentenceKind(QUOTE.name if is_quote else name, sentence.role, basis, sentence.topic)


def _is_general(sentence: SentenceTemplate) -> bool:
    """Return whether an explanation names no fact of its incident, cites none, and is no guess."""
    has_facts = bool(sentence.cite) or any(FACT.search(each.text) for each in sentence.alternatives)
    return sentence.topic is Topic.EXPLANATION and not has_facts and sentence.basis not in GUESSES
