"""Determines the node of every file, and the names, addresses and ids by which logs refer to the nodes."""

import functools
import re
from collections import ChainMap, Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import TypeVar

from msgspec.structs import replace

from pveforensics.bundle.layouts import ROOTS
from pveforensics.common.grouping import only_name
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import Member
from pveforensics.sources.clusters import find_cluster
from pveforensics.sources.documents.dumps.tasks.task_files import upid_of_file
from pveforensics.sources.host_names import (
    find_former_names,
    find_machines,
    find_names_of_journals,
    is_address,
    short_host_name,
)
from pveforensics.sources.logfiles import rotation_of
from pveforensics.sources.readings import DOUBTFUL, Document, NodeNames, ScannedLog

UNKNOWN = "unknown"
"""This name is used for the node of a file if nothing identifies it."""

_NOT_A_NODE = LazyPattern(
    r"(cluster|common|all|mixed|misc|other|logs?|dumps?|outputs?|journals?|survivors?|netconsole|nodes?|hosts?|var|etc|root|tmp|home|files?|"
    r"data|bundle|support|evidence|report|pvereport|console|serial|remote|central|syslog|messages|unknown|\.|)",
    re.IGNORECASE,
)
_KINDS_WITHOUT_NODE_IDS = frozenset(
    {"collect_manifest", "guest_config", "ha_status", "metrics", "pvesr_list", "vmlist"}
)
"""In a large cluster, these dumps have a million rows, which need not be searched for members."""
_PLACEHOLDER = LazyPattern(
    r"(x{2,}|y{3,}|\*+|\.+|-+|\[.*\]?|<.*>?|\(.*\)|host(name)?|node|localhost.*|redacted|unknown|none|n/a|_+|migration|"
    r"emerg|alert|crit(ical)?|fatal|severe|err(or)?|warn(ing)?|notice|info|debug|trace)",
    re.IGNORECASE,
)
"""This includes words that can appear in the host column, such as a migration status or a log level."""
_PLAIN_HOSTS = frozenset({"node", "host", "hostname"})
"""Placeholders that still read as the name of a node."""
_LOOPBACK = LazyPattern(r"127\.|::1$|0\.0\.0\.0$|::$|ff0|fe00::|localhost|ip6-|255\.")
_MIN_HOST_SHARE = 0.1
"""A host with less than this share of a file's lines does not make the file a log of several hosts."""


def name_nodes(scans: Sequence[ScannedLog], documents: Sequence[Document]) -> NodeNames:
    """Determine which node each file belongs to, and which node each name, address and id refers to.

    The directory name is the first guess. `etc/hostname`, `.members` and the host column confirm or correct it.
    Raise UsageError if the documents describe two clusters.
    """
    scans, documents = _spell_hints_as_hosts(scans, documents)
    cluster = find_cluster(documents)
    members = {short_host_name(member.name): member for member in cluster.members if member.name}
    scans, documents = _prefer_only_host(scans, documents, members)
    aliases = _collect_aliases(documents, scans, members)
    folders = _nodes_of_hints(scans, documents, aliases, members)
    node_of_path, nodes_with_logs = _attribute_logs(scans, folders, aliases, members)
    nodes = _order_nodes(members, (*nodes_with_logs, *folders.values()))
    for document in documents:
        node_of_path.setdefault(document.path, _node_of_document(document, folders, aliases, members, nodes))
    _attribute_loose_documents(documents, node_of_path)
    for name in (*nodes, *_nodes_under_ha(documents)):
        aliases.setdefault(name.lower(), name)
    ids = _names_by_node_id(documents, members, aliases, node_of_path)
    # HA keeps listing the former name of a renamed node.
    under_ha = (aliases[name.lower()] for name in _nodes_under_ha(documents))
    nodes = tuple(dict.fromkeys((*nodes, *(ids[nodeid] for nodeid in sorted(ids)), *under_ha)))
    # Add each name in its original case, so that both exact and lower-case lookups succeed.
    aliases |= {node: node for node in aliases.values()}
    notes = _describe_renamed_folders(folders)
    bases = _find_assumed_names(scans, documents, members, node_of_path)
    return NodeNames(nodes, frozenset(filter(None, nodes_with_logs)), node_of_path, aliases, ids, notes, bases)


