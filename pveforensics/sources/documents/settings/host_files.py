"""Readers of a host's name, hosts file, time zone and network, and of `KEY=value` files such as journald.conf."""

import contextlib
import ipaddress
import re
from itertools import takewhile
from typing import NamedTuple

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import DumpDraft
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, Setting, UndatedSnapshot
from pveforensics.timebase import load_zone, zone_of_bytes

_HOSTNAME = LazyPattern(r"[A-Za-z0-9](?:[A-Za-z0-9-]{0,62})(?:\.[A-Za-z0-9-]{1,63}){0,10}", re.ASCII)
_ZONE = LazyPattern(r"[A-Za-z][\w+-]*(?:/[\w+-]+){0,3}", re.ASCII)
_ZONEINFO = LazyPattern(r"(?:^|/)zoneinfo/(?:posix/|right/)?(?P<name>[A-Za-z][\w+-]*(?:/[\w+-]+){0,3})$", re.ASCII)
_LOOPBACK = ("ip6-", "localhost")


def _content(page: DocumentPage) -> list[str]:
    """Return the stripped lines that are neither blank nor comments."""
    return [line.strip() for line in page.lines if line.strip() and not line.lstrip().startswith("#")]


def score_hostname(page: DocumentPage) -> float:
    """Recognize the file by its name and a single valid host name. The content alone could be any word."""
    content = _content(page)
    named = page.name.lower() in ("hostname", "hostname.txt", "etc_hostname", "etc-hostname")
    return 0.9 if named and len(content) == 1 and _HOSTNAME.fullmatch(content[0]) else 0.0


class _HostEntry(NamedTuple):
    """A line of a hosts file. `columns` has the address as it is written, and then the names."""

    number: int
    text: str
    address: ipaddress.IPv4Address | ipaddress.IPv6Address
    columns: list[str]


def _host_rows(page: DocumentPage) -> list[_HostEntry]:
    """Return the lines that have an address followed by names."""
    found = []
    for number, line in page.filled():
        text = line.partition("#")[0].strip()
        columns = text.split()
        if len(columns) > 1 and all(re.fullmatch(r"[\w.-]{1,255}", word) for word in columns[1:]):
            with contextlib.suppress(ValueError):
                address = ipaddress.ip_address(columns[0].partition("%")[0])
                found.append(_HostEntry(number, text[:300], address, columns))
    return found


def score_hosts(page: DocumentPage) -> float:
    """Recognize lines of an address and names. `localhost` or a file name such as `hosts` confirms the match."""
    rows = _host_rows(page)
    if not rows or len(rows) < 0.8 * len(_content(page)):
        return 0.0
    is_named = page.name.lower().startswith(("hosts", "etc_hosts", "etc-hosts"))
    if is_named or any("localhost" in row.columns for row in rows):
        return 0.9
    return 0.4 if len(rows) > 1 else 0.0


def read_hosts(page: DocumentPage) -> DocumentReading:
    """Return aliases that map addresses and longer names to the short name of their line.

    A snapshot has a row with the `address` and the `names` of each line. Loopback lines are skipped.
    """
    aliases: dict[str, str] = {}
    rows = []
    for number, text, address, parts in _host_rows(page):
        is_special_address = address.is_loopback or address.is_multicast or address.is_unspecified
        if not is_special_address and not any(name.startswith(_LOOPBACK) for name in parts[1:]):
            node = min(parts[1:], key=lambda name: ("." in name, len(name))).partition(".")[0]
            for other in parts:
                if other != node:
                    aliases.setdefault(other, node)
            rows.append({"address": str(address), "names": " ".join(parts[1:]), "line": str(number), "text": text})
    if not rows:
        return DocumentReading()
    return DocumentReading(aliases=aliases, snapshots=(DumpDraft(rows=rows).finish("hosts"),))


def score_timezone(page: DocumentPage) -> float:
    """Recognize a single line with a valid time zone. The file name `timezone` confirms the match."""
    content = _content(page)
    if len(content) != 1 or not _ZONE.fullmatch(content[0]):
        return 0.0
    if "timezone" in page.name.lower():
        return 0.95 if load_zone(content[0]) else 0.0
    return 0.5 if "/" in content[0] and load_zone(content[0]) else 0.0


def score_localtime(page: DocumentPage) -> float:
    """Recognize a zone file by its content, or a symbolic link to one by its name."""
    is_link = page.name == "localtime" and _ZONEINFO.search(page.link_target)
    return 0.95 if page.data.startswith(b"TZif") or is_link else 0.0


