"""Each text field of the JSON report declares where its value comes from, and --redact acts on that."""

import msgspec
import pytest
from msgspec import inspect

from pveforensics.case import schema
from pveforensics.redaction.name_map import read_map
from pveforensics.redaction.origins import REPORT_ORIGINS, declared_origin
from pveforensics.redaction.redactor import Redactor


def parts_of(kind):
    """Return the types that a type is made of, except for the fields of a struct."""
    inner = (getattr(kind, name, None) for name in ("type", "item_type", "value_type"))
    nested = (*filter(None, inner), *getattr(kind, "types", ()), *getattr(kind, "item_types", ()))
    return [kind, *(part for each in nested for part in parts_of(each))]


def text_fields(root):
    """Return the class and name of each field below a struct that can hold text. Only times have a pattern."""
    found, seen, waiting = [], set(), [inspect.type_info(root)]
    while waiting:
        struct = waiting.pop()
        if struct.cls in seen:
            continue
        seen.add(struct.cls)
        for field in struct.fields:
            parts = parts_of(field.type)
            waiting += (part for part in parts if isinstance(part, inspect.StructType))
            texts = (part for part in parts if isinstance(part, inspect.StrType | inspect.AnyType))
            if any(getattr(text, "pattern", None) is None for text in texts):
                found.append((struct.cls, field.name))
    return found


def undeclared(root):
    return [f"{owner.__name__}.{field}" for owner, field in text_fields(root) if not declared_origin(owner, field)]


def test_every_text_field_declares_its_origin():
    assert undeclared(schema.Document) == [], "Declare these fields in pveforensics/redaction/origins.toml."


def test_a_new_field_is_undeclared_even_if_others_have_its_name():
    row = msgspec.defstruct("NewRow", [("text", str), ("node", list[str] | None), ("at", schema.Time), ("count", int)])
    document = msgspec.defstruct("Document", [("rows", dict[str, row])])
    assert undeclared(document) == ["NewRow.text", "NewRow.node"]


def test_every_declared_field_exists():
    existing = {(owner.__name__, field) for owner, field in text_fields(schema.Document)}
    assert {(name, field) for name, fields in REPORT_ORIGINS.items() for field in fields} <= existing


def redacted(**parts):
    document = Redactor(read_map(None)).redact_document(schema.Document(schema=schema.SCHEMA, **parts))
    return msgspec.json.encode(document).decode()


@pytest.mark.parametrize(
    "parts",
    [
        {"backups": [schema.GuestBackup(guest="vm:100", storage="okrendal")]},
        {"backups": [schema.GuestBackup(guest="vm:100", name="okrendal")]},
        {"impact": [schema.ImpactRow(guest="vm:100", newer_data_on="okrendal")]},
        {"downtimes": [schema.DowntimeRow(guest="vm:100", node_before="okrendal")]},
        {"changes": [schema.Change(actor="okrendal")]},
    ],
)
def test_a_name_is_replaced_even_if_only_its_own_field_has_it(parts):
    assert "okrendal" not in redacted(**parts)


@pytest.mark.parametrize("account", ["mark", "jo"])
def test_an_account_named_like_a_word_is_replaced_in_a_stored_report(account):
    steps = [
        schema.ResponseStep(actor=account, text=f"{account} reloaded the network."),
        schema.ResponseStep(actor="HA", text="HA started VM 100."),
    ]
    incident = schema.IncidentSummary(incident="", response=steps, fix=f"It was repaired by {account}.")
    text = redacted(summary=schema.Summary(incidents=[incident]))
    assert ('"actor":"user1"' in text, "user1 reloaded" in text, "by user1." in text) == (True, True, True)
    assert '"actor":"HA"' in text


@pytest.mark.parametrize(
    ("name", "is_shown"),
    [("kd47110815", False), ("bmw", False), ("jk", False), ("4711", False), ("vmbr1", True), ("50-sdn", True)],
)
def test_the_chosen_name_of_a_changed_file_is_replaced(name, is_shown):
    path = f"/etc/network/interfaces.d/{name}"
    line = schema.Evidence(path="oak/commands/changed-files.txt", text=f"changed=1798515861 path={path} type=file")
    text = redacted(evidence={"e-000000000001": line}, changes=[schema.Change(what=f"{path} was changed")])
    assert text.count("/etc/network/interfaces.d/") == 2
    assert text.count(path) == (2 if is_shown else 0)
