"""Keeps every step from starting a guest whose address a running guest or a node is using."""

from collections.abc import Hashable, Iterable, Iterator

from msgspec.structs import replace

from pveforensics.advice.needs import Need
from pveforensics.advice.states.guests_down import GUEST_STOPPED
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.setup.dependencies.unique_addresses import find_taken_addresses


def forbid_starts_with_taken_address(view: TimelineIndex) -> Iterator[tuple[str, Hashable, str]]:
    """Yield each command that would start such a guest, with the use of the address and the reason."""
    certain = (taken for taken in find_taken_addresses(view) if taken.is_certain)
    for wanted, owner in certain:
        kind, _, vmid = wanted.guest.partition(":")
        reason = (
            f"{owner.user} is using its {wanted.family} address, {wanted.address}. "
            "Give one of them another address first."
        )
        yield f"{'pct' if kind == 'ct' else 'qm'} start {vmid}", wanted, reason
        for verb in ("set", "add"):
            yield f"ha-manager {verb} {wanted.guest} --state started", wanted, reason


def adapt_starts_to_addresses(starts: Iterable[Need], view: TimelineIndex) -> Iterator[Need]:
    """Yield the starts, except those of such guests that somebody stopped. A suspected conflict only adds a check."""
    by_guest = {taken.wanted.guest: taken for taken in find_taken_addresses(view)}
    for start in starts:
        taken = by_guest.get(start.subject)
        if taken is not None and not taken.is_certain:
            facts = {"shared_address": taken.wanted.address, "address_owner": taken.owner.user}
            yield replace(start, facts={**start.facts, **facts})
        elif taken is None or start.procedure != GUEST_STOPPED:
            yield start
