"""Reads members, votes, timeouts, links and all other keys from corosync.conf (corosync.conf(5), votequorum(5))."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator

from msgspec import Struct, field

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import Cluster, Evidence, Member
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, Setting

_OPEN = LazyPattern(r"^\s*(?P<name>[A-Za-z_][\w-]*)\s*\{\s*(?:#.*)?$")
_PAIR = LazyPattern(r"^\s*(?P<key>[A-Za-z_][\w.-]*)\s*:\s*(?P<value>.*?)\s*$")
_SECTIONS = ("totem", "nodelist", "quorum", "logging", "system", "resources", "uidgid", "qb", "nozzle")
_ADDRESS_KEY = LazyPattern(r"ring\d{1,2}_addr")
_ADDRESS = LazyPattern(r"[\d.]+|[0-9a-fA-F:.%]*:[\w:.%]*")
DEEPEST = 8
"""The limit on nested sections. Deeper nesting indicates damage."""
MOST_NODES = 384
"""Corosync forms no larger membership (PROCESSOR_COUNT_MAX), so a longer node list describes no real cluster."""


class _ConfSection(Struct):
    """A section of the file, with its subsections and its pairs (key, value, line number and line)."""

    name: str = ""
    line: int = 0
    pairs: list[tuple[str, str, int, str]] = field(default_factory=list)
    inner: list[_ConfSection] = field(default_factory=list)

    def get(self, key: str) -> str:
        """Return the last value of a key, which is the one that corosync uses, or an empty string."""
        return next((value for name, value, *_ in reversed(self.pairs) if name == key), "")

    def number(self, key: str) -> int | None:
        """Return the value of a key as an integer of up to nine digits, or None."""
        value = self.get(key)
        return int(value) if re.fullmatch(r"\d{1,9}", value, re.ASCII) else None

    def is_yes(self, key: str) -> bool:
        """Return whether a key is enabled."""
        return self.get(key).lower() in ("1", "yes", "on", "true")

    def sections(self, name: str) -> list[_ConfSection]:
        """Return the subsections with the given name."""
        return [section for section in self.inner if section.name == name]

    def section(self, name: str) -> _ConfSection:
        """Return the first subsection with the given name, or an empty section."""
        return next(iter(self.sections(name)), _ConfSection())


def score(page: DocumentPage) -> float:
    """Recognize the file by its sections, such as `totem {`. Only `totem` and `nodelist` are unique to corosync."""
    names = {found["name"] for _, line in page.filled()[:2000] if (found := _OPEN.match(line))}
    known = names & set(_SECTIONS)
    if page.is_log() or not known:
        return 0.0
    if known & {"totem", "nodelist"}:
        return 0.95 if len(known) >= 2 else 0.8
    return 0.6 if len(known) >= 2 or "corosync" in page.name else 0.3


def read(page: DocumentPage) -> DocumentReading:
    """Return the cluster and all settings. A truncated file is read as far as possible and reported as a problem."""
    root, open_section = _parse(page)
    if len(root.section("nodelist").sections("node")) > MOST_NODES:
        return DocumentReading(problems=(f"limit: the file lists more than {MOST_NODES} nodes, so it was not read",))
    settings = tuple(_settings(root))
    problems = (f"corosync.conf ends before section {open_section!r} is closed",) if open_section else ()
    if not settings:
        return DocumentReading(problems=problems)
    cluster = _cluster(root, page)
    aliases = {
        address: member.name
        for member in cluster.members
        if member.name
        for address in member.addresses
        if address != member.name
    }
    return DocumentReading(clusters=(cluster,), settings=settings, aliases=aliases, problems=problems)


def _parse(page: DocumentPage) -> tuple[_ConfSection, str]:
    """Return the tree of sections and the name of the section that is left open, if any.

    Repeated main sections are merged, because corosync reads all of them.
    """
    root = _ConfSection()
    stack = [root]
    for number, line in page.filled():
        text = line.strip()
        if (found := _OPEN.match(line)) and len(stack) <= DEEPEST:
            same = stack[-1].sections(found["name"]) if found["name"] in _SECTIONS else []
            if same:
                section = same[0]
            else:
                section = _ConfSection(found["name"], number)
                stack[-1].inner.append(section)
            stack.append(section)
        elif text.startswith("}") and len(stack) > 1:
            stack.pop()
        elif not text.startswith("#") and (found := _PAIR.match(line)):
            stack[-1].pairs.append((found["key"], found["value"], number, line.strip()[:300]))
    return root, stack[-1].name


def _settings(section: _ConfSection, prefix: str = "") -> Iterator[Setting]:
    """Yield all settings with dotted keys.

    A `node` section is named after its node, and other repeated sections are numbered.
    """
    for key, value, line, text in section.pairs:
        yield Setting(f"{prefix}{key}", value, line, text)
    total = Counter(inner.name for inner in section.inner)
    earlier: Counter[str] = Counter()
    for inner in section.inner:
        name, index = inner.name, earlier[inner.name]
        earlier[name] += 1
        if name == "node":
            name = inner.get("name") or inner.get("ring0_addr") or f"node{inner.get('nodeid')}"
        elif total[name] > 1:
            name += f".{inner.get('linknumber') or inner.get('ringnumber') or inner.get('subsys') or index}"
        yield from _settings(inner, f"{prefix}{name}.")


def _cluster(root: _ConfSection, page: DocumentPage) -> Cluster:
    """Return the cluster that the parsed sections describe."""
    totem = root.section("totem")
    quorum = root.section("quorum")
    nodelist = root.section("nodelist")
    members = tuple(_members(nodelist))
    votes = sum(member.votes for member in members)
    device_votes = _device_votes(quorum, members)
    expected_votes = quorum.number("expected_votes")
    if expected_votes is None and members:
        expected_votes = votes + device_votes
    two_node = quorum.is_yes("two_node")
    first = totem.line or 1
    # The addresses in the node list define the links. Corosync 2 without a node list has only interface sections.
    links = {key for node in nodelist.sections("node") for key, *_ in node.pairs if _ADDRESS_KEY.fullmatch(key)}
    return Cluster(
        name=totem.get("cluster_name"),
        members=members,
        expected_votes=expected_votes,
        qdevice=bool(quorum.sections("device")),
        qdevice_votes=device_votes,
        two_node=two_node,
        # two_node turns wait_for_all on unless the file turns it off (man votequorum.5)
        wait_for_all=quorum.is_yes("wait_for_all") or (two_node and not quorum.get("wait_for_all")),
        last_man_standing=quorum.is_yes("last_man_standing"),
        auto_tie_breaker=quorum.is_yes("auto_tie_breaker"),
        auto_tie_breaker_node=quorum.get("auto_tie_breaker_node"),
        allow_downscale=quorum.is_yes("allow_downscale"),
        is_from_corosync_conf=True,
        token_ms=totem.number("token"),
        token_coefficient_ms=totem.number("token_coefficient"),
        consensus_ms=totem.number("consensus"),
        config_version=totem.number("config_version"),
        links=len(links) or len(totem.sections("interface")),
        evidence=(Evidence(page.path, first, "", page.lines[first - 1].strip()[:200]),),
    )


def _device_votes(quorum: _ConfSection, members: tuple[Member, ...]) -> int:
    """Return the votes of the QDevice.

    The default is one less than the votes of all nodes, even for ffsplit, which requires one vote
    (corosync-qdevice(8)).
    """
    if not quorum.sections("device"):
        return 0
    given = quorum.section("device").number("votes")
    return max(sum(member.votes for member in members) - 1, 1) if given is None else given


def _members(nodelist: _ConfSection) -> Iterator[Member]:
    """Yield a member for each `node` section that is not empty. A node has one vote unless it states otherwise.

    Without a `name`, it is named after its first address if that is a host name, then after its ID (`node3`), and
    finally after its IP address.
    """
    for node in nodelist.sections("node"):
        addresses = tuple(value for key, value, *_ in node.pairs if _ADDRESS_KEY.fullmatch(key) and value)
        votes, nodeid = node.number("quorum_votes"), node.number("nodeid") or 0
        name = node.get("name") or next((address for address in addresses[:1] if not _ADDRESS.fullmatch(address)), "")
        if name or addresses or nodeid:
            name = name or (f"node{nodeid}" if nodeid else addresses[0])
            yield Member(name, nodeid, 1 if votes is None else votes, addresses)


READERS = (DocumentReader("corosync.conf", score, read),)
