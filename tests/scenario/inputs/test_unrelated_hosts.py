"""Hosts that do not belong together are refused, whereas a node stays in its cluster through every change."""

import datetime as dt

import pytest

import pveforensics
from pveforensics.sources.clusters import DifferentClustersError

ID, OTHER_ID = "1f" * 16, "2e" * 16
CONNECTED = "pmxcfs[700]: [status] notice: update cluster info (cluster name  {}, version = 3)"
VERIFIED = "pmxcfs[700]: [dcdb] notice: data verification successful"
RECEIVED = "pmxcfs[700]: [status] notice: received log"
BOOT = (
    "kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc (Debian 12.2.0-14) 12.2.0) #1 SMP PREEMPT_DYNAMIC",
    "systemd[1]: Starting pve-cluster.service - The Proxmox VE cluster filesystem...",
    "pmxcfs[700]: [main] notice: resolved node name '{host}' to '192.0.2.90' for default node IP address",
)
SYSTEM = ("kernel: vmbr0: port 2(tap100i0) entered forwarding state", "systemd[1]: Started session-4.scope.")


def task(kind="qmstart", guest=100, pid=1):
    upid = f"UPID:{{host}}:{pid:08X}:00001000:69B4C000:{kind}:{guest}:root@pam:"
    return f"pvedaemon[900]: <root@pam> end task {upid} OK"


def started(hour, uptime_s, pid):
    """Return the line of a task that began at a full hour of the day of the logs."""
    start_s = int(dt.datetime(2026, 3, 14, hour, tzinfo=dt.UTC).timestamp())
    upid = f"UPID:{{host}}:{pid:08X}:{uptime_s * 100:08X}:{start_s:08X}:qmstart:100:root@pam:"
    return f"pvedaemon[900]: <root@pam> starting task {upid}"


def day_log(*timed, host="pve", has_zone=True):
    """Return a log without a gap from 00:17 to 09:17, with each message at its hour."""
    lines = [(f"{hour:02}:00", text.replace("{host}", host)) for hour, text in timed]
    lines += [(f"{hour:02}:17", "CRON[50]: (root) CMD (run-parts --report /etc/cron.hourly)") for hour in range(10)]
    stamp = "2026-03-14T{}:00+00:00" if has_zone else "Mar 14 {}:00"
    return "".join(f"{stamp.format(time)} {host} {text}\n" for time, text in sorted(lines))


def log(host, *messages, hours=(1, 2)):
    """Return a log with the messages in its first hour, and a line of cron in each."""
    lines = [(f"{hours[0]:02}:{number:02}", text) for number, text in enumerate(messages)]
    lines += [(f"{hour:02}:17", "CRON[50]: (root) CMD (run-parts --report /etc/cron.hourly)") for hour in hours]
    return "".join(f"2026-03-14T{time}:00+00:00 {host} {text.replace('{host}', host)}\n" for time, text in lines)


def host(name, *messages, root=None, machine_id=None, is_standalone=False, members=(), hours=(1, 2)):
    files = {"var/log/syslog": log(name, *messages, hours=hours)}
    if machine_id:
        files["etc/machine-id"] = f"{machine_id}\n"
    if is_standalone:
        files["etc/pve/.members"] = f'{{\n"nodename": "{name}",\n"version": 0\n}}\n'
    if members:
        nodes = (
            f"node {{\nname: {each}\nnodeid: {n}\nring0_addr: 192.0.2.{n}\n}}\n" for n, each in enumerate(members, 1)
        )
        files["etc/corosync/corosync.conf"] = f"totem {{\ncluster_name: marsh\n}}\nnodelist {{\n{''.join(nodes)}}}\n"
    return {f"{root or name}/{path}": text for path, text in files.items()}


def member(name, *messages, cluster="marsh", **options):
    return host(name, CONNECTED.format(cluster), *messages, **options)


PAIR = ("egret", "heron")
CLUSTER = member("egret", task(), members=PAIR) | member("heron", members=PAIR)
LATER = (5, 6)
HOUR_S, WEEK_S = 3600, 7 * 24 * 3600
STEPPED = "chronyd[600]: System clock was stepped by 7200.000000 seconds"