def _attribute_logs(
    scans: Sequence[ScannedLog], folders: Mapping[str, str], aliases: dict[str, str], members: Mapping[str, Member]
) -> tuple[dict[str, str], dict[str, None]]:
    """Return the node of each log by path, and the nodes that have logs. Add the logged host names to `aliases`."""
    nodes_with_logs: dict[str, None] = {}
    node_of_path: dict[str, str] = {}
    known = {name.lower(): name for name in (*members, *folders.values())}
    misplaced = _logs_of_other_machines(scans, folders, aliases)
    for scan in scans:
        lines_by_host = _count_lines_by_host(scan.hosts, aliases)
        node = misplaced.get(scan.path) or _node_of_scan(scan, lines_by_host, folders, known)
        node_of_path[scan.path] = node
        central_hosts = _hosts_of_central_log(
            lines_by_host, _count_lines_by_host(dict.fromkeys(find_machines(scan), 1), aliases)
        )
        _add_host_aliases(
            scan, lines_by_host, node, aliases, ChainMap(known, {host.lower(): host for host in central_hosts})
        )
        for host in central_hosts or (node,):
            nodes_with_logs[aliases.get(host.lower(), host)] = None
    # The hints are the last resort for naming a node. One that is just a part of the file name is not used.
    hints = {
        scan.path: "" if scan.node_hint.lower() in scan.path.rpartition("/")[2].lower() else scan.node_hint
        for scan in scans
    }
    _name_files_without_host(node_of_path, nodes_with_logs, {*members, *folders.values()}, hints)
    return node_of_path, nodes_with_logs


def _order_nodes(members: Mapping[str, Member], found: Iterable[str]) -> tuple[str, ...]:
    """Return the cluster members by node id, those without an id last, followed by all other nodes by name."""
    by_id = sorted(members, key=lambda name: (members[name].nodeid or 1 << 40, name))
    others = sorted({node for node in found if node and node not in members})
    return (*by_id, *others)


def _attribute_loose_documents(documents: Sequence[Document], node_of_path: dict[str, str]) -> None:
    """Attribute top-level files such as `last.txt` to the node that all other files belong to, if there is one."""
    nodes = set(node_of_path.values()) - {UNKNOWN}
    if len(nodes) != 1:
        return
    (only_node,) = nodes
    for document in documents:
        if "/" not in document.path and node_of_path[document.path] == UNKNOWN:
            node_of_path[document.path] = only_node


def _describe_renamed_folders(folders: Mapping[str, str]) -> tuple[str, ...]:
    """Return a note for each directory whose files were attributed to a node of another name."""
    return tuple(
        f"Files with {hint!r} in their path were attributed to {node}"
        for hint, node in sorted(folders.items())
        if hint and not _NOT_A_NODE.fullmatch(hint) and hint != node.replace(" ", "-")
    )


def _find_assumed_names(
    scans: Sequence[ScannedLog],
    documents: Sequence[Document],
    members: Mapping[str, Member],
    node_of_path: Mapping[str, str],
) -> dict[str, str]:
    """Return the node names that no file's content confirms, such as one taken from a directory name.

    Each maps to `placeholder` if the node must really have another name, because the cluster configuration or its own
    membership table lists the nodes without this one. Otherwise the name may be right and maps to `assumed`.
    """
    unconfirmed = {node.lower(): node for node in {*node_of_path.values()} - {UNKNOWN, *members}}
    for name in _stated_names(scans, documents):
        unconfirmed.pop(short_host_name(name).lower(), None)
        if not unconfirmed:
            return {}
    # The node that printed a membership table is one of its rows.
    listed = {node_of_path[document.path] for document in documents if _member_names(document)}
    return {node: "placeholder" if members or node in listed else "assumed" for node in unconfirmed.values()}


def _stated_names(scans: Sequence[ScannedLog], documents: Sequence[Document]) -> Iterator[str]:
    """Yield every name that the content of a file gives to a node."""
    for scan in scans:
        yield from scan.hosts
    for document in documents:
        yield document.hostname
        yield from document.aliases.values()
        yield from (snapshot.node.removeprefix(DOUBTFUL) for snapshot in document.snapshots)
        yield from _member_names(document)
    yield from _nodes_under_ha(documents)
    for scan in scans:
        yield from (record.fields.get("node", "") for record in scan.records)


