"""Finds the prevention that the collected configuration already has, so that the report does not ask for it again."""

from collections.abc import Callable, Iterator

from msgspec.structs import replace

from pveforensics.advice.prevention import BONDED_UPLINK, SECOND_LINK
from pveforensics.advice.states.context import StateContext
from pveforensics.findings.matched_facts import matches_of
from pveforensics.model import Case, Finding, Remedy, join_names
from pveforensics.model.advice import DoneMeasure
from pveforensics.model.wording import list_guests, list_nodes
from pveforensics.outlook.placement.checks import PlacementRow
from pveforensics.setup.backup_scopes import scope_of_options
from pveforensics.setup.dependencies.listings import ListedRow, listing_of, sections_of
from pveforensics.timebase import SECOND

_MOST_NAMED = 4


def set_aside_done_prevention(case: Case, context: StateContext) -> Case:
    """Return the case with the measures that are in place as `prevention_done`, and no longer as steps or remedies."""
    measures = list(_bonded_uplinks(context))
    done: set[tuple[str, str]] = set()
    findings = []
    for finding in case.findings:
        for remedy in finding.remedies:
            if measure := _find_measure(context, finding, remedy):
                measures.append(measure)
                done.add((finding.id, remedy.text))
        findings.append(finding.with_remedies(each for each in finding.remedies if (finding.id, each.text) not in done))
    steps = tuple(step for step in case.steps if any((key, step.remedy.text) not in done for key in step.findings))
    return replace(case, findings=tuple(findings), steps=steps, prevention_done=tuple(dict.fromkeys(measures)))


def _find_measure(context: StateContext, finding: Finding, remedy: Remedy) -> DoneMeasure | None:
    incident = context.incident_of(finding)
    describe = _TESTS.get(remedy.goal or finding.rule)
    if remedy.step != "later" or incident is None or describe is None:
        return None
    text = describe(context, finding)
    return DoneMeasure(incident.id, text, remedy.goal) if text else None


def _bonded_uplinks(context: StateContext) -> Iterator[DoneMeasure]:
    def is_bonded(node: str, nic: str) -> bool:
        interfaces = listing_of(context.view, node, "interfaces", "iface").rows.values()
        return any(nic in ports and len(ports) > 1 for ports in (row["bond-slaves"].split() for row in interfaces))

    for incident in context.incidents:
        uplinks = incident.lost_uplinks
        if uplinks and all(is_bonded(uplink.node, uplink.nic) for uplink in uplinks):
            nodes = list_nodes([uplink.node for uplink in uplinks])
            yield DoneMeasure(incident.id, f"The uplink of {nodes} is configured as a bond.", BONDED_UPLINK)


def _second_link(context: StateContext, _: Finding) -> str:
    links = context.case.history.cluster.links
    return f"Corosync has {links} links." if links > 1 else ""


def _disks_on_all_targets(context: StateContext, finding: Finding) -> str:
    placements = [context.placements.get(guest, ()) for guest in finding.guests]
    # A guest that gave up its disk can start anywhere, but the next local disk stops it again.
    has_dropped_disk = any(start.fields.get("dropped") for start in matches_of([finding], "start"))
    if has_dropped_disk or not placements or not all(placements):
        return ""
    guests = list_guests(finding.guests, _MOST_NAMED)
    unproven = [each for of_guest in placements for each in of_guest if each.verdict not in ("ok", "stale")]
    if not unproven:
        return f"Every node on which HA may start {guests} has the disks or a replica."
    # A plain bundle shows the job, but not its replica. A job to the node that lacked the disk may never have run.
    has_jobs = all(each.row == PlacementRow.REPLICATED and each.node not in finding.nodes for each in unproven)
    return f"HA may start {guests} only on nodes that have the disks or a replication job." if has_jobs else ""


def _protection(context: StateContext, finding: Finding) -> str:
    guests = [context.configuration.guests.get(sid) for sid in finding.guests]
    is_enabled = guests and all(guest and guest.options.get("protection") == "1" for guest in guests)
    return f"The Protection option of {list_guests(finding.guests, _MOST_NAMED)} is enabled." if is_enabled else ""


def _backup_jobs(context: StateContext) -> list[ListedRow]:
    jobs = sections_of(context.view, "jobs_cfg").rows.values()
    return [job for job in jobs if job["_type"] == "vzdump" and job["enabled"] != "0"]


def _fleecing(context: StateContext, finding: Finding) -> str:
    options = [job["fleecing"].split(",") for job in _backup_jobs(context) if job["storage"] in finding.storages]
    is_enabled = options and all("1" in parts or "enabled=1" in parts for parts in options)
    return f"The backup jobs for {join_names(finding.storages)} use fleecing." if is_enabled else ""


def _stop_mode(context: StateContext, finding: Finding) -> str:
    scopes = [scope_of_options(job.values) for job in _backup_jobs(context)]
    guests = filter(None, map(context.configuration.guests.get, finding.guests))
    modes = {scope.mode for guest in guests for scope in scopes if scope.selects(context.view, guest.vmid, guest.node)}
    return f"The backup jobs of {list_guests(finding.guests, _MOST_NAMED)} use stop mode." if modes == {"stop"} else ""


def _pinned_names(context: StateContext, finding: Finding) -> str:
    def has_new_link_file(node: str, since_us: int) -> bool:
        files = listing_of(context.view, node, "file_times", "path").rows.values()
        return any(file["path"].endswith(".link") and int(file["modified"] or 0) * SECOND > since_us for file in files)

    is_pinned = (
        finding.start and context.nodes and all(has_new_link_file(node, finding.start.us) for node in context.nodes)
    )
    return f"New systemd link files are in place on {list_nodes(context.nodes)}." if is_pinned else ""


_TESTS: dict[str, Callable[[StateContext, Finding], str]] = {
    SECOND_LINK: _second_link,
    "fleecing": _fleecing,
    "bridge-without-port": _pinned_names,
    "container-frozen-by-backup": _stop_mode,
    "guest-deleted-and-restored": _protection,
    "ha-start-without-disk": _disks_on_all_targets,
    "nic-name-changed": _pinned_names,
    "runs-from-left-over-disk": _disks_on_all_targets,
    "started-without-its-disk": _disks_on_all_targets,
}
"""What describes a measure if it is in place, by its goal or by the rule whose only measure it is.

Rules about risks need no entry, because they stop firing.
"""
