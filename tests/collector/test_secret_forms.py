"""The script of `collect` masks the same forms as the reports do."""

import re
import tarfile

import pytest
from fake_node import STUBS, build
from support.bundles.secret_forms import CLEAN, SECRETS

# Each example gets a value of its own, or it would be removed because another example revealed it.
EXAMPLES = [text.replace("Xk7pLq92", f"Xk7pL{number:03}") for number, text in enumerate(SECRETS)]
PLAIN_HOOKS = (
    "\tpost-up echo 1 > /proc/sys/net/ipv4/ip_forward && sleep 2\n"
    "\tpost-up /sbin/ethtool -K $IFACE tso off || true; ip route add 10.1.0.0/16 via 10.0.0.1\n"
    "\tpost-up iptables -t nat -A POSTROUTING -s '10.5.0.0/24' -o vmbr0 -j MASQUERADE\n"
    "\tpost-up /usr/local/bin/routes\n"
)
SECRET_HOOKS = (
    "pre-up echo walnut | wg set wg0 listen-port 1",
    "pre-up echo walnut>/run/wg0",
    "pre-up ip link add wg0 type wireguard && tunnel walnut",
    "post-up sleep 1; tunnel walnut",
    "post_up tunnel walnut",
    "up ip link set eno1 alias $(tunnel walnut)",
    "up ip netns exec inner tunnel walnut",
    "up PIN=walnut tunnel",
    "up tunnel<<<walnut",
    "up sysctl -w net.ipv4.tcp_fastopen_key=walnut",
    "up ip link set eno1 up \\\n\t\t&& tunnel \\\n\t\twalnut",
)
FILES = {
    "etc/network/interfaces.d/hooks": "".join(f"\t{hook}\n" for hook in SECRET_HOOKS) + PLAIN_HOOKS,
    "proc/cmdline": "root=/dev/sda1 rd.luks.key=Moor!Huhn7 quiet",
    "etc/hosts": "192.0.2.11 alpha Moor!Huhn7 Moor%21Huhn7\n",
    "etc/network/interfaces": "\tpost-up /usr/local/bin/notify unmarked\n\tpost-up /sbin/ip link set eno1 mtu 9000\n",
    "etc/pve/sdn/fabrics.cfg": "openfabric_fabric: mesh\n\tip_prefix 192.0.2.0/24\n",
    "etc/frr/frr.conf": (
        "enable password 8 walnut\n! walnut\ninterface eno2\n ip router openfabric mesh\n"
        " openfabric password md5 walnut\n ip ospf message-digest-key 1 md5 walnut\n"
        " ip ospf authentication-key walnut\n"
        " description walnut\n ip rip authentication string walnut\n  key-string walnut\n"
        " domain-password clear walnut\n"
    ),
}


def texts_of(node):
    with tarfile.open(node.bundle("alpha.tgz")) as archive:
        return {
            each.name[len("alpha/") :]: archive.extractfile(each).read().decode() for each in archive if each.isfile()
        }


@pytest.fixture(scope="module")
def gathered(tmp_path_factory):
    printed = {"dmesg": [re.sub("[«»]", "", text) for text in EXAMPLES], "lspci": CLEAN}
    stubs = {name: "\n".join(["cat <<'X'", *lines, "X"]) for name, lines in printed.items()}
    return texts_of(
        build(
            tmp_path_factory.mktemp("secrets") / "alpha",
            files=FILES,
            stubs=dict.fromkeys(STUBS) | stubs | {"uname": "echo alpha"},
        )
    )


def test_every_form_is_masked_in_command_output(gathered):
    lines = gathered["commands/dmesg.txt"].splitlines()[2:-1]
    leaks = [
        line
        for marked, line in zip(EXAMPLES, lines, strict=True)
        if "Xk7p" in line or any(secret in line for secret in re.findall("«(.*?)»", marked))
    ]
    assert leaks == []


def test_text_that_is_not_a_secret_is_kept(gathered):
    lines = gathered["commands/lspci.txt"].splitlines()[2:-1]
    assert [line for line in lines if line not in CLEAN] == []
    assert lines


def test_a_secret_found_in_one_file_is_removed_from_the_others(gathered):
    assert gathered["proc/cmdline"] == "root=/dev/sda1 rd.luks.key=(masked) quiet"
    assert gathered["etc/hosts"] == "192.0.2.11 alpha (masked) (masked)\n"


def test_arguments_of_hooks_are_left_out_except_those_of_network_tools(gathered):
    expected = "\tpost-up /usr/local/bin/notify (masked)\n\tpost-up /sbin/ip link set eno1 mtu 9000\n"
    assert gathered["etc/network/interfaces"] == expected


def test_a_hook_keeps_its_arguments_only_if_all_of_its_commands_are_network_tools(gathered):
    hooks = gathered["etc/network/interfaces.d/hooks"]
    assert "walnut" not in hooks
    assert hooks.endswith(PLAIN_HOOKS)
    assert hooks.count("\n") == FILES["etc/network/interfaces.d/hooks"].count("\n")


def test_fabrics_are_collected_without_the_passwords_and_keys_of_frr(gathered):
    assert "ip_prefix 192.0.2.0/24" in gathered["etc/pve/sdn/fabrics.cfg"]
    assert "interface eno2\n ip router openfabric mesh\n" in gathered["etc/frr/frr.conf"]
    assert "walnut" not in gathered["etc/frr/frr.conf"]


def test_no_setting_is_archived_if_masking_fails(make_node):
    texts = texts_of(make_node(stubs=dict.fromkeys(STUBS) | {"uname": "echo alpha", "grep": "exit 2"}))
    assert list(texts) == ["collect/manifest.tsv"]
    assert "masking failed" in texts["collect/manifest.tsv"]
