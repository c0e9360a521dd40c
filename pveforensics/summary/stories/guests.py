"""The part of every narrative that says why guests did not come back."""

from collections.abc import Collection, Iterator, Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Evidence, ImpactRow, join_names
from pveforensics.model.wording import guest_label, list_guests, sort_names
from pveforensics.summary.impact import REASONS_TO_STAY_DOWN
from pveforensics.summary.stories import kinds
from pveforensics.summary.stories.statements import Statement

_MOST_NAMES = 3
_MOST_IDS = 8

_STAYS_DOWN = {
    reason: (f"{{}} stayed down because {singular}.", f"{{}} stayed down because {plural}.")
    for reason, (singular, plural) in REASONS_TO_STAY_DOWN.items()
}
_NEEDS_MANUAL_START = (
    "{} is not set to start at boot, so it will need a manual start.",
    "{} are not set to start at boot, so they will need a manual start.",
)
_AWAITS_QUORUM = (
    "{} has not been started since the boot, because guests do not start without quorum.",
    "{} have not been started since the boot, because guests do not start without quorum.",
)
_STAYS_DOWN_WITHOUT_HA = {
    "no_onboot": (
        "{} is neither managed by HA nor set to start at boot.",
        "{} are neither managed by HA nor set to start at boot.",
    ),
    "start_at_boot_failed": (
        "HA does not manage {}, and its start at boot failed.",
        "HA does not manage {}, and their start at boot failed.",
    ),
    "node_down": (
        "HA does not manage {}, so no other node started it.",
        "HA does not manage {}, so no other node started them.",
    ),
}

_Rows = Sequence[ImpactRow]


def label_guests(names: Mapping[str, str]) -> str:
    """Return `VM 100 (dc01) and VM 101` for the names of a few guests by ID, or `12 guests`."""
    if len(names) > _MOST_NAMES:
        return list_guests(names, _MOST_IDS)
    return join_names([guest_label(guest, names[guest]) for guest in sort_names(names)])


def tell_still_down(
    incident: AssessedIncident, managed: Collection[str], described: Collection[str]
) -> Iterator[Statement]:
    """Yield why guests were not restarted, unless they have been `described`. `managed` has the HA resources."""
    known = [row for row in incident.impact if row.has_known_effect]
    down = [row for row in known if row.effect == "down" and row.ongoing and not row.presumed]
    waiting = {stop.guest for stop in incident.guests if stop.awaits_quorum}
    is_quorum_news = incident.view.head.class_ != "quorum_loss"
    is_down_anyway = _has_no_guest_started(known)

    def choose_wording(row: ImpactRow) -> tuple[str, str] | None:
        if row.guest in waiting and is_quorum_news and not row.stays_down:
            return _AWAITS_QUORUM
        # Without any HA resource, HA is not worth mentioning.
        if not managed or row.guest in managed:
            needs_start = row.stays_down == "no_onboot" and is_down_anyway
            return _NEEDS_MANUAL_START if needs_start else _STAYS_DOWN.get(row.stays_down)
        return _STAYS_DOWN_WITHOUT_HA.get(row.stays_down)

    for wording, rows in group_by_key((choose_wording(row), row) for row in down if row.guest not in described).items():
        if wording is not None:
            singular, plural = wording
            text = (singular if len(rows) == 1 else plural).format(_label(rows))
            yield Statement(kinds.STAYED_DOWN, text, _last_lines(rows), _label(rows))


def _has_no_guest_started(rows: _Rows) -> bool:
    """Return whether even the guests that should have started by themselves are all still down."""
    due_to_start = [row for row in rows if row.effect == "down" and row.stays_down != "no_onboot"]
    return bool(due_to_start) and all(row.ongoing for row in due_to_start)


def _label(rows: _Rows) -> str:
    return label_guests({row.guest: row.name for row in rows})


def _last_lines(rows: _Rows) -> list[Evidence]:
    return [line for row in reversed(rows) for line in reversed(row.evidence)]
