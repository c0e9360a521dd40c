"""Finds the nodes on which Proxmox VE services are stopped, failed or hung. Each gets one repair for all units."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import filterfalse

from pveforensics.advice.needs import Need
from pveforensics.advice.placeholders import RepairFacts
from pveforensics.advice.states.context import PMXCFS_DOWN, PMXCFS_HUNG, StateContext
from pveforensics.advice.states.file_systems import find_read_only_file_systems
from pveforensics.advice.states.pmxcfs import pmxcfs_facts
from pveforensics.common.grouping import group_by_key
from pveforensics.findings.matched_facts import matches_of
from pveforensics.model import Finding, GuestState, Remedy, RepairStage
from pveforensics.setup.dependencies.units import listed_service
from pveforensics.setup.service_table import (
    AUTOSTART,
    PMXCFS,
    PROXMOX_UNITS,
    ServiceRole,
    in_start_order,
    unit_of,
    units_with,
)

_LRM = "pve-ha-lrm"
_HA_UNITS = frozenset(units_with(ServiceRole.HA))

_RULES_OF_ANY_UNIT = ("daemon-crashed", "daemon-start-limit", "inactive-daemon", "unit-in-bad-state")
_UNIT_OF_RULE = dict.fromkeys((*PMXCFS_DOWN, *PMXCFS_HUNG), PMXCFS) | {"lrm-dead": _LRM}
_END_WITH_PMXCFS = ("proxy-without-certificate", "pvestatd-degraded", "scheduled-jobs-skipped")

_FindingsByUnit = Mapping[str, Sequence[Finding]]


def find_failed_services(context: StateContext) -> Iterator[Need]:
    """Yield a need for each running node with services that may still be out of order."""
    by_node = group_by_key((node, failure) for failure in _failures_of_units(context) for node in failure.nodes)
    without_watchdog = {node for each in context.open_findings("watchdog-not-available") for node in each.nodes}
    # The repair of such a file system reboots the node. Until then, a pmxcfs that was stopped cannot start again.
    read_only = {need.facts["node"] for need in find_read_only_file_systems(context) if need.facts.get("is_system")}
    for node, of_node in by_node.items():
        # HA cannot start without the device. The remedies of that finding free it first, and then start these units.
        waits_for_watchdog = node in without_watchdog and _HA_UNITS.issuperset(map(_unit_of_finding, of_node))
        if waits_for_watchdog or node in read_only or context.is_off(node):
            continue
        failures = dict(group_by_key((_unit_of_finding(each), each) for each in of_node))
        facts = _unit_facts(context, node, failures)
        if PMXCFS in failures:
            yield _pmxcfs_need(context, node, of_node, facts)
        else:
            yield Need("services-down", subject=node, facts=facts, findings=tuple(of_node), nodes=(node,))


def _failures_of_units(context: StateContext) -> Iterator[Finding]:
    """Yield the open findings about a Proxmox VE service that needs a restart of its own."""
    yield from filter(_was_only_stopped, context.open_findings("services-blocked"))
    for finding in _without_blocked_units(context, context.open_findings(*_RULES_OF_ANY_UNIT, *_UNIT_OF_RULE)):
        if _unit_of_finding(finding) in PROXMOX_UNITS and not _is_lrm_waiting_for_quorum(context, finding):
            yield finding


def _was_only_stopped(finding: Finding) -> bool:
    """Return whether a daemon needs nothing but its start, which can wait for the repair of quorum and storages."""
    is_listed_as_stopped = any(part.fields["problem"] == "stopped" for part in matches_of([finding], "part"))
    return is_listed_as_stopped or finding.rule == "inactive-daemon"


def _without_blocked_units(context: StateContext, findings: Sequence[Finding]) -> Iterator[Finding]:
    """Yield the findings whose units are neither queued nor started by the repair of something that they need."""
    parts = matches_of(list(filterfalse(_was_only_stopped, context.open_findings("services-blocked"))), "part")
    blocked = {(part.node, unit) for part in parts for unit in part.fields["units"].split()}
    for finding in findings:
        unit = _unit_of_finding(finding)
        if not any(
            (node, unit) in blocked or listed_service(context.view, node, unit).is_waiting for node in finding.nodes
        ):
            yield finding


def _is_lrm_waiting_for_quorum(context: StateContext, finding: Finding) -> bool:
    """Return whether the status of an LRM is outdated because its node cannot write to /etc/pve."""
    if finding.rule != "lrm-dead":
        return False
    is_running = all(listed_service(context.view, node, _LRM).active == "active" for node in finding.nodes)
    return is_running and all(node in context.without_quorum for node in finding.nodes)


def find_suspended_daemons(context: StateContext) -> Iterator[Need]:
    """Yield a need for each node with daemons that a signal has stopped."""
    findings = context.open_findings("daemon-suspended")
    for node, of_node in group_by_key((node, each) for each in findings for node in each.nodes).items():
        units = in_start_order(hang.fields["unit"] for hang in matches_of(of_node, "hang") if hang.node == node)
        yield Need("resume-daemons", subject=node, facts={"node": node, "units": units}, findings=of_node)


def _unit_of_finding(finding: Finding) -> str:
    return _UNIT_OF_RULE.get(finding.rule) or unit_of(finding.subject.removeprefix("service:").partition("@")[0])


def _pmxcfs_need(context: StateContext, node: str, findings: Sequence[Finding], unit_facts: RepairFacts) -> Need:
    own = [finding for finding in findings if _unit_of_finding(finding) == PMXCFS]
    rules = {finding.rule for finding in own}
    hangs = context.index.intervals(f"service:{PMXCFS}@{node}", "hung")
    facts = {
        **unit_facts,
        **pmxcfs_facts(context, node, own),
        "was_stopped": "pmxcfs-stopped" in rules,
        "is_suspended": any(hang.fields.get("sign") == "stopped" for hang in hangs),
        "is_clustered": len(context.nodes) > 1 or len(context.view.cluster.members) > 1,
        "is_listed": listed_service(context.view, node, PMXCFS).is_down,
    }
    symptoms = (finding for finding in context.open_findings(*_END_WITH_PMXCFS) if node in finding.nodes)
    return Need(
        "pmxcfs-hung" if rules.issubset(PMXCFS_HUNG) else "pmxcfs-down",
        subject=node,
        facts=facts,
        findings=(*findings, *symptoms),
        nodes=(node,),
        # Most repairs need /etc/pve, but a full disk has to be repaired before it.
        stage=RepairStage.SERVICES if facts["obstacle"] == "space" else None,
    )


def _unit_facts(context: StateContext, node: str, failures: _FindingsByUnit) -> RepairFacts:
    """Return the facts for the procedure `start-units`."""
    listed = {unit: listed_service(context.view, node, unit).active for unit in units_with(ServiceRole.DAEMON)}
    units = {*failures, *(unit for unit, state in listed.items() if state == "failed")}
    silences = matches_of(failures.get(_LRM, ()), "dead")
    startup = silences[-1].fields.get("startup", "") if silences else ""
    lrm = "" if startup else _lrm_doubt(failures.get(_LRM, ()), listed[_LRM])
    if lrm == "hung":
        units.remove(_LRM)
    rules = {finding.rule for findings in failures.values() for finding in findings}
    stopped = {unit for unit, findings in failures.items() if any(map(_was_only_stopped, findings))}
    corrections = _corrections(failures)
    return {
        "node": node,
        "were_stopped": bool(stopped),
        "was_ha_turned_off": bool(startup or stopped & _HA_UNITS),
        "needs_only_ha": bool(units) and units <= _HA_UNITS,
        "has_failed_start": bool(corrections) or "daemon-start-limit" in rules,
        "units": in_start_order(units - {PMXCFS, AUTOSTART}),
        "corrections": corrections,
        "lacks_watchdog_mux": "watchdog-mux" in units,
        "lrm": lrm,
        "ha_startup": startup,
        "has_no_ha": context.configuration.resources == (),
        "autostart_unit": AUTOSTART if AUTOSTART in units else "",
        "are_guests_known": _has_guests_down(context, node),
    }


def _corrections(failures: _FindingsByUnit) -> list[str]:
    """Return the remedies for the errors that the units stated, such as a port in use. They precede the start."""
    if PMXCFS in failures:
        return []  # The other units only report that pmxcfs is missing.
    remedies = (remedy for findings in failures.values() for finding in findings for remedy in finding.remedies)
    return [_describe_correction(remedy) for remedy in remedies if remedy.step == "press"]


def _describe_correction(remedy: Remedy) -> str:
    action = f"{remedy.text} (`{remedy.command}`)" if remedy.command else remedy.text
    return f"{action}. {remedy.caution}".rstrip(". ")


def _has_guests_down(context: StateContext, node: str) -> bool:
    return any(guest.node == node and guest.state is GuestState.DOWN for guest in context.case.at_end.guests)


def _lrm_doubt(findings: Sequence[Finding], listed_state: str) -> str:
    """Return `hung` or `unknown` for an LRM with an outdated status, unless it is known to have exited."""
    if {finding.rule for finding in findings} != {"lrm-dead"} or listed_state in ("failed", "inactive"):
        return ""
    return "hung" if listed_state else "unknown"
