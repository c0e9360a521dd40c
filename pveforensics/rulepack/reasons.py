"""Finds the reason of a failed operation in its output: the most specific error, and the node that reported it."""

import functools
import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import takewhile
from typing import NamedTuple

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.raw_lines import shown_part
from pveforensics.model import Evidence
from pveforensics.resources import read_table
from pveforensics.rulepack.error_structure import service_of
from pveforensics.rulepack.errors import look_up_error, what_error_means

_WORDS = {name: "|".join(patterns) for name, patterns in read_table(__file__, "reasons.toml").items()}
_DATE = r"\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d"
_VAGUE = LazyPattern(rf"^(?:{_WORDS['vague']})", re.IGNORECASE)
_OWN_WORD = r"(?<![\w/@-])(?:{})(?![\w/@=-])"
"""A word that is part of a name, as in `before-failed-update`, says nothing about the operation."""
_QUOTED_NAME = LazyPattern(r"""(?<!\w)(['"])[\w.-]+\1""")
_TROUBLE = LazyPattern(_OWN_WORD.format(_WORDS["trouble"]), re.IGNORECASE)
_REFUSAL = LazyPattern(_OWN_WORD.format(_WORDS["refusal"]), re.IGNORECASE)
_NOTICE = LazyPattern(_WORDS["notice"], re.IGNORECASE)
_QUIET = LazyPattern(rf"(?:{_WORDS['quiet']})(?!\S)")
_OBJECTION = LazyPattern(_OWN_WORD.format(_WORDS["objection"]), re.IGNORECASE)
_ROUTINE = LazyPattern(_WORDS["routine"], re.IGNORECASE)
_REMARK = LazyPattern(
    r"#{2,6} |(?:[A-Za-z][a-z']*,? (?:[\w',.-]+ ){0,30})?(?:`[^`']+`|(?:I|I'\w+|me|[Mm]y|We|[Oo]ur) )"
)
_GAVE_UP = LazyPattern(r"\b(?:too many .*(?:failures|errors|retries)|giving up)\b")
_FAILED_STEP = LazyPattern(r"\w.*(?::| -) command '.*' failed: (?:exit code|got signal)")
_HARMLESS = LazyPattern(_WORDS["harmless"])
_WRAPPED = LazyPattern(rf"^(?:{_WORDS['wrapped']})")
_EXPLAINED = LazyPattern(rf"[.,]? (?:{_WORDS['explained']})\b.*")
_SYSLOG = r"[A-Z][a-z]{2} +\d\d? \d\d:\d\d:\d\d [\w.-]+ [\w.-]+(?:\[\d+\])?:"
_PERL_LOCATION = LazyPattern(r" at /usr/share/perl5/\S+ line \d+(?:, <\S*> (?:line|chunk) \d+)?\.?\s*$")
_HEAD = LazyPattern(rf"^(?:{_DATE} |{_SYSLOG} )?(?:\[[\w.-]+ *\] )?(?:INFO: )?(?:(?:TASK )?ERROR: |Error: )?")
_RELAYED = LazyPattern(rf"^{_DATE} (?:ERROR: )?\[(?P<node>[A-Za-z][\w.-]*)\] ")
_PASSED_ON = LazyPattern(_WORDS["relayed"])
_FATAL_EXIT = LazyPattern(_WORDS["fatal_exit"])
_LAST_MESSAGE = LazyPattern(_WORDS["last_message"])
_LIFE_CYCLE = LazyPattern(_WORDS["life_cycle"])
_SSH_CLIENT = LazyPattern(_WORDS["ssh_client"])
_PEER = LazyPattern(r"(?:API connection with host '|migration of \w+ \d+ to node '|HostKeyAlias=)([\w.:-]+)")
_SSH_TARGET = LazyPattern(r"(?:HostKeyAlias=|hostname lookup ')([\w.-]+)")
_PROGRAM = LazyPattern(r"command '(?:/\S*/)?([\w.-]+) .*' failed: exit code")
_LONG_COMMAND = LazyPattern(r"(command '.{40}).{40,}(?=' failed: )", re.DOTALL)
_COMMAND_TIMEOUT = LazyPattern(r"command '.*' failed: got timeout$", re.DOTALL)
_SHORTENED_COMMAND = LazyPattern(r"command '.*(?:…|\[withheld\])' failed: exit code \d+", re.DOTALL)
_TAG = LazyPattern(r"\d\d:\d\d:\d\d\S* (?:\d{4} )?\S+ (?P<tag>(?P<program>[\w.-]+)\[\d+\]|kernel|systemd): +")
_ERROR_LEVEL = LazyPattern(r"^(?:\[\w+ *\] )?(?:crit|critical|fatal|error): ", re.IGNORECASE)
_CLOCK = LazyPattern(r"\b(\d\d):(\d\d):(\d\d)\b")

