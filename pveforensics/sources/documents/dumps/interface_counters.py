"""Readers of the packet counters of network interfaces and of the state of bonds."""

import re

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import CommandOutput, DumpDraft, score_by_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

KIND = "interface_counters"

_NAME = r"[A-Za-z][\w.-]{0,14}"
_IP_HEAD = LazyPattern(rf"^\s*\d+: (?P<iface>{_NAME})(?:@\S+)?: <[A-Z_,\d-]*>", re.ASCII)
_IP_MASTER = LazyPattern(r" master (\S+)")
_IP_RECEIVED = LazyPattern(r"^\s*RX:\s+bytes\s+packets\s+errors\b")
_IP_NUMBERS = LazyPattern(r"^\s*\d+\s+(?P<packets>\d{1,18})\s+(?P<errors>\d{1,18})\s", re.ASCII)
_IFCONFIG_HEAD = LazyPattern(rf"^(?P<iface>{_NAME}): flags=\d+<", re.ASCII)
_IFCONFIG_PACKETS = LazyPattern(r"^\s+RX packets (?P<packets>\d{1,18})\b", re.ASCII)
_IFCONFIG_ERRORS = LazyPattern(r"^\s+RX errors (?P<errors>\d{1,18})\b", re.ASCII)
_DRIVER_HEAD = LazyPattern(r"^\s*NIC statistics:\s*$")
_DRIVER_COMMAND = LazyPattern(rf"\bethtool (?:-S|--statistics) (?P<iface>{_NAME})", re.ASCII)
_DRIVER_FILE = LazyPattern(
    rf"ethtool[-_. ](?:-?S|statistics)[-_. ](?!(?:txt|log|out)$)(?P<iface>{_NAME}?)(?:\.(?:txt|log|out))?$", re.ASCII
)
_DRIVER_PACKETS = LazyPattern(r"^\s+rx_packets: (?P<packets>\d{1,18})\s*$", re.ASCII)
_DRIVER_ERRORS = LazyPattern(
    r"^\s+(?:rx_errors|rx_crc_errors|rx_crc_errors_phy|rx_fcs_errors|port\.rx_crc_errors): (?P<errors>\d{1,18})\s*$",
    re.ASCII,
)


def read(page: DocumentPage) -> DocumentReading:
    """Return a row for each interface, with `iface` and the numbers of received `packets` and receive `errors`.

    Rows from `ip` also have `master`, which is the bridge or bond of the interface, or empty.
    """
    heads: dict[str, dict[str, str]] = {}
    rows: dict[str, dict[str, str]] = {}
    iface = found[1] if (found := _DRIVER_FILE.search(page.name)) else ""
    is_below_heading = False
    output = CommandOutput(page)
    for text in output:
        if output.command is not None:
            iface = found["iface"] if (found := _DRIVER_COMMAND.search(text)) else ""
            continue
        if found := _IP_HEAD.match(text):
            iface = found["iface"]
            heads[iface] = {"master": "".join(_IP_MASTER.findall(text)), **output.line_and_text()}
        elif found := _IFCONFIG_HEAD.match(text):
            iface = found["iface"]
        values = _counters_in(text, is_below_heading=is_below_heading) if iface else {}
        is_below_heading = bool(_IP_RECEIVED.match(text))
        if values:
            head = heads.get(iface, output.line_and_text())
            row = rows.setdefault(iface, {"iface": iface, "packets": "0", "errors": "0", **head})
            # Several counters or tools may count the same errors, so the highest value is taken instead of the sum.
            row.update({key: max(row[key], value, key=int) for key, value in values.items()})
            if int(values.get("errors", "0")):
                row.update(output.line_and_text())
    output.rows.extend(rows.values())
    return output.table(KIND)


