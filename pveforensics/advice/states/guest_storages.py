"""Lets the start of a guest wait for a storage that fails and has no repair which would verify it."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.advice.needs import Need
from pveforensics.advice.states.context import StateContext
from pveforensics.advice.states.guests_down import GUEST_DOWN
from pveforensics.model import Course, Criticality, Finding
from pveforensics.model.outages import Aspect
from pveforensics.setup.parts import Storage

_FAILED_STARTS = ("guest-start-error", "guest-start-unexplained")


def add_storage_checks(needs: Sequence[Need], repairs: Sequence[Need], context: StateContext) -> Iterator[Need]:
    """Yield the needs. The first that leads to the start of a guest learns the kinds of its `failing_storages`."""
    failures = _unrepaired_failures(repairs, context)
    with_failed_start = {repair.subject for repair in repairs if repair.procedure in _FAILED_STARTS}
    for need in needs:
        is_plain_start = need.procedure == GUEST_DOWN and need.subject not in with_failed_start
        if is_plain_start or need.procedure in _FAILED_STARTS:
            kinds = {_kind_of(each, need, context) for each in failures if _may_concern(each, need, context)}
            yield replace(need, facts={**need.facts, "failing_storages": sorted(kinds)})
        else:
            yield need


def _unrepaired_failures(repairs: Sequence[Need], context: StateContext) -> list[Finding]:
    answered = {finding.id for repair in repairs for finding in repair.findings}
    unrepaired = (finding for finding in context.case.findings if finding.id not in answered)
    return [finding for finding in unrepaired if _can_block_disks(finding) and context.gate.is_open(finding)]


def _can_block_disks(finding: Finding) -> bool:
    is_serious = finding.criticality.rank >= Criticality.MEDIUM.rank
    return finding.class_ == "storage_failure" and finding.course is not Course.EVENT and is_serious


def _may_concern(failure: Finding, need: Need, context: StateContext) -> bool:
    """Return whether a guest uses the storage. Without its configuration, any storage of its node may have its disks."""
    if need.subject in failure.guests:
        return True
    if need.facts["node"] not in failure.nodes:
        return False
    guest = context.configuration.guests.get(need.subject)
    if guest is None or not set(guest.storages).isdisjoint(failure.storages):
        return True
    # The errors of a Ceph client name no storage.
    is_of_ceph = failure.is_about("ceph") or failure.subject_name in ("ceph", "rbd")
    return is_of_ceph and bool(_ceph_storages(need, context))


def _ceph_storages(need: Need, context: StateContext) -> list[Storage]:
    guest = context.configuration.guests.get(need.subject)
    defined = context.configuration.storages or {}
    used = filter(None, map(defined.get, guest.storages if guest else ()))
    return [storage for storage in used if storage.type in ("rbd", "cephfs")]


def _kind_of(failure: Finding, need: Need, context: StateContext) -> str:
    if failure.is_about("ceph"):
        # An external cluster has a configuration and a key of its own, which `ceph -s` does not read.
        is_external = any("monhost" in storage.options for storage in _ceph_storages(need, context))
        return "other" if is_external else "ceph"
    return "zfs" if any(thing.startswith(f"{Aspect.POOL}:") for thing in failure.needs_working) else "other"
