"""Finds what a value of `--outage` stands for, among the things that the bundle shows."""

from collections.abc import Iterator
from functools import cached_property
from ipaddress import IPv4Address, IPv6Address

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.errors import SubjectError
from pveforensics.history.guests.lookup import (
    MOST_SUGGESTIONS,
    find_similar_guests,
    label_choice,
    list_known_guests,
    match_guests,
)
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import History, join_names
from pveforensics.model.subject_labels import label_subject
from pveforensics.model.wording import sort_names
from pveforensics.setup.collected.build import configuration_of_view
from pveforensics.setup.collected.interfaces import network_of, parse_ip
from pveforensics.setup.dependencies.unique_addresses import addresses_of_guest
from pveforensics.setup.service_table import SERVICES

_KINDS_OF_NODES = ("node", "web", "quorum", "qdevice", "backup:node")
_KINDS_ON_EACH_NODE = ("storage", "service", "filesystem")
_KINDS_OF_GUESTS = {"guest": "", "vm": "", "ct": "", "backup": "backup:", "lock": "lock:"}
"""What can precede the ID or the name of a guest, and how the subject then begins."""
_FIELDS_OF_EVENTS = {"storage": "storage", "service": "unit", "replication": "jobid"}
_GUEST_LABEL = LazyPattern(r"(?i)(?:vm|ct|lxc|container|guest)?[: ]*(?P<vmid>[0-9]+)(?: *\((?P<name>[^()]+)\))?")


def _without_article(label: str) -> str:
    return label.lower().removeprefix("the ")


def _is_same_host(one: str, other: str) -> bool:
    """Return whether one name is the other with its domain."""
    return one.partition(".")[0] == other or other.partition(".")[0] == one


