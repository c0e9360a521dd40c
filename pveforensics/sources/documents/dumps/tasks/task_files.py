"""Readers of task logs, of the lists `index`, `index.1` and `active` in /var/log/pve/tasks, and of typed commands."""

import re
from collections.abc import Sequence
from itertools import takewhile

from pveforensics.common.grouping import only_name
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.raw_lines import shown_part
from pveforensics.common.upid import UPID, upid_in_file_name
from pveforensics.rulepack.reasons import (
    ends_unexpectedly,
    innermost_parameter_error,
    is_refusal,
    is_remark,
    shorten_command,
)
from pveforensics.sources.documents.dumps.command_output import (
    CommandOutput,
    DumpDraft,
    score_by_lines,
    score_by_most_lines,
)
from pveforensics.sources.documents.dumps.json_state import as_texts, entries_of
from pveforensics.sources.documents.dumps.tasks.task_steps import (
    details_of_resize,
    read_backup_pauses,
    removed_volumes,
    spared_volumes,
    stage_of_restore,
)
from pveforensics.sources.documents.dumps.tasks.task_text import (
    TaskText,
    details_of_failed_start,
    details_of_lost_guest,
    failed_restart,
    failure_times,
    finished_backups,
    guests_with_failed_backup,
    is_named_after_task,
    names_of_guests,
    notifications_of_job,
    read_backup_states,
    read_task_text,
    restored_archive,
    restored_vmid,
    says_what_task_does,
    seconds_stopped,
    unfinished_backups,
)
from pveforensics.sources.documents.long_histories import first_and_last_lines, last_lines
from pveforensics.sources.documents.page import LOG_LINE, DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, UndatedSnapshot
from pveforensics.timebase import MINUTE, SECOND, parse_local

LOG, LIST, TYPED = "task_log", "task_list", "typed_tasks"

_UPID = LazyPattern(UPID + "?")
_IN_NAME = (
    LazyPattern(upid_in_file_name(":") + "$"),
    LazyPattern(upid_in_file_name("_") + r"(?:\.log|\.txt)?$"),
)
_ENTRY = LazyPattern(
    _UPID.pattern
    + r" (?:[01](?: (?P<end>[0-9A-Fa-f]{8})(?: (?P<status>.+))?)?|(?P<ended>[0-9A-Fa-f]{8}) (?P<result>.+))$"
)
STORED_LOG = LazyPattern(r"/tasks/[0-9A-F]/UPID:[^/]+:$")
STORED_LIST = LazyPattern(r"/pve/tasks/(?:active|index|index\.1)$")
"""The paths of task logs and task lists in their original location."""
_GREPPED = LazyPattern(r"^\s*(?:\S*/)?(?P<name>UPID:\S+:)[:-](?:\d+[:-])?(?P<line>TASK ERROR: (?P<error>.+))")
_LIKE_AN_END = LazyPattern(r"(?i)success|finished|complete|\b(?:done|ok|end)\b|abort|fail|error")
"""Words that suggest the end of a task. A command that is run in a terminal ends without a `TASK` line."""
_RESULT = LazyPattern(r"^TASK (?:(?P<ok>OK)\s*$|ERROR: (?P<error>.+)|WARNINGS: (?P<warnings>\d+))")
_CLUSTER_ROW = LazyPattern(
    r'^\s*\{"uid": ?\d+, ?"time": ?(?P<time>\d{9,10}), ?"pri": ?\d, ?"tag": ?"[^"]*", .*?"msg": ?"(?P<msg>.*)"\s*\},?\s*$'
)
_CLUSTER_END = LazyPattern(r"^end task (?P<upid>UPID:\S+) (?P<status>.+)$")
_COLONS = ("%3A", "%3a", "\uf03a", "\\357\\200\\272")
_GUEST_COMMAND = LazyPattern(
    r"^\s*(?:(?:\[?[\w.-]+@(?P<host>[A-Za-z0-9][\w.-]*)[ :][^#$]{0,200})?[#$]\s*)?(?:sudo )?(?:/usr/s?bin/)?"
    r"(?:(?P<tool>qm|pct) (?!(?:config|status|list|pending|showcmd|listsnapshot|guest|monitor|agent|terminal|enter|exec|cpusets|df|console) )(?P<verb>(?:disk )?[a-z][a-z_-]*)"
    r"|(?P<alone>vzdump|qmrestore +\S+)) +(?P<vmid>\d{3,9})\b"
)
"""A typed command that acts on a guest."""
_PROMPT = LazyPattern(r"^\s*(?:\[?[\w.-]+@[\w.-]+[ :][^#$]{0,200}[#$]|[#$] +\S)")
_BAD_REQUEST = LazyPattern(
    r"\s*400 (?:Parameter verification failed|not enough arg|too many arg|unable to parse option)"
)
_SHOWN_RUNNING = LazyPattern(r"\b(?:qm|pct) status (?P<vmid>\d+) *\n *status: running")
_FURTHER_COMMAND = LazyPattern(r"[|;&]|--debug|\\$")
_TYPES = {
    "qm": {
        "migrate": "qmigrate",
        "move-disk": "qmmove",
        "resize": "resize",
        "disk move": "qmmove",
        "disk resize": "resize",
        "disk import": "qmimportdisk",
        "disk unlink": "qmunlink",
    },
    "pct": {
        "move-volume": "move_volume",
        "resize": "resize",
        "pull": "pull_file",
        "push": "push_file",
        "unmount": "vzumount",
    },
}
"""The task types of the commands whose task is not named after them."""
_MAX_OUTPUT_LINES = 200
"""The number of output lines that are examined for each command."""


