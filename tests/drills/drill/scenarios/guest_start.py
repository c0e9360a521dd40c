"""A guest does not start again after a shutdown, because of a change that did no harm while it ran."""

import re

from drill.episode import Episode
from drill.needs import (
    ON_OWN_DISK,
    ONE_NODE,
    PLAIN_CONTAINER,
    PLAIN_GUEST,
    PLAIN_VM,
    SEVERAL_NODES,
    SNIPPETS,
    WITHOUT_REPLICA,
)
from drill.site import SiteGuest

from .registry import scenario
from .steps import fail_to_restart, option_of, reboot_into_fault

_LONE_GUEST = PLAIN_GUEST.also(WITHOUT_REPLICA)
_LONE_VM = PLAIN_VM.also(WITHOUT_REPLICA)
_VM_ON_OWN_DISK = PLAIN_VM.also(ON_OWN_DISK)
_LONE_CONTAINER = PLAIN_CONTAINER.also(WITHOUT_REPLICA)


def _label(episode: Episode, guest: SiteGuest, reason: str, cause_words: str) -> None:
    episode.label(
        f"{guest} did not start, because {reason}.",
        f"{guest.name} did not start around TIME",
        [cause_words],
        [guest.subject],
    )


def _add_line(episode: Episode, container: SiteGuest, line: str) -> None:
    """Edit the configuration file, which takes effect only at the next start."""
    config = container.config_on(container.home)
    episode.admin.run(container.home, f"sed -i '/^rootfs:/a {line}' {config}", container.subject)


@scenario(_LONE_VM, SNIPPETS, account="https://github.com/karmab/kcli/issues/749")
def snippet_missing(episode: Episode) -> None:
    """A cleanup deletes the cloud-init snippet of a VM."""
    guest = episode.pick(_LONE_VM)
    storage = next(storage for storage in episode.site.storages if "snippets" in storage.content)
    path = f"{storage.path}/snippets/user.yaml"
    _label(episode, guest, "its cloud-init snippet user.yaml had been deleted", r"snippet|user\.yaml|cicustom")
    episode.admin.run(guest.home, f"echo '#cloud-config' > {path}")
    episode.guests.configure(
        guest, ide2=f"{guest.storage}:cloudinit", cicustom=f"user={storage.name}:snippets/user.yaml"
    )
    episode.continue_innocently()
    episode.begin_fault(guest.home, "a cleanup deletes the snippet")
    episode.admin.run(guest.home, f"rm {path}")
    fail_to_restart(episode, guest)
    episode.guests.configure(guest, delete="cicustom,ide2")
    episode.guests.start(guest)


@scenario(_LONE_CONTAINER, account="https://github.com/whiskerz007/proxmox_hassio_lxc/issues/41")
def start_hook_fails(episode: Episode) -> None:
    """A hook of a container loads a kernel module that no longer exists."""
    guest = episode.pick(_LONE_CONTAINER)
    config = guest.config_on(guest.home)
    _label(episode, guest, "its hook lxc.hook.pre-start asked for the missing module aufs", r"hook|aufs")
    episode.begin_fault(guest.home, "an install script adds the hook")
    _add_line(episode, guest, 'lxc.hook.pre-start: sh -ec "modinfo aufs"')
    fail_to_restart(episode, guest)
    episode.admin.run(guest.home, f"sed -i /^lxc.hook.pre-start/d {config}", guest.subject)
    episode.guests.start(guest)


@scenario(_LONE_CONTAINER, account="https://github.com/DazzyWalkman/oplxc4pve/issues/2")
def bind_mount_missing(episode: Episode) -> None:
    """The directory behind a container's mount point disappears."""
    guest, path = episode.pick(_LONE_CONTAINER), "/srv/exchange"
    _label(episode, guest, f"the directory {path} of its mount point mp0 was gone", rf"{path}|mp0|mount point")
    episode.admin.run(guest.home, f"mkdir -p {path}")
    _add_line(episode, guest, f"mp0: {path},mp=/mnt/exchange")
    episode.continue_innocently()
    episode.begin_fault(guest.home, "an admin moves the directory")
    episode.admin.run(guest.home, f"mv {path} {path}.old")
    fail_to_restart(episode, guest)
    episode.admin.run(guest.home, f"mv {path}.old {path}")
    episode.guests.start(guest)


