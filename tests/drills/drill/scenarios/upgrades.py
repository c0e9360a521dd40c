"""An upgrade brings a bug, or leaves packages that do not work together. The new versions and their bugs are made up."""

import re

from drill.episode import Episode
from drill.needs import CONTAINER, NO_HA, ONE_NODE, PLAIN_VM
from drill.site import SiteGuest

from .kernel_log import INFO, logging_command
from .packages import Edit, build_update
from .registry import scenario
from .steps import fail_to_restart, listed, reboot_into_fault, wait_for_autostart

_MODULES = "/usr/share/perl5/PVE"
_DAEMONS = "pvedaemon pveproxy pvestatd"


@scenario(ONE_NODE, CONTAINER, NO_HA)
def container_package_regresses(episode: Episode) -> None:
    """A new pve-container has a bug in its pre-start hook, which shows at the reboot after the upgrade."""
    node, containers = episode.pick_node(), CONTAINER.guests(episode.site)
    bug = Edit(f"{_MODULES}/LXC/Setup.pm", "/^sub pre_start_hook/,/^}/s/protected_call/protected_run/")
    update = build_update(episode, node, "pve-container", bug)
    episode.label(
        f"{listed(containers)} did not start after a reboot of {node}, because the upgrade of {update} had brought a "
        "bug that made the pre-start hook of every container fail.",
        "no container came back from the reboot around TIME, but the VMs did",
        [r"pve-container(?!@)", r"(package|software) (upgrade|update)", r"regression"],
        [container.subject for container in containers],
    )
    episode.begin_fault(node, "an admin installs a version of pve-container that has a bug")
    episode.admin.run(node, f"dpkg -i {update.new_file}")
    reboot_into_fault(episode, node)
    wait_for_autostart(episode, node)
    episode.logbook.require(not episode.guests.start(containers[0]).ok, "a container started in spite of the bug")
    episode.endure(seconds=(20, 40))
    episode.begin_repair(lambda: episode.guests.start(containers[-1]), lambda: episode.admin.restart(node, "pvedaemon"))
    episode.admin.run(node, f"dpkg -i {update.old_file}")
    for container in containers:
        episode.guests.start(container)


def _crash_qemu(episode: Episode, guest: SiteGuest) -> None:
    """Imitate a segmentation fault. SIGKILL leaves no core dump that could fill the lab."""
    node = guest.home
    process = int(episode.hardware.peek(node, f"cat /run/qemu-server/{guest.id}.pid").text)
    base = 0x550000000000 + episode.random.randrange(1 << 28) * 0x1000
    line = (
        f"kvm[{process}]: segfault at 18 ip {base + 0x8C41D7:016x} sp 00007ffd3b6e52a0 error 4 in "
        f"qemu-system-x86_64[8c41d7,{base + 0x335000:x}+6ae000] likely on CPU 1 (core 1, socket 0)"
    )
    command = f"{logging_command((INFO, line))}; kill -KILL {process}"
    episode.hardware.happen(node, f"the QEMU process of {guest} crashes", command, guest.subject)
    episode.wait_for(guest.subject, "down", 30)


@scenario(PLAIN_VM, without=("reboot",))
def new_qemu_crashes(episode: Episode) -> None:
    """A VM is restarted to run on a new QEMU, which crashes twice. The other VMs still run on the old one."""
    guest = episode.pick(PLAIN_VM)
    node = guest.home
    update = build_update(episode, node, "pve-qemu-kvm")
    episode.label(
        f"{guest} went down twice, because its QEMU process crashed with a segmentation fault that the upgrade of "
        f"{update} had introduced. No other VM had been restarted since the upgrade.",
        f"{guest.name} was suddenly off around TIME, and again soon after we started it",
        [r"pve-qemu-kvm", r"segfault|segmentation fault|SIGSEGV", r"(QEMU|kvm).*crash"],
        [guest.subject],
    )
    episode.begin_fault(node, "an admin installs a version of QEMU that has a bug")
    episode.admin.run(node, f"dpkg -i {update.new_file}")
    episode.continue_innocently()
    with episode.logbook.planned(guest.subject):
        episode.guests.command(guest, "shutdown")
        episode.guests.start(guest)
        episode.wait_for(guest.subject)
    episode.pause(70, 110)
    _crash_qemu(episode, guest)
    episode.pause(40, 60)
    with episode.logbook.as_role("false_start"):
        episode.guests.start(guest)
    episode.wait_for(guest.subject)
    episode.pause(50, 80)
    _crash_qemu(episode, guest)
    episode.endure(seconds=(30, 50))
    episode.begin_repair(lambda: episode.admin.restart(node, "pvedaemon"))
    episode.admin.run(node, f"dpkg -i {update.old_file}")
    episode.guests.start(guest)


