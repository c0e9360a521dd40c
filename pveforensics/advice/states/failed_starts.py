"""Finds the failed starts that neither an unmet requirement nor another failure explains."""

from collections.abc import Iterator

from pveforensics.advice.needs import Need
from pveforensics.advice.placeholders import RepairFacts
from pveforensics.advice.states.context import StateContext
from pveforensics.advice.states.guests_down import awaits_backup
from pveforensics.advice.states.storage_facts import open_faults
from pveforensics.incidents.failures import is_current_failed_start, quoted_reason
from pveforensics.model import Finding
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.timebase import FOREVER_US

_START_HOOKS = ("hookscript", "lxc.hook.pre-start", "lxc.hook.pre-mount", "lxc.hook.mount", "lxc.hook.autodev")


def find_failed_starts(context: StateContext) -> Iterator[Need]:
    """Yield the need to fix a known error, or else to repeat the start so that it shows its error."""
    for failure in context.open_findings("guest-start-failed"):
        incident = context.incident_of(failure)
        if incident is None or incident.view.causes_of.get(failure.id) or _needs_only_storage(context, failure):
            continue
        for guest in failure.guests:
            unstarted = context.index.record_of(guest).unstarted
            if unstarted is None or not is_current_failed_start(failure, unstarted):
                continue
            facts = {**context.guest_facts(guest), **_suspects(context, guest), "node": unstarted.node}
            if not facts["is_ha"] and not unstarted.fields["cleared"] and not awaits_backup(context, guest):
                yield _need(failure, guest, facts)


def _needs_only_storage(context: StateContext, failure: Finding) -> bool:
    """Return whether a start failed for lack of a storage that is still offline, and has its own repair."""
    reason = failure.facts[-1].first.fields.get("reason", "") if failure.facts else ""
    faults = open_faults(context, "storage-offline", "nas-not-responding", "storage-refuses-login")
    outages = [outage for outage, _ in faults if outage.node in failure.nodes]
    unreachable = (f"storage '{name}' is not online" for outage in outages for name in outage.fields["ids"].split())
    refusals = (outage.fields.get("error") for outage in outages if outage.fields.get("refused") == "yes")
    errors = (*unreachable, *refusals, *(outage.fields.get("mount_error") for outage in outages))
    return any(error and error in reason for error in errors)


def _suspects(context: StateContext, sid: str) -> RepairFacts:
    """Return what can refuse a start without an error in the journal: scripts, bind mounts and untried options."""
    guest = context.configuration.guests.get(sid)
    keys = {*guest.options, *(entry.key for entry in guest.lxc_entries)} if guest else set()
    started_us = max(context.case.history.guest_starts_us.get(sid, ()), default=0)
    untried = context.index.actions.on_resource(Resource(ResourceKind.GUEST, sid), started_us, FOREVER_US)
    return {
        "hooks": sorted(keys.intersection(_START_HOOKS)),
        "bind_sources": [disk.volume for disk in guest.disks if disk.kind == "bind"] if guest else [],
        "edited_options": sorted({option for edit in untried for option in edit.options}),
    }


def _need(failure: Finding, guest: str, facts: RepairFacts) -> Need:
    fixes = fix_records(failure)
    # LXC shows what a hook printed only with debug output.
    is_in_hook = any("hook" in line.text for line in failure.evidence)
    if not fixes and not is_in_hook and (failure.headline.because or quoted_reason(failure)):
        # Another start would only print the error that the report quotes.
        hint = "" if facts["is_vm"] else "If it does not name the reason, add `--debug` to the next start."
        fixes = [{"fix": "Correct what the error of the failed start names", "look": "", "warning": hint}]
    if not fixes:
        return Need("guest-start-unexplained", guest, facts, (failure,), guests=(guest,), settles=(guest,))
    return Need("guest-start-error", guest, {**facts, "fixes": fixes}, (failure,), guests=(guest,))


def fix_records(failure: Finding) -> list[dict[str, str]]:
    """Return the fixes that a finding has for its error, as the facts of one step each."""
    return [
        {"fix": remedy.text, "look": remedy.command, "warning": remedy.caution}
        for remedy in failure.remedies
        if remedy.step == "press"
    ]
