"""The checkers that .ci/npm-packages installs."""

import os
import shutil
from pathlib import Path

import pytest

MODULES = Path(__file__).parents[2] / "node_modules"
AXE = MODULES / "axe-core" / "axe.min.js"
VALIDATE = MODULES / "html-validate" / "bin" / "html-validate.mjs"

OPTIONS = {
    "runOnly": ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"],
    "resultTypes": ["violations"],  # Describing each element that passed takes longer than checking it.
}

COLOR_RULES = ("color-contrast", "link-in-text-block")
"""The color schemes differ only in their colors, which no other rule reads."""
LAYOUT_RULES = ("heading-order", "target-size")
"""These rules compare an element with its visible neighbors, which change when a section is folded."""


def needed(file: Path) -> None:
    if not file.exists() or not shutil.which("node"):
        assert os.environ.get("CI") != "true", f"CI needs {file.name}: run make system"
        pytest.skip(f"needs {file.name} (run make system)")


def violations(page, rules: tuple[str, ...] = ()) -> list[str]:
    """Return the violations of the given axe rules, or of all, one line per rule and location.

    Axe cannot judge the chart labels that overlap bars.
    """
    if page.evaluate("typeof axe === 'undefined'"):
        page.evaluate(AXE.read_text(encoding="utf-8"))
    options = OPTIONS | {"runOnly": list(rules)} if rules else OPTIONS
    found = page.evaluate("options => axe.run(document, options).then(result => result.violations)", options)
    return [f"{each['id']}: {node['html'][:140]}" for each in found for node in each["nodes"][:3]]
