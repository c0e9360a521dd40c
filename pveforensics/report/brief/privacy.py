"""Takes accounts and client addresses out of a brief, and other guests out of a brief about one guest."""

import re
from collections.abc import Iterable, Sequence

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.guests.mentions import numbers_in_text
from pveforensics.report.story.accounts import WORDS_OF_REPORTS, MentionRole, any_name
from pveforensics.report.story.compose import StoryReport
from pveforensics.report.story.mentions import QUOTED
from pveforensics.report.story.statements import split_sentences
from pveforensics.report.story.viewpoint import NUMBER
from pveforensics.report.subject_choices import guests_in

_ACCOUNT, _ADDRESS, _OTHER_GUEST = "[account]", "[address]", "[another guest]"
_PERSON, _PEOPLE, _API_CLIENT = "an administrator", "administrators", "an API token"
_STAND_INS = {
    MentionRole.PERSON.value: _PERSON,
    MentionRole.API_TOKEN.value: _API_CLIENT,
    MentionRole.ADDRESS.value: "",
}

_TOKEN = LazyPattern(r"[\w/](?:[\w./:@-]*\w)?")
_NETWORK = LazyPattern(r"(?:\d{1,3}\.){3}0(?=/\d)")
_LISTED_PEOPLE = LazyPattern(rf"{_PERSON}(?:(?:, | and ){_PERSON})+")
_LOGINS = LazyPattern(
    rf"{_PERSON} was logged in(?: at a console)?(?:(?:, | and ){_PERSON} was logged in(?: at a console)?)+"
)
_STARTS_SENTENCE = LazyPattern(rf"(?:^|(?<=[.!?] ))(?:{_PERSON}|{_API_CLIENT}|{_PEOPLE}|another guest|other guests)")
_LABEL = r"(?i:\b(?:vm|ct)[ :])(\d+)\b(?: \([\w.-]+\))?"
_GUEST_LABEL = LazyPattern(_LABEL)
_GUEST_LIST = LazyPattern(rf"{_LABEL}(?:(?:, | and ){_LABEL})*")


def _name_roles(phrases: Sequence[schema.StoryPhrase]) -> str:
    """Return the words with a role for each person, and without the addresses."""
    text = "".join(_STAND_INS.get(phrase.role, phrase.text) for phrase in phrases)
    return _LOGINS.sub(f"{_PEOPLE} were logged in", _LISTED_PEOPLE.sub(_PEOPLE, text))


class Anonymizer:
    """Words the statements of one report for readers outside the team. What its last check hides is in brackets."""

    def __init__(self, report: StoryReport) -> None:
        doc = report.doc
        self._private = report.private_names
        self._accounts = report.private_names.accounts
        self._focus = report.focus
        self._own_number = report.focus.own_number
        focus = doc.guest_story
        other_names = {name for _, name in guests_in(doc) if name not in ("", focus.name)} if focus else set()
        self._own_names = {focus.name, *doc.cluster.nodes} if focus else set()
        self._other_name = re.compile(any_name(other_names - {*doc.cluster.nodes}), re.IGNORECASE)
        self._worded: dict[str, str] = {}
        """The pages of a report share most of their other activity."""

    def word(self, statement: schema.StoryStatement) -> str:
        """Return the text of a statement. After its first sentence, one that is only about other guests is left out."""
        if statement.short:
            statement = self._private.mark(replace(statement, text=statement.short, phrases=[]))
        text = _name_roles(statement.phrases) or statement.text
        if text not in self._worded:
            self._worded[text] = self._word_text(text)
        return self._worded[text]

    def _word_text(self, text: str) -> str:
        first, *rest = split_sentences(text) or [""]
        text = " ".join([first, *(sentence for sentence in rest if not self._focus.is_about_others(sentence))])
        parts = enumerate(QUOTED.split(text))
        text = "".join(self._quotation(part) if number % 2 else self._own_words(part) for number, part in parts)
        return _STARTS_SENTENCE.sub(lambda found: found[0][0].upper() + found[0][1:], text)

    def log_line(self, text: str) -> str:
        """Return a log line with the addresses of nodes alone, or nothing if it names another guest."""
        if self._focus.names_other_guest(text) or self._other_name.search(text):
            return ""
        text = self._accounts.hide_in_quotation(text, is_log_line=True)
        return _without_addresses(text, self._private.foreign_addresses(text))

    def stand_in(self, name: str) -> str:
        """Return what a quotation has in place of a name or an address, which is the name itself if it may be shown."""
        is_account = any(each.end - each.start == len(name) for each in self._accounts.find_people(name))
        return _ACCOUNT if is_account else self.log_line(name) or _OTHER_GUEST

    def _own_words(self, text: str) -> str:
        text = self._accounts.hide_in_own_words(text)
        return self.label(_without_addresses(text, self._private.private_addresses(text)))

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
        text = _without_addresses(text, self._quoted_addresses(text))
        if not self._own_number:
            return text
        text = _GUEST_LABEL.sub(lambda found: found[0] if found[1] == self._own_number else _OTHER_GUEST, text)
        return self._other_name.sub(_OTHER_GUEST, self._without_other_numbers(text))

    def _quoted_addresses(self, text: str) -> set[str]:
        """Return what to hide in a quotation. A report does not know whom a command is about."""
        if text.startswith("`") and not self._own_number:
            return self._private.foreign_addresses(text) - {found[0] for found in _NETWORK.finditer(text)}
        return self._private.private_addresses(text)

    def _shorten_list(self, found: re.Match[str]) -> str:
        """Return `VM 105 and other guests` for a list of guests."""
        labels = list(_GUEST_LABEL.finditer(found[0]))
        own = [label[0] for label in labels if label[1] == self._own_number]
        others = ["another guest" if len(labels) - len(own) == 1 else "other guests"] if len(labels) > len(own) else []
        return " and ".join([*own, *others])

    def _without_other_numbers(self, text: str) -> str:
        """Replace the IDs of other guests in the names of disks, jobs and files."""
        others = (self._focus.other_numbers | numbers_in_text(text)) - {self._own_number}
        text = NUMBER.sub(lambda found: "[ID]" if found[0] in others else found[0], text)
        return re.sub(
            rf"(?<=[a-z])(?:{'|'.join(sorted(numbers_in_text(text) & others)) or '(?!)'})(?!\d)", "[ID]", text
        )


def _without_addresses(text: str, addresses: Iterable[str]) -> str:
    for address in sorted(addresses, key=lambda address: (-len(address), address)):
        text = re.sub(rf"(?:::ffff:)?(?<!\d){re.escape(address)}(?!\d)", _ADDRESS, text)
    return text