UNRELATED = {
    "one guest ID on standalone hosts": (
        host("shop", task(), is_standalone=True) | host("barn", task(), is_standalone=True),
        "barn and shop each have a guest 100",
    ),
    "one guest ID in logs of different times": (
        {"shop.log": log("shop", task()), "barn.log": log("barn", task("vzstart"), hours=LATER)},
        "each have a guest 100",
    ),
    "one guest ID on clones of one image": (
        host("shop", task(), machine_id=ID) | host("barn", task(), machine_id=ID),
        "each have a guest 100",
    ),
    "one guest ID on a host that the configuration lacks": (CLUSTER | host("shop", task()), "each have a guest 100"),
    "one name with two machine IDs": (
        host("pve", task(), root="shop", machine_id=ID) | host("pve", task(pid=2), root="barn", machine_id=OTHER_ID),
        "two hosts named pve",
    ),
    "one name with two uptimes": (
        {"shop.log": day_log((2, started(2, WEEK_S, 1))), "barn.log": day_log((5, started(5, 3 * WEEK_S, 2)))},
        "barn.log and shop.log are from two hosts named pve",
    ),
    "one name with an uptime that does not grow": (
        {"a/syslog": day_log((2, started(2, WEEK_S, 1))), "b/syslog": day_log((3, started(3, WEEK_S, 2)))},
        "two hosts named pve",
    ),
    "one name with different reboots": (
        {"a/var/log/syslog": day_log((2, BOOT[0])), "b/var/log/syslog": day_log((5, BOOT[0]))},
        "two hosts named pve",
    ),
    "one name with a reboot within the uptime of the other": (
        {"shop.log": day_log((2, BOOT[0])), "barn.log": day_log((5, started(5, WEEK_S, 2)))},
        "two hosts named pve",
    ),
    "a host that reports no cluster": (CLUSTER | host("shop", is_standalone=True), "shop is a standalone host"),
    "a host that booted without corosync": (member("egret") | host("shop", *BOOT), "shop is a standalone host"),
    "a host without the hourly verification": (
        member("egret", VERIFIED) | host("shop", *SYSTEM, task(guest=300), hours=(1, 2, 3)),
        "shop is a standalone host",
    ),
    "two logged cluster names": (member("egret") | member("shop", cluster="farm"), "'farm' and .* 'marsh'"),
    "two logged cluster names with one node name": (
        member("pve1", root="a") | member("pve1", root="b", cluster="farm", hours=LATER),
        "'farm' and .* 'marsh'",
    ),
    "the log of one cluster and the configuration of another": (
        host("egret", members=PAIR) | member("shop", cluster="farm"),
        "'farm' and .* 'marsh'",
    ),
}

RELATED = {
    "standalone hosts with different guests": (
        host("shop", task(), is_standalone=True) | host("barn", task(guest=101), is_standalone=True)
    ),
    "a migration": host("egret", task("qmigrate")) | host("heron", task()),
    "a message from a peer": host("egret", task(), RECEIVED) | host("heron", task()),
    "a quiet member": member("egret", task()) | host("heron", task()),
    "a reinstalled node": (
        member("egret", root="old", machine_id=ID) | host("egret", *BOOT, root="new", machine_id=OTHER_ID, hours=LATER)
    ),
    "a node with a new machine ID": (
        host("egret", task(), root="old", machine_id=ID) | host("egret", task(), root="new", machine_id=OTHER_ID)
    ),
    "two logs of one boot with different tasks": {
        "syslog": day_log((2, started(2, WEEK_S, 1))),
        "journal.txt": day_log((5, started(5, WEEK_S + 3 * HOUR_S, 2))),
    },
    "two logs with the tasks before and after a reboot": {
        "syslog": day_log((2, started(2, WEEK_S, 1))),
        "journal.txt": day_log((4, BOOT[0]), (7, started(7, 3 * HOUR_S, 2))),
    },
    "two logs with the tasks before and after a logged step of the clock": {
        "syslog": day_log((2, started(2, WEEK_S, 1))),
        "journal.txt": day_log((4, STEPPED), (5, started(5, WEEK_S + HOUR_S, 2))),
    },
    "two logs with the tasks before and after a small step that was not logged": {
        "syslog": day_log((2, started(2, WEEK_S, 1))),
        "journal.txt": day_log((5, started(5, WEEK_S + 2 * HOUR_S, 2))),
    },
    "one reboot in UTC and in an unknown time zone": {
        "syslog": day_log((5, BOOT[0]), has_zone=False),
        "journal.txt": day_log((2, BOOT[0])),
    },
    "a renamed standalone host": (
        host("shop", task(), machine_id=ID, is_standalone=True)
        | host("barn", task(), machine_id=ID, is_standalone=True, hours=LATER)
    ),
    "a host that was renamed between two rotations": {
        "syslog.1": log("shop", task()),
        "syslog": log("barn", task(), hours=LATER),
    },
    "a node before it was added": member("egret", members=PAIR) | host("heron", *BOOT, is_standalone=True),
    "a node that tries to join": CLUSTER | host("stork", *BOOT, task("clusterjoin", ""), is_standalone=True),
    "a removed node with its earlier log": CLUSTER | member("stork", task(), is_standalone=True),
    "a removed node that HA names": (
        member("egret", "pve-ha-crm[80]: node 'stork': state changed from 'unknown' => 'gone'", members=PAIR)
        | host("stork", *BOOT, is_standalone=True)
    ),
    "a renamed cluster": member("egret", CONNECTED.format("farm")) | member("heron"),
    "a backup server": CLUSTER | host("vault", *SYSTEM, "proxmox-backup-proxy[70]: starting new backup of vm/100"),
}


def analyze(files, directory):
    for path, text in files.items():
        (directory / path).parent.mkdir(parents=True, exist_ok=True)
        (directory / path).write_text(text)
    return pveforensics.analyze(sorted(directory.iterdir()))


@pytest.mark.parametrize("name", UNRELATED)
def test_unrelated_hosts_are_refused(name, tmp_path):
    files, reason = UNRELATED[name]
    with pytest.raises(DifferentClustersError, match=reason):
        analyze(files, tmp_path)


@pytest.mark.parametrize("name", RELATED)
def test_related_hosts_are_analyzed_together(name, tmp_path):
    document = analyze(RELATED[name], tmp_path).document
    assert len(document.sources) == len(RELATED[name])
