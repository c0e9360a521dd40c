"""How the logs leave the cluster: each node and each guest at the last line."""

from pveforensics.case import schema
from pveforensics.report.answers.importance import NO_FAILURE
from pveforensics.report.phrases import WallClock, duration_range, known_times, time_us

_RESTART_US = 15 * 60_000_000  # a node that restarts may take so long to be back


def span_of_logs(doc: schema.Document) -> tuple[int, int] | None:
    """From the first line of any log to the last."""
    edges = known_times(*(edge for node in doc.nodes for span in node.coverage for edge in (span.start, span.end)))
    return (min(edges), max(edges)) if edges else None


_LAST_LINES_US = 60_000_000  # so long a node may write on after its watchdog has expired or its kernel has panicked

_TELLING = frozenset({"kernel_panic", "softdog_reboot", "sysrq_reboot"})
"""Events with which a node ends. The expiry of a watchdog is none: the device resets the machine up to ten seconds later, without a line."""


def is_end_unseen(doc: schema.Document, finding: schema.Finding) -> bool:
    """True for a finding that tells how a node ended, from the last line of a boot to the first sign of the next, where no line shows when."""
    end, back = time_us(finding.start), time_us(finding.end)
    if finding.class_ not in ("fencing", "unclean_boot", "evidence_gap") or end is None or back is None:
        return False
    for node in (node for node in doc.nodes if node.name in finding.nodes):
        if any(
            boot.manner != "clean" and (boot.end, boot.next_start) == (finding.start, finding.end)
            for boot in node.boots
        ):
            signs = known_times(
                *(event.at for event in doc.events if event.kind in _TELLING and event.node == node.name)
            )
            # so long the last lines may go on behind an event that ends the node
            return not any(end - 10_000_000 <= at < back for at in signs)
    return False


def _ends_with_reset(doc: schema.Document, node: str, last: schema.Boot) -> bool:
    """True if the logs of a node end with its reset: what came after nothing tells."""
    end = time_us(last.end)
    if last.manner != "open" or end is None:
        return False
    resets = [event.at for event in doc.events if event.node == node and event.kind in _TELLING]
    resets += [finding.start for finding in doc.findings if finding.class_ == "fencing" and node in finding.nodes]
    return any(end - at <= _LAST_LINES_US for at in known_times(*resets))


def count_nodes(doc: schema.Document) -> int:
    """How many nodes the cluster has: without its configuration as many as were in touch, of which some may have no name here."""
    is_told = doc.cluster.expected_votes is not None
    seen = (len({name for group in part.groups for name in group.nodes}) for part in doc.partitions if not is_told)
    return max(len(doc.nodes), *seen, 0)


def guest_name(guest: str, name: str = "") -> str:
    """`web (vm 105)`, `vm 105`."""
    number = guest.replace(":", " ")
    return f"{name} ({number})" if name else number


def backup_words(backup: schema.LastBackup, clock: WallClock) -> str:
    """`on 13 March at 22:00 (4 h before)`, or that there is none."""
    at = time_us(backup.at)
    if at is None:
        return "none in the bundle"
    age = f" ({duration_range(backup.age_s)} before)" if backup.age_s else ""
    return f"on {clock.day(at, year=False)} at {clock.time(at)}{age}"


