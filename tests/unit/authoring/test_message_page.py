"""Tests `pveforensics explain`: the verdicts of the shipped pack, the grouping of lines and the command."""

import functools
import io
import json
import sys

import pytest
from msgspec.structs import replace

from pveforensics.authoring.line_answers import LineExplainer
from pveforensics.authoring.lint import lint_pack
from pveforensics.authoring.message_page import answers_document, answers_page
from pveforensics.authoring.verdict_lint import find_errors_without_rule
from pveforensics.cli import main
from pveforensics.errors import RulePackError
from pveforensics.rulepack import load_pack, rule_folders
from pveforensics.rulepack.verdicts import load_verdicts
from pveforensics.sources.logs.formats.line_reader import LineReader
from pveforensics.sources.saved_text.own_outputs import is_own_output

EXPIRED = "Mar 14 02:14:06 alpha watchdog-mux[903]: client (PID 2094) watchdog expired - disable watchdog updates"
TASK_END = "pvedaemon[1]: <root@pam> end task UPID:alpha:003BC91D:0A31F7C2:65E52C97:qmstart:101:root@pam: "
KETTLE = """\
- id: kettle.dry
  kind: kettle_dry
  says: The kettle is heating without water.
  match: 'kettle ran dry'
  source: kettle.c
  samples: ['kettle ran dry']
"""


@functools.cache
def explainer():
    return LineExplainer()


def answer_to(line):
    (answer,) = explainer().explain([line.strip()])
    return answer


def samples():
    return [(signature, sample.line) for signature in load_pack().signatures for sample in signature.samples]


def shorter_forms(text):
    """Return a line without its timestamp, then also without its host, and then also without its program."""
    found = LineReader().read(text)
    if found is None or not found[1].program:
        return []
    line = found[1]
    tag = f"{line.program}[{line.pid}]" if line.pid else line.program
    return [f"alpha {tag}: {line.message}", f"{tag}: {line.message}", line.message]


def write_pack(folder, **files):
    (folder / "events").mkdir()
    (folder / "events" / "kettle.yaml").write_text(KETTLE)
    for name, text in files.items():
        (folder / f"{name}.yaml").write_text(text)
    return [str(folder)]


@pytest.fixture
def run(monkeypatch, capfd, tmp_path):
    def run_command(*words, stdin=b""):
        monkeypatch.chdir(tmp_path)
        monkeypatch.setattr(sys, "argv", ["pveforensics", "explain", *words])
        monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(io.BytesIO(stdin)))
        monkeypatch.setattr("pveforensics.cli.notices.print_warnings_in_one_line", lambda: None)
        with pytest.raises(SystemExit) as leaving:
            main()
        return leaving.value.code, *capfd.readouterr()

    return run_command


def test_every_signature_has_a_verdict_for_all_of_its_lines():
    general = [entry for entry in load_verdicts(rule_folders(())) if not entry.where]
    assert [each.id for each in load_pack().signatures if not any(entry.covers(each) for entry in general)] == []


def test_every_sample_is_answered_with_and_without_timestamp_host_and_program():
    for signature, line in samples():
        answer = answer_to(line)
        assert answer.signature.id == signature.id, line
        assert answer.means, line
        assert answer.entry.look or answer.entry.verdict != "trouble", line
        assert "benign rule" not in answer.entry.when, f"A verdict contradicts a benign rule: {line}"
        for form in shorter_forms(line):
            shorter = answer_to(form)
            assert shorter.signature, form
            assert (shorter.entry.verdict == "harmless") == (answer.entry.verdict == "harmless"), form


@pytest.mark.parametrize("stamp", ["Mar 14 02:14:06", "02:14:06", "[Thu Mar 14 02:14:06 2024]"])
def test_a_timestamp_before_a_bare_message_does_not_hide_it(stamp):
    messages = [form for _, line in samples()[::5] for form in shorter_forms(line)[-1:]]
    assert [each for each in messages if not answer_to(f"{stamp} {each}").signature] == []