def upid_of_file(path: str) -> dict[str, str]:
    """Return the parts of the UPID in the name of a task log, or an empty mapping.

    Copying the file may have escaped or replaced its colons.
    """
    name = path.rpartition("/")[2]
    for mark in _COLONS:
        name = name.replace(mark, ":")
    for pattern in _IN_NAME:
        if found := pattern.search(name):
            return found.groupdict(default="")
    return {}


def is_stored_task_log(path: str) -> bool:
    """Return whether a path is that of a task log in its original location.

    Such a log needs no scoring: its text is unedited, and a cluster has tens of thousands of them.
    """
    return STORED_LOG.search(path) is not None


def is_original_log(page: DocumentPage) -> bool:
    """Return whether a page ends with the line in which a task states its result."""
    return any(map(_RESULT.match, page.lines[-1:]))


def is_original_list(page: DocumentPage) -> bool:
    """Return whether every line of a page is an entry of a task list."""
    return all(map(_ENTRY.match, page.lines))


def task_start_us(fields: dict[str, str]) -> int | None:
    """Return the start of a task in microseconds since 1970, or None if it is unknown."""
    return int(fields["starttime"], 16) * SECOND if fields.get("starttime") else None


def score_task_log(page: DocumentPage) -> float:
    """Recognize a task log by a result near its end, by its name, or by the line in which a task announces itself."""
    if not page.lines or any(map(_RESULT.match, page.lines[-60:])):
        return 0.9 if page.lines else 0.0
    if upid_of_file(page.path):
        return 0.8
    if says_what_task_does(page.lines[:60]):
        return 0.55
    return 0.5 if is_named_after_task(page.name) else 0.0


def read_task_log(page: DocumentPage) -> DocumentReading:
    """Return one snapshot of a task log, with the parts of the UPID if the file name has one.

    `result` is ok, error, warnings, or empty for a task that is still running or was killed. `error` is the closing
    error, and `reason` is the line that explains it. `guests` lists the affected guests, such as `vm:101 ct:102`.
    `target` is the target node of a migration, and `to_other_cluster` is yes for a remote one.

    `unfinished` is yes for a backup job that failed for some guests and had not ended. `breaks_off` is yes if the log
    has no result and its last lines do not suggest one.

    Each guest that vzdump backed up has a row with `vmid` and the start time `at`. Other rows have a `kind`.
    """
    upid = upid_of_file(page.path)
    return _read_log(page.lines, upid, "" if upid else page.name)


