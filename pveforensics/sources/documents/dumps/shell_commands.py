"""Finds administrative commands that failed in a terminal session.

A session shows no exit status, so the output must indicate the failure.
"""

import itertools
from collections.abc import Iterator, Sequence

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.rulepack.reasons import (
    FailureReason,
    ends_unexpectedly,
    find_reason,
    innermost_parameter_error,
    is_refusal,
)
from pveforensics.sources.documents.dumps.command_output import prompt_command
from pveforensics.sources.documents.dumps.tasks.task_files import is_guest_command
from pveforensics.sources.documents.page import LOG_LINE, DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, UndatedSnapshot

KIND = "shell_failure"

_COMMAND = LazyPattern(
    r"(?:sudo )?(?:/\S*/)?(?P<tool>pve(?:cm|sm|sr|sh|um|am|node|ceph|proxy|daemon|statd|-firewall)|qm|pct|vzdump|ha-manager"
    r"|qmrestore|pve(?:subscription|scheduler|update|-zsync|-ha-[cl]rm|-network-interface-pinning)|spiceproxy"
    r"|proxmox-[a-z-]+|zpool|zfs|[lpv][vg](?:create|remove|extend|resize|change|convert|reduce|rename)|u?mount|systemctl"
    r"|ceph|ceph-volume|rbd|ifreload|ifup|iscsiadm|showmount|smbclient|qemu-img|update-grub|update-initramfs)(?P<words>(?: [a-z][a-z-]*(?!\S)){0,2})(?!\S)"
)
"""A tool with its subcommands. Other arguments are not reported, because they may hold a password."""
_API_NODE = LazyPattern(r" /?nodes/([\w.-]+)")
_PERL_TOOLS = ("pve", "qm", "pct", "vzdump", "ha-manager", "spiceproxy")
_COPIED_OUTPUT = LazyPattern(r" 2>&1| *\| *tee [^|;&]*$|^cd \S+ *(?:&&|;) *")
_QUERY = LazyPattern(
    r"\s(?:status|list\S*|ls|show\S*|config|get|cat|log|health|-s|-w|events|history|is-\w+|--failed|help|--help|nodes"
    r"|crash|tree|df|info|dump|enter|exec|monitor|guest|terminal|pending|available|scan|compile|simulate|localnet|details"
    r"|permissions|usage|agent|console|session -P ?\d)(?!\S)|[|;&]"
)
"""Errors in the output of a query are its data, and in a list of commands they may be those of another program."""
_DEFINITE_FAILURE = LazyPattern(
    r"\bcommand '.*' failed: |^Job for \S+ failed|^(?:4\d\d|5\d\d) [A-Za-z]+ [a-z]|^TASK ERROR: |^Failed to \w+ \S+\.service"
    r"|^detected the following error|^mount(?:\.\w+)?: (?!\(hint\)).*(?:wrong fs|denied|failed|not exist)"
)
"""These lines mean that the command failed, whatever follows them."""
_ERROR = LazyPattern(
    r"(?i)(?<![\w/@-])(?:failed|error|cannot|can't|could not|unable to|not found|no such|does not exist|already (?:exists|defined)"
    r"|denied|refused|timed out|got timeout|no quorum|not online|is busy|insufficient|invalid|aborting)(?![\w/@=-])"
)
_NO_ERROR = LazyPattern(
    r"(?i)^\W*(?:[\w.-]+: +)?warn|^\W*(?:info|note|hint)|\b(?:no|0) (?:known data )?errors?\b|Could not kill node|ignor"
)
_SUCCESS = LazyPattern(r"(?i)^TASK OK|^done\b|(?<!un)successfully")


def _commands(page: DocumentPage) -> Iterator[tuple[str, str, list[tuple[int, str]]]]:
    """Yield the node and the command of each prompt, with the numbered lines of its output."""
    lines = page.lines
    prompts = [(index, typed) for index, line in enumerate(lines) if "#" in line and (typed := prompt_command(line))]
    ends = [*(index for index, _ in prompts[1:]), len(lines)]
    for (index, (node, command)), end in zip(prompts, ends, strict=False):
        # The banners of `collect` and pvereport are not prompts, and a guest command is read as a task.
        if node and not lines[index].lstrip().startswith("#") and not is_guest_command(lines[index]):
            below = itertools.takewhile(lambda text: not LOG_LINE.match(text), lines[index + 1 : end])
            numbered = enumerate(below, index + 2)
            yield node, command, [(number, text.strip()) for number, text in numbered if text.strip()]


