"""What pveproxy needs besides other services, and whether it served its pages when the node was collected."""

from collections.abc import Iterator, Mapping

from pveforensics.index.evidence import whole_number
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.model.dependencies import DefectKind
from pveforensics.setup.collected.interfaces import network_of, parse_ip
from pveforensics.setup.dependencies.listings import last_change_of
from pveforensics.setup.dependencies.node_defects import (
    NodeDefect,
    epoch_time,
    is_unused_since_edit,
    last_boot_start,
    last_web_clients,
    newest_rows,
)
from pveforensics.setup.dependencies.packages import find_damaged_script
from pveforensics.setup.dependencies.units import listed_service
from pveforensics.setup.service_table import PROXY, PROXY_DEFAULTS, SERVICES, Service
from pveforensics.timebase import MINUTE, Instant

_UNUSABLE = ("missing", "empty", "invalid")
_FEWEST_WORKER_EXITS = 10  # A restart ends only three workers.
_LOG_DIRECTORY = "/var/log/pveproxy"
_WRITTEN_PATHS = (_LOG_DIRECTORY, f"{_LOG_DIRECTORY}/access.log", "/run/lock/pveproxy.lck", "/run/pveproxy")

_CURL_ERRORS = {"35": "a TLS error", "52": "an empty reply", "56": "a reset connection"}
"""A timeout is not among them, because a busy node can cause it."""


def find_broken_files(view: TimelineIndex, node: str) -> Iterator[NodeDefect]:
    """Yield the certificates, scripts, directories and settings with which pveproxy cannot work."""
    service = SERVICES[PROXY]
    certificate = _find_unusable_certificate(view, node, service)
    yield from filter(None, (certificate, find_damaged_script(view, node, service), _find_absent_address(view, node)))
    # Its workers keep their files open, and an ACL can grant what the mode does not.
    if listed_service(view, node, PROXY).active == "failed" or is_responding(view, node) is False:
        yield from _find_inaccessible_paths(view, node)


def is_responding(view: TimelineIndex, node: str) -> bool | None:
    """Return whether pveproxy served the collection script in time, or None if that shows nothing."""
    statuses = {row["status"] for row, _ in newest_rows(view, node, "web_response")}
    settings = _settings_of(view, node)
    may_deny_localhost = "DENY_FROM" in settings or settings.get("POLICY") == "deny"
    if not statuses or (statuses == {"000"} and may_deny_localhost):
        return None
    return statuses == {"200"}


def find_bad_response(view: TimelineIndex, node: str) -> NodeDefect | None:
    """Return the error with which pveproxy responded although it and the services that it needs are running."""
    states = {listed_service(view, node, unit).active for unit in (PROXY, *SERVICES[PROXY].needs)}
    if states != {"active"} or is_responding(view, node) is not False:
        return None
    for row, lines in newest_rows(view, node, "web_response"):
        error = f"HTTP status {row['status']}" if row["status"].startswith("5") else _CURL_ERRORS.get(row["exit"])
        if error:
            return NodeDefect(DefectKind.FAILED, "HTTP status 200", error, evidence=lines, problem="response")
        if whole_number(row["worker_exits"]) >= _FEWEST_WORKER_EXITS:
            return _dying_workers(view, node, lines)
    return None


def _dying_workers(view: TimelineIndex, node: str, lines: tuple[Evidence, ...]) -> NodeDefect:
    """Return workers that exit as they start. Only they load the TLS settings, so the unit stays active."""
    is_edited = is_unused_since_edit(view, node, last_change_of(view, node, PROXY_DEFAULTS[1:]))
    facts = {"file": PROXY_DEFAULTS} if is_edited else {}
    return NodeDefect(DefectKind.FAILED, evidence=lines, problem="workers", facts=facts)


def _settings_of(view: TimelineIndex, node: str) -> Mapping[str, str]:
    dumps = view.snapshots_of(node, "pveproxy_defaults")
    return dumps[-1].fields if dumps else {}