def _member_names(document: Document) -> set[str]:
    """Return the lower-case node names in the membership tables of a document."""
    names = (name for _, name, _ in _membership_rows(document))
    return {short_host_name(name).lower() for name in names if name and not is_address(name)}


def _name_stated_by(document: Document, hints_with_hosts: Collection[str], members: Mapping[str, Member]) -> str:
    """Return the name that a document gives to the node that it comes from, or an empty string.

    A host name, as in /etc/hostname, always counts. The `(local)` row of a membership table counts only if the name
    guessed from the path (the hint) is generic, such as `logs`, or is unconfirmed. A hint is confirmed if it is a
    cluster member, is listed in the table, or has logs with a host column (`hints_with_hosts`).
    """
    if document.hostname:
        return short_host_name(document.hostname)
    hint = document.node_hint
    is_confirmed = hint in members or hint in hints_with_hosts or hint.lower() in _member_names(document)
    return _local_name(document) if _NOT_A_NODE.fullmatch(hint) or not is_confirmed else ""


def _collect_aliases(
    documents: Sequence[Document], scans: Sequence[ScannedLog], members: Mapping[str, Member]
) -> dict[str, str]:
    """Map lower-case names and addresses to node names.

    An entry on which two files disagree is left out, unless it comes from corosync.conf.
    """
    aliases = _former_names(scans, members)
    for name, member in members.items():
        for other in (name, member.name, *member.addresses):
            aliases.setdefault(other.lower(), name)
            aliases.setdefault(short_host_name(other).lower(), name)
    certain = set(aliases)
    disputed: set[str] = set()
    for other, name in _stated_aliases(documents, scans):
        key, node = other.lower(), short_host_name(name)
        node = aliases.get(node.lower(), node)
        if not key or not node or _LOOPBACK.match(key) or _LOOPBACK.match(node.lower()) or key in certain:
            continue
        if aliases.setdefault(key, node).lower() != node.lower():
            disputed.add(key)
    for key in disputed:
        del aliases[key]
    return aliases


def _former_names(scans: Sequence[ScannedLog], members: Collection[str]) -> dict[str, str]:
    """Map the other names of each renamed host, in lower case, to its current name or its name in the cluster."""
    names = {}
    for scan in scans:
        if len(scan.hosts) <= 1:
            continue
        for old, new in find_former_names(scan).items():
            if short_host_name(old) not in members:
                names[short_host_name(old).lower()] = short_host_name(new)
    for old, new in find_names_of_journals(scans).items():
        if old not in members:
            names[old.lower()] = new
            names.pop(new.lower(), None)  # A host can get its first name back.
        elif new not in members:
            names[new.lower()] = old
    return names


def _stated_aliases(documents: Sequence[Document], scans: Sequence[ScannedLog]) -> Iterator[tuple[str, str]]:
    """Yield each alias with its node, from files such as /etc/hosts and from the address that pmxcfs logs at start."""
    for document in documents:
        yield from document.aliases.items()
    for scan in scans:
        starts = (line.fields for line in scan.records if line.kind == "pmxcfs_started")
        resolved = (fields for fields in starts if "ip" in fields and "node" in fields)
        yield from {fields["ip"]: fields["node"] for fields in resolved}.items()


# --- files -------------------------------------------------------------------------------------

_Source = TypeVar("_Source", ScannedLog, Document)


def _spell_hints_as_hosts(
    scans: Sequence[ScannedLog], documents: Sequence[Document]
) -> tuple[Sequence[ScannedLog], Sequence[Document]]:
    """Return the logs and documents with their node hints corrected by the host names in the logs.

    A node hint is the node name that was guessed from a file's path. The directory `pve1-backup` gives the hint `pve1`,
    but if a log comes from a host named `pve1-backup`, the full name is restored. Hints that differ only in case all
    get the spelling that was seen first.
    """
    main_hosts = {short_host_name(host).lower() for scan in scans if (host := _host_of_most_lines(Counter(scan.hosts)))}
    homes = _folders_named_as_hosts(scans)
    spelled: dict[str, str] = {}

    @functools.cache  # Thousands of task logs share a few directories.
    def hint_of(directory: str, node_hint: str) -> str:
        """Return the corrected node hint of a file, in the letter case in which that name was first seen.

        If a directory in the path contains the hint and is named after a logged host, its name is used. If no directory
        contains the hint, a file below one of the `homes`, the directories named after their host, gets that host's
        name.
        """
        hint = node_hint.lower()
        folder = next((part for part in directory.split("/") if hint and hint in part.lower()), "")
        name = short_host_name(folder)
        name = name if name.lower() in main_hosts else node_hint
        if not folder:
            name = next((host for home, host in homes.items() if f"{directory}/".startswith(home)), name)
        return spelled.setdefault(name.lower(), name)

    def respell(source: _Source) -> _Source:
        hint = hint_of(source.path.rpartition("/")[0], source.node_hint)
        return source if hint == source.node_hint else replace(source, node_hint=hint)

    return [respell(scan) for scan in scans], [respell(document) for document in documents]


