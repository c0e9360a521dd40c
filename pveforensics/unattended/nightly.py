"""The nightly check: collect, analyze, and mail what has changed since the previous run."""

import time
from datetime import UTC, datetime
from pathlib import Path

from msgspec.structs import replace

from pveforensics.collector.collection import CollectionRequest, collect_archive
from pveforensics.errors import PveForensicsError
from pveforensics.timebase import DAY, SECOND
from pveforensics.unattended.boot import deliver_left_over
from pveforensics.unattended.boot_state import MailedFinding, read_state
from pveforensics.unattended.journal import log_error, log_info, log_warning
from pveforensics.unattended.limited import run_limited
from pveforensics.unattended.mail import node_name, send_mail
from pveforensics.unattended.mail_text import Mail
from pveforensics.unattended.nightly_analysis import examine_result
from pveforensics.unattended.nightly_memory import CheckMemory, load_memory, save_memory
from pveforensics.unattended.nightly_text import delayed_mail, failure_mail, settings_mail
from pveforensics.unattended.peers import ask_peers, configured_nodes, find_checking_peer
from pveforensics.unattended.settings import UnattendedSettings
from pveforensics.unattended.store import (
    ARCHIVE,
    BOOT_DIRECTORY,
    HTML_CHANGES,
    HTML_REPORT,
    MAIL_TEXT,
    ResultStore,
    remove_result,
)

_OVERLAP_US = DAY
"""The logs begin this long before the previous run, so that an incident at that time is seen as a whole."""

_LONGEST_RANGE_US = 14 * DAY
_MOST_LOG_MIB = 256
_NODE_LIMIT_S = 900
_MOST_UNSENT = 30
_INTERRUPTED = "The previous run did not finish. It may have reached a limit of the unit, or the node was restarted."


def run(settings: UnattendedSettings, store: ResultStore) -> int:
    """Carry out one check. Return 1 if it failed or its mail was not delivered."""
    deliver_left_over(settings, store.directory.with_name(BOOT_DIRECTORY))
    check = _CheckRun(settings, store)
    if peer := find_checking_peer(node_name()):
        log_info(f"The check is skipped, because {peer} checks the cluster.")
        # The state would be outdated by the time that this node takes over.
        check.save(CheckMemory(unsent=check.memory.unsent, settings_problems=check.memory.settings_problems))
        check.deliver()
        return 1 if check.memory.unsent else 0
    if check.memory.is_running and not check.memory.failure:
        # This run may be killed as well, so the notice cannot wait for its end.
        check.note_failure("interruption", _INTERRUPTED)
        check.deliver()
    check.save(replace(check.memory, is_running=True))
    check.check_cluster()
    check.save(replace(check.memory, is_running=False))
    check.deliver()
    check.clean_up()
    return 1 if check.memory.failure or check.memory.unsent else 0


class _CheckRun:
    """One run. Its news is saved before it is mailed, so that neither a crash nor a failed mail loses any."""

    def __init__(self, settings: UnattendedSettings, store: ResultStore) -> None:
        self.settings = settings
        self.store = store
        self.memory = load_memory(store.directory)
        self.result: Path | None = None
        self.page: Path | None = None

    def save(self, memory: CheckMemory) -> None:
        self.memory = memory
        save_memory(self.store.directory, memory)

    def check_cluster(self) -> None:
        stage = "collection"
        try:
            self.clean_up()
            request = self._collection_request()
            result = self.result = self.store.new_result(datetime.now(UTC))
            reasons = {node.name: node.reason for node in collect_archive(result / ARCHIVE, request).missing}
            mailed = self._findings_of_boot_mails()
            stage = "analysis"
            accept_file = self.settings.accept_file
            memory, mail = run_limited(lambda: examine_result(result, self.memory, accept_file, reasons, mailed))
        except (PveForensicsError, OSError) as error:
            if self.result and (self.result / HTML_REPORT).exists():
                self.page = self.result / HTML_REPORT
            self.note_failure(stage, str(error))
            return
        self.memory = replace(memory, result=result.name, failure="")
        self.page = result / HTML_CHANGES if (result / HTML_CHANGES).exists() else result / HTML_REPORT
        if mail:
            self._queue(mail)
        else:
            log_info(f"Nothing has changed since the previous check. The result is stored in {result}.")

    def note_failure(self, stage: str, problem: str) -> None:
        log_error(problem)
        if stage != self.memory.failure:
            self._queue(failure_mail(node_name(), problem))
        self.save(replace(self.memory, failure=stage))

    def deliver(self) -> None:
        """Send each mail separately and oldest first, because a chat target shows only a short text of each."""
        problems = self.settings.problems
        if problems and problems != self.memory.settings_problems and not self.memory.unsent:
            self._queue(settings_mail(node_name()))
        undelivered = []
        waiting = list(self.memory.unsent)
        self.save(replace(self.memory, settings_problems=problems))
        while waiting:
            mail = waiting.pop(0)
            if not send_mail(self.settings, mail):
                undelivered.append(delayed_mail(mail))
                log_warning("The next check sends this mail again.")
            self.save(replace(self.memory, unsent=(*undelivered, *waiting)))

    def clean_up(self) -> None:
        """Remove old results. Those without a mail go first, so that they do not displace the ones that mails name."""
        baseline = self.store.directory / self.memory.result
        for result in self.store.results()[:-1]:
            if result != baseline and not (result / MAIL_TEXT).exists():
                remove_result(result)
        self.store.remove_old_results(datetime.now(UTC), protected=[baseline])

    def _findings_of_boot_mails(self) -> list[MailedFinding]:
        """Return the events that the boot unit of any reachable node has mailed. The first check lists them anyway."""
        if not self.memory.result:
            return []
        own_state = read_state(self.store.directory.with_name(BOOT_DIRECTORY))
        states = [own_state, *(peer.state for peer in ask_peers(node_name()).values())]
        return [finding for state in states for finding in state.mailed_findings]

    def _queue(self, mail: Mail) -> None:
        mail = replace(mail, result=str(self.result or ""), report=str(self.page or ""))
        self.memory = replace(self.memory, unsent=(*self.memory.unsent, mail)[-_MOST_UNSENT:])

    def _collection_request(self) -> CollectionRequest:
        now_us = time.time_ns() // 1000
        unread_us = min([now_us - DAY, *self.memory.read_until_us.values()])
        since_us = max(unread_us - _OVERLAP_US, now_us - _LONGEST_RANGE_US)
        share_mib = self.store.available_mib() // max(1, len(configured_nodes()))
        size_mib = max(1, min(share_mib, _MOST_LOG_MIB))
        return CollectionRequest(since_epoch_s=since_us // SECOND, max_size_mib=size_mib, node_limit_s=_NODE_LIMIT_S)
