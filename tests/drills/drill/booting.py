"""Brings a base up, turns its optional parts on, and shuts it down again."""

import time

from .episode import Episode
from .errors import DrillError
from .lab import run_command
from .logbook import log
from .needs import HA_GUEST, PLAIN_GUEST
from .waiting import wait_between_jobs

_RECORDER_UNIT = "pveforensics-recorder"


def boot(episode: Episode) -> None:
    """Switch all machines on, and wait for the web interfaces and the quorum."""
    for machine in episode.site.machines:
        episode.hardware.power_on(machine)
    for machine in episode.site.machines:
        episode.lab.admit(machine)
    episode.probe.watch_network()
    for node in episode.nodes:
        episode.wait_for(f"web:{node}", limit_s=240)
        if len(episode.nodes) > 1:
            episode.wait_for(f"quorum:{node}")


def start_guests(episode: Episode) -> None:
    """Start the guests that a boot leaves stopped."""
    for guest in HA_GUEST.guests(episode.site):
        episode.guests.request_ha_state(guest, "started")
    for guest in episode.site.manual_guests:
        episode.guests.start(guest)


def wait_until_up(episode: Episode) -> None:
    """Wait until everything works. Outages count from then on."""
    if not episode.wait_until(episode.is_healthy, 300):
        raise DrillError(f"The base did not come up: {episode.probe.troubles()}")
    episode.logbook.ready_at = time.time()
    log.info("the base is up")


def enable_recorder(episode: Episode) -> None:
    """Turn the recorder on for this and all later boots."""
    for node in episode.nodes:
        outcome = episode.admin.run(node, f"systemctl enable --now {_RECORDER_UNIT}")
        if not outcome.ok:
            raise DrillError(f"The recorder did not start on {node}: {outcome.text}")


def enable_firewall(episode: Episode) -> None:
    """Turn the firewall on with its defaults, which drop the pings between nodes. Only the workstation is exempt."""
    node = episode.pick_node()
    client = run_command(episode.lab.ssh(node, "root", "echo ${SSH_CLIENT%% *}"), 30).text.rpartition("\n")[2]
    rules = [f"IN ACCEPT -source {address}" for address in (client, episode.site.probe) if address]
    episode.admin.write(node, "/etc/pve/firewall/cluster.fw", "[OPTIONS]", "enable: 1", "", "[RULES]", *rules)


def require_recorder(episode: Episode) -> None:
    """Make the episode invalid unless the recorder runs on all nodes."""
    _require_on_each_node(episode, f"systemctl is-active {_RECORDER_UNIT}", "the recorder did not keep running")


def require_firewall(episode: Episode) -> None:
    """Make the episode invalid unless all nodes filter their packets."""
    _require_on_each_node(episode, "iptables-save | grep -q PVEFW-INPUT", "the firewall was off")


def _require_on_each_node(episode: Episode, test: str, doubt: str) -> None:
    for node in episode.nodes:
        episode.logbook.require(episode.hardware.peek(node, test).ok, f"{doubt} on {node}")


def shut_down_site(episode: Episode) -> None:
    """Power everything off as planned. The guests and HA stop first, while there is a quorum."""
    with episode.logbook.planned(*episode.probe.latest):
        for node in episode.nodes:
            episode.admin.request(node, f"POST /nodes/{node}/stopall", awaits_task=False)
        for guest in PLAIN_GUEST.guests(episode.site):
            episode.wait_for(guest.subject, "down")
        if HA_GUEST.is_met(episode.site):
            for node in episode.nodes:
                episode.admin.run(node, "systemctl stop pve-ha-lrm pve-ha-crm")
        wait_between_jobs()
        for node in episode.nodes:
            episode.admin.run(node, "systemctl poweroff")
        for node in episode.nodes:
            if not episode.wait_for(f"node:{node}", "down", 240):
                raise DrillError(f"{node} did not power off.")
        # The console ends shortly before the journal is closed.
        episode.pause(8)
        for machine in episode.site.machines:
            episode.lab.power(machine, "off")
        episode.pause(2)