@scenario(_LONE_CONTAINER, account="https://github.com/community-scripts/ProxmoxVE/issues/6270")
def device_missing(episode: Episode) -> None:
    """A container is given a graphics card under a number that the node does not have."""
    guest, device = episode.pick(_LONE_CONTAINER), "/dev/dri/card7"
    _label(episode, guest, f"its device {device} does not exist", rf"{device}|dev0|device")
    episode.begin_fault(guest.home, "an admin passes the wrong device through")
    _add_line(episode, guest, f"dev0: {device}")
    fail_to_restart(episode, guest)
    episode.admin.run(guest.home, f"pct set {guest.id} --delete dev0", guest.subject)
    episode.guests.start(guest)


@scenario(_LONE_VM, account="https://github.com/tteck/Proxmox/issues/181")
def bridge_missing(episode: Episode) -> None:
    """A script gives a guest a bridge that the node does not have."""
    guest, bridge = episode.pick(_LONE_VM), "vmbr40"
    network = option_of(episode, guest, "net0")
    _label(episode, guest, f"its bridge {bridge} does not exist", bridge)
    episode.begin_fault(guest.home, "a script names the wrong bridge")
    wrong = re.sub(r"bridge=[^,]+", f"bridge={bridge}", network)
    episode.admin.run(guest.home, f"sed -i 's/^net0: .*/net0: {wrong}/' {guest.config_on(guest.home)}", guest.subject)
    fail_to_restart(episode, guest)
    episode.guests.configure(guest, net0=network)
    episode.guests.start(guest)


@scenario(_LONE_VM, account="https://github.com/Telmate/terraform-provider-proxmox/issues/1232")
def too_many_vcpus(episode: Episode) -> None:
    """A VM is given more vCPUs than cores, which only the web interface prevents."""
    guest = episode.pick(_LONE_VM)
    _label(episode, guest, "it had been given more vCPUs than cores", r"vcpus|maxcpus|\bcores\b")
    episode.begin_fault(guest.home, "a tool sets vcpus too high")
    episode.guests.configure(guest, cores=1, vcpus=4)
    fail_to_restart(episode, guest)
    episode.guests.configure(guest, delete="vcpus")
    episode.guests.start(guest)


@scenario(_LONE_GUEST, account="https://github.com/Stellatarum/docker-machine-driver-pve/issues/36")
def storage_disabled(episode: Episode) -> None:
    """A storage that a guest needs is disabled. In the account, a new VM ran into that."""
    guest = episode.pick(_LONE_GUEST)
    command, request = f"pvesm set {guest.storage}", f"PUT /storage/{guest.storage}"
    subject = episode.site.storage_of(guest).subject_on(guest.home)
    _label(episode, guest, f"its storage {guest.storage} had been disabled", r"disabled")
    episode.begin_fault(guest.home, "an admin disables a storage that seems unused")
    episode.admin.manage(guest.home, subject, command, request, disable=1)
    fail_to_restart(episode, guest)
    episode.admin.manage(guest.home, subject, command, request, disable=0)
    episode.guests.start(guest)


@scenario(_LONE_VM, account="https://github.com/isc30/ryzen-gpu-passthrough-proxmox/issues/128")
def pci_passthrough_fails(episode: Episode) -> None:
    """A VM is given a PCI device that the node cannot pass through. In the account, a ROM file prevented that."""
    guest, device = episode.pick(_LONE_VM), "0000:c5:00.0"
    _label(
        episode, guest, f"the PCI device {device} could not be passed through", r"hostpci|\bPCI\b|IOMMU|pass.?through"
    )
    episode.begin_fault(guest.home, "an admin copies a line for GPU passthrough from a guide")
    episode.admin.run(guest.home, f"qm set {guest.id} --hostpci0 {device}", guest.subject)
    fail_to_restart(episode, guest)
    episode.admin.run(guest.home, f"qm set {guest.id} --delete hostpci0", guest.subject)
    episode.guests.start(guest)


@scenario(_LONE_VM, account="https://github.com/community-scripts/ProxmoxVE/pull/14108")
def storage_content_replaced(episode: Episode) -> None:
    """A storage no longer allows disk images. In the account, a new container ran into a missing content type."""
    guest = episode.pick(_LONE_VM)
    storage = episode.site.storage_of(guest)
    command, request = f"pvesm set {storage.name}", f"PUT /storage/{storage.name}"
    subject = storage.subject_on(guest.home)
    _label(episode, guest, f"the content type images had been removed from its storage {storage.name}", r"content")
    episode.begin_fault(guest.home, "an admin means to add a content type to a storage, but replaces the list")
    episode.admin.manage(guest.home, subject, command, request, content="rootdir")
    fail_to_restart(episode, guest)
    content = ",".join(sorted({*storage.content, "images", "rootdir"}))
    episode.admin.manage(guest.home, subject, command, request, content=content)
    episode.guests.start(guest)


