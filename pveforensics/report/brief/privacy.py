"""Takes accounts and client addresses out of the texts of a brief, and other guests out of a notice about one guest."""

import re
from collections.abc import Iterable, Sequence

from pveforensics.case import schema
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.guests.mentions import number_of, numbers_in_text
from pveforensics.redaction.people import find_addresses, find_macs
from pveforensics.report.brief.accounts import API_CLIENT, PERSON, WORDS_OF_REPORTS, AccountNames, any_name
from pveforensics.report.subject_choices import guests_in

_ADDRESS, _OTHER_GUEST = "[address]", "[another guest]"

_QUOTED = LazyPattern(r"(`[^`]+`|“[^”]*”)")
_TOKEN = LazyPattern(r"[\w/](?:[\w./:@-]*\w)?")
_SENTENCE = LazyPattern(r"(?=\S)(?:`[^`]+`|“[^”]*”|.)*?(?:[.!?](?=\s|$)|$)")
_NETWORK = LazyPattern(r"(?:\d{1,3}\.){3}0(?=/\d)")
_LOGIN_ORIGIN = LazyPattern(r"(?<=logged in) from [\w.:%-]*\w")
_HIDDEN_PLACE = LazyPattern(rf" (?:at|on|from) {re.escape(_ADDRESS)}(?=[.,]|$)")
_PEOPLE = LazyPattern(rf"{PERSON}(?:(?:, | and ){PERSON})+")
_LOGINS = LazyPattern(
    rf"{PERSON} was logged in(?: at a console)?(?:(?:, | and ){PERSON} was logged in(?: at a console)?)+"
)
_STARTS_SENTENCE = LazyPattern(rf"(?:^|(?<=[.!?] ))(?:{PERSON}|{API_CLIENT}|administrators|another guest|other guests)")
_LABEL = r"(?i:\b(?:vm|ct)[ :])(\d+)\b(?: \([\w.-]+\))?"
_GUEST_LABEL = LazyPattern(_LABEL)
_GUEST_LIST = LazyPattern(rf"{_LABEL}(?:(?:, | and ){_LABEL})*")
_NUMBER = LazyPattern(r"(?<![\w.])(?<!\d[:,])[1-9]\d{2,8}(?![\w%]|[.:,]\d| (?:m?s|min|[KMGT]i?B|guests)\b)")


def split_sentences(text: str) -> list[str]:
    """Return the sentences of a text. A period in code or in a quotation ends none."""
    return [found[0] for found in _SENTENCE.finditer(" ".join(text.split()))]


def _node_addresses_in(doc: schema.Document) -> set[str]:
    """Return the corosync and management addresses. Nodes log in to each other, which makes neither a client's."""
    starts = (event for event in doc.events if event.kind == "pmxcfs_started")
    management = {start.fields.get("ip", "") for start in starts} - {""}
    return management.union(*(node.addresses for node in doc.nodes))


def _clients_in(doc: schema.Document) -> set[str]:
    logins = (event.fields for event in doc.events if "user" in event.fields or "rhost" in event.fields)
    origins = {fields.get(name, "") for fields in logins for name in ("address", "rhost")}
    return {origin.removeprefix("::ffff:") for origin in origins} - {""}


