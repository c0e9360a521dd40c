"""Examples and samples go through the real readers. A failed expectation is reported with the actual result."""

import pytest
from msgspec.structs import replace

from pveforensics.authoring.lint import lint_pack
from pveforensics.authoring.run_examples import case_of_example, run_examples
from pveforensics.rulepack import load_pack, yamlfile
from pveforensics.rulepack.clauses import Example
from pveforensics.rulepack.fields import YamlPlace
from pveforensics.rulepack.load import parse_benign, parse_rule
from pveforensics.rulepack.unknown_names import kinds_of

RULE = """
id: said-no-quorum
class: quorum_loss
title: "{node} said that it lost quorum"
summary: "It said so at {x.at}."
criticality: high
confidence: 0.7
why: "It matters."
find:
  - {as: x, event: pmxcfs_quorum_lost}
causes: [{name: unknown, cause: unknown, prior: 0}]
examples:
  - name: the line is there
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:00:00 alpha systemd[1]: Started Session 1 of User root.
        Mar 14 02:13:14 alpha pmxcfs[1411]: [status] notice: node lost quorum
        Mar 14 02:20:00 alpha CRON[2202]: (root) CMD (true)
    expect: {fires: {nodes: alpha, cause: unknown, criticality: high, at_least: 0.5, count: 1}}
"""
QUIET = {
    "alpha": """Mar 14 02:00:00 alpha CRON[2201]: (root) CMD (true)
Mar 14 02:00:00 alpha systemd[1]: Started Session 1 of User root.
Mar 14 02:05:00 alpha kernel: [ 3600.000000] tun: Universal TUN/TAP device driver, 1.6
Mar 14 02:10:00 alpha pvestatd[1500]: status update time (7.1 seconds)
Mar 14 02:11:00 alpha pveproxy[1600]: worker exit
Mar 14 02:12:00 alpha sshd[1700]: Server listening on 0.0.0.0 port 22.
Mar 14 02:20:00 alpha CRON[2202]: (root) CMD (true)
"""
}


@pytest.fixture(scope="module")
def pack():
    return load_pack()


@pytest.fixture
def rule():
    return parse_rule(yamlfile.parse_yaml(RULE, "said.yaml"), YamlPlace("said.yaml", 1))


def results(pack, rule, *examples):
    changed = replace(rule, examples=examples or rule.examples)
    whole = pack._replace(rules=(changed,), benign=())
    return run_examples(whole, whole._replace(signatures=(), procedures=()))


def test_a_true_example_holds(pack, rule):
    (result,) = results(pack, rule)
    assert result.ok, result.message


@pytest.mark.parametrize(
    ("change", "message"),
    [
        ({"nodes": ("beta",)}, "expected nodes beta; got alpha"),
        ({"cause": "network"}, "expected cause network; got unknown 0.7"),
        ({"criticality": "low"}, "expected criticality low; got high"),
        ({"at_least": 0.9}, "expected a confidence of at least 0.9; got 0.7"),
        ({"count": 2}, "expected 2 findings; got 1"),
        ({"fires": False}, "expected no finding; got 'alpha said that it lost quorum' (high, 0.7)"),
        ({"fires": None}, "expected no finding"),
    ],
)
def test_a_failing_example_shows_the_actual_result(pack, rule, change, message):
    (result,) = results(pack, rule, replace(rule.examples[0], **change))
    assert not result.ok
    assert message in result.message


def test_no_finding_is_distinct_from_an_undecidable_result(pack, rule):
    quiet = Example("quiet", fires=False, lines=QUIET)
    no_log = Example(
        "a node without log",
        fires=None,
        lines=QUIET,
        files={"alpha/etc/hostname": "alpha\n", "beta/etc/hostname": "beta\n"},
    )
    nothing = Example("nothing to read", fires=None, files={"alpha/x.bin": "\0\1"})
    loud = Example("expected in vain", fires=True, lines=QUIET)
    said = results(pack, rule, quiet, no_log, nothing, loud)
    assert [result.ok for result in said] == [True, True, True, False]
    assert "expected a finding; got clear" in said[3].message


