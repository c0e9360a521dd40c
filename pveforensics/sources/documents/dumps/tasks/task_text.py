"""Extracts the type, the guests, the times and the reason for a failure from the text of a task log."""

import re
from collections.abc import Iterable, Iterator, Sequence

from msgspec import Struct

from pveforensics.common.grouping import only_name
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.resources import read_table
from pveforensics.rulepack.reasons import FailureReason, find_reason, is_trouble, is_vague, ssh_target, unwrap_reason
from pveforensics.sources.documents.dumps.command_output import DumpDraft, cite_line
from pveforensics.sources.readings import UndatedSnapshot
from pveforensics.sources.task_types import GUEST_TASKS
from pveforensics.timebase import parse_local

_DATE = r"\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d"
_DATED = LazyPattern(rf"^(?:INFO: (?:Backup started|Failed|Backup finished) at )?({_DATE})\b")
_OWN_TIME = LazyPattern(rf"({_DATE}(?:Z|[+-]\d\d:\d\d)?)[: ]")
_TIME_OF_FAILURE = LazyPattern(rf"INFO: Failed at ({_DATE})")

_TABLE = read_table(__file__, "task_text.toml")
_BEGINNINGS = {kind: LazyPattern(text) for kind, text in _TABLE["begins"].items()}
"""The lines with which a task announces itself, by task type."""
_BACKUP = _BEGINNINGS["vzdump"]
_ENDINGS: dict[str, str] = {begin: kind for kind, begins in _TABLE["fails"].items() for begin in begins}
"""The beginnings of errors that only one type of task has, mapped to that type."""
_ERRORS = {name: "|".join(patterns) for name, patterns in _TABLE["errors"].items()}

_TASK_IN_FILE_NAME = LazyPattern(
    rf"(?:^|[-_.])(?P<type>{'|'.join(sorted(GUEST_TASKS, reverse=True))})(?:-(?:qemu|lxc|openvz))?(?:[-_.](?P<tid>\d{{3,9}}))?(?=[-_.]|$)"
)

_FAILED_GUEST = LazyPattern(r"ERROR: Backup of VM (?P<tid>\d+) failed - (?P<why>.+)")
_FAILED_REPLY = LazyPattern(r'"ret_code": ?-\d+, ?"message": ?"(?P<message>[^"]+)"')
"""LINSTOR replies with one entry for each step, and a negative code marks those that failed."""
_BACKUP_STEP = LazyPattern(
    rf"^INFO: (?:(?P<starts>Starting Backup of VM )|Backup started at (?P<began>{_DATE})|Finished Backup of VM (?P<vmid>\d+) )"
)
_STEP_AFTER_BACKUP = LazyPattern(r"(?P<prune>error pruning backups)|(?P<hook> (?:backup-end \w+ \d+|job-end)' failed)")
_BACKUP_STORAGE = LazyPattern(r"^INFO: starting new backup job: .* --storage (?P<id>[\w.-]+)")
_BACKUP_NAME = LazyPattern(r"\b(?:vzdump-(?:qemu|lxc)-|(?:vm|ct)/)(?P<vmid>\d+)[-/]\d{4}[-_]")
_BACKUP_ARCHIVE = LazyPattern(r"^INFO: creating [\w ]*archive '(?:/\S*/dump/)?(?P<name>(?:vzdump-|vm/|ct/)[\w./:-]+)'")
_GUEST_START = LazyPattern(r"^INFO: Starting Backup of VM (?P<vmid>\d+) ")
_GUEST_NAME = LazyPattern(r"^INFO: (?P<kind>VM|CT) Name: (?P<name>[\w.-]{1,253})\s*$")
_FAILED_AT = LazyPattern(rf"^INFO: Failed at ({_DATE})|^({_DATE}) ERROR: ")
_ERROR = LazyPattern(
    rf"^(?:{_DATE} )?ERROR: (?!could not notify|VM \d+ qga command|prune )|^temporary volume '[^']+' suc+es+ful+y removed"
)
"""A line that shows a failure. Only a failed restore removes its temporary volumes, so that line counts too."""
_FINISHED_SUCCESSFULLY = LazyPattern(r"\b(?:migration|Backup job) finished successfully\b")
_GUEST_FILES = LazyPattern(_ERRORS["guest"])
_CONTAINER = LazyPattern(
    r"(?:\bCT |pve-container@|lxc/|container '?)(\d+)\b|(?:subvol|vzdump-lxc)-(\d+)-|VM (\d+) \(lxc\)|\bct/(\d+)/"
)
_LIKE_A_VMID = LazyPattern(r"\d{3}(?!\.\d [KMGT]iB/s)")
"""Every mention of a guest has these digits. This quick search spares progress reports the slow one for guests."""
_FAILED_CONTAINER_START = LazyPattern(
    r"^(?:hookscript error for|startup for container) '?(?P<vmid>\d+)(?: on pre-start|' failed)"
)
"""vzdump starts a container in its own process, so no failed command names it."""
_FAILED_START = LazyPattern(
    r"command '(?P<tool>qm|pct|lxc-start|systemctl)\b\D*(?P<vmid>\d{3,9})\b[^']*' failed: exit code"
)
_ONLINE_AGAIN = LazyPattern(r"^INFO: guest is online again after (\d{1,9}) seconds")
_GONE_IN_MIGRATION = LazyPattern(
    r"(?:query migrate failed:|resume failed -) VM \d+ not running"
    r"|resume failed - VM \d+ qmp command '[\w-]+' failed - client closed connection"
)
_FAILED_RESUME = LazyPattern(r"ERR: resume failed - ")

