"""The recommended actions: each one once, the immediate ones first."""

import re

import pytest
from facts import at
from msgspec.structs import replace
from support.bundles.pve import case, excerpt

from pveforensics.advice.actions import order_actions
from pveforensics.model import (
    AdvisedStep,
    AtEnd,
    Course,
    Criticality,
    Ending,
    Finding,
    Precondition,
    Remedy,
    Repair,
    Status,
)


def finding(rule, *remedies, node="alpha", start=0, end=5, **more):
    keys = {"class_": "network_failure", "criticality": Criticality.HIGH, "end": at(end) if end else None, **more}
    return Finding(
        rule, confidence=0.9, title="", summary="", nodes=(node,), start=at(start), remedies=remedies, **keys
    )


def order(*findings, leading=None, ongoing=(), status=Status.UNKNOWN):
    steps = [AdvisedStep(remedy, remedy.haste or "cause", (each.id,)) for each in findings for remedy in each.remedies]
    ids = [each.id for each in (findings if leading is None else leading)]
    return order_actions(steps, findings, ids, AtEnd(ongoing=tuple(each.id for each in ongoing)), status, faults=ids)


def texts(steps, *, immediate=None):
    return [step.remedy.text for step in steps if immediate in (None, step.immediate)]


def purposes(steps):
    return {step.remedy.text: step.purpose for step in steps}


def test_the_corrections_and_one_caution_come_first_in_order_of_haste():
    hastes = ("cause", "again", "unprotected", "doubtful", "off", "overwritten")
    remedies = (*(Remedy(each, haste=each) for each in hastes), Remedy("no", "hold"), Remedy("n", "hold"))
    failure = finding("a", *remedies, end=None)
    steps = order(failure, ongoing=[failure])
    assert texts(steps, immediate=True) == ["overwritten", "off", "doubtful", "unprotected", "again", "no"]
    assert texts(steps, immediate=False) == ["n", "cause"]


def test_the_purpose_of_a_step_follows_from_the_state_at_the_end():
    remedies = (Remedy("check", "look", haste="off"), Remedy("fix", haste="off"), Remedy("improve", "later"))
    ongoing = finding("a", *remedies, end=None, course=Course.OUTAGE)
    assert purposes(order(ongoing, ongoing=[ongoing])) == {"check": "now", "fix": "now", "improve": "prevent"}
    over = finding("a", *remedies, course=Course.OUTAGE, ending=Ending.RECOVERY)
    assert purposes(order(over, status=Status.RECOVERED)) == {
        "check": "diagnose",
        "fix": "prevent",
        "improve": "prevent",
    }


def test_collecting_logs_serves_the_diagnosis_and_prevents_nothing():
    collect = Remedy("collect", command="pveforensics analyze --ssh root@alpha")
    over = finding("a", collect, course=Course.OUTAGE, ending=Ending.RECOVERY)
    assert purposes(order(over, status=Status.RECOVERED)) == {"collect": "diagnose"}


def test_data_at_risk_is_for_now_even_after_a_recovery():
    over = finding("a", Remedy("save", haste="overwritten"), course=Course.OUTAGE, ending=Ending.RECOVERY)
    assert purposes(order(over, status=Status.RECOVERED)) == {"save": "now"}


def test_an_outage_without_a_logged_recovery_gets_a_check_for_now():
    lapsed = finding("a", Remedy("links", "look"), Remedy("counters", "look"), course=Course.OUTAGE)
    assert purposes(order(lapsed)) == {"links": "now", "counters": "diagnose"}


def test_a_failed_task_beside_the_incident_is_not_for_now():
    task = finding("task", Remedy("retry", haste="unprotected"), class_="task_failure", end=None, start=1)
    lead = finding("lead", Remedy("fix", haste="off"), end=None)
    assert purposes(order(lead, task, leading=[lead], ongoing=[lead])) == {"fix": "now", "retry": "prevent"}


def test_other_steps_follow_by_incident_and_an_ended_incident_is_never_immediate():
    old, older = (finding(f"r{start}", Remedy(f"at {start}", haste="off"), start=start) for start in (2, 1))
    lasting = finding("lasting", Remedy("lasting"), end=None)
    lead = finding("lead", Remedy("lead"), start=3)
    steps = order(older, old, lasting, lead, leading=[lead], ongoing=[lasting])
    assert texts(steps) == ["lead", "lasting", "at 2", "at 1"]
    assert texts(steps, immediate=True) == ["lead"]
    assert texts(order(old, leading=[]), immediate=True) == []


