"""Lint checks for the commands that an admin would type during an incident."""

import pytest
from msgspec.structs import replace

from pveforensics.authoring.remedy_lint import aim_problems, programs_of, remedy_problems, safety_problems
from pveforensics.model import Precondition, Remedy
from pveforensics.model.advice import FixAim
from pveforensics.rulepack.clauses import RemedyTemplate


def problems(command, step="look", node="{node}", **more):
    return list(remedy_problems(RemedyTemplate("text", step, command, node=node, **more)))


@pytest.mark.parametrize(
    ("step", "command", "word"),
    [
        ("press", "pvecm qdevice setup 192.0.2.50", "example"),
        ("look", "ethtool -i eno1", "example"),
        ("look", "pvenode task log <UPID>", "example"),
        ("look", "journalctl -b -1 -n 300", "time of the incident"),
        ("look", "journalctl -u corosync --since -1d", "time of the incident"),
        ("look", "journalctl -k | grep reset", "time of the incident"),
        ("look", "journalctl --until {x.end} -n 300 --no-pager", "prints none"),
        ("look", "uptime; journalctl --lines=50 -u corosync[[ -U {x.end}]] | grep -r x", "prints none"),
        ("look", "df -h", "hang"),
        ("look", "timeout 20 pvesm status", "hang"),
        ("look", "ls -l /mnt/pve/nas/dump", "hang"),
        ("press", "zfs rename tank/vm-100-disk-0 tank/vm-100-disk-0-old", "old-"),
        ("press", "zfs rename {x.fields.volume} {x.fields.volume}-old", "old-"),
        ("press", "systemctl daemon-reload; systemctl start x", "&&"),
        ("look", "lslocks -u", "hang"),
        ("press", "ssh {node} cat /etc/hosts > /etc/hosts && true", "empties the file"),
        ("look", "journalctl -t login -t sshd", "sshd-session"),
        ("look", "lsblk -o NAME,MOUNTPOINTS", "Proxmox VE 7"),
        ("later", "pvesm set {x.fields.storage} --is_mountpoint yes", "mount point"),
        ("press", "pvesm set {store.fields.storage} --disable 1", "storage IDs"),
        ("look", "sensors", "not installed"),
        ("look", "timeout -k 5 20 iostat -x 5 3", "not installed"),
        ("look", "qm unlock {x.fields.vmid}", "is not read-only"),
        ("look", "ping -c 3 {nodes}", "several names"),
    ],
)
def test_harmful_or_broken_commands_are_detected(step, command, word):
    assert [problem for problem in problems(command, step) if word in problem]


@pytest.mark.parametrize(
    "command",
    [
        "journalctl --until {x.end} -r -n 300 | tac",
        "journalctl --until {x.end} | tail -n 300",
        "journalctl -u corosync -n 300 --no-pager",
        "journalctl _TRANSPORT=kernel --since {x.start} --no-pager | head -n 100",
        "timeout -k 5 20 zpool status -v {x.fields.pool}",
        "df -h /var/log",
        "ps -eo pid,stat,args | grep -E 'pvesm export|zfs send; x'",
        'findmnt -rno TARGET -t nfs | while read -r m; do timeout -k 5 5 stat -f "$m" >/dev/null && echo "ok $m"; done',
    ],
)
def test_a_command_that_runs_unchanged_is_accepted(command):
    assert problems(command) == []


def test_every_command_says_where_to_type_it():
    assert "where to run it" in problems("uptime", node="")[0]


def test_a_check_that_does_not_fit_is_allowed_with_its_reason():
    assert problems("df -h", allow={"hang": "only local file systems are mounted in rescue mode"}) == []


def test_programs_are_found_behind_pipes_loops_and_timeouts():
    assert programs_of("timeout -k 5 20 pvesm status | while read -r a; do /sbin/ip link && echo $(id -u); done") == (
        "pvesm",
        "ip",
        "echo",
        "id",
    )


@pytest.mark.parametrize(
    "command",
    ["pvesr schedule-now {job.fields.jobid}", "{tool} unlock {vmid}", "ha-manager set vm:7 --state disabled"],
)
def test_a_step_that_can_destroy_data_needs_a_precondition(command):
    step = RemedyTemplate("text", "press", command, node="any node", lasting=True)
    [problem] = safety_problems(step)
    assert "`requires`" in problem
    assert list(safety_problems(replace(step, requires=Precondition(Remedy("Check it", "look"))))) == []


def test_the_check_of_a_precondition_must_be_read_only():
    check = Remedy("Check it", "look", "zfs destroy tank/old", node="any node")
    [problem] = safety_problems(RemedyTemplate("text", requires=Precondition(check)))
    assert "not read-only" in problem


def test_a_correction_says_how_long_it_applies():
    step = RemedyTemplate("text", "press", "systemctl restart pveproxy", node="{node}")
    [problem] = safety_problems(step)
    assert "`while`" in problem
    assert list(safety_problems(replace(step, while_same_boot=True))) == []


@pytest.mark.parametrize(
    ("remedy", "count"),
    [
        (RemedyTemplate("Repair it"), 1),
        (RemedyTemplate("Hold it", "hold", "pvesr disable 100-0"), 1),
        (RemedyTemplate("Save it", aim=FixAim.RESTORE, haste="overwritten"), 1),
        (RemedyTemplate("Save it", aim=FixAim.PROTECT_DATA, haste="overwritten"), 0),
        (RemedyTemplate("Repair it", aim=FixAim.RESTORE), 0),
        (RemedyTemplate("Check it", "look", "pvecm status"), 0),
    ],
)
def test_a_changing_step_declares_a_fitting_aim(remedy, count):
    assert len(list(aim_problems(remedy))) == count