class Anonymizer:
    """Rewrites the texts of one report. What it changes within a quotation is in brackets."""

    def __init__(self, doc: schema.Document) -> None:
        guests = list(guests_in(doc))
        self._accounts = AccountNames(doc, (name for _, name in guests))
        self._node_addresses = _node_addresses_in(doc)
        self._clients = _clients_in(doc) - self._node_addresses
        focus = doc.guest_story
        self._own_number = number_of(focus.guest) if focus else ""
        self._other_numbers = {number_of(guest) for guest, _ in guests if focus} - {self._own_number}
        other_names = {name for _, name in guests if focus and name not in ("", focus.name)}
        self._own_names = {focus.name, *doc.cluster.nodes} if focus else set()
        self._other_name = re.compile(any_name(other_names - {*doc.cluster.nodes}), re.IGNORECASE)

    def prose(self, text: str) -> str:
        """Return sentences for the brief. After the first, one that is only about other guests is left out."""
        first, *rest = split_sentences(text) or [""]
        text = " ".join([first, *(sentence for sentence in rest if not self.is_about_others(sentence))])
        parts = _QUOTED.split(text)
        text = "".join(
            self._quotation(part) if number % 2 else self._own_words(part) for number, part in enumerate(parts)
        )
        return _STARTS_SENTENCE.sub(lambda found: found[0][0].upper() + found[0][1:], text)

    def log_line(self, text: str) -> str:
        """Return a log line with the addresses of nodes alone, or nothing if it names another guest."""
        if self._names_other_guest(text) or self._other_name.search(text):
            return ""
        text = self._accounts.hide_in_quotation(text, is_log_line=True)
        return _without_addresses(text, self._foreign_addresses(text))

    def _foreign_addresses(self, text: str) -> set[str]:
        """Return the addresses that may be those of a client, or of another guest in a notice about one."""
        macs = find_macs(text) if self._own_number else set()
        return (find_addresses(text) - self._node_addresses) | macs

    def is_about_others(self, text: str, lines: Sequence[str] = ()) -> bool:
        """Return whether a text is only about other guests, going by its first sentence or else by all of its lines."""
        if not self._own_number:
            return False
        first = next(iter(split_sentences(text)), "")
        if self._own_number in numbers_in_text(first):
            return False
        return self._names_other_guest(first) or (bool(lines) and all(map(self._names_only_others, lines)))

    def _names_only_others(self, line: str) -> bool:
        return self._names_other_guest(line) and self._own_number not in numbers_in_text(line)

    def _names_other_guest(self, text: str) -> bool:
        if not self._own_number:
            return False
        numbers = (found[0] for found in _NUMBER.finditer(text))
        return bool(numbers_in_text(text) - {self._own_number}) or not self._other_numbers.isdisjoint(numbers)

    def _own_words(self, text: str) -> str:
        text = self._accounts.hide_in_own_words(_LOGIN_ORIGIN.sub("", text))
        text = _without_addresses(text, self._private_addresses(text))
        text = _HIDDEN_PLACE.sub("", text)  # The clause is complete without it, and a mark would look unfinished.
        text = _LOGINS.sub("administrators were logged in", _PEOPLE.sub("administrators", text))
        return self.label(text)

    def label(self, text: str) -> str:
        """Return words that name no person without the other guests, after which even a storage can be named."""
        if not self._own_number:
            return text
        text = self._without_other_numbers(_GUEST_LIST.sub(self._shorten_list, text))
        return _TOKEN.sub(self._without_other_names, text)

    def _without_other_names(self, token: re.Match[str]) -> str:
        """Replace the names of other guests, also within those of files, datasets, rules and jobs."""
        is_ordinary_word = token[0].lower() in WORDS_OF_REPORTS
        return (
            token[0]
            if is_ordinary_word or token[0] in self._own_names
            else self._other_name.sub(_OTHER_GUEST, token[0])
        )

    def _quotation(self, text: str) -> str:
        text = self._accounts.hide_in_quotation(text)
        text = _without_addresses(text, self._private_addresses(text))
        if not self._own_number:
            return text
        text = _GUEST_LABEL.sub(lambda found: found[0] if found[1] == self._own_number else _OTHER_GUEST, text)
        return self._other_name.sub(_OTHER_GUEST, self._without_other_numbers(text))

    def _private_addresses(self, text: str) -> set[str]:
        """Return what to hide in part of a sentence. A report knows no guest's address, nor whom a command is about."""
        if self._own_number:
            return self._foreign_addresses(text)
        if text.startswith("`"):
            return self._foreign_addresses(text) - {found[0] for found in _NETWORK.finditer(text)}
        return find_addresses(text) & self._clients

    def _shorten_list(self, found: re.Match[str]) -> str:
        """Return `VM 105 and other guests` for a list of guests."""
        labels = list(_GUEST_LABEL.finditer(found[0]))
        own = [label[0] for label in labels if label[1] == self._own_number]
        others = ["another guest" if len(labels) - len(own) == 1 else "other guests"] if len(labels) > len(own) else []
        return " and ".join([*own, *others])

    def _without_other_numbers(self, text: str) -> str:
        """Replace the IDs of other guests in the names of disks, jobs and files."""
        others = (self._other_numbers | numbers_in_text(text)) - {self._own_number}
        text = _NUMBER.sub(lambda found: "[ID]" if found[0] in others else found[0], text)
        return re.sub(
            rf"(?<=[a-z])(?:{'|'.join(sorted(numbers_in_text(text) & others)) or '(?!)'})(?!\d)", "[ID]", text
        )


def _without_addresses(text: str, addresses: Iterable[str]) -> str:
    for address in sorted(addresses, key=lambda address: (-len(address), address)):
        text = re.sub(rf"(?:::ffff:)?(?<!\d){re.escape(address)}(?!\d)", _ADDRESS, text)
    return text
