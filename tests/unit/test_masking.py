"""Masking: which parts of a text are secrets, and which only look like some."""

import re

import pytest
from hypothesis import given
from hypothesis import strategies as st

from pveforensics.masking import MASK, MAY_HOLD_SECRET, mask_fields, mask_lines, mask_secrets, mask_texts

HEAD = "2026-11-22T11:13:10.208308+00:00 pve1 app[7]: "

SECRETS = (
    "invalid token «Xk7pLq92»",
    'user bob logged in, password "«Xk7pLq92»" refused',
    "set password to «Xk7pLq92»",
    "useradd -p «Xk7pLq92» bob",
    "secret_id=«Xk7pLq92» role_id=5",
    "GET /api2/json/nodes?token=«Xk7pLq92» Authorization: PVEAPIToken=root@pam!backup=«Xk7pLq92»",
    "BACKUP_SECRET_KEY=«Xk7pLq92/ab» restic snapshots",
    "mysqldump -u root -p«Xk7pLq92» nextcloud",
    "rsync --password «Xk7pLq92» nas::data",
    "sshpass -p«Xk7pLq92» ssh root@pve2",
    "Bearer «eyJhbGciOiJFUzI1NiJ9.eyJzdWIiOiJhZG1pbiJ9.Xk7pLq92abc»",
    "mount -t cifs //nas/s /mnt -o username=bob,password=«Xk7pLq92»,vers=3.0",
    "mount -t cifs //nas/s /mnt -o user=bob%«Xk7pLq92»,rw",
    "pvesm add cifs nas --server nas --username bob --password '«Xk7pLq92 y Xk7pLq92»'",
    "postgresql://bob:«Xk7pLq92»@db/x failed",
    "PVEAuthCookie=PVE%3Aroot@pam%3A«69217CB1%3A%3AXk7pLq92abc%2Bx%3D%3D»",
    "CSRFPreventionToken: «69217CB1:Xk7pLq92abc»",
    "ticket=«PVEVNC:69217CB1::Xk7pLq92abc==»",
    '{"username":"bob","password":"«Xk7pLq92»","n":1}',
    '{\\"username\\":\\"bob\\",\\"password\\":\\"«Xk7pLq92»\\",\\"n\\":1}',
    "{'password': '«PL\\'Xk7pLq92»', 'user': 'bob'}",
    "password%3D«Xk7pLq92%26user%3Dbob»",
    "node.session.auth.password = «Xk7pLq92»",
    "iscsiadm -m node -o update -n node.session.auth.password -v «Xk7pLq92»",
    "chap_secret=«Xk7pLq92»",
    "PrivateKey = «gXk7pLq927Yk2mN9qR4sT6vW8zA1bC3dE5fG7hJ9kL0mN=»",
    "PresharedKey: «Xk7pLq92»",
    "curl -u bob:«Xk7pLq92» https://nas/",
    "smbclient //nas/s -U bob%«Xk7pLq92» -c ls",
    "ipmitool -I lanplus -H bmc -U root -P «Xk7pLq92» power status",
    "fence_ipmilan -a 10.0.0.9 -l admin -p «Xk7pLq92» -o reboot",
    "kvm -vnc unix:/x,password=on -object secret,id=sec0,data=«Xk7pLq92»,format=raw",
    "root:$6$«rounds=5000$Xk7pLq92/abcdefgh»:19000:0",
    "hash $2b$«12$Xk7pLq92abcdefghijklmnopqrstuv»",
    "key = «AQXk7pLq92AAAAABAAcXk7pLq92Xk7pLq92Xk7pLq92xab==»",
    "ssh-ed25519 «AAAAC3NzaC1lZDI1NTE5AAAAIXk7pLq92» root@pve1",
    "https://hooks.slack.com/«services/T0/B0/Xk7pLq92»",
    "https://discord.com/api/webhooks/«123/Xk7pLq92»",
    "https://api.telegram.org/bot«123456:Xk7pLq92»/sendMessage",
    "POST https://chat/hooks/«Xk7pLq92» 200",
    "Cookie: «session=Xk7pLq92; theme=dark»",
    "X-Api-Key: «Xk7pLq92»",
    "Authorization: Basic «Xk7pLq92==»",
    '"Authorization": "Bearer «Xk7pLq92»"',
    'Authorization: Digest «username="bob", response="Xk7pLq92"»',
    "-----BEGIN PRIVATE KEY-----«MIIXk7pLq92abc»-----END PRIVATE KEY-----",
    "BORG_PASSPHRASE=«Xk7pLq92» borg create",
    "MYSQL_PWD=«Xk7pLq92» mysqldump",
    "the NAS password is «Xk7pLq921»",
    "vncpassword: «Xk7pLq92»",
    "cipassword: «Xk7pLq92»",
    "<password>«Xk7pLq92»</password>",
    'password: "«Xk7pLq92»"',
    "passwd=«Xk7pLq92»;user=bob",
    "echo «root:Xk7pLq92» | chpasswd",
    "echo «Xk7pLq92» | passwd --stdin bob",
    "openssl rsa -passin «pass:Xk7pLq92» -in x",
    'PBS_PASSWORD="«Xk7pLq92»" proxmox-backup-client backup',
    "PBSAPIToken=root@pbs!x:«Xk7pLq92»",
    "incominguser bob «Xk7pLq92»",
    "machine nas login bob password «Xk7pLq92»",
    "token=«ghp_Xk7pLq92abcdefghijkl»",
    "wget --password=«Xk7pLq92» --user=bob",
    "userPassword:: «Xk7pLq92»",
    "api_key=«Xk7pLq92»&x=1",
    "ldapsearch -x -D cn=admin -w «Xk7pLq92» -b dc=x",
    "redis-cli -h x -a «Xk7pLq92» ping",
    "rbd map --id admin --secret «Xk7pLq92» pool/x",
    "options secret=«AQXk7pLq92AAAAABAAcXk7pLq92Xk7pLq92Xk7pLq92xab==»,name=admin",
    "corosync.conf key: «Xk7pLq92abcdefghijklmnopqrstuv»",
    "https://nas.example/x?sig=«Xk7pLq92»&v=1",
    "url https://«Xk7pLq92abcdefghijklm»@git.example/x.git",
    "pwd = «Xk7pLq92»",
)
"""Each secret stands between « and »."""