def read_localtime(page: DocumentPage) -> DocumentReading:
    """Return the zone name from the target of the symbolic link, or else the content of the zone file."""
    if found := _ZONEINFO.search(page.link_target):
        return DocumentReading(timezone=found["name"] if load_zone(found["name"]) is not None else "")
    if zone_of_bytes(page.data) is None:
        return DocumentReading(problems=("the time zone file is damaged",))
    return DocumentReading(zone_file=page.data)


_IFACE = LazyPattern(
    r"^iface\s+(?P<name>[\w.:-]{1,15})(?:\s+(?P<family>inet6?|can))?(?:\s+(?P<method>\w+))?\s*$", re.ASCII
)
_OPTION = LazyPattern(r"^\s+(?P<key>[a-z][\w-]*)\s+(?P<value>\S.*?)\s*$", re.ASCII)
_CITED_OPTIONS = ("address", "gateway", "-ports", "slaves", "-bonds", "-vids", "-raw-device")
_STARTED = LazyPattern(r"(?:auto|allow-\w+)\s")
_TOP = LazyPattern(r"^(?:auto|allow-\w+|source(?:-directory)?|mapping|iface)\b")


def score_interfaces(page: DocumentPage) -> float:
    """Recognize the file by its `iface` stanzas."""
    content = [line for line in page.lines[:2000] if line.strip() and not line.lstrip().startswith("#")]
    stanzas = sum(1 for line in content if _IFACE.match(line))
    known = sum(1 for line in content if _TOP.match(line) or _OPTION.match(line))
    is_plausible = known >= 0.9 * len(content) or _is_copy_of_interfaces(page)
    return 0.95 if stanzas and not page.is_log() and is_plausible else 0.0


def _is_copy_of_interfaces(page: DocumentPage) -> bool:
    """Return whether the path leaves no doubt about the file, so that it is read despite typos or missing indents."""
    return "etc/network/interfaces" in page.path


def read_interfaces(page: DocumentPage) -> DocumentReading:
    """Return one snapshot with the included `sources`, the `auto` interfaces, and a row for each interface.

    A row has `iface`, `_line`, `_text`, the `networks` of its addresses, and its options, with dashes in place of
    underscores.
    """
    rows: dict[str, dict[str, str]] = {}
    current_row: dict[str, str] | None = None
    sources = []
    started = []
    indent = " " if _is_copy_of_interfaces(page) else ""
    for number, line in page.filled():
        text = line.strip()[:300]
        if found := _IFACE.match(text if indent else line):
            current_row = rows.setdefault(found["name"], {"iface": found["name"], "_line": str(number), "_text": text})
            if found["method"] and found["method"] != "manual":
                current_row["method"] = found["method"]
        elif text.startswith("source"):
            current_row = None
            sources.append(text.partition(" ")[2].strip())
        elif _STARTED.match(text):
            current_row = None
            started += text.split()[1:]
        elif (found := _OPTION.match(indent + line)) and current_row is not None:
            _add_option(current_row, found["key"].replace("_", "-"), found["value"], number, text)
        elif not text.startswith("#"):
            current_row = None
    for row in rows.values():
        row["networks"] = " ".join(_networks(row))
    first = next(iter(rows.values()), {"_line": "1", "_text": ""})
    fields = {"sources": " ".join(sources), "auto": " ".join(started)}
    snapshot = UndatedSnapshot(
        "interfaces", int(first["_line"]), first["_text"], fields=fields, rows=tuple(rows.values())
    )
    return DocumentReading(snapshots=(snapshot,))


def _add_option(row: dict[str, str], key: str, value: str, number: int, text: str) -> None:
    """Add an option to an interface. The first line of one that findings cite is kept as `_KEY_line` and `_KEY_text`."""
    if key.endswith(_CITED_OPTIONS) and key not in row:
        row |= {f"_{key}_line": str(number), f"_{key}_text": text}
    row[key] = f"{row[key]} {value}"[:1000] if key in row else value


def _networks(row: dict[str, str]) -> list[str]:
    """Return the networks of an interface. An address without a prefix length or netmask is skipped."""
    networks = []
    for address in row.get("address", "").split():
        if "/" in address:
            with_mask = address
        elif row.get("netmask"):
            with_mask = f"{address}/{row['netmask'].split()[0]}"
        else:
            continue
        with contextlib.suppress(ValueError):
            networks.append(str(ipaddress.ip_interface(with_mask).network))
    return networks