def _folders_named_as_hosts(scans: Sequence[ScannedLog]) -> dict[str, str]:
    """Return the folders that hold the system log of a host of the same name, each with that name.

    A name such as `mail` or `backup` does not look like a node in a path, so only the host column can show it.
    """
    homes = {}
    for scan in scans:
        home, found, _ = scan.path.partition("/var/log/")
        name = home.rpartition("/")[2]
        if found and name and name.lower() == short_host_name(_host_of_most_lines(Counter(scan.hosts))).lower():
            homes[f"{home}/"] = name
    return homes


def _prefer_only_host(
    scans: Sequence[ScannedLog], documents: Sequence[Document], members: Collection[str]
) -> tuple[Sequence[ScannedLog], Sequence[Document]]:
    """Return the sources with the only logged host as their node hint, where the hint is just a file or bundle name.

    A node hint is the node name that was guessed from a file's path. It is replaced only if no cluster members are
    known and every host column shows the same IP address or the same generic word, such as `node`. Hints that come from
    a directory remain.
    """
    hosts = {host for scan in scans for host in scan.hosts}
    host = hosts.pop() if len(hosts) == 1 else ""
    if members or not (host in _PLAIN_HOSTS or is_address(host)):
        return scans, documents
    loose = [scan for scan in scans if scan.hosts and not _has_hint_from_folder(scan)]
    if host in _PLAIN_HOSTS and _share_a_day(loose):
        return scans, documents  # The logs of several nodes may have been anonymized with the same word.
    hints = {scan.node_hint for scan in loose}

    def rename(source: _Source) -> _Source:
        return replace(source, node_hint=host) if source.node_hint in hints else source

    return [rename(scan) for scan in scans], [rename(document) for document in documents]


def _has_hint_from_folder(scan: ScannedLog) -> bool:
    """Return whether the node hint of a log comes from one of its directories and not from a file or bundle name."""
    folders = scan.path.rpartition("/")[0].lower().replace(" ", "-")
    return bool(scan.node_hint) and scan.node_hint.lower() in folders


def _share_a_day(scans: Iterable[ScannedLog]) -> bool:
    """Return whether logs with different hints have messages of the same day."""
    hints: dict[tuple[int | None, int | None], set[str]] = defaultdict(set)
    for scan in scans:
        for stamp in filter(None, (record.stamp for record in scan.records)):
            hints[stamp.month, stamp.day].add(scan.node_hint)
    return any(len(each) > 1 for each in hints.values())


def _logs_of_other_machines(
    scans: Sequence[ScannedLog], folders: Mapping[str, str], aliases: Mapping[str, str]
) -> dict[str, str]:
    """Return the real host, by path, of each log that was put into the directory of another node.

    Such a log names another host, while other logs in the directory name the directory's node. The rotated files of one
    log stay together, because the node may have been renamed.
    """
    main_hosts = {scan.path: _host_of_most_lines(_count_lines_by_host(scan.hosts, aliases)) for scan in scans}
    logs_of_own_node = {
        (scan.node_hint, rotation_of(scan.path)[0])
        for scan in scans
        if main_hosts[scan.path].lower() == folders.get(scan.node_hint, "").lower() != ""
    }
    confirmed_hints = {hint for hint, _ in logs_of_own_node}
    return {
        scan.path: main_hosts[scan.path]
        for scan in scans
        if scan.node_hint in confirmed_hints
        and main_hosts[scan.path]
        and (scan.node_hint, rotation_of(scan.path)[0]) not in logs_of_own_node
    }


