"""Applies the masking of secrets, or any other change, to all texts in a nested structure."""

import operator
from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

from msgspec import Struct, msgpack
from msgspec.structs import replace

from pveforensics.common.masking import collect_secrets, mask_secrets


def secrets_in(value: Any) -> set[str]:
    """Return the secrets that masking would remove from a text, or from all texts in a structure."""
    with collect_secrets() as found:
        mask_texts(value)
    return found


def mask_texts(value: Any) -> Any:
    """Return a structure with all of its strings masked, or the same object if nothing changes."""
    return change_texts(value, mask_secrets)


def change_texts(
    value: Any, change: Callable[[str], str], spared: frozenset[str] = frozenset(), needles: Sequence[str] = ()
) -> Any:
    """Return a value with all texts in it changed, except in the `spared` fields of its structs.

    `needles` promises that only texts with one of these lowercase strings change, so that most items can be skipped.
    """
    return _TextChange(change, spared, [needle.encode("utf-8", "surrogatepass") for needle in needles]).apply(value)


class _TextChange(NamedTuple):
    """The arguments of `change_texts`, which apply to every part of the value."""

    change: Callable[[str], str]
    spared: frozenset[str]
    needles: Sequence[bytes]

    def apply(self, value: Any) -> Any:
        """Return the changed value, or the same object if none of its texts changes."""
        if isinstance(value, str):
            return self.change(value)
        if isinstance(value, list | tuple):
            items = list(map(self._apply_to_item, value))
            if all(map(operator.is_, items, value)):
                return value
            return value._make(items) if hasattr(value, "_make") else type(value)(items)
        if isinstance(value, dict):
            values = {key: self._apply_to_item(item) for key, item in value.items()}
            return value if all(map(operator.is_, values.values(), value.values())) else values
        return self._apply_to_fields(value) if isinstance(value, Struct) else value

    def _apply_to_fields(self, value: Struct) -> Struct:
        every_field = ((name, getattr(value, name)) for name in value.__struct_fields__)
        # A struct is never spared: `cause` is an ID in one place, and has a sentence in another.
        fields = ((name, old) for name, old in every_field if name not in self.spared or isinstance(old, Struct))
        changes = {name: new for name, old in fields if (new := self.apply(old)) is not old}
        return replace(value, **changes) if changes else value

    def _apply_to_item(self, item: Any) -> Any:
        can_skip = self.needles and isinstance(item, Struct) and not self._may_hold_needle(item)
        return item if can_skip else self.apply(item)

    def _may_hold_needle(self, item: Struct) -> bool:
        """Search all texts of a struct at once. MessagePack joins them without escapes, and much faster than a loop."""
        try:
            packed = msgpack.encode(item).lower()
        except (UnicodeEncodeError, TypeError, OverflowError):
            return True
        return any(map(packed.__contains__, self.needles))