def _read_log(lines: tuple[str, ...], upid: dict[str, str], name: str) -> DocumentReading:
    number, result, error = _find_result(lines)
    unfinished = ""
    text = read_task_text(lines, name, error)
    if not result and text.failed:
        number, result, error = text.line, "error", text.reason
        unfinished = "yes" if text.goes_on else ""
    fields = {
        "type": text.type,
        "tid": text.guests[0][3:] if len(text.guests) == 1 else "",
        **upid,
        "result": result,
        "error": shorten_command(shown_part(error, error))[:500],
    }
    fields.update(reason=text.reason, guests=" ".join(text.guests), target=text.target, unfinished=unfinished)
    proof_line, proof_text = text.proof
    fields.update(line=str(proof_line), text=proof_text[:300], said_by=text.said_by)
    ending = lines[number - 1].strip()[:300]
    node = upid.get("node", "")
    rows = (*finished_backups(lines), *(unfinished_backups(lines) if result != "ok" else ()))
    rows += tuple(notifications_of_job(lines) if result == "error" else ())
    at = task_start_us(upid)
    fields |= _details_of_type(lines, fields) | _time_until_failure(lines, fields, text.began)
    if any(line.startswith("task started by HA resource agent") for line in lines[:5]):
        fields["started_by"] = "ha"
    if any("remote: started tunnel worker" in line for line in lines[:20]):
        fields["to_other_cluster"] = "yes"
    if not result and not any(map(_LIKE_AN_END.search, lines[-5:])):
        fields["breaks_off"] = "yes"
    fields |= _details_of_failure(lines, fields)
    log = UndatedSnapshot(LOG, number, ending, node, text.began, epoch_us=at, fields=fields, rows=rows)
    if fields["type"] != "vzdump":
        return DocumentReading(snapshots=(log,))
    return DocumentReading(snapshots=(log, *read_backup_states(lines, node), *read_backup_pauses(lines, node)))


def _find_result(lines: Sequence[str]) -> tuple[int, str, str]:
    """Return the number of the closing line, its result and its error, which can go on in the lines below."""
    for number in range(len(lines), 0, -1):
        if found := _RESULT.match(lines[number - 1]):
            result = next(name for name in ("ok", "error", "warnings") if found[name])
            below = takewhile(lambda line: line.strip() and not is_remark(line), lines[number : number + 3])
            parts = (found["error"], *below) if found["error"] else ()
            return number, result, " ".join(part.strip() for part in parts if part.strip())
    return 1, "", ""


def _details_of_type(lines: Sequence[str], fields: dict[str, str]) -> dict[str, str]:
    """Return the fields that only some types of task have, whatever their result.

    A backup has the `names` of its guests, such as `vm:101=web`, and `left_stopped` and `restart_reason` for a guest
    that it could not start again. A restore has its `archive`, and the ID of the guest in it in `restored_from`. A task
    that deletes the volumes of a container has `spared_volumes`, and the removal of a volume group or a thin pool has
    `removed_volumes`. The start of a VM on the target of a live migration has `incoming`.
    """
    task_type = fields["type"]
    details = details_of_resize(lines) if task_type == "resize" else {}
    if task_type == "vzdump":
        if names := names_of_guests(lines, fields["tid"]):
            details["names"] = " ".join(f"{guest}={name}" for guest, name in names.items())
        details["left_stopped"], details["restart_reason"] = failed_restart(lines)
    elif task_type in ("qmrestore", "vzrestore"):
        details["archive"] = restored_archive(lines)
        if vmid := restored_vmid(lines):
            details["restored_from"] = vmid
    elif task_type in ("lvmremove", "lvmthinremove"):
        details["removed_volumes"] = removed_volumes(lines)
    elif task_type == "qmstart" and any(line.startswith("migration listens on ") for line in lines):
        details["incoming"] = "yes"
    if task_type in ("vzrestore", "vzdestroy") and (spared := spared_volumes(lines)):
        details["spared_volumes"] = spared
    return details


