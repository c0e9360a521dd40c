"""Formats the inventory of a bundle for a terminal that is 80 columns wide."""

import re
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence

from pveforensics.inventory.stock import MISSING_NODE, Inventory, NodeInventory
from pveforensics.inventory.wanted import (
    ALL_OF_A_NODE,
    ANY_NODE,
    WantedEvidence,
    collect_command,
)
from pveforensics.model import REMARK, NotRead, SourceInfo, WallClock, join_names
from pveforensics.model.wording import count_words, date_words
from pveforensics.report.clock import ReportClock
from pveforensics.report.labels import name_zone_basis
from pveforensics.report.safe_text import as_one_line, wrap_lines
from pveforensics.resources import read_table
from pveforensics.timebase import MINUTE, Instant, duration_words

WIDTH = 80
# Further gaps of a node and further skipped files are only counted. The JSON output lists all of them.
MOST_GAPS = 5
MOST_FILES = 8
_MOST_BOOTS = 3
_WIDEST_NAME_COLUMN = 24
_EARLY_END_US = 10 * MINUTE
"""Nodes are collected one after another, so logs that end within this time of each other end together."""

_NAMES = read_table(__file__, "inventory_contents.toml")
_SUBJECT_OF_KIND: dict[str, str] = {kind: name for name, kinds in _NAMES["subjects"].items() for kind in kinds}
_OTHER_OUTPUT = "other output"


class BundleFiles:
    """The files of a bundle. A file with sections, such as a `pvereport`, gives many sources but counts once."""

    def __init__(self, sources: Sequence[SourceInfo]) -> None:
        paths = {source.path for source in sources}
        self._nodes_of_file: dict[str, set[str]] = {}
        for source in sources:
            self._nodes_of_file.setdefault(_enclosing_file(source.path, paths), set()).add(source.node)
        self.count = len(self._nodes_of_file)
        lines_of_file = {source.path: source.lines for source in sources if source.path in self._nodes_of_file}
        self.lines = sum(lines_of_file.values())

    def count_of(self, nodes: set[str]) -> int:
        """Return the number of files that belong to any of these nodes, at least in part."""
        return sum(not nodes.isdisjoint(owners) for owners in self._nodes_of_file.values())


def inventory_text(inventory: Inventory, *, colour: bool = False) -> str:
    """Return what the bundle contains for each node, which files were skipped, and what to collect next time."""
    clock = _clock_of(inventory)
    parts = [
        _summary(inventory, clock),
        _listed(_alert("Logs that end early"), _early_ends(inventory.nodes, clock)),
        *(_node_details(node, clock) for node in inventory.nodes if node.files),
        _skipped_files(inventory),
        _listed(_bold("Could not be collected"), _collect_failures(inventory.nodes)),
        _missing_evidence(inventory),
        _listed(_bold("Notes"), list(dict.fromkeys(inventory.notes)), hanging=""),
    ]
    text = "\n\n".join("\n".join(part) for part in parts if part)
    return text if colour else re.sub(r"\x1b\[\d*m", "", text)


def _collect_failures(nodes: Sequence[NodeInventory]) -> list[str]:
    """Return what the collector could not get: whole nodes first, then single files and commands."""
    whole_nodes, files = [], []
    for node in nodes:
        for failure in node.failed:
            if failure.outcome == MISSING_NODE:
                whole_nodes.append(f"{node.name}: missing: {failure.why}")
            else:
                files.append(f"{node.name}: {failure.why or failure.what}")
    return whole_nodes + files


def _skipped_files(inventory: Inventory) -> list[str]:
    """Return the lines of three lists: the damaged files, the files that were not read, and the notes on files."""
    used = {source.path for source in inventory.sources}
    damaged = [_with_reason(each) for each in inventory.not_read if each.damage]
    notes = [_with_reason(each) for each in inventory.not_read if _is_note(each, used)]
    unread = [
        f"{each.path} ({each.reason})" for each in inventory.not_read if not (each.damage or _is_note(each, used))
    ]
    return [
        *_listed(_alert(f"Damaged, unsafe or over a limit: {count_words(len(damaged), 'file')}"), damaged, MOST_FILES),
        *_listed(_bold(f"Not read (empty or unrecognized): {count_words(len(unread), 'file')}"), unread, MOST_FILES),
        *_listed(_bold("Notes on individual files"), notes, MOST_FILES),
    ]


