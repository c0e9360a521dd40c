"""A plan for several broken states is safe as a whole, and is cut where it is not."""

import random
import re
from functools import cache

import pytest
from msgspec.structs import replace
from support.checks.invariants import repairs_that_protect_data_come_first_and_whole

from pveforensics.advice.plan.checker import PlanChecker, UnsavedData
from pveforensics.advice.plan.effects import PlannedStep, with_command_effects
from pveforensics.authoring.run_examples import case_of_example
from pveforensics.model import RepairStep, StepRole
from pveforensics.model.plan_conditions import PlanCondition
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.clauses import Example

shipped_pack = cache(load_pack)
OOM = "kernel: oom-kill:constraint=CONSTRAINT_NONE,nodemask=(null),cpuset=/,mems_allowed=0,global_oom"
CRM, LRM = "pve-ha-crm[2061]:", "pve-ha-lrm[2300]:"
GUEST_LIST = """### [beta] qm list ###
# began 2026-03-14T01:20:00+0000, limit 10 s
VMID NAME STATUS MEM(MB) BOOTDISK(GB) PID
"""
BRINGS_BACK = re.compile("Bring alpha back|power state and console of alpha")


class BrokenCluster:
    """A bundle in which alpha was fenced, and the true state of the guests that are added on beta."""

    def __init__(self, *, is_back=True, rebalances=False):
        self.rebalances = rebalances
        self.known = [] if is_back else ["not online alpha"]
        self.unsaved = []
        self.down = []
        self.files = {}
        self.lines = [
            f"01:10:00 {CRM} node 'alpha': state changed from 'online' => 'unknown'",
            f"01:10:50 {CRM} node 'alpha': state changed from 'unknown' => 'fence'",
            f"01:11:59 {CRM} fencing: acknowledged - got agent lock for node 'alpha'",
            "01:20:00 CRON[2201]: (root) CMD (true)",
        ]
        if is_back:
            self.lines.append(f"01:19:50 {CRM} node 'alpha': state changed from 'unknown' => 'online'")
        self.configure("datacenter.cfg", f"crs: ha=dynamic,ha-auto-rebalance={int(rebalances)}")

    def configure(self, name, text):
        path = f"alpha/etc/pve/{name}"
        self.files[path] = f"{self.files.get(path, '')}{text}\n\n"

    def _recover(self, vmid):
        disk = f"vm-{vmid}-disk-0"
        self.configure(f"nodes/beta/qemu-server/{vmid}.conf", f"memory: 512\nscsi0: local-zfs:{disk}")
        self.configure("replication.cfg", f"local: {vmid}-0\n\ttarget alpha\n\tsource beta")
        self.configure("ha/resources.cfg", f"vm: {vmid}\n\tstate started")
        self.configure("ha/rules.cfg", f"node-affinity: r{vmid}\n\tnodes alpha:2,beta:1\n\tresources vm:{vmid}")
        self.lines += [
            f"01:10:50 {CRM} service 'vm:{vmid}': state changed from 'started' to 'fence'",
            f"01:12:00 {CRM} recover service 'vm:{vmid}' from fenced node 'alpha' to node 'beta'",
            f"01:12:00 {CRM} service 'vm:{vmid}': state changed from 'recovery' to 'started'  (node = beta)",
        ]
        data = UnsavedData(f"vm:{vmid}", "alpha", "beta", (f"{vmid}-0",), (f"rpool/data/{disk}",))
        self.unsaved.append(data._replace(failback=vmid, may_rebalance=self.rebalances))

    def _fail(self, vmid, minute):
        self.lines += [
            f"01:{minute}:10 {LRM} unable to start service vm:{vmid}",
            f"01:{minute}:40 {CRM} service 'vm:{vmid}': state changed from 'started' to 'error'",
        ]
        self.known.append(f"not ha_ready {vmid}")
        self.down.append(vmid)

    def _kill(self, vmid):
        self.lines += [
            f"01:12:30 pvedaemon[1600]: VM {vmid} started with PID 4{vmid}.",
            f"01:15:00 {OOM},task_memcg=/qemu.slice/{vmid}.scope,task=kvm,pid=4{vmid},uid=0",
            f"01:15:01 qmeventd[6822]: Starting cleanup for {vmid}",
        ]
        self.down.append(vmid)

    def running_on_replica(self, vmid):
        self._recover(vmid)
        self.lines.append(f"01:12:10 {LRM} service status vm:{vmid} started")

    def never_started(self, vmid):
        self._recover(vmid)
        self._fail(vmid, 12)

    def killed_on_replica(self, vmid):
        self.running_on_replica(vmid)
        self._kill(vmid)

    def failed_on_replica(self, vmid):
        self.killed_on_replica(vmid)
        self._fail(vmid, 15)

    def killed(self, vmid, option="onboot: 1"):
        self.configure(f"nodes/beta/qemu-server/{vmid}.conf", f"{option}\nmemory: 512\nscsi0: nas:{vmid}/a.qcow2")
        self._kill(vmid)

    def locked(self, vmid):
        self.killed(vmid, "lock: backup")
        self.known.append(f"not unlocked {vmid}")
        task = f"UPID:beta:00001000:00002000:69B3CF10:vzdump:{vmid}:root@pam: 1 69B3D000 received interrupt\n"
        self.files["beta/var/log/pve/tasks/active"] = task

    def locked_in_error(self, vmid):
        self.locked(vmid)
        self.configure("ha/resources.cfg", f"vm: {vmid}\n\tstate started")
        self._fail(vmid, 15)

    def plan(self, pack=None):
        log = "".join(f"2026-03-14T{line[:8]}+00:00 beta{line[8:]}\n" for line in sorted(self.lines))
        rows = "".join(f" {vmid} g{vmid} stopped 512 8.00 0\n" for vmid in sorted(set(self.down)))
        self.files["beta/qm-list.txt"] = GUEST_LIST + rows
        example = Example(name="broken", base="three-nodes", lines={"beta": log}, files=self.files, fires=True)
        case = case_of_example(example, pack or shipped_pack())
        assert not list(repairs_that_protect_data_come_first_and_whole(case))
        return [step for repair in case.repairs if not repair.alternative_to for step in repair.steps]

    def walk(self, steps):
        """Return the refused steps and what stays disabled, judged from the true state instead of the bundle."""
        checker = PlanChecker(map(PlanCondition.parse, self.known), self.unsaved)
        refused = []
        for step in steps:
            changes = (PlanCondition.parse("online alpha"),) if BRINGS_BACK.search(step.text) else ()
            planned = with_command_effects(PlannedStep(step, changes=changes))
            if checker.unmet(planned) or checker.exposed(planned):
                refused.append(step.command or step.text)
            else:
                checker.take(planned)
        return refused, {switch.subject.removesuffix("-0") for switch in checker.switched_off}


