"""Extract statements from a person's chat turns, onboarding answers and reasons for choices.

An event whose payload has `extract` is pending until an `extraction` event names it. That event and the statements
are appended in one commit, so a crash can repeat the extractor's work but never its result.
"""

from collections.abc import Sequence
from functools import partial

from pydantic import Field

from actors.dependencies import Principal, TwinDependencies
from actors.profile.corrections import drop_forgotten_turns
from actors.profile.fold import ProfileFold, drop_credential_entries
from actors.profile.validity import contradicts, find_protected
from parley.cost import Cost
from parley.extraction import Author, Extraction, ProfileUpdate, SourceText
from parley.fallback import Fallback
from parley.identity import derive_id, twin_address
from parley.journal import Draft, Episode, EpisodeKind
from parley.profile.decisions import Decision
from parley.profile.entries import ProfileEntry, Statement
from parley.records import Fence, Value
from parley.text.credentials import has_credentials
from parley.text.quotation import split_quotable

_CONTEXT_TURNS = 6
_CONTEXT_CHARS = 600
_SEARCHED_TURNS = 50  # The session may have gone on since the pending turn.


class ExtractionReport(Value):
    """The payload of an `extraction` event, for the event `evidence[0]`.

    It counts the `statements` instead of citing them. Otherwise erasing one would erase the report, and the message
    would be extracted again.
    """

    evidence: tuple[str]
    statements: int = Field(ge=0, le=10_000)
    rejected: dict[str, int] = Field(default_factory=dict)
    fallback: Fallback | None = None
    cost: Cost = Cost()


class Recorder:
    """Extracts one person's pending events, and reports what each of them changed."""

    def __init__(self, person: Principal, dependencies: TwinDependencies, fold: ProfileFold) -> None:
        self._person, self._fold, self._stream = person, fold, twin_address(person.uid)
        self._journal, self._extractor = dependencies.journal, dependencies.extractor
        self._is_importing = dependencies.is_importing
        self._last_report: Episode | None = None

    async def record(self, event_id: str, fence: Fence) -> list[Episode]:
        """Extract a pending event, journal the result in the event's transaction, and return the new events.

        Raises:
            Fenced: Another instance of the twin has taken over, or an erasure is under way.
        """
        event = await self._journal.find_by_id(event_id)
        if event is None or event.kind is EpisodeKind.ERASED:
            return []
        person, known = self._person, drop_credential_entries(self._fold.profile).current
        author = Author(uid=person.uid, name=person.name, aliases=person.aliases, timezone=person.timezone)
        extraction = await self._extractor.extract([await self._build_source(event)], author, known)
        drafts = _build_drafts(event, extraction, known)
        written = await self._journal.append(drafts, event.transaction_id, fence=fence)
        self._last_report = written[-1]
        return written

    async def report(self, event_id: str) -> ProfileUpdate:
        """Return what was recorded from an event. The result is empty if the event was never extracted."""
        key, last = _make_report_key(event_id), self._last_report
        event = last if last and last.key == key else await self._journal.find(self._stream, key)
        if event is None or event.kind is not EpisodeKind.EXTRACTION:
            return ProfileUpdate()
        report, profile = ExtractionReport.model_validate(event.payload), self._fold.profile
        keys = (_make_statement_key(event_id, number) for number in range(report.statements))
        by_id = {entry.id: entry for entry in profile.entries}
        entries = tuple(filter(None, (by_id.pop(str(derive_id("episode", self._stream, key)), None) for key in keys)))
        return ProfileUpdate(
            entries=entries,
            ended=tuple(old for old in by_id.values() if any(_was_ended_by(old, new) for new in entries)),
            protected=tuple(dict.fromkeys(old for new in entries for old in find_protected(new, profile))),
            rejected=report.rejected,
            fallback=report.fallback,
            cost=report.cost,
        )

    async def _build_source(self, event: Episode) -> SourceText:
        if event.kind is EpisodeKind.CHOICE:
            decision = Decision.model_validate(event.payload)
            choice = decision.model_copy(update={"why": ""}).description
            return SourceText(text=decision.extract, written_at=decision.at, context=f"{self._person.name}: {choice}")
        turns = await self._find_earlier_turns(event)
        names = {"person": self._person.name, "twin": "Twin", "guest": "Guest"}
        lines = (f"{names[turn.payload['role']]}: {' '.join(turn.payload['content'].split())}" for turn in turns)
        return SourceText(
            text=event.payload["content"],
            written_at=event.occurred_at,
            question=event.payload.get("question") or _find_open_question(turns),
            context="\n".join(line[:_CONTEXT_CHARS] for line in lines if not has_credentials(line)),
            to_twin=True,
            ahead_of_history=self._fold.state.has_deferred_items and await self._is_importing(self._person.uid),
        )

    async def _find_earlier_turns(self, message: Episode) -> list[Episode]:
        read = partial(self._journal.read_turns, self._person.uid, message.payload["session_id"])
        turns = await read(_CONTEXT_TURNS + 1)
        if self._fold.forgotten or self._fold.silenced or any(turn.version > message.version for turn in turns):
            turns = await read(_SEARCHED_TURNS)
        kept = drop_forgotten_turns(turns, self._fold.forgotten, self._fold.silenced)
        return [turn for turn in kept if turn.version < message.version][-_CONTEXT_TURNS:]


def _find_open_question(turns: Sequence[Episode]) -> str:
    """Return the question with which the twin ended the last turn, or an empty string."""
    if turns and turns[-1].payload["role"] == "twin" and (text := turns[-1].payload["content"].strip()).endswith("?"):
        return list(split_quotable(text))[-1].strip()
    return ""


def _build_drafts(event: Episode, extraction: Extraction, known: Sequence[ProfileEntry]) -> list[Draft]:
    event_id = str(event.id)
    statements = [_inherit_privacy(found.statement, known) for found in extraction.statements]
    # A reason is erased with its choice. A message can be forgotten in part, so its statements do not cite it.
    citation = {"evidence": [event_id]} if event.kind is EpisodeKind.CHOICE else {}
    report = ExtractionReport(
        evidence=(event_id,),
        statements=len(statements),
        rejected=extraction.rejected,
        fallback=extraction.fallback,
        cost=extraction.cost,
    )
    contents = [
        (EpisodeKind.PREFERENCE, _make_statement_key(event_id, number), statement.model_dump(mode="json") | citation)
        for number, statement in enumerate(statements)
    ]
    contents.append((EpisodeKind.EXTRACTION, _make_report_key(event_id), report.model_dump(mode="json")))
    return [
        Draft(stream=event.stream, kind=kind, key=key, occurred_at=event.occurred_at, payload=payload)
        for kind, key, payload in contents
    ]


def _inherit_privacy(statement: Statement, known: Sequence[ProfileEntry]) -> Statement:
    """An amendment such as "Sorry, I meant clams" is as private as the entry that it replaces."""
    replaced = [entry for entry in known if entry.private and entry.value.key in statement.supersedes]
    if not replaced:
        return statement
    confided = statement.confided or any(entry.confided for entry in replaced)
    topic = statement.private_about or replaced[0].private_about
    return statement.model_copy(update={"private": True, "confided": confided, "private_about": topic})


def _was_ended_by(old: ProfileEntry, new: ProfileEntry) -> bool:
    return old.superseded_at in (new.stated_at, new.valid_from) and not old.is_ending and contradicts(new, old)


def _make_report_key(event_id: str) -> str:
    return f"extraction:{event_id}"


def _make_statement_key(event_id: str, number: int) -> str:
    return f"preference:{event_id}:{number}"
