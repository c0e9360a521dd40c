"""Finds the accounts in the texts of a report, and leaves the words alone that merely read like one.

Our sentences write an account as it was logged. With only `monitor@pve` in the logs, "monitor" is therefore a word.
People and programs write names as they like, so a quotation loses each of them.
"""

import re
from collections.abc import Iterable, Iterator
from enum import StrEnum
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.marks import WITHHELD
from pveforensics.model.actions import AUTOMATIC_ACTORS
from pveforensics.redaction.people import find_accounts, replace_accounts

_ACCOUNT = "[account]"
_MARK = "\0"
"""It keeps a replacement from being searched again, since an account may be called "administrator"."""

_ROLE_NAMES = frozenset(
    {"root", "admin", "administrator", "backup", "nobody", "operator", "service", "support", "user"}
)
WORDS_OF_REPORTS = _ROLE_NAMES.union(
    ("backups", "bridge", "ceph", "cluster", "data", "database", "file", "files", "firewall", "gateway", "guest", "ha"),
    ("host", "log", "logs", "mail", "monitor", "monitoring", "network", "nfs", "node", "qdevice", "server", "share"),
    ("storage", "switch", "system", "test", "time", "vm", "ct", "web"),
)
"""An account or a guest can have such a name, which identifies nobody. Only its place in a sentence shows what is meant."""

_REALM = r"(?:@[\w.-]*\w)*(?:![\w.-]*\w)?"
_VERBS = r"\w+ed|ran|set|took|put|shut|reset|began|made|was|were|had"
_AFTER_ACTOR = rf"(?:[.,;:)]|$| (?:{_VERBS}|and|on|at|from|in|with|between|no later)\b)"
_AFTER_ARTICLE = ("the", "a", "an", "its", "Ceph", "storage", "node", "pool")
_AFTER_ROLE = ("user", "account", "owner")
_THINGS = ("owner", "dataset", "group", "job", "pool", "rule", "share", "snapshot", "storage", "volume")
_AFTER_KIND = (*_AFTER_ROLE, *_THINGS)
_JOINTS = "/_=.:-"

_LONG_NAME = LazyPattern(r"[\w/](?:[\w./:=-]*\w)?")
_API_ACCOUNT = LazyPattern(
    r"(?:(?:[Tt]he )?(?:API )?token |[Uu]ser )?(?<![\w.+:=/-])\w[\w.+-]*(?:@[\w.-]*\w)+![\w.-]*\w"
)
_OWNER_OF_ID_RANGE = LazyPattern(r"(?<=range )[\w.-]+:(?=\d+:\d+\b)")
_BEFORE_THING = LazyPattern(rf"(?:[{_JOINTS}]|\b(?i:{'|'.join(_THINGS)}) )$")
_AFTER_THING = LazyPattern(rf"[{_JOINTS}]\w")
"""The owner of a file is often the account of a service, and part of a path or a name is no person either."""


class MentionRole(StrEnum):
    """What a private part of a sentence stands for."""

    API_TOKEN = "api_token"  # noqa: S105 - This is a role, and no secret.
    PERSON = "person"
    ADDRESS = "address"


class Mention(NamedTuple):
    """A private part of a text."""

    start: int
    end: int
    role: MentionRole


def any_name(names: Iterable[str]) -> str:
    """Return an expression for these names as whole words. Without names, it matches nothing."""
    choices = "|".join(map(re.escape, sorted(names, key=lambda name: (-len(name), name)))) or "(?!)"
    return rf"(?<![^\W_])(?:{choices})(?![^\W_])"


