"""The index returns the dumps of a kind or a node in the order of the timeline."""

from pveforensics.index.timeline_index import index_timeline
from pveforensics.model import Snapshot, Timeline
from pveforensics.sources.readings import NodeNames

DUMPS = tuple(
    Snapshot(kind=kind, node=node, at=None, fields={"position": str(position)})
    for position, (kind, node) in enumerate([("lvs", "alpha"), ("df", "beta"), ("df", "alpha"), ("lvs", "alpha")])
)
VIEW = index_timeline(Timeline((), snapshots=DUMPS), NodeNames(("alpha", "beta"), frozenset(), {}))


def test_dumps_of_several_kinds_keep_their_order_and_appear_once():
    assert tuple(VIEW.dumps("df", "lvs", "df", "lspci")) == DUMPS


def test_dumps_of_a_node_are_selected_by_kind():
    assert VIEW.snapshots_of("alpha", "lvs") == (DUMPS[0], DUMPS[3])
    assert VIEW.snapshots_of("alpha") == (DUMPS[0], *DUMPS[2:])
    assert VIEW.snapshots_of("gamma") == ()