class ClusterNow:
    """The state that the logs show at their end. Nodes are `runs`, `off`, `no quorum` or `unknown`; `stopped` are those that are off on purpose.

    `running` counts those that run, also where no log names them, `away` are those that the others lost and never saw again, and `without_corosync` those that run without it. Each guest is as the last incident that hit it left it.
    """

    def __init__(self, doc: schema.Document) -> None:
        """Look at the last sign of each node and guest."""
        at = max(known_times(*(span.end for node in doc.nodes for span in node.coverage)), default=None)
        blind = {
            i.node for i in doc.intervals if i.state == "inquorate" and i.end is None and i.subject.startswith("node:")
        }
        # A node that has just started has no quorum for a moment: that is a trouble only where something failed there.
        troubled = {node for finding in doc.findings if finding.class_ not in NO_FAILURE for node in finding.nodes}
        gone = [
            i for i in doc.intervals if i.state == "unreachable" and i.end is None and i.subject.startswith("node:")
        ]
        long_gone = {
            i.node
            for i in gone
            if i.fields.get("side") != "inquorate" and (at or 0) - (time_us(i.start) or at or 0) >= _RESTART_US
        }
        logging = {
            node.name
            for node in doc.nodes
            if any((at or 0) - (time_us(span.end) or 0) < _RESTART_US for span in node.coverage)
        }
        ends = {node.name: max(known_times(*(span.end for span in node.coverage)), default=0) for node in doc.nodes}
        # A node that was cut off sees all others vanish: those whose own logs go on are there. So is one that writes on long after its loss.
        wrote_on = {i.node for i in gone if ends.get(i.node, 0) - (time_us(i.start) or at or 0) > 2 * _LAST_LINES_US}
        lost = {
            i.node
            for i in gone
            if i.node not in logging or (i.fields.get("side") != "inquorate" and i.node not in wrote_on)
        }
        # What those that log count as members to the end is there, if it wrote nothing since it joined them.
        parts = [part for part in doc.partitions[-1:] if part.end is None]
        groups = [set(group.nodes) for part in parts for group in part.groups if group.quorate is not False]
        joined = max(known_times(*(part.start for part in parts)), default=0)
        met = {name for group in groups if group & logging for name in group if ends.get(name, 0) <= joined}
        # A loss also ends in the record where the corosync that told of it ended: that brought nobody back.
        blinded = {i.end for i in doc.intervals if i.state == "running" and i.subject.startswith("service:corosync@")}
        losses = {i.node: i.end for i in doc.intervals if i.state == "unreachable"}
        met |= {
            name for name, end in losses.items() if end not in blinded and ends.get(name, 0) <= (time_us(end) or -1)
        }
        nodes, stopped = {}, set()
        for node in doc.nodes:
            last = max(node.boots, key=lambda boot: time_us(boot.start) or time_us(boot.end) or 0, default=None)
            if last is not None and last.manner in ("clean", "unclean") and last.next_start is None:
                nodes[node.name] = "off"
                stopped |= {node.name} if last.manner == "clean" else set()
            elif (
                last is None
                or (not node.coverage and last.manner != "open")  # login records tell of boots without a log
                or node.name in lost
                or (last.manner == "unknown" and last.next_start is None)
                or _ends_with_reset(doc, node.name, last)
            ):
                nodes[node.name] = "runs" if node.name in met - lost else "unknown"
            else:
                nodes[node.name] = (
                    "runs" if node.name not in blind else "no quorum" if node.name in troubled else "unknown"
                )
        # Who was switched off or left in order and is no member any more was taken out of the cluster for good.
        members = {member.name for member in doc.cluster.members} or nodes.keys()
        removed = (stopped | {i.node for i in gone if i.fields.get("manner") == "clean"}) - members
        nodes = {name: state for name, state in nodes.items() if name not in removed}
        hits = (hit for each in sorted(doc.incidents, key=lambda each: each.start or "") for hit in each.impact.guests)
        guests = {hit.guest: hit for hit in hits if hit.planned is not True or hit.down_to is not None}
        self.at, self.nodes, self.guests, self.every = (
            at,
            nodes,
            tuple(guests.values()),
            count_nodes(doc) - len(removed),
        )
        # Whom the others have met since has started it again, even if its own log does not go so far.
        down = [
            i
            for i in doc.intervals
            if i.state == "down" and i.end is None and i.subject.startswith("service:corosync@")
        ]
        back = {i.node for i in down if (time_us(i.start) or 0) <= joined} & set().union(*groups)
        self.without_corosync = sorted({i.node for i in down if nodes.get(i.node, "off") != "off"} - back)
        runs, off = ({name for name, state in nodes.items() if state == each} for each in ("runs", "off"))
        counted = (len(group - off) for group in groups if group & logging)  # members that no log names run too
        self.running = min(self.every, max((len(runs), *counted))) if runs else 0
        self.stopped, self.away = frozenset(stopped), frozenset(long_gone - logging)
        # Something is down or runs on old data.
        hurt = any(state in ("off", "no quorum") and name not in stopped for name, state in nodes.items())
        self.is_bad = hurt or any(guest.down_to is None or guest.data_age_s for guest in self.guests)
