"""The settings file, which says how to operate a lab. `settings.example.toml` describes each key."""

import shlex
from pathlib import Path
from typing import Annotated, TypeVar

import msgspec

from .errors import DrillError

Content = TypeVar("Content")


class LabCommands(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The templates of the commands that operate the lab."""

    reset: str
    clock: str
    power: str
    link: str
    nas: str
    console: str
    stop: str
    enter: str = ""
    age: str = ""


class LabSettings(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The content of the settings file."""

    instances: Annotated[tuple[str, ...], msgspec.Meta(min_length=1)]
    site: str
    commands: LabCommands
    ssh: str = "ssh"


def read_toml(path: Path, content: type[Content]) -> Content:
    """Return the content of a TOML file. Raises DrillError if it is missing or invalid."""
    try:
        return msgspec.toml.decode(path.read_bytes(), type=content)
    except (OSError, msgspec.DecodeError) as error:
        raise DrillError(f"Cannot read {path}: {error}") from error


def fill_command(template: str, **values: object) -> list[str]:
    """Return the arguments of a command. A value never splits an argument, and an empty argument is dropped."""
    try:
        arguments = [argument.format(**values) for argument in shlex.split(template)]
    except (KeyError, IndexError, ValueError) as error:
        raise DrillError(f"The command `{template}` is invalid. It can use {', '.join(values)}.") from error
    return [argument for argument in arguments if argument]