class SubjectCatalog:
    """The guests, nodes, storages, services and jobs of a bundle."""

    def __init__(self, view: TimelineIndex, history: History) -> None:
        self._view = view
        self._history = history
        self._configuration = configuration_of_view(view)
        self._guests = list_known_guests(history, view.timeline.events, self._find_listed_guests())
        self._nodes = sort_names({*view.nodes, *(member.name for member in history.cluster.members)})

    def find_subject(self, typed: str) -> str:
        """Return a subject such as `ct:121` or `storage:nas`. Raises SubjectError unless there is exactly one."""
        wanted = typed.strip()
        matches = self._match(wanted) or self._match_label(wanted) or self._match_host(wanted)
        if not matches:
            message = f"--outage {typed}: The bundle shows nothing with this ID or name. {self._suggest(wanted)}"
            raise SubjectError(message, self._guests, self._nodes)
        if len(matches) > 1:
            choices = join_names(matches, MOST_SUGGESTIONS)
            message = f"--outage {typed}: This matches more than one subject ({choices}). Specify one of these."
            raise SubjectError(message, self._guests, self._nodes)
        return matches[0]

    def _find_listed_guests(self) -> Iterator[str]:
        """Yield the guests that only HA names."""
        yield from (resource.sid for resource in self._configuration.resources or ())
        for dump in self._view.dumps("ha_status"):
            yield from (row["name"] for row in dump.rows if row["type"] == "service")

    def _match(self, wanted: str) -> list[str]:
        return sort_names({*self._match_guests(wanted), *self._match_others(wanted)}) or self._match_name(wanted)

    def _match_label(self, wanted: str) -> list[str]:
        """Return what a report prints in this way. People also say VM for a container, and IDs are unique across both."""
        if label := _GUEST_LABEL.fullmatch(wanted):
            guests = match_guests(label["vmid"], self._guests)
            typed_name = (label["name"] or "").lower()
            return [guest for guest in guests if not typed_name or self._guests[guest].lower() in ("", typed_name)]
        on_nodes = (f"{subject}@{node}" for subject in self._of_each_node for node in self._nodes)
        of_guests = (f"{kind}:{guest}" for kind in ("backup", "lock") for guest in self._guests)
        typed = _without_article(wanted)
        return [subject for subject in (*self._subjects, *on_nodes, *of_guests) if typed in self._labels_of(subject)]

    def _labels_of(self, subject: str) -> set[str]:
        name = self._guests.get(subject.partition(":")[2], "")
        return {_without_article(label_subject(subject, shown)) for shown in (name, "")}

    @property
    def _of_each_node(self) -> list[str]:
        return [subject for subject in self._subjects if subject.startswith(_KINDS_ON_EACH_NODE)]

    def _match_host(self, wanted: str) -> list[str]:
        """Return the guests and nodes that have an address, or else a name with or without its domain."""
        kind, _, rest = wanted.partition(":")
        if kind.lower() in _KINDS_OF_NODES and rest:
            nodes = (subject.removeprefix("node:") for subject in self._match_host(rest) if subject.startswith("node:"))
            return [f"{kind.lower()}:{node}" for node in nodes]
        if address := parse_ip(wanted.partition("/")[0]):
            return sort_names(set(self._find_users(address)))
        names = {**self._guests, **{f"node:{node}": node for node in self._nodes}}
        return [subject for subject, name in names.items() if name and _is_same_host(name.lower(), wanted.lower())]

    def _find_users(self, address: IPv4Address | IPv6Address) -> Iterator[str]:
        for guest in self._configuration.guests.values():
            yield from (guest.sid for use in addresses_of_guest(self._view, guest) if use.address == str(address))
        for node in self._nodes:
            stanzas = network_of(self._view, node).stanzas.values()
            if any(stanza.has_address(address) for stanza in stanzas):
                yield f"node:{node}"

    def _match_guests(self, wanted: str) -> list[str]:
        kind, _, name = wanted.lower().partition(":")
        if kind not in _KINDS_OF_GUESTS or not name:
            return match_guests(wanted, self._guests)
        guests = match_guests(name, self._guests)
        return [_KINDS_OF_GUESTS[kind] + guest for guest in guests if kind not in ("vm", "ct") or kind == guest[:2]]

    def _match_others(self, wanted: str) -> Iterator[str]:
        """Yield the node with this name, and the things that are written in this way, with or without their node."""
        lowered = wanted.lower()
        yield from (subject for subject in self._subjects if subject.lower() in (lowered, f"node:{lowered}"))
        if wanted.startswith("filesystem:/") and "@" not in wanted:
            yield wanted
        thing, _, typed_node = wanted.rpartition("@")
        if thing.lower().startswith(_KINDS_ON_EACH_NODE):
            nodes = [node for node in self._nodes if node.lower() == typed_node.lower()]
            yield from (f"{subject}@{node}" for subject in self._match_others(thing) for node in nodes)

    def _match_name(self, wanted: str) -> list[str]:
        """Return what has this name without its kind, such as a storage. `web` is enough if there is only one node."""
        if wanted.lower() in _KINDS_OF_NODES:
            return [f"{wanted.lower()}:{node}" for node in self._nodes]
        return [subject for kind in _FIELDS_OF_EVENTS for subject in self._match_others(f"{kind}:{wanted}")]

    @cached_property
    def _subjects(self) -> list[str]:
        """Everything but the guests, written without a node unless it is one."""
        configuration = self._configuration
        subjects = {f"{kind}:{node}" for kind in _KINDS_OF_NODES for node in self._nodes}
        subjects.update(f"storage:{name}" for name in configuration.storages or ())
        subjects.update(f"replication:{job.id}" for job in configuration.jobs or ())
        subjects.update(f"service:{unit}" for unit in SERVICES)
        for kind, field in _FIELDS_OF_EVENTS.items():
            tracked = {state.subject_name for state in self._history.intervals if state.is_about(kind)}
            logged = {event.fields.get(field, "").removesuffix(".service") for event in self._view.timeline.events}
            subjects.update(f"{kind}:{name}" for name in (*tracked, *logged) if name)
        return sort_names(subjects)

    def _suggest(self, wanted: str) -> str:
        """Return a sentence with the subjects that are nearest to a mistyped one, or else with some examples."""
        kind, _, name = wanted.lower().partition(":")
        guests = find_similar_guests(name if kind in _KINDS_OF_GUESTS and name else wanted, self._guests)
        others = self._find_similar_others(wanted.lower().rsplit("@", 1)[0])
        if "@" in wanted and others and self._nodes:
            return f"Did you mean {others[0]}? After the @, give a node such as {self._nodes[0]}."
        if near := [*(label_choice(guest, self._guests) for guest in guests), *others]:
            return f"Did you mean {' or '.join(near[:MOST_SUGGESTIONS])}?"
        examples = self._list_examples()
        return f"It shows, for example, {join_names(examples, None)}." if examples else "It shows no guests or nodes."

    def _find_similar_others(self, wanted: str) -> list[str]:
        """Return the nearest subjects of the same kind. A name without a kind is compared with nodes and storages."""
        from difflib import get_close_matches  # noqa: PLC0415 - Only a mistake needs it.

        kind, separator, name = wanted.rpartition(":")
        kinds = (f"{kind}:",) if separator else ("node:", "storage:")
        alike = [subject for subject in self._subjects if subject.startswith(kinds)]
        by_key = {subject.rpartition(":")[2].lower(): subject for subject in alike}
        if not by_key:
            by_key, name = {subject.lower(): subject for subject in self._subjects}, wanted
        return [by_key[key] for key in get_close_matches(name, by_key)]

    def _list_examples(self) -> list[str]:
        guests = [label_choice(guest, self._guests) for guest in self._guests]
        storages = [subject for subject in self._subjects if subject.startswith("storage:")]
        nodes = [node for node in self._nodes if node != "unknown"][:1]
        return [*guests[:3], *nodes, *(f"web:{node}" for node in nodes), *storages[:1]]
