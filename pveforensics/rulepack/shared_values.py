"""Stores equal parts of the parsed rules only once. Many rules have the same clauses, names and steps."""

from typing import Any

from msgspec import Struct
from msgspec.structs import asdict, replace


class SharedValues:
    """Remembers the first of each set of equal values. Nothing may change them afterward."""

    def __init__(self) -> None:
        self._known: dict[object, Any] = {}

    def share(self, value: Any) -> Any:
        """Return a value that is equal to this one, and consists of known objects where possible."""
        kind = type(value)
        if kind in (str, int, float):
            return self._known.setdefault((kind, value), value)
        shared: Any
        if isinstance(value, Struct):
            fields = {name: self.share(field) for name, field in asdict(value).items()}
            parts, shared = list(fields.values()), replace(value, **fields)
        elif kind is dict:
            parts = [self.share(pair) for pair in value.items()]
            shared = kind(parts)
        elif isinstance(value, tuple | frozenset):
            parts = [self.share(item) for item in value]
            shared = kind(parts) if kind in (tuple, frozenset) else kind(*parts)
        else:
            return value
        # The parts are shared already, so they are equal exactly if they are identical. That also keeps 1 and True apart.
        return self._known.setdefault((kind, *map(id, parts)), shared)
