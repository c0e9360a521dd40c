import pytest
from lives import spans, view_of_logs, with_boots

from pveforensics.history.cluster import ha_daemons


def closes(*log):
    found = ha_daemons.track(with_boots(view_of_logs({"alpha": [(0, "line"), *log]})))
    return [(start, end, fields["outcome"]) for start, end, fields in spans(found, "node:alpha", "watchdog_expiring")]


@pytest.mark.parametrize(
    ("log", "expected"),
    [
        ([(50, "about"), (54, "averted"), (300, "line")], (50, 54, "averted")),
        ([(50, "about"), (60, "expired"), (61, "left")], (50, 60, "expired")),
        ([(60, "expired"), (62, "not_stopped")], (60, 60, "expired")),
        ([(60, "died")], (60, 60, "expired")),
        ([(50, "about")], (50, None, "unknown")),
        ([(50, "about"), (300, "line")], (50, None, "averted")),
    ],
)
def test_outcome(log, expected):
    assert closes(*log) == [expected]


def test_the_kernel_message_alone_is_not_an_expiry():
    assert closes((50, "mux_term"), (50, "mux_exit"), (52, "not_stopped")) == []


def test_each_approach_to_the_timeout_is_reported_separately():
    found = closes((50, "about"), (54, "averted"), (150, "about"), (152, "averted"), (300, "line"))
    assert found == [(50, 54, "averted"), (150, 152, "averted")]


def test_a_warning_before_a_boot_was_not_averted_by_it():
    assert closes((50, "about"), (130, "kernel"), (400, "line")) == [(50, None, "unknown")]
