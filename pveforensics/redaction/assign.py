"""Decides which pseudonym each collected name gets."""

import itertools
import re
import string
from collections.abc import Iterator

from pveforensics.redaction import addresses, words
from pveforensics.redaction.collect import Collector
from pveforensics.redaction.name_map import NameMap, Pseudonyms

KINDS = (
    *("host", "guest", "storage", "pool", "domain", "realm", "cluster", "user", "token", "group", "net", "share"),
    *("mac", "uuid", "wwn", "iqn", "serial", "fingerprint", "mapping", "path", "unit", "name", "file", "script"),
)
"""A name of several kinds has the pseudonym of the first, unless it is an ordinary word and its place tells the kind."""

_NODE_SERIES = ("node", "host", "member")


def assign_pseudonyms(collector: Collector, name_map: NameMap) -> None:
    """Add the collected names to the map. Names that it already has keep their pseudonyms."""
    for domain in list(collector.found["domain"]):  # Its first label may have turned out to be a host.
        collector.add("domain", domain)
    _add_users_of_logins(collector)
    _add_parts_of_names(collector)
    # A name such as `node2` that only stands for a corosync id reveals nothing and is kept.
    for name in collector.numbered_nodes - collector.nodes.keys():
        collector.found["host"].pop(name, None)
    pseudonyms = Pseudonyms(name_map)
    pseudonyms.taken.update(collector.nodes, collector.numbered_nodes, *collector.found.values())
    _assign_nodes(collector, pseudonyms)
    _assign_names_of_two_kinds(collector, pseudonyms)
    known = {name for names in name_map.names.values() for name in names}
    for kind in KINDS:
        for name in collector.found[kind]:
            # A name gets one pseudonym. An ordinary word gets one per kind, because its context decides the kind.
            is_new = name not in known or words.is_ordinary(name)
            if is_new and not (kind == "file" and _is_part_of(name, known)):
                pseudonyms.assign(kind, name, _candidates(kind, name, collector, pseudonyms))
                known.add(name)
    book = addresses.AddressBook(name_map, pseudonyms, collector.networks)
    # The addresses of nodes come first, so that their corosync ids are still free as host parts.
    for address in sorted(collector.found["ip"], key=lambda each: each not in collector.node_of_address):
        book.assign(address, collector.nodes.get(collector.node_of_address.get(address, "")))


def _assign_names_of_two_kinds(collector: Collector, pseudonyms: Pseudonyms) -> None:
    """Give a guest and its host name the same pseudonym, and likewise a storage and the pool that it is named after."""
    for kind, other_kind in (("guest", "host"), ("storage", "pool")):
        for name in collector.found[kind]:
            has_pseudonym = any(name in names for names in pseudonyms.names.values())
            if name in collector.found[other_kind] and not has_pseudonym:
                pseudonym = pseudonyms.assign(kind, name, _candidates(kind, name, collector, pseudonyms))
                pseudonyms.names.setdefault(other_kind, {})[name] = pseudonym


def _is_part_of(word: str, names: set[str]) -> bool:
    return any(word in name for name in names)


def _add_users_of_logins(collector: Collector) -> None:
    """Take `x@y` for a user if `y` is a realm or a host. Otherwise it may be a snapshot or a systemd unit."""
    for login in collector.found["login"]:
        user, _, origin = login.partition("@")
        is_login = origin in collector.nodes or origin in collector.found["realm"] or origin in collector.found["host"]
        if is_login and not words.is_ordinary(user):
            collector.add("user", user)


def _add_parts_of_names(collector: Collector) -> None:
    """Add the customer in `shop-customer-web` and the surname in `a.surname`, which also occur alone."""
    names = [name for kind in ("guest", "cluster", "user", "mapping", "name") for name in collector.found[kind]]
    names += [name for kind in ("unit", "script") for name in collector.found[kind] if not words.is_public_text(name)]
    for name in names:
        for part in re.split(r"[._-]", name):
            if part != name and part.isalpha() and words.is_distinctive(part):
                collector.add("name", part)


def _assign_nodes(collector: Collector, pseudonyms: Pseudonyms) -> None:
    """Name each node after its corosync id, as in `node2`.

    If a real name already has that form, another series such as `host2` is used, so that the two cannot be confused.
    """
    originals = {*collector.nodes, *collector.found["host"], *collector.found["guest"]}
    unused_series = (each for each in _NODE_SERIES if not any(re.fullmatch(rf"{each}\d+", name) for name in originals))
    series = next(unused_series, "peer")
    for name, nodeid in sorted(collector.nodes.items(), key=lambda node: not node[1]):
        preferred = [f"{each}{nodeid}" for each in (series, *_NODE_SERIES)] if nodeid else []
        # A number would claim a corosync id, so a node without a known id gets a letter.
        others = (f"{series}-{letters}" for letters in _letters())
        pseudonyms.assign("host", name, itertools.chain(preferred, others))


def _letters() -> Iterator[str]:
    """Yield `a` to `z`, then `aa`, `ab` and so on without end."""
    for length in itertools.count(1):
        yield from map("".join, itertools.product(string.ascii_lowercase, repeat=length))


def _candidates(kind: str, name: str, collector: Collector, pseudonyms: Pseudonyms) -> Iterator[str]:
    """Yield the possible pseudonyms of a name, best first. The caller takes the first one that is free.

    Domains, MAC addresses and UUIDs keep their form, and a guest is named after its id, as in `vm100`. Everything else
    is numbered by kind, as in `storage1`.
    """
    numbers = pseudonyms.numbers(kind)
    if kind == "domain":
        yield from (f"{letters}.example" for letters in _letters())
    elif kind == "mac":
        yield from addresses.mac_candidates(name, numbers)
    elif kind == "uuid":
        zeros = re.sub(r"\w", "0", name)
        yield from (f"{zeros[:-8]}{number:08}" for number in numbers)
    elif kind == "guest" and name in collector.guests:
        yield collector.guests[name]
    elif kind == "path":
        yield from (f"/share{number}" for number in pseudonyms.numbers("share"))
    elif kind == "file" and "/" in name:
        yield from (f"{name.partition('/')[0]}/file{number}" for number in numbers)
    elif kind == "cluster":
        yield "cluster"
    yield from (f"{kind}{number}" for number in numbers)
