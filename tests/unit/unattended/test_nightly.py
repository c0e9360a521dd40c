"""The nightly check mails each piece of news once, and nothing else."""

import functools
import shutil

import msgspec
import pytest
from msgspec.structs import replace
from support.bundles.fleet_bundles import Fault, Visit, write_bundle

from pveforensics.collector.collection import CollectionResult
from pveforensics.errors import InputError
from pveforensics.model import Acceptance
from pveforensics.pipeline import load_or_analyze
from pveforensics.rulepack import load_pack
from pveforensics.timebase import HOUR, parse_moment
from pveforensics.unattended import nightly, nightly_analysis, peers
from pveforensics.unattended.boot_state import BootState, write_state
from pveforensics.unattended.nightly_items import record_finding
from pveforensics.unattended.nightly_memory import MEMORY_FILE, CheckMemory, load_memory, save_memory
from pveforensics.unattended.nightly_news import find_news
from pveforensics.unattended.nightly_text import news_mail
from pveforensics.unattended.settings import UnattendedSettings
from pveforensics.unattended.store import BOOT_DIRECTORY, ResultStore

FENCE = Fault("self-fence", "beta")
HEALTHY = Visit(links=2)
SICK = HEALTHY._replace(faults=(FENCE,), full_root=("beta",))
FULL = "root-nearly-full"
ANALYZE = nightly_analysis._analyze


@functools.cache
def rule_pack():
    return load_pack((), examples=False)


def on_day(visit, day, **changes):
    return visit._replace(day=f"2026-03-{day:02}", **changes)


@pytest.fixture(scope="module")
def bundle_of(tmp_path_factory):
    return functools.cache(lambda visit: write_bundle(tmp_path_factory.mktemp("night") / "bundle.tgz", visit))


@pytest.fixture(scope="module")
def document_of(bundle_of):
    return functools.cache(lambda visit: load_or_analyze(str(bundle_of(visit)), rule_pack()))


@pytest.fixture
def night(document_of):
    """Return a function that checks one more night, and gives its news as a set of (kind, rule or node)."""
    stored = [msgspec.json.encode(CheckMemory())]

    def check(visit, mailed=()):
        document = document_of(visit) if isinstance(visit, Visit) else visit
        memory = msgspec.json.decode(stored[-1], type=CheckMemory)
        news = find_news(memory, document, parse_moment(document.at_end.at).us + HOUR, mailed)
        stored.append(msgspec.json.encode(news.memory))
        nodes = {*(("lost", node) for node in news.lost_nodes), *(("back", node) for node in news.returned_nodes)}
        return nodes | {(item.kind, item.main.rule) for item in news.items}

    return check


def edited(document, rule, **fields):
    findings = [replace(finding, **fields) if finding.rule == rule else finding for finding in document.findings]
    return replace(document, findings=findings)


def test_an_event_is_news_once_and_is_not_resolved_by_leaving_the_logs(night):
    assert {("new", FENCE.rule), ("new", FULL)} <= night(SICK)
    assert night(SICK) == set()
    assert night(SICK._replace(hours=24)) == set()
    assert night(on_day(SICK, 3, faults=())) == set()
    assert night(on_day(HEALTHY, 4)) == {("resolved", FULL)}
    assert night(on_day(HEALTHY, 4)) == set()


def test_a_second_fence_and_a_state_that_returns_are_news(night):
    night(SICK)
    assert ("new", FENCE.rule) in night(on_day(SICK, 2))
    night(on_day(HEALTHY, 4))
    assert night(on_day(SICK, 5, faults=())) == {("new", FULL)}


def test_daily_disk_errors_are_news_only_at_first_and_after_a_pause(night, document_of):
    first = document_of(HEALTHY._replace(faults=(Fault("disk-errors", "beta"),)))

    def errors_on(day):
        moved = msgspec.json.encode(first).replace(b"2026-03-01", b"2026-03-%02d" % day)
        document = edited(msgspec.json.decode(moved, type=type(first)), "disk-errors", criticality="high")
        return night(replace(document, at_end=replace(document.at_end, ongoing=[])))

    news = {("new", "disk-errors")}
    assert [errors_on(day) for day in (1, 2, 3, 6)] == [news, set(), set(), news]


def test_a_missing_node_is_news_once_and_its_findings_are_not(night):
    night(SICK)
    assert night(on_day(HEALTHY, 2, without=("beta",))) == {("lost", "beta")}
    assert night(on_day(HEALTHY, 20, without=("beta",))) == set()
    assert night(on_day(SICK, 21, faults=())) == {("back", "beta")}


