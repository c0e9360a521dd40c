"""Adds the names of the guests to a finished headline. A name never displaces a cause or an effect."""

import re

from msgspec.structs import replace

from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model.wording import guest_label, local_time, zone_words
from pveforensics.summary.headline import MOST_WORDS, count_headline_words
from pveforensics.summary.times import Sentence

# Code, quotations and parentheses come first, so that a guest inside them stays as it is.
_GUEST = re.compile(r"`[^`]*`|“[^”]*”|\([^()]*\)|\b(?P<type>VM|CT) (?P<vmid>\d+)(?![\w'-])(?P<remark> \()?")


def add_guest_names(logs: LogContext, incident: AssessedIncident, headline: Sentence) -> Sentence:
    """Return the headline with `VM 105 (web)` for the first mention of each guest, if that fits."""
    named = _insert_names(logs, incident, headline)
    options = (named, _with_local_zone(logs, incident, named))
    return next((option for option in options if count_headline_words(option) <= MOST_WORDS), headline)


def _insert_names(logs: LogContext, incident: AssessedIncident, headline: Sentence) -> Sentence:
    # A stored report has names only in its impact rows.
    names = {row.guest: row.name for row in incident.impact}
    mentioned: set[str] = set()

    def label(found: re.Match[str]) -> str:
        if not found["type"]:
            return found[0]
        guest = f"{found['type'].lower()}:{found['vmid']}"
        needs_name = guest not in mentioned and not found["remark"]
        mentioned.add(guest)
        name = names.get(guest) or logs.name_of_guest(guest)
        repeats_id = name.replace(" ", "").lower() == guest.replace(":", "")
        return guest_label(guest, name) if needs_name and not repeats_id else found[0]

    return tuple(replace(phrase, text=_GUEST.sub(label, phrase.text)) for phrase in headline)


def _with_local_zone(logs: LogContext, incident: AssessedIncident, headline: Sentence) -> Sentence:
    """Return the headline with the name of the time zone in place of the time in UTC, which saves a word."""
    zones = {zone_words(local_time(moment, logs.clock)) for moment in (incident.at, logs.end) if moment}
    if len(zones) != 1:
        return headline
    zone = zones.pop()
    return tuple(replace(phrase, text=f" {zone}") if phrase.quiet else phrase for phrase in headline)
