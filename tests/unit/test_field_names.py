"""Every key that the code reads from a `fields` mapping is one that something produces.

The type checker cannot see a misspelled key, and `fields.get` hides it at run time. The check is by name: it does not
know which kind of event or state a variable holds, and it skips keys that are not literals.
"""

import ast
import re
import tomllib

import pytest
from support.package_sources import PACKAGE, syntax_nodes

from pveforensics.rulepack import load_pack
from pveforensics.rulepack.unknown_names import SYNTHETIC
from pveforensics.rulepack.vocabulary import vocabulary

NAMED_GROUP = re.compile(r"\(\?P<(\w+)>")

# Readers copy these keys from their input or pass them through a variable, so no statement shows that they are written.
INDIRECT_KEYS = {
    "/etc/default/pve-ha-manager": {"WATCHDOG_MODULE"},
    "ceph.conf": {"mon_host"},
    "journald.conf": {"Storage"},
    "manager_status": {"disarm", "master_node", "node_request", "timestamp"},
    "pvecm status": {"expected_votes"},
    "recorder/1": {"below", "hash", "on", "was"},
    "timedatectl": {"local_time", "time_zone", "timezone", "universal_time"},
    "zpool": {"cap", "scan"},
    "truncated files": {"is_cut", "lacks_files"},
}


def last_name(node):
    """Return `fields` for both `fields` and `event.fields`."""
    return getattr(node, "attr", getattr(node, "id", ""))


def key_read_by(node):
    """Return the name of the owner and the key if the node is `fields["key"]`, `.get("key")` or `"key" in fields`."""
    match node:
        case (
            ast.Subscript(value=mapping, slice=ast.Constant(str(key)), ctx=ast.Load())
            | ast.Call(func=ast.Attribute(value=mapping, attr="get"), args=[ast.Constant(str(key)), *_])
            | ast.Compare(left=ast.Constant(str(key)), ops=[ast.In() | ast.NotIn()], comparators=[mapping])
        ) if last_name(mapping) == "fields":
            return last_name(getattr(mapping, "value", None)), key
    return None


def keys_written_by(node):
    """Return the keys that the node puts into any mapping. The groups of a pattern count, because of `groupdict`."""
    match node:
        case ast.Dict(keys=keys):
            return {key.value for key in keys if isinstance(key, ast.Constant)}
        case ast.Subscript(slice=ast.Constant(key), ctx=ast.Store()):
            return {key}
        case ast.Call(func=ast.Attribute(attr="setdefault"), args=[ast.Constant(key), *_]):
            return {key}
        case ast.Call(func=function, keywords=keywords) if last_name(function) in ("update", "begin"):
            return {keyword.arg for keyword in keywords}
        case ast.Constant(str(text)):
            return set(NAMED_GROUP.findall(text))
    return set()


def keys_written_to_fields_by(node):
    """Return the keys that the node puts into a mapping that is called `fields`."""
    match node:
        case ast.keyword(arg="fields", value=value):
            return keys_written_by(value)
        case ast.Assign(targets=[target], value=value) if last_name(target) == "fields":
            return keys_written_by(value)
        case ast.Subscript(value=mapping) if last_name(mapping) == "fields":
            return keys_written_by(node)
    return set()


@pytest.fixture(scope="module")
def modules():
    """The syntax nodes of each module. The server is left out, because its `fields` are those of HTML forms."""
    return {path: nodes for path, nodes in syntax_nodes().items() if path.parts[0] != "serve"}


def nodes_of(source):
    return list(ast.walk(ast.parse(source)))


@pytest.fixture(scope="module")
def known_keys(modules):
    """The keys by the name of the variable that holds the fields. The empty name has those for any other variable."""
    of_readers = set().union(*INDIRECT_KEYS.values())
    of_readers |= set(tomllib.loads((PACKAGE / "sources/documents/dumps/storage/disk_health.toml").read_text("utf-8")))
    added = set()
    for path, nodes in modules.items():
        if path.parts[:2] == ("sources", "documents"):
            of_readers.update(*map(keys_written_by, nodes))
        else:
            added.update(*map(keys_written_to_fields_by, nodes))

    of_events = set().union(*SYNTHETIC.values())
    for signature in load_pack(examples=False).signatures:
        of_events.update(NAMED_GROUP.findall(signature.match))
    of_states = set()
    for states in vocabulary().states.values():
        of_states.update(*(state.fields.split() for state in states.values()))

    return {
        "event": of_events | added,
        "interval": of_states | added,
        "dump": of_readers | added,
        "snapshot": of_readers | added,
        "": of_events | of_states | of_readers | added,
    }


def unknown_keys(nodes, known_keys):
    """Yield the line number and the key of each read that nothing can satisfy."""
    for node in nodes:
        if read := key_read_by(node):
            owner, key = read
            if key not in known_keys.get(owner, known_keys[""]):
                yield node.lineno, key


def test_every_field_that_is_read_is_produced(modules, known_keys):
    unknown = [
        f"{path}:{line}: {key}" for path, nodes in modules.items() for line, key in unknown_keys(nodes, known_keys)
    ]
    assert not unknown, "Fix the key, or declare it in rules/vocabulary.yaml or INDIRECT_KEYS:\n" + "\n".join(unknown)


def test_every_indirect_key_is_still_read(modules):
    reads = (key_read_by(node) for nodes in modules.values() for node in nodes)
    assert set().union(*INDIRECT_KEYS.values()) <= {key for _, key in filter(None, reads)}


@pytest.mark.parametrize(
    ("source", "right", "wrong"),
    [
        ('fields["KEY"]', "closed_by", "close_by"),
        ('outage.fields.get("KEY", "")', "closed_by", "closedby"),
        ('"KEY" not in each.fields', "vmid", "vm_id"),
        ('dump.fields.get("KEY")', "expected_votes", "token_losses"),
        ('event.fields["KEY"]', "vmid", "expected_votes"),
    ],
)
def test_a_misspelled_key_is_found(known_keys, source, right, wrong):
    assert not list(unknown_keys(nodes_of(source.replace("KEY", right)), known_keys))
    assert list(unknown_keys(nodes_of(source.replace("KEY", wrong)), known_keys)) == [(1, wrong)]
