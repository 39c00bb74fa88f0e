"""Extract statements from a person's chat turns, posts and reasons for choices.

Each is pending until an `ExtractionFinished` event names it. That event and the statements
are appended in one commit, so a crash can repeat the extractor's work but never its result.
What was extracted offline because the LLM was down or over budget is *degraded*, and is read once more.
"""

from collections.abc import Sequence, Set
from functools import partial

from actors.dependencies import Principal, TwinDependencies
from actors.profile.corrections import drop_forgotten_turns
from actors.profile.disclosure import DisclosurePolicy
from actors.profile.fold import ProfileFold, drop_credential_entries
from actors.profile.late_privacy import apply_private_marks, hide_successors
from actors.profile.merging import StatementMerger, list_touched
from actors.profile.post_context import PostContext
from actors.profile.validity import contradicts, find_protected
from parley.errors import Fenced
from parley.events.chat import ChatTurn, MessageSent
from parley.events.project import CONVERSATION
from parley.events.twin import ChoiceMade, ExtractionFinished, PreferenceStated, Retracted, TwinEvent, WordsPosted
from parley.extraction import Author, Extraction, ProfileUpdate, SourceText
from parley.fallback import raise_if_degraded
from parley.identity import derive_id, new_transaction, twin_address
from parley.journal import Draft, Episode, has_event, select
from parley.profile.entries import ProfileEntry, Statement
from parley.profile.withheld import remove_withheld
from parley.records import Fence
from parley.text.credentials import has_credentials
from parley.text.quotation import remove_quotations, split_quotable

_CONTEXT_TURNS = 6
_CONTEXT_CHARS = 600
_EVENTS_PER_READ = 1000
_POSTS_PER_COMMIT = 100
_SEARCHED_TURNS = 50  # The session may have gone on since the pending turn.


