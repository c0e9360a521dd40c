"""A script or a cron job takes down guests or a node that were working."""

import shlex
import time

from drill.episode import Episode
from drill.needs import BACKUP_SHARE, NO_HA, ONE_NODE, PLAIN_CONTAINER, PLAIN_VM, WITH_ADDRESS, WITHOUT_REPLICA
from drill.waiting import wait_until

from .registry import scenario
from .steps import listed

_LONE_VM = PLAIN_VM.also(WITHOUT_REPLICA)
_LONE_CONTAINER = PLAIN_CONTAINER.also(WITHOUT_REPLICA)
_PINGED_CONTAINER = PLAIN_CONTAINER.also(WITH_ADDRESS)


def _install_job(episode: Episode, node: str, name: str, *lines: str) -> None:
    """Let cron run a script every minute. The script is copied as a file, so no log has its text."""
    script, text = f"/usr/local/bin/{name}.sh", "\n".join(["#!/bin/sh", "PATH=/usr/sbin:/usr/bin", *lines])
    episode.hardware.peek(node, f"printf '%s\\n' {shlex.quote(text)} > /tmp/{name}.sh")
    episode.admin.run(node, f"install /tmp/{name}.sh {script}")
    episode.admin.run(node, f"echo '* * * * * root {script} >/dev/null 2>&1' > /etc/cron.d/{name}")


@scenario(_LONE_VM, account="https://github.com/tteck/Proxmox/issues/2695", without=("reboot",))
def monitor_restarts_vm(episode: Episode) -> None:
    """A monitoring script takes a VM without a guest agent for dead. In the account, it ran as a service."""
    guest, job = episode.pick(_LONE_VM), "ping-instances"
    node = guest.home
    episode.label(
        f"{guest} was stopped and started every minute by the new cron job {job}, which took it for dead because it "
        "has no guest agent.",
        f"{guest.name} kept restarting from about TIME",
        [job, r"\bcron"],
        [guest.subject],
    )
    episode.begin_fault(node, "an admin installs a script that restarts unresponsive VMs")
    restart = f"qm stop {guest.id}; sleep 15; qm start {guest.id}"
    _install_job(episode, node, job, f"qm guest cmd {guest.id} ping && exit", restart)
    episode.endure(seconds=(85, 100))
    episode.begin_repair(lambda: episode.admin.restart(node, "pvestatd"))
    episode.admin.run(node, f"rm /etc/cron.d/{job}")
    # A run that has begun still restarts the VM.
    episode.pause(25)


@scenario(ONE_NODE, _PINGED_CONTAINER, account="https://github.com/MagnaCapax/PMSS/issues/669", without=("reboot",))
def network_check_reboots_node(episode: Episode) -> None:
    """A script reboots the node when one address stops answering. In the account, a VM watched its gateway."""
    target, job = episode.pick(_PINGED_CONTAINER), "network-check"
    node = target.home
    others = [guest for guest in episode.site.guests if guest != target]
    episode.label(
        f"The new cron job {job} rebooted {node} and interrupted {listed(others)}, because it pings only {target}, "
        "which an admin had shut down for maintenance.",
        f"{node} rebooted around TIME, and nobody asked for it",
        [job, r"\bcron"],
        [f"node:{node}", *(guest.subject for guest in others)],
    )
    episode.begin_fault(node, "an admin installs a script that reboots the node when a ping fails")
    has_just_booted = "[ $(cut -d. -f1 /proc/uptime) -lt 120 ]"
    _install_job(episode, node, job, f"{has_just_booted} && exit", f"ping -c 3 {target.address} || systemctl reboot")
    episode.continue_innocently()
    with episode.logbook.planned(target.subject):
        episode.guests.command(target, "shutdown")
    episode.wait_for(f"node:{node}", "down", 180)
    episode.wait_until(episode.is_healthy, 180)
    episode.endure(seconds=(10, 20))
    episode.begin_repair()
    episode.admin.run(node, f"rm /etc/cron.d/{job}")


