"""Marks the people and client addresses in a statement, so that an output can name or omit them without a search."""

from collections.abc import Iterator

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.redaction.people import find_addresses, find_macs
from pveforensics.report.story.accounts import AccountNames, Mention, MentionRole
from pveforensics.report.subject_choices import guests_in

QUOTED = LazyPattern(r"(`[^`]+`|“[^”]*”)")
_LOGIN_ORIGIN = LazyPattern(r"(?<=logged in) from [\w.:%-]*\w")
_PLACE = LazyPattern(r" (?:at|on|from) ([\w.:%-]*\w)(?=[.,](?:\s|$)|$)")


class PrivateNames:
    """The accounts and addresses of one report that stay within the team."""

    def __init__(self, doc: schema.Document) -> None:
        self.accounts = AccountNames(doc, (name for _, name in guests_in(doc)))
        self._node_addresses = _node_addresses_in(doc)
        self._clients = _clients_in(doc) - self._node_addresses
        self._is_for_one_guest = doc.guest_story is not None
        self._phrases: dict[str, list[schema.StoryPhrase]] = {}
        """The pages of a report share most of their other activity."""

    def foreign_addresses(self, text: str) -> set[str]:
        """Return the addresses that may be those of a client, or of another guest in a report about one."""
        macs = find_macs(text) if self._is_for_one_guest else set()
        return (find_addresses(text) - self._node_addresses) | macs

    def private_addresses(self, text: str) -> set[str]:
        """Return the addresses of clients. A report knows no guest's address, so one about a guest hides any other."""
        return self.foreign_addresses(text) if self._is_for_one_guest else find_addresses(text) & self._clients

    def mark(self, statement: schema.StoryStatement) -> schema.StoryStatement:
        """Return a statement with its phrases, if its own words mention anybody. Quotations stay as they are."""
        if statement.text not in self._phrases:
            self._phrases[statement.text] = self._find_phrases(statement.text)
        phrases = self._phrases[statement.text]
        return replace(statement, phrases=phrases) if phrases else statement

    def _find_phrases(self, text: str) -> list[schema.StoryPhrase]:
        phrases = []
        for number, part in enumerate(QUOTED.split(text)):
            phrases += [schema.StoryPhrase(text=part)] if number % 2 else list(self._split(part))
        has_mention = any(phrase.role for phrase in phrases)
        return [phrase for phrase in phrases if phrase.text] if has_mention else []

    def _split(self, text: str) -> Iterator[schema.StoryPhrase]:
        mentions = (*self.accounts.find_people(text), *self._find_origins(text))
        position = 0
        for start, end, role in sorted(mentions, key=lambda mention: (mention.start, -mention.end)):
            if start >= position:
                yield schema.StoryPhrase(text=text[position:start])
                yield schema.StoryPhrase(text=text[start:end], role=role.value)
                position = end
        yield schema.StoryPhrase(text=text[position:])

    def _find_origins(self, text: str) -> Iterator[Mention]:
        """Yield each address with its preposition, where the clause is complete without both."""
        private = self.private_addresses(text)
        places = (found for found in _PLACE.finditer(text) if found[1].removeprefix("::ffff:") in private)
        for found in (*_LOGIN_ORIGIN.finditer(text), *places):
            yield Mention(*found.span(), MentionRole.ADDRESS)


def _node_addresses_in(doc: schema.Document) -> set[str]:
    """Return the corosync and management addresses. Nodes log in to each other, which makes neither a client's."""
    starts = (event for event in doc.events if event.kind == "pmxcfs_started")
    management = {start.fields.get("ip", "") for start in starts} - {""}
    return management.union(*(node.addresses for node in doc.nodes))


def _clients_in(doc: schema.Document) -> set[str]:
    logins = (event.fields for event in doc.events if "user" in event.fields or "rhost" in event.fields)
    origins = {fields.get(name, "") for fields in logins for name in ("address", "rhost")}
    return {origin.removeprefix("::ffff:") for origin in origins} - {""}
