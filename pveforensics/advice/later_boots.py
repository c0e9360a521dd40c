"""Whether the nodes of a finding have booted again, after which advice to reboot them is moot."""

from collections.abc import Sequence

from pveforensics.model import Boot, Evidence, Finding


def has_booted_since(finding: Finding, boots: Sequence[Boot]) -> bool:
    """Return whether every node of a finding began a new boot after its last occurrence."""
    return bool(finding.nodes) and all(_has_booted(node, finding, boots) for node in finding.nodes)


def _has_booted(node: str, finding: Finding, boots: Sequence[Boot]) -> bool:
    """Return whether a node booted after a finding. If nothing is dated, the order of the lines decides."""
    lines = [line for line in finding.evidence if line.node == node]
    moments = [finding.start, finding.end, *(line.at for line in lines)]
    times = [moment.us for moment in moments if moment is not None]
    ended_boots = [boot for boot in boots if boot.node == node and boot.next_start is not None]
    if times:
        return any(boot.next_start and boot.next_start.us > max(times) for boot in ended_boots)

    def precedes_a_reboot(line: Evidence) -> bool:
        return any(_precedes_end(line, boot) for boot in ended_boots)

    return bool(lines) and all(map(precedes_a_reboot, lines))


def _precedes_end(line: Evidence, boot: Boot) -> bool:
    """Return whether an undated line, as on a console, comes before the line of its file that ended a boot."""
    return any(end.at is None and end.path == line.path and line.line <= end.line for end in boot.evidence)
