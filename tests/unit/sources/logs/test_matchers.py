"""The faster literal matchers must be as robust as the slower ones."""

import pytest

from pveforensics.rulepack import load_pack
from pveforensics.rulepack.signatures import SignatureIndex
from pveforensics.sources.logs.scan import cpu, hyperscan_matcher, make_matcher, matcher_name
from pveforensics.sources.logs.scan.deferred_matcher import PLAIN_BYTES, DeferredMatcher
from pveforensics.sources.logs.scan.matcher import LITERAL_BITS, cut_literals
from pveforensics.sources.logs.scan.plain_matcher import PlainMatcher
from pveforensics.sources.logs.scan.short_search import search_for_short_files

WORDS = [f"literal number {number:03}" for number in range(150)]
BUFFER = "\n".join(
    f"Mar 14 02:13:07 alpha x[1]: literal number {number % 200:03} and so on" for number in range(500)
).encode()


@pytest.fixture
def engine():
    pytest.importorskip("hyperscan")
    if not cpu.runs_hyperscan():
        pytest.skip("not on this processor")
    return hyperscan_matcher.HyperscanMatcher


def lines_of(matcher, text=BUFFER):
    """Each literal found, with its line, from 0."""
    return {(hit & ((1 << LITERAL_BITS) - 1), text.count(b"\n", 0, hit >> LITERAL_BITS)) for hit in matcher.hits(text)}


def literals():
    return [word.encode() for word in WORDS]


def test_literals_inside_others_and_digits_are_all_found(engine):
    some = [b"b", b"ab", b"bab", b"VM \xff\xff", b"VM "]
    text = b"abbab\nb\n\nbbabb VM 1\nVM 101 VM x" * 40
    fast, plain = (lines_of(make(some), text) for make in (engine, PlainMatcher))
    assert fast == plain
    assert {index for index, _ in fast} == set(range(5))


def test_patterns_searched_only_for_speed_are_never_reported(engine):
    text = b"\x00\x01 literal number 007 \x00\x01\n" * 3
    assert lines_of(engine(literals()), text) == {(7, 0), (7, 1), (7, 2)} == lines_of(PlainMatcher(literals()), text)


def test_the_fast_engine_is_compiled_once_and_only_for_enough_text(engine):
    compiled = []

    def compile_engine():
        compiled.append(engine(literals()))
        return compiled[-1]

    matcher = DeferredMatcher(PlainMatcher(literals()), compile_engine)
    line = b"literal number 007\n"
    assert lines_of(matcher, line) == {(7, 0)}
    assert not compiled
    assert lines_of(matcher, b"x" * PLAIN_BYTES + b"\n" + line) == {(7, 1)}
    assert lines_of(matcher, line) == {(7, 0)}
    assert len(compiled) == 1


def test_another_engine_is_used_without_cpu_support(monkeypatch):
    monkeypatch.setattr(cpu, "runs_hyperscan", lambda: False)
    assert matcher_name() == "plain"


def test_an_engine_that_fails_is_passed_over():
    def broken(_literals):
        raise OSError("illegal instruction")

    assert make_matcher(SignatureIndex(()), (broken, PlainMatcher)).name == "plain"


@pytest.mark.parametrize(
    ("machine", "flags", "runs"),
    [
        ("x86_64", {"sse4_2", "popcnt"}, True),
        ("x86_64", {"sse2"}, False),
        ("aarch64", set(), True),
        ("riscv64", {"sse4_2"}, False),
    ],
)
def test_cpu_support(monkeypatch, machine, flags, runs):
    monkeypatch.setattr(cpu.platform, "machine", lambda: machine)
    monkeypatch.setattr(cpu.sys, "platform", "linux")
    monkeypatch.setattr(cpu, "flags", lambda: frozenset(flags))
    assert cpu.runs_hyperscan() is runs


def test_literals_end_where_they_look_least_like_the_log_and_stay_apart():
    sample = b"Mar 14 02:13:07 alpha zed[9]: eid=4 class=history_event pool='rpool' started finished\n" * 20
    some = [b" class=scrub_started", b" class=scrub_finished", b"watchdog-mux finished", b"short"]
    cut = cut_literals(some, sample)
    assert all(whole.startswith(begin) for whole, begin in zip(some, cut, strict=True))
    assert cut[2:] == [b"watchdog-mux f", b"short"]
    assert [[begin in whole for begin in cut[:2]] for whole in some[:2]] == [[True, False], [False, True]]


def test_analyses_share_the_search_for_short_files_only_if_signatures_and_error_words_are_equal():
    signatures = load_pack(examples=False).signatures[:5]
    index, matcher = search_for_short_files(signatures, ["fatal"])
    assert search_for_short_files(list(signatures), ("fatal",)) == (index, matcher)
    assert search_for_short_files(signatures, ())[1].hits(b"fatal\n") == [] != matcher.hits(b"fatal\n")
    assert search_for_short_files(signatures[:4], ["fatal"])[0].signatures != index.signatures


@pytest.mark.parametrize("literal", [b"seven b", b"eight by", b"nine byte", b"before \xff and after it"])
def test_the_plain_engine_finds_a_literal_at_both_ends_of_a_buffer(literal):
    text, matcher = literal.replace(b"\xff", b"7"), PlainMatcher([literal, b"another " + literal])
    assert lines_of(matcher, text) == {(0, 0)}
    assert lines_of(matcher, text + b"\nanother " + text) == {(0, 0), (0, 1), (1, 1)}
    assert lines_of(matcher, text[1:]) == lines_of(matcher, text[:-1]) == set()
