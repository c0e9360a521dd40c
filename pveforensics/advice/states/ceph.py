"""Finds Ceph daemons that are down and pools that block I/O at the end of the logs."""

from collections.abc import Iterator, Mapping, Sequence

from pveforensics.advice.needs import Need
from pveforensics.advice.placeholders import RepairFacts
from pveforensics.advice.states.context import StateContext
from pveforensics.history.storage.ceph_absences import daemon_of_unit, find_crashed_daemons, find_down_daemons
from pveforensics.history.storage.ceph_settings import find_low_full_ratio
from pveforensics.incidents.failures import is_failed_start
from pveforensics.model import Finding, Interval, RepairStage
from pveforensics.model.wording import sort_names

_LACKS_DAEMONS = frozenset({"silent", "inactive", "files", "osd", "manager", "monitor"})


def find_ceph_faults(context: StateContext) -> Iterator[Need]:
    """Yield at most one need for the daemons and one for space, because all nodes report the same Ceph cluster."""
    ongoing = [period for period in context.case.history.intervals if period.end is None]
    findings = tuple(context.open_findings("ceph-unhealthy"))
    problems = [period for period in ongoing if period.state == "unhealthy" and period.is_about("ceph")]
    failed = [period for period in ongoing if period.state == "down" and daemon_of_unit(period.fields.get("unit", ""))]
    yield from _down_daemons(context, findings, problems, failed)
    full = next((problem for problem in problems if problem.fields["how"] == "full"), None)
    if findings and full is not None:
        yield _lack_of_space(context, findings, full)


def _lack_of_space(context: StateContext, findings: tuple[Finding, ...], full: Interval) -> Need:
    status = find_low_full_ratio(context.view)
    facts: RepairFacts = {
        "node": _working_node(context, findings),
        "pool": full.fields["quota_pool"],
        "usage": status.fields["usage"] if status else "",
    }
    return Need(
        "ceph-low-full-ratio" if status else "ceph-without-space", subject="Ceph", facts=facts, findings=findings
    )


def _down_daemons(
    context: StateContext, health: tuple[Finding, ...], problems: Sequence[Interval], failed: Sequence[Interval]
) -> Iterator[Need]:
    findings = (*health, *_findings_of_units(context, failed))
    lacking = [problem for problem in problems if _lacks_daemons(problem)]
    if not findings or not (failed or lacking):
        return
    crashed = {daemon_of_unit(unit.fields["unit"]): unit.node for unit in failed}
    hosts = find_down_daemons(context.view, problems) | crashed
    crashed |= find_crashed_daemons(context.view)
    unavailable = {name for name, node in context.nodes.items() if node.is_unavailable}
    startable = sort_names(daemon for daemon, host in hosts.items() if host and host not in unavailable)
    facts: RepairFacts = {
        "node": _working_node(context, findings),
        "names": [f"{daemon} on {hosts[daemon]}" for daemon in startable],
        "daemons": [_describe_daemon(context, daemon, hosts[daemon], crashed) for daemon in startable],
        "full_hosts": sort_names(_hosts_without_space(context) - unavailable),
        "lost_hosts": sort_names(unavailable.intersection(hosts.values())),
        **_describe_health(lacking),
    }
    answered = (*findings, *_contributing_findings(context, hosts)) if startable else findings
    waiting = _guests_not_started(context, health)
    stage = _stage_of(facts, has_waiting_guests=bool(waiting))
    yield Need("ceph-daemon-down", subject="Ceph", facts=facts, findings=answered, guests=waiting, stage=stage)


def _guests_not_started(context: StateContext, health: Sequence[Finding]) -> list[str]:
    """Return the guests whose disks Ceph delays and whose start has failed. Another start must wait for Ceph."""
    delayed = {guest for finding in health for guest in finding.guests}
    starts = filter(context.gate.is_open, filter(is_failed_start, context.case.findings))
    return sort_names(delayed.intersection(guest for start in starts for guest in start.guests))


def _contributing_findings(context: StateContext, hosts: Mapping[str, str]) -> Iterator[Finding]:
    """Yield a monitor's full disk and the losses of Ceph hosts, so that the repair is as urgent as their incidents."""
    yield from context.open_findings("ceph-monitor-without-space")
    lost = {host for host in hosts.values() if host in context.nodes and context.nodes[host].is_unavailable}
    for finding in context.case.findings:
        if finding.class_ == "node_lost" and lost.intersection(finding.nodes) and context.gate.is_open(finding):
            yield finding


def _stage_of(facts: RepairFacts, *, has_waiting_guests: bool) -> RepairStage:
    """Return the urgency. Starting a monitor restores their quorum sooner than the return of a lost node."""
    if facts["is_silent"] and facts["daemons"]:
        return RepairStage.QUORUM
    return RepairStage.STORAGE if facts["is_blocked"] or has_waiting_guests else RepairStage.REDUNDANCY


def _findings_of_units(context: StateContext, units: Sequence[Interval]) -> list[Finding]:
    subjects = {unit.subject for unit in units}
    named = (finding for finding in context.case.findings if finding.subject in subjects)
    return list(filter(context.gate.is_open, named))


def _hosts_without_space(context: StateContext) -> set[str]:
    return {node for finding in context.open_findings("ceph-monitor-without-space") for node in finding.nodes}


def _lacks_daemons(problem: Interval) -> bool:
    fields = problem.fields
    return fields["how"] in _LACKS_DAEMONS or bool(fields["osds_down"] or fields["mons_down"])


def _describe_health(problems: Sequence[Interval]) -> dict[str, bool]:
    return {
        "is_blocked": any(problem.fields["io"] == "blocked" for problem in problems),
        "is_silent": any(problem.fields["how"] == "silent" for problem in problems),
        "has_noup": any("noup" in problem.fields["flags"].split(",") for problem in problems),
    }


def _describe_daemon(context: StateContext, daemon: str, host: str, crashed: Mapping[str, str]) -> RepairFacts:
    refusals = context.view.events_of(host, "storage.ceph_daemon_refused")
    return {
        "daemon": daemon,
        "unit": f"ceph-{daemon.replace('.', '@')}",
        "host": host,
        "has_failed": daemon in crashed,
        "may_be_refused": any(refusal.program == f"ceph-{daemon.partition('.')[0]}" for refusal in refusals),
        "directory": f"/var/lib/ceph/{daemon.replace('.', '/ceph-', 1)}",
        "is_osd": daemon.startswith("osd."),
        "number": daemon.partition(".")[2],
    }


def _working_node(context: StateContext, findings: Sequence[Finding]) -> str:
    """Return an available node that reported on Ceph, because other nodes may not have it installed."""
    nodes = sort_names(node for finding in findings for node in finding.nodes if node in context.nodes)
    return next((node for node in nodes if not context.nodes[node].is_unavailable), context.any_node)
