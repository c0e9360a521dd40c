"""A single node loses its power, freezes or is shut down."""

from drill.conditions import OF_A_REPAIR
from drill.episode import Episode
from drill.needs import BACKUP_SHARE, GUEST, NAS_VM, ON_NAS, ONE_NODE, PLAIN_CONTAINER

from .registry import scenario
from .steps import listed, start_slow_backup, wait_for_autostart

_FREEZE = "/dev/.hw/bin/freeze"
"""The lab's program that stops all processes and the network of a node until its power is cut."""


@scenario(ONE_NODE, NAS_VM, account="https://github.com/community-scripts/ProxmoxVED/issues/861", without=OF_A_REPAIR)
def nas_boots_after_node(episode: Episode) -> None:
    """The guests start before their storage is ready. The account proposes a hook script against that."""
    guest, dependents = episode.pick(NAS_VM), ON_NAS.guests(episode.site)
    node = guest.home
    episode.label(
        f"{node} and the NAS lost power. The node booted first, so {listed(dependents)} failed to start, because the "
        f"storage {guest.storage} was not online yet.",
        f"everything went down around TIME, and {guest.name} is still unreachable",
        [r"power", r"without (a |any )?(clean )?shut", r"unclean|abrupt|crash"],
        [f"node:{node}", guest.subject],
    )
    episode.begin_fault(None, "the power of the building fails")
    episode.hardware.cut_power(node)
    episode.hardware.set_nas("off")
    episode.pause(50, 80)
    episode.begin_repair()
    episode.hardware.power_on(node)
    episode.wait_until(lambda: episode.hardware.peek(node, "systemctl is-active pve-guests").ok, 240, step_s=5)
    episode.endure(seconds=(30, 50))
    episode.hardware.set_nas("ok")
    sequel = f"The storage recovered, but nobody has started {listed(dependents)}."
    episode.logbook.leave_broken(sequel, *(dependent.subject for dependent in dependents))


@scenario(ONE_NODE, GUEST, account="https://github.com/networkupstools/nut/issues/2104", without=("reboot",))
def ups_self_test_shuts_down(episode: Episode) -> None:
    """A monitor takes the self-test of a UPS for a power failure. A script stands in for the account's upsmon."""
    node, script, status = episode.pick_node(), "/usr/local/sbin/ups-monitor", "/run/ups.status"
    episode.label(
        f"{node} and all its guests were down until somebody powered it on, because ups-monitor.service shut it down "
        "cleanly when the UPS reported a low battery during a self-test.",
        "everything was down from about TIME, and we found the server powered off",
        [r"\bUPS\b", r"battery"],
        [f"node:{node}", *(guest.subject for guest in episode.site.guests)],
    )
    watch = f"until grep -qs LB {status}; do sleep 5; done"
    episode.admin.write(node, script, watch, "echo UPS on battery, battery is low", "sleep 5", "systemctl poweroff")
    service = ("[Service]", f"ExecStart=/bin/sh {script}", "SyslogIdentifier=ups-monitor")
    episode.admin.write(
        node, "/etc/systemd/system/ups-monitor.service", *service, "[Install]", "WantedBy=multi-user.target"
    )
    episode.admin.run(node, "systemctl enable --now ups-monitor")
    episode.pause(60, 90)
    episode.begin_fault(node, "the UPS reports a low battery during its self-test")
    report = f"echo OB LB > {status}; sleep 7; rm {status}"
    episode.hardware.happen(node, "the UPS tests its battery", report)
    episode.wait_for(f"node:{node}", "down", 240)
    episode.pause(60, 90)
    episode.begin_repair()
    episode.hardware.power_on(node)