class Recorder:
    """Extracts one person's pending events, and reports what each of them changed."""

    def __init__(self, person: Principal, dependencies: TwinDependencies, fold: ProfileFold) -> None:
        self._person, self._fold, self._stream = person, fold, twin_address(person.uid)
        self._journal, self._extractor = dependencies.journal, dependencies.extractor
        self._is_importing, self._list_open_rooms = dependencies.is_importing, dependencies.list_open_rooms
        self._dependencies = dependencies
        self._last_report: Episode | None = None

    async def record(self, event_id: str, fence: Fence, *, states_nothing: bool = False) -> list[Episode]:
        """Extract a pending event, journal the result in the event's transaction, and return the new events.

        Args:
            states_nothing: The LLM that answered this message found no statement in it. A reply to the twin's
                question is extracted all the same: a bare "yes" can state a limit.

        Raises:
            Fenced: Another instance of the twin has taken over, or an erasure is under way.
        """
        pending = await self._journal.find_by_id(event_id)
        if pending and has_event(pending, WordsPosted):
            return await self._record_posts(pending, fence)
        if pending is None or not isinstance(pending.event, MessageSent | ChoiceMade):
            return []
        source = await self._build_source(pending, pending.event)
        known = drop_credential_entries(self._fold.profile).current
        extraction = await self._extract([source.replace(states_nothing=states_nothing and not source.question)], known)
        if any(found.statement.is_one_off for found in extraction.statements):
            extraction = _tie_to_rooms(extraction, await self._find_rooms(pending.event))
        drafts = _build_drafts(pending, extraction, known)
        written = await self._journal.append(drafts, pending.transaction_id, fence=fence)
        self._last_report = written[-1]
        return written

    async def _record_posts(self, first: Episode[WordsPosted], fence: Fence) -> list[Episode]:
        posts, extraction = await self._extract_posts(first, self._fold.unextracted)
        if any(found.statement.is_one_off for found in extraction.statements):
            extraction = _tie_to_rooms(extraction, await self._find_rooms(first.event))
        drafts, known = list[Draft](), self._fold.profile.current
        for number, post in enumerate(posts):
            drafts += _build_drafts(post, _select_source(extraction, number), known)
        return await self._journal.append(drafts, first.transaction_id, fence=fence)

    async def _extract_posts(
        self, first: Episode[WordsPosted], waiting: Sequence[str], silenced: Set[str] = frozenset()
    ) -> tuple[list[Episode[WordsPosted]], Extraction]:
        """Extract a post together with the `waiting` ones after it, without their `silenced` sentences.

        Others write its context and may read the result, so the extractor gets only the entries that they may know.
        """
        project, context = first.event.project, PostContext(self._dependencies)
        following = await self._journal.read(self._stream, after=first.version - 1, limit=_POSTS_PER_COMMIT)
        posts = [each for each in select(following, WordsPosted) if each.event.project == project]
        posts = [each for each in posts if str(each.id) in waiting]
        sources = [_silence(await context.build_source(post), silenced) for post in posts]
        disclosed = DisclosurePolicy(self._fold, project or "").list_attributable()
        known = [each for each in disclosed if self._fold.state.posts.get(each.id) not in waiting]
        return posts, await self._extract(sources, known)

    async def reread(self, event_id: str) -> list[tuple[Episode, Extraction]]:
        """Extract a degraded event again, a post together with those after it, and return each with its result.

        Raises:
            LlmUnavailable: The LLM is still down or over budget.
            Fenced: The event was erased.
        """
        first = await self._journal.find_by_id(event_id)
        if first and has_event(first, WordsPosted):
            sources, extraction = await self._extract_posts(first, self._fold.state.degraded, self._fold.silenced)
        elif first and isinstance(first.event, MessageSent | ChoiceMade):
            others = self._fold.build_profile_without([each.id for each in (await self.report(event_id)).entries])
            text = _silence(await self._build_source(first, first.event), self._fold.silenced)
            sources, extraction = [first], await self._extract([text], drop_credential_entries(others).current)
        else:
            raise Fenced(f"an event of {self._stream} was erased")
        raise_if_degraded(extraction.fallback)
        return [(source, _select_source(extraction, number)) for number, source in enumerate(sources)]

    async def merge_rereading(self, source: Episode, extraction: Extraction, fence: Fence) -> None:
        """Journal a result of `reread` in place of the offline one, except for what the person has decided since.

        One-off wishes stay as they are, because their occasion may have passed. Raises Fenced.
        """
        fold, source_id, now = self._fold, str(source.id), self._dependencies.clock.now()
        if source_id not in fold.state.degraded:  # It was forgotten meanwhile.
            return
        added, retracted = list[Statement](), list[str]()
        if extraction.fallback is None:
            merger = StatementMerger(fold, await self._load_touched_entries(source.version))
            report = await self.report(source_id)
            entries = [each for each in report.entries if remove_withheld(each.quote, fold.silenced) == each.quote]
            old = {each.id: fold.statements[each.id] for each in entries if not each.is_one_off}
            old |= {each.id: fold.statements[each.id] for each in report.unread}
            found = [apply_private_marks(each.statement, fold) for each in extraction.statements]
            added, retracted = merger.merge(old, [each for each in found if not each.is_one_off])
        added = [_inherit_privacy(each, fold.profile.entries) for each in added]
        events: list[TwinEvent] = [
            ExtractionFinished(source=source_id, statements=len(added), fallback=extraction.fallback),
            *(_build_statement(source, each) for each in added),
        ]
        if retracted:
            events.append(Retracted(ids=tuple(retracted)))
        drafts = [
            Draft(stream=self._stream, key=f"reread:{source_id}:{number}", occurred_at=source.occurred_at, event=event)
            for number, event in enumerate(events)
        ]
        await self._journal.append([*drafts, *hide_successors(added, fold, now)], source.transaction_id, fence=fence)

    async def _load_touched_entries(self, version: int) -> list[Episode]:
        """Load the events of the entries that were stated, corrected or removed after a journal version."""
        later: dict[str, Episode] = {}
        while page := await self._journal.read(self._stream, after=version, limit=_EVENTS_PER_READ):
            later |= {str(each.id): each for each in page}
            version = page[-1].version
        touched = [later.get(id) or await self._journal.find_by_id(id) for id in list_touched(later.values())]
        return [each for each in touched if each]

    async def _extract(self, sources: Sequence[SourceText], known: Sequence[ProfileEntry]) -> Extraction:
        person = self._person
        author = Author(uid=person.uid, name=person.name, aliases=person.aliases, timezone=person.timezone)
        return await self._extractor.extract(sources, author, known)

    async def retract_unposted(self, fence: Fence) -> list[Episode]:
        """Tell the projections which entries have gone with their posts, and return that event. Raises Fenced."""
        transaction, now = new_transaction(), self._dependencies.clock.now()
        event = Retracted(ids=tuple(sorted(self._fold.state.unposted)))
        draft = Draft(stream=self._stream, key=f"unposted:{transaction}", occurred_at=now, event=event)
        return await self._journal.append([draft], transaction, fence=fence)

    async def report(self, event_id: str) -> ProfileUpdate:
        """Return what was recorded from an event. The result is empty if the event was never extracted."""
        key, last = _make_report_key(event_id), self._last_report
        stored = last if last and last.key == key else await self._journal.find(self._stream, key)
        if stored is None or not isinstance(stored.event, ExtractionFinished):
            return ProfileUpdate()
        report, profile = stored.event, self._fold.profile
        keys = (_make_statement_key(event_id, number) for number in range(report.statements))
        ids = [str(derive_id("episode", self._stream, key)) for key in keys]
        by_id = {entry.id: entry for entry in profile.entries}
        entries = tuple(by_id.pop(id) for id in ids if id in by_id)
        return ProfileUpdate(
            entries=entries,
            ended=tuple(old for old in by_id.values() if any(_was_ended_by(old, new) for new in entries)),
            protected=tuple(dict.fromkeys(old for new in entries for old in find_protected(new, profile))),
            unread=tuple(each for each in profile.unread if each.id in ids),
            rejected=report.rejected,
            fallback=report.fallback,
            cost=report.cost,
        )

    async def _find_rooms(self, event: MessageSent | ChoiceMade | WordsPosted) -> tuple[str, ...] | None:
        """Return the rooms that "this time" may mean. None for a choice, which is already made."""
        if isinstance(event, ChoiceMade):
            return None
        rooms = await self._list_open_rooms(self._person.uid)
        return tuple(sorted(room for room, project in rooms.items() if event.project in (None, project)))

    async def _build_source(self, pending: Episode, event: MessageSent | ChoiceMade) -> SourceText:
        if isinstance(event, ChoiceMade):
            choice = event.decision.replace(why="").description
            return SourceText(
                text=event.own_words, written_at=event.decision.at, context=f"{self._person.name}: {choice}"
            )
        turns = await self._find_earlier_turns(event.session_id, pending.version)
        names = {"person": self._person.name, "twin": "Twin", "guest": "Guest"}
        lines = (f"{names[turn.event.role]}: {' '.join(turn.event.content.split())}" for turn in turns)
        return SourceText(
            text=event.content,
            written_at=pending.occurred_at,
            question=_find_open_question(turns),
            context="\n".join(line[:_CONTEXT_CHARS] for line in lines if not has_credentials(line)),
            to_twin=True,
            ahead_of_history=self._fold.state.has_deferred_items and await self._is_importing(self._person.uid),
        )

    async def _find_earlier_turns(self, session_id: str, version: int) -> list[Episode[ChatTurn]]:
        read = partial(self._journal.read_turns, self._person.uid, session_id)
        turns = await read(_CONTEXT_TURNS + 1)
        if self._fold.forgotten or self._fold.silenced or any(turn.version > version for turn in turns):
            turns = await read(_SEARCHED_TURNS)
        kept = drop_forgotten_turns(turns, self._fold.forgotten, self._fold.silenced)
        return [turn for turn in kept if turn.version < version][-_CONTEXT_TURNS:]