_BOND = LazyPattern(r"bonding/(?P<name>[\w.-]+?)(?:\.txt)?(?:\s|$)|(?P<alone>bond\d+)", re.ASCII)
_MODE = LazyPattern(r"^\s*Bonding Mode: (?P<mode>.+)")
_PORT = LazyPattern(r"^\s*Slave Interface: (?P<port>[\w.-]+)", re.ASCII)
_VALUE = LazyPattern(r"^\s*(?P<key>MII Status|Aggregator ID|Partner Mac Address): (?P<value>\S+)")


def _counters_in(text: str, *, is_below_heading: bool) -> dict[str, str]:
    """Return the counters in a line. `ip` prints bare numbers below its RX heading, and other tools label them."""
    patterns = (
        (_IP_NUMBERS,) if is_below_heading else (_IFCONFIG_PACKETS, _IFCONFIG_ERRORS, _DRIVER_PACKETS, _DRIVER_ERRORS)
    )
    for pattern in patterns:
        if found := pattern.match(text):
            return found.groupdict()
    return {}


def read_bonds(page: DocumentPage) -> DocumentReading:
    """Return a dump for each bond, with `bond`, `mode`, the number of `ports`, the `idle` ports, and `why`.

    `why` is `down` if their link is down, or `partner` if no LACP partner aggregates them.
    """
    # Each bond has the values of its ports by name. The values of the bond itself are under the empty name.
    ports: list[dict[str, dict[str, str]]] = []
    name = _bond_of(page.path)
    port = ""
    has_mode_line = any(_MODE.match(line) for line in page.lines)
    output = CommandOutput(page)
    for text in output:
        if output.command is not None:
            name = _bond_of(output.command) or name
        # Output that was filtered with grep may show only the ports.
        elif (found := _MODE.match(text)) or not (has_mode_line or output.dumps):
            output.begin(bond=name or "A bond", mode=found["mode"].strip() if found else "")
            ports.append({"": {}})
            port = ""
        if output.dumps and (found := _PORT.match(text)):
            port = found["port"]
            ports[-1][port] = output.line_and_text()
        elif output.dumps and (found := _VALUE.match(text)):
            ports[-1][port].setdefault(found["key"], found["value"])
    for dump, bond_ports in zip(output.dumps, ports, strict=True):
        dump.fields |= _use_of_ports(bond_ports.pop(""), bond_ports)
        _quote_idle_port(dump, bond_ports)
    return output.reading("bonding")


def _quote_idle_port(dump: DumpDraft, ports: dict[str, dict[str, str]]) -> None:
    """Make the line of the first idle port the one that a finding quotes."""
    if idle := ports.get(dump.fields["idle"].partition(" ")[0]):
        dump.line, dump.text = int(idle["line"]), idle["text"]


def _bond_of(text: str) -> str:
    """Return the bond that a path or a command names, or an empty string."""
    found = _BOND.search(text)
    return (found["name"] or found["alone"]) if found else ""


def _use_of_ports(bond: dict[str, str], ports: dict[str, dict[str, str]]) -> dict[str, str]:
    """Return the number of `ports` of a bond, the names of the `idle` ones, and `why` they carry no traffic.

    `why` is `down` if the link of any port is down. Otherwise it is `partner` if a port is outside the bond's active
    LACP aggregator, or empty if all ports are in use. The arguments hold the `Key: value` lines of /proc/net/bonding.
    """
    down = [port for port, details in ports.items() if details.get("MII Status", "up") != "up"]
    active = bond.get("Aggregator ID", "")
    outside_aggregator = [
        port
        for port, details in ports.items()
        if port not in down and active and details.get("Aggregator ID", active) != active
    ]
    why = ""
    if down:
        why = "down"
    elif outside_aggregator:
        why = "partner"
    return {"ports": str(len(ports)), "idle": " and ".join(down or outside_aggregator), "why": why}


READERS = (
    DocumentReader(KIND, score_by_lines(_IP_RECEIVED, _IFCONFIG_PACKETS, _DRIVER_HEAD, least=1), read, pasted=True),
    DocumentReader("bonding", score_by_lines(_VALUE, _PORT), read_bonds, pasted=True),
)