def test_a_recovered_consequence_follows_the_root_cause():
    switch = finding("switch", Remedy("switch"))
    share = finding("share", Remedy("share", haste="off"), start=1, course=Course.OUTAGE, ending=Ending.RECOVERY)
    assert texts(order(switch, share)) == ["switch", "share"]
    assert texts(order(switch, share, ongoing=[share])) == ["share", "switch"]


def test_a_step_that_follows_a_check_is_immediate_only_after_it():
    dependent = Remedy("fix", haste="off", follows_check=True)
    assert texts(order(finding("a", dependent, Remedy("check", "look"))), immediate=True) == ["check", "fix"]
    assert texts(order(finding("a", dependent)), immediate=True) == []


def test_the_caution_that_protects_data_wins():
    links = finding("links", Remedy("links", "hold", haste="again"))
    split = finding("split", Remedy("split", "hold"), Remedy("save", haste="overwritten"), start=1)
    assert texts(order(links, split), immediate=True) == ["save", "split"]


def test_one_step_on_several_nodes_lists_them_unless_the_command_differs():
    def on(node, command):
        return finding("a", Remedy(f"Check {node}", "look", command, node=node), node=node)

    (step,) = order(on("pve10", "uptime"), on("pve2", "uptime"))
    assert (step.remedy.node, len(step.findings)) == ("pve2 and pve10", 2)
    assert all(node in step.remedy.text for node in ("pve2", "pve10"))
    assert len(order(on("alpha", "ping beta"), on("beta", "ping alpha"))) == 2


def test_a_change_for_an_ended_incident_does_not_join_an_immediate_one():
    old, new = (finding("a", Remedy("Restart", command="reboot", node=node), node=node) for node in ("alpha", "beta"))
    steps = order(old, new, leading=[new])
    assert [(step.remedy.node, step.immediate) for step in steps] == [("beta", True), ("alpha", False)]


def test_the_correction_precedes_the_more_urgent_start():
    failure = finding("a", Remedy("start", command="qm start 7", haste="off"), Remedy("correct"), end=None)
    assert texts(order(failure, ongoing=[failure]), immediate=True) == ["correct", "start"]


def test_another_ongoing_failure_adds_only_what_protects_data():
    other = finding("other", Remedy("restart", haste="off"), Remedy("save", haste="overwritten"), end=None)
    lead = finding("lead", Remedy("fix"), end=None, start=1)
    assert texts(order(lead, other, leading=[lead], ongoing=[lead, other]), immediate=True) == ["save", "fix"]


def test_a_check_at_several_times_has_the_time_of_the_leading_incident():
    def crash(minute):
        look = Remedy("Read the journal", "look", f"journalctl --until '2026-03-14 02:{minute} UTC'", node="alpha")
        return finding("crash", look, start=minute)

    crashes = [crash(10), crash(40), crash(25)]
    (step,) = order(*crashes, leading=crashes[2:])
    assert "02:25" in step.remedy.command
    assert step.findings[0] == crashes[2].id
    (step,) = order(*crashes, leading=[])
    assert "02:40" in step.remedy.command


def test_steps_with_unknown_findings_or_haste_are_kept():
    steps = [AdvisedStep(Remedy("one"), "", ()), AdvisedStep(Remedy("two", "look"), "soon", ("f-0",))]
    assert sorted(texts(order_actions(steps, [], ["f-0"], AtEnd()))) == ["one", "two"]


def test_a_check_comes_before_the_more_urgent_change_for_its_finding_but_not_before_a_protective_step():
    remedies = (
        Remedy("change", haste="overwritten"),
        Remedy("protect", "hold", "pvesr disable 100-0", haste="overwritten"),
        Remedy("check", "look"),
    )
    assert texts(order(finding("a", *remedies))) == ["protect", "check", "change"]


def test_a_change_is_immediate_only_with_the_check_of_its_precondition():
    check = Remedy("tasks", "look", "pvenode task list --source active", haste="cause")
    unlock = Remedy("unlock", command="qm unlock 7", haste="off", follows_check=True, requires=Precondition(check))
    others = [Remedy(f"check {number}", "look", haste="off") for number in range(3)]
    shown = texts(order(finding("a", check, unlock, *others)), immediate=True)
    assert shown.index("tasks") < shown.index("unlock")
    assert "unlock" not in texts(order(finding("a", unlock, *others)), immediate=True)


