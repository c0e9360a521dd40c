"""Readers of what the running daemons report: `corosync-cmapctl`, its link statistics, and `corosync-qdevice-tool`."""

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import (
    CommandOutput,
    DumpDraft,
    plain_lines,
    prompt_command,
    score_by_lines,
)
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

SETTINGS, LINKS, QDEVICE = "corosync_runtime", "link_statistics", "qdevice_status"

_SETTING = LazyPattern(
    r"(?a)^(?:runtime\.config\.totem\.|totem\.(?=config_version))(?P<setting>token|consensus|config_version)"
    r" \(u\d+\) = (?P<value>\d{1,20})$"
)
_STATISTIC = LazyPattern(
    r"(?a)^stats\.knet\.node(?P<nodeid>\d+)\.link(?P<link>\d)\.(?P<measure>connected|latency_ave|mtu)"
    r" \(u\d+\) = (?P<value>\d{1,10})$"
)
_LOOPBACK_MTU = 65535
_QNETD_HOST = LazyPattern(r"^QNetd host:\s+(?P<server>\S+):\d+$")
_QDEVICE_STATE = LazyPattern(r"^State:\s+(?P<state>Connected|Connecting|Connect failed)$")


def read_settings(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each node with the `token`, `consensus` and `config_version` that are in effect."""
    output = CommandOutput(page)
    for text in output:
        if found := _SETTING.match(text):
            output.dump_of_node().fields[found["setting"]] = found["value"]
            output.add(found.groupdict())
    return output.reading(SETTINGS)


def read_links(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each node with the highest `latency_us` and the lowest `mtu` of its links."""
    output = CommandOutput(page)
    for text in output:
        if found := _STATISTIC.match(text):
            output.dump_of_node()
            output.add(found.groupdict())
    for dump in output.dumps:
        _keep_worst_links(dump)
    return output.reading(LINKS)


def _keep_worst_links(dump: DumpDraft) -> None:
    """Reduce the rows to the two worst values. A link that is down or leads to the node itself measures nothing."""
    connected = {_link_name(row) for row in dump.rows if row["measure"] == "connected" and row["value"] == "1"}
    measured = [row for row in dump.rows if _link_name(row) in connected and _value(row) > 0]
    latencies = [row for row in measured if row["measure"] == "latency_ave"]
    mtus = [row for row in measured if row["measure"] == "mtu" and _value(row) < _LOOPBACK_MTU]
    dump.rows = []
    if latencies:
        slowest = max(latencies, key=_value)
        dump.fields |= {"latency_us": slowest["value"], "latency_link": _link_name(slowest)}
        dump.rows.append(slowest)
    if mtus:
        smallest = min(mtus, key=_value)
        dump.fields |= {"mtu": smallest["value"], "mtu_link": _link_name(smallest)}
        dump.rows.append(smallest)


def _value(row: dict[str, str]) -> int:
    return int(row["value"])


def _link_name(row: dict[str, str]) -> str:
    return f"link {row['link']} to node ID {row['nodeid']}"


def read_qdevice(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each status, with the QNetd `server` and the `state` of the connection to it."""
    output = CommandOutput(page)
    server = ""
    for text in output:
        if found := _QNETD_HOST.match(text):
            server = found["server"]
        elif server and (found := _QDEVICE_STATE.match(text)):
            output.begin(server=server, state=found["state"])
            server = ""
    return output.reading(QDEVICE, runs=True)


def score_lone_qdevice(page: DocumentPage) -> float:
    """Claim a page that has only this status. Its `Expected votes` omits the QDevice, so it is no quorum status."""
    lines = plain_lines(page)
    is_alone = lines[:1] == ("Qdevice information",) and "Quorum information" not in lines
    return 1.0 if is_alone and not any(map(prompt_command, lines)) else 0.0


READERS = (
    DocumentReader(SETTINGS, score_by_lines(_SETTING), read_settings, pasted=True),
    DocumentReader(LINKS, score_by_lines(_STATISTIC), read_links, pasted=True),
    DocumentReader(QDEVICE, score_lone_qdevice, read_qdevice),
    DocumentReader(QDEVICE, score_by_lines(_QNETD_HOST, _QDEVICE_STATE), read_qdevice, pasted=True),
)