def _details_of_failure(lines: Sequence[str], fields: dict[str, str]) -> dict[str, str]:
    """Return the extra fields of a failed task, or an empty mapping for any other task.

    A backup has `stopped_for_s`, the time for which it kept its guest stopped. Its `undated_end` is yes if the log
    shows the end of the job but no UPID gives its start time. A restore has the `stage` that it reached.
    Any other task has `guest_stopped` if it was a live migration whose VM was no longer running.
    """
    if fields["result"] != "error":
        return {}
    if fields["type"] in ("qmstart", "vzstart", "vzreboot"):
        return details_of_failed_start(lines)
    if fields["type"] in ("qmrestore", "vzrestore"):
        return {"stage": stage_of_restore(lines)}
    if fields["type"] != "vzdump":
        return details_of_lost_guest(lines)
    has_end = any(line.startswith("INFO: Backup job finished with errors") for line in lines)
    is_undated = has_end and not fields.get("starttime")
    return {"stopped_for_s": seconds_stopped(lines), "undated_end": "yes" if is_undated else ""}


def _time_until_failure(lines: Sequence[str], fields: dict[str, str], began: str) -> dict[str, str]:
    """Return `failed_after_s`, the seconds from the start of a failed task to its last error, if the log dates both.

    `began` is the first local time that the log states.
    """
    failures = failure_times(lines) if fields["result"] == "error" else []
    first_us = parse_local(began)
    if not failures or first_us is None or failures[-1] < first_us:
        return {}
    # A UPID holds UTC and the log local time. They differ by whole quarter hours, unless the task had to wait.
    waited_us = (first_us - (task_start_us(fields) or first_us)) % (15 * MINUTE)
    return {"failed_after_s": str((failures[-1] - first_us + waited_us) // SECOND)} if waited_us < MINUTE else {}


def _cluster_log(page: DocumentPage) -> CommandOutput:
    """Return the entries of the cluster log as rows. A truncated file is read line by line."""
    output = CommandOutput(page)
    if b'"msg"' in page.data:
        for entry in entries_of(page.parse_json()):
            if entry.keys() >= {"uid", "time", "msg"} and isinstance(entry["msg"], str):
                output.find(entry["msg"], entry["msg"])
                output.add(as_texts(entry))
        # The lines are searched only if parsing the file as JSON gave no entry.
        for line in () if output.rows else output.as_written():
            if found := _CLUSTER_ROW.match(line):
                output.add({**found.groupdict(), "msg": found["msg"].replace('\\"', '"')})
    return output


def read_cluster_log(page: DocumentPage) -> DocumentReading:
    """Return the cluster log, and each node's list of finished tasks (pve-cluster:src/pmxcfs/logger.c)."""
    nodes: dict[str, DumpDraft] = {}
    output = _cluster_log(page)
    for entry in output.rows:
        ended = _CLUSTER_END.match(entry["msg"])
        upid = _UPID.fullmatch(ended["upid"]) if ended else None
        if ended and upid:
            ending = {"upid": ended["upid"], "end": f"{int(entry['time']):08X}", "status": ended["status"]}
            row = {**upid.groupdict(""), "line": entry["line"], "text": entry["text"], **ending}
            nodes.setdefault(row["node"], DumpDraft(node=row["node"])).rows.append(row)
    # Entries that were recovered line by line have no `node`, so they yield only the task lists.
    log_snapshots = output.table("clusterlog").snapshots if output.rows and "node" in output.rows[0] else ()
    return DocumentReading(snapshots=(*log_snapshots, *(dump.finish(LIST) for dump in nodes.values())))


def read_task_list(page: DocumentPage) -> DocumentReading:
    """Return one snapshot with a row for each task: the parts of its UPID, `end` and `status`.

    `end` is in hexadecimal epoch seconds. Both are empty for a running task.
    """
    output = CommandOutput(page)
    for line in output.as_written():
        if found := _ENTRY.match(line):
            row = found.groupdict(default="")
            ended = {"end": row.pop("ended") or row["end"], "status": (row.pop("result") or row["status"]).strip()}
            output.add({**row, **ended, "upid": line.partition(" ")[0]})
    return _list_of_tasks(output)


def read_grepped_tasks(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each failed task in the output of grep, which puts the name of its log before each line."""
    snapshots = []
    for number, line in enumerate(page.lines, 1):
        found = _GREPPED.match(line)
        upid = upid_of_file(found["name"]) if found else {}
        if found and upid:
            text = read_task_text([found["line"]], "", found["error"])
            fields = {**upid, "result": "error", "error": shorten_command(found["error"])[:500], "reason": text.reason}
            started = task_start_us(upid)
            snapshots.append(UndatedSnapshot(LOG, number, line[:500], upid["node"], epoch_us=started, fields=fields))
    return DocumentReading(snapshots=tuple(snapshots))


def _list_of_tasks(output: CommandOutput) -> DocumentReading:
    """Return the rows as a task list, which is assigned to a node if all tasks ran on the same one."""
    output.node = only_name({row["node"] for row in output.rows})
    return output.table(LIST)


def _listed_tasks(page: DocumentPage) -> list[dict[str, str]]:
    """Return the entries of `pvesh get /nodes/<node>/tasks` or `pvenode task list`."""
    entries = entries_of(page.parse_json()) if b"UPID:" in page.data else []
    tasks = ({key.lower(): text for key, text in as_texts(entry).items()} for entry in entries)
    return [task for task in tasks if _UPID.fullmatch(task.get("upid", ""))]


def read_listed_tasks(page: DocumentPage) -> DocumentReading:
    """Return the snapshot of `read_task_list` for a list from the API. Human-readable end times are not read."""
    output = CommandOutput(page)
    for each in _listed_tasks(page):
        if upid := _UPID.fullmatch(each["upid"]):
            end = f"{int(each['endtime']):08X}" if each.get("endtime", "").isdecimal() else ""
            status = each.get("status", "")
            output.find(each["upid"], f"{each['upid']} {status}")
            output.add({**upid.groupdict(default=""), "upid": each["upid"], "end": end, "status": status})
    return _list_of_tasks(output)


def read_typed(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each guest command in a terminal session, such as `qm start 101`, that failed.

    The output below the command is read like a task log, and the snapshot has the same fields. A later failure of the
    same command for the same guest replaces the earlier one, and a later reported success removes it.
    """
    failures: dict[tuple[str, str], UndatedSnapshot] = {}
    has_hookscript = b"hookscript" in page.data
    for index, line in enumerate(page.lines):
        found = _GUEST_COMMAND.match(line)
        if found is None:
            continue
        below = page.lines[index + 1 : index + 1 + _MAX_OUTPUT_LINES]
        printed_lines = list(takewhile(lambda text: not _PROMPT.match(text), below))
        kind = _task_type(found["tool"], found["verb"]) if found["tool"] else found["alone"].partition(" ")[0]
        # `read_task_text` takes the type and the VMID from a file name if the text does not state them.
        name = f"task-{kind}-{found['vmid']}"
        text = read_task_text(printed_lines, name, "")
        # A hookscript may print anything, and so may another program on the same command line.
        is_own_output = not has_hookscript and not _FURTHER_COMMAND.search(line, found.end())
        refusal = _usage_error(printed_lines) or (
            "" if text.failed else _closing_refusal(found, printed_lines, is_own_output)
        )
        if refusal:
            text = read_task_text(_up_to(printed_lines, refusal), name, refusal)
        following = index + 1 + len(printed_lines)
        if text.went_well or _is_confirmed_start(found, page.lines[following : following + 2]):
            failures.pop((kind, found["vmid"]), None)
        elif text.failed or refusal:
            ending = printed_lines[text.line - 1].strip()[:300]
            fields = _fields_of_typed(found, kind, text, printed_lines)
            failures[kind, found["vmid"]] = UndatedSnapshot(
                LOG, index + 1 + text.line, ending, node=found["host"] or "", local=text.began, fields=fields
            )
    return DocumentReading(snapshots=tuple(failures.values()))


def _is_confirmed_start(typed: re.Match[str], following: Sequence[str]) -> bool:
    """Return whether the command after a start shows the guest running. Any error above it was then only a warning."""
    running = _SHOWN_RUNNING.search("\n".join(following))
    return typed["verb"] == "start" and running is not None and running["vmid"] == typed["vmid"]


def _fields_of_typed(typed: re.Match[str], kind: str, text: TaskText, output_lines: Sequence[str]) -> dict[str, str]:
    """Return the fields of a failed command. A backup may have failed for other guests than the first that it names."""
    guests: tuple[str, ...] = (f"{'ct' if typed['tool'] == 'pct' else 'vm'}:{typed['vmid']}",)
    if kind == "vzdump":
        guests = _guests_of_failed_job(typed, output_lines) or text.guests or guests
    fields = {"type": kind, "tid": guests[0][3:] if len(guests) == 1 else "", "result": "error", "error": text.reason}
    fields |= details_of_failed_start(output_lines)
    return fields | {"reason": text.reason, "target": text.target, "guests": " ".join(guests), "said_by": text.said_by}


def _guests_of_failed_job(typed: re.Match[str], output_lines: Sequence[str]) -> tuple[str, ...]:
    """Return all guests of a command such as `vzdump 101 102` if the job failed before it reached any of them.

    The result is empty if the command names only one guest, or if the output shows a result for an individual guest.
    """
    arguments = typed.string[typed.start("vmid") :].replace(",", " ").split()
    guests = tuple(f"vm:{vmid}" for vmid in takewhile(str.isdecimal, arguments))
    has_begun = bool(guests_with_failed_backup(output_lines)) or any(finished_backups(output_lines))
    return guests if len(guests) > 1 and not has_begun else ()


def _usage_error(output_lines: Sequence[str]) -> str:
    """Return the line that says what was wrong with the parameters of a command, or an empty string.

    The tools print a line such as `400 not enough arguments`, followed by their usage. The details are below it for
    `verification failed`, and in the line above it for `unable to parse option`.
    """
    for index, line in enumerate(output_lines):
        if not _BAD_REQUEST.match(line):
            continue
        if "verification failed" in line:
            return innermost_parameter_error(output_lines[index:])
        is_explained_above = index > 0 and "unable to parse option" in line
        return output_lines[index - 1 if is_explained_above else index].strip()
    return ""


def _up_to(output_lines: Sequence[str], refusal: str) -> Sequence[str]:
    """Return the lines of a command's output up to and including the last one that equals `refusal`."""
    last = max(index for index, line in enumerate(output_lines) if line.strip() == refusal)
    return output_lines[: last + 1]


def _closing_refusal(typed: re.Match[str], output_lines: Sequence[str], is_own_output: bool) -> str:
    """Return the last line of a command's output if it shows that the command failed, or else an empty string.

    It must be worded as a refusal, or be a line with which the command does not normally end. Output that contains an
    empty line or a log line never counts, because the text below may be somebody's remark or a pasted log.
    """
    lines = "\n".join(output_lines).rstrip().split("\n")
    if not all(line.strip() and not LOG_LINE.match(line) for line in lines):
        return ""
    # Without a prompt, the command may be a line of a script or of somebody's notes.
    command = f"{typed['tool']} {typed['verb']}" if typed["tool"] else typed["alone"]
    is_unexpected = is_own_output and bool(typed["host"]) and ends_unexpectedly(command, lines)
    return lines[-1].strip() if is_unexpected or is_refusal(lines[-1]) else ""


def is_guest_command(line: str) -> bool:
    """Return whether a line is a typed command whose failure is read as that of a task."""
    return _GUEST_COMMAND.match(line) is not None


def _task_type(tool: str, verb: str) -> str:
    """Return the type of the task that a command starts, such as qmstart for `qm start`."""
    prefix = "qm" if tool == "qm" else "vz"
    return _TYPES[tool].get(verb.replace("_", "-"), f"{prefix}{verb}")


TASK_LOGS = DocumentReader(LOG, score_task_log, read_task_log, keep_newest=first_and_last_lines)
TASK_LISTS = DocumentReader(LIST, score_by_most_lines(_ENTRY, 0.3, STORED_LIST), read_task_list, keep_newest=last_lines)
READERS = (
    TASK_LISTS,
    DocumentReader(LIST, lambda page: 0.96 if _listed_tasks(page) else 0.0, read_listed_tasks),
    DocumentReader("clusterlog", lambda page: 0.97 if _cluster_log(page).rows else 0.0, read_cluster_log),
    TASK_LOGS,
    DocumentReader(
        "grepped_tasks", score_by_lines(_GREPPED, least=1), read_grepped_tasks, beside_logs=True, pasted=True
    ),
    DocumentReader(TYPED, score_by_lines(_GUEST_COMMAND, sure=0.6), read_typed, beside_logs=True, pasted=True),
)
