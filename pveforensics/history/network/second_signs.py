"""Whether more than pings were lost. Firewalls drop pings and servers limit them, while all other traffic passes."""

from collections.abc import Sequence

from pveforensics.common.span_index import index_intervals
from pveforensics.history.nodes.recorded_states import serves_storage
from pveforensics.index.recorded import RecordedLine
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.timebase import MINUTE

_ROLES = {
    "link.down": "peer",
    "node.network_trouble": "peer",
    "qdevice.lost": "qdevice",
    "recorded.storage": "storage",
    "storage.offline": "storage",
    "storage.slow": "storage",
}
"""The states in which real traffic failed, with the role of the targets to which it goes."""
_NOTICED_US = 4 * MINUTE
"""The NFS and SMB clients are the slowest to report a lost server, which they do after three minutes."""


class SecondSigns:
    """The failures of corosync, the QDevice and the storages on one node."""

    def __init__(self, view: TimelineIndex, node: str, intervals: Sequence[Interval]) -> None:
        self._view = view
        self._node = node
        signs = (state for state in intervals if state.qualified_state in _ROLES and state.start)
        own = (sign for sign in signs if node in (sign.node, *sign.fields.get("reporters", "").split()))
        self._signs = index_intervals(own)

    def confirm(self, path: Interval, targets: Sequence[RecordedLine]) -> bool:
        """Return whether the traffic to a target failed when its pings did. A later failure is another one."""
        start, end = path.start, path.end or self._view.last_sign(self._node)
        if start is None or end is None:
            return False
        signs = self._signs_of(targets, start.us, end.us)
        delays_us = [sign.start.us - start.us for sign in signs if sign.start]
        has_begun_with_it = any(abs(delay_us) <= _NOTICED_US for delay_us in delays_us)
        if path.fields["fault"] == "silent":
            has_lasted = any(sign.end is None or end.us - sign.end.us <= _NOTICED_US for sign in signs)
            return has_begun_with_it and has_lasted
        # Traffic can survive a partial loss for a long time, and several hosts do not begin to limit pings together.
        return has_begun_with_it or (len(targets) > 1 and any(delay_us > 0 for delay_us in delays_us))

    def _signs_of(self, targets: Sequence[RecordedLine], first_us: int, last_us: int) -> list[Interval]:
        during = self._signs.touching(first_us, last_us)
        return [sign for sign in during if any(self._concerns(sign, target) for target in targets)]

    def _concerns(self, sign: Interval, target: RecordedLine) -> bool:
        role = _ROLES[sign.qualified_state]
        if role == "storage":
            # A peer or the QDevice can serve a storage too.
            names = sign.fields.get("ids", "").split() or [sign.subject_name]
            answers = [serves_storage(self._view, target, name) for name in names]
            return any(answers) or (None in answers and target.fields.get("role") == role)
        if target.fields.get("role") != role:
            return False
        if sign.is_about("link"):
            number = sign.link[2]
            return not number.isdecimal() or number == target.fields.get("link", number)
        return not sign.fields.get("explained_by")