def describe_skipped(entries: Iterable[NotRead], sources: Iterable[SourceInfo]) -> Iterator[str]:
    """Yield one line for each entry, labeled as a note, a problem with a file that was used, or an unread file."""
    used = {source.path for source in sources}
    for entry in entries:
        label = "reading problem" if entry.path in used else "not read"
        yield f"{'note' if _is_note(entry, used) else label}: {_with_reason(entry)}"


def _is_note(entry: NotRead, used: Container[str]) -> bool:
    """Return whether an entry reports no damage, and is either a remark or about a file that was used anyway."""
    return not entry.damage and (entry.reason.startswith(REMARK) or entry.path in used)


def _with_reason(entry: NotRead) -> str:
    return f"{entry.path}: {entry.reason.removeprefix(REMARK)}"


def _bold(text: str) -> str:
    return f"\x1b[1m{text}\x1b[0m"


def _alert(text: str) -> str:
    return f"\x1b[33m{text}\x1b[0m"


def _wrapped(text: str, hanging: str = "  ") -> list[str]:
    return wrap_lines(text, WIDTH, "  ", "  " + hanging)


def _listed(title: str, texts: Sequence[str], most: int | None = None, hanging: str = "  ") -> list[str]:
    """Return a title followed by the first `most` texts and a count of the rest, or nothing if there are no texts."""
    if not texts:
        return []
    shown = texts[:most]
    lines = [title]
    for text in shown:
        lines += _wrapped(text, hanging=hanging)
    if len(texts) > len(shown):
        lines.append(f"  ... and {len(texts) - len(shown)} more")
    return lines


def _when(moment: Instant | None, clock: ReportClock, *, seconds: bool = False) -> str:
    """Return `14 Mar 02:14`, or an empty string if the time is unknown."""
    if moment is None:
        return ""
    return f"{clock.date(moment.us)} {clock.time(moment.us, seconds=seconds)}{clock.zone_if_different(moment.us)}"


def _logged_spans(node: NodeInventory) -> Sequence[tuple[Instant, Instant]]:
    return node.whole or node.coverage


def _clock_of(inventory: Inventory) -> ReportClock:
    """Return the clock of the cluster's time zone. It adds the year to a date that is not in that of the last line."""
    edges = [edge.us for node in inventory.nodes for span in _logged_spans(node) for edge in span]
    edges = edges or [source.last.us for source in inventory.sources if source.last]
    wall = WallClock(inventory.timezone or "UTC", assumed=not inventory.timezone)
    return ReportClock(wall, max(edges), (min(edges), max(edges))) if edges else ReportClock(wall, None)


def _early_ends(nodes: Sequence[NodeInventory], clock: ReportClock) -> list[str]:
    """Return a sentence for each node whose logs end well before the newest logs of the bundle."""
    ends = {node.name: _logged_spans(node)[-1][1] for node in nodes if node.coverage}
    if not ends:
        return []
    latest = max(ends, key=lambda name: ends[name].us)
    sentences = [
        f"The logs of {name} end at {_when(end, clock)}, "
        f"{duration_words(ends[latest].seconds_since(end))} before those of {latest}."
        for name, end in ends.items()
        if ends[latest].us - end.us > _EARLY_END_US
    ]
    reasons = "Such a node was down, stopped logging, was collected earlier, or has a wrong clock or time zone."
    return [*sentences, reasons] if sentences else []


def _summary(inventory: Inventory, clock: ReportClock) -> list[str]:
    """Return the opening paragraph: the totals, the period of the logs, and the coverage of each node."""
    files = BundleFiles(inventory.sources)
    has_window = bool(inventory.options.since or inventory.options.until)
    coverage = {node.name: _coverage(node, files, clock, has_window=has_window) for node in inventory.nodes}
    lines = [*_totals(inventory, files), *_period(inventory.nodes, clock), *_node_table(inventory.nodes, coverage)]
    unassigned = files.count - files.count_of({node.name for node in inventory.nodes})
    if unassigned:
        lines += _wrapped(f"{count_words(unassigned, 'file')} could not be assigned to a node", hanging="")
    return lines


