"""A user's pack keeps working when the built-in pack has the same names."""

import pytest

from pveforensics.authoring.lint import lint_pack
from pveforensics.authoring.run_examples import EXAMPLE_OPTIONS, MemoryBundle, example_files, run_examples
from pveforensics.errors import RulePackError
from pveforensics.findings.acceptance.accepted import AcceptEntry
from pveforensics.model import Acceptance
from pveforensics.pipeline import make_case
from pveforensics.resources import read_table
from pveforensics.rulepack import load_pack, taken_names
from pveforensics.rulepack.load import load_folder
from pveforensics.sources.read import read_sources

LINE = "Mar 14 02:10:00 alpha doord[7]: door of rack7 is open"
FILES = {
    "events/door.yaml": f"""
- {{id: SIGNATURE, kind: KIND, says: A door is open., program: doord, source: own, not: [x],
   match: '^door of (?P<rack>\\S+) is open', samples: ["{LINE}"]}}
""",
    "findings/hardware_error/self-fence.yaml": f"""
id: self-fence
class: hardware_error
title: "The door of {{door.fields.rack}} was open"
summary: A door was open.
why: Doors protect disks.
criticality: low
confidence: 0.9
find: [{{as: door, event: KIND}}]
causes: boot-end
always_tells: This is a test.
examples:
  - {{name: open, base: three-nodes, lines: {{delta: "{LINE}"}}, expect: {{fires: {{nodes: [delta], cause: power_loss}}}}}}
  - {{name: closed, lines: {{delta: "Mar 14 02:10:00 delta doord[7]: all closed"}}, expect: {{fires: false}}}}
""".replace("00 alpha", "00 delta"),
    "questions/boot-end.yaml": """
id: boot-end
about: {as: door, event: KIND}
hypotheses: [{name: lock, cause: power_loss, prior: 5}]
""",
    "benign/door.yaml": "{id: BENIGN, event: KIND, where: {rack: spare}, text: The rack is empty., why: It has no disks.}",
    "bases.yaml": "- {name: three-nodes, files: {delta/etc/hostname: delta}}",
    "errors.yaml": "- {id: no-quorum, means: expired, match: door stuck, sample: door stuck}",
}


@pytest.fixture(scope="module")
def builtin():
    return load_pack()


@pytest.fixture(scope="module")
def folder(tmp_path_factory, builtin):
    first_kinds = read_table(taken_names.__file__, "first_kinds.toml")["kinds"].split()
    later = next(signature for signature in builtin.signatures if signature.kind not in first_kinds)
    root = tmp_path_factory.mktemp("pack")
    for name, template in FILES.items():
        text = template.replace("SIGNATURE", later.id).replace("KIND", later.kind)
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text.replace("BENIGN", builtin.benign[0].id))
    return root


@pytest.fixture(scope="module")
def pack(folder):
    return load_pack([str(folder)])


def analyze_fence(builtin, pack, entries=(), more=""):
    example = next(rule for rule in builtin.rules if rule.id == "self-fence").examples[0]
    files = example_files(example, builtin)
    files["alpha/var/log/daemon.log"] = more
    return make_case(read_sources(MemoryBundle(files), pack.signatures), pack, EXAMPLE_OPTIONS, entries)


def test_the_examples_of_both_rules_pass(pack, folder):
    renamed = tuple(rule for rule in pack.rules if rule.id == "builtin:self-fence")
    own = pack.only_from([str(folder)])
    results = run_examples(pack, own._replace(rules=(*own.rules, *renamed)))
    assert [result for result in results if not result.ok] == []
    assert {"self-fence", "builtin:self-fence"} <= {result.rule for result in results}


def test_the_builtin_rule_keeps_its_place_in_the_report(builtin, pack):
    alone, together = analyze_fence(builtin, builtin), analyze_fence(builtin, pack)
    expected = [finding.rule.replace("self-fence", "builtin:self-fence") for finding in alone.findings]
    assert [finding.rule for finding in together.findings] == expected
    assert [step.remedy.text for step in together.steps] == [step.remedy.text for step in alone.steps]
    assert {incident.root for incident in together.incidents} <= {finding.id for finding in together.findings}


def test_an_accept_file_means_the_users_rule(builtin, pack):
    entry = AcceptEntry("self-fence", (), Acceptance("known", None), "accept.yaml:1")
    case = analyze_fence(builtin, pack, [entry], LINE.replace("Mar 14", "Mar 12") + "\n")
    accepted = {finding.rule: bool(finding.accepted) for finding in case.findings}
    assert (accepted["self-fence"], accepted["builtin:self-fence"]) == (True, False)


def test_builtin_rules_do_not_read_the_users_events(pack, folder):
    (own,) = pack.only_from([str(folder)]).signatures
    assert [signature for signature in pack.signatures if signature.kind == own.kind] == [own]


def test_lint_warns_about_each_shared_name(folder):
    problems = lint_pack([str(folder)])
    assert [problem for problem in problems if not problem.advice] == []
    for category in ("rule", "question", "benign message", "signature", "event kind", "base", "error text"):
        assert any(f"also has the {category} '" in problem.message for problem in problems)


def test_two_packs_of_users_must_not_share_an_id(folder, tmp_path):
    with pytest.raises(RulePackError, match="'boot-end' is already used in"):
        load_folder([tmp_path, folder, folder], "questions")


def test_a_signature_keeps_the_lines_that_a_builtin_one_matches_too(tmp_path):
    files = {name: FILES[name] for name in ("events/door.yaml", "findings/hardware_error/self-fence.yaml")}
    for name, template in files.items():
        text = template.replace("doord[7]: door of rack7 is open", "pmxcfs[7]: [status] notice: node lost quorum")
        text = text.replace("program: doord", "program: pmxcfs").replace("^door of", "notice:")
        text = text.replace("is open'", "lost quorum'").replace("causes: boot-end\n", "")
        (tmp_path / name).parent.mkdir(parents=True)
        (tmp_path / name).write_text(text.replace(", cause: power_loss", "").replace("KIND", "own_quorum"))
    pack = load_pack([str(tmp_path)])
    own = pack.only_from([str(tmp_path)])
    assert own.signatures[0].shadowed_by
    assert [result for result in run_examples(pack, own) if not result.ok] == []
