"""Advice that Proxmox VE accepts, and that changes the setting which is at fault."""

import pytest
from pve import case, corosync

STOP_FAILED = """\
Mar 14 02:14:00 alpha pve-ha-crm[2061]: service 'ct:300': state changed from 'started' to 'request_stop'
Mar 14 02:15:20 alpha pve-ha-crm[2061]: service 'ct:300': state changed from 'request_stop' to 'error'
Mar 14 02:15:26 alpha pve-ha-lrm[4490]: service ct:300 is in an error state and needs manual intervention.
"""


def findings_of(rule, files):
    return [each for each in case(files).findings if each.rule == rule]


def cluster(size, *settings):
    text = corosync(tuple(f"n{number}" for number in range(size)))
    return {"n0/etc/pve/corosync.conf": text.replace("totem {", "\n  ".join(("totem {", *settings)))}


@pytest.mark.parametrize(
    ("size", "settings", "seconds", "advised"),
    [
        (32, (), 50, ["`token_coefficient: 125`"]),
        (3, ("token: 25000",), 56, ["`token`"]),
        (30, ("token: 5000",), 51, ["`token`", "`token_coefficient: 125`"]),
        (3, ("consensus: 55000",), 59, ["`consensus`"]),
        (3, ("token: 30000", "consensus: 36000"), 67, ["`token`", "`consensus`"]),
    ],
)
def test_only_the_timeouts_that_are_too_high_are_to_be_lowered(size, settings, seconds, advised):
    (finding,) = findings_of("token-near-fence-time", cluster(size, *settings))
    steps = " ".join(each.text for each in finding.remedies if each.step == "later")
    assert f"about {seconds} s" in finding.summary
    assert [each for each in ("`token`", "`token_coefficient: 125`", "`consensus`") if each in steps] == advised


def test_a_short_consensus_keeps_a_long_token_below_the_limit():
    assert findings_of("token-near-fence-time", cluster(3, "token: 21000", "consensus: 10000")) == []


def test_a_running_guest_leaves_the_error_state_by_its_removal_from_ha():
    (finding,) = findings_of("service-in-error", {"alpha/syslog": STOP_FAILED})
    steps = {each.command: each for each in finding.remedies if each.step == "press"}
    assert set(steps) == {"ha-manager remove ct:300", "ha-manager set ct:300 --state disabled"}
    assert "--purge 0" in steps["ha-manager remove ct:300"].caution


def test_a_guest_whose_stop_failed_is_not_down():
    intervals = case({"alpha/syslog": STOP_FAILED}, rules=False).history.intervals
    assert [each for each in intervals if (each.subject, each.state) == ("guest:ct:300", "down")] == []
