"""`make quick` selects the short suite, and all that belong to the changed files."""

import subprocess

import pytest
import quick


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
        (["tests/support/bundles/aged_journals.py"], ["tests/scenario/inputs/test_aged_journals.py"]),
        (["tests/unit/test_deleted.py", "LICENSE"], []),
    ],
)
def test_changed_files_select_their_tests(changed, expected):
    has_code = any(name.endswith(".py") for name in changed)
    assert quick.choose_tests(changed) == sorted([*expected, *(quick.CODE_CHECKS if has_code else ())])


def test_a_support_module_selects_the_tests_that_import_it_from_its_package():
    assert "tests/scenario/test_scenarios.py" in quick.choose_tests(["tests/support/simulations/compose.py"])


def test_every_package_has_its_own_test_directory():
    packages = (path.relative_to(quick.CHECKOUT) for path in quick.CHECKOUT.glob("pveforensics/*/__init__.py"))
    for package in packages:
        chosen = quick.choose_tests([package.as_posix()])
        assert any(test.endswith(f"/{package.parent.name}") for test in chosen), package


def test_every_listed_test_exists():
    listed = [
        *quick.CODE_CHECKS,
        *(test for tests in quick.TESTS_BY_PREFIX.values() for test in tests),
    ]
    assert [test for test in listed if not (quick.CHECKOUT / test).exists()] == []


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


@pytest.mark.parametrize(("changed", "has_server"), [("README.md", False), ("pveforensics/serve/server.py", True)])
def test_the_short_suite_always_runs_and_a_server_only_for_its_own_changes(changed, has_server):
    options = quick.choose_options([changed])
    assert "--suite=short" in options
    assert ("--also=tests/serve" in options) == has_server