@scenario(ONE_NODE, NO_HA, without=("relapse",))
def upgrade_interrupted(episode: Episode) -> None:
    """The upgrade dies between two packages, of which the first needs a new module from the second."""
    node, marker = episode.pick_node(), "/run/.session-drops"
    add_module = f"mkdir -p .{_MODULES}; echo 'package PVE::Cmd; 1;' > .{_MODULES}/Cmd.pm"
    kill_dpkg_once = f"if rm {marker} 2>/dev/null; then kill -KILL $PPID; fi"
    add_script = f"printf '%s\\n' '#!/bin/sh' '{kill_dpkg_once}' > DEBIAN/preinst; chmod 755 DEBIAN/preinst"
    common = build_update(episode, node, "libpve-common-perl", change=f"{add_module}; {add_script}; touch {marker}")
    use_module = Edit(f"{_MODULES}/Storage.pm", "/^use PVE::DataCenterConfig;/i use PVE::Cmd;")
    dependency = f"{common.name} (>= {common.new_version})"
    storage = build_update(episode, node, "libpve-storage-perl", use_module, depends=dependency)
    episode.label(
        f"The web interface of {node} was down, because an interrupted upgrade had unpacked {storage.name} "
        f"{storage.new_version} without {common.name} {common.new_version}. pvedaemon, pveproxy and pvestatd lacked "
        "the module PVE/Cmd.pm and did not start again. The guests kept running.",
        f"the web interface of {node} refused connections from about TIME",
        [
            r"(interrupted|incomplete|unfinished|partial).*(upgrade|update|dpkg)",
            r"(upgrade|update|dpkg).*(interrupted|incomplete|not (finish|complete))",
            r"half-installed|libpve-(common|storage)-perl",
            r"PVE(/|::)Cmd",
        ],
        [f"web:{node}"],
    )
    episode.begin_fault(node, "dpkg is killed in the middle of an upgrade")
    upgrade = episode.admin.run(node, f"dpkg -i {storage.new_file} {common.new_file}")
    episode.logbook.require(not upgrade.ok, "the upgrade was not interrupted")
    episode.continue_innocently()
    episode.admin.restart(node, _DAEMONS)
    episode.endure()
    episode.begin_repair(
        lambda: episode.admin.restart(node, "pveproxy"), lambda: episode.admin.run(node, "dpkg --configure -a")
    )
    episode.admin.run(node, f"dpkg -i {common.new_file} {storage.new_file}")
    episode.admin.run(node, f"systemctl reset-failed {_DAEMONS}")
    episode.admin.restart(node, _DAEMONS)


@scenario(PLAIN_VM, NO_HA, without=("reboot",))
def qemu_left_behind(episode: Episode) -> None:
    """An administrator upgrades qemu-server alone, although it needs a newer QEMU."""
    guest = episode.pick(PLAIN_VM)
    node = guest.home
    major = int(re.findall(r"version (\d+)", episode.hardware.peek(node, "kvm --version").text)[0]) + 1
    script = rf"/kvmver !~/s/< [0-9]\+)/< {major})/; /old QEMU binary/s/at least [0-9.]\+/at least {major}.0/"
    minimum = Edit(f"{_MODULES}/QemuServer.pm", script)
    update = build_update(episode, node, "qemu-server", minimum, depends=f"pve-qemu-kvm (>= {major}.0)")
    episode.label(
        f"{guest} did not start after a shutdown, because an admin had upgraded {update} on {node} without "
        f"pve-qemu-kvm. The new version needs QEMU {major}.0, and dpkg had left it unconfigured.",
        f"{guest.name} did not start again around TIME",
        [
            r"old QEMU|QEMU.*(too old|older)",
            r"qemu-server(?!/)|pve-qemu-kvm",
            r"(partial|incomplete).*(upgrade|update)",
        ],
        [guest.subject],
    )
    episode.begin_fault(node, "an admin upgrades one package without its dependency")
    episode.admin.run(node, f"dpkg -i {update.new_file}")
    episode.admin.restart(node, "pvedaemon")
    fail_to_restart(episode, guest)
    episode.admin.run(node, f"dpkg -i {update.old_file}")
    episode.admin.restart(node, "pvedaemon")
    episode.guests.start(guest)