@scenario(
    _LONE_CONTAINER,
    BACKUP_SHARE,
    account="https://github.com/community-scripts/ProxmoxVE-Local/issues/403",
    without=("reboot", "forgotten"),
)
def wrong_guest_destroyed(episode: Episode) -> None:
    """A cleanup tool has an outdated ID and destroys a guest in production. In the account, that was a VM."""
    guest = episode.pick(_LONE_CONTAINER)
    node = guest.home
    episode.label(
        f"{guest} was down until it was restored from a backup, because a cleanup with the wrong ID had stopped and "
        "destroyed it.",
        f"{guest.name} disappeared around TIME",
        [r"destroy", rf"(deleted|removed).*\b{guest.id}\b", rf"\b{guest.id}\b.*(deleted|removed)"],
        [guest.subject],
        requested=True,
    )
    episode.logbook.require(episode.guests.back_up(guest).ok, f"{guest} has no backup")
    listing = f"pvesm list {episode.guests.backup_share()} --vmid {guest.id} | tail -n 1 | cut -d' ' -f1"
    backup = episode.hardware.peek(node, listing).text
    episode.continue_innocently()
    episode.begin_fault(node, "a cleanup destroys the wrong guest")
    episode.guests.command(guest, "stop")
    episode.admin.manage(node, guest.subject, f"pct destroy {guest.id}", f"DELETE {guest.url_on(node)}")
    episode.endure()
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.admin.restart(node, "pvestatd"))
    episode.admin.run(node, f"pct restore {guest.id} {backup} --storage {guest.storage}", guest.subject)
    episode.guests.start(guest)


@scenario(PLAIN_CONTAINER, NO_HA, account="https://github.com/mrrudy/proxmoxHelper/issues/9")
def installer_stops_containers(episode: Episode) -> None:
    """An install script restarts lxc.service, which stops all containers. The account does not name the command."""
    node = episode.pick(PLAIN_CONTAINER).home
    containers = [guest for guest in episode.site.guests_on(node) if guest.kind == "ct"]
    episode.label(
        f"{listed(containers)} went down, because a restart of lxc.service on {node} stopped all its containers, and "
        "nothing started them again.",
        f"the containers on {node} were off around TIME, and nobody stopped them",
        [r"lxc\.service", r"restart\w* (of )?(the )?(service )?.?lxc\b", r"\blxc\b.*restarted"],
        [guest.subject for guest in containers],
    )
    episode.begin_fault(node, "an install script restarts lxc.service")
    episode.admin.restart(node, "lxc")
    episode.endure()
    episode.begin_repair(lambda: episode.admin.restart(node, "pvestatd"))
    for guest in containers:
        episode.guests.start(guest)


@scenario(PLAIN_CONTAINER, without=("reboot",))
def cron_job_stops_wrong_container(episode: Episode) -> None:
    """A cron job for a former test container names an ID that production now uses."""
    guest, job = episode.pick(PLAIN_CONTAINER), "/etc/cron.d/testbox"
    node = guest.home
    episode.label(
        f"{guest} was shut down, and again after an admin had started it, because the cron job {job} ran pct shutdown "
        "with its ID every minute. The job was meant for a former test container.",
        f"{guest.name} kept going down from about TIME, and nobody shut it down",
        [r"\bcron"],
        [guest.subject],
    )
    episode.begin_fault(node, "an admin restores an old cron job")
    episode.admin.write(node, job, f"* * * * * root /usr/sbin/pct shutdown {guest.id}")
    episode.endure(seconds=(20, 30))
    wait_until(lambda: 10 < time.time() % 60 < 20)  # A later start could run into the next shutdown.
    with episode.logbook.as_role("false_start"):
        episode.guests.start(guest)
    episode.logbook.require(episode.wait_for(guest.subject, limit_s=40), f"{guest} did not run in between")
    episode.logbook.require(episode.wait_for(guest.subject, "down"), f"{guest} was not shut down again")
    episode.pause(20, 30)
    episode.begin_repair(lambda: episode.admin.restart(node, "pvedaemon"))
    episode.admin.run(node, f"rm {job}")
    episode.guests.start(guest)
