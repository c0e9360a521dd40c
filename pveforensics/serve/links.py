"""Links that show the redacted report to people without the key."""

import asyncio
import datetime
import hmac
import logging
import secrets
from http import HTTPStatus
from pathlib import Path

from pveforensics.serve.record import OUTSIDE, CaseRecord, CaseState, OutsideLink, utc_now
from pveforensics.serve.refusal import RefusedRequestError
from pveforensics.serve.settings import ServerSettings
from pveforensics.serve.store import CaseStore
from pveforensics.serve.supervisor import run_child

_log = logging.getLogger(__name__)


class OutsideLinks:
    """Creates and resolves the links. Redaction has a process of its own, so it does not wait behind analyses."""

    def __init__(self, store: CaseStore, settings: ServerSettings) -> None:
        self._store = store
        self._settings = settings
        self._redacting = asyncio.Lock()
        self._restoring = asyncio.Lock()

    async def create(self, record: CaseRecord, seconds: int) -> None:
        """Give a case a new link, which replaces the previous one. Raises RefusedRequestError."""
        if record.state != CaseState.DONE:
            raise RefusedRequestError(HTTPStatus.CONFLICT, "This case has no report to share.")
        await self._redact_once(record)
        until = utc_now() + datetime.timedelta(seconds=seconds)
        previous = record.link
        record.link = OutsideLink(secrets.token_urlsafe(24), min(until, record.until or until))
        try:
            self._store.save(record)
        except OSError:
            record.link = previous  # Otherwise a restart would bring back a link that seemed to be revoked.
            raise

    async def resolve(self, token: str) -> Path:
        """Return the report that a token opens, and write it if the link is from an earlier release.

        Raises RefusedRequestError. A link whose report cannot be written is revoked, so that it starts no more work.
        """
        record = self._find_case(token)
        report = self._store.directory(record) / OUTSIDE
        if report.exists():
            return report
        async with self._restoring:
            self._find_case(token)  # The request that held the lock may have revoked the link.
            try:
                await self._redact_once(record)
            except RefusedRequestError as refusal:
                # The reason can name files and nodes, so only the log shows it.
                _log.warning("The external link of case %s was revoked. %s", record.id, refusal)
                record.link = None
                self._store.try_to_save(record)
        self._find_case(token)
        return report

    def _find_case(self, token: str) -> CaseRecord:
        """Return the case whose valid link has the token. Raises RefusedRequestError."""
        for record in self._store.newest_first():
            link = record.valid_link
            if link and hmac.compare_digest(link.token.encode(), token.encode()):
                return record
        raise RefusedRequestError(HTTPStatus.NOT_FOUND, "This link has expired or does not exist.")

    async def _redact_once(self, record: CaseRecord) -> None:
        """Write the redacted report of a case unless it already exists. Raises RefusedRequestError if that fails."""
        async with self._redacting:
            if (self._store.directory(record) / OUTSIDE).exists():
                return
            result = await run_child("redact", record, self._store, self._settings)
        self._store.get(record.id)  # The case may have been deleted in the meantime.
        if not result.has_report:
            raise RefusedRequestError(HTTPStatus.UNPROCESSABLE_ENTITY, f"No link was created. {result.reason}")
