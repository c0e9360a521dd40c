"""Suggests a ticket if a question about one guest and a time finds nothing."""

from pveforensics.model import KeyFact
from pveforensics.timebase import Instant


def suggest_ticket(guest: str, at: Instant) -> KeyFact:
    """Return the command that answers a ticket about a guest and a time."""
    command = f"pveforensics analyze BUNDLE --outage {guest} --at {at.iso().partition('.')[0].removesuffix('Z')}Z"
    return KeyFact("ticket", f"If it was unavailable at that time, run `{command}`.")
