"""Readers of `ip address`, `ip link`, `ip route` and `ip neigh`."""

import itertools
import re
from collections.abc import Callable
from functools import partial

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import CommandOutput, score_by_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

_IP = r"(?:\d{1,3}(?:\.\d{1,3}){3}|(?!(?:\w\w:){5}\w\w )[0-9a-f]{0,4}:[0-9a-f:]{1,38})"
"""A MAC address resembles an IPv6 address, so that the rows of `bridge fdb` would pass for routes."""
_HEAD = LazyPattern(r"(?a)^\s*(?P<index>\d+): (?P<iface>[\w.-]{1,15})(?:@(?P<parent>\S+))?: <(?P<flags>[A-Z_,\d-]*)>")
_LOOPBACK_LINK = LazyPattern(r"^\s*1: lo: <.* mode DEFAULT ")
_ADDRESS = LazyPattern(rf"(?a)^\s*inet6? (?P<address>{_IP}(?:/\d{{1,3}})?)\s")
_ROUTE = LazyPattern(
    rf"(?a)^\s*(?:unicast )?(?P<destination>default|{_IP}(?:/\d{{1,3}})?) (?:via|dev|nhid|proto) (?!.* uid )"
)
"""A line with a user ID is the answer of `ip route get`, which lists no routes."""
_NEIGHBOR = LazyPattern(
    rf"(?a)^\s*(?P<address>{_IP}) dev \S+ .*?\b(?P<state>REACHABLE|STALE|DELAY|PROBE|FAILED|INCOMPLETE|PERMANENT|NOARP)\b"
)
_BRIEF = LazyPattern(
    rf"(?a)^\s*(?P<iface>[\w.-]{{1,15}})(?:@\S+)? +(?P<state>UP|DOWN|UNKNOWN|LOWERLAYERDOWN) +(?P<addresses>{_IP}/\d.*)"
)
"""An interface with an address in `ip -br address`, which shows neither its flags nor its bridge."""
_BRIEF_BRIDGE = LazyPattern(r"^\s*vmbr\S+ +[A-Z]+ ")
_OTHER_NAMESPACE = LazyPattern(r"if\d+|NONE")
_TYPES = frozenset({"bridge", "bond", "vlan", "veth", "tun", "vxlan", "openvswitch", "dummy", "wireguard", "vrf"})
_DETAILS = ("mac", "type", "vlan_id", "vlan_filtering", "address_line", "address_text")
_LISTS = ("altnames", "addresses", "dynamic", "dadfailed")
_LONGEST_LIST = 65_536


def _values_after(text: str, *keywords: str) -> dict[str, str]:
    """Return the word that follows each keyword, as in `mtu 1500`, or an empty string."""
    following = dict(itertools.pairwise(text.split()))
    return {keyword: following.get(keyword, "") for keyword in keywords}


def _read_interfaces(kind: str, page: DocumentPage) -> DocumentReading:
    """Return a row for each interface. A listing `is_whole` if it begins with `lo` and no filter was typed."""
    output = CommandOutput(page)
    row: dict[str, str] | None = None
    command = ""
    for text in output:
        if output.command is not None:
            row, command = None, output.command
        elif head := _HEAD.match(text):
            if row is None or head["iface"] == "lo":
                is_filtered = not {"|", "-4", "-6", "up", "lo"}.isdisjoint(command.replace("|", " | ").split())
                output.begin(is_whole="yes" if head["iface"] == "lo" and not is_filtered else "")
            output.add(_interface_row(head))
            row = output.rows[-1]
        elif row is not None and text.strip():
            _add_detail(row, text, output)
    # `ip link` prints the same without addresses.
    has_addresses = kind == "ip_addresses"
    output.dumps = [dump for dump in output.dumps if any(entry["addresses"] for entry in dump.rows) == has_addresses]
    return output.reading(kind)


def _interface_row(head: re.Match[str]) -> dict[str, str]:
    parent = head["parent"] or ""
    return {
        "iface": head["iface"],
        "index": head["index"],
        "parent": "" if _OTHER_NAMESPACE.fullmatch(parent) else parent,
        "flags": head["flags"].replace(",", " "),
        **_values_after(head.string, "state", "mtu", "master"),
        **dict.fromkeys((*_DETAILS, *_LISTS), ""),
    }


def _add_detail(row: dict[str, str], text: str, output: CommandOutput) -> None:
    """Add what one of the lines below an interface states."""
    keyword, *values = text.split()
    if found := _ADDRESS.match(text):
        if not row["addresses"]:
            row.update(address_line=str(output.number), address_text=text.strip()[:300])
        for column in ("addresses", *{"dynamic", "dadfailed"}.intersection(values)):
            _append(row, column, found["address"], output)
    elif keyword == "altname" and values:
        _append(row, "altnames", values[0], output)
    elif keyword == "link/ether" and values:
        row["mac"] = values[0]
    elif keyword in _TYPES:
        row.update(_values_after(text, "vlan_filtering"), type=keyword)
        row["vlan_id"] = _values_after(text, "id")["id"] if keyword == "vlan" else ""


def _append(row: dict[str, str], column: str, word: str, output: CommandOutput) -> None:
    if len(row[column]) > _LONGEST_LIST:
        output.dumps[-1].fields["is_cut"] = "yes"
    else:
        row[column] = f"{row[column]} {word}".lstrip()


def _route_row(text: str) -> dict[str, str] | None:
    if text.split()[:2] in (["default"], ["default", "metric"]):  # The next hops of a multipath route follow.
        return {"destination": "default", "via": "", "dev": "", "src": "", "linkdown": ""}
    found = _ROUTE.match(text)
    if not found or _NEIGHBOR.match(text):
        return None
    linkdown = "yes" if "linkdown" in text.split() else ""
    return {**found.groupdict(), **_values_after(text, "via", "dev", "src"), "linkdown": linkdown}


def _neighbor_row(text: str) -> dict[str, str] | None:
    found = _NEIGHBOR.match(text)
    return {**found.groupdict(), **_values_after(text, "dev", "lladdr")} if found else None


def _brief_row(text: str) -> dict[str, str] | None:
    found = _BRIEF.match(text)
    return found.groupdict() if found else None


def _table_reader(
    kind: str, score: Callable[[DocumentPage], float], parse: Callable[[str], dict[str, str] | None]
) -> DocumentReader:
    """Return a reader that makes one snapshot for each node from the lines that `parse` accepts."""

    def read(page: DocumentPage) -> DocumentReading:
        output = CommandOutput(page)
        for row in filter(None, map(parse, output.printed())):
            output.dump_of_node()
            output.add(row)
        return output.reading(kind)

    return DocumentReader(kind, score, read, pasted=True)


READERS = (
    DocumentReader(
        "ip_addresses",
        score_by_lines(_HEAD, _ADDRESS, sure=0.55),
        partial(_read_interfaces, "ip_addresses"),
        pasted=True,
    ),
    DocumentReader(
        "ip_links", score_by_lines(_LOOPBACK_LINK, sure=0.54), partial(_read_interfaces, "ip_links"), pasted=True
    ),
    _table_reader("ip_neighbors", score_by_lines(_NEIGHBOR, sure=0.56), _neighbor_row),
    _table_reader("ip_routes", score_by_lines(_ROUTE, sure=0.55), _route_row),
    _table_reader("ip_brief", score_by_lines(_BRIEF, _BRIEF_BRIDGE, sure=0.55), _brief_row),
)
KINDS = frozenset(reader.kind for reader in READERS)
"""The lines of these kinds are also known messages, such as a route whose link is down."""