def test_the_immediate_actions_protect_the_data_of_every_guest_before_anything_else():
    def at_risk(vmid):
        check = Remedy("check", "look", f"zfs list tank/vm-{vmid}-disk-0")
        disable = Remedy(f"Disable the job of VM {vmid}", "hold", f"pvesr disable {vmid}-0", haste="overwritten")
        rename = Remedy(f"rename {vmid}", haste="overwritten", follows_check=True)
        return finding(f"old-data-{vmid}", check, disable, rename, end=None, guests=(f"vm:{vmid}",), start=200 - vmid)

    guests = [at_risk(vmid) for vmid in range(101, 106)]
    failback = Remedy("failback", "hold", "ha-manager groupset front --nofailback 1", haste="overwritten")
    steps = order(*guests, finding("failback", failback, end=None), leading=guests)
    protective = {failback.command, *(f"pvesr disable {vmid}-0" for vmid in range(101, 106))}
    assert {step.remedy.command for step in steps[:6] if step.immediate} == protective


@pytest.mark.parametrize(("daemon", "is_proxmox"), [("crmd", False), ("pmxcfs", True)])
def test_a_pacemaker_cluster_gets_no_proxmox_commands(daemon, is_proxmox):
    result = case(
        excerpt(
            "01:00:00 pacemakerd[800]: notice: Quorum acquired",
            f"01:00:01 {daemon}[801]: notice: ready",
            "01:05:00 corosync[700]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.",
        )
    )
    assert any("pve" in step.remedy.command for step in result.steps) == is_proxmox
    assert any("corosync-" in step.remedy.command for step in result.steps)
    assert ("not Proxmox VE" in repr(result.summary)) != is_proxmox


def test_steps_with_one_goal_are_one_step_with_the_fullest_caution():
    plain = finding("a", Remedy("Add a link", "later", goal="link"))
    careful = finding("b", Remedy("Add link 1", "later", caution="Edit a copy.", goal="link"), start=1)
    (step,) = order(plain, careful)
    assert (step.remedy.caution, len(step.findings)) == ("Edit a copy.", 2)


def test_a_step_for_several_nodes_names_them_in_one_sentence():
    def on(node):
        return finding("a", Remedy(f"Check that {node} is connected", "look", "status", node=node), node=node)

    assert texts(order(on("beta"), on("alpha"))) == ["Check that each of alpha and beta is connected"]


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("Do not reset {} for this error", "alpha or beta"),
        ("Do not go on until {} is back", "each of alpha and beta"),
    ],
)
def test_a_prohibition_holds_for_any_node_until_all_have_met_its_condition(text, names):
    findings = (finding("a", Remedy(text.format(node), "hold"), node=node) for node in ("beta", "alpha"))
    assert texts(order(*findings)) == [text.format(names)]


def test_a_long_list_keeps_one_check_for_past_failures_of_a_kind_and_none_for_planned_work():
    def past(rule, number, **more):
        return finding(rule, Remedy(f"{rule} {number}", "look", f"{rule} {number}"), start=number, **more)

    lead = finding("lead", Remedy("lead", "look"))
    reboots = [past("reboot", number, class_="planned_shutdown") for number in range(9)]
    crashes = [past("crash", number) for number in range(9)]
    assert texts(order(lead, *reboots, *crashes, leading=[lead])) == ["lead", "crash 8"]


def test_the_repair_of_a_consequence_that_is_over_is_not_offered_as_prevention():
    ended = {"course": Course.OUTAGE, "ending": Ending.RECOVERY}
    share = finding("share", Remedy("check", "look"), **ended)
    guest = finding("guest", Remedy("restart", haste="off"), start=1, **ended)
    assert texts(order(share, guest, status=Status.RECOVERED), immediate=True) == ["check"]


def first_screen(root, main, side_effect, *, ongoing):
    findings = (root, main, side_effect)
    steps = [AdvisedStep(remedy, remedy.haste or "cause", (one.id,)) for one in findings for remedy in one.remedies]
    ids = [one.id for one in findings]
    at_end = AtEnd(ongoing=tuple(ids) if ongoing else ())
    status = Status.ONGOING if ongoing else Status.RECOVERED
    return texts(order_actions(steps, findings, ids, at_end, status, faults=[root.id, main.id]), immediate=True)


def test_a_side_effect_neither_explains_nor_prevents_the_incident():
    root = finding("power", Remedy("check the UPS"))
    main = finding("reset", Remedy("read the journal", "look"), start=1)
    effect = finding(
        "write", Remedy("read the LRM log", "look", haste="again"), Remedy("fix the disk", "later"), start=2
    )
    assert first_screen(root, main, effect, ongoing=False) == ["read the journal", "check the UPS"]


