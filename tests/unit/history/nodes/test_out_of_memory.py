"""An OOM kill is reported with its victim, the limit that was reached and the state of the guest."""

import pytest
from support.bundles.pve import case, case_on_disk, commands_of, excerpt, findings_by_rule

from pveforensics.model import GuestState

INVOKED = "kernel: zfs invoked oom-killer: gfp_mask=0xcc0(GFP_KERNEL), order=0, oom_score_adj=0"
KILLED = "kernel: Out of memory: Killed process {} ({}) total-vm:900kB, anon-rss:800kB, file-rss:0kB, shmem-rss:0kB"


def test_a_late_kill_belongs_to_the_shortage_before_it():
    assert (
        "nginx"
        in findings_by_rule(f"02:13:01 {INVOKED}", f"02:13:40 {KILLED.format(7, 'nginx')}")["out-of-memory"].title
    )


def test_merged_events_lead_with_the_worst():
    found = findings_by_rule(f"02:13:01 {KILLED.format(7, 'nginx')}", f"02:13:40 {KILLED.format(8, 'corosync')}")[
        "out-of-memory"
    ]
    assert "corosync" in found.title
    assert "02:13:40" in found.summary


@pytest.mark.parametrize(
    ("cgroup", "owner"),
    [
        ("/lxc/210", "ct:210"),
        ("/lxc/210/ns/system.slice/web.service", "web.service in ct:210"),
        ("/lxc/210/ns/docker/0a1b", "Control group 0a1b in ct:210"),
        ("/system.slice/web.service", "web.service"),
        ("/system.slice/web.service/workers", "Control group workers"),
    ],
)
def test_a_memory_limit_belongs_to_the_cgroup_that_reached_it(cgroup, owner):
    line = f"kernel: oom-kill:constraint=CONSTRAINT_MEMCG,oom_memcg={cgroup},task_memcg={cgroup}/a,task=web,pid=7,uid=0"
    title = findings_by_rule(f"02:13:01 {line}")["guest-out-of-memory"].title
    assert title.replace("CT ", "ct:") == f"{owner} on alpha reached its memory limit"


def test_a_vm_that_is_killed_while_it_starts_is_one_incident_and_down():
    lines = (
        "kernel: oom-kill:constraint=CONSTRAINT_NONE,global_oom,task_memcg=/qemu.slice/210.scope,task=kvm,pid=7,uid=0",
        KILLED.format(7, "kvm"),
        "pvedaemon[9]: <root@pam> end task UPID:alpha:00000006:00000100:69B4C432:qmstart:210:root@pam: start failed: x",
    )
    found = case({"alpha/syslog": "".join(f"Mar 14 02:13:07 alpha {line}\n" for line in lines)})
    assert {"out-of-memory", "guest-start-failed"} <= {each.rule for each in found.findings}
    assert len(found.incidents) == 1
    assert [each.state.value for each in found.at_end.guests] == ["down"]


def test_an_undated_oom_kill_is_looked_up_at_the_end_of_the_journal():
    (found,) = [each for each in case({"alpha/dmesg": f"[   70.000001] {INVOKED[8:]}\n"}).findings if each.remedies]
    assert commands_of(found)[0].endswith("'/invoked oom-killer/,/Killed process/p'")


@pytest.mark.parametrize(("status", "state"), [("stopped", GuestState.DOWN), ("running", GuestState.UNKNOWN)])
def test_undated_output_can_only_confirm_a_logged_kill(tmp_path, status, state):
    files = excerpt(
        "02:10:07 kernel: oom-kill:constraint=CONSTRAINT_NONE,global_oom,task_memcg=/qemu.slice/310.scope,task=kvm,pid=77,uid=0",
        "02:10:07 kernel: Out of memory: Killed process 77 (kvm) total-vm:900kB, anon-rss:800kB",
        "02:11:07 CRON[2101]: (root) CMD (true)",
    )
    result = case_on_disk(tmp_path, {**files, "alpha/output.txt": f"root@alpha:~# qm status 310\nstatus: {status}\n"})
    assert [each.state for each in result.at_end.guests] == [state]


def test_a_shortened_oom_line_still_names_the_guest(tmp_path):
    files = excerpt(
        "02:10:07 kernel: mems_allowed=0, global_oom, task_memcg=/qemu.slice/310.scope, task=kvm",
        "02:10:07 kernel: Out of memory: Killed process 77 (kvm) total-vm:900kB, anon-rss:800kB",
    )
    result = case_on_disk(tmp_path, files)
    assert any("terminated VM 310" in finding.title for finding in result.findings)