_OTHER_NODE = "the other node"

_SHORTEST = 2
"""An unwrapped error must have more words than this, because "got timeout" does not say what timed out."""
_SAME_FAILURE_S = 5
"""A failing program logs its reason and its exit within this many seconds."""
_ROOT_CAUSES = ("full", "read_only")
"""An error of these kinds explains the unrecognized errors that follow it."""


class FailureReason(NamedTuple):
    """An error without its wrappers. `node` is set if another node reported it, and `line` is the line as written."""

    text: str = ""
    node: str = ""
    line: str = ""


def is_remark(line: str) -> bool:
    """Return whether a person wrote a line: a heading, or a sentence that has code or is in the first person."""
    return _REMARK.match(line) is not None


def find_reason(lines: Sequence[str], closing: str = "", verdicts: Sequence[str] = ()) -> FailureReason:
    """Return the most specific error in the output `lines` of one operation, such as a backup job.

    `closing` is the final error of the operation, and `verdicts` are the final errors of its parts. The first candidate
    that says more than "failed" wins, in this order: `closing`, `verdicts`, the output of the program that failed,
    errors with a known meaning, and any other error. A mere timeout gives way to the third and the fourth.
    """
    lines = [line for line in lines if not is_remark(line)]
    # QEMU prefixes its messages with `kvm: `. They count even if they contain no typical error word.
    troubles = [line for line in lines if is_trouble(line) or line.startswith("kvm: ")]
    known = list(filter(is_specific, troubles))
    output = _output_of_failed_program(lines, closing)
    candidates = (*_errors_before_timeout(closing, [*known, *output]), closing, *verdicts, *output, *known, *troubles)
    best = next((line for line in candidates if not is_vague(unwrap_reason(line))), "")
    # A full or read-only storage explains an unrecognized error, unless several parts failed with their own.
    if not is_specific(best) and len(verdicts) < 2:
        best = next((line for line in known if what_error_means(line) in _ROOT_CAUSES), best)
    # If every error is vague, a vague one is still better than none.
    best = best or closing or (troubles[-1] if troubles else "")
    return FailureReason(_with_end_of_retries(unwrap_reason(best), troubles), _reporting_node(best, lines), best)


def _errors_before_timeout(closing: str, lines: Sequence[str]) -> list[str]:
    """Return the errors that outrank a closing one. A program that has given up can still run into its time limit."""
    return [line for line in lines if "warning: " not in line] if is_bare_timeout(closing) else []


def _with_end_of_retries(reason: str, troubles: Sequence[str]) -> str:
    """Return the reason, followed by the line in which the operation gave up if it retried and failed repeatedly."""
    ending = next((unwrap_reason(line) for line in troubles if _GAVE_UP.search(line)), "")
    if not ending or reason in ending or sum(reason in line for line in troubles) < 2:
        return reason
    return f"{reason} … {ending}"


def _output_of_failed_program(lines: Sequence[str], closing: str) -> list[str]:
    """Return the lines of QEMU and of the command that the closing error names, with warnings last."""
    program = found[1] if (found := _PROGRAM.search(closing)) else "kvm"
    own = (line for line in lines if line.startswith(("kvm: ", f"{program}: ")))
    return sorted(own, key=lambda line: "warning: " in line)


def find_reason_around(cited: Iterable[Evidence]) -> FailureReason:
    """Return why something failed, from the log lines that a finding cites and the related lines next to them.

    Cited lines of systemd and the kernel are ignored, because they report only that a program ended. The other cited
    lines are tried before their neighbors if one of them states a reason, and otherwise after them. The result is empty
    if all of these lines only say that something failed.
    """
    cited = tuple(cited)
    own = [_message(line.text) for line in cited if not _is_by_systemd_or_kernel(line.text)]
    near = [_message(text) for line in cited for text in _related_neighbors(line)]
    closing = next(filter(is_specific, own), "")
    reason = find_reason([*own, *near] if _states_reason(own) else [*near, *own], closing)
    return _last_message_before_exit(cited) if is_vague(reason.text) else reason


