"""`explain` and `analyze` agree on which lines are harmless, and no routine message covers a failure."""

import functools
import re

from pveforensics.authoring.line_answers import LineExplainer
from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.routine import routine_messages

PACK = load_pack()
ROUTINE = routine_messages(PACK)
HEADER = re.compile(r"(?:[A-Z][a-z]{2} +\d+ [\d:]+ \S+ )?(?P<tag>(?P<program>[\w./()-]+)(?:\[\d+\])?): +(?P<text>.*)")
KETTLE = """\
- id: routine.kettle
  program: kettled
  match: ['^cannot whistle', '^lid sensor missing']
  says: The kettle is a quiet model.
  source: kettle.c
  samples: ['kettled[7]: cannot whistle']
"""


@functools.cache
def explainer():
    return LineExplainer()


def answer_to(line):
    (answer,) = explainer().explain([line.strip()])
    return answer


def unexplained(folder, lines, pack=PACK):
    """Return what `analyze` lists as errors in a log with these lines, which are ten minutes apart."""
    log = ""
    for number, line in enumerate(lines):
        day, minute = divmod(number * 10, 24 * 60)
        parts = HEADER.fullmatch(line)
        log += f"Mar {10 + day} {minute // 60:02}:{minute % 60:02}:00 alpha {parts['tag']}: {parts['text']}\n"
    (folder / "syslog").write_text(log)
    return analyze([str(folder / "syslog")], pack, Options(year=2026)).unexplained


def samples_of(signatures):
    return [sample.line for signature in signatures for sample in signature.samples if HEADER.fullmatch(sample.line)]


def test_each_routine_sample_is_answered_by_its_own_entry_with_and_without_its_program():
    for signature in ROUTINE.signatures:
        for sample in signature.samples:
            answer = answer_to(sample.line)
            assert answer.signature, sample.line
            assert answer.signature.id == signature.id, sample.line
            parts = HEADER.fullmatch(sample.line)
            assert ROUTINE.find(parts["program"], parts["text"]).id == signature.id, sample.line
            # Without the program, the words may also be those of another program's failure, which is never excused.
            allowed = ("harmless", "trouble") if answer.entry.verdict == "harmless" else ("depends",)
            assert answer_to(parts["text"]).entry.verdict in allowed, sample.line


def test_no_routine_message_covers_its_counterexamples_or_a_known_failure():
    counterexamples = [line for signature in ROUTINE.signatures for line in signature.not_samples]
    for parts in map(HEADER.fullmatch, counterexamples):
        assert ROUTINE.find(parts["program"], parts["text"]) is None, parts[0]
    for parts in map(HEADER.fullmatch, samples_of(signature for signature in PACK.signatures if signature.is_trouble)):
        routine = ROUTINE.find(parts["program"], parts["text"])
        assert routine is None or not routine.is_harmless, parts[0]


def test_the_start_of_a_service_is_harmless_unless_it_follows_a_crash_or_a_failed_boot():
    names = ("man-db", "kdump-tools-dump", "emergency", "rescue")
    verdicts = {name: answer_to(f"systemd[1]: Starting {name}.service...").entry.verdict for name in names}
    assert [name for name in names if verdicts[name] == "harmless"] == ["man-db"]


def test_analyze_lists_no_line_that_explain_calls_harmless(tmp_path):
    lines = samples_of((*ROUTINE.signatures, *PACK.signatures))
    harmless = [line for line in lines if answer_to(line).entry.verdict == "harmless"]
    assert [row.fields["text"] for row in unexplained(tmp_path, harmless)] == []


def test_analyze_calls_no_line_unrecognized_that_explain_knows(tmp_path):
    rows = unexplained(tmp_path, samples_of(ROUTINE.signatures))
    assert rows, "a line that is harmless only under a condition is still listed"
    assert [row.fields["text"] for row in rows if not row.fields["says"]] == []


def test_an_added_routine_message_counts_in_both_commands_unless_an_error_follows(tmp_path):
    folder = tmp_path / "pack"
    (folder / "events").mkdir(parents=True)
    (folder / "routine.yaml").write_text(KETTLE)
    lines = ["kettled[7]: lid sensor missing", "kettled[7]: cannot whistle, heater failed"]
    assert len(unexplained(tmp_path, lines)) == 2
    rows = unexplained(tmp_path, lines, load_pack([str(folder)], examples=False))
    assert [row.fields["text"] for row in rows] == ["cannot whistle, heater failed"]
    assert [answer.entry.verdict for answer in LineExplainer([str(folder)]).explain(lines)] == ["harmless", "unknown"]
