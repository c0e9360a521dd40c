"""The edit that removed a fault is marked, and neither a useless edit nor a chore passes for a repair."""

import pytest
from support.bundles.pve import case
from support.bundles.repair_logs import GUEST, START, TOO_MANY_CORES, RepairLog, failed_start
from support.checks.case_facts import leading_incident, listed_row, listed_rows, sequence_of
from support.shared_cases import recording_case

from pveforensics.case.document import make_document
from pveforensics.incidents.option_effects import OPTION_GROUPS
from pveforensics.report.brief.html import brief_html
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.errors import error_meanings

NO_BRIDGE = "bridge 'vmbr10' does not exist"
VAGUE_ERROR = "start failed: QEMU exited with code 1"
OLD_BRIDGE = "-net0 virtio,bridge=vmbr0"
LIKELY = "likely"


def seconds(step):
    return round(step.at.seconds_since(START))


def fixes(report):
    """Return the time of each marked edit, and whether it is only the likely fix."""
    incident = leading_incident(report)
    edits = (step for step in incident.response if step.result == "prepared")
    return {seconds(step): "likely" in incident.fix or LIKELY in step.text for step in edits}


def refused_start(error, vmid=100):
    """Return a log in which a guest does not start from second 200 until 960."""
    start = "qmstart" if vmid == 100 else "vzstart"
    log = RepairLog()
    log.task(20, start, vmid)
    log.task(180, start.replace("start", "shutdown"), vmid)
    log.task(200, start, vmid, status=error)
    log.task(960, start, vmid)
    return log


def lost_quorum():
    log = RepairLog()
    log.say(400, "corosync[800]:   [KNET  ] link: host: 2 link: 0 is down")
    log.say(400, "corosync[800]:   [KNET  ] host: host: 2 has no active links")
    log.say(405, "pmxcfs[900]: [status] notice: node lost quorum")
    log.say(895, "corosync[800]:   [KNET  ] rx: host: 2 link: 0 is up")
    log.say(895, "corosync[800]:   [KNET  ] host: host: 2 (passive) best link: 0 (pri: 1)")
    log.say(900, "pmxcfs[900]: [status] notice: node has quorum")
    return log


def with_web_edits(log, *times, config=""):
    """Return the case of a log with edits of CT 200, whose content the access log does not show."""
    request = '::1 - dana@pve [14/03/2026:02:{:02}:{:02} +0000] "PUT /api2/extjs/nodes/alpha/lxc/200/config HTTP/1.1" 200 25\n'
    files = {"alpha/var/log/pveproxy/access.log": "".join(request.format(*divmod(time, 60)) for time in times)}
    if config:
        files["alpha/etc/pve/nodes/alpha/lxc/200.conf"] = config
    return case(log.files() | files)


@pytest.mark.parametrize(
    ("error", "edits", "expected"),
    [
        (NO_BRIDGE, ["-memory 512", OLD_BRIDGE], {920: False}),
        (NO_BRIDGE, [OLD_BRIDGE, "-memory 512"], {900: False}),
        (NO_BRIDGE, ["-net0 virtio,bridge=vmbr7", OLD_BRIDGE], {920: False}),
        (NO_BRIDGE, ["-memory 512", "-description moved"], {}),
        (TOO_MANY_CORES, ["-cores 1", "-sockets 1"], {900: False, 920: False}),
        (VAGUE_ERROR, ["-memory 512", "-bios seabios"], {920: True}),
        (VAGUE_ERROR, ["-bios seabios", "-onboot 1"], {900: True}),
        ("cluster not ready - no quorum?", ["-memory 512"], {}),
    ],
)
def test_only_an_edit_that_can_bear_on_the_error_is_the_fix(error, edits, expected):
    log = refused_start(error)
    for second, options in zip((900, 920), edits, strict=False):
        log.update(second, 100, options)
    assert fixes(log.analyze()) == expected


def test_an_edit_after_which_an_attempt_failed_is_not_the_fix():
    log = refused_start(NO_BRIDGE)
    log.update(500, 100, OLD_BRIDGE)
    log.task(520, "qmstart", 100, status=NO_BRIDGE)
    assert fixes(log.analyze()) == {}


def test_an_edit_of_what_the_error_names_leaves_no_credit_for_others():
    log = refused_start("storage 'ssd' is disabled")
    log.sudo(900, "pvesm set ssd --disable 0")
    log.update(920, 100, "-scsi0 ssd:vm-100-disk-0,cache=none")
    assert fixes(log.analyze()) == {900: False}


def test_of_edits_with_unknown_content_only_the_last_is_the_likely_fix():
    log = refused_start("startup for container '200' failed", 200)
    assert fixes(with_web_edits(log, 860, 900)) == {900: True}


def test_a_guest_that_was_never_refused_needed_no_edit():
    log = RepairLog()
    log.task(20, "qmstart", 100)
    log.say(400, "kernel: kvm[4107]: segfault at 0 ip 000055d0 sp 00007ffc error 4 in qemu-system-x86_64[55d0+6000]")
    log.say(401, "qmeventd[81]: Starting cleanup for 100")
    log.update(900, 100, "-cores 1")
    log.task(960, "qmstart", 100)
    assert [(seconds(step), step.result) for step in leading_incident(log.analyze()).response] == [
        (900, "unknown"),
        (960, "ended"),
    ]


