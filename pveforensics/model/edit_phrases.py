"""Finds the words of an administrator for the edit of one option, such as "moved the NIC to bridge vmbr1"."""

import functools
import re
from collections.abc import Iterable

from msgspec import Struct, convert

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.marks import WITHHELD
from pveforensics.model.changes import Change
from pveforensics.resources import read_table

_UNKNOWN = "?"
_OWNER = "\0"
_MENTION_OF_OWNER = LazyPattern(rf"(?:^| )(?:of|for|to) {_OWNER}")
_IDENTITY_OF_NIC = LazyPattern(r"(?:virtio|e1000\w*|rtl8139|vmxnet3|hwaddr|macaddr|model|name|type)(?:=.*)?")
_NIC_OPTION = LazyPattern(r"net\d+")


class PhraseForm(Struct, frozen=True, forbid_unknown_fields=True):
    """One entry of edit_phrases.toml, whose heading describes the keys."""

    option: str
    new: str
    says: tuple[str, str, str]
    example: tuple[str, str, str, str]
    kind: str = "guest"
    old: str = ".*"


class EditPhrase(Struct, frozen=True):
    """A verb, its object and the rest. The owner of the option is filled in later, because a step can have several."""

    verb: str
    thing: str
    rest: str

    def words_for(self, owner: str) -> tuple[str, str]:
        """Return the object and the rest. Without an owner, they suit a sentence after one that has named the guest."""
        parts = (self.thing, self.rest)
        thing, rest = (part.replace(_OWNER, owner) if owner else _MENTION_OF_OWNER.sub("", part) for part in parts)
        return thing, rest


@functools.cache
def phrase_forms() -> tuple[PhraseForm, ...]:
    """Return the entries of the table in their order."""
    return convert(read_table(__file__, "edit_phrases.toml")["phrase"], tuple[PhraseForm, ...])


def phrase_of(change: Change) -> EditPhrase | None:
    """Return the phrase for the change of a setting, if the table has one."""
    if not change.key or WITHHELD in change.old + change.new:
        return None
    old, new = _differing_properties(change)
    for form in phrase_forms():
        if form.kind != change.subject_kind or not re.fullmatch(form.option, change.key):
            continue
        before, after = re.fullmatch(form.old, old), re.fullmatch(form.new, new)
        if before and after:
            # Most guests have one NIC, and its number would mean nothing to their users.
            nic = "the NIC" if change.key == "net0" else f"NIC {change.key}"
            values = {"owner": _OWNER, "option": change.key, "nic": nic, **before.groupdict(), **after.groupdict()}
            verb, thing, rest = (template.format_map(values) for template in form.says)
            return EditPhrase(verb, thing, rest)
    return None


def _differing_properties(change: Change) -> tuple[str, str]:
    """Return what only the old and only the new value have. The model and the MAC address of a NIC count only alone."""
    before, after = set(change.old.split(",")), set(change.new.split(","))
    removed, added = before - after - {""}, after - before - {""}
    if _NIC_OPTION.fullmatch(change.key):
        settings = {part for part in removed | added if not _IDENTITY_OF_NIC.fullmatch(part)}
        removed, added = (removed & settings, added & settings) if settings else (removed, added)
    is_old_known = bool(change.old or change.old_source)
    return _as_value(removed) if is_old_known else _UNKNOWN, _as_value(added)


def _as_value(properties: Iterable[str]) -> str:
    return ",".join(sorted(properties))
