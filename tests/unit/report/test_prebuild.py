"""The prebuilt files give the same results as their sources, and are ignored as soon as they could be outdated."""

import json
import shutil
import tomllib
import traceback
from pathlib import Path

import jinja2
import pytest
from msgspec.structs import replace
from support.package_sources import PACKAGE

from pveforensics import resources
from pveforensics.redaction import words
from pveforensics.report.prebuild import write_prebuilt_files
from pveforensics.report.templates import TemplateLoader, make_environment
from pveforensics.resources import hash_rule_files, read_table, rules_folder
from pveforensics.rulepack import BARE_PACK, cache, parsed_form
from pveforensics.rulepack.errors import ERROR_TABLE
from pveforensics.rulepack.routine import ROUTINE_MESSAGES


@pytest.fixture(scope="module")
def built_folder(tmp_path_factory):
    """The files of the installed wheel, or in a checkout the files that a build would add."""
    if resources.prebuilt_folder().is_dir():
        return resources.prebuilt_folder()
    folder = tmp_path_factory.mktemp("prebuilt")
    write_prebuilt_files(folder)
    return folder


@pytest.fixture
def shipped(built_folder, tmp_path, monkeypatch):
    monkeypatch.setattr(resources, "prebuilt_folder", lambda: built_folder)
    monkeypatch.setattr(cache, "folder", lambda: tmp_path / "cache")
    return built_folder


@pytest.fixture
def prebuilt(tmp_path, monkeypatch):
    """An empty directory that replaces the one in the wheel."""
    folder = tmp_path / "prebuilt"
    folder.mkdir()
    monkeypatch.setattr(resources, "prebuilt_folder", lambda: folder)
    monkeypatch.setattr(cache, "folder", lambda: tmp_path / "cache")
    return folder


def forbidden(*_, **__):
    pytest.fail("the source was parsed")


@pytest.mark.parametrize("form", [BARE_PACK, ROUTINE_MESSAGES, ERROR_TABLE], ids=lambda form: form.name)
def test_the_prebuilt_rules_equal_the_files(form, shipped):
    folders = (rules_folder(),)
    sha256 = hash_rule_files(folders)
    assert replace(form, parse=forbidden).load(folders, sha256) == form.parse(folders, sha256)
    (file,) = shipped.glob(f"*.{form.name}")
    assert str(rules_folder()).encode() not in file.read_bytes()


@pytest.mark.usefixtures("shipped")
def test_the_prebuilt_tables_equal_the_files(monkeypatch):
    monkeypatch.setattr(resources, "_parse_table", forbidden)
    for path in PACKAGE.rglob("*.toml"):
        # Unlike equality, the representation includes the order of the keys.
        assert repr(read_table(str(path), path.name)) == repr(tomllib.loads(path.read_text("utf-8")))


@pytest.mark.usefixtures("shipped")
def test_the_prebuilt_words_equal_those_of_the_sources(monkeypatch):
    _, vocabulary = words._collect_words().split("\n")
    monkeypatch.setattr(words, "_collect_words", forbidden)
    text, prebuilt_vocabulary = words._load_words.__wrapped__()
    assert prebuilt_vocabulary == vocabulary
    assert "lost quorum" in text


@pytest.mark.usefixtures("shipped")
def test_the_words_are_collected_when_a_text_changes(tmp_path, monkeypatch):
    added = tmp_path / "added.html.j2"
    added.write_text("Quokkas")
    files = (*words._files_with_texts(), added)
    monkeypatch.setattr(words, "_files_with_texts", lambda: files)
    _, vocabulary = words._load_words.__wrapped__()
    assert "quokkas" in vocabulary.split()


def test_every_template_is_prebuilt_as_jinja_compiles_it(shipped, monkeypatch):
    environment = make_environment()
    for name, code in TemplateLoader().prebuild(environment).items():
        # Jinja writes some statements in the order of a set, which differs between processes.
        assert sorted((shipped / name).read_bytes().split()) == sorted(code.split())
    monkeypatch.setattr(environment, "compile", forbidden)
    for name in environment.list_templates(extensions=["j2"]):
        assert environment.get_template(name).name == name