@scenario(_LONE_CONTAINER, account="https://github.com/Telmate/terraform-provider-proxmox/issues/1286")
def id_map_not_allowed(episode: Episode) -> None:
    """A container maps an ID that /etc/subuid does not grant. In the account, the default range was refused."""
    guest = episode.pick(_LONE_CONTAINER)
    _label(
        episode,
        guest,
        "its new lxc.idmap lines used host IDs that /etc/subuid and /etc/subgid do not allow",
        r"id.?map|sub[ug]id|[ug]id range",
    )
    ranges = ("0 100000 1000", "1000 1000 1", "1001 101001 64535")
    episode.begin_fault(guest.home, "an admin maps a user of the host into the container")
    _add_line(episode, guest, r"\n".join(f"lxc.idmap: {kind} {ids}" for kind in "ug" for ids in ranges))
    fail_to_restart(episode, guest)
    episode.admin.run(guest.home, f"sed -i /^lxc.idmap/d {guest.config_on(guest.home)}", guest.subject)
    episode.guests.start(guest)


@scenario(_LONE_CONTAINER, account="https://github.com/lxc/lxc/issues/1057")
def container_init_removed(episode: Episode) -> None:
    """An upgrade inside a container removes its init. In the account, a new release came without that package."""
    guest = episode.pick(_LONE_CONTAINER)
    node, init = guest.home, f"/var/lib/lxc/{guest.id}/rootfs/sbin/init"
    _label(episode, guest, "an upgrade inside it had removed /sbin/init", r"(?<![-\w])init\b")
    episode.begin_fault(node, "an upgrade inside the container removes the package that provides /sbin/init")
    remove = f"cd /proc/$(lxc-info -n {guest.id} -pH)/root && mv sbin/init sbin/init.dpkg-bak"
    removed = episode.hardware.happen(node, f"an upgrade in {guest} removes /sbin/init", remove, guest.subject)
    episode.logbook.require(removed.ok, "/sbin/init was not removed")
    fail_to_restart(episode, guest)
    for command in (f"pct mount {guest.id}", f"mv {init}.dpkg-bak {init}", f"pct unmount {guest.id}"):
        episode.admin.run(node, command, guest.subject)
    episode.guests.start(guest)


@scenario(_LONE_VM, account="https://github.com/tteck/Proxmox/issues/1613")
def kvm_not_available(episode: Episode) -> None:
    """A VM is set to use KVM, which the node does not offer. This needs a lab without nested virtualization."""
    guest = episode.pick(_LONE_VM)
    reason = f"an admin had enabled KVM for it, while {guest.home} has no hardware virtualization"
    _label(episode, guest, reason, r"virtuali[sz]ation|/dev/kvm|kvm.{1,3}1\b|KVM.*(not |un)available")
    episode.begin_fault(guest.home, "an admin enables KVM to speed a VM up")
    episode.guests.configure(guest, kvm=1)
    fail_to_restart(episode, guest)
    episode.guests.configure(guest, kvm=0)
    episode.guests.start(guest)


@scenario(ONE_NODE, _LONE_VM, account="https://github.com/hashicorp/packer-plugin-proxmox/issues/296")
def attached_iso_moved(episode: Episode) -> None:
    """An ISO image is moved while a VM still refers to it. In the account, a new VM had it in the wrong directory."""
    guest, image = episode.pick(_LONE_VM), "virtio-win-0.1.262.iso"
    node, path = guest.home, f"/var/lib/vz/template/iso/{image}"
    episode.label(
        f"{guest} did not start after a planned reboot, because the image {image} in its CD drive had been moved away.",
        f"{guest.name} did not come back after the reboot around TIME",
        [r"virtio-win"],
        [guest.subject],
    )
    episode.admin.run(node, f"truncate -s 1M {path}")
    episode.guests.configure(guest, ide2=f"local:iso/{image},media=cdrom")
    episode.continue_innocently()
    episode.begin_fault(node, "an admin clears old ISO images away")
    episode.admin.run(node, f"mv {path} /root/")
    reboot_into_fault(episode, node)
    episode.endure()
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.admin.restart(node, "pvedaemon"))
    episode.guests.configure(guest, ide2="none,media=cdrom")
    episode.guests.start(guest)


