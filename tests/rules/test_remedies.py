"""Every recommended command uses valid syntax. Programs that are installed confirm their own options."""

import re
import shlex
import shutil
import subprocess
from pathlib import Path

import pytest
import yaml
from msgspec.structs import replace

from pveforensics.authoring.remedy_lint import remedy_problems, safety_problems, why_dangerous
from pveforensics.common.masking import mask_secrets
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.clauses import RemedyTemplate
from pveforensics.rulepack.errors import error_meanings
from pveforensics.whatif.fixes.texts import fix_templates

FORMS = yaml.safe_load((Path(__file__).parent.parent / "fixtures" / "command-forms.yaml").read_text())
KEYWORDS = {"while", "do", "done", "then", "else", "fi", "if", "for", "in", "true", "false", "!"}
RULES = load_pack(examples=False).rules
REMEDIES = [
    pytest.param(step.command, id=f"{rule.id}-{number}-{step.step}")
    for rule in RULES
    for number, remedy in enumerate(rule.remedies)
    for step in (remedy, remedy.requires and remedy.requires.check)
    if step and step.command
]


def test_no_recommended_command_is_mistaken_for_a_secret():
    commands = [remedy.values[0] for remedy in REMEDIES]
    assert [command for command in commands if mask_secrets(command) != command] == []


def calls(command):
    """Return the arguments of each program in a command line.

    A placeholder is one word, and optional parts are included.
    """
    words = shlex.shlex(
        re.sub(r"\{[^{}]*\}", "VALUE", command.replace("[[", "").replace("]]", "")), posix=True, punctuation_chars=True
    )
    words.whitespace_split, words.commenters = True, ""
    call = []
    for word in words:
        if set(word) <= set("();|&"):
            yield call
            call = []
        else:
            call.append(word)
    yield call


def without_wrappers(words):
    """Return the command that follows `timeout -k 2 5`, `xargs`, shell keywords and variable assignments."""
    while words:
        if words[0] == "timeout":
            words = words[1:]
            while words and re.fullmatch(r"-\S+|\d+\w?|KILL", words[0]):
                words = words[1:]
        elif words[0] == "xargs":
            words = words[1:]
            while words and re.fullmatch(r"-\S+|\d+", words[0]):
                words = words[1:]
        elif words[0] == "read":
            words = []
        elif words[0] in KEYWORDS or re.match(r"\w+=", words[0]):
            words = words[1:]
        else:
            break
    return words


def unknown_parts(command):
    """Return the parts of a command that are not listed as valid for its program."""
    for words in map(without_wrappers, calls(command)):
        if not words or words[0] in ("VALUE", "r") or words[0].startswith("VALUE"):
            continue
        program, *rest = words[: words.index("--")] if "--" in words else words
        known = FORMS.get(program)
        if known is None:
            yield program
            continue
        names = [word for word in rest if not word.startswith("-")]
        form = names[0] if names and names[0] in known and names[0] != "source" else ""
        if form not in known:
            yield f"{program} {names[0] if names else ''}"
            continue
        for option in (word.partition("=")[0] for word in rest if word.startswith("-") and len(word) > 1):
            if option not in known[form] and not (re.fullmatch(r"-\w\S*", option) and option[:2] in known[form]):
                yield f"{program} {form} {option}"


@pytest.mark.parametrize("command", REMEDIES)
def test_every_command_uses_valid_syntax_for_its_program(command):
    assert list(unknown_parts(command)) == []


@pytest.mark.parametrize("key", [key for key, template in fix_templates().items() if template.command])
def test_the_commands_of_whatif_follow_the_rules_for_remedies(key):
    template = fix_templates()[key]
    for tool, disk in (("qm", "scsi1"), ("pct", "mp0")):
        for line in filter(None, (template.command, template.guest_command)):
            command = line.replace("{tool}", tool).replace("{key}", disk if "{tool}" in line else "ide2")
            assert list(unknown_parts(command)) == []
            assert list(remedy_problems(RemedyTemplate(template.text, command=command, node=template.on))) == []
            assert template.caution or not why_dangerous(command)


def test_the_remedies_of_known_errors_have_the_safeguards_of_a_rule():
    # A remedy of an error lasts as long as the step that it replaces.
    remedies = [replace(remedy, lasting=True) for meaning in error_meanings() for remedy in meaning.fix]
    assert [problem for remedy in remedies for problem in safety_problems(remedy)] == []


def test_a_step_that_follows_a_check_has_one():
    for rule in RULES:
        has_check = any(remedy.step == "look" for remedy in rule.remedies)
        unguarded = [remedy.text for remedy in rule.remedies if remedy.follows_check and remedy.requires is None]
        assert has_check or not unguarded, (rule.id, unguarded)


def test_invalid_command_syntax_is_detected():
    assert list(unknown_parts("pvesr pause 100-0")) == ["pvesr pause"]
    assert list(unknown_parts("timeout 5 df -h | sort --by-size; zap /dev/sda")) == ["sort  --by-size", "zap"]


@pytest.mark.parametrize(
    "program",
    [name for name in ("journalctl", "systemctl", "lsblk", "findmnt", "du", "ls", "dmesg") if shutil.which(name)],
)
def test_installed_programs_accept_the_long_options(program):
    told = subprocess.run([program, "--help"], capture_output=True, text=True, check=False, timeout=20).stdout
    options = {option for some in FORMS[program].values() if isinstance(some, list) for option in some}
    assert {option for option in options if option.startswith("--") and option not in told} == set()
