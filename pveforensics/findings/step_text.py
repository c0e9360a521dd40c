"""Writes the sentences of a recommended action, which must make sense even if the logs do not name its object."""

import re

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.findings.sentences import OPTIONAL, UNKNOWN_NODE, UNKNOWN_TIME, SentenceWords
from pveforensics.rulepack.clauses import PLACEHOLDER

_NOUNS = "guest|VM|CT|job|pool|storage|datastore|volume group|volume|snapshot|disk|drive|device|NIC|bond|bridge|port"
_NAMED_THING = LazyPattern(rf"(?:\b(?:[Tt]he )?(?P<noun>{_NOUNS}) )?(?P<placeholder>{PLACEHOLDER.pattern})")
"""This matches a placeholder, together with the noun before it that says what it names, as in `pool {x.fields.pool}`."""

_NAMES_BY_DESCRIPTION = {
    "the guest": ("guests", "guest", "sid", "vmid"),
    "the node in question": ("node", "home", "host", "from", "suspect", "node_before", "node_after"),
    "the other nodes": ("peer_names",),
    "the source node": ("source",),
    "the target node": ("target",),
    "the server": ("server",),
    "the address": ("address",),
    "the service": ("unit",),
    "the storage": ("storage",),
    "the pool": ("pool",),
    "the disk": ("disk",),
    "the device": ("dev", "device"),
    "the interface": ("card", "iface", "ifname"),
    "the bond": ("bond",),
    "the bridge": ("bridge",),
    "the path in the error": ("path",),
    "the time of the incident": ("start", "at", "end"),
}
_DESCRIPTIONS = {name: description for description, names in _NAMES_BY_DESCRIPTION.items() for name in names}


def write_step_text(template: str, wording: SentenceWords) -> str:
    """Return a sentence of an action, in which a description such as "the guest" replaces each unknown name.

    The result is empty if an unknown value, such as a number, cannot be described.
    """
    text = wording.fill(template)
    if UNKNOWN_NODE not in text:
        return text

    def keep_if_known(optional: re.Match[str]) -> str:
        is_known = wording.value(optional[1]) is not None and not _has_unknown_value(optional[1], wording)
        return optional[1] if is_known else ""

    def describe(thing: re.Match[str]) -> str:
        if not _has_unknown_value(thing["placeholder"], wording):
            return thing[0]
        name = thing["placeholder"].strip("{}").rpartition(".")[2]
        description = f"the {thing['noun']}" if thing["noun"] else _DESCRIPTIONS.get(name, thing[0])
        return f"T{description[1:]}" if thing.start() == 0 and description.startswith("the ") else description

    described = _NAMED_THING.sub(describe, OPTIONAL.sub(keep_if_known, template))
    return "" if _has_unknown_value(described, wording) else wording.fill(described)


def _has_unknown_value(template: str, wording: SentenceWords) -> bool:
    """Return whether a placeholder would be shown as "unknown", which a tracker can also give as the value itself."""
    shown = (wording.fill(found[0]) for found in PLACEHOLDER.finditer(template))
    return any(value in (UNKNOWN_NODE, UNKNOWN_TIME) for value in shown)
