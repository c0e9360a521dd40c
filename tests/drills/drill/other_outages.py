"""Outages that are not on the ticket and have nothing to do with its fault. A report must not lead with one."""

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Literal, NamedTuple

from .episode import Episode
from .logbook import Interlude, Plan
from .needs import BACKUP_SHARE, PLAIN_CONTAINER, PLAIN_VM, Need
from .truth import TrueFault

OtherKind = Literal["vm", "container", "web", "storage"]

QUIET_S = 100
"""At least this long lies between two outages, so that the scorer can tell them apart."""


class OtherOutage(NamedTuple):
    """A short failure with its repair."""

    play: Callable[[Episode], None]
    needs: tuple[Need, ...]


@contextmanager
def _incident(episode: Episode, name: str, node: str | None, text: str, subjects: list[str]) -> Iterator[None]:
    """Keep the actions of the block and the outages of these subjects apart from those of the ticket."""
    logbook, fault = episode.logbook, TrueFault(time.time(), node, text)
    with logbook.belonging_to(name), logbook.as_role("fault"):
        yield
    for subject in subjects:
        logbook.require(episode.wait_for(subject), f"{subject} did not recover from the other outage")
    logbook.interludes.append(Interlude(name, fault, Plan(subjects, fault.at, time.time())))


def _notice(episode: Episode) -> None:
    episode.pause(45, 70)
    episode.logbook.role = "repair"


def _vm_crashes(episode: Episode) -> None:
    guest = episode.pick(PLAIN_VM)
    node = episode.guests.node_of(guest)
    with _incident(episode, "vm-crash", node, f"the process of {guest} crashed", [guest.subject]):
        kill = f"kill -9 $(cat /run/qemu-server/{guest.id}.pid)"
        episode.hardware.happen(node, f"the process of {guest} crashes", kill, guest.subject)
        _notice(episode)
        episode.guests.start(guest)


def _container_dies(episode: Episode) -> None:
    guest = episode.pick(PLAIN_CONTAINER)
    node = episode.guests.node_of(guest)
    with _incident(episode, "container-crash", node, f"the init process of {guest} was killed", [guest.subject]):
        kill = f"kill -9 $(lxc-info -n {guest.id} -pH)"
        episode.hardware.happen(node, f"the init process of {guest} gets SIGKILL", kill, guest.subject)
        _notice(episode)
        episode.guests.start(guest)


def _certificate_is_wrong(episode: Episode) -> None:
    node, custom = episode.pick_node(), "/etc/pve/local/pveproxy-ssl"
    text = f"the web interface of {node} failed, because an admin installed a certificate with the wrong key"
    with _incident(episode, "certificate", node, text, [f"web:{node}"]):
        episode.admin.run(node, f"cp /etc/pve/local/pve-ssl.pem {custom}.pem; openssl genrsa -out {custom}.key 2048")
        episode.admin.restart(node, "pveproxy")
        _notice(episode)
        episode.admin.run(node, f"rm {custom}.pem {custom}.key")
        episode.admin.restart(node, "pveproxy")


def _backup_share_is_stale(episode: Episode) -> None:
    name, share = episode.guests.backup_share(), episode.site.backup_storage
    text = f"the NAS rejected the file handles of the backup storage {name} as stale"
    with _incident(episode, "backup-share", None, text, episode.on_each_node(f"storage:{name}@")):
        episode.hardware.set_nas("stale", share)
        _notice(episode)
        episode.hardware.set_nas("ok", share)


OTHER_OUTAGES: dict[OtherKind, OtherOutage] = {
    "vm": OtherOutage(_vm_crashes, (PLAIN_VM,)),
    "container": OtherOutage(_container_dies, (PLAIN_CONTAINER,)),
    "web": OtherOutage(_certificate_is_wrong, ()),
    "storage": OtherOutage(_backup_share_is_stale, (BACKUP_SHARE,)),
}
