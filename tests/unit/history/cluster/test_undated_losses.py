"""What quoted lines without a timestamp prove, and which of them are only noise from a stop or start."""

import pytest
from factory import event, quiet_start, spans, view
from msgspec.structs import replace
from support.bundles.pve import case, findings_of

from pveforensics.history.cluster import undated_losses
from pveforensics.index.timeline_index import index_timeline
from pveforensics.model import Ending


def told(*words, **more):
    return undated_losses.track(view({"gamma": [*((None, each) for each in words)]}, **more))


def test_a_quoted_isolation_gives_the_loss_and_the_peers_but_no_time():
    found = told("down 1 0", "down 2 0", "token", "unheard 1 2", "lost")
    ((start, end, fields),) = spans(found, "node:gamma", "inquorate")
    assert (start, end, fields["opened_by"], fields["closed_by"]) == (None, None, "quote", "")
    ((start, end, fields),) = spans(found, "node:gamma", "network_trouble")
    assert (start, end, fields["peers"], fields["decided"]) == (None, None, "alpha beta", "no")


def test_the_quote_may_contain_the_end_of_the_loss():
    ((_, _, fields),) = spans(told("plost", "pgained"), "node:gamma", "inquorate")
    assert fields["closed_by"] == "gained"
    ((_, _, fields),) = spans(told("plost", "pgained", "plost"), "node:gamma", "inquorate")
    assert fields["closed_by"] == ""


def test_one_lost_peer_is_named_along_with_the_reporting_node():
    found = told("unheard 1")
    assert {(each.subject, each.fields["peers"]) for each in found} == {
        ("node:gamma", "alpha"),
        ("node:alpha", "gamma"),
    }


def test_messages_explained_by_a_stop_or_start_are_not_a_loss():
    assert told("cut", "plost") == ()
    assert told("announced 1", "ring 2.a left 1", "down 1 0") == ()
    assert told("started", "alone 1", "token") == ()
    assert told("retransmit 2") == ()


def test_many_retransmits_are_a_storm():
    ((_, _, fields),) = spans(told("retransmit 3", "retransmit 4"), "node:gamma", "network_trouble")
    assert (fields["shape"], fields["retransmits"]) == ("storm", "7")


def test_a_dated_log_of_the_node_decides_alone():
    assert undated_losses.track(view({"gamma": [*quiet_start(3), (None, "lost"), (None, "token")]})) == ()


def named(*words, gap=1.0):
    """A view of gamma's log in which id 1 leaves and pacemaker then says the words, a gap apart."""
    made = view({"gamma": [(10, "members 1 2 3"), (20, "ring 2.a left 1")]}, named=False, conf=False)
    peers = [
        replace(
            event("gamma", 20 + gap, "lost", 9 + k),
            kind="pacemaker_peer_state",
            program="pacemakerd",
            fields={"node": n, "state": s},
        )
        for k, (n, s) in enumerate(words)
    ]
    return index_timeline(replace(made.timeline, events=(*made.timeline.events, *peers)), made.naming)


def test_pacemaker_names_the_id_that_corosync_lost():
    assert named(("db1.example.com", "lost"), ("db1", "lost")).resolve(1) == "db1"
    assert named(("db1", "member")).resolve(1) == "node1"
    assert named(("db1", "lost"), ("db2", "lost")).resolve(1) == "node1"
    assert named(("db1", "lost"), gap=30).resolve(1) == "node1"


def test_a_quote_adds_no_window_to_one_that_dated_lines_open():
    seen = view({"gamma": [(None, "lost"), (0, "clinfo")]})
    assert not [each for each in undated_losses.track(seen) if each.state == "inquorate"]


@pytest.mark.parametrize(("more", "found"), [(0, 1), (300, 0)])
def test_one_lost_link_is_news_in_a_few_picked_lines_but_not_in_the_whole_buffer_of_a_kernel(more, found):
    lines = [
        "[2000000.1] e1000e 0000:00:1f.6 eno1: NIC Link is Down",
        "[2000003.1] e1000e 0000:00:1f.6 eno1: NIC Link is Up 1000 Mbps",
    ]
    lines += [f"[{2000100 + number}.1] device tap101i0 entered promiscuous mode" for number in range(more)]
    told = case({"alpha/dmesg.txt": "\n".join(lines)}).findings
    assert len([each for each in told if each.rule == "nic-trouble"]) == found


PEER_LOST = (
    "[KNET  ] link: host: 2 link: 0 is down\n"
    "[TOTEM ] A new membership (1.a) was formed. Members left: 2\n"
    "[TOTEM ] Failed to receive the leave message. failed: 2\n"
)


@pytest.mark.parametrize(("joined", "ending"), [("2", Ending.RECOVERY), ("3", Ending.OPEN)])
def test_undated_lines_show_that_the_lost_peer_rejoined(joined, ending):
    lines = f"{PEER_LOST}[TOTEM ] A new membership (1.e) was formed. Members joined: {joined}\n"
    assert {each.ending for each in findings_of("one-end-unknown", {"alpha/corosync.txt": lines})} == {ending}
