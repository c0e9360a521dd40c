"""The commands that a finding or a repair forbids all others to run."""

from collections import defaultdict
from collections.abc import Collection, Hashable, Iterable
from itertools import accumulate


class Prohibitions:
    """Forbidden commands, which match by their first words: `qm start` also forbids `qm start 100`."""

    def __init__(self) -> None:
        self._reasons: dict[str, dict[Hashable, str]] = defaultdict(dict)

    def add(self, command: str, owner: Hashable, reason: str) -> None:
        """Record that `owner` forbids a command, with a sentence that says why."""
        self._reasons[command].setdefault(owner, reason)

    def reason_against(self, acts: Iterable[str], exempt: Collection[Hashable] = ()) -> str:
        """Return why one of these commands is forbidden by an owner that is not `exempt`, or an empty string."""
        if not self._reasons:
            return ""
        commands = (command for act in acts for command in act.replace(" && ", "; ").split("; "))
        beginnings = (start for command in commands for start in accumulate(command.split(" "), "{} {}".format))
        matches = (match for start in beginnings for match in self._reasons.get(start, {}).items())
        return next((reason for owner, reason in matches if owner not in exempt), "")