def _find_open_question(turns: Sequence[Episode[ChatTurn]]) -> str:
    """Return the twin's last question in the last turn, or an empty string. What it recorded may follow that."""
    if not turns or turns[-1].event.role != "twin":
        return ""
    sentences = [each.strip() for each in split_quotable(remove_quotations(turns[-1].event.content))]
    return next((each for each in reversed(sentences) if each.endswith("?")), "")


def _silence(source: SourceText, silenced: Set[str]) -> SourceText:
    return source.replace(text=remove_withheld(source.text, silenced)) if silenced else source


def _select_source(extraction: Extraction, number: int) -> Extraction:
    """Return one text's part of the result. The cost and the rejections are reported with the first."""
    report = extraction if number == 0 else Extraction(fallback=extraction.fallback)
    return report.replace(statements=[found for found in extraction.statements if found.source == number])


def _tie_to_rooms(extraction: Extraction, rooms: tuple[str, ...] | None) -> Extraction:
    """Tie the one-off statements to these rooms, or drop them if that is None."""
    kept = []
    for found in extraction.statements:
        if not found.statement.is_one_off:
            kept.append(found)
        elif rooms is not None:
            kept.append(found.replace(statement=found.statement.replace(only_for=rooms)))
    return extraction.replace(statements=kept)


def _build_drafts(source: Episode, extraction: Extraction, known: Sequence[ProfileEntry]) -> list[Draft]:
    source_id, events = str(source.id), dict[str, TwinEvent]()
    for number, found in enumerate(extraction.statements):
        statement = _inherit_privacy(found.statement, known)
        events[_make_statement_key(source_id, number)] = _build_statement(source, statement)
    events[_make_report_key(source_id)] = ExtractionFinished(
        source=source_id,
        statements=len(extraction.statements),
        rejected=extraction.rejected,
        fallback=extraction.fallback,
        cost=extraction.cost,
    )
    return [
        Draft(stream=source.stream, key=key, occurred_at=source.occurred_at, event=event)
        for key, event in events.items()
    ]


def _build_statement(source: Episode, statement: Statement) -> PreferenceStated:
    match source.event:
        case ChoiceMade():
            return PreferenceStated(statement=statement, choice=str(source.id))
        case WordsPosted(project=project):
            return PreferenceStated(
                statement=statement.replace(source_file=CONVERSATION), project=project, post=str(source.id)
            )
        case _:  # A message can be forgotten in part, so its statements do not cite it.
            return PreferenceStated(statement=statement)


def _inherit_privacy(statement: Statement, known: Sequence[ProfileEntry]) -> Statement:
    """An amendment such as "Sorry, I meant clams" is as private as the entry that it replaces."""
    return statement.inherit_privacy(entry for entry in known if entry.value.key in statement.supersedes)


def _was_ended_by(old: ProfileEntry, new: ProfileEntry) -> bool:
    return old.superseded_at in (new.stated_at, new.valid_from) and not old.is_ending and contradicts(new, old)


def _make_report_key(event_id: str) -> str:
    return f"extraction:{event_id}"


def _make_statement_key(event_id: str, number: int) -> str:
    return f"preference:{event_id}:{number}"