_LINES_AT_EACH_END = 400
"""The number of lines that are examined at each end of a log. The middle holds only progress reports."""
_STATE_STEP = LazyPattern(
    r"INFO: (?:Starting Backup of VM (?P<vmid>\d{1,9}) \((?P<type>qemu|lxc)\)"
    rf"|Backup started at (?P<began>{_DATE})|status = (?P<status>running|stopped))"
)
_ARCHIVE = LazyPattern(
    r"(?<=[ '])(?:/[\w./-]{1,200}|[\w.-]{1,100}:backup)/vzdump-(?:lxc|qemu)-\d+-[\d_-]{1,20}"
    r"\.(?:tar|tgz|vma)(?:\.(?:bz2|gz|lzo|zst))?(?![\w.-])"
)
_SNAPSHOT = LazyPattern(r"\b(?:vm|ct)/\d{1,9}/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ")
_EXCLUDED_VOLUME = LazyPattern(
    r"INFO: (?:excluding volume mount point (?P<mount>mp\d+) "
    r"|exclude disk '(?P<disk>[a-z]+\d+)' '(?P<volume>[\w.-]+:[^'\s]+)' \(backup=no\))"
)
"""Bind mounts and passed-through devices are excluded too, but nothing deletes them with their guest."""
_INCLUDED_MOUNT = LazyPattern(r"INFO: including mount point (?P<mount>rootfs|mp\d+) ")
_STANDARD_DUMP_DIRECTORY = LazyPattern(r"(?:/var/lib/vz|/mnt/pve/[\w.-]+)/dump")
_MOST_START_LINES = 200
_LONGEST_START_LINE = 2000
_NUMBERED_OPTION = r"(?:ide|sata|scsi|virtio|efidisk|tpmstate|net|hostpci|usb|serial|rng|virtiofs)\d+"
_START_DETAILS = (
    LazyPattern(r"Script exited with status (?P<hook_status>\d+)\n.*lxc\.hook\.pre-start"),
    LazyPattern(r"(?m)^kvm: (?P<argument>--?[a-z][\w-]{0,30})(?: \S+)?: (?!warning|info)"),
    LazyPattern(rf"(?m)^kvm: -\S+ \S*?\b(?:id=|drive-)(?P<option>{_NUMBERED_OPTION})\b\S*: (?!warning|info)"),
    LazyPattern(r'(?:at line "|parse config: |config key "|configuration key ")(?P<option>lxc\.[\w.-]{1,80})'),
    LazyPattern(r"Failed to run (?:lxc\.hook\.)?(?P<hook>autodev|mount|pre-mount|pre-start|start-host|start)\b"),
    LazyPattern(r"(?P<hook_error>Failed to run (?:lxc\.hook\.[a-z-]{1,20}|[a-z-]{1,20} hooks))"),
    LazyPattern(r"unable to parse value of '(?P<unparsed>\w{1,30})'"),
    LazyPattern(r"expected sequence number (?P<sync_step>\d{1,2})\b"),
)
START_DETAILS = ("hook_status", "hook", "hook_error", "argument", "option", "unparsed", "sync_step")


