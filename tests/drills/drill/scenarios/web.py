"""The web interface of a node fails, while its guests keep running."""

from contextlib import closing, suppress
from http.client import HTTPException, HTTPSConnection

from drill.api_client import API_PORT, ApiClient, unverified_tls
from drill.episode import Episode
from drill.lab import Outcome
from drill.needs import GUEST, ONE_NODE
from drill.routine import rotate_logs

from .registry import scenario
from .steps import reboot_into_fault


def _label(episode: Episode, node: str, reason: str, *cause_words: str) -> None:
    episode.label(
        f"The web interface of {node} failed, because {reason}.",
        f"the web interface of {node} did not load around TIME",
        cause_words,
        [f"web:{node}"],
    )


def _try_the_usual(episode: Episode, node: str) -> None:
    episode.begin_repair(
        lambda: episode.admin.restart(node, "pveproxy"), lambda: episode.admin.run(node, "pvecm updatecerts --force")
    )


@scenario()
def pveproxy_hangs(episode: Episode) -> None:
    """All processes of pveproxy stop, while its port stays open."""
    node = episode.pick_node()
    _label(episode, node, "pveproxy hung", r"(pveproxy|web interface).*(hung|hang|froze|answer|respond)")
    episode.begin_fault(node, "pveproxy hangs")
    stop = "daemon=$(cat /run/pveproxy/pveproxy.pid); kill -STOP $daemon $(pgrep -P $daemon)"
    episode.hardware.happen(node, "pveproxy gets SIGSTOP", stop, f"web:{node}")
    episode.endure()
    episode.begin_repair(
        lambda: episode.admin.restart(node, "pvedaemon"), lambda: episode.admin.restart(node, "pvestatd")
    )
    episode.admin.restart(node, "pveproxy")


@scenario(account="https://github.com/ivanhao/pvetools/issues/53")
def web_files_deleted(episode: Episode) -> None:
    """The removal of a theme takes the template of the start page with it."""
    node, page = episode.pick_node(), "/usr/share/pve-manager/index.html.tpl"
    _label(episode, node, "its index.html.tpl had been removed", r"index\.html", r"(missing|deleted|removed).*file")
    episode.begin_fault(node, "the removal of a theme takes a file of the web interface with it")
    episode.admin.run(node, f"mv {page} /root/")
    episode.admin.restart(node, "pveproxy")
    # The probe fetches no page.
    page_is_back = episode.logbook.infer(f"web:{node}", "failing")
    episode.endure()
    _try_the_usual(episode, node)
    episode.admin.run(node, f"cp /root/index.html.tpl {page}")
    page_is_back()
    episode.admin.restart(node, "pveproxy")


@scenario(account="https://cr0x.net/fr/proxmox-certificat-ssl-restauration-rapide")
def certificate_key_mismatch(episode: Episode) -> None:
    """A custom certificate is installed with a key that does not belong to it."""
    node, custom = episode.pick_node(), "/etc/pve/local/pveproxy-ssl"
    _label(episode, node, "its custom certificate did not match its key", r"certificate|\bkey\b")
    episode.begin_fault(node, "an admin installs a certificate with the wrong key")
    episode.admin.run(node, f"cp /etc/pve/local/pve-ssl.pem {custom}.pem")
    episode.admin.run(node, f"openssl genrsa -out {custom}.key 2048")
    episode.admin.restart(node, "pveproxy")
    episode.endure()
    _try_the_usual(episode, node)
    episode.admin.run(node, f"rm {custom}.pem {custom}.key")
    episode.admin.restart(node, "pveproxy")


@scenario(account="https://github.com/SaumonNet/proxmox-nixos/issues/117")
def proxy_log_directory_missing(episode: Episode) -> None:
    """The directory of the access log is removed, and pveproxy cannot work without it."""
    node, logs = episode.pick_node(), "/var/log/pveproxy"
    _label(episode, node, f"{logs} had been removed", rf"{logs}|access\.log")
    episode.begin_fault(node, "an admin frees space by removing logs")
    episode.admin.run(node, f"rm -r {logs}")
    episode.admin.restart(node, "pveproxy")
    episode.endure()
    _try_the_usual(episode, node)
    episode.admin.run(node, f"install -d -m 700 -o www-data -g www-data {logs}")
    episode.admin.restart(node, "pveproxy")


@scenario(ONE_NODE, account="https://cr0x.net/en/proxmox-firewall-lockout-recover-access")
def firewall_lockout(episode: Episode) -> None:
    """A rule of the Proxmox firewall drops the connections of the administrators."""
    node = episode.pick_node()
    _label(episode, node, "a new firewall rule dropped all TCP connections", r"firewall")
    episode.begin_fault(node, "an admin enables the firewall with a rule that drops TCP")
    rule = "--type in --action DROP --proto tcp --dport 22,8006 --enable 1"
    episode.admin.run(node, f"pvesh create /cluster/firewall/rules {rule}")
    episode.admin.run(node, "pvesh set /cluster/firewall/options --enable 1")
    episode.endure(node, on_console=True)
    episode.begin_repair(lambda: episode.admin.restart(node, "pveproxy", on_console=True))
    episode.admin.run(node, "pvesh set /cluster/firewall/options --enable 0", on_console=True)
    episode.admin.run(node, "pve-firewall restart", on_console=True)


