"""Many incidents as a few kinds: equal ones share a row, with how often and when."""

from collections.abc import Sequence

from pveforensics.report.answers.headline import name_list, plain_guests
from pveforensics.report.answers.importance import IncidentView

MOST_KINDS = 8
FROM = 4  # so many incidents are told by kind; fewer are told one by one


class IncidentKind:
    """Incidents of one rule: what, when, when last, and where. `leads` if the one that the page tells is among them."""

    def __init__(self, views: Sequence[IncidentView], lead: IncidentView | None) -> None:
        self.views, self.leads = views, lead in views
        self.last = max((view.start for view in views if view.start is not None), default=None)
        head = (lead if lead and self.leads else views[-1]).head
        nodes = tuple(dict.fromkeys(node for view in views for node in view.head.nodes))
        says, subjects = head.headline.says, {view.head.headline.subject for view in views}
        if not says or (head.headline.subject and len(nodes) + len(subjects) != 2):
            self.what = head.claim
        elif len(nodes) == 1:
            self.what = plain_guests(f"{head.headline.subject or nodes[0]} {says}")
        else:
            self.what = f"{len(nodes) or 'Some'} nodes {head.headline.many or says}"
        where = name_list(nodes) if len(nodes) <= 4 else f"{len(nodes)} different nodes"
        self.common = "this one" if self.leads and len(views) == 1 else where


def group_by_kind(views: Sequence[IncidentView], lead: IncidentView | None) -> tuple[tuple[IncidentKind, ...], int]:
    """The kinds, the heaviest first, and how many incidents are of others."""
    if len(views) < FROM:
        return (), 0
    groups: dict[str, list[IncidentView]] = {}
    again = lead is not None and sum(view.key == lead.key for view in views) > 1
    for view in views:
        own = again and lead is not None and view.key == lead.key  # what came back on one node is a story by itself
        groups.setdefault(f"{view.head.rule or view.head.id}{' again' if own else ''}", []).append(view)
    ranked = sorted(
        groups.values(), key=lambda group: (lead in group, max(view.weight for view in group), len(group)), reverse=True
    )
    kinds = tuple(IncidentKind(group, lead) for group in ranked[:MOST_KINDS])
    return kinds, sum(map(len, ranked[MOST_KINDS:]))
