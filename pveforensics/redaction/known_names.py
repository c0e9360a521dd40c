"""Collects the names that the readers have already recognized, including those that no report quotes."""

import re
from collections.abc import Iterable, Mapping

from pveforensics.case import schema
from pveforensics.common.masking import mask_secrets
from pveforensics.model import Cluster, is_id_name
from pveforensics.model.guest_logs import SOURCE_KIND as GUEST_LOG
from pveforensics.redaction.collect import KIND_OF_FIELD, Collector
from pveforensics.redaction.forms import FORMS
from pveforensics.redaction.values import collect_names
from pveforensics.redaction.words import is_ordinary
from pveforensics.sources.documents.dumps.queries import QUERY_COLUMNS
from pveforensics.sources.read import Sources
from pveforensics.sources.readings import Document, NodeNames, ScannedLog, Setting, UndatedSnapshot

_SECTION = re.compile(r"(\w+)\.[\w-]+:(.+)")
_ABSOLUTE_PATH = re.compile(r"(?<![\w/])/[\w./-]+")

_KINDS_IN_ROWS = frozenset({"name", "guest", "user", "storage", "pool", "group", "net", "mapping", "cluster"})
"""A node is missing, because a row can have it from its file and not from its text."""
_NAME_IN_CELL = re.compile(r"[\w.-]+")

_GUEST_LISTS = {"qm_list": "vm", "pct_list": "ct"}
_QUERY_FILE = re.compile(r"\bcommands/([a-z-]+)\.txt$")
_KNOWN_COLUMNS = frozenset(FORMS["public_columns"].split()).union(KIND_OF_FIELD)
_KINDS_BY_SOURCE: Mapping[str, Mapping[str, str]] = FORMS["columns"] | {
    query: {column: "words" for column in columns if column not in _KNOWN_COLUMNS} | FORMS["columns"].get(query, {})
    for query, columns in QUERY_COLUMNS.items()
}
"""A column that nobody has classified counts as private, so that a new query cannot leak a name."""


def collect_from_sources(sources: Sources, names: NodeNames, collector: Collector) -> None:
    """Collect the names in the configuration files, the status outputs and the recognized lines."""
    ids = {name: nodeid for nodeid, name in sorted(names.ids.items(), reverse=True)}
    stated = {*names.in_bundle, *names.node_of_path.values()}
    stated.update(member.name for each in sources.documents for cluster in each.clusters for member in cluster.members)
    for name in names.nodes:
        # A name such as `node2` that no file states was made up from the corosync id, so it is not private.
        if name == f"node{ids.get(name)}" and name not in stated:
            collector.numbered_nodes.add(name)
        else:
            collector.add_node(name, ids.get(name))
    _collect_aliases(names.aliases.items(), collector)
    for document in sources.documents:
        _collect_from_document(document, collector)
    for log in sources.logs:
        collector.read_path(log.path)
        for host in log.hosts:
            collector.add("host", host)
        for record in log.records:
            collector.read_fields(record.fields)
    for scan in sources.guest_logs:
        _collect_from_guest_log(scan.log, collector)
    collect_names((sources.infos, sources.not_read), collector)


def _collect_from_guest_log(log: ScannedLog, collector: Collector) -> None:
    """Collect the names in a guest's own log, whose host can have another name than the guest."""
    collector.read_path(log.path)
    guests = {name.lower() for name in collector.found["guest"]}
    for host in log.hosts:
        collector.add("guest" if host.lower() in guests else "host", host)
    for record in log.records:
        collector.read_fields(record.fields)


def collect_from_report(document: schema.Document, collector: Collector) -> None:
    """Collect the names in a JSON report."""
    for node in document.nodes:
        if node.name_basis == "id":
            collector.numbered_nodes.add(node.name)
        elif node.name not in collector.numbered_nodes:
            collector.add_node(node.name, node.nodeid)
        _collect_aliases(((address, node.name) for address in node.addresses), collector)
    for member in document.cluster.members:
        if member.name not in collector.numbered_nodes:
            collector.add_node(member.name, member.nodeid)
    collector.add("cluster", document.cluster.name)
    collect_names(document, collector)
    for line in document.evidence.values():
        collect_from_cited_row(line.path, line.text, collector)
    _collect_from_lines_of_guests(document, collector)
    # A name such as `node4` that no line contains stands for a corosync id.
    quoted = set(re.findall(r"\bnode\d+\b", " ".join(line.text for line in document.evidence.values())))
    collector.numbered_nodes.update(name for name in collector.found["host"] if is_id_name(name) and name not in quoted)


def _collect_from_lines_of_guests(document: schema.Document, collector: Collector) -> None:
    """Take each unknown word that a guest logged for a name. No file of a node lists its sites, databases or users."""
    paths = {source.path for source in document.sources if source.kind == GUEST_LOG}
    for line in (line for line in document.evidence.values() if line.path in paths):
        header, _, message = line.text.partition(": ")
        program = header.rpartition(" ")[2].partition("[")[0]
        collector.add("label", f"{program} {message}" if message else header)
        for path in _ABSOLUTE_PATH.findall(message):
            collector.add("file_path", path)


def _collect_aliases(aliases: Iterable[tuple[str, str]], collector: Collector) -> None:
    """Collect pairs of an alias and its host. An alias can be a name or an address, so it is tried as both."""
    for alias, host in aliases:
        collector.add("host", host)
        collector.add("host", alias)
        collector.add("ip", alias)
        collector.node_of_address.setdefault(alias.lower(), host.lower())


