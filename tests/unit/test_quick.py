"""`make quick` selects the tests and rules that belong to the changed files."""

import subprocess

import pytest
import quick

from pveforensics.rulepack import load_pack


@pytest.mark.parametrize(
    ("changed", "expected"),
    [
        (["pveforensics/setup/service_table.toml"], ["tests/unit/history", "tests/unit/setup"]),
        (["pveforensics/sources/logs/scan/matcher.py"], ["tests/unit/sources/logs"]),
        (["pveforensics/sources/read.py", "tests/unit/sources/test_read.py"], ["tests/unit/sources"]),
        (["pveforensics/common/masking.toml"], ["tests/unit/common"]),
        (["pveforensics/incidents/rank.py"], ["tests/unit/incidents"]),
        (["pveforensics/pipeline.py"], [quick.SCENARIOS]),
        (["reports/templates/report.css", "README.md"], ["tests/unit/report", "tests/unit/test_docs.py"]),
        (["tests/fixtures/aged_journals.py"], ["tests/scenario/test_aged_journals.py"]),
        (["tests/unit/test_deleted.py", "LICENSE"], []),
    ],
)
def test_changed_files_select_their_tests(changed, expected):
    has_code = any(name.endswith(".py") for name in changed)
    assert quick.choose_tests(changed) == sorted([*expected, *(quick.CODE_CHECKS if has_code else ())])


def test_every_package_has_its_own_test_directory():
    packages = (path.relative_to(quick.CHECKOUT) for path in quick.CHECKOUT.glob("pveforensics/*/__init__.py"))
    for package in packages:
        chosen = quick.choose_tests([package.as_posix()])
        assert any(test.endswith(f"/{package.parent.name}") for test in chosen), package


def test_every_listed_test_exists():
    listed = [*quick.CODE_CHECKS, *(test for tests in quick.TESTS_BY_PREFIX.values() for test in tests)]
    assert [test for test in listed if not (quick.CHECKOUT / test).exists()] == []


def test_changed_rule_files_select_their_entries_and_the_rules_that_use_them():
    pack = load_pack(examples=False)

    def choose(entry):
        return quick.choose_rules([entry.path.replace(pack.folders[0], "rules")], pack)

    rule = next(rule for rule in pack.rules if rule.id == "self-fence")
    assert choose(rule) == [rule.id]
    questions = {question.id: question for question in pack.questions}
    assert rule.id in choose(questions["boot-end"])
    assert rule.id in choose(questions[rule.causes])
    signature = next(signature for signature in pack.signatures if signature.kind == "watchdog_expired")
    assert {signature.id, "self-fence"} <= set(choose(signature))


def test_committed_edited_and_new_files_count_but_later_work_on_the_base_does_not(tmp_path):
    def git(*arguments):
        identity = ["-c", "user.name=Test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false"]
        subprocess.run(["git", *identity, *arguments], cwd=tmp_path, check=True, capture_output=True)

    def commit(name):
        (tmp_path / name).write_text(name)
        git("add", name)
        git("commit", "-m", name)

    git("init", "-b", "main")
    commit("edited")
    git("branch", "topic")
    commit("later")
    git("switch", "topic")
    commit("committed")
    (tmp_path / "edited").write_text("changed")
    (tmp_path / "new file").write_text("")
    assert quick.changed_files("main", tmp_path) == ["committed", "edited", "new file"]


def test_a_changed_fragment_selects_the_repairs_that_include_it():
    changed = ["rules/repairs/guard-directories.yaml", "rules/stories/oom-kill.yaml"]
    assert quick.choose_rules(changed, load_pack(examples=False)) == [
        "file-system-read-only",
        "oom-kill",
        "share-stale",
    ]
