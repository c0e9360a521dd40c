"""The kinds of statement in a narrative. Each has its role, and the surest basis on which it is ever made."""

from typing import NamedTuple

from pveforensics.model import NarrativeRole as Role
from pveforensics.model import NarrativeTopic as Topic
from pveforensics.model import SentenceBasis as Basis


class SentenceKind(NamedTuple):
    """A kind of statement. `name` is its key in the JSON report."""

    name: str
    role: Role
    basis: Basis
    topic: Topic = Topic.BY_ROLE


# What came before the failure
TRIGGER = SentenceKind("trigger", Role.TRIGGER, Basis.LOGGED)
EARLIER_FAULT = SentenceKind("earlier_fault", Role.TRIGGER, Basis.LOGGED)
EARLIER_ACTION = SentenceKind("earlier_action", Role.MECHANISM, Basis.LOGGED)
EARLIER_REBOOT = SentenceKind("earlier_reboot", Role.MECHANISM, Basis.LOGGED, Topic.PRELUDE)
NEW_KERNEL = SentenceKind("new_kernel", Role.MECHANISM, Basis.LOGGED)
DISK_ERRORS = SentenceKind("disk_errors", Role.MECHANISM, Basis.LOGGED)
FULL_STORAGE = SentenceKind("full_storage", Role.MECHANISM, Basis.LOGGED)
STOP = SentenceKind("stop", Role.MECHANISM, Basis.LOGGED)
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

# Why it spread or lasted
CONTRIBUTING_FAULT = SentenceKind("contributing_fault", Role.CONTRIBUTING, Basis.DERIVED)
AGGRAVATION = SentenceKind("aggravation", Role.CONTRIBUTING, Basis.DERIVED)
HOLDUP = SentenceKind("holdup", Role.MECHANISM, Basis.DERIVED)
LOST_ALERT = SentenceKind("lost_alert", Role.MECHANISM, Basis.LOGGED)
FAILED_START = SentenceKind("failed_start", Role.EFFECT, Basis.LOGGED)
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

CONSEQUENCE = "consequence"
"""The name for a sentence of a story that says more than the consequence of its rule. Others have that of the story."""