def _totals(inventory: Inventory, read: BundleFiles) -> list[str]:
    bundles = join_names([bundle.name for bundle in inventory.bundles])
    files = count_words(read.count, "file")
    lines = count_words(read.lines, "line")
    with_log = sum(node.has_log for node in inventory.nodes)
    nodes = count_words(len(inventory.nodes), "node")
    return wrap_lines(f"{bundles}: {files} read, {lines}, logs from {with_log} of {nodes}", WIDTH)


def _period(nodes: Sequence[NodeInventory], clock: ReportClock) -> list[str]:
    """Return the period from the earliest to the latest log line, or nothing if no log is dated."""
    spans = [span for node in nodes for span in _logged_spans(node)]
    edges = [edge for span in spans for edge in span]
    if not edges:
        return []
    first, last = (
        f"{date_words(edge, clock.wall, year=True)} {clock.time(edge.us, seconds=True)}"
        for edge in (min(edges), max(edges))
    )
    has_manual_offset = any(node.clock.offset_s for node in nodes)
    correction = "only manual clock offsets corrected" if has_manual_offset else "clock offsets not corrected"
    return [*wrap_lines(f"{first} to {last}", WIDTH), *wrap_lines(f"{clock.zone_line}, {correction}", WIDTH)]


def _node_table(nodes: Sequence[NodeInventory], descriptions: Mapping[str, str]) -> list[str]:
    """Return the name and coverage of each node in two columns. A name that is too long gets a line of its own."""
    longest_name = max((len(as_one_line(node.name)) for node in nodes), default=0)
    column = min(_WIDEST_NAME_COLUMN, longest_name)
    indent = column + 4
    lines = []
    for node in nodes:
        name = as_one_line(node.name)[: WIDTH - 2].ljust(column)
        coverage = wrap_lines(descriptions[node.name], WIDTH - indent)
        next_to_name = coverage.pop(0) if len(name) == column else ""
        styled_name = _bold(name) if node.has_log else _alert(name)
        lines.append(f"  {styled_name}  {next_to_name}".rstrip())
        lines += [" " * indent + line for line in coverage]
    return lines


def _coverage(node: NodeInventory, files: BundleFiles, clock: ReportClock, *, has_window: bool) -> str:
    """Return the period and time zone of a node's logs, or which logs are missing."""
    membership = "" if node.member is not False else "; not listed in corosync.conf"
    if not node.files:
        return f"no files in the bundle{membership}"
    if not node.coverage:
        undated = "no log lines in the selected period" if has_window else "no dated log"
        count = count_words(files.count_of({node.name}), "file")
        return f"{undated if node.has_log else 'no log'}, {count}{membership}"
    own = node.clock
    basis = name_zone_basis(own.timezone_basis).replace("`", "")
    zone = f"{own.timezone} ({basis})" if own.timezone else "time zone unknown, UTC assumed"
    gaps = f", {count_words(len(node.gaps), 'gap')}" if node.gaps else ""
    shown = _logged_spans(node)
    partial = "" if node.whole else ", no complete system log"
    return f"{_when(shown[0][0], clock)} to {_when(shown[-1][1], clock)}{gaps}{partial}; {zone}{membership}"


def _node_details(node: NodeInventory, clock: ReportClock) -> list[str]:
    """Return the paragraph about one node: its logs, gaps and boots, and its command output and configuration."""
    lines = [_bold(as_one_line(node.name)[:WIDTH]), *_log_table(node, clock), *_gaps(node, clock)]
    if node.boots:
        latest = ", ".join(_when(boot, clock, seconds=True) for boot in node.boots[-_MOST_BOOTS:])
        earlier = len(node.boots) - _MOST_BOOTS
        more = f" and {earlier} earlier" if earlier > 0 else ""
        lines += _wrapped(f"boots: {latest}{more}")
    subjects = list_subjects(holding.kind for holding in node.holdings if not holding.is_log)
    if subjects:
        lines += _wrapped(f"status and configuration: {', '.join(subjects)}")
    return lines