@scenario(ONE_NODE, PLAIN_CONTAINER, BACKUP_SHARE, without=("reboot",))
def power_fails_twice_in_backup(episode: Episode) -> None:
    """The power fails during a backup, and again half a minute into the next boot."""
    guest = episode.pick(PLAIN_CONTAINER)
    node, subject = guest.home, f"node:{guest.home}"
    episode.label(
        f"{node} and all its guests were down, because the node lost power during a backup of {guest}, and again "
        "shortly after it had booted. The backup was not completed.",
        "everything was down for a few minutes around TIME",
        [r"power", r"without (a |any )?(clean )?shut", r"unclean|abrupt|crash"],
        [subject, *(other.subject for other in episode.site.guests)],
    )
    start_slow_backup(episode, guest)
    cut_at = episode.begin_fault(node, "the power fails twice")
    episode.logbook.infer(f"backup:{guest.subject}", "failing", cut_at)
    episode.hardware.cut_power(node)
    episode.pause(20, 40)
    with episode.logbook.as_role("repair"):
        episode.hardware.power_on(node)
    episode.wait_for(subject)
    episode.pause(30)
    episode.hardware.cut_power(node)
    episode.pause(20, 40)
    episode.begin_repair()
    episode.hardware.power_on(node)
    wait_for_autostart(episode, node)


@scenario(ONE_NODE, GUEST, without=("reboot",))
def lone_server_loses_power(episode: Episode) -> None:
    """A server without a UPS loses power, and boots when it returns."""
    node = episode.pick_node()
    episode.label(
        f"{node} and all its guests were down, because the node lost power. The guests started again at boot.",
        "everything was down for a few minutes around TIME",
        [r"power", r"without (a |any )?(clean )?shut", r"unclean|abrupt|crash"],
        [f"node:{node}", *(guest.subject for guest in episode.site.guests)],
    )
    episode.begin_fault(node, "the circuit of the server loses power")
    episode.hardware.cut_power(node)
    episode.pause(60, 100)
    episode.begin_repair()
    episode.hardware.power_on(node)


@scenario(ONE_NODE, GUEST, without=("reboot",))
def host_shut_down_instead_of_guest(episode: Episode) -> None:
    """An administrator means to shut a guest down, but has the node selected. No log shows that it was a mistake."""
    node, actor = episode.pick_node(), episode.admin.name
    episode.label(
        f"{node} and all its guests were down until somebody powered it on, because {actor} shut the node down.",
        "everything was down from about TIME, and we found the server powered off",
        [r"shut.?down|power(ed)?.?off"],
        [f"node:{node}", *(guest.subject for guest in episode.site.guests)],
        requested=True,
    )
    episode.begin_fault(node, "an admin shuts down the node instead of a guest")
    episode.admin.shut_down(node, "shutdown")
    episode.pause(60, 90)
    episode.begin_repair()
    episode.hardware.power_on(node)


@scenario(ONE_NODE, GUEST, without=("reboot",))
def frozen_server_power_cycled(episode: Episode) -> None:
    """A server freezes without a message, and somebody holds its power button."""
    node = episode.pick_node()
    episode.label(
        f"{node} and all its guests were down, because the node froze without logging anything, until somebody "
        "power-cycled it. The guests started again at boot.",
        "everything stopped responding around TIME, and we had to restart the server with the power button",
        [r"fr(oze|eez)|\bhung\b|lockup", r"without (a |any )?(clean )?shut", r"unclean|abrupt|crash"],
        [f"node:{node}", *(guest.subject for guest in episode.site.guests)],
    )
    episode.begin_fault(node, "the server freezes")
    # The console has to close first, or it would freeze too.
    episode.hardware.happen(node, "the server freezes", f"setsid -f sh -c 'sleep 1; {_FREEZE}' > /dev/null 2>&1")
    episode.logbook.require(episode.wait_until(episode.has_expected_effects), f"{node} did not freeze")
    episode.pause(90, 130)
    episode.begin_repair()
    episode.hardware.cut_power(node)
    episode.pause(8, 15)
    episode.hardware.power_on(node)
    wait_for_autostart(episode, node)