def _count_lines_by_host(hosts: Mapping[str, int], aliases: Mapping[str, str]) -> Counter[str]:
    """Count the lines per short host name, ignoring placeholders such as `XXXX`."""
    counts: Counter[str] = Counter()
    for host, lines in hosts.items():
        name = aliases.get(host.lower()) or short_host_name(host)
        if name and not _PLACEHOLDER.fullmatch(name):
            counts[aliases.get(name.lower(), name)] += lines
    return counts


def _host_of_most_lines(counts: Counter[str]) -> str:
    """Return the host that wrote more than half of the lines, or "" if there is none."""
    if not counts:
        return ""
    host, lines = min(counts.items(), key=lambda pair: (-pair[1], pair[0]))
    return host if 2 * lines > counts.total() else ""


def _hosts_of_central_log(counts: Counter[str], machines: Collection[str] = ()) -> list[str]:
    """Return the hosts of a log that collects several, as a central rsyslog does, or [] for the log of one host.

    A host with few lines counts only if it is one of the known `machines`.
    """
    share = _MIN_HOST_SHARE * counts.total()
    large = sorted(host for host, lines in counts.items() if (lines >= share and lines > 1) or host in machines)
    return large if len(large) > 1 else []


@dataclass
class _FolderEvidence:
    """What the files with one node hint reveal about their node.

    `stated` counts the documents that name a node as their own, and `logged` counts log lines by host.
    `writers` has the main host of each log.
    `is_confirmed` is true if most lines of one of the logs come from the host that the hint names.
    """

    hint: str
    first_path: str
    stated: Counter[str] = field(default_factory=Counter)
    logged: Counter[str] = field(default_factory=Counter)
    writers: set[str] = field(default_factory=set)
    has_dated_log: bool = False
    has_evidence: bool = False
    """Whether it has a log, or a document that the analysis reads. Any machine has a file such as /etc/os-release."""
    is_confirmed: bool = False


def _nodes_of_hints(
    scans: Sequence[ScannedLog],
    documents: Sequence[Document],
    aliases: Mapping[str, str],
    members: Mapping[str, Member],
) -> dict[str, str]:
    """Map each node hint, which is the name guessed from a file's path, to the node that its files belong to.

    A hint is left out if its files come from several nodes, or if nothing supports it and it is probably just the name
    of a file or an archive.
    """
    evidence = _gather_folder_evidence(scans, documents, aliases, members)
    confirmed_count = sum(folder.is_confirmed for folder in evidence)
    nodes: dict[str, str] = {}
    for folder in evidence:
        hint = folder.hint
        known = aliases.get(hint.lower(), hint) if folder.is_confirmed else ""
        node = known or _node_of_folder(folder, aliases, members)
        is_only_a_hint = node == hint and node not in members and not folder.stated and not folder.logged
        if is_only_a_hint and _is_incidental_hint(folder, members, confirmed_count):
            continue
        if node:
            nodes[hint] = node
    return nodes


def _gather_folder_evidence(
    scans: Sequence[ScannedLog],
    documents: Sequence[Document],
    aliases: Mapping[str, str],
    members: Mapping[str, Member],
) -> list[_FolderEvidence]:
    """Group the files by node hint, and count the node names that each group contains."""
    folders: dict[str, _FolderEvidence] = {}
    hints_with_hosts = {scan.node_hint for scan in scans if scan.hosts}
    for document in documents:
        if document.node_hint not in folders:
            folders[document.node_hint] = _FolderEvidence(document.node_hint, document.path)
        folders[document.node_hint].has_evidence |= any(
            (document.snapshots, document.settings, document.clusters, document.series, document.timezone)
        )
        name = _name_stated_by(document, hints_with_hosts, members)
        if name and not _PLACEHOLDER.fullmatch(name):
            folders[document.node_hint].stated[aliases.get(name.lower(), name)] += 1
    for scan in scans:
        folder = folders.setdefault(scan.node_hint, _FolderEvidence(scan.node_hint, scan.path))
        own = _count_lines_by_host(scan.hosts, aliases)
        folder.logged.update(own)
        folder.writers |= {_host_of_most_lines(own)} - {""}
        folder.has_evidence = True
        if scan.runs:
            folder.has_dated_log = True
        hinted_node = aliases.get(scan.node_hint.lower()) or scan.node_hint
        if _host_of_most_lines(own).lower() == hinted_node.lower():
            folder.is_confirmed = True
    return list(folders.values())


