"""The last sample in /etc/pve shows that a guest was running, although a plain bundle has no list of guests."""

import pytest
from support.bundles.pve import case
from support.bundles.repair_logs import START, RepairLog


@pytest.mark.parametrize(
    ("status", "sampled_s", "task", "is_listed"),
    [("running", 3000, "qmreset", True), ("stopped", 3000, "qmreset", False), ("running", 300, "qmstop", False)],
    ids=["running at the end", "stopped at the end", "stopped after the sample"],
)
def test_only_a_sample_after_the_last_task_lists_a_running_guest(status, sampled_s, task, is_listed):
    log = RepairLog()
    log.task(400, task, 100)
    sample = f"pve-vm-9.0/100:9000:web:{status}:0:{START.us // 10**6 + sampled_s}:2:0.01:1024:512:100:0:1:1:1:1\n"
    states = case(log.files() | {"alpha/etc/pve/.rrd": sample}).history.intervals
    assert any(state.state == "listed" and state.guest == "vm:100" for state in states) is is_listed