def _log_table(node: NodeInventory, clock: ReportClock) -> list[str]:
    """Return a table with one row for each kind of log, or nothing if the node has none."""
    logs = [holding for holding in node.holdings if holding.is_log]
    if not logs:
        return []
    firsts = [_when(log.first, clock) or "undated" for log in logs]
    width = max(map(len, firsts))
    lines = [f"  {'log':<16} {'files':>5} {'lines':>11}  {'first':<{width}}  last"]
    for log, first in zip(logs, firsts, strict=True):
        name = as_one_line(name_log(log.kind))[:16]
        row = f"  {name:<16} {log.files:>5} {log.lines:>11,}  {first:<{width}}  {_when(log.last, clock)}"
        lines.append(row.rstrip()[:WIDTH])
    return lines


def _gaps(node: NodeInventory, clock: ReportClock) -> list[str]:
    """Return a line for each of the first gaps in a node's logs, and a count of the rest."""
    lines: list[str] = []
    for gap in node.gaps[:MOST_GAPS]:
        length = duration_words(gap.end.seconds_since(gap.start))
        span = f"{_when(gap.start, clock, seconds=True)} to {_when(gap.end, clock, seconds=True)}"
        boot = ", then a boot" if gap.boot else ""
        lines += map(_alert, _wrapped(f"gap {span}: {length}{boot}"))
    if len(node.gaps) > MOST_GAPS:
        lines.append(f"  ... and {count_words(len(node.gaps) - MOST_GAPS, 'more gap')}")
    return lines


def _missing_evidence(inventory: Inventory) -> list[str]:
    """Return the evidence to collect, essential items first, followed by one command that collects all of it."""
    if not inventory.asked:
        return [_bold("The bundle contains all recommended evidence.")]
    present = [node.name for node in inventory.nodes if node.files]
    lines = []
    for decisive, heading in ((True, "Missing evidence (essential)"), (False, "Missing evidence (optional)")):
        items = {each.id: each for each in inventory.asked if each.decisive is decisive}
        if items:
            lines.append(_bold(heading))
        for item in items.values():
            lines += _request(item, inventory.asked, present)
    return lines + _one_step(inventory, present)


def _one_step(inventory: Inventory, present: Sequence[str]) -> list[str]:
    """Return the command that collects everything, unless the requests already show that command."""
    nodes = {each.node for each in inventory.asked if each.node}
    hosts = [node.name for node in inventory.nodes if node.files and node.has_stated_name]
    if len(nodes) > 1 and len(inventory.cluster.members) > 1:
        command = collect_command(hosts[0] if hosts else ANY_NODE)
        return [_bold("To collect all of this from the whole cluster and analyze it, run:"), _command(command)]
    if all(each.id == ALL_OF_A_NODE.id for each in inventory.asked):
        return []
    command = collect_command(hosts[0] if hosts and len(present) == 1 else ANY_NODE)
    return [_bold("To collect all of this from a node in one read-only step, run:"), _command(command)]


def _request(item: WantedEvidence, missing: Sequence[WantedEvidence], present: Sequence[str]) -> list[str]:
    """Return one request for an item on behalf of all nodes that lack it. `present` are the nodes that have files."""
    same_items = [each for each in missing if each.id == item.id]
    nodes = [each.node for each in same_items if each.node]
    is_missing_everywhere = len(nodes) > 1 and set(nodes) == set(present)
    names = "every node" if is_missing_everywhere else join_names(nodes, 6)
    where = f"{names}: " if nodes else ""
    reason = f" {item.why}" if item.decisive else ""
    lines = _wrapped(f"{where}{item.question} Collect {item.what}.{reason}")
    for command in dict.fromkeys(each.command for each in same_items):
        lines.append(_command(command))
    return lines


def _command(command: str) -> str:
    """Return the line of a command. It is never wrapped, so that it can be pasted into a shell."""
    return f"      {command}"


def name_log(kind: str) -> str:
    """Return the display name of a kind of log."""
    return str(_NAMES["logs"].get(kind, kind))


def list_subjects(kinds: Iterable[str]) -> list[str]:
    """Return the subjects that these kinds of command output and configuration files cover, each once."""
    present = {_SUBJECT_OF_KIND.get(kind, _OTHER_OUTPUT) for kind in kinds}
    return [name for name in (*_NAMES["subjects"], _OTHER_OUTPUT) if name in present]


def _enclosing_file(path: str, paths: set[str]) -> str:
    """Return the outermost of the `paths` that contains this one. The path of a section continues that of its file."""
    prefixes = (path[:index] for index, character in enumerate(path) if character == "/")
    return next((prefix for prefix in prefixes if prefix in paths), path)
