"""A pause of all clients that poll the API is an outage, which nothing else may show."""

from support.bundles.pve import case
from support.bundles.query_outputs import query_output
from support.bundles.repair_logs import START, RepairLog
from support.checks.case_facts import leading_rows

NETWORK = "auto vmbr0\niface vmbr0 inet static\n\taddress 10.9.0.11/24\n\tbridge-ports eno1\n"
STORAGE = "nfs: nas\n\tserver 10.9.0.30\n\texport /pve\n\tpath /mnt/pve/nas\n\tcontent iso\n"


def analyze(log):
    """Return the case of a log in which no request arrived between the seconds 600 and 900."""
    log.say(1020, "rsyslogd[410]: rsyslogd was HUPed")  # This makes it a complete system log.
    epoch = START.us // 10**6
    pause = {"time": epoch + 600, "last": epoch + 900, "clients": 2, "period_s": 15, "network": "10.9.0.0/24"}
    files = {
        "alpha/commands/web-pauses.txt": query_output("alpha", "web_pauses", [pause], "2026-03-14T02:50:00+0000"),
        "alpha/etc/network/interfaces": NETWORK,
        "alpha/etc/pve/storage.cfg": STORAGE,
    }
    return case(log.files() | files)


def periods(rows):
    return {row.subject: (row.start.seconds_since(START), row.end.seconds_since(START)) for row in rows}


def test_a_pause_is_an_inferred_outage_from_the_first_missed_request():
    found = analyze(RepairLog())
    (row,) = leading_rows(found)
    assert periods([row]) == {"web:alpha": (615, 900)}
    assert (row.effect, row.basis, found.summary.status) == ("unreachable", "inferred", "recovered")


def test_clients_and_a_nas_that_vanish_together_show_a_dead_uplink():
    log = RepairLog()
    for second in range(610, 900, 10):
        log.say(second, "pvestatd[900]: storage 'nas' is not online")
    found = analyze(log)
    assert {"node:alpha", "web:alpha", "storage:nas@alpha"} <= periods(leading_rows(found)).keys()
    assert len([incident for incident in found.summary.incidents if incident.category != "risk"]) == 1


def test_a_pause_after_a_crash_of_pveproxy_adds_no_outage():
    log = RepairLog()
    log.say(601, "systemd[1]: pveproxy.service: Main process exited, code=killed, status=11/SEGV")
    log.say(601, "systemd[1]: pveproxy.service: Failed with result 'signal'.")
    log.say(895, "systemd[1]: Started pveproxy.service - PVE API Proxy Server.")
    assert [row for row in analyze(log).outages if row.effect == "unreachable"] == []


def test_a_pause_while_a_guest_was_shut_down_is_no_outage():
    log = RepairLog()
    for second, kind in ((605, "vzshutdown"), (880, "vzstart")):
        upid = f"UPID:alpha:{second:08X}:00000001:{START.us // 10**6 + second:08X}:{kind}:200:ops@pve:"
        log.say(second, f"pvedaemon[7]: <ops@pve> starting task {upid}")
        log.say(second + 3, f"pvedaemon[7]: <ops@pve> end task {upid} OK")
    assert [(row.subject, row.planned) for row in analyze(log).outages] == [("ct:200", True)]