def test_what_happened_while_a_node_was_missing_is_reported_afterward(night):
    disk = Fault("disk-errors", "beta", hour=10)
    night(SICK)
    night(SICK._replace(hours=24, without=("beta",)))
    news = night(HEALTHY._replace(hours=30, faults=(FENCE, disk)))
    assert {("back", "beta"), ("resolved", FULL), ("new", disk.rule)} <= news
    assert ("new", FENCE.rule) not in news


def test_a_drifting_value_is_worse_only_once(night, document_of):
    lower = edited(document_of(SICK), FULL, criticality="low", title="It is 91% full")
    night(lower)
    assert night(edited(lower, FULL, title="It is 92% full")) == set()
    assert night(document_of(SICK)) == {("worse", FULL)}
    assert night(lower) == night(document_of(SICK)) == set()


def test_another_guest_in_a_merged_finding_is_news(night, document_of):
    night(edited(document_of(SICK), FULL, guests=["vm:100"]))
    assert night(edited(document_of(SICK), FULL, guests=["vm:100", "vm:101"])) == {("worse", FULL)}


def test_an_accepted_finding_is_quiet_until_its_entry_expires(night, document_of):
    accepted = edited(document_of(SICK), FULL, accepted=Acceptance("A disk is ordered.", None))
    assert ("new", FULL) not in night(accepted)
    assert night(SICK) == {("new", FULL)}
    assert night(accepted) == set()
    assert night(on_day(HEALTHY, 4)) == set()


def test_a_new_rule_reports_a_state_but_no_event_from_logs_that_were_checked(night, document_of):
    night(replace(document_of(SICK), findings=[], checks=[]))
    assert night(SICK) == {("new", FULL)}


def test_an_incident_is_one_entry_named_after_its_main_failure(document_of):
    document = document_of(HEALTHY._replace(faults=(FENCE,)))
    now_us = parse_moment(document.at_end.at).us
    news = find_news(CheckMemory(), document, now_us)
    (item,) = news.items
    assert item.main.rule == FENCE.rule
    text = " ".join(news_mail(news, CheckMemory(), document, {}, now_us).text.split())
    assert "beta lost quorum." in text.partition("In the same incident: ")[2]


def test_a_minor_failure_is_news_only_when_it_has_not_recovered(night, document_of):
    def errors_on(day, ending):
        document = document_of(on_day(HEALTHY, day, faults=(Fault("disk-errors", "beta"),)))
        document = edited(document, "disk-errors", criticality="low", ending=ending)
        return night(replace(document, at_end=replace(document.at_end, ongoing=[])))

    assert errors_on(1, "recovery") == set()
    assert errors_on(2, "last_message") == {("new", "disk-errors")}


RELOAD = "[CFG   ] Config reload requested by node 1"
REFUSAL = "[CFG   ] Cannot configure new interface definitions: nodeid 2 has no address for link 1"


@pytest.mark.parametrize("load", [RELOAD, "[MAIN  ] Corosync Cluster Engine 3.1.7 starting up"])
def test_an_edit_that_corosync_refused_resolves_nothing_until_it_is_loaded(night, document_of, tmp_path, load):
    def edited_and_logged(time, *messages):
        log = tmp_path / "syslog"
        log.write_text("".join(f"2026-03-04T{time}+00:00 beta corosync[9]: {message}\n" for message in messages))
        return replace(document_of(on_day(HEALTHY, 4)), events=load_or_analyze(str(log), rule_pack()).events)

    night(HEALTHY._replace(links=1))
    assert night(edited_and_logged("01:00:00", RELOAD, REFUSAL)) == set()
    assert night(replace(document_of(on_day(HEALTHY, 4)), events=[])) == set()
    assert night(edited_and_logged("02:00:00", load)) == {("resolved", "one-corosync-link")}


def boot_mail_of(document):
    (incident,) = (incident for incident in document.incidents if incident.head == fence_in(document).id)
    records = (record_finding(finding) for finding in document.findings if finding.id in incident.findings)
    return tuple(filter(None, records))


def fence_in(document):
    return next(finding for finding in document.findings if finding.rule == FENCE.rule)