def _is_incidental_hint(folder: _FolderEvidence, members: Collection[str], confirmed_count: int) -> bool:
    """Return whether an unconfirmed hint is probably just the name of a file, an archive or the support case."""
    hint = folder.hint.lower()
    *directories, file_name = folder.first_path.lower().replace(" ", "-").split("/")
    is_directory = any(hint in directory for directory in directories)
    if not folder.has_evidence:
        return True
    # Without a dated log, a hint counts only if it is a directory and no cluster configuration lists the nodes.
    if not folder.has_dated_log and (members or not is_directory):
        return True
    # A log without a host column next to the nodes' directories gets its hint from the name of the bundle.
    are_nodes_known = bool(members) or confirmed_count > 1
    return are_nodes_known and not is_directory and hint not in file_name


def _node_of_folder(folder: _FolderEvidence, aliases: Mapping[str, str], members: Mapping[str, Member]) -> str:
    """Return the node that the files with one hint belong to, or "" if they do not belong to a single node."""
    hint = folder.hint
    member = aliases.get(hint.lower()) or aliases.get(short_host_name(hint).lower(), "")
    is_member = member in members
    is_generic = not is_member and bool(_NOT_A_NODE.fullmatch(hint))
    if not is_member and _holds_several_machines(folder, members, is_generic=is_generic):
        return ""
    stated_name = next(iter(folder.stated)) if len(folder.stated) == 1 else ""
    name = stated_name or _host_of_most_lines(folder.logged)
    # The files agree on no name, so the hint stands unless it is a generic word or the documents contradict it.
    if not name:
        return "" if is_generic or (not is_member and _contradicts(folder.stated, hint)) else member or hint
    return _choose_folder_name(hint, member, name, members, is_generic=is_generic, is_stated=bool(stated_name))


def _contradicts(names: Collection[str], hint: str) -> bool:
    """Return whether there are names and the hint is not among them."""
    return bool(names) and all(name.lower() != hint.lower() for name in names)


def _holds_several_machines(folder: _FolderEvidence, members: Collection[str], *, is_generic: bool) -> bool:
    """Return whether the hint is the name of an archive or a log server that holds files of several machines."""
    # Outside the directories of a system, even the shortest log of a second node shows that the files are mixed.
    are_loose = ROOTS.isdisjoint(folder.first_path.split("/"))
    writers = folder.writers.intersection(members) if members else folder.writers
    hosts = _hosts_of_central_log(folder.logged, writers if are_loose else ())
    if is_generic and (len(folder.stated) > 1 or hosts):
        return True
    return (are_loose or len(folder.stated) != 1) and _contradicts(hosts, folder.hint)


def _choose_folder_name(
    hint: str, member: str, name: str, members: Collection[str], *, is_generic: bool, is_stated: bool
) -> str:
    """Return the node of a directory, which is the `name` found in its files unless the directory is more reliable.

    `hint` is the directory's name, and `member` is the node that it is an alias of, if any. `is_generic` marks a hint
    such as `logs`, and `is_stated` a name that comes from a document and not from the host column.
    """
    # Readers cut a name at its first space, so the host column shows `node` for the directory `node 01`.
    is_first_word = not is_generic and hint.lower().startswith(name.lower() + " ")
    if name.lower() == hint.lower() or is_first_word:
        return hint
    # A member of the cluster takes precedence over a name that the cluster configuration does not know.
    if member in members and name not in members:
        return member
    # An IP address in the host column is a worse name for a node than that of its directory.
    if is_address(name) and not is_generic and not is_stated:
        return member or hint
    return name


def _node_of_scan(scan: ScannedLog, own: Counter[str], folders: Mapping[str, str], known: Mapping[str, str]) -> str:
    """Return the node of a log, or "" if nothing identifies it. `own` counts its lines by host.

    The directory decides, unless it has no node, has a generic name such as `logs`, or most lines come from another
    known node. The host column decides in those cases.
    """
    folder = folders.get(scan.node_hint, "")
    host = _host_of_most_lines(own) or (min(own, key=lambda name: (-own[name], name)) if own and not folder else "")
    is_generic = bool(_NOT_A_NODE.fullmatch(scan.node_hint))  # It may hold logs of several nodes.
    if host and (not folder or is_generic or (host.lower() in known and host.lower() != folder.lower())):
        return known.get(host.lower(), host)
    return folder


