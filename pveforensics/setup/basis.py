"""A value at a time, and how it is known."""

from enum import StrEnum
from typing import Generic, TypeVar

from msgspec import Struct

from pveforensics.model import Evidence
from pveforensics.timebase import Instant

Value = TypeVar("Value")
Other = TypeVar("Other")


class Basis(StrEnum):
    """How a value is known to have held at a time."""

    SHOWN = "shown"
    """Its file is unchanged since, or a copy, line, snapshot or job state from that time has it."""
    ASSUMED = "assumed"
    """Only a copy from another time has it. It may name things, but it proves nothing."""
    UNKNOWN = "unknown"
    """It changed later and the old value is lost, or the bundle lacks its file."""


class Dated(Struct, Generic[Value], frozen=True):
    """What held at a time. A value of None that is not unknown means that there was no such thing."""

    value: Value | None
    basis: Basis
    evidence: tuple[Evidence, ...] = ()
    rewritten: Instant | None = None
    """When its source was written again. Many bundles have no file times, so None does not mean never."""

    @property
    def is_shown(self) -> bool:
        """Whether the value is established for that time."""
        return self.basis is Basis.SHOWN

    def or_else(self, default: Value) -> Value:
        """Return the value, or a default if there is none."""
        return default if self.value is None else self.value

    def with_value(self, value: Other | None) -> "Dated[Other]":
        """Return another value that is known in the same way."""
        return Dated(value, self.basis, self.evidence, self.rewritten)


def date_by_file(
    value: Value, written: Instant | None, at: Instant | None, evidence: tuple[Evidence, ...] = ()
) -> Dated[Value]:
    """Return a collected value with the basis that the time of its file gives it."""
    if written is None or at is None:
        return Dated(value, Basis.ASSUMED, evidence)
    if written.us <= at.us:
        return Dated(value, Basis.SHOWN, evidence)
    return Dated(value, Basis.ASSUMED, evidence, written)
