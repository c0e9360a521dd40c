"""Decides whether a bundle has a system log. Without one, it can prove a failure, but rule out none."""

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import Case, SourceInfo
from pveforensics.model.guest_logs import SOURCE_KIND as GUEST_LOG
from pveforensics.sources.task_types import TASK_PANEL

_OTHER_LOG = LazyPattern(
    r"(?:^|/)(?:UPID:|systemctl-status\.txt"
    r"|var/log/(?:(?:apt|ceph|chrony|ifupdown2|pve|pveproxy|vzdump)/|(?:pveam|pve-firewall)\.log))"
)
"""These files have log lines of one job or program. A copy of /var/log has them even if it has no system log."""


def lacks_system_logs(case: Case) -> bool:
    """Return whether no file of the bundle is a system log, or an excerpt that may be from one."""
    return bool(case.sources) and not any(map(_may_be_system_log, case.sources))


def _may_be_system_log(source: SourceInfo) -> bool:
    is_log_of_node = bool(source.format) and source.kind not in (GUEST_LOG, TASK_PANEL)
    return is_log_of_node and not _OTHER_LOG.search(source.path)