def _collect_from_document(document: Document, collector: Collector) -> None:
    collector.read_path(document.path)
    collector.add("host", document.hostname)
    if collector.is_repeated("copy", document.sha256, document.path.partition("/etc/pve/")[2] or document.path):
        return  # Each node has the same files in /etc/pve.
    for kind, name in document.private_names:
        collector.add(kind, mask_secrets(name))
    for cluster in document.clusters:
        _collect_from_cluster(cluster, collector)
    _collect_aliases(document.aliases.items(), collector)
    for setting in document.settings:
        _collect_from_setting(setting, collector)
    for snapshot in document.snapshots:
        _collect_from_snapshot(snapshot, collector)


def _collect_from_cluster(cluster: Cluster, collector: Collector) -> None:
    collector.add("cluster", cluster.name)
    for member in cluster.members:
        if member.name not in collector.numbered_nodes:
            collector.add_node(member.name, member.nodeid)
        _collect_aliases(((address, member.name) for address in member.addresses), collector)


def _collect_from_setting(setting: Setting, collector: Collector) -> None:
    """Collect the names in a setting: that of its section, and those in its value and its line."""
    section = _SECTION.fullmatch(setting.key)
    # Only a header line, such as `nfs: archive`, states the name of a section.
    if section and section[1] in FORMS["sections"] and setting.text.strip().endswith(f": {section[2]}"):
        collector.add(FORMS["sections"][section[1]], section[2])
    collector.read_field(setting.key.rpartition(".")[2], setting.value)
    collector.read_field("", setting.text)
    if section and section[1] == "storage" and setting.key.endswith((".path", ".subdir", ".mountpoint")):
        collector.add("share", setting.value)


def _collect_from_snapshot(snapshot: UndatedSnapshot, collector: Collector) -> None:
    """Collect the names in a command's output. The column `name` means a guest, pool, cluster or host, by command."""
    for row in (snapshot.fields, *snapshot.rows):
        collect_from_columns(snapshot.kind, row, collector)
        _collect_from_section(snapshot.kind, row, collector)
        _note_names_in_row(snapshot.kind, row, collector)
        name = row.get("name", "")
        if snapshot.kind in _GUEST_LISTS:
            collector.add_guest(row.get("guest", ""), f"{_GUEST_LISTS[snapshot.kind]}:{row.get('vmid')}")
        elif "vmid" in row:
            guest_type = "ct" if row.get("type") in ("ct", "lxc") else "vm"
            collector.add_guest(name, f"{guest_type}:{row['vmid']}")
        elif snapshot.kind == "zfs_list":
            collector.add("pool", name)
        elif snapshot.kind == "quorum_status":
            collector.add("cluster" if row is snapshot.fields else "host", name)
        if "key" in row:
            collector.read_setting(row["key"], row.get("value", ""))
        # Except for two built-in ones, the sections of a guest configuration are snapshots, which a person named.
        if snapshot.kind == "guest_config" and row.get("section", "").lower() not in ("pending", "special:cloudinit"):
            collector.add("text", row.get("section", ""))


def _note_names_in_row(kind: str, row: Mapping[str, str], collector: Collector) -> None:
    """Note the ordinary words in the columns that hold names, which identifies them in any layout of the row."""
    declared = _KINDS_BY_SOURCE.get(kind, {})
    columns = (each for each in row if declared.get(each, KIND_OF_FIELD.get(each, each)) in _KINDS_IN_ROWS)
    names = _NAME_IN_CELL.findall(" ".join(row[column] for column in columns).lower())
    text = row.get("_text") or row.get("text", "")
    for name in filter(is_ordinary, names):
        # If the row has the word twice, only a form can tell which of them is the name.
        if _NAME_IN_CELL.findall(text.lower()).count(name) == 1:
            collector.names_by_row[mask_secrets(text)].add(name)


def _collect_from_section(kind: str, row: Mapping[str, str], collector: Collector) -> None:
    """Collect the name of the section to which a row belongs."""
    section = row.get("section", "")
    if kind == "baseline":
        collector.read_resource(section)
    elif kind == "firewall_config":
        collector.add("group", row["key"] if section == "aliases" else section.partition(" ")[2])


def collect_from_columns(kind: str, row: Mapping[str, str], collector: Collector) -> None:
    """Collect the names in one row of a snapshot of this kind."""
    columns = _KINDS_BY_SOURCE.get(kind, {})
    is_device = row.get("path", "").startswith("/dev/")
    for column, value in row.items():
        if kind == "unit_properties" and column == "text":
            continue  # The line is cut, and the start of `pveproxy.service` would be taken for a domain.
        if columns.get(column) and not is_device:
            collector.add(columns[column], mask_secrets(value))
        collector.read_field("" if column in columns else column, value)


def collect_from_cited_row(path: str, text: str, collector: Collector) -> None:
    """Collect the names in a cited line if it is the row of a query, because a stored report has no snapshots."""
    file = _QUERY_FILE.search(path)
    kind = file[1].replace("-", "_") if file else ""
    if kind in QUERY_COLUMNS:
        _, *cells = re.split(rf"(?:^| )({'|'.join(QUERY_COLUMNS[kind])})=", text)
        collect_from_columns(kind, dict(zip(cells[::2], cells[1::2], strict=True)), collector)