def test_no_error_is_harmless():
    harmless = {each.id for each, line in samples() if each.is_alarming and answer_to(line).entry.verdict == "harmless"}
    # The kernel logs the last line of a clean reboot at its highest level.
    assert harmless == {"kernel.restarting", "kernel.kexec"}


@pytest.mark.parametrize(
    ("line", "verdict"),
    [
        (EXPIRED, "trouble"),
        ("[TOTEM ] Retransmit List: 4a1f", "depends"),
        ("node lost quorum", "depends"),
        ("node has quorum", "harmless"),
        ("pve-ha-crm[1]: lost lock 'ha_agent_gamma_lock - can't get cfs lock", "depends"),
        ("pve-ha-crm[1]: lost lock 'ha_manager_lock - can't get cfs lock", "trouble"),
        ("pve-ha-lrm[1]: lost lock 'ha_agent_gamma_lock - can't get cfs lock", "trouble"),
        ("lost lock 'ha_agent_gamma_lock - can't get cfs lock", "trouble"),
        (f"{TASK_END}OK", "harmless"),
        (f"{TASK_END}WARNINGS: 1", "depends"),
        (f"{TASK_END}start failed: QEMU exited with code 1", "trouble"),
        ("status change active => lost_agent_lock", "trouble"),
        ("status change wait_for_agent_lock => active", "harmless"),
        ("loop took too long (34 seconds)", "depends"),
        ("loop took too long (58 seconds)", "trouble"),
        ("bond0: active interface up!", "harmless"),
        ("bond0: now running without any active interface!", "trouble"),
        ("INFO: Backup job finished successfully", "harmless"),
        ("INFO: Backup job finished with errors", "trouble"),
        ("zed[9]: eid=4 class=checksum pool='tank' vdev=sdc1", "trouble"),
        ("zed[9]: eid=4 class=statechange pool='tank' vdev=sdc1 vdev_state=ONLINE", "harmless"),
        ("> [  12.000001] nfs: server nas not responding, still trying", "trouble"),
        ("101-0: (remote_prepare_local_job) delete stale volume tank:vm-101-disk-0", "harmless"),
        ("pve-ha-lrm[1]: starting service vm:100 failed", "depends"),
        ("kettle[7]: the water boils", "unknown"),
        ("kettle[7]: Connect timeout", "unknown"),
        ("ERROR: the kettle is empty", "unknown"),
    ],
)
def test_the_verdict_follows_what_the_line_reports(line, verdict):
    assert answer_to(line).entry.verdict == verdict


def test_a_message_of_several_daemons_is_not_attributed_to_one():
    assert answer_to("starting server").means == "A Proxmox VE daemon started."


def test_lines_are_grouped_and_the_worst_comes_first():
    retransmits = [f"[TOTEM ] Retransmit List: {number:x}" for number in range(40)]
    lines = ["tea is ready", "node has quorum", *retransmits, f"{TASK_END}OK", f"{TASK_END}out of tea", "tea is ready"]
    answers = explainer().explain(lines)
    messages = answers_document(answers)["messages"]
    summary = [(each["verdict"], each["count"], each["count_with_verdict"]) for each in messages]
    assert summary == [("trouble", 2, 1), ("depends", 40, 40), ("harmless", 1, 1), ("unknown", 2, 2)]
    assert messages[0]["text"].endswith("out of tea")
    assert (messages[-1]["signature"], messages[-1]["means"]) == (None, None)
    assert "applies to 1 of 2 similar lines" in answers_page(answers, 80)


def test_the_screen_lists_twenty_unknown_lines_and_is_no_evidence():
    page = answers_page(explainer().explain(f"cup {number} is empty" for number in range(25)), 80)
    assert page.count("is empty") == 20
    assert "5 more unknown lines" in page
    assert is_own_output(page.encode())
    assert is_own_output(answers_page([answer_to(EXPIRED)], 80).encode())