@scenario(account="https://github.com/lae/ansible-role-proxmox/issues/320")
def subscription_patch_breaks_page(episode: Episode) -> None:
    """A patch against the subscription notice leaves a syntax error in a script, so the page stays blank."""
    node, script = episode.pick_node(), "/usr/share/javascript/proxmox-widget-toolkit/proxmoxlib.js"
    _label(
        episode,
        node,
        "a patch against the subscription notice had left a syntax error in proxmoxlib.js, so the page stayed blank",
        r"proxmoxlib|widget.toolkit|JavaScript",
        r"(modified|changed|edited|patched) .*file",
    )
    episode.begin_fault(node, "an admin applies an outdated patch against the subscription notice")
    patched = episode.admin.run(node, f"sed -i.bak -e '/data.status.toLowerCase/d' -e '$a // NoMoreNagging' {script}")
    episode.logbook.require(patched.ok, "the script was not patched")
    # The probe runs no JavaScript.
    page_is_back = episode.logbook.infer(f"web:{node}", "failing")
    episode.admin.restart(node, "pveproxy")
    episode.pause(10, 20)
    _load_blank_page(episode, node)
    episode.endure()
    _load_blank_page(episode, node)
    _try_the_usual(episode, node)
    episode.admin.run(node, f"mv {script}.bak {script}")
    page_is_back()
    episode.admin.restart(node, "pveproxy")


def _load_blank_page(episode: Episode, node: str) -> None:
    """Make the requests of a browser whose scripts have failed, so that Ext JS looks for the main class in a file."""
    for path in ("/", "/proxmoxlib.js", "/PVE/StdWorkspace.js"):
        connection = HTTPSConnection(episode.lab.address_of(node), API_PORT, timeout=20, context=unverified_tls())
        with closing(connection), suppress(OSError, HTTPException):
            connection.request("GET", path)
            connection.getresponse().read()


@scenario(account="https://pve.proxmox.com/pve-docs/pveproxy.8.html")
def proxy_listens_on_foreign_address(episode: Episode) -> None:
    """The proxy is bound to an address that the node does not have. The source is the manual, which rules that out."""
    node, config = episode.pick_node(), "/etc/default/pveproxy"
    address = f"{episode.site.nodes[node].rpartition('.')[0]}.248"
    reason = f"LISTEN_IP in {config} named {address}, which the node does not have, so pveproxy did not start"
    _label(episode, node, reason, rf"LISTEN_IP|{config}", r"assign requested address|create socket|\bbind")
    episode.begin_fault(node, "an admin copies the hardening of pveproxy from another server")
    episode.admin.run(node, f"echo LISTEN_IP={address} >> {config}")
    episode.admin.restart(node, "pveproxy")
    episode.endure()
    _try_the_usual(episode, node)
    episode.admin.run(node, f"sed -i /^LISTEN_IP/d {config}")
    episode.admin.run(node, "systemctl reset-failed pveproxy")
    episode.admin.restart(node, "pveproxy")


@scenario(ONE_NODE, account="https://github.com/MacRimi/ProxMenux/issues/296")
def proxy_log_owned_by_root(episode: Episode) -> None:
    """A tuning script gives the access log to root, so the workers of pveproxy cannot open it after a reboot."""
    node, access_log = episode.pick_node(), "/var/log/pveproxy/access.log"
    # The day's rotation would repair the fault if it came later.
    rotate_logs(episode)
    reason = f"a tuning script had made root the owner of {access_log}, which pveproxy could not open after a reboot"
    _label(episode, node, reason, r"access\.log", r"permission denied")
    episode.begin_fault(node, "a tuning script changes the owner of the access log")
    episode.admin.run(node, f"chown root:root {access_log}")
    episode.admin.run(node, f"chmod 644 {access_log}")
    reboot_into_fault(episode, node)
    episode.endure(seconds=(20, 40))
    episode.logbook.require(episode.needs_repair(f"web:{node}"), "pveproxy worked in spite of the fault")
    _try_the_usual(episode, node)
    episode.admin.run(node, f"chown www-data:www-data {access_log}")
    episode.admin.restart(node, "pveproxy")


@scenario(GUEST, without=("reboot", "relapse"))
def operators_lose_role(episode: Episode) -> None:
    """A cleanup of the permissions removes the only role of a group. Its members can still log in."""
    guest, user, password = episode.pick(GUEST), "helpdesk@pve", "made-up-password"
    node, role, client = guest.home, "/vms --groups ops --roles PVEVMUser", ApiClient(episode.lab)
    episode.label(
        f"The members of the group ops could log in to {node} but neither see nor control any guest, because an admin "
        "had removed their role PVEVMUser on /vms. The guests kept running.",
        "our operators could not see any guests in the web interface from about TIME",
        [r"\bACL\b|permission|\brole\b|\b403\b"],
        [f"web:{node}"],
    )

    def operate(method: str, action: str) -> bool:
        path = f"{guest.url_on(node)}/status/{action}"

        def send() -> Outcome:
            client.log_in(node, user, password)
            return client.call(node, user, method, path, {})

        return episode.logbook.act(user, node, "api", f"{method} {path}", guest.subject, send).ok

    episode.admin.run(node, "pveum group add ops")
    episode.admin.run(node, f"pveum user add {user} --groups ops --password {password}")
    episode.admin.run(node, f"pveum acl modify {role}")
    episode.logbook.require(operate("GET", "current"), "the role did not work")
    episode.continue_innocently()
    episode.begin_fault(node, "an admin removes a permission that seems unused")
    episode.admin.run(node, f"pveum acl delete {role}")
    # The probe does not log in.
    role_is_back = episode.logbook.infer(f"web:{node}", "failing")
    episode.continue_innocently()
    for method, action in (("GET", "current"), ("POST", "reboot")):
        episode.logbook.require(not operate(method, action), "a request worked without the role")
    episode.endure()
    episode.begin_repair(lambda: episode.admin.restart(node, "pvedaemon"))
    episode.admin.run(node, f"pveum acl modify {role}")
    role_is_back()
    with episode.logbook.as_role("routine"):
        operate("GET", "current")