def _last_message_before_exit(cited: Iterable[Evidence]) -> FailureReason:
    """Return what a daemon logged just before its own line about a fatal exit, even without a word such as "error"."""
    for line in cited:
        above = list(_related_neighbors(line)) if _FATAL_EXIT.search(line.text) else []
        message = _message(above[-1]) if above else ""
        text = unwrap_reason(message)
        if _LAST_MESSAGE.match(message) and not _LIFE_CYCLE.search(text) and not is_vague(text):
            return FailureReason(text, "", message)
    return FailureReason()


def find_last_error(unit: str, cited: Evidence) -> str:
    """Return the last specific error that the daemon of a systemd unit logged before it exited, or an empty string.

    The cited line and the lines just above it are searched for systemd's report, such as `corosync.service: Main
    process exited`. The error is then taken from the daemon's own lines above that report.
    """
    lines = [text for text in (*cited.before, cited.text) if _is_same_time(cited.text, text)]
    exit_positions = [
        at for at, text in enumerate(lines) if _is_by_systemd_or_kernel(text) and _message(text).startswith(f"{unit}.")
    ]
    own = [_message(text) for end in exit_positions for text in lines[:end] if _is_logged_before_exit(text, lines[end])]
    errors = (unwrap_reason(text) for text in reversed(own) if is_refusal(text) or _ERROR_LEVEL.search(text))
    return next((error for error in errors if not is_vague(error)), "")


def _is_logged_before_exit(line: str, exit_line: str) -> bool:
    return not _is_by_systemd_or_kernel(line) and _is_same_program(exit_line, line)


def _states_reason(lines: Iterable[str]) -> bool:
    return any(is_trouble(line) and not is_vague(unwrap_reason(line)) for line in lines)


def _related_neighbors(line: Evidence) -> Iterator[str]:
    """Yield the lines just before a line that the same program wrote, and the rest of a line that ends in a colon."""
    following = line.after[:1] if line.text.rstrip().endswith(":") else ()
    for text in (*line.before, *following):
        if _is_same_program(line.text, text) and _is_same_time(line.text, text):
            yield text


def _is_same_program(cited: str, other: str) -> bool:
    """Return whether the `other` line comes from the program that the `cited` line is by or about.

    A line of systemd is about the daemon of its unit. Two lines without a syslog tag count as one program's.
    """
    first, second = _TAG.search(cited), _TAG.search(other)
    if first is None or second is None:
        return first is second
    if not _is_by_systemd_or_kernel(cited):
        return first["tag"] == second["tag"]
    # The last error of a daemon explains its end only if it exited, not if it was killed or crashed.
    unit = service_of(second["program"]).name
    return "code=exited" in cited and _message(cited).startswith((f"{unit}.", f"{unit}@"))


def _is_same_time(one: str, other: str) -> bool:
    """Return whether two lines are close enough in time for one failure. A line without a time always is."""
    # Only the beginning is searched, because a time further on belongs to the message.
    clocks = [found for text in (one, other) if (found := _CLOCK.search(text[:40]))]
    seconds = [int(clock[1]) * 3600 + int(clock[2]) * 60 + int(clock[3]) for clock in clocks]
    return len(seconds) < 2 or abs(seconds[0] - seconds[1]) <= _SAME_FAILURE_S


def _is_by_systemd_or_kernel(line: str) -> bool:
    """Return whether systemd or the kernel wrote a line. They report that a program ended, not why."""
    tag = _TAG.search(line)
    return tag is not None and tag["program"] in (None, "systemd")


def _message(line: str) -> str:
    """Return a syslog line without its timestamp, host and program. Any other line is returned unchanged."""
    tag = _TAG.search(line)
    return shown_part(line[tag.end() :], line) if tag else line


def is_specific(line: str) -> bool:
    """Return whether the table of errors knows one cause for a line."""
    known = look_up_error(line)
    return known is not None and not known.meaning.general


