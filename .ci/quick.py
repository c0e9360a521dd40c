"""Runs the short suite and all tests of what changed, for `make quick`.

usage: python .ci/quick.py [BASE]
"""

import re
import shlex
import subprocess
import sys
from collections.abc import Collection, Iterator
from pathlib import Path

CHECKOUT = Path(__file__).resolve().parents[1]
SCENARIOS = "tests/scenario/test_scenarios.py"
CODE_CHECKS = ("tests/unit/test_complexity.py", "tests/unit/test_names.py", "tests/unit/test_field_names.py")
RECONSTRUCTION_PACKAGES = ("index", "setup", "outages", "outlook", "stages")

TESTS_BY_PREFIX = {
    "pveforensics/collector/": ("tests/collector",),
    "pveforensics/cli/": ("tests/cli",),
    "pveforensics/redaction/": ("tests/unit/redaction", "tests/cli/test_redaction.py"),
    "pveforensics/serve/": ("tests/serve",),
    **{
        f"pveforensics/{package}/": (f"tests/unit/{package}", "tests/unit/history")
        for package in RECONSTRUCTION_PACKAGES
    },
    "reports/": ("tests/unit/report",),
    "tests/drills/": ("tests/drills",),
    "packaging/": ("tests/unit/test_packaging.py",),
    "docs/": ("tests/unit/test_docs.py",),
    "rules/events/": ("tests/rules/test_ordinary_lines.py", "tests/rules/test_signatures.py"),
    "rules/findings/": ("tests/rules/test_keys.py", "tests/rules/test_remedies.py"),
    "rules/benign/": (),
    "rules/questions/": (),
    "rules/": ("tests/unit/authoring", SCENARIOS),
}
"""The tests of the files that have no directory of the same name in `tests/unit`. The first matching prefix counts."""


def changed_files(base: str, checkout: Path = CHECKOUT) -> list[str]:
    """Return the files that differ from the commit where this branch left `base`, including new and deleted ones."""

    def git(*arguments: str) -> list[str]:
        output = subprocess.check_output(["git", *arguments], cwd=checkout, text=True)
        return list(filter(None, output.split("\0")))

    edited = git("diff", "--name-only", "--no-renames", "-z", "--merge-base", base, "--")
    return sorted({*edited, *git("ls-files", "--others", "--exclude-standard", "-z")})


def choose_tests(changed: Collection[str]) -> list[str]:
    """Return the existing test files and directories for the changed files. None is inside another."""
    wanted = {test for name in changed for test in _tests_of(name) if (CHECKOUT / test).exists()}
    if any(name.endswith(".py") for name in changed):
        wanted.update(CODE_CHECKS)
    return sorted(test for test in wanted if wanted.isdisjoint(map(Path.as_posix, Path(test).parents)))


def _tests_of(name: str) -> Collection[str]:
    path = Path(name)
    if prefix := next((prefix for prefix in TESTS_BY_PREFIX if name.startswith(prefix)), None):
        return TESTS_BY_PREFIX[prefix]
    if path.parts[0] == "pveforensics":
        return _tests_of_source(path.relative_to("pveforensics"))
    if path.parts[0] == "tests" and path.suffix == ".py":
        return _tests_of_test_code(path)
    return TESTS_BY_PREFIX["docs/"] if path.suffix == ".md" else ()


def _tests_of_source(path: Path) -> Collection[str]:
    """Return the test directory of the nearest package, or else the test files with its name, or else the scenarios."""
    for package in path.parents[:-1]:
        if (CHECKOUT / "tests/unit" / package).is_dir():
            return (f"tests/unit/{package.as_posix()}",)
    return list(_test_files(f"test_*{path.stem}*.py")) or (SCENARIOS,)


def _tests_of_test_code(path: Path) -> Collection[str]:
    """Return a test file itself, the directory of a `conftest.py`, or the test files that import a shared module."""
    if path.name.startswith("test_"):
        return (path.as_posix(),)
    if path.name == "conftest.py":
        return (path.parent.as_posix(),)
    importing = re.compile(_import_pattern(path), re.MULTILINE)
    return [test for test in _test_files("test_*.py") if importing.search((CHECKOUT / test).read_text("utf-8"))]


def _import_pattern(path: Path) -> str:
    """Return an expression for the imports of a shared module. Only those in `tests/support` are in a package."""
    module = re.escape(path.stem)
    if not path.is_relative_to("tests/support"):
        return rf"^(?:from|import) {module}\b"
    package = re.escape(".".join(path.parent.relative_to("tests").parts))
    return rf"^from {package}(?:\.{module} import| import .*\b{module}\b)"


def _test_files(pattern: str) -> Iterator[str]:
    return (path.relative_to(CHECKOUT).as_posix() for path in (CHECKOUT / "tests").rglob(pattern))


def choose_options(changed: Collection[str]) -> list[str]:
    """Return the options of pytest that select the tests."""
    return ["--suite=short", *(f"--also={path}" for path in choose_tests(changed))]


def main(base: str = "main") -> int:
    """Run the tests, and return the exit code."""
    try:
        changed = changed_files(base)
    except (OSError, subprocess.CalledProcessError):
        sys.exit(f"Git cannot list the changes since {base}. Name another commit with: make quick BASE=COMMIT")
    arguments = ["-m", "pytest", "-q", "-n", "auto", "--dist", "worksteal", *choose_options(changed)]
    print(f"Files changed since {base}: {len(changed)}\npython {shlex.join(arguments)}", flush=True)
    return subprocess.call([sys.executable, *arguments], cwd=CHECKOUT)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
