"""The cluster has its quorum, but one node cannot send data to another over SSH."""

from collections.abc import Callable
from ipaddress import ip_network

from drill.api_client import ApiClient
from drill.episode import Episode
from drill.needs import GUEST, WITH_REPLICA
from drill.site import SiteGuest
from drill.waiting import wait_between_jobs

from .interfaces import lan_bridge
from .registry import scenario

_REPLICATED_GUEST = GUEST.also(WITH_REPLICA)
_SERVICE_HOST = 250
"""The host number of an address that no base uses."""


def _pick_job(episode: Episode) -> tuple[SiteGuest, str]:
    """Return a replicated guest and the target of its job."""
    guest = episode.pick(_REPLICATED_GUEST)
    return guest, str(guest.replica)


def _endure_failing_job(episode: Episode, guest: SiteGuest, false_start: Callable[[], object]) -> None:
    """Let the next scheduled run fail. The repair follows."""
    episode.endure(seconds=(20, 40))
    episode.begin_repair(lambda: episode.guests.replicate(guest), false_start)


@scenario(_REPLICATED_GUEST, account="https://github.com/tis24dev/proxsave/issues/42")
def ssh_host_key_changed(episode: Episode) -> None:
    """A node gets new SSH host keys, which its peers do not know. In the account, that followed a restore.

    The runner's own SSH client must accept changed host keys.
    """
    guest, target = _pick_job(episode)
    episode.label(
        f"The replication of {guest} to {target} failed, because an admin had regenerated the SSH host keys of "
        f"{target}, and the cluster's ssh_known_hosts still had the old one.",
        f"the replication of {guest.name} failed from about TIME",
        [r"host.?keys?", r"known.hosts", r"ssh-keygen"],
        [guest.replication],
    )
    wait_between_jobs()
    episode.begin_fault(target, "an admin regenerates the SSH host keys")
    episode.admin.run(target, "rm /etc/ssh/ssh_host_* && ssh-keygen -A && systemctl restart ssh")
    _endure_failing_job(episode, guest, lambda: episode.admin.restart(guest.home, "pvescheduler"))
    episode.admin.run(target, "pvecm updatecerts")


@scenario(_REPLICATED_GUEST, account="https://github.com/LINBIT/linstor-gateway/issues/33")
def second_address_in_migration_network(episode: Episode) -> None:
    """A node gets a service address in the migration network, which replication uses too."""
    guest, target = _pick_job(episode)
    lan = ip_network(f"{episode.site.nodes[target]}/24", strict=False)
    address = f"{lan[_SERVICE_HOST]}/24 dev {lan_bridge(episode, target)}"
    episode.label(
        f"The replication of {guest} to {target} failed, because an admin had given {target} the second address "
        f"{lan[_SERVICE_HOST]} in the migration network {lan}, which made its migration address ambiguous.",
        f"the replication of {guest.name} failed from about TIME",
        [rf"{lan[_SERVICE_HOST]}\b", r"(second|multiple|several|two|more than one)\b.*address", r"ip address add"],
        [guest.replication],
    )
    migration = f"type=secure,network={lan}"
    episode.admin.manage(guest.home, None, "pvesh set /cluster/options", "PUT /cluster/options", migration=migration)
    episode.continue_innocently()
    episode.begin_fault(target, "an admin adds a service address to a node")
    episode.admin.run(target, f"ip address add {address}")
    _endure_failing_job(episode, guest, lambda: episode.admin.restart(target, "ssh"))
    episode.admin.run(target, f"ip address del {address}")


@scenario(_REPLICATED_GUEST)
def root_login_disabled(episode: Episode) -> None:
    """One node is hardened against SSH logins of root, on which the cluster depends. Many guides recommend that."""
    guest, target = _pick_job(episode)
    config = "/etc/ssh/sshd_config.d/00-hardening.conf"
    episode.label(
        f"The replication of {guest} to {target} failed, because an admin had set PermitRootLogin no on {target}.",
        f"the replication of {guest.name} failed from about TIME",
        [r"PermitRootLogin|sshd_config", r"root.*login", r"SSH.*(denied|refus|reject|authenticat)", r"publickey"],
        [guest.replication],
    )
    wait_between_jobs()
    episode.begin_fault(target, "an admin follows a guide to SSH hardening")
    episode.admin.run(target, f"echo 'PermitRootLogin no' > {config}")
    episode.admin.restart(target, "ssh")
    episode.endure(guest.home, seconds=(20, 40))
    episode.begin_repair(
        lambda: episode.guests.replicate(guest), lambda: episode.admin.run(guest.home, "pvecm updatecerts")
    )
    episode.admin.run(target, f"rm {config}", on_console=True)
    episode.admin.restart(target, "ssh", on_console=True)


@scenario(_REPLICATED_GUEST, account="https://github.com/ChrisTitusTech/linutil/issues/1091")
def shell_banner_breaks_replication(episode: Episode) -> None:
    """Root's shell prints a banner in every SSH session. In the account, that broke rsync and scp."""
    guest, target = _pick_job(episode)
    episode.label(
        f"The replication of {guest} failed, because /root/.bashrc on {target} printed a banner, which the job took "
        "for the JSON response of that node.",
        f"replication errors for {guest.name} since about TIME",
        [r"bashrc|banner", r"malformed JSON"],
        [guest.replication],
    )
    wait_between_jobs()
    episode.begin_fault(target, "an admin adds a banner to the shell of root")
    episode.admin.run(target, "echo 'echo Production host, handle with care' >> /root/.bashrc")
    # The banner would corrupt a bundle that is collected on the target.
    episode.endure(guest.home)
    episode.begin_repair(
        lambda: episode.guests.replicate(guest), lambda: episode.admin.restart(guest.home, "pvescheduler")
    )
    episode.admin.run(target, "sed -i '/^echo Production host/d' /root/.bashrc")


@scenario(_REPLICATED_GUEST, without=("reboot", "forgotten"))
def root_password_expires(episode: Episode) -> None:
    """A password policy makes root's old password expire, so PAM also refuses logins with a key."""
    guest, target = _pick_job(episode)
    episode.label(
        f"The replication of {guest} to {target} failed, because an admin had limited the age of root's password on "
        f"{target} to 90 days. The password was older, so SSH demanded a new one before it ran any command.",
        f"the replication of {guest.name} failed from about TIME",
        [r"password.*(expir|aged|change required)", r"expired.*password", r"\bchage\b"],
        [guest.replication],
    )
    backdate = r'sed -i -E "s/^(root:[^:]*):[0-9]*:/\1:$(($(date +%s) / 86400 - 400)):/" /etc/shadow'
    episode.hardware.peek(target, backdate)
    wait_between_jobs()
    episode.begin_fault(target, "an admin applies a password policy to root")
    episode.admin.run(target, "chage --maxdays 90 root")
    # The probe does not log in.
    if not ApiClient(episode.lab).log_in(target, "root@pam").ok:
        episode.logbook.infer(f"web:{target}", "failing", episode.logbook.actions[-1].at)
    episode.endure(guest.home, seconds=(20, 40))
    episode.begin_repair(
        lambda: episode.guests.replicate(guest), lambda: episode.admin.restart(target, "ssh", on_console=True)
    )
    episode.admin.run(target, "chage --maxdays 99999 root", on_console=True)
    episode.logbook.end_inferred(f"web:{target}")