@pytest.mark.parametrize(
    ("remedy", "is_shown"),
    [
        (Remedy("side", "look", haste="off"), False),
        (Remedy("side", haste="off"), True),
        (Remedy("side", haste="overwritten"), True),
    ],
)
def test_a_side_effect_yields_to_the_fix_unless_it_ends_a_downtime_or_saves_data(remedy, is_shown):
    root = finding("disk", Remedy("replace", haste="unprotected"), end=None)
    main = finding("pool", Remedy("status", "look", haste="off"), Remedy("clear", haste="off"), start=1, end=None)
    shown = first_screen(root, main, finding("slow", remedy, start=2, end=None), ongoing=True)
    assert ("side" in shown, "replace" in shown) == (is_shown, True)


def test_a_caution_does_not_repeat_the_check_of_a_precondition():
    check = Remedy("check", "look", haste="off")
    guarded = Remedy("check", "look", haste="off", requires=Precondition(id="lock-stale", check=check))
    caution = Remedy("do not unlock", "hold", haste="off", goal="lock-stale")
    for step, expected in ((guarded, ["check"]), (check, ["check", "do not unlock"])):
        lock = finding("lock", step, caution, end=None)
        assert texts(order(lock, ongoing=[lock]), immediate=True) == expected


def test_nodes_that_are_the_object_of_a_step_are_a_plain_list():
    resets = (finding("a", Remedy(f"Read the log of {node} again"), node=node) for node in ("beta", "alpha"))
    assert texts(order(*resets)) == ["Read the log of alpha and beta again"]


@pytest.mark.parametrize(("disk", "counter"), [("nvme-ACME_1TB_01", "Available Spare"), ("ata-ACME_4TB_01", "pending")])
def test_the_smart_counters_fit_the_kind_of_disk(disk, counter):
    error = f"zed[90]: eid=4 class=io pool='data' vdev={disk}-part1 size=4096 offset=8192 priority=1 err=5 flags=0x1808"
    result = case(excerpt(*(f"01:00:0{second} {error}" for second in range(3))))
    pool, smart = (step.remedy for step in result.steps if step.remedy.step == "look" and step.immediate)
    assert pool.command.endswith("zpool status -v data")
    assert counter in smart.expect


def test_every_preserved_volume_has_its_caution_on_the_first_screen():
    cautions = [f"Do not destroy old-vm-{vmid}-disk-0" for vmid in range(100, 105)]
    saved = [
        finding("newer-data-set-aside", Remedy(text, "hold"), start=start, end=None)
        for start, text in enumerate(cautions)
    ]
    split = finding("split", Remedy("split", "hold"), Remedy("save", haste="overwritten"))
    assert set(texts(order(split, *saved), immediate=True)) == {"save", "split", *cautions}


def test_one_manual_check_names_all_of_its_guests():
    losses = (finding("a", Remedy(f"Check the data of VM {vmid}", "look"), start=vmid) for vmid in (100, 101, 102))
    assert texts(order(*losses)) == ["Check the data of VM 100, VM 101 and VM 102"]


def test_one_check_names_all_steps_that_wait_for_it():
    check = Remedy("tasks", "look", "pvenode task list", expect="no task.")

    def lock(name, *guests):
        required = Precondition(check, withheld=name, action=f"unlock {name}.", otherwise="wait.")
        return finding(name, replace(check, requires=required), guests=guests)

    (step,) = order(lock("it"), lock("100", "vm:100"), lock("101", "vm:101"))
    assert sorted(re.findall(r"unlock (\w+)", step.remedy.expect)) == ["100", "101"]
    assert step.remedy.expect.endswith("With any other result, wait.")


def test_a_command_that_changes_what_a_repair_deals_with_is_left_out_unless_it_protects_data():
    remedies = [Remedy(haste, "press", f"do {haste}", haste=haste) for haste in ("off", "overwritten")]
    failure = finding("a", *remedies, Remedy("check", "look", "look", haste="off"), end=None)
    steps = [AdvisedStep(remedy, remedy.haste, (failure.id,)) for remedy in failure.remedies]
    repair = Repair(id="r-1", goal="Fix it.", findings=(failure.id,), immediate=True)
    ordered = order_actions(steps, [failure], [failure.id], AtEnd(ongoing=(failure.id,)), repairs=[repair])
    assert sorted(texts(ordered)) == ["check", "overwritten"]


@pytest.mark.parametrize(("end_of_logs", "purpose"), [(60, "now"), (7200, "prevent")])
def test_an_outage_beside_the_leading_one_is_fixed_now_if_the_logs_end_in_it(end_of_logs, purpose):
    other = finding("b", Remedy("fix", "press"), course=Course.OUTAGE, ending=Ending.LAST_MESSAGE)
    lead = finding("a")
    steps = [AdvisedStep(other.remedies[0], "again", (other.id,))]
    assert purposes(order_actions(steps, [lead, other], [lead.id], AtEnd(at(end_of_logs)))) == {"fix": purpose}