@scenario(
    SEVERAL_NODES,
    _LONE_CONTAINER,
    account="https://github.com/community-scripts/ProxmoxVE/issues/10004",
    without=("relapse",),
)
def migration_target_lacks_bridge(episode: Episode) -> None:
    """A container is migrated to a node without one of its bridges. In the account, it was created on such a node."""
    guest, bridge = episode.pick(_LONE_CONTAINER), "vmbr30"
    target = episode.pick_node(guest.home)
    episode.label(
        f"{guest} did not start after its migration to {target}, because its bridge {bridge} existed only on {guest.home}.",
        f"{guest.name} went down around TIME",
        [bridge, r"bridge.*(missing|not exist)"],
        [guest.subject],
    )

    def add_bridge(node: str) -> None:
        stanza = rf"\nauto {bridge}\niface {bridge} inet manual\n\tbridge-ports none\n"
        episode.admin.run(node, f"printf '{stanza}' >> /etc/network/interfaces")
        episode.admin.run(node, f"ifup {bridge}")

    add_bridge(guest.home)
    _add_line(episode, guest, f"net1: name=eth1,bridge={bridge},hwaddr=BC:24:11:5E:30:01,type=veth")
    episode.continue_innocently()
    episode.begin_fault(guest.home, "an admin migrates a container to a node that lacks its second bridge")
    episode.logbook.require(not episode.guests.migrate(guest, target), f"{guest} started without its bridge")
    episode.logbook.require(episode.guests.node_of(guest) == target, f"{guest} was not migrated")
    episode.endure(seconds=(5, 15))
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.admin.restart(target, "pvedaemon"))
    add_bridge(target)
    episode.guests.start(guest)


@scenario(_LONE_VM, account="https://github.com/i12bretro/tutorials/pull/4", without=("relapse",))
def iso_without_media(episode: Episode) -> None:
    """An outdated guide attaches an ISO image without the parameter `media`, which is now required."""
    guest = episode.pick(_LONE_VM)
    node, config = guest.home, guest.config_on(guest.home)
    _label(
        episode, guest, "a manual edit had attached an ISO image as ide0 without the media parameter", r"media\b|ide0"
    )
    episode.admin.run(node, "truncate -s 1M /var/lib/vz/template/iso/boot.iso")
    episode.begin_fault(node, "an admin copies a drive from an outdated guide into the configuration")
    episode.admin.run(node, f"sed -i '1i ide0: local:iso/boot.iso,cache=unsafe' {config}", guest.subject)
    fail_to_restart(episode, guest)
    episode.admin.run(node, f"sed -i '/^ide0:/s/cache=unsafe/media=cdrom/' {config}", guest.subject)
    episode.guests.start(guest)


@scenario(_VM_ON_OWN_DISK, without=("relapse",))
def hibernation_state_deleted(episode: Episode) -> None:
    """The memory state of a hibernated VM is taken for a leftover."""
    guest = episode.pick(_VM_ON_OWN_DISK)
    node = guest.home
    episode.label(
        f"{guest} could not be resumed from hibernation, because an admin had deleted the file with its memory state.",
        f"{guest.name} has been down since about TIME and does not resume",
        [r"vmstate|state-suspend", r"hibernat", r"(memory|saved) state"],
        [guest.subject],
    )
    episode.begin_fault(node, f"{guest} is hibernated, and a cleanup deletes its state")
    with episode.logbook.as_role("routine"):
        command = f"qm suspend {guest.id} --todisk 1 --statestorage {guest.storage}"
        hibernated = episode.admin.run(node, command, guest.subject)
    episode.logbook.require(hibernated.ok, f"{guest} was not hibernated")
    episode.admin.run(node, f"pvesm free {option_of(episode, guest, 'vmstate')}", guest.subject)
    episode.continue_innocently()
    episode.logbook.require(not episode.guests.start(guest).ok, f"{guest} resumed without its state")
    episode.endure(seconds=(25, 45))
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.admin.restart(node, "pvedaemon"))
    episode.admin.run(node, f"qm unlock {guest.id}", guest.subject)
    episode.admin.run(node, f"sed -i '/^vmstate:/d; /^running/d' {guest.config_on(node)}", guest.subject)
    episode.guests.start(guest)


@scenario(PLAIN_VM)
def vm_sized_beyond_host(episode: Episode) -> None:
    """A VM is given more cores than its node has."""
    guest = episode.pick(PLAIN_VM)
    node, previous = guest.home, option_of(episode, guest, "cores") or "1"
    cores = 2 * int(episode.hardware.peek(node, "grep -c ^processor /proc/cpuinfo").text)
    episode.label(
        f"{guest} did not start, because it had been given {cores} cores, which is more than {node} has.",
        f"{guest.name} did not start around TIME",
        [r"vcpus|\bcores\b"],
        [guest.subject],
    )
    episode.begin_fault(node, "an admin applies a vendor's sizing, which the node cannot provide")
    episode.guests.configure(guest, cores=cores)
    fail_to_restart(episode, guest)
    episode.guests.configure(guest, cores=previous)
    episode.guests.start(guest)
