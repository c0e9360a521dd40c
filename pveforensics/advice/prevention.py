"""Chooses the prevention for the top of the report: a measure that would have spared the guests of its outage."""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.advice.alerting import ALERTS
from pveforensics.advice.measures import advise_on_cause, advise_on_wait
from pveforensics.advice.recording import is_recorder_step, without_lone_recorder
from pveforensics.incidents.causes.certainty import claimed_causes
from pveforensics.incidents.failures import is_failed_start
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import LIKELY, AdvisedStep, Finding, Purpose, Remedy
from pveforensics.model.actions import Verb
from pveforensics.model.advice import DoneMeasure
from pveforensics.model.wording import list_nodes

SECOND_LINK = "redundant link"
BONDED_UPLINK = "bonded uplink"
_NODE_FAULTS = frozenset({"unclean_boot", "kernel_crash"})
_LOSING_DATA = ("ran-on-old-replica", "newer-data-was-overwritten")
_REFUSING_A_FAILOVER = ("device-in-the-way", "local-file-in-the-way", "started-without-its-disk")


def choose_prevention(
    steps: Sequence[AdvisedStep], lead: AssessedIncident | None, done: Sequence[DoneMeasure] = ()
) -> tuple[AdvisedStep, ...]:
    """Return the ordered steps with only a prevention of the leading outage at the top of the report.

    The other measures remain in the complete list.
    """
    if lead is None:
        return tuple(steps)
    of_cause, against_wait = advise_on_cause(lead), advise_on_wait(lead)
    of_rules = _without_texts_of([*of_cause, *against_wait], steps)
    steps = without_lone_recorder([*of_cause, *against_wait, *of_rules], lead)
    alerts = [step for step in steps if step.remedy.goal == ALERTS]
    if not lead.is_outage:
        return _show_only(steps, [*of_cause, *alerts]) if of_cause else tuple(steps)
    if _needs_bond(lead, done):
        bond, steps = _bond_uplink(steps, lead)
        return _show_only(steps, [bond, *alerts])
    others = [step for step in of_rules if step not in alerts and not is_recorder_step(step)]
    return _show_only(steps, [*(_choose_for_outage(of_cause, others, lead) or against_wait), *alerts])


def _without_texts_of(measures: Sequence[AdvisedStep], steps: Sequence[AdvisedStep]) -> list[AdvisedStep]:
    """Return the steps without the copies of these measures that a stored report has."""
    texts = {measure.remedy.text for measure in measures}
    return [step for step in steps if step.remedy.text not in texts]


def _choose_for_outage(
    of_cause: Sequence[AdvisedStep], of_rules: Sequence[AdvisedStep], lead: AssessedIncident
) -> list[AdvisedStep]:
    """Return the measures against the cause and against what prolonged the outage, or else against lost data."""
    measures = _choose_measures(of_rules, lead)
    if of_cause:
        measures = [*of_cause, *(step for step in measures if _is_against_start_delay(step, lead))]
    measures += _measures_for_failed_starts(of_rules, lead)
    return measures or _measures_for_lost_data(of_rules, lead)


def _is_against_start_delay(step: AdvisedStep, lead: AssessedIncident) -> bool:
    """Return whether a measure removes a risk that let the outage last, such as two nodes without a QDevice."""
    return bool(lead.start_delays) and any(risk.id in step.findings for risk in lead.risks)


def _choose_measures(steps: Sequence[AdvisedStep], lead: AssessedIncident) -> list[AdvisedStep]:
    contributors = {finding.id for finding in (*lead.faults, *filter(lead.has_contributed, lead.risks))}
    has_failed_path = _has_failed_path(lead)

    def would_have_helped(step: AdvisedStep) -> bool:
        if step.remedy.goal == SECOND_LINK and not has_failed_path:
            return False
        return not contributors.isdisjoint(step.findings)

    measures = [step for step in steps if step.purpose == Purpose.PREVENT and would_have_helped(step)]
    chosen = [step for step in measures if step.immediate]
    standalone = [step for step in measures if step.remedy.step == "later" and not step.remedy.follows_check]
    return chosen or standalone[:1]


