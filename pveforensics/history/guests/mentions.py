"""The forms in which log lines and events name a guest. A bare number does not, because it may be a process ID."""

import functools
import re

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import Event

_NUMBER = r"([1-9]\d{0,8})"

_FORMS = (
    r"(?:^|[^\w-])(?:vm|ct|vmid|guest|container)[ :/]'?{}\b",
    r"\b(?:vm|base|subvol|basevol)-{}-[a-z]",
    r"\b(?:tap|veth|fwbr|fwpr|fwln){}[ip]\d",
    r"(?:^|[\s/=]){}\.scope\b",
    r"(?:pve-container@|qemu-server/|\blxc/|\block-|\bvzdump-(?:qemu|lxc)-|/kvm -id ){}\b",
    r":(?:qm|vz|ha|vnc|spice)[a-z]*:{}:",
)
"""Each form has `{}` in place of the number. The timeline runs them with RE2, so they must not look around."""

_IN_TEXT = LazyPattern("(?i)" + "|".join(form.format(_NUMBER) for form in _FORMS))
_IN_FIELD = LazyPattern(rf"(?:vm:|ct:)?{_NUMBER}(?:-\d+)?")
_FIELDS = ("sid", "vmid", "ctid", "jobid")
"""The fields that hold a guest. The ID of a replication job begins with the number of its guest."""


def number_of(guest: str) -> str:
    """Return `105` for `vm:105`. VMs and containers share one range of numbers."""
    return guest.partition(":")[2]


def pattern_of_mentions(guest: str) -> str:
    """Return a regular expression that finds the messages that name a guest."""
    return "(?i)" + "|".join(form.format(re.escape(number_of(guest))) for form in _FORMS)


@functools.lru_cache(maxsize=2**13)  # The outages and the status ask several times about the lines of each guest.
def numbers_in_text(text: str) -> frozenset[str]:
    """Return the numbers of the guests that a log line or a sentence names."""
    return frozenset(match[match.lastindex] for match in _IN_TEXT.finditer(text) if match.lastindex)


def numbers_in_event(event: Event) -> set[str]:
    """Return the numbers of the guests that an event names in its fields or its line."""
    matches = (_IN_FIELD.fullmatch(event.fields.get(name, "")) for name in _FIELDS)
    return {match[1] for match in matches if match}.union(*(numbers_in_text(line.text) for line in event.evidence[:1]))