class TaskText(Struct, frozen=True):
    """The facts in the text of a task log.

    Any of them may be empty. `failed` is true if the text shows a failure, regardless of its last line.
    """

    type: str = ""
    guests: tuple[str, ...] = ()
    """IDs such as `vm:101` or `ct:101`."""
    target: str = ""
    began: str = ""
    reason: str = ""
    failed: bool = False
    went_well: bool = False
    goes_on: bool = False
    """Whether the backup of another guest started after the last error."""
    line: int = 0
    proof: tuple[int, str] = (0, "")
    """The number and text of the line that states the reason, which may differ from `line`."""
    said_by: str = ""
    """The node that reported the reason, if it is not the one that ran the task."""


def step_after_backup(error: str) -> str:
    """Return `prune` or `hook` if an error of vzdump can occur only after the backup was written, and otherwise ""."""
    found = _STEP_AFTER_BACKUP.search(error)
    return (found.lastgroup or "") if found else ""


def finished_backups(lines: Sequence[str]) -> Iterator[dict[str, str]]:
    """Yield a row for each guest that a backup job completed, with its `vmid` and the local start time `at`.

    For each guest, vzdump logs `Starting Backup of VM`, then `Backup started at` with the time and, on success,
    `Finished Backup of VM`. `at` is empty if the line with the time is missing. `volume` is the ID of the backup.
    """
    start_time = ""
    volume = ""
    storage = next(filter(None, map(_BACKUP_STORAGE.match, lines[:5])), None)
    for number, line in enumerate(lines, 1):
        if storage and (archive := _BACKUP_ARCHIVE.match(line)):
            volume = f"{storage['id']}:backup/{archive['name']}"
        elif found := _BACKUP_STEP.match(line):
            # The time is cleared at each `Starting Backup` line, so that no guest inherits that of the previous one.
            start_time = found["began"] or ("" if found["starts"] else start_time)
            if found["vmid"]:
                row = {"vmid": found["vmid"], "at": start_time, **cite_line(number, line)}
                yield {**row, "volume": volume} if volume else row
            volume = ""
        elif (failed := _FAILED_GUEST.match(line)) and (step := step_after_backup(line)):
            origin = cite_line(number, line)
            yield {"vmid": failed["tid"], "at": start_time, "volume": volume, "failed_step": step, **origin}


def unfinished_backups(lines: Sequence[str]) -> Iterator[dict[str, str]]:
    """Yield a row for each error of a guest and for the last start, with the `kind` of event that the journal has."""
    last_start = None
    section_start = 0
    for number, line in enumerate(lines, 1):
        if "Backup of VM " not in line:
            continue
        origin = cite_line(number, line)
        if failed := _FAILED_GUEST.search(line):
            section = lines[max(section_start, number - _LINES_AT_EACH_END) : number]
            errors = {"reason": failed["why"], "cause": _find_reason(section, "").text}
            yield {"kind": "backup.guest_failed", "vmid": failed["tid"], **errors, **origin}
        elif started := _GUEST_START.match(line):
            last_start = {"kind": "backup.guest_start", "vmid": started["vmid"], **origin}
        section_start = number
    if last_start is not None:
        yield last_start