def _add_host_aliases(
    scan: ScannedLog, own: Counter[str], node: str, aliases: dict[str, str], known: Mapping[str, str]
) -> None:
    """Add the host names of a log to `aliases`.

    A known host, or a host of a central log, refers to itself. The main host of any other log refers to `node`.
    """
    central_hosts = _hosts_of_central_log(own)
    main_host = _host_of_most_lines(own)
    for host in scan.hosts:
        short = short_host_name(host).lower()
        name = aliases.get(host.lower()) or aliases.get(short) or short_host_name(host)
        if known_name := known.get(name.lower()):
            target = known_name
        elif name in central_hosts:
            target = name
        elif name == main_host and not _PLACEHOLDER.fullmatch(name):
            target = node
        else:
            continue  # The host is a stray word, and the line belongs to the node of its file.
        if target:
            aliases.setdefault(host.lower(), target)
            aliases.setdefault(short, target)


def _name_files_without_host(
    node_of_path: dict[str, str], nodes_with_logs: dict[str, None], named: set[str], hints: Mapping[str, str]
) -> None:
    """Give a node to each log that still has none in `node_of_path`, and add that node to `nodes_with_logs`.

    The candidates are the nodes with logs and the `named` ones. A single candidate gets all these logs. With
    several, only the name of a task log shows its node, and that of other logs is `unknown`. Without any, the name
    guessed from the log's path (`hints`) is used, if it has one.
    """
    nodes_with_logs.pop("", None)
    has_several_logged = len(nodes_with_logs) > 1
    candidates = {*nodes_with_logs, *named} - {""}
    default = next(iter(candidates)) if len(candidates) == 1 else UNKNOWN
    for path, node in node_of_path.items():
        if not node:
            of_task = upid_of_file(path).get("node", "")
            fallback = default if candidates else hints[path] or UNKNOWN
            only = of_task if of_task in candidates else fallback
            node_of_path[path] = only
            nodes_with_logs[only] = None
    if has_several_logged:
        nodes_with_logs.pop(UNKNOWN, None)  # Such a log is from one of them, and shows no further node.


def name_said(node: str, aliases: Mapping[str, str]) -> str:
    """Return the node for a name from a prompt or heading in command output, resolved through `aliases`.

    An unknown name is returned without its domain. If it has the prefix `DOUBTFUL`, which marks a heading that may be
    any word, an unknown name gives an empty string instead.
    """
    name = node.removeprefix(DOUBTFUL)
    short = short_host_name(name)
    return aliases.get(name.lower()) or aliases.get(short.lower()) or ("" if node.startswith(DOUBTFUL) else short)


def _node_of_document(
    document: Document,
    folders: Mapping[str, str],
    aliases: Mapping[str, str],
    members: Mapping[str, Member],
    nodes: Sequence[str],
) -> str:
    """Return the node that a document belongs to, or `unknown`.

    In a node's directory, that is the directory's node, unless a membership table marks another member as local.
    Elsewhere, it is the node that the document names, or else the only node of the bundle.
    """
    folder = folders.get(document.node_hint, "")
    # A prompt or heading that names the directory's node is more reliable than an id in the output.
    names_folder_node = bool(folder) and any(
        short_host_name(each.node).lower() == folder.lower() for each in document.snapshots
    )
    local_member = "" if names_folder_node else _local_member(document, aliases, members)
    if folder:
        return local_member or folder
    names = {name_said(snapshot.node, aliases) for snapshot in document.snapshots} - {""}
    for name in (short_host_name(document.hostname), *(names if len(names) == 1 else ()), _local_name(document)):
        if name:
            return aliases.get(name.lower(), name)
    return local_member or (nodes[0] if len(nodes) == 1 else UNKNOWN)


def _nodes_under_ha(documents: Sequence[Document]) -> Iterable[str]:
    """Yield the nodes whose LRM is listed by `ha-manager status`, which always lists all of them."""
    for snapshot in (each for document in documents for each in document.snapshots if each.kind == "ha_status"):
        yield from (
            row["name"] for row in snapshot.rows if row["type"] == "lrm" and not _PLACEHOLDER.fullmatch(row["name"])
        )