def test_a_reset_that_the_boot_unit_has_mailed_is_not_news_but_the_rest_is(night, document_of):
    assert night(SICK, boot_mail_of(document_of(SICK))) == news_of_states(document_of(SICK))
    second = document_of(on_day(SICK, 2))
    assert night(second, boot_mail_of(second)) == set()
    assert night(second) == set()


def news_of_states(document):
    states = (finding for finding in document.findings if finding.kind == "state" and finding.criticality != "info")
    return {("new", finding.rule) for finding in states}


def test_the_mail_about_one_reset_does_not_cover_the_next(night, document_of):
    mailed = boot_mail_of(document_of(SICK))
    night(SICK, mailed)
    assert ("new", FENCE.rule) in night(on_day(SICK, 2), mailed)


@pytest.mark.parametrize(
    "difference",
    [{"subject": "node:alpha"}, {"rule": "vanished"}, {"severity": "low"}, {"affected": frozenset()}, {"last_us": 0}],
)
def test_a_reset_is_news_if_it_differs_from_what_was_mailed(night, document_of, difference):
    mailed = replace(record_finding(fence_in(document_of(SICK))), **difference)
    assert ("new", FENCE.rule) in night(SICK, [mailed])


def test_a_mailed_failure_that_is_still_ongoing_is_news(night, document_of):
    document = document_of(SICK)
    ongoing = replace(document, at_end=replace(document.at_end, ongoing=[fence_in(document).id]))
    assert ("new", FENCE.rule) in night(ongoing, boot_mail_of(document))


class Node:
    """Runs the whole check on a prepared archive, and records its mails."""

    def __init__(self, directory, archive, document, monkeypatch):
        self.settings = UnattendedSettings(min_free_mib=0)
        self.store = ResultStore(directory, self.settings)
        self.archive, self.document = archive, document
        self.is_mail_working = True
        self.mails = []
        monkeypatch.setattr(nightly, "collect_archive", self.collect)
        monkeypatch.setattr(nightly, "send_mail", self.send)
        monkeypatch.setattr(nightly, "run_limited", lambda work: work())
        monkeypatch.setattr(nightly_analysis, "_analyze", lambda *_: (self.document, ""))
        monkeypatch.setattr(peers, "COROSYNC_CONF", directory / "corosync.conf")

    def collect(self, path, _request):
        if self.archive is None:
            raise InputError("The script failed.")
        shutil.copy(self.archive, path)
        return CollectionResult((), ())

    def send(self, _settings, mail):
        if self.is_mail_working:
            self.mails.append(f"{mail.subject}\n{' '.join(mail.text.split())}\n{mail.report}")
        return self.is_mail_working

    def run(self):
        self.mails = []
        return nightly.run(self.settings, self.store), "".join(self.mails)


@pytest.fixture
def node(tmp_path, bundle_of, document_of, monkeypatch):
    return Node(tmp_path / "check", bundle_of(SICK), document_of(SICK), monkeypatch)


def test_the_first_run_lists_the_problems_and_the_second_is_silent(node):
    code, mail = node.run()
    assert code == 0
    assert all(text in mail for text in ("first check", "root file system of beta", "WHAT TO DO", "report.html"))
    assert node.run() == (0, "")


@pytest.mark.parametrize("sender", ["this node", "a peer", "none"])
def test_the_check_is_silent_about_a_reset_only_if_a_node_has_mailed_it(node, document_of, monkeypatch, sender):
    monkeypatch.setattr(nightly_analysis, "report_html", lambda _document: "")
    node.run()
    save_memory(node.store.directory, replace(load_memory(node.store.directory), read_until_us={"beta": 0}))
    node.document = document_of(on_day(SICK, 2))
    state = BootState(mailed_findings=boot_mail_of(node.document))
    if sender == "this node":
        write_state(ResultStore(node.store.directory.with_name(BOOT_DIRECTORY), node.settings).directory, state)
    if sender == "a peer":
        peers.COROSYNC_CONF.write_text("node {\n name: beta\n}\n")
        monkeypatch.setattr(peers, "query", lambda *_: f"exited\n{msgspec.json.encode(state).decode()}\n")
    assert ("beta was reset" in node.run()[1]) == (sender == "none")


def test_a_failed_mail_is_sent_later_even_if_the_problem_is_gone(node, document_of):
    node.is_mail_working = False
    assert node.run() == (1, "")
    node.is_mail_working, node.document = True, document_of(on_day(HEALTHY, 4))
    code, mail = node.run()
    assert code == 0
    assert all(text in mail for text in ("1 resolved", "Delayed: ", "first check", "changes.html"))
    assert load_memory(node.store.directory).unsent == ()