def failure_times(lines: Sequence[str]) -> list[int]:
    """Return the local times, in microseconds, that the log states for its errors."""
    found = (_FAILED_AT.match(line) for line in lines)
    times = (parse_local((each[1] or each[2]).replace("T", " ")) for each in found if each)
    return [us for us in times if us is not None]


def names_of_guests(lines: Sequence[str], only_vmid: str) -> dict[str, str]:
    """Return the guest names that a backup log states, by ID such as `vm:101`.

    An excerpt may lack the line that starts a backup. Its first name is then that of `only_vmid`, if known.
    """
    names = {}
    vmid = "" if any(map(_GUEST_START.match, lines)) else only_vmid
    for line in lines:
        if started := _GUEST_START.match(line):
            vmid = started["vmid"]
        elif vmid and (named := _GUEST_NAME.match(line)):
            names[f"{named['kind'].lower()}:{vmid}"] = named["name"]
            vmid = ""
    return names


def dated_lines(lines: Sequence[str]) -> list[tuple[int, int]]:
    """Return the number and the local time in microseconds of each line that states a time."""
    dates = ((number, parse_local(found[1])) for number, line in enumerate(lines, 1) if (found := _DATED.match(line)))
    return [(number, us) for number, us in dates if us is not None]


def stated_time(lines: Sequence[str], number: int) -> str:
    """Return the full date and time of a line, from its beginning or from a `Failed at` below it."""
    for pattern, at in ((_OWN_TIME, number), (_TIME_OF_FAILURE, number + 1)):
        if 0 < at <= len(lines) and (found := pattern.match(lines[at - 1])):
            return found[1]
    return ""


def is_named_after_task(name: str) -> bool:
    """Return whether a file is named after a task type, such as `task-qmstart.log` but not vzdump.conf."""
    return _TASK_IN_FILE_NAME.search(name) is not None and not name.endswith((".conf", ".cron", ".cfg"))


def says_what_task_does(lines: Sequence[str]) -> bool:
    """Return whether one of the lines announces the start of a task."""
    return any(any(map(pattern.search, lines)) for pattern in _BEGINNINGS.values())


def read_task_text(lines: Sequence[str], name: str, error: str) -> TaskText:
    """Return the type, the guests and the outcome of a task, as far as its log shows them.

    `name` is the file name. `error` is the error in the task's closing line, if it has one.
    """
    numbered = _head_and_tail(lines)
    texts = [line for _, line in numbered]
    last_number, last_text = numbered[-1] if numbered else (0, "")
    named = _TASK_IN_FILE_NAME.search(name)
    kind, announced_vmid, target = _find_purpose(texts)
    kind = kind or _type_by_error_or_name(error, named)
    went_well = _states_success(texts)
    error_lines = [] if went_well else [number for number, line in numbered if _ERROR.match(line)]
    last_error = max(error_lines, default=0)
    # A log without a closing line has also failed if it breaks off at an error message.
    ends_in_error = bool(not error and not went_well and kind and is_trouble(last_text))
    failed = bool(error_lines) or ends_in_error
    reason, said_by, _ = _find_reason(texts, error) if error or failed else FailureReason()
    vmids = _find_vmids(texts, error, announced_vmid, named)
    return TaskText(
        type=kind,
        guests=_guest_ids(kind, vmids, texts),
        target=_target_of_task(kind, target, texts),
        began=_first_time(texts),
        reason=reason,
        said_by=said_by,
        failed=failed,
        went_well=went_well,
        goes_on=_starts_backup_after(numbered, last_error),
        line=last_error or last_number,
        proof=_line_of_reason(numbered, reason),
    )


def _states_success(lines: Sequence[str]) -> bool:
    return any(_FINISHED_SUCCESSFULLY.search(line) for line in lines if "successfully" in line)


def _head_and_tail(lines: Sequence[str]) -> list[tuple[int, str]]:
    """Return the non-blank lines at both ends of a log, with their numbers. The middle holds only progress reports."""
    middle = range(_LINES_AT_EACH_END + 1, len(lines) - _LINES_AT_EACH_END + 1)
    return [(number, line) for number, line in enumerate(lines, 1) if line.strip() and number not in middle]