class AccountNames:
    """The accounts that one report lists. Those that it does not list are found by their form."""

    def __init__(self, doc: schema.Document, guest_names: Iterable[str]) -> None:
        accounts = {account for account in _accounts_in(doc) if " " not in account} - AUTOMATIC_ACTORS | {"root"}
        accounts.discard(WITHHELD)  # The same mark stands for the arguments of a command.
        storages = (storage for finding in doc.findings for storage in finding.storages)
        self._things = {*doc.cluster.nodes, *storages, *guest_names}
        names = {account.partition("@")[0] for account in accounts}
        names = {name for name in names if len(name) > 1 and not name.isdecimal()}
        common = {name for name in names if name.lower() in WORDS_OF_REPORTS or name in self._things}
        personal = names - common
        with_realm = rf"(?i:{any_name(names)})(?=@){_REALM}"
        non_roles = common - _ROLE_NAMES - self._things
        quoted = (f"(?i:{any_name(personal)})", _in_place_of_account(common), _without_article(_apart(non_roles)))
        self._quoted = re.compile("|".join((with_realm, *quoted)))
        after_role = f"{_after(_AFTER_ROLE)}(?i:{_apart(personal)})"
        written = (_apart(personal & accounts), _in_place_of_account(common & accounts), after_role)
        self._written = re.compile("|".join((with_realm, *written)))
        self._borrowed = re.compile(f"(?i:{any_name(personal)})")
        self._of_thing = re.compile(f"{_after(_AFTER_KIND)}(?i:{_apart(personal)})")

    def hide_in_quotation(self, text: str, *, is_log_line: bool = False) -> str:
        """Return a quotation, a command or a log line with `[account]` for each account."""
        marked = self._quoted.sub(_MARK, replace_accounts(text, _MARK, is_log_line=is_log_line))
        return marked.replace(_MARK, _ACCOUNT)

    def find_people(self, text: str) -> Iterator[Mention]:
        """Yield the accounts that stand for somebody in our own words. Mentions of one account may overlap."""
        yield from (Mention(*found.span(), MentionRole.API_TOKEN) for found in _API_ACCOUNT.finditer(text))
        for start, end in (*find_accounts(text), *(found.span() for found in self._written.finditer(text))):
            if not (_BEFORE_THING.search(text[:start]) or _AFTER_THING.match(text[end:])):
                with_noun = len(text[:start].removesuffix("user "))
                yield Mention(with_noun, end, MentionRole.PERSON)

    def hide_in_own_words(self, text: str) -> str:
        """Return our words with `[account]` for each account that is left, such as one in the name of a dataset."""
        text = self._written.sub(_MARK, replace_accounts(_OWNER_OF_ID_RANGE.sub("", text), _MARK, is_log_line=False))
        text = _LONG_NAME.sub(self._without_borrowed_name, self._of_thing.sub(_MARK, text))
        return text.replace(_MARK, _ACCOUNT)

    def _without_borrowed_name(self, found: re.Match[str]) -> str:
        """Return a path or a name with several parts without an account among them. A guest keeps its name."""
        name = found[0]
        has_parts = any(joint in name for joint in _JOINTS)
        return self._borrowed.sub(_ACCOUNT, name) if has_parts and name not in self._things else name


def _accounts_in(doc: schema.Document) -> Iterator[str]:
    steps = (step for incident in doc.summary.incidents for step in incident.response if not step.automatic)
    listed = (row for sequence in doc.sequences for row in (*sequence.rows, *sequence.activity))
    actors = (row.actor for rows in (steps, listed, doc.changes, doc.impact, doc.downtimes) for row in rows)
    yield from filter(None, actors)
    yield from (account for change in doc.changes for account in change.open_logins)
    yield from {event.fields.get(key, "") for event in doc.events for key in ("user", "actor")} - {""}
    yield from {interval.fields.get("actor", "") for interval in doc.intervals if interval.state == "down"} - {""}


def _after(nouns: Iterable[str]) -> str:
    """Return an expression for the position after one of these words."""
    return "(?:{})".format("|".join(rf"(?<=\b(?i:{word}) )" for word in nouns))


def _apart(names: Iterable[str]) -> str:
    """Return an expression for these names where they are no part of a path or a longer name."""
    return rf"(?<![{_JOINTS}]){any_name(names)}(?![{_JOINTS}]\w)"


def _without_article(expression: str) -> str:
    return f"(?!{_after(_AFTER_ARTICLE)}){expression}"


def _in_place_of_account(common: Iterable[str]) -> str:
    """Return an expression for these words where a sentence has an account, unlike in `the root file system`."""
    name = any_name(common)
    as_actor = rf"(?<![/=(-]){_without_article(name)}(?={_AFTER_ACTOR})"
    return rf"{as_actor}|{_after(_AFTER_ROLE)}{name}(?![{_JOINTS}]\w)"
