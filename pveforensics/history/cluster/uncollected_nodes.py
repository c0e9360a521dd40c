"""The nodes that `collect --cluster` could not log in to, and what their peers showed about them at that time."""

from collections.abc import Iterator

from msgspec.structs import replace

from pveforensics.history.cluster.ha_dumps import stale_lrms
from pveforensics.history.cluster.listed_members import corosync_listings, live_resource_managers
from pveforensics.index.evidence import distinct_lines, lines_of_rows
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.timebase import MINUTE

_ONE_COLLECTION_US = 15 * MINUTE


def track(view: TimelineIndex) -> list[Interval]:
    """Return `node:<n>` uncollected for each failed login, and also login_hung if the login did not finish."""
    failures = list(_failed_logins(view))
    if not failures:
        return []
    members = {listing.node: listing for listing in corosync_listings(view)}
    live = {listing.node: listing for listing in live_resource_managers(view)}
    stale = {lrm.subject_name: lrm for lrm in stale_lrms(view) if lrm.end is None}
    states = []
    for failure in failures:
        node = failure.node
        if failure.fields["problem"] == "hung":
            states.append(replace(failure, state="login_hung", fields={}))
        fields = {**failure.fields, "member": "yes" if node in members else "no", "lrm": ""}
        if node in stale or node in live:
            fields["lrm"] = "stale" if node in stale else "live"
        signs = filter(None, (failure, stale.get(node), members.get(node)))
        lines = distinct_lines(*(line for sign in signs for line in sign.evidence[:1]))
        states.append(replace(failure, fields=fields, evidence=lines))
    return states


def _failed_logins(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the failed logins. A node that was collected in another way, as on its console, has better evidence."""
    manifests = list(view.dumps("collect_manifest"))
    began = max(filter(None, (manifest.at for manifest in manifests)), default=None)
    since_us = began.us - _ONE_COLLECTION_US if began else 0
    current = (manifest for manifest in manifests if manifest.at is None or manifest.at.us >= since_us)
    collected = {manifest.node for manifest in current if manifest.fields["node"]}
    for manifest in manifests:
        for row in manifest.rows:
            problem = row.get("login_problem")
            if problem and (node := view.resolve(row["what"])) not in collected:
                lines = lines_of_rows(manifest, row)
                yield Interval(f"node:{node}", "uncollected", began, None, {"problem": problem}, lines)
