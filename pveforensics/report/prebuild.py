"""Parses and compiles what every run would otherwise repeat. The build hook adds the results to the wheel.

None of the formats depends on the version of Python or msgspec, so the wheel stays `py3-none-any`. The paths of rule
files are stored relative to the pack.

The hook imports the rule loader and `report/templates.py`. Any library that they import at module level must be listed
in `build-system.requires` and in the `Makefile`'s builder environment.
"""

from pathlib import Path

from pveforensics.redaction.words import prebuild_words
from pveforensics.report.templates import TemplateLoader, make_environment
from pveforensics.resources import prebuild_tables, rules_folder
from pveforensics.rulepack import BARE_PACK
from pveforensics.rulepack.errors import ERROR_TABLE
from pveforensics.rulepack.routine import ROUTINE_MESSAGES


def write_prebuilt_files(folder: Path) -> None:
    """Write the tables, words, templates and rules to a directory. Raises RulePackError if a shipped rule is invalid."""
    files = prebuild_tables() | prebuild_words() | TemplateLoader().prebuild(make_environment())
    for form in (BARE_PACK, ROUTINE_MESSAGES, ERROR_TABLE):
        files |= form.prebuild(rules_folder())
    for name, content in files.items():
        (folder / name).write_bytes(content)