# --- ids ---------------------------------------------------------------------------------------


def _names_by_node_id(
    documents: Sequence[Document],
    members: Mapping[str, Member],
    aliases: dict[str, str],
    node_of_path: Mapping[str, str],
) -> dict[int, str]:
    """Map corosync node ids to names, preferring corosync.conf to membership tables. Add new names to `aliases`."""
    ids = _configured_ids(documents, members, aliases)
    for document in documents:
        for nodeid, name, is_local in _membership_rows(document):
            local_node = node_of_path.get(document.path, UNKNOWN) if is_local else UNKNOWN
            node = _node_of_row(name, local_node, aliases)
            if not node or _PLACEHOLDER.fullmatch(node):
                continue
            ids.setdefault(nodeid, node)
            if ids[nodeid].lower() == node.lower() and name:
                aliases.setdefault(name.lower(), ids[nodeid])
    return ids


def _configured_ids(
    documents: Sequence[Document], members: Mapping[str, Member], aliases: Mapping[str, str]
) -> dict[int, str]:
    """Map node ids to names according to the current cluster configuration, and then to all other versions."""
    ids = {member.nodeid: name for name, member in members.items() if member.nodeid}
    clusters = [cluster for document in documents for cluster in document.clusters]
    for cluster in clusters:
        for member in cluster.members:
            if member.nodeid and member.name:
                name = short_host_name(member.name)
                ids.setdefault(member.nodeid, aliases.get(name.lower(), name))
    return ids


def _node_of_row(name: str, local_node: str, aliases: Mapping[str, str]) -> str:
    """Return the node of a membership row. `local_node` is the file's node for the `(local)` row, else UNKNOWN."""
    if known := aliases.get(name.lower()):
        return known
    if local_node and local_node != UNKNOWN:
        return local_node
    return "" if is_address(name) else short_host_name(name)


def _local_name(document: Document) -> str:
    """Return the name in the row such as `1 1 alpha (local)`, or "" if it is an address or there are several."""
    names = {
        short_host_name(name)
        for _, name, local in _membership_rows(document)
        if local and name and not is_address(name)
    }
    return only_name(names)


def _local_member(document: Document, aliases: Mapping[str, str], members: Mapping[str, Member]) -> str:
    """Return the member that a membership table marks as local, by address or id, or "" if there is not exactly one."""
    local = [(nodeid, name) for nodeid, name, own in _membership_rows(document) if own]
    if not local:
        return ""
    by_id = {member.nodeid: name for name, member in members.items() if member.nodeid}
    found = {aliases.get(name.lower(), "") or by_id.get(nodeid, "") for nodeid, name in local}
    return only_name(found)


def _membership_rows(document: Document) -> Iterable[tuple[int, str, bool]]:
    """Yield the node id, the name or address, and the `(local)` flag of each membership row in command output."""
    for row in _rows_with_id_column(document):
        plain = {_plain_column(column): value for column, value in row.items()}
        text = plain.get("nodeid", "") or plain.get("id", "")
        try:
            nodeid = int(text, 0)
        except ValueError:
            continue
        name = plain.get("name") or plain.get("address") or plain.get("ip") or plain.get("addr") or ""
        local = "(local)" in name or plain.get("local", "").lower() in ("yes", "true", "1", "local")
        name = name.replace("(local)", "").strip()
        if 0 < nodeid < 1 << 32 and (name or local):
            yield nodeid, name, local


def _rows_with_id_column(document: Document) -> Iterable[Mapping[str, str]]:
    dumps = (dump for dump in document.snapshots if dump.kind not in _KINDS_WITHOUT_NODE_IDS)
    return (row for dump in dumps for row in dump.rows if _has_id_column(tuple(row)))


@functools.lru_cache(maxsize=1024)  # Thousands of rows share the same columns.
def _has_id_column(columns: tuple[str, ...]) -> bool:
    """Return whether one of the columns can hold a node id."""
    return any(_plain_column(column) in ("nodeid", "id") for column in columns)


def _plain_column(column: str) -> str:
    """Return `nodeid` for `Node ID` or `node_id`."""
    return column.lower().replace(" ", "").replace("_", "")
