"""Names are self-explanatory: class names are unique, and no vague word is used alone as a name."""

import ast
from collections import Counter

from support.package_sources import syntax_nodes

VAGUE = {"told", "said", "kept", "held", "left", "made", "of", "some", "ground", "scene", "room", "place", "words"}


def name_given_by(node):
    match node:
        case ast.FunctionDef(name=name) | ast.ClassDef(name=name) | ast.arg(arg=name):
            return name
        case ast.Name(id=name, ctx=ast.Store()) | ast.Attribute(attr=name, ctx=ast.Store()) if not name.isupper():
            return name
    return ""


def test_no_vague_word_is_a_name():
    nodes = ((path, node) for path, module in syntax_nodes().items() for node in module)
    assert [
        f"{path.name}:{node.lineno}" for path, node in nodes if name_given_by(node).strip("_").lower() in VAGUE
    ] == []


def test_no_two_classes_have_one_name_but_the_twins_of_the_schema():
    nodes = (node for path, module in syntax_nodes().items() if path.name != "schema.py" for node in module)
    names = Counter(node.name.lstrip("_") for node in nodes if isinstance(node, ast.ClassDef))
    assert [name for name, times in names.items() if times > 1] == []
