import pytest
from support.bundles.repair_logs import RepairLog
from support.checks.case_facts import leading_incident

from pveforensics.model.action_wording import describe_actions, describe_setting
from pveforensics.model.changes import Change, ValueSource
from pveforensics.model.edit_phrases import phrase_forms, phrase_of

SUBJECTS = {
    "guest": "guest:vm:100",
    "storage": "storage:nas",
    "interface": "interface:vmbr0",
    "firewall": "firewall:cluster",
}
NIC = "virtio=BC:24:11:00:00:01"


def change_of(key, old, new, kind="guest"):
    known = {} if old == "?" else {"old": old, "old_source": ValueSource.FILE}
    return Change(None, "alpha", "", "config", actor="ada", subject=SUBJECTS[kind], key=key, new=new, **known)


def test_each_phrase_words_its_example():
    for form in phrase_forms():
        *edit, expected = form.example
        change = change_of(*edit, form.kind)
        assert describe_setting(change, phrase_of(change)) == f"ada {expected}"


@pytest.mark.parametrize(
    "edit",
    [
        ("balloon", "0", "512"),
        ("net0", "bridge=vmbr0", "bridge=vmbr1,mtu=1400"),
        ("net0", "?", f"{NIC},bridge=vmbr0,queues=4"),
        ("net0", f"{NIC},bridge=vmbr0", "e1000=BC:24:11:00:00:01,bridge=vmbr0"),
        ("ide2", "local:100/vm-100-disk-1.raw", "none,media=cdrom"),
        ("hookscript", "", "[withheld]"),
    ],
)
def test_no_phrase_hides_a_property_that_may_be_the_point(edit):
    assert phrase_of(change_of(*edit)) is None


def test_a_step_names_only_what_differs_from_the_previous_update():
    log = RepairLog()
    log.update(100, 100, f"-net0 {NIC},bridge=vmbr0,firewall=1")
    log.update(200, 100, f"-net0 {NIC},bridge=vmbr0,firewall=1,tag=30")
    log.update(300, 100, "-balloon 512")
    _, tagged, other = log.analyze(rules=False).history.actions
    assert describe_actions([tagged]) == "ada@pve moved the NIC of VM 100 to VLAN 30"
    assert describe_actions([other]) == "ada@pve set the balloon option of VM 100 to 512"


@pytest.mark.parametrize(("option", "nic"), [("net0", "the NIC"), ("net2", "NIC net2")])
def test_the_cause_names_the_missing_bridge_and_no_mac_address(option, nic):
    log = RepairLog()
    log.task(20, "qmstart", 100)
    log.task(90, "qmshutdown", 100)
    log.update(100, 100, f"-{option} {NIC},bridge=dmz7")
    log.task(200, "qmstart", 100, status="bridge 'dmz7' does not exist")
    log.update(900, 100, f"-{option} {NIC},bridge=vmbr0")
    log.task(960, "qmstart", 100)
    cause = leading_incident(log.analyze()).cause
    assert f"ada@pve connected {nic} of VM 100 to bridge dmz7" in cause.origin
    assert NIC not in cause.text + cause.brief


@pytest.mark.parametrize(("earlier", "verb"), [("net0", "connected"), ("net3", "moved")])
def test_a_nic_is_moved_only_if_its_earlier_bridge_is_known(earlier, verb):
    log = RepairLog()
    log.update(10, 100, f"-{earlier} e1000,bridge=vmbr0")
    log.task(20, "qmstart", 100)
    log.task(90, "qmshutdown", 100)
    log.update(100, 100, "-net3 e1000,bridge=lab4")
    log.task(200, "qmstart", 100, status="bridge 'lab4' does not exist")
    log.update(900, 100, "-delete net3")
    log.task(960, "qmstart", 100)
    assert f"ada@pve {verb} NIC net3" in leading_incident(log.analyze()).cause.origin
