"""However a command writes an address, neither a redacted report nor a brief shows it."""

import random
import re

import pytest
from support.documents.anonymized import BriefWriter

from pveforensics.case import schema
from pveforensics.common.command_lines import shorten_command
from pveforensics.model import Evidence
from pveforensics.redaction.name_map import read_map
from pveforensics.redaction.redactor import Redactor

NODES = [schema.Node(name="alpha", addresses=["10.0.0.1"])]
REPORT = schema.Document(schema=schema.SCHEMA, nodes=NODES)
NOTICE = schema.Document(schema=schema.SCHEMA, nodes=NODES, guest_story=schema.GuestStory(guest="vm:100"))
PRIVATE = re.compile(r"(?<!\d)(?:77\W+93|4711\W+815)")
BEFORE = (
    "",
    "",
    "",
    "^",
    r"\b",
    r"\<",
    r"\t",
    r"\1",
    r"\3",
    ".",
    ".*",
    "address ",
    r"address\ ",
    "address#040",
    "eth0.",
)
AFTER = ("", "", "", "$", r"\b", r"\>", "/24", r"\/24", ".*", ":8006", "-1", " ")
COMMANDS = (
    *["sed -i {quote}s{by}{old}{by}{new}{by}g{quote} /etc/network/interfaces"] * 4,
    "sed -i -e {quote}/{old}/a{new}{quote} /etc/hosts",
    "sh -c 'echo IN DROP -source {old}{by}{new} >> /etc/pve/firewall/cluster.fw'",
    "cp /etc/hosts.{plain} /root/{plain}{by}old",
    "ip route add {plain}/32 via {plain}",
    "qm set 100 --net0 ip={plain}/24,gw={plain}",
)


def compose(chance):
    def plain():
        return f"{chance.choice((10, 45, 172))}.77.93.{chance.randrange(1, 255)}"

    def written():
        address = plain() if chance.random() < 0.8 else f"2001:4711:815::{chance.randrange(99)}"
        escape = chance.choice(("{}", "{}", "{}", "{}", r"\{}", r"\\{}", "[{}]", r"\)\{}\("))
        return (
            chance.choice(BEFORE) + re.sub("[.:]", lambda mark: escape.format(mark[0]), address) + chance.choice(AFTER)
        )

    marks = {"by": chance.choice("///|#,:;@!%+~-=._"), "quote": chance.choice(("", "'", '"'))}
    return chance.choice(COMMANDS).format(old=written(), new=written(), plain=plain(), **marks)


def sudo(command):
    return f"May  4 10:00:00 alpha sudo[7]: root : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/bin/{command}"


def redact(text):
    line = Evidence("syslog", 1, "alpha", text)
    redactor = Redactor(read_map(None))
    redactor.learn(line)
    return redactor.redact(line).text


@pytest.mark.parametrize("seed", range(3))
def test_no_separator_or_escape_reveals_an_address(seed):
    chance = random.Random(seed)
    private = BriefWriter(NOTICE)
    shown = list(filter(PRIVATE.search, (shorten_command(compose(chance)) for _ in range(600))))
    assert len(shown) > 100
    for command in shown:
        outputs = (redact(sudo(command)), private.log_line(sudo(command)), private.prose(f"root ran `{command}`."))
        assert not list(filter(PRIVATE.search, outputs)), command


def test_an_address_is_not_kept_as_the_directory_of_a_file():
    assert not PRIVATE.search(redact(sudo("rm /var/log/10.77.93.4/20260504")))


def test_a_redacted_edit_stays_readable():
    line = redact(sudo("sed -i s/10.77.93.4/10.77.93.5/ /etc/hosts"))
    assert line.endswith("s/198.18.1.101/198.18.1.102/ /etc/hosts")


@pytest.mark.parametrize("address", ["10.77.93.4", "fd00:4711::4", "BC:24:11:77:93:04"])
def test_a_notice_has_only_the_addresses_of_nodes(address):
    sentence = f"The host 10.0.0.1 did not reach {address}."
    assert BriefWriter(NOTICE).prose(sentence) == sentence.replace(address, "[address]")
    assert BriefWriter(REPORT).prose(sentence) == sentence


def test_a_command_in_any_brief_keeps_only_networks_and_nodes():
    sentence = "It ran `ip route add 10.5.0.0/16 via 10.77.93.4 src 10.0.0.1`."
    assert BriefWriter(REPORT).prose(sentence) == sentence.replace("10.77.93.4", "[address]")