_ASSIGNMENT = LazyPattern(r"^\s*(?P<key>[A-Za-z_][\w ]{0,60}?)\s*=\s*(?P<value>.*?)\s*$", re.ASCII)
_ASSIGNMENT_FILES: tuple[tuple[str, LazyPattern], ...] = (
    ("ha_defaults", LazyPattern(r"(?:^|/)(?:etc/)?default/pve-ha-manager$")),
    ("pveproxy_defaults", LazyPattern(r"(?:^|/)default/pveproxy$")),
    ("grub_defaults", LazyPattern(r"(?:^|/)default/grub$")),
    ("ceph_conf", LazyPattern(r"(?:^|/)ceph\.conf$")),
    ("journald_conf", LazyPattern(r"(?:^|[/_-])journald\.conf(?:\.txt)?$|(?:^|/)journald\.conf\.d/[^/]+\.conf$")),
)
"""The kind and the path of each file. A file with only comments shows that the defaults apply."""

_SECRET = LazyPattern(r"(?:^|_)(?:key|secret|password)$", re.IGNORECASE)


def score_assignments(page: DocumentPage) -> float:
    """Recognize the file by its path. Every line must be a comment, a section heading or an assignment."""
    if page.is_log() or not any(pattern.search(page.path) for _, pattern in _ASSIGNMENT_FILES):
        return 0.0
    content = [line for _, line in page.filled() if not line.lstrip().startswith(("#", ";"))]
    known = sum(1 for line in content if _ASSIGNMENT.match(line) or re.fullmatch(r"\s*\[[\w. -]+\]\s*", line))
    return 0.9 if page.lines and known == len(content) else 0.0


def _first_default(page: DocumentPage) -> Setting:
    """Return the line that shows that a file sets nothing: its first commented-out assignment, else its first line."""
    for number, line in page.filled():
        found = _ASSIGNMENT.match(line.lstrip("#; "))
        if found and not _SECRET.search(found["key"].replace(" ", "_")):
            return Setting("", "", number, line.strip()[:200])
    return Setting("", "", 1, page.lines[0].strip()[:200] if page.lines else "")


def read_assignments(page: DocumentPage) -> DocumentReading:
    """Return one snapshot with the assignments as fields, and each of them as a setting `<kind>.<key>`.

    Commented-out lines are ignored, and the values of secrets are dropped.
    """
    kind = next((kind for kind, pattern in _ASSIGNMENT_FILES if pattern.search(page.path)), "")
    settings = []
    for number, line in page.filled():
        if not line.lstrip().startswith(("#", ";")) and (found := _ASSIGNMENT.match(line)):
            key = found["key"].replace(" ", "_")
            value = "(not kept)" if _SECRET.search(key) else found["value"].strip("\"'")
            settings.append(Setting(f"{kind}.{key}", value, number, f"{found['key']} = {value}"[:300]))
    first = settings[0] if settings else _first_default(page)
    fields = {each.key.removeprefix(f"{kind}."): each.value for each in settings}
    snapshot = UndatedSnapshot(kind, first.line, first.text, fields=fields)
    return DocumentReading(settings=tuple(settings), snapshots=(snapshot,) if kind else ())


_CEPH_KEY = LazyPattern(r"\s*(?:fsid|mon[ _]host|(?:public|cluster)[ _]network)\s*=")
_INI_LINE = LazyPattern(r"\s*(?:$|[#;]|\[[\w. -]+\]\s*$|[A-Za-z_][\w ]{0,60}=)")


def _embedded_ceph_conf(page: DocumentPage) -> DocumentPage | None:
    """Return the page of a ceph.conf that stands among other output, unless a path or a command already names it."""
    if "[global]" not in page.lines or page.name == "ceph.conf":
        return None
    first = page.lines.index("[global]")
    is_introduced = any("ceph.conf" in line for line in page.lines[max(first - 2, 0) : first])
    lines = tuple(takewhile(_INI_LINE.match, page.lines[first:]))
    if is_introduced or not any(map(_CEPH_KEY.match, lines)):
        return None
    return DocumentPage(f"{page.path}/ceph.conf", page.data, ("",) * first + lines)


READERS = (
    # The file name decides, because the content could be any word.
    DocumentReader("hostname", score_hostname, lambda page: DocumentReading(hostname=_content(page)[0])),
    DocumentReader("hosts", score_hosts, read_hosts),
    DocumentReader("timezone", score_timezone, lambda page: DocumentReading(timezone=_content(page)[0])),
    DocumentReader("localtime", score_localtime, read_localtime),
    DocumentReader("interfaces", score_interfaces, read_interfaces),
    DocumentReader("assignments", score_assignments, read_assignments),
    DocumentReader(
        "ceph_conf",
        lambda page: 0.6 if _embedded_ceph_conf(page) else 0.0,
        lambda page: read_assignments(_embedded_ceph_conf(page) or page),
        pasted=True,
    ),
)