def test_secrets_are_masked_and_control_characters_escaped(run, tmp_path):
    code, out, _ = run("--json", "a.json", stdin=b"\0\0kettle[7]: \x1b[2J \xff password=Hunter2xyz\n")
    assert code == 3
    assert "\\x1b[2J" in out
    assert "Hunter2xyz" not in out + (tmp_path / "a.json").read_text()


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16", "utf-32-be"])
def test_pasted_and_saved_lines_are_explained_like_plain_ones(run, encoding):
    pasted = "\u200b" + EXPIRED.replace(" ", "\u00a0") + "\r\n"
    assert run(stdin=pasted.encode(encoding)) == run(EXPIRED)


def test_arguments_are_joined(run):
    code, out, _ = run(*EXPIRED.split(), "--json", "-")
    assert code == 0
    assert [each["signature"] for each in json.loads(out)["messages"]] == ["mux.expired"]


def test_a_line_that_is_too_long_for_a_file_name_is_explained(run):
    assert run("x" * 5000)[0] == 3


def test_a_file_or_no_line_is_refused(run, tmp_path):
    (tmp_path / "syslog").write_text(EXPIRED)
    code, _, error = run("syslog")
    assert code == 2
    assert "explain < syslog" in error
    assert "analyze syslog" in error
    assert run("--json", "node lost quorum", stdin=b" \n")[0] == 2
    assert not (tmp_path / "node lost quorum").exists()


def test_an_added_pack_needs_no_verdicts_and_its_own_come_first(tmp_path):
    pack = write_pack(tmp_path, verdicts="- {kinds: watchdog_expired, verdict: depends, when: Only in the lab.}")
    kettle, expired = LineExplainer(pack).explain(["kettle ran dry", EXPIRED])
    assert (kettle.means, kettle.entry.verdict) == ("The kettle is heating without water.", "depends")
    assert expired.entry.when == "Only in the lab."


def test_depends_needs_its_condition(tmp_path):
    pack = write_pack(tmp_path, verdicts="- {kinds: kettle_dry, verdict: depends}")
    with pytest.raises(RulePackError, match=r"verdicts.yaml:1: when"):
        load_verdicts(rule_folders(pack))


def test_lint_reports_unknown_names_placeholders_and_commands_that_write(tmp_path):
    pack = write_pack(
        tmp_path,
        verdicts="- {kinds: [kettle_dry, kettle_wet], where: {liters: '0'}, verdict: trouble, rules: tea}",
        looks="- {id: unlock, text: Unlock the guest., command: 'qm unlock {vmid}'}",
    )
    problems = "\n".join(each.message for each in lint_pack(pack))
    for expected in ("'kettle_wet'", "'liters'", "'tea'", "never filled in", "not read-only"):
        assert expected in problems


def test_lint_reports_an_error_that_no_rule_is_about():
    pack = load_pack((), examples=False)
    signatures = [replace(signature, rules=()) for signature in pack.signatures]
    entries = load_verdicts(rule_folders(()))
    assert not list(find_errors_without_rule(entries, signatures, pack.rules))
    stripped = [replace(entry, rules=()) if "storage.vg_twice" in entry.kinds else entry for entry in entries]
    ((entry, message),) = find_errors_without_rule(stripped, signatures, pack.rules)
    assert "storage.vg_twice" in entry.kinds
    assert "lvm-name-twice" in message


def test_an_unknown_error_shows_its_source_subject_and_reason_without_secrets():
    answer = answer_to("pvestatd[9]: start failed: cannot frob storage 'vault' with password=hunter2secret")
    (message,) = answers_document([answer])["messages"]
    assert message["verdict"] == "unknown"
    assert message["structure"]["subject"] == "storage vault"
    assert message["structure"]["reason"].startswith("cannot frob")
    page = answers_page([answer], 100)
    assert "Likely storage" in page
    assert "hunter2secret" not in page + str(message)
    assert answer_to("pvestatd[9]: frobbed storage 'vault'").parts is None
