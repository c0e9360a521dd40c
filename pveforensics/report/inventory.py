"""The inventory as text for a terminal: 80 columns, calm, what is missing last."""

import re
from collections.abc import Container, Iterable, Iterator, Sequence

from pveforensics.inventory.stock import Inventory, NodeInventory
from pveforensics.inventory.wanted import ALL_OF_A_NODE, collect_command
from pveforensics.model import REMARK, NotRead, SourceInfo, join_names
from pveforensics.report.phrases import stamp_words
from pveforensics.report.safe_text import as_one_line, wrap_lines
from pveforensics.timebase import Instant, duration_words
from pveforensics.wording import count_words

WIDTH = 80
MOST_GAPS = 5
MOST_FILES = 8  # gaps of a node and files that are not read which are named one by one; the rest is counted, and stands in the document


def inventory_text(inventory: Inventory, *, colour: bool = False) -> str:
    """What is there, node by node; what was not read; what to collect next time."""
    failed = [f"{node.name}: {each.why or each.what}" for node in inventory.nodes for each in node.failed]
    parts = [
        _summary(inventory),
        *(_of_node(node) for node in inventory.nodes if node.files),
        _skipped_files(inventory),
        _listed(_bold("Could not be collected"), failed),
        _collect(inventory),
        _listed(_bold("Notes"), list(dict.fromkeys(inventory.notes)), hanging=""),
    ]
    text = "\n\n".join("\n".join(part) for part in parts if part)
    return text if colour else re.sub(r"\x1b\[\d*m", "", text)


def _skipped_files(inventory: Inventory) -> list[str]:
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
    """A title with its texts, of many the first ones; nothing without any."""
    shown = texts[:most]
    more = [f"  ... and {len(texts) - len(shown)} more"] if len(texts) > len(shown) else []
    return [title, *(line for text in shown for line in _wrapped(text, hanging=hanging)), *more] if texts else []


def _minute(moment: Instant | None) -> str:
    return stamp_words(moment.us)[:16] if moment is not None else ""


def _summary(inventory: Inventory) -> list[str]:
    nodes = inventory.nodes
    spans = [moment for node in nodes for span in node.whole or node.coverage for moment in span]
    files, lines = (
        count_words(len(inventory.sources), "file"),
        count_words(sum(source.lines for source in inventory.sources), "line"),
    )
    logs = f"logs from {sum(node.has_log for node in nodes)} of {count_words(len(nodes), 'node')}"
    text = wrap_lines(
        f"{join_names([bundle.name for bundle in inventory.bundles])}: {files} read, {lines}, {logs}", WIDTH
    )
    if spans:
        text += wrap_lines(
            f"{stamp_words(min(spans).us)} to {stamp_words(max(spans).us)} UTC (clock offsets not corrected)", WIDTH
        )
    wide = min(24, max((len(as_one_line(node.name)) for node in nodes), default=0))
    for node in nodes:
        name = f"{as_one_line(node.name)[: WIDTH - 2]:<{wide}}"
        state = wrap_lines(_state(node), WIDTH - wide - 4)
        first = state.pop(0) if len(name) == wide else ""
        text.append(f"  {_bold(name) if node.has_log else _alert(name)}  {first}".rstrip())
        text += [" " * (wide + 4) + line for line in state]
    homeless = sum(source.node not in {node.name for node in nodes} for source in inventory.sources)
    return (
        [*text, *_wrapped(f"{count_words(homeless, 'file')} could not be assigned to a node", hanging="")]
        if homeless
        else text
    )


def _state(node: NodeInventory) -> str:
    stranger = "" if node.member is not False else "; not listed in corosync.conf"
    if not node.files:
        return f"no files in the bundle{stranger}"
    if not node.coverage:
        return f"{'no log' if not node.has_log else 'no dated log'}, {count_words(node.files, 'file')}{stranger}"
    clock = node.clock
    zone = f"{clock.timezone} ({clock.timezone_basis})" if clock.timezone else "time zone unknown, UTC assumed"
    gaps = f", {count_words(len(node.gaps), 'gap')}" if node.gaps else ""
    shown = node.whole or node.coverage
    partial = "" if node.whole else ", no complete system log"
    return f"{_minute(shown[0][0])} to {_minute(shown[-1][1])} UTC{gaps}{partial}; {zone}{stranger}"


def _of_node(node: NodeInventory) -> list[str]:
    """A row for each kind of log; gaps and boots; the kinds of state and settings in one paragraph."""
    lines = [_bold(as_one_line(node.name)[:WIDTH])]
    timed = [each for each in node.holdings if each.first is not None]
    if timed:
        lines.append(f"  {'log':<20} {'files':>5} {'lines':>13}  {'first (UTC)':<16}  last")
    lines += [
        f"  {as_one_line(each.kind)[:20]:<20} {each.files:>5} {each.lines:>13,}  {_minute(each.first)}  {_minute(each.last)}"
        for each in timed
    ]
    for gap in node.gaps[:MOST_GAPS]:
        length = duration_words(gap.end.seconds_since(gap.start))
        span = f"{stamp_words(gap.start.us)} to {stamp_words(gap.end.us)}"
        lines.append(_alert(f"  gap {span}: {length}{', then a boot' * gap.boot}"))
    if len(node.gaps) > MOST_GAPS:
        lines.append(f"  ... and {count_words(len(node.gaps) - MOST_GAPS, 'more gap')}")
    if node.boots:
        more = f" and {len(node.boots) - 3} earlier" if len(node.boots) > 3 else ""
        lines += _wrapped(f"boots: {', '.join(stamp_words(boot.us) for boot in node.boots[-3:])}{more}")
    others = [
        f"{each.kind}{f' x{each.files}' if each.files > 1 else ''}" for each in node.holdings if each.first is None
    ]
    return [*lines, *_wrapped(f"status and configuration: {', '.join(others)}")] if others else lines


def _collect(inventory: Inventory) -> list[str]:
    """What is asked for, the same for several nodes in one; at the end the command that gets all of it."""
    if not inventory.asked:
        return [_bold("The bundle contains all recommended evidence.")]
    present = [node.name for node in inventory.nodes if node.files]
    lines = []
    for decisive, heading in ((True, "Missing evidence (essential)"), (False, "Missing evidence (optional)")):
        wants = {each.id: each for each in inventory.asked if each.decisive is decisive}
        lines += [_bold(heading)] if wants else []
        for want in wants.values():
            group = [each for each in inventory.asked if each.id == want.id]
            nodes = [each.node for each in group if each.node]
            names = "every node" if len(nodes) > 1 and set(nodes) == set(present) else join_names(nodes, 6)
            where = f"{names}: " if nodes else ""
            lines += _wrapped(f"{where}{want.question} Collect {want.what}.{f' {want.why}' if decisive else ''}")
            lines += [line for command in dict.fromkeys(each.command for each in group) for line in _command(command)]
    if any(each.id != ALL_OF_A_NODE.id for each in inventory.asked):
        everything = collect_command(present[0] if len(present) == 1 else "NODE")
        lines += [_bold("To collect all of this from a node in one read-only step, run:"), *_command(everything)]
    return lines


def _command(command: str) -> list[str]:
    """The command to be copied: in one line, or where names are long in several that a shell takes as one."""
    lines = [f"      {command}"]
    if len(lines[0]) > WIDTH:
        first, _, rest = command.partition(" | ")
        lines = [f"      {first} |", f"        {rest}"]
    if len(lines[-1]) > WIDTH:
        start, _, end = lines.pop().rpartition(" > ")
        lines += [f"{start} \\", f"        > {end}"]
    return lines