UNDECIDED = ("killed_on_replica", "failed_on_replica")
STATES = (*UNDECIDED, "running_on_replica", "never_started", "locked", "locked_in_error")


def commands_of(steps):
    return "\n".join(step.command for step in steps if step.command)


def typed(*commands):
    return [RepairStep(StepRole.CHANGE, "", "beta", command) for command in commands]


@pytest.mark.parametrize("seed", range(24))
def test_a_plan_for_several_states_passes_the_checker_and_starts_every_guest(seed):
    chance = random.Random(seed)
    cluster = BrokenCluster(is_back=chance.random() < 0.5, rebalances=chance.random() < 0.5)
    states = dict(zip(("101", "102", "103"), chance.sample(STATES, chance.choice((2, 3))), strict=False))
    for vmid, state in states.items():
        getattr(cluster, state)(vmid)
    steps = cluster.plan()
    assert not [step.text for step in steps if step.text.startswith(("Stop here", "Note that"))], states
    assert cluster.walk(steps) == ([], {vmid for vmid, state in states.items() if state in UNDECIDED}), states
    for vmid in cluster.down:
        assert re.search(f"qm start {vmid}|vm:{vmid} --state started", commands_of(steps)), states


def test_the_plan_of_version_0_3_0_for_a_guest_in_the_error_state_is_refused():
    cluster = BrokenCluster()
    cluster.never_started("100")
    cluster.known.append("not job_enabled 100-0")
    plan = [f"ha-manager set vm:100 {option}" for option in ("--failback 0", "--state disabled", "--state started")]
    refused, _ = cluster.walk(typed(*plan))
    assert refused == [plan[0], plan[2]]


def test_a_rename_on_the_wrong_node_saves_nothing():
    cluster = BrokenCluster()
    cluster.running_on_replica("100")
    plan = typed("pvesr disable 100-0", "zfs rename rpool/data/vm-100-disk-0 rpool/data/old", "pvesr enable 100-0")
    assert cluster.walk(plan) == (["pvesr enable 100-0"], {"100"})


def test_a_plan_that_fails_the_check_keeps_its_protective_part_and_says_why_it_stops():
    pack = shipped_pack()
    careless = [replace(each, steps=()) if each.id == "hold-migration" else each for each in pack.procedures]
    cluster = BrokenCluster()
    cluster.failed_on_replica("100")
    steps = cluster.plan(pack._replace(procedures=tuple(careless)))
    assert steps[0].command == "pvesr disable 100-0"
    assert "--state started" not in commands_of(steps)
    assert any("overwrite the newest data of VM 100 on alpha" in step.text for step in steps[-2:])


def test_without_quorum_the_scheduler_is_stopped_until_the_job_is_disabled():
    cluster = BrokenCluster()
    cluster.running_on_replica("100")
    del cluster.files["alpha/etc/pve/ha/rules.cfg"]
    cluster.lines.append(
        "01:19:55 corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services."
    )
    order = "stop pvescheduler.*corosync-quorumtool.*pvesr disable 100-0.*start pvescheduler"
    assert re.search(order, commands_of(cluster.plan()), re.DOTALL)


@pytest.mark.parametrize(
    ("count", "expected"),
    [(2, ["qm start 101", "qm start 100"]), (4, ["pvenode startall --force 1 --vms 100,101,102,103"])],
)
def test_guests_start_in_their_startup_order(count, expected):
    cluster = BrokenCluster()
    for number in range(count):
        cluster.killed(f"10{number}", f"startup: order={9 - number},up=5")
    assert [command for command in commands_of(cluster.plan()).splitlines() if " start" in command] == expected


@pytest.mark.parametrize(("storage", "comes_first"), [("nas", True), ("isos", False)])
def test_an_older_storage_fault_precedes_only_the_start_of_a_guest_that_uses_it(storage, comes_first):
    cluster = BrokenCluster()
    cluster.killed("100")
    times = (f"0{minute // 60}:{minute % 60:02}:00" for minute in range(81))
    cluster.lines += [f"{time} pvestatd[1501]: storage '{storage}' is not online" for time in times]
    commands = commands_of(cluster.plan())
    assert (commands.index("pvesm status") < commands.index("qm start 100")) == comes_first