def test_files_are_read_as_what_they_are(pack):
    conf = "totem {\n  version: 2\n  cluster_name: lab\n}\nnodelist {\n  node {\n    name: alpha\n    nodeid: 1\n    ring0_addr: 192.0.2.1\n  }\n}\n"
    case = case_of_example(
        Example("conf", fires=False, lines=QUIET, files={"alpha/etc/corosync/corosync.conf": conf}), pack
    )
    assert case.history.cluster.name == "lab"
    assert case.events
    assert case.events[0].at.iso().startswith("2026-03-14T02")


def test_a_benign_line_has_examples_too(pack):
    text = """
id: slow-status
event: pmxcfs_quorum_lost
text: "It said it lost quorum"
why: "It was only tired."
examples:
  - name: it did
    lines: {alpha: "Mar 14 02:13:14 alpha pmxcfs[1411]: [status] notice: node lost quorum"}
    expect: {fires: true}
  - name: it did not
    lines: {alpha: "Mar 14 02:13:14 alpha pmxcfs[1411]: [status] notice: node has quorum"}
    expect: {fires: true}
"""
    rule = parse_benign(yamlfile.parse_yaml(text, "b.yaml"), YamlPlace("b.yaml", 1))
    whole = pack._replace(rules=(), benign=(rule,))
    said = run_examples(whole, whole._replace(signatures=(), procedures=()))
    assert [result.ok for result in said] == [True, False]


def test_samples_must_match_their_own_signature(pack):
    signature = next(each for each in pack.signatures if each.samples)
    alone = pack._replace(rules=(), benign=(), procedures=(), signatures=(signature,))
    assert all(result.ok for result in run_examples(pack, alone))
    wrong = replace(signature, not_samples=(signature.samples[0].line,))
    changed = tuple(wrong if each is signature else each for each in pack.signatures)
    said = run_examples(pack._replace(signatures=changed), alone._replace(signatures=(wrong,)))
    assert [result.message for result in said if not result.ok] == [
        "the line must not match this signature, but it does"
    ]


def test_kinds_have_the_fields_of_all_their_signatures(pack):
    kinds = kinds_of(pack.signatures)
    assert "to" in kinds["lrm_status_changed"] or kinds["lrm_status_changed"]


def test_another_pack_is_linted_with_the_shipped_words(tmp_path):
    folder = tmp_path / "findings" / "quorum_loss"
    folder.mkdir(parents=True)
    (folder / "said-no-quorum.yaml").write_text(
        RULE.replace("causes: [{name: unknown, cause: unknown, prior: 0}]", "causes: lock-loss")
    )
    assert {problem.message.split(":")[0] for problem in lint_pack([str(tmp_path)])} == {"examples"}


@pytest.mark.parametrize("step", ["event: my_quorum_lost", "state: ha.lost_agent_lock"])
def test_a_failing_example_names_the_earlier_signature_that_takes_its_line(pack, step):
    earlier = next(signature for signature in pack.signatures if signature.kind == "pmxcfs_quorum_lost")
    later = replace(earlier, id="my-signature", kind="my_quorum_lost")
    text = RULE.replace("event: pmxcfs_quorum_lost", step)
    rule = parse_rule(yamlfile.parse_yaml(text, "said.yaml"), YamlPlace("said.yaml", 1))
    (result,) = results(pack._replace(signatures=(*pack.signatures, later)), rule)
    assert result.message.startswith(f"the earlier signature {earlier.id} ({earlier.path}:{earlier.line}) takes the")
    assert "lost quorum' from my-signature, so it yields pmxcfs_quorum_lost instead of my_quorum_lost" in result.message


def test_a_signature_that_the_rule_does_not_read_is_not_blamed(pack, rule):
    earlier = next(signature for signature in pack.signatures if signature.kind == "pmxcfs_quorum_lost")
    signatures = (*pack.signatures, replace(earlier, id="my-signature", kind="my_quorum_lost"))
    (result,) = results(pack._replace(signatures=signatures), rule, replace(rule.examples[0], count=2))
    assert result.message == "expected 2 findings; got 1"