def _measures_for_failed_starts(steps: Sequence[AdvisedStep], lead: AssessedIncident) -> list[AdvisedStep]:
    """Return the first measure against what kept HA from starting a guest on another node, unless a repair has it."""
    failed = {guest for finding in filter(is_failed_start, lead.view.findings) for guest in finding.guests}
    mismatches = (finding for finding in lead.view.findings if finding.rule in _REFUSING_A_FAILOVER)
    obstacles = {mismatch.id for mismatch in mismatches if not failed.isdisjoint(mismatch.guests)}
    obstacles -= {key for step in steps if step.repair for key in step.findings}
    return [step for step in steps if step.remedy.step == "later" and not obstacles.isdisjoint(step.findings)][:1]


def _measures_for_lost_data(steps: Sequence[AdvisedStep], lead: AssessedIncident) -> list[AdvisedStep]:
    """Return the first measure against the loss of data in a failover. It helps whatever took the node down."""
    losses = {finding.id for finding in lead.view.findings if finding.rule in _LOSING_DATA}
    return [step for step in steps if step.remedy.step == "later" and not losses.isdisjoint(step.findings)][:1]


def _needs_bond(lead: AssessedIncident, done: Sequence[DoneMeasure]) -> bool:
    is_bonded = any((measure.incident, measure.goal) == (lead.id, BONDED_UPLINK) for measure in done)
    return bool(lead.lost_uplinks) and not is_bonded


def _has_failed_path(lead: AssessedIncident) -> bool:
    """Return whether the network failed. A crash, a loss of power or a firewall rule takes a node off every link."""
    if lead.trigger and lead.trigger.action.verb is Verb.BLOCK:
        return False
    return lead.cause.finding.class_ not in _NODE_FAULTS and any(map(_blames_network, lead.view.findings))


def _blames_network(finding: Finding) -> bool:
    if finding.class_ == "network_failure":
        return not claimed_causes(finding)
    return any(cause.cause == "network" and cause.confidence >= LIKELY for cause in finding.causes)


def _bond_uplink(steps: Sequence[AdvisedStep], lead: AssessedIncident) -> tuple[AdvisedStep, list[AdvisedStep]]:
    """Return the step that bonds the failed NIC, and all steps with it.

    It includes the second corosync link. With that link alone, the guests would stay unreachable and not fail over.
    """
    first = lead.lost_uplinks[0]
    nodes = list_nodes([uplink.node for uplink in lead.lost_uplinks if uplink.nic == first.nic])
    second_nic = "a second NIC" if len(lead.lost_uplinks) == 1 else "a NIC on another switch"
    text = f"Bond {first.nic} on {nodes} with {second_nic}, because it is {first.description}"
    text_with_link = f"{text}. Then add a redundant corosync link on a separate NIC and switch"
    if stored := next((step for step in steps if step.remedy.text in (text, text_with_link)), None):
        return stored, list(steps)
    link_steps = [step for step in steps if step.remedy.goal == SECOND_LINK]
    needing_link = (key for step in link_steps for key in step.findings)
    findings = tuple(dict.fromkeys((lead.cause.finding.id, *needing_link)))
    remedy = replace(link_steps[0].remedy, text=text_with_link, goal="") if link_steps else Remedy(text, "later")
    bond = AdvisedStep(remedy, "again", findings, purpose=Purpose.PREVENT)
    return bond, [*(step for step in steps if step.remedy.goal != SECOND_LINK), bond]


def _show_only(steps: Sequence[AdvisedStep], chosen: Sequence[AdvisedStep]) -> tuple[AdvisedStep, ...]:
    """Return the steps with `chosen` as the prevention at the top of the report, whose steps come first."""
    marked = (replace(step, immediate=step in chosen) if step.purpose == Purpose.PREVENT else step for step in steps)
    return tuple(sorted(marked, key=lambda step: (not step.immediate, step.purpose == Purpose.PREVENT)))