CLEAN = (
    "the token is 3000/3650 ms on most nodes",
    "Loaded X.509 cert 'Build time key: 5f0c9d41e7a3b2860d1c4f7e9a8b3c2d1e0f9a8b'",
    "systemd-ask-password-console.path: Deactivated successfully.",
    "Dispatch Password Requests to Console: done",
    "Sense Key : Medium Error [current]",
    "[TOTEM ] Token: 3650 consensus: 4380",
    "ssh: Host key verification failed.",
    "Failed password for root from 203.0.113.7 port 5 ssh2",
    "Accepted password for bob from 203.0.113.7 port 5 ssh2",
    "Accepted publickey for root from 10.0.0.1 port 5 ssh2: RSA SHA256:2Wd1Vk0Tn3A7MDENGbPxRfiCYzz8Lq2Wd1Vk0Tn3Aabc",
    "pam_unix(passwd:chauthtok): password changed for bob",
    "password changed for bob",
    "token: 3000",
    "token: 1000",
    "  token_coefficient: 650",
    "totem.token (u32) = 3000",
    "runtime.config.totem.token (u32) = 3650",
    "Token has not been received in 2737 ms",
    "The token was lost in the OPERATIONAL state.",
    "token_retransmits_before_loss_const: 10",
    "A processor failed, forming new configuration: token timed out (3650ms), waiting 4380ms for consensus.",
    "PWD=/root ; USER=root ; COMMAND=/usr/bin/ls",
    "TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/bin/ssh -p 22 pve2",
    "authentication failure; rhost=::1 user=root@pam msg=Authentication failure",
    "authentication failure; logname= uid=0 euid=0 tty=ssh ruser= rhost=1.2.3.4  user=root",
    "UPID:pve1:0000ABCD:00001234:69217CB1:vzdump:100:root@pam:",
    "boot_id=4f1e0a9b8c7d4e6f9a0b1c2d3e4f5a6b",
    "fingerprint 4A:5B:6C:7D:8E:9F:4A:5B:6C:7D:8E:9F:4A:5B:6C:7D:8E:9F:4A:5B",
    "sha256 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
    "Access denied for user 'bob'@'nas' (using password: YES)",
    "mount error(13): Permission denied; password: incorrect for user bob",
    "invalid PVE ticket",
    "unable to read file '/etc/pve/priv/token.cfg'",
    "Warning: permanently added 'pve2' (ED25519) to the list of known hosts.",
    "got inotify poll request in wrong process - disabling inotify",
    "http://10.0.0.1:8006/api2/json?mail=bob@example.com",
    "ssh://root@pve2:22/x",
    "secretfile=/etc/ceph/secret",
    "keyring = /etc/pve/priv/ceph.keyring",
    "TOTEM: authkey: /etc/corosync/authkey",
    "possible SYN flooding on port 8006. Sending cookies.",
    "failed to load key: permission denied",
    "public key: AAAAB3NzaC1yc2EAAAADAQABAAABgQ",
    "nsswitch passwd: files systemd",
    'audit: type=1400 apparmor="DENIED" operation="mount" info="failed flags match" profile="lxc-101_</var/lib/lxc>"',
    "vmbr0: port 2(tap100i0) entered forwarding state",
    "auth_tok expired; token expired: request a new one",
    "/usr/lib/x86_64-linux-gnu/kronosnet/crypto_nss.so/kronosnet/plugins/A1b",
    "corosync[43]: [KNET  ] host: host: 2 (passive) best link: 0 (pri: 1)",
)


