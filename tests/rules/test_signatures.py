"""The signature catalog: every sample matches its own signature first, and no look-alike does."""

from __future__ import annotations

import re
from collections import Counter
from pathlib import Path

import pytest

from pveforensics.rulepack import yamlfile
from pveforensics.rulepack.load import load_signatures
from pveforensics.rulepack.signatures import Signature, SignatureIndex, match_line

ROOT = Path(__file__).resolve().parents[2] / "rules"
SIGNATURES = load_signatures([ROOT])
INDEX = SignatureIndex(SIGNATURES)
HEAD = re.compile(
    r"(?:[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d \S+ )?(?P<program>[^\s\[:]+)(?:\[(?P<pid>\d+)\])?: (?P<message>.*)",
    re.DOTALL,
)
UPTIME = re.compile(r"^\[ *\d+\.\d+\] ?")


def parts(line: str) -> tuple[str, str, str]:
    found = HEAD.fullmatch(line)
    if found is None:
        return "", "", line  # out of a terminal
    message = UPTIME.sub("", found["message"]) if found["program"] == "kernel" else found["message"]
    return found["program"], found["pid"] or "", message


@pytest.mark.parametrize("signature", SIGNATURES, ids=lambda signature: signature.id)
def test_each_sample_matches_its_own_signature_first(signature: Signature) -> None:
    for sample in signature.samples:
        program, pid, message = parts(sample.line)
        found = match_line(INDEX, program, pid, message)
        assert found is not None, sample.line
        assert found[0].id == signature.id, sample.line
        assert {name: value for name, value in found[1].groupdict().items() if value} == dict(sample.fields)


@pytest.mark.parametrize("signature", SIGNATURES, ids=lambda signature: signature.id)
def test_no_look_alike_is_taken(signature: Signature) -> None:
    for line in signature.not_samples:
        program, pid, message = parts(line)
        assert not (signature.may_be_tried(program, pid) and signature.search(message)), line


def test_no_expression_uses_what_a_linear_engine_lacks() -> None:
    forbidden = re.compile(r"\(\?(?:[=!]|<[=!]|>|P=|\()|\\[1-9]|[*+?}]\+")
    assert [signature.id for signature in SIGNATURES if forbidden.search(signature.match)] == []


def test_event_kinds_are_lowercase() -> None:
    for signature in SIGNATURES:
        assert re.fullmatch(r"[a-z0-9_.]+", signature.kind), signature.id


def test_an_omitted_entry_names_its_replacement_and_is_not_a_signature() -> None:
    entries = yamlfile.load_yaml(ROOT.parent / "tests" / "fixtures" / "catalogue-left-out.yaml")
    ids = Counter(entry["id"] for entry in entries)
    assert max(ids.values()) == 1
    assert not set(ids) & {signature.id for signature in SIGNATURES}
    assert all(entry["served_by"] and entry["reason"] for entry in entries)


def test_a_line_of_the_lockup_detector_is_not_the_fencing_watchdog() -> None:
    for line, kind in (
        ("kernel: watchdog: BUG: soft lockup - CPU#3 stuck for 26s! [kvm:4711]", "soft_lockup"),
        ("kernel: watchdog: watchdog0: watchdog did not stop!", "kernel_watchdog_not_stopped"),
        ("watchdog-mux[812]: client did not stop watchdog - disable watchdog updates", "watchdog_client_died"),
        ("kernel: Kernel panic - not syncing: Watchdog pre-timeout", "kernel_watchdog_pretimeout"),
    ):
        found = match_line(INDEX, *parts(line))
        assert found is not None
        assert found[0].kind == kind


def test_a_user_session_that_stops_its_targets_is_not_a_node_shutdown() -> None:
    for message in ("Reached target shutdown.target - Shutdown.", "Stopped target basic.target - Basic System."):
        found = match_line(INDEX, "systemd", "2210", message)
        assert found is None


def test_a_message_of_a_guest_task_is_taken_from_every_command_that_runs_such_tasks() -> None:
    of_tasks = [each for each in SIGNATURES if {"pvedaemon", "pve-guests", "qm"} <= set(each.programs)]
    assert len(of_tasks) > 50
    assert [each.id for each in of_tasks if not {"pvesh", "pvenode"} <= set(each.programs)] == []