def _find_absent_address(view: TimelineIndex, node: str) -> NodeDefect | None:
    """Return a `LISTEN_IP` that no interface has, unless pveproxy is still listening on another address."""
    network = network_of(view, node)
    ip = parse_ip(_settings_of(view, node).get("LISTEN_IP", ""))
    if ip is None or ip.is_unspecified or ip.is_loopback or not network.live_ips or ip in network.live_ips:
        return None
    is_bound = any(parse_ip(row["address"]) == ip for row, _ in newest_rows(view, node, "listening_ports"))
    # An interface that should have the address is the fault, and not this setting.
    if network.interfaces_with([str(ip)]) or not (is_bound or listed_service(view, node, PROXY).is_down):
        return None
    settings = (setting for setting in view.timeline.settings if setting.setting_key == "pveproxy_defaults.LISTEN_IP")
    lines = tuple(line for setting in settings if setting.node == node for line in setting.evidence)
    return NodeDefect(DefectKind.MISSING, str(ip), evidence=lines, problem="listen", facts={"file": PROXY_DEFAULTS})


def _find_inaccessible_paths(view: TimelineIndex, node: str) -> Iterator[NodeDefect]:
    """Yield the paths that www-data cannot enter or write. pveproxy creates all but its log directory itself."""
    for row, lines in newest_rows(view, node, "proxy_paths"):
        path = row["path"]
        facts = {"file": path}
        needed, problem = ("w", "not_writable") if path in _WRITTEN_PATHS else ("x", "not_searchable")
        if row["state"] == "missing" and path == _LOG_DIRECTORY:
            yield NodeDefect(DefectKind.MISSING, evidence=lines, problem="no_directory", facts=facts)
        elif row["state"] == "present" and needed not in row["access"]:
            yield NodeDefect(DefectKind.RESTRICTED, actual=row["mode"], evidence=lines, problem=problem, facts=facts)
            if path == _LOG_DIRECTORY:
                return  # Its repair includes the log file.


def _find_unusable_certificate(view: TimelineIndex, node: str, service: Service) -> NodeDefect | None:
    """Return what is wrong with the certificate that a service serves (pve-manager:PVE/Service/pveproxy.pm)."""
    listed = newest_rows(view, node, "certificate_files")
    files = {row["path"].rpartition("/")[2]: (row, lines) for row, lines in listed}
    for name in filter(files.__contains__, service.certificates):
        row, lines = files[name]
        if name != service.certificates[-1] and "missing" in (row["state"], row["private"]):
            continue
        problem, actual = _fault_of_pair(row)
        failed = _first_use(view, node, service, epoch_time(row["modified"]))
        # Browsers already warn about the node's own certificate, so only the expiry of a custom one is news.
        if not problem and name != service.certificates[-1]:
            problem, actual, failed = "certificate", "expired", _unused_since_expiry(view, node, row)
        if not problem or failed is None:
            return None
        facts = {"file": row["path"], "name": name}
        return NodeDefect(
            DefectKind.MISMATCH, "valid", actual, evidence=lines, problem=problem, facts=facts, since=failed
        )
    return None


def _unused_since_expiry(view: TimelineIndex, node: str, row: Mapping[str, str]) -> Instant | None:
    """Return since when an expired certificate has been in place, unless somebody has accepted it in a browser."""
    expiry = epoch_time(row["not_after"])
    end = view.last_sign(node)
    clients = last_web_clients(view, node)
    if expiry is None or end is None or clients is None or end.us < expiry.us:
        return None
    since = max(expiry, epoch_time(row["modified"]) or expiry)
    return since if clients.last_request.us <= since.us + MINUTE else None


def _first_use(view: TimelineIndex, node: str, service: Service, modified: Instant | None) -> Instant | None:
    """Return when a service loaded a certificate. A running proxy keeps its old one, and a wrong key logs no error."""
    known_us = max((at.us for at in (modified, last_boot_start(view, node)) if at), default=0)
    times = [view.times_of(node, "service.proxy_certificate").after(known_us)]
    started = listed_service(view, node, service.unit).since
    if modified and started and modified.us <= started.us:
        times.append(started)
    return min(filter(None, times), default=None)


def _fault_of_pair(row: Mapping[str, str]) -> tuple[str, str]:
    """Return whether the `certificate` or its `key` is unusable, and how. Both are empty for a usable pair."""
    if row["state"] in _UNUSABLE:
        return "certificate", row["state"]
    if row["private"] in _UNUSABLE:
        return "key", row["private"]
    return ("key", "for another certificate") if row["matches"] == "no" else ("", "")
