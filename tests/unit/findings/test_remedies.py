"""Commands in remedies: each value is one argument, whatever a log says, and what is not known is never typed."""

import shlex

import pytest
from hypothesis import given
from hypothesis import strategies as st

from pveforensics.findings.index import FactMatch
from pveforensics.findings.remedies import fill_command, write_remedies
from pveforensics.findings.sentences import SentenceWords
from pveforensics.rulepack.clauses import RemedyTemplate
from pveforensics.timebase import Instant, TimeBasis


def words(node="alpha", **fields):
    return SentenceWords({"x": FactMatch(node, None, None, fields)}, {"node": node}, dated=True)


@pytest.mark.parametrize(
    ("template", "value", "command"),
    [
        ("zpool status {x.fields.v}", "tank", "zpool status tank"),
        ("zpool status {x.fields.v}", "a b", "zpool status 'a b'"),
        ("fuser -v {x.fields.v}", "/var/lock/a;id", "fuser -v '/var/lock/a;id'"),
        ("cat /var/log/pve/replicate/{x.fields.v}", "$(id)", "cat /var/log/pve/replicate/'$(id)'"),
        ("systemctl status '{x.fields.v}'", r"mnt-pve-nas\x2dvm.mount", r"systemctl status 'mnt-pve-nas\x2dvm.mount'"),
        ("awk '/{x.fields.v}/' f", "eth0", "awk '/eth0/' f"),
        ("awk '/{x.fields.v}/' f", "a'b", ""),
        ("qm config {x.fields.v}", "--skiplock", ""),
        ("qm config {x.fields.v}", "1\n2", ""),
        ("qm config {x.fields.unknown}", "1", ""),
        ("pvesm set {x.fields.v} --password", "192.0.2.9", ""),
        ("umount /mnt/pve/{x.fields.v}", "vault media", ""),
        ("pvesm set {x.fields.v} --password", "vault-2", "pvesm set vault-2 --password"),
        ("qm config 100", "1", "qm config 100"),
    ],
)
def test_a_command_is_omitted_unless_each_value_is_one_argument(template, value, command):
    assert fill_command(template, words(v=value)) == command


@given(st.text(min_size=1))
def test_whatever_a_log_says_stays_one_argument(value):
    command = fill_command("umount {x.fields.v}", words(v=value))
    assert command == "" or len(shlex.split(command)) == 2


def test_the_fix_for_a_failure_is_omitted_once_it_is_over():
    templates = (RemedyTemplate("Start it again", lasting=True), RemedyTemplate("Add a link", "later"))
    assert [each.text for each in write_remedies(templates, words(), over=True)] == ["Add a link"]
    assert len(write_remedies(templates, words(), over=False)) == 2


def test_an_unnamed_node_is_not_offered_as_the_place_to_run_a_command():
    (remedy,) = write_remedies(
        (RemedyTemplate("Look", "look", "uptime", node="{node}"),), words(node="unknown"), over=False
    )
    assert remedy.node == ""


def test_an_approximate_time_widens_the_range_of_a_command():
    moment = Instant(3_600_000_000, error_us=60_000_000)
    wording = SentenceWords({"x": FactMatch("alpha", moment, moment)}, {}, dated=True)
    command = fill_command("journalctl --since {x.start} --until {x.end}", wording)
    assert command == "journalctl --since '1970-01-01 00:59:00 UTC' --until '1970-01-01 01:01:01 UTC'"


@pytest.mark.parametrize(
    ("node", "basis", "zone"),
    [
        ("alpha", TimeBasis.YEAR_INFERRED, ""),
        ("alpha", TimeBasis.STATED, " UTC"),
        ("beta", TimeBasis.YEAR_INFERRED, " UTC"),
    ],
)
def test_a_command_names_no_guessed_time_zone(node, basis, zone):
    moment = Instant(3_600_000_000, basis=basis)
    wording = SentenceWords({"x": FactMatch(node, moment, moment)}, {}, dated=True, without_zone=frozenset({"alpha"}))
    assert fill_command("journalctl --since {x.start}", wording) == f"journalctl --since '1970-01-01 01:00:00{zone}'"


@pytest.mark.parametrize(
    ("template", "text"),
    [
        ("Start {guests} again", "Start the guest again"),
        ("Check the log of job {x.fields.jobid} on {node}", "Check the log of the job on alpha"),
        ("Check {x.fields.unit}[[ on {x.fields.peer}]]", "Check the service"),
        ("{x.fields.ifname} must be up", "The interface must be up"),
        ("Review the tasks before {x.start}", "Review the tasks before the time of the incident"),
        ("Check pool {x.fields.pool} for unknown devices", "Check pool tank for unknown devices"),
    ],
)
def test_a_step_describes_what_the_logs_do_not_name(template, text):
    (remedy,) = write_remedies((RemedyTemplate(template, "press"),), words(peer="unknown", pool="tank"), over=False)
    assert remedy.text == text


def test_a_step_is_omitted_if_its_text_or_caution_needs_an_unknown_number():
    limit = "Keep at most {x.fields.count} copies"
    templates = (RemedyTemplate(limit, "press"), RemedyTemplate("Prune the backups", "press", caution=limit))
    assert write_remedies(templates, words(), over=False) == ()


def test_a_command_is_omitted_if_it_names_an_unidentified_node():
    assert fill_command("ssh {x.node} uptime", words(node="unknown")) == ""
