"""Reads the files of `--guest-log`."""

from collections.abc import Mapping, Sequence

from msgspec.structs import replace

from pveforensics.bundle.inputs import open_bundles
from pveforensics.bundle.limits import Limits
from pveforensics.bundle.names import printable
from pveforensics.errors import InputError, UsageError
from pveforensics.history.guests.lookup import find_similar_guests, label_choice, match_guests
from pveforensics.model import NotRead
from pveforensics.model.guest_logs import READ_KINDS, TYPED_ID, split_guest_log_option
from pveforensics.model.wording import guest_label
from pveforensics.rulepack import RulePack
from pveforensics.sources.guest_logs import without_hosts
from pveforensics.sources.host_names import machine_name
from pveforensics.sources.known_machines import ListedGuest, list_guests, names_of_nodes
from pveforensics.sources.read import Sources, read_sources
from pveforensics.sources.readings import GuestScan, ScannedLog

_UNNAMED_HOSTS = frozenset({"", "localhost"})


def add_guest_logs(sources: Sources, options: Sequence[str], pack: RulePack, limits: Limits) -> Sources:
    """Return the sources with the logs that options name. Raises UsageError for an unknown guest or a foreign log."""
    guests = list_guests(sources.documents)
    nodes = names_of_nodes(sources.logs, sources.documents, guests)
    for number, option in enumerate(dict.fromkeys(options), 1):
        typed, path = split_guest_log_option(option)
        guest = _find_guest(typed, guests)
        folder = f"guest-log-{number}"
        read = _read_file(path, pack, limits, guest)
        if isinstance(read, NotRead):
            sources = sources._replace(not_read=(*sources.not_read, replace(read, path=folder)))
            continue
        node = guests[guest].node if guest in guests else ""
        own = (_of_guest_alone(log, typed, guest, guests, nodes) for log in read.logs)
        logs = [replace(log, path=f"{folder}/{log.path}") for log in own]
        problems = (replace(problem, path=f"{folder}/{problem.path}") for problem in read.not_read)
        hashes = {log.sha256 for log in logs}
        sources = sources._replace(
            logs=tuple(log for log in sources.logs if log.sha256 not in hashes),  # It can also be in the bundle.
            guest_logs=(*sources.guest_logs, *(GuestScan(guest, node, log, read.signatures) for log in logs)),
            not_read=(*sources.not_read, *problems),
        )
    return sources


def _find_guest(typed: str, guests: Mapping[str, ListedGuest]) -> str:
    names = {sid: guest.name for sid, guest in guests.items()}
    found = match_guests(typed, names)
    if len(found) == 1:
        return found[0]
    if not names and TYPED_ID.fullmatch(typed):
        return typed
    if not names:
        raise UsageError(f"--guest-log {typed}: The bundle lists no guests. Use an ID such as ct:200 or vm:100.")
    problem = "Several guests have this name" if found else "The bundle has no such guest"
    choices = ", ".join(label_choice(sid, names) for sid in found or find_similar_guests(typed, names))
    raise UsageError(
        f"--guest-log {typed}: {problem}." + (f" Did you mean one of these: {choices}?" if choices else "")
    )


def _read_file(path: str, pack: RulePack, limits: Limits, guest: str) -> Sources | NotRead:
    """Read a file for the few messages that matter in a guest. None of them is routine there."""
    wanted = (signature for signature in pack.signatures if signature.kind in READ_KINDS)
    signatures = tuple(replace(signature, timeline=False, everyday=None) for signature in wanted)
    no_log = NotRead("", f"the file for {guest_label(guest)} is not a journal or syslog")
    try:
        with open_bundles([path], limits) as bundle:
            read = read_sources(bundle, signatures, alarm_words=pack.alarms.all_words)
    except InputError:
        return no_log
    return read if read.logs else no_log


def _of_guest_alone(
    log: ScannedLog, typed: str, guest: str, guests: Mapping[str, ListedGuest], nodes: set[str]
) -> ScannedLog:
    """Return the lines of the host with the guest's name, or else those of the only host that the bundle does not know."""
    hosts = set(map(machine_name, log.hosts)) - _UNNAMED_HOSTS
    if not hosts:
        return log
    names = {sid: machine_name(listed.name) for sid, listed in guests.items()}
    unknown = hosts - nodes - set(names.values())
    own = (hosts - nodes) & {names.get(guest, "")} or unknown
    if len(own) != 1:
        writers = "several hosts" if own else _name_writer(hosts, names, nodes)
        raise UsageError(
            f"--guest-log {typed}: {printable(log.path)} is the log of {writers}. Save it inside the guest."
        )
    alone = without_hosts(log, hosts - own)
    # An unknown host can also be this guest after a rename, so a recovery may be among the dropped lines.
    return replace(alone, lacks_records=True) if unknown - own else alone


def _name_writer(hosts: set[str], names: Mapping[str, str], nodes: set[str]) -> str:
    others = [sid for sid, name in names.items() if name in hosts and name not in nodes]
    return guest_label(min(others)) if others else f"the node {min(hosts)}"
