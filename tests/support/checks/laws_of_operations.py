"""What the readers of one operation must agree on."""

from pveforensics.common.grouping import group_by_key
from pveforensics.model.actions import Verb
from pveforensics.timebase import SECOND

_STOPPING_VERBS = (
    *(Verb.STOP, Verb.SHUT_DOWN, Verb.REBOOT, Verb.HIBERNATE),
    *(Verb.ROLL_BACK, Verb.MIGRATE, Verb.BACK_UP, Verb.DISABLE),
)


def a_downtime_and_its_step_have_the_same_requester(case):
    """The step is found by its time, so that the check does not rely on the record that both are made from."""
    done = (step for step in case.history.actions if step.verb in _STOPPING_VERBS and step.has_succeeded)
    steps = group_by_key((step.guest, step) for step in done if step.actor and not step.login)
    for down in case.guest_outages:
        is_requested = down.interval.fields.get("request") in ("stop", "reboot", "migration", "backup")
        if not is_requested or down.interval.start is None:
            continue
        stopped_us = down.interval.start.us
        requesters = {step.actor for step in steps[down.guest] if step.at.us <= stopped_us <= step.last_us + SECOND}
        if requesters and down.actor not in requesters:
            yield f"{down.guest} at {down.interval.start.iso()}: the row has {down.actor}, the step {sorted(requesters)}"