def _type_by_error_or_name(error: str, named: re.Match[str] | None) -> str:
    """Return the type of an unannounced task, from an error unique to one type or from the file name."""
    for beginning, kind in _ENDINGS.items():
        if error.startswith(beginning):
            return kind
    return named["type"] if named else ""


def _find_vmids(lines: Sequence[str], error: str, announced: str, named: re.Match[str] | None) -> tuple[str, ...]:
    """Return the VMIDs that a task concerns, from the most reliable source that names any."""
    if failed_backups := guests_with_failed_backup(lines):
        return failed_backups
    if announced:
        return (announced,)
    if named and named["tid"]:
        return (named["tid"],)
    if not error and sum(line.startswith("INFO: Finished Backup of VM ") for line in lines) > 1:
        return ()
    naming = [line for line in lines if _LIKE_A_VMID.search(line) and _GUEST_FILES.search(line)]
    return _guest_of_errors((error, *filter(is_trouble, naming))) or _guest_of_errors(naming)


def _guest_ids(kind: str, vmids: Sequence[str], lines: Sequence[str]) -> tuple[str, ...]:
    """Return the VMIDs with their guest type, such as `vm:101` or `ct:102`."""
    containers = _find_containers(kind, vmids, lines)
    return tuple(f"ct:{vmid}" if vmid in containers else f"vm:{vmid}" for vmid in vmids)


def _first_time(lines: Sequence[str]) -> str:
    """Return the first local time that the log states, or an empty string."""
    return next((found[1].replace("T", " ") for line in lines if (found := _DATED.match(line))), "")


def _starts_backup_after(lines: Iterable[tuple[int, str]], after: int) -> bool:
    """Return whether the backup of a guest starts below the line with the given number."""
    return any(number > after and line.startswith("INFO: Starting Backup of VM ") for number, line in lines)


def _line_of_reason(lines: Iterable[tuple[int, str]], reason: str) -> tuple[int, str]:
    """Return the numbered line in which a reason begins. The reason may go on in another line."""
    beginning = reason.partition(" … ")[0][:60]
    return next(((number, line.strip()) for number, line in lines if beginning and beginning in line), (0, ""))


def _find_purpose(lines: Sequence[str]) -> tuple[str, str, str]:
    """Return the task type, the VMID and the target node from the line in which a task announces itself."""
    for line in lines:
        for kind, pattern in _BEGINNINGS.items():
            if found := pattern.search(line):
                parts = found.groupdict(default="")
                task = kind
                if kind == "migrate":
                    task = "vzmigrate" if parts["kind"] == "CT" else "qmigrate"
                return task, _only_guest(lines) if kind == "vzdump" else parts.get("tid", ""), parts.get("target", "")
    return "", "", ""


def _target_of_task(kind: str, announced: str, lines: Sequence[str]) -> str:
    """Return the target of a task. A migration that failed before it announced one shows it in its ssh command."""
    if announced or not kind.endswith("migrate"):
        return announced
    return next(filter(None, map(ssh_target, lines)), "")


def _find_containers(kind: str, vmids: Sequence[str], lines: Sequence[str]) -> set[str]:
    """Return those of a task's VMIDs that are containers.

    Container tasks have their own types, except for backups and HA requests. For those, the log must mention the
    container.
    """
    if not vmids or (kind.startswith("vz") and kind != "vzdump"):
        return set(vmids)
    naming = (line for line in lines if any(vmid in line for vmid in vmids))
    mentions = (found for line in naming for found in _CONTAINER.finditer(line))
    return {"".join(found.groups(default="")) for found in mentions}.intersection(vmids)


def _guest_of_errors(lines: Iterable[str]) -> tuple[str, ...]:
    """Return the VMID whose files, disks or unit the lines name, or an empty tuple unless there is exactly one."""
    guests = {next(filter(None, found.groups())) for line in lines for found in _GUEST_FILES.finditer(line)}
    return (guests.pop(),) if len(guests) == 1 else ()