def test_a_failure_is_mailed_once_and_keeps_the_baseline(node):
    node.run()
    archive, node.archive = node.archive, None
    code, mail = node.run()
    assert code == 1
    assert "The script failed." in mail
    assert node.run() == (1, "")
    node.archive = archive
    code, mail = node.run()
    assert code == 0
    assert "works again" in mail
    assert "NEW" not in mail


def test_a_run_that_was_killed_is_reported_by_the_next(node):
    save_memory(node.store.directory, CheckMemory(is_running=True))
    assert "did not finish" in node.run()[1]


@pytest.mark.parametrize("content", [b'{"problems": [{"rep', b'{"schema": "pveforensics.check/9"}'])
def test_an_unreadable_state_starts_over_and_says_so(node, content):
    (node.store.directory / MEMORY_FILE).write_bytes(content)
    mail = node.run()[1]
    assert "could not be read" in mail
    assert "root file system of beta" in mail


def test_a_mistake_in_the_accept_file_is_mailed_once_and_does_not_stop_the_check(node, tmp_path, monkeypatch):
    monkeypatch.setattr(nightly_analysis, "_analyze", ANALYZE)
    monkeypatch.setattr(nightly_analysis, "load_pack", lambda *_, **__: rule_pack())
    accept_file = tmp_path / "accepted.yaml"
    node.settings = replace(node.settings, accept_file=str(accept_file))
    accept_file.write_text(f"- rule: {FULL}\n  reason: A disk is ordered.\n")
    assert "root file system" not in node.run()[1]
    accept_file.write_text(f"- rule: {FULL}\n")
    mail = node.run()[1]
    assert "ACCEPT_FILE is ignored" in mail
    assert "root file system of beta" in mail
    assert node.run() == (0, "")


def test_a_warning_about_the_accept_file_is_mailed_once_even_if_its_line_moves(node, tmp_path, monkeypatch):
    monkeypatch.setattr(nightly_analysis, "_analyze", ANALYZE)
    monkeypatch.setattr(nightly_analysis, "load_pack", lambda *_, **__: rule_pack())
    node.run()
    accept_file = tmp_path / "accepted.yaml"
    node.settings = replace(node.settings, accept_file=str(accept_file))
    entry = f"- rule: {FULL}\n  reason: A disk is ordered.\n  expires: 2020-01-01\n"
    accept_file.write_text(entry)
    assert "2020-01-01" in node.run()[1]
    accept_file.write_text(f"# A comment\n{entry}")
    assert node.run() == (0, "")


def test_only_the_first_node_with_a_working_timer_checks(node, monkeypatch):
    names = ("alpha", "beta", "gamma")
    peers.COROSYNC_CONF.write_text("".join(f"node {{\n name: {name}\n}}\n" for name in names))
    answers = {"root@alpha": "Welcome\nchecking\n", "root@gamma": "checking\n"}
    monkeypatch.setattr(peers, "query", lambda command, _seconds: answers.get(command[-2]))
    monkeypatch.setattr(nightly, "node_name", lambda: "beta")
    assert node.run() == (0, "")
    answers["root@alpha"] = None
    assert "first check" in node.run()[1]
    assert node.run() == (0, "")
    answers["root@alpha"] = "checking\n"
    assert node.run() == (0, "")
    answers["root@alpha"] = ""
    assert "first check" in node.run()[1]


def test_a_mistake_in_the_settings_is_mailed_once_without_other_news(node):
    node.run()
    node.settings = replace(node.settings, problems=("KEEP_DAY is not a known setting.",))
    assert node.run()[1].startswith("Invalid settings")
    assert node.run() == (0, "")


def test_an_internal_error_mails_the_findings_and_resolves_nothing(node, bundle_of, document_of, monkeypatch):
    node.run()
    monkeypatch.delenv("PVEFORENSICS_STRICT")
    monkeypatch.setattr("pveforensics.stages.decide.decide", lambda *_: 1 / 0)
    node.document = load_or_analyze(str(bundle_of(SICK)), rule_pack())
    before = load_memory(node.store.directory)
    code, mail = node.run()
    assert code == 1
    assert all(text in mail for text in ("ZeroDivisionError", fence_in(node.document).title, "report.html"))
    assert load_memory(node.store.directory) == replace(before, failure="analysis")
    node.document = document_of(SICK)
    assert node.run()[0] == 0