def is_trouble(line: str) -> bool:
    """Return whether a line of an operation's output reads like an error."""
    text = line if line.startswith("INFO") else _HEAD.sub("", line, count=1)
    return bool(_TROUBLE.search(_QUOTED_NAME.sub("''", line))) and not _HARMLESS.search(text)


def is_refusal(line: str) -> bool:
    """Return whether the last line that a Proxmox VE tool printed reads like the message of a Perl `die`."""
    if _HARMLESS.search(line) or _NOTICE.search(line):
        return False
    return is_trouble(line) or bool(_REFUSAL.search(_QUOTED_NAME.sub("''", line)))


def ends_unexpectedly(command: str, output: Sequence[str]) -> bool:
    """Return whether a command that prints only routine lines on success ended with an objection.

    An unknown line alone proves nothing, because every release adds progress messages. It must be a known error or
    have the form of an objection. Perl's `die` prints one message, so several unknown lines are more likely the
    output of a hookscript.
    """
    if not output or not _QUIET.match(command):
        return False
    *earlier, last = (line.strip() for line in output)
    if _HARMLESS.search(last) or _NOTICE.search(last):
        return False
    if is_specific(last):
        return True
    is_objection = bool(_OBJECTION.search(_QUOTED_NAME.sub("''", last))) and not _is_routine(last)
    return is_objection and all(map(_is_routine, earlier))


def _is_routine(line: str) -> bool:
    return any(pattern.search(line) for pattern in (_ROUTINE, _NOTICE, _HARMLESS))


def innermost_parameter_error(lines: Sequence[str]) -> str:
    """Return the error below a failed parameter verification in the first line, which may wrap further ones."""
    block = list(takewhile(bool, map(str.strip, lines)))
    return next((line for line in block[1:] if not line.endswith("verification failed.")), block[-1])


def names_failed_step(reason: str) -> bool:
    """Return whether an error says in which step a command failed. That is worth quoting if nothing states why."""
    return _FAILED_STEP.match(reason) is not None


def names_helper(reason: str) -> bool:
    """Return whether an error is the exit of a program whose job the table of errors knows."""
    return what_error_means(reason) == "helper_failed"


def is_relayed(line: str) -> bool:
    """Return whether a line repeats what another node answered. The errors of the local ssh client have this form too."""
    return bool(_RELAYED.match(line) or _PASSED_ON.search(line)) and not _SSH_CLIENT.search(line)


def _reporting_node(line: str, lines: Sequence[str]) -> str:
    """Return the node whose answer a line repeats, or an empty string if the line is the node's own.

    Unless the line names that node, as in `[beta] ...`, it is the peer that the `lines` of the operation name.
    """
    if found := _RELAYED.match(line):
        return found["node"]
    if not is_relayed(line):
        return ""
    return next((peer[1] for text in lines if (peer := _PEER.search(text))), _OTHER_NODE)


def ssh_target(text: str) -> str:
    """Return the node that an ssh command of Proxmox VE connects to or looks up, or an empty string."""
    found = _SSH_TARGET.search(text)
    return found[1] if found else ""


def shorten_command(error: str) -> str:
    """Return an error with only the beginning of a command that would hide how it ended."""
    return _LONG_COMMAND.sub(r"\1…", error) if error else ""


def is_shortened_command(error: str) -> bool:
    """Return whether an error consists of the beginning of a command and its exit code, which explain nothing."""
    return _SHORTENED_COMMAND.fullmatch(error) is not None


@functools.lru_cache(maxsize=256)  # Thousands of tasks have the same result.
def unwrap_reason(line: str) -> str:
    """Return the core of an error in at most 300 characters.

    This removes the timestamp, the prefixes of the programs that passed it on, a Perl source location and a trailing
    explanation.
    """
    text = _HEAD.sub("", shorten_command(shown_part(line.strip(), line)), count=1)
    while (bare := _WRAPPED.sub("", text, count=1)) != text and len(bare.split()) > _SHORTEST:
        text = bare
    text = _PERL_LOCATION.sub("", text)
    return _EXPLAINED.sub("", text).strip()[:300]


def is_bare_timeout(error: str) -> bool:
    """Return whether an error only says that a command did not end in time."""
    return _COMMAND_TIMEOUT.search(error) is not None and not is_specific(error)


def is_vague(reason: str) -> bool:
    """Return whether an error only says that something failed."""
    return not reason or _VAGUE.match(reason) is not None