def _only_guest(lines: Sequence[str]) -> str:
    """Return the VMID of a backup that covers exactly one guest, or an empty string."""
    guests = {found["tid"] or found["other"] for line in lines if (found := _BACKUP.search(line))} - {None}
    return only_name(guests)


def _find_reason(lines: Sequence[str], error: str) -> FailureReason:
    """Return why a task failed, given its log lines and the `error` in its closing line.

    A backup job logs `Backup of VM 101 failed - <why>` for each failed guest, and the first of these counts. If that
    message is vague, the real reason was logged earlier, so only the lines up to it are searched.
    """
    failures = ((index, found) for index, line in enumerate(lines) if (found := _FAILED_GUEST.search(line)))
    guest_errors = [_continue_error(found["why"], lines[index + 1 : index + 2]) for index, found in failures]
    if guest_errors and is_vague(unwrap_reason(guest_errors[0])):  # Its reason is in a line above.
        end = next(index for index, line in enumerate(lines) if _FAILED_GUEST.search(line))
        return find_reason(lines[: end + 1], error)
    return find_reason(lines, error, guest_errors)


def _continue_error(error: str, following: Sequence[str]) -> str:
    """Return an error, joined with the `ERROR:` line below it if it ends in a colon.

    `following` holds that line, if there is one. It is not joined if it reports the failure of a guest. If it is a JSON
    reply of LINSTOR, only the message of the first failed step is appended.
    """
    error = error.rstrip()
    rest = "".join(line.partition("ERROR: ")[2] for line in following).strip()
    if not error.endswith(":") or not rest or _FAILED_GUEST.search(following[0]):
        return error
    if not rest.startswith(("[{", "{")):
        return f"{error} {rest}"
    failure = _FAILED_REPLY.search(rest)
    return f"{error} … {failure['message']}" if failure else f"{error} …"


def restored_vmid(lines: Sequence[str]) -> str:
    """Return the ID of the guest whose backup a restore read, or an empty string."""
    return next((found["vmid"] for line in lines[:100] if (found := _BACKUP_NAME.search(line))), "")


def restored_archive(lines: Sequence[str]) -> str:
    """Return the file or the snapshot of a Proxmox Backup Server that a restore read, or an empty string.

    Only a standard name and directory are included. Others can have a customer's name, which `--redact` does not know.
    """
    head = "\n".join(line[:_LONGEST_START_LINE] for line in lines[:100])
    if snapshot := _SNAPSHOT.search(head):
        return snapshot[0]
    path = found[0] if (found := _ARCHIVE.search(head)) else ""
    directory, _, name = path.rpartition("/")
    return path if _STANDARD_DUMP_DIRECTORY.fullmatch(directory) else name


def notifications_of_job(lines: Sequence[str]) -> Iterator[dict[str, str]]:
    """Yield a row for each notification at the end of a backup job, `at` the time at which its last guest ended."""
    last = lines[-20:]
    ended = ""
    for number, line in enumerate(last, len(lines) - len(last) + 1):
        if line.startswith(("INFO: Backup finished at ", "INFO: Failed at ")):
            ended = line.partition(" at ")[2].strip()
        elif line.startswith("INFO: notified via target "):
            yield {"kind": "notification.sent", "at": ended, **cite_line(number, line)}
        elif line.startswith("ERROR: could not notify via target "):
            yield {"kind": "notification.failed", "at": ended, **cite_line(number, line)}


def seconds_stopped(lines: Sequence[str]) -> str:
    """Return for how long a backup in stop mode kept its guest off; empty unless the log is about one guest."""
    if not _only_guest(lines) or not any(line.startswith("INFO: restarting vm") for line in lines):
        return ""
    pauses = [found[1] for line in lines if (found := _ONLINE_AGAIN.match(line))]
    return only_name(pauses)


