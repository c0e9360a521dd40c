"""A new rule to begin with: it loads, and lint names each part of it that is still to be written."""

import re
from difflib import get_close_matches
from pathlib import Path
from string import Template

from pveforensics.errors import UsageError
from pveforensics.resources import rules_folder
from pveforensics.rulepack import RulePack
from pveforensics.rulepack.vocabulary import vocabulary


def write_skeleton(identity: str, class_: str, folder: str, event: str, pack: RulePack) -> Path:
    """Write `<folder>/findings/<class>/<id>.yaml` and return its path. Raises UsageError for a wrong word, and for what is there."""
    if not re.fullmatch(r"[a-z0-9]+(-[a-z0-9]+)*", identity):
        raise UsageError(
            f"{identity}: expected a name of lowercase letters, digits and hyphens, such as link-lost-twice"
        )
    if class_ not in vocabulary().classes:
        raise UsageError(f"--class {class_}: expected one of {', '.join(sorted(vocabulary().classes))}")
    taken = [
        *(each.path for each in pack.entries if each.id == identity),
        *map(str, sorted(Path(folder).glob(f"findings/*/{identity}.yaml"))),
    ]
    if taken:
        raise UsageError(f"{identity}: this ID is already used in {taken[0]}. No file was written")
    signature = next((each for each in pack.signatures if each.kind == event and each.samples), None)
    if signature is None:
        near = " or ".join(get_close_matches(event, {each.kind for each in pack.signatures}, cutoff=0.5))
        raise UsageError(
            f"--event {event}: unknown event kind{f' (did you mean {near}?)' if near else ''}. Run `pveforensics rules list` to list the signatures"
        )
    path = Path(folder) / "findings" / class_ / f"{identity}.yaml"
    details = ", ".join(("{node}", "{it.at}", *(f"{{it.fields.{name}}}" for name in signature.pattern.groupindex)))
    skeleton = Template((rules_folder() / "skeleton.yaml").read_text(encoding="utf-8"))
    text = skeleton.substitute(
        id=identity, class_=class_, event=event, sample=_logged(signature.samples[0].line), words=details
    )
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        with path.open("x", encoding="utf-8") as file:
            file.write(text)
    except FileExistsError as error:
        raise UsageError(f"{path}: the file already exists and was not overwritten") from error
    except OSError as error:
        raise UsageError(f"{path}: cannot write the file: {error.strerror or error}") from error
    return path


def _logged(sample: str) -> str:
    """A sample as a line of alpha's syslog; samples may be bare messages."""
    stamped = re.match(r"[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d \S+ ", sample)
    return f"Mar 14 02:10:00 alpha {sample[stamped.end() :] if stamped else sample}"