@pytest.mark.parametrize(("has_returned", "expected"), [(True, {}), (False, {700: False})])
def test_an_edit_before_the_return_of_the_storage_is_not_the_fix(has_returned, expected):
    log = RepairLog()
    log.task(20, "qmstart", 100)
    log.task(180, "qmshutdown", 100)
    log.say(190, "kernel: nfs: server 192.0.2.9 not responding, still trying")
    for second in range(190, 800 if has_returned else 3000, 10):
        log.say(second, "pvestatd[900]: storage 'nas' is not online")
    log.task(200, "qmstart", 100, status="storage 'nas' is not online")
    log.update(700, 100, "-delete scsi1")
    if has_returned:
        log.say(800, "kernel: nfs: server 192.0.2.9 OK")
    log.task(960, "qmstart", 100)
    storages = "nfs: nas\n\tserver 192.0.2.9\n\texport /pve\n\tpath /mnt/pve/nas\n\tcontent images\n"
    assert fixes(case(log.files() | {"alpha/etc/pve/storage.cfg": storages})) == expected


@pytest.mark.parametrize(("second", "expected"), [(880, {880: True}), (600, {}), (406, {})])
def test_an_edit_is_the_fix_of_a_lost_link_only_if_the_link_returns_with_it(second, expected):
    log = lost_quorum()
    log.sudo(second, "iptables -D INPUT -p udp --dport 5405 -j DROP")
    assert fixes(log.analyze()) == expected


def test_an_edit_before_forced_quorum_is_not_the_fix():
    log = RepairLog()
    log.say(405, "pmxcfs[900]: [status] notice: node lost quorum")
    log.sudo(880, "cp /root/interfaces /etc/network/interfaces")
    log.sudo(899, "pvecm expected 1")
    log.say(900, "pmxcfs[900]: [status] notice: node has quorum")
    report = log.analyze()
    assert [(seconds(step), step.result) for step in leading_incident(report).response] == [
        (880, "unknown"),
        (899, "ended"),
    ]


@pytest.mark.parametrize("saved", [893, 901, 908])
@pytest.mark.parametrize(("options", "result"), [(("memory", "swap"), "prepared"), (("tags",), None)])
def test_one_edit_is_one_step_however_many_lines_it_leaves(saved, options, result):
    log = refused_start("startup for container '200' failed", 200)
    log.say(10, "pveforensics-recorder[812]: recorder/1 service recorder is starting")
    for option in options:
        edit = f"file /etc/pve/nodes/alpha/lxc/200.conf is edited (option={option} old=256 new=512)"
        log.say(saved, f"pveforensics-recorder[812]: recorder/1 {edit}")
    config = "".join(f"{option}: 512\n" for option in options)
    *edits, _ = leading_incident(with_web_edits(log, 900, config=f"arch: amd64\nonboot: 1\n{config}")).response
    assert [(edit.actor, edit.result) for edit in edits] == [("dana@pve", result)] * bool(result)
    assert all(option in edit.text for edit in edits for option in options)


def test_two_edits_are_two_steps():
    log = refused_start(NO_BRIDGE)
    log.update(900, 100, "-memory 512")
    log.update(903, 100, OLD_BRIDGE)
    assert list(map(seconds, leading_incident(log.analyze()).response)) == [900, 903, 960]


def test_the_legend_of_the_brief_explains_the_mark():
    legends = [
        brief_html(make_document(log.analyze())).partition('class="legend"')[2].partition("</div>")[0]
        for log in (failed_start(), refused_start(NO_BRIDGE))
    ]
    assert ["act-prepared" in legend for legend in legends] == [True, False]
    assert all("act-ended" in legend for legend in legends)


def test_the_table_of_options_names_only_errors_and_rules_that_exist():
    errors, rules = {meaning.id for meaning in error_meanings()}, {rule.id for rule in load_pack().rules}
    for group in OPTION_GROUPS.values():
        assert errors.issuperset(group.errors)
        assert rules.issuperset(group.rules)


def test_the_stop_that_began_the_outage_is_in_the_story_and_no_step():
    report = failed_start().analyze()
    incident = leading_incident(report)
    assert list(map(seconds, incident.response)) == [900, 960]
    assert seconds(listed_row(report, "shut down VM 100")) == 180


@pytest.mark.parametrize(
    ("error", "result"),
    [
        (NO_BRIDGE, None),
        ("cannot set up guest memory 'pc.ram': Cannot allocate memory", "unknown"),
        ("PCI device '0000:01:00.0' already in use by VMID '101'", "prepared"),
    ],
)
def test_the_stop_of_another_guest_is_a_step_only_if_it_can_have_held_what_was_needed(error, result):
    log = refused_start(error)
    log.task(30, "qmstart", 101)
    log.task(600, "qmshutdown", 101, "cy@pve")
    log.task(1200, "qmstart", 101, "cy@pve")
    files = log.files() | {"alpha/etc/pve/nodes/alpha/qemu-server/101.conf": GUEST.replace("onboot: 1\n", "")}
    report = case(files)
    incident = leading_incident(report)
    assert {seconds(step): step.result for step in incident.response}.get(600) == result
    assert (600 in map(seconds, listed_rows(report))) is bool(result)
    assert (600 in map(seconds, sequence_of(report).activity)) is not bool(result)


def test_restarts_of_the_web_interface_are_no_attempts_to_reach_a_metric_server():
    recorded = recording_case("sensor-addon-blank-ui")
    assert "metric-server-unreachable" in {finding.rule for finding in recorded.findings}
    assert not any(incident.response for incident in recorded.summary.incidents)
