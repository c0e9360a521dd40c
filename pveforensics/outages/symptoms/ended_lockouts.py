"""Finds the lockouts that somebody ended by turning the firewall off. The rule that caused them is still in its file.

Turning the firewall on or off logs nothing, so a second sign must show that the rule was in effect.
"""

from collections.abc import Iterator, Sequence
from ipaddress import ip_network

from pveforensics.history.episodes import end_of_logs_us, is_stopping
from pveforensics.history.nodes.daemon_stops import daemon_stops
from pveforensics.history.storage.resumed_writers import REPAIR_S
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.row_times import is_after_window
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Interval
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.dependencies.firewall import configured_firewall
from pveforensics.setup.dependencies.listings import last_change_of
from pveforensics.setup.dependencies.logins import web_logins
from pveforensics.setup.dependencies.node_name import subnet_of_name
from pveforensics.setup.service_table import PROXY, SSH_PORT, WEB_PORT
from pveforensics.timebase import DAY, Instant, Meaning

_EVERYBODY = ip_network("0.0.0.0/0")


def track(view: TimelineIndex, _configuration: Configuration, _intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `node:<n>` was_shut_off, from its first sign until the firewall of the datacenter was saved as disabled."""
    for node in view.nodes:
        firewall = configured_firewall(view, node, subnet_of_name(view, node))
        if firewall is None or firewall.switch.row["value"] != "0":
            continue
        block = firewall.find_block(_EVERYBODY, WEB_PORT)
        disabled = last_change_of(view, node, firewall.switch.file[1:])
        if block is None or block is firewall.switch or disabled is None or is_after_window(view, disabled):
            continue
        sign = _find_first_sign(view, node, disabled) if end_of_logs_us(view) - disabled.us < DAY else None
        if sign is None:
            continue
        at, line = sign
        has_ssh = firewall.find_block(_EVERYBODY, SSH_PORT) is block
        fields = {**block.facts, "also": "SSH" if has_ssh else "", "closed_by": ClosedBy.BACK}
        lines = distinct_lines(*block.evidence, *line.evidence[:1], *firewall.switch.evidence)
        yield Interval(f"node:{node}", "was_shut_off", at.meant_as(Meaning.DETECTED), disabled, fields, lines)


def _find_first_sign(view: TimelineIndex, node: str, disabled: Instant) -> tuple[Instant, Event] | None:
    """Return the first line since the last login which shows the rules loaded, or an attempt to repair pveproxy."""
    logins = (at for at, _, _ in web_logins(view, node) if at < disabled)
    since = max((disabled.plus(-REPAIR_S), *logins))
    loads = view.events_between(node, since.us, disabled.us, "service.firewall_logger_failed")
    stops = (stop for stop in daemon_stops(view, node) if stop.unit == PROXY and since < stop.requested < disabled)
    attempts = [(stop.requested, stop.line) for stop in stops if not is_stopping(view, node, stop.requested)]
    return min((*loads, *attempts), key=lambda sign: sign[0], default=None)