def _line_of_failure(command: str, output: Sequence[tuple[int, str]]) -> tuple[int, str] | None:
    """Return the number and text of the line that shows that a command failed, or None if there is none.

    A last line that reports success rules out a failure. Otherwise, the last verdict such as `TASK ERROR:` counts.
    Without one, the last line counts if it is worded as an error, or if it looks like the `die` message of one of the
    Perl tools of Proxmox VE. A warning or a hint in that line does not count.
    """
    if not output or _SUCCESS.search(output[-1][1]):
        return None
    if verdicts := [each for each in output if _DEFINITE_FAILURE.search(each[1])]:
        return verdicts[-1]
    last = output[-1][1]
    # Text below an empty line may be a remark of the person who saved the session.
    is_one_block = output[-1][0] - output[0][0] < len(output)
    is_message_of_die = is_refusal(last) or ends_unexpectedly(command, [text for _, text in output])
    has_died = command.startswith(_PERL_TOOLS) and is_one_block and is_message_of_die
    return output[-1] if (has_died or _ERROR.search(last)) and not _NO_ERROR.search(last) else None


def _last_stage(typed: str, output: Sequence[tuple[int, str]]) -> str:
    """Return the last command of a typed pipeline, such as `b` for `a | b`, to which a failure can be attributed.

    A leading `cd`, `2>&1` and a final `tee` are ignored. The result is empty for `a || b`, and if the last line of the
    output begins with the name of an earlier program (`a: ...`), since the error is then that program's.
    """
    *earlier, last = _COPIED_OUTPUT.sub("", typed).split("|")
    if not all(map(str.strip, earlier)):
        return ""
    programs = tuple(f"{stage.split()[0]}:" for stage in earlier)
    return "" if output and output[-1][1].startswith(programs) else last.strip()


def _reason(typed: str, output: Sequence[tuple[int, str]], number: int, line: str) -> FailureReason:
    """Return the most specific error message of a failed command. `line`, at line `number`, shows the failure.

    If that line only introduces a list of errors, as `400 Parameter verification failed.` does, the message is taken
    from the lines below it. `Could not kill node` does not indicate a failure and is never chosen.
    """
    below = [text for at, text in output if at > number]
    if below and line.endswith((":", "verification failed.")):
        line = innermost_parameter_error([line, *below]).removeprefix("* ")
    reason = find_reason([text for _, text in output if "Could not kill node" not in text], line)
    peer = _API_NODE.search(typed)
    return reason._replace(node=peer[1]) if reason.node and peer else reason


def _shown_by(line: str) -> str:
    """Return `error` if a line is worded as one, or `unknown_output` if the failure is only inferred from it."""
    return "error" if _DEFINITE_FAILURE.search(line) or _ERROR.search(line) or is_refusal(line) else "unknown_output"


def read(page: DocumentPage) -> DocumentReading:
    """Return a snapshot with `command`, `reason`, `said_by` and `shown_by` for each failure.

    Of several tries, the last one counts.
    """
    failures: dict[tuple[str, ...], UndatedSnapshot] = {}
    for node, pipeline, output in _commands(page):
        typed = _last_stage(pipeline, output)
        command = _COMMAND.match(typed)
        if command is None or _QUERY.search(typed):
            continue
        name = command["tool"] + command["words"]
        # Another try may add options, but it has the same tool, subcommand and object.
        attempt = (node, *[word for word in typed.split() if not word.startswith("-")][:3])
        failures.pop(attempt, None)
        if failure := _line_of_failure(name, output):
            number, line = failure
            reason = _reason(typed, output, number, line)
            fields = {"command": name, "reason": reason.text, "said_by": reason.node, "shown_by": _shown_by(line)}
            failures[attempt] = UndatedSnapshot(KIND, number, line[:300], node=node, fields=fields)
    return DocumentReading(snapshots=tuple(failures.values()))


def score(page: DocumentPage) -> float:
    """Return a score just above that of an unknown command, so that every specific reader goes first."""
    return 0.52 if read(page).snapshots else 0.0


READERS = (DocumentReader(KIND, score, read, beside_logs=True, pasted=True),)
