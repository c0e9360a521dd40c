"""The modules of a page become one script."""

import graphlib

import pytest

from pveforensics.report import scripts


@pytest.fixture
def link(tmp_path, monkeypatch):
    def write_and_link(**modules):
        for name, source in modules.items():
            (tmp_path / f"{name}.js").write_text(source)
        return scripts.inline_script.__wrapped__("main.js")

    monkeypatch.setattr(scripts, "templates_folder", lambda: tmp_path)
    return write_and_link


def test_a_module_runs_once_before_its_users_and_shows_them_only_its_exports(link):
    script = link(
        main='import { two } from "./two.js";\nimport {\n  ONE,\n} from "./one.js";\nshow(ONE, two());\n',
        two='import { ONE } from "./one.js";\n/** @returns {number} */\nexport function two() {\n  return 2 * ONE;\n}\n',
        one="// The unit.\nconst own = 1;\nexport const ONE = own;\n",
    )
    assert script.count("const own") == 1
    assert script.index("const own") < script.index("function two") < script.index("show(")
    assert "return { ONE };" in script
    assert [word for word in ("import", "export", "The unit", "@returns") if word in script] == []


def test_lines_are_joined_unless_a_comment_would_swallow_the_next(link):
    assert "one();two(); // Not three();\nfour();" in link(main="one();\ntwo(); // Not three();\nfour();\n")


def test_modules_that_import_each_other_are_refused(link):
    with pytest.raises(graphlib.CycleError):
        link(main='import { b } from "./b.js";\n', b='import { a } from "./main.js";\n')
