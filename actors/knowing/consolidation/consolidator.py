"""Consolidate a profile, one request at a time.

An entry is pending until an `EntriesConsolidated` event names it. That event and the links are appended in one commit,
so a crash can repeat a request but never its result.
"""

import logging
from collections.abc import Collection, Sequence
from datetime import timedelta
from typing import Literal

from actors.knowing.consolidation.batches import SMALL_REQUEST_CHARS, choose_batch
from actors.knowing.consolidation.job import CONSOLIDATE, FoundLinks
from actors.knowing.consolidation.lines import EntryLine, list_lines, measure_lines
from actors.knowing.profile.fold import ProfileFold
from actors.knowing.selection import EntrySelector
from parley.errors import LlmError, LlmUnavailable
from parley.events.twin import EntriesConsolidated, TwinEvent
from parley.identity import new_transaction, twin_address
from parley.journal import NewEvent
from parley.ports import ChatModel, Clock

log = logging.getLogger(__name__)

MAX_REQUEST_CHARS = 80_000  # about 20,000 tokens
MANY_ENTRIES = 300
_MIN_REQUEST_CHARS = 2_500
MAX_FAILURES_IN_A_ROW = 15  # After so many, the fault is not that of a few entries.
_RETRY_AFTER = timedelta(days=1)

type StepResult = Literal["idle", "compared", "halved", "postponed"]
"""`idle`: nothing was due. `halved`: the request failed, and the next is smaller. `postponed`: even a small one failed.

Nothing waits for postponed entries, and imported ones stay unspoken. They are due again after a day or a restart.
"""


class Consolidator:
    """Decides when a person's pending entries are due, and compares them with the others."""

    def __init__(self, fold: ProfileFold, selector: EntrySelector, clock: Clock) -> None:
        self._fold = fold
        self._selector = selector
        self._clock = clock
        self._max_chars = MAX_REQUEST_CHARS
        self._failures_in_a_row = 0
        self._postponed: set[str] = set()
        self._retry_at = clock.now()

    def list_pending(self) -> set[str]:
        """Return the IDs of the entries that have yet to be consolidated, except postponed ones."""
        return (self._fold.statements.keys() & self._fold.state.consolidation.pending) - self._list_postponed()

    def list_held(self) -> set[str]:
        """Return the IDs of the pending entries that an LLM has imported, and that are not spoken yet."""
        return self.list_pending() & self._fold.state.consolidation.held

    def resume(self) -> None:
        """Make the postponed entries pending again now."""
        self._postponed = set()

    def _list_postponed(self) -> set[str]:
        """Return the IDs of the entries that are not to be tried again yet."""
        return self._postponed if self._clock.now() < self._retry_at else set()

    def _postpone(self, ids: Collection[str]) -> None:
        """Leave these entries for later, or all if request after request has failed."""
        if self._failures_in_a_row >= MAX_FAILURES_IN_A_ROW:
            ids = self.list_pending()
            self._failures_in_a_row = 0
        if not self._list_postponed():
            self._postponed = set()
            self._retry_at = self._clock.now() + _RETRY_AFTER

        self._postponed.update(ids)
        if not self.list_pending():  # A small request would miss most of what the next entries repeat.
            self._max_chars = MAX_REQUEST_CHARS

    def is_due(self, *, more_to_come: bool = False) -> bool:
        """Return whether to consolidate now. What the person has told their twin waits until its day is over.

        Args:
            more_to_come: An import has further text to read. Its entries then wait until they have doubled the
                profile, so that each is read only a few times.
        """
        statements = self._fold.statements
        if more_to_come:
            held = len(self.list_held())
            has_doubled = held >= max(MANY_ENTRIES, len(statements) - held)
            return has_doubled or (held > 0 and self._fold.state.consolidation.has_begun)

        midnight = self._clock.now().replace(hour=0, minute=0, second=0, microsecond=0)
        pending = [statements[id] for id in self.list_pending()]
        return len(pending) >= MANY_ENTRIES or any(entry.span or entry.stated_at < midnight for entry in pending)

    async def compare_next(self, model: ChatModel) -> tuple[StepResult, list[NewEvent]]:
        """Make at most one request about pending entries, those of an import first. Return the events to commit.

        Raises:
            LlmUnavailable: Try again later.
        """
        pending = self.list_held() or self.list_pending()
        batch = await choose_batch(list_lines(self._fold), pending, self._max_chars, self._selector)
        covered = [line.id for line in batch.lines if line.is_new] or pending
        forgotten = self._fold.state.forgotten.difference(self._fold.state.links.disowned)  # while they were chosen
        lines = [line for line in batch.lines if line.id not in forgotten]

        findings = await self._request(model, lines) if len(lines) > 1 else FoundLinks([], {})
        if findings is not None:
            return "compared", self._build_events(covered, findings, only_files=batch.only_files)
        if measure_lines(lines) > _MIN_REQUEST_CHARS:
            return "halved", []

        self._postpone(covered)
        return "postponed", []

    async def _request(self, model: ChatModel, lines: Sequence[EntryLine]) -> FoundLinks | None:
        """Ask the LLM, and return None if it fails. A failure halves the next request, and a success doubles it."""
        try:
            findings = await CONSOLIDATE.run(model, lines)
        except LlmUnavailable:  # A slow model or a small budget may never allow a large request.
            self._max_chars = max(self._max_chars // 2, SMALL_REQUEST_CHARS)
            raise
        except LlmError as error:
            log.warning("entries could not be compared", extra={"error": type(error).__name__, "lines": len(lines)})
            self._max_chars = max(measure_lines(lines) // 2, _MIN_REQUEST_CHARS)
            self._failures_in_a_row += 1
            return None

        self._failures_in_a_row = 0
        self._max_chars = min(self._max_chars * 2, MAX_REQUEST_CHARS)
        return findings

    def _build_events(
        self, covered: Collection[str], findings: FoundLinks, *, only_files: bool = False
    ) -> list[NewEvent]:
        """Build the events of the links, and the one that files the `covered` entries that are still there.

        A pair has one key, so a link that the person has undone does not come back.
        """
        categories = {}
        for id in sorted(self._fold.statements.keys() & covered):
            statement = self._fold.statements[id]
            categories[id] = statement.filed_under or findings.categories.get(id) or statement.category

        events: dict[str, TwinEvent] = {f"link:{link.earlier}:{link.later}": link for link in findings.links}
        events[f"consolidated:{new_transaction()}"] = EntriesConsolidated(categories=categories, only_files=only_files)

        stream = twin_address(self._fold.person)
        now = self._clock.now()
        return [NewEvent(stream=stream, key=key, occurred_at=now, event=event) for key, event in events.items()]