@pytest.mark.parametrize("before", ["", "\t", HEAD])
@pytest.mark.parametrize("marked", SECRETS)
def test_a_secret_is_masked_and_what_stands_around_it_stays(marked, before):
    text = before + re.sub("[«»]", "", marked)
    masked = before + re.sub("«.*?»", MASK, marked)
    assert mask_secrets(text) == masked
    assert mask_secrets(masked) == masked
    assert re.search(MAY_HOLD_SECRET, text)


@pytest.mark.parametrize("before", ["", "\t", HEAD])
@pytest.mark.parametrize("text", CLEAN)
def test_what_is_no_secret_stays(text, before):
    assert mask_secrets(before + text) == before + text


@given(
    st.lists(
        st.sampled_from(
            [
                "token",
                "lost",
                "password",
                "for",
                "root",
                "key",
                "pve1",
                "3000",
                "changed",
                "10.0.0.1",
                "user",
                "failed,",
            ]
        )
    )
)
def test_a_sentence_about_secrets_has_none(words):
    text = "Note " + " ".join(words) + "."
    assert mask_secrets(text) == text


@given(st.text(alphabet="ab1 =:'\"\\,;&%@/-$(){}", max_size=60))
def test_masking_twice_is_masking_once(noise):
    once = mask_secrets(f"password={noise} token: {noise}")
    assert mask_secrets(once) == once


def test_the_short_last_line_of_a_key_is_masked_with_it():
    lines = [
        "-----BEGIN OPENSSH PRIVATE KEY-----",
        "b3BlbnNzaC1rZXk",
        "AAEC",
        "-----END OPENSSH PRIVATE KEY-----",
        "done.",
    ]
    assert mask_lines(lines) == (lines[0], MASK, MASK, lines[3], lines[4])
    assert mask_lines(["started", "AAEC"]) == ("started", "AAEC")


def test_values_without_secrets_are_the_same_objects():
    fields = {"node": "pve1", "reason": "timeout"}
    assert mask_fields(fields) is fields
    assert mask_texts(fields) is fields
    assert mask_texts({"a": ["password=abc", 3]}) == {"a": [f"password={MASK}", 3]}