def details_of_lost_guest(lines: Sequence[str]) -> dict[str, str]:
    """Return `guest_stopped` if a live migration found its VM gone, and `resume_failed` if that was on the target.

    After any other failure of the resume, the VM is `left_paused`.
    """
    last_lines = lines[-_LINES_AT_EACH_END:]
    found = next(filter(None, map(_GONE_IN_MIGRATION.search, last_lines)), None)
    if found is None:
        return {"left_paused": "yes"} if any(map(_FAILED_RESUME.search, last_lines)) else {}
    return {"guest_stopped": "yes", "resume_failed": "yes" if found[0].startswith("resume") else ""}


def guests_with_failed_backup(lines: Sequence[str]) -> tuple[str, ...]:
    """Return the VMIDs for which a backup job states a failure of their own."""
    return tuple(dict.fromkeys(found["tid"] for line in lines if (found := _FAILED_GUEST.search(line))))


def failed_restart(lines: Sequence[str]) -> tuple[str, str]:
    """Return the guest that a backup stopped and could not start again, and the reason; both empty if there is none."""
    restart_index = None
    for index, line in enumerate(lines):
        if line.startswith("INFO: restarting vm"):
            restart_index = index
        elif _GUEST_START.match(line):
            restart_index = None
        elif restart_index is not None and (failed := _FAILED_START.search(line)):
            output = [each.removeprefix("INFO: ") for each in lines[restart_index + 1 : index]]
            reason = find_reason(output).text
            return f"{'vm' if failed['tool'] == 'qm' else 'ct'}:{failed['vmid']}", "" if is_vague(reason) else reason
        elif restart_index is not None and (failed := _FAILED_CONTAINER_START.match(line)):
            return f"ct:{failed['vmid']}", "" if is_vague(line) else line
    return "", ""


def read_backup_states(lines: Sequence[str], node: str) -> Iterator[UndatedSnapshot]:
    """Yield a snapshot of whether each guest was running when its backup began: `guest`, `status` and local `at`.

    `excluded` has the keys of the volumes that the backup left out, and `excluded_line` and `excluded_text` cite one.
    The key of a VM's disk is followed by `=` and its volume. `included` has the saved mount points of a container.
    """
    rows: list[dict[str, str]] = []
    guest = began = ""
    for number, line in enumerate(lines, 1):
        if rows and (volume := _EXCLUDED_VOLUME.match(line)):
            keys = [*rows[-1].get("excluded", "").split(), volume["mount"] or f"{volume['disk']}={volume['volume']}"]
            rows[-1].update(excluded=" ".join(keys), excluded_line=str(number), excluded_text=line.strip()[:300])
        elif rows and (saved := _INCLUDED_MOUNT.match(line)):
            rows[-1]["included"] = f"{rows[-1].get('included', '')} {saved['mount']}".lstrip()
        step = _STATE_STEP.match(line)
        if step is None:
            continue
        if step["vmid"]:
            guest = f"{'ct' if step['type'] == 'lxc' else 'vm'}:{step['vmid']}"
            began = ""
        elif step["began"]:
            began = step["began"]
        elif guest and began:
            rows.append({"guest": guest, "status": step["status"], "at": began, "line": str(number), "text": step[0]})
            guest = ""
    if rows:
        yield DumpDraft(node=node, rows=rows).finish("backup_states")


def details_of_failed_start(lines: Sequence[str]) -> dict[str, str]:
    """Return at which step or option QEMU or LXC gave up, as far as the output of a failed start shows it.

    `hook` is the LXC hook that failed, and `hook_status` the exit status of the pre-start hook. `argument` is the name
    of the argument that QEMU refused, and `option` the key of the guest's configuration that the error names.
    `unparsed` is the first key with an invalid value, and `sync_step` the number of the step at which LXC gave up.
    `hook_error` has the words with which LXC reported the hook.
    """
    text = "\n".join(line[:_LONGEST_START_LINE] for line in lines[:_MOST_START_LINES])
    matches = filter(None, (pattern.search(text) for pattern in _START_DETAILS))
    return {name: value for found in matches for name, value in found.groupdict().items()}