WORDS = parsed_form.ParsedForm(
    "words", list[str], lambda folders, _: (folders[0] / "a.yaml").read_text().split(), lambda parsed, _: parsed
)


@pytest.fixture
def rules(prebuilt, tmp_path):
    """A pack whose prebuilt form differs from its file, which shows which of the two was used."""
    folder = tmp_path / "rules"
    folder.mkdir()
    (folder / "a.yaml").write_text("source")
    for name, content in replace(WORDS, parse=lambda *_: ["prebuilt"]).prebuild(folder).items():
        (prebuilt / name).write_bytes(content)
    return folder


def load_words(*folders):
    return WORDS.load(folders, hash_rule_files(folders))


def test_an_edited_rule_is_parsed(rules):
    assert load_words(rules) == ["prebuilt"]
    (rules / "a.yaml").write_text("edited")
    assert load_words(rules) == ["edited"]


def test_the_rules_are_parsed_when_a_pack_is_added(rules, tmp_path):
    assert load_words(rules, tmp_path / "pack") == ["source"]


def test_the_rules_are_parsed_when_the_loader_changes(rules, monkeypatch):
    monkeypatch.setattr(parsed_form, "_hash_loader", lambda: "other")
    assert load_words(rules) == ["source"]


def test_the_rules_are_parsed_when_their_prebuilt_form_is_truncated(rules, prebuilt):
    (file,) = prebuilt.iterdir()
    file.write_bytes(file.read_bytes()[:-1])
    assert load_words(rules) == ["source"]


def test_an_edited_table_is_parsed(prebuilt, tmp_path):
    table = tmp_path / "limits.toml"
    table.write_text("limit = 1")
    (prebuilt / resources.prebuilt_name("json", "limit = 1")).write_text(json.dumps({"limit": "prebuilt"}))
    assert read_table(str(table), table.name) == {"limit": "prebuilt"}
    table.write_text("limit = 2")
    assert read_table(str(table), table.name) == {"limit": 2}


@pytest.fixture
def template(prebuilt, tmp_path, monkeypatch):
    """A template whose compiled form differs from its source, which shows which of the two was used."""
    path = tmp_path / "templates" / "page.j2"
    path.parent.mkdir()
    path.write_text("SOURCE\n{{ name }}")
    monkeypatch.setattr(resources, "templates_folder", lambda: path.parent)
    for name, code in TemplateLoader().prebuild(make_environment()).items():
        (prebuilt / name).write_bytes(code.replace(b"SOURCE", b"PREBUILT"))
    return path


def render_page(**values):
    return make_environment().get_template("page.j2").render(values)


def test_an_edited_template_is_compiled(template):
    assert render_page(name="<b>") == "PREBUILT\n&lt;b&gt;"
    template.write_text("EDITED\n{{ name }}")
    assert render_page(name="<b>") == "EDITED\n&lt;b&gt;"


@pytest.mark.usefixtures("template")
def test_a_template_is_compiled_for_another_version_of_jinja(tmp_path, monkeypatch):
    ignore = shutil.ignore_patterns("__pycache__")
    copy = shutil.copytree(Path(jinja2.__file__).parent, tmp_path / "jinja2", ignore=ignore)
    monkeypatch.setattr(jinja2, "__file__", str(copy / "__init__.py"))
    assert render_page(name="a") == "PREBUILT\na"
    with (copy / "runtime.py").open("a") as runtime:
        runtime.write("# Patched.\n")
    assert render_page(name="a") == "SOURCE\na"


def test_an_error_in_a_prebuilt_template_names_its_source_line(template):
    with pytest.raises(jinja2.UndefinedError) as error:
        render_page()
    assert (str(template), 2) in [(frame.filename, frame.lineno) for frame in traceback.extract_tb(error.tb)]
