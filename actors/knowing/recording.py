"""Extract statements from a person's chat turns, posts and reasons for choices.

Each is pending until an `ExtractionFinished` event names it. That event and the statements
are appended in one commit, so a crash can repeat the extractor's work but never its result.
"""

from collections.abc import Collection, Sequence
from copy import replace

from actors.hosting.dependencies import Principal, TwinDependencies
from actors.knowing.profile.budget import select_entries
from actors.knowing.profile.chat_context import ChatContext
from actors.knowing.profile.corrections import drop_forgotten_turns
from actors.knowing.profile.disclosure import DisclosurePolicy
from actors.knowing.profile.fold import ProfileFold
from actors.knowing.profile.post_context import PostContext
from actors.knowing.profile.unread import build_unread_event
from actors.knowing.selection import EntrySelector, join_searches
from parley.cost import Cost, collect_costs
from parley.errors import Fenced
from parley.events.chat import ChatTurn, MessageSent
from parley.events.twin import ChoiceMade, ExtractionFinished, PreferenceStated, Retracted, TwinEvent, WordsPosted
from parley.identity import derive_event_id, new_transaction, twin_address
from parley.journal import NewEvent, StoredEvent, select, select_events
from parley.profile.entries import ProfileEntry, Statement
from parley.profile.extraction import Author, Extraction, ProfileUpdate, SourceText
from parley.profile.money import PriceLimit
from parley.profile.plain_views import widen_plain_view
from parley.profile.sources import COMMENT, CONVERSATION
from parley.profile.withheld import remove_withheld
from parley.profile.work import Capacity
from parley.records import Fence
from parley.text.quotation import split_quotable

_CONTEXT_TURNS = 6
_POSTS_PER_COMMIT = 100
_SEARCHED_TURNS = 50  # The session may have gone on since the pending turn.
_SET_ASIDE = ":set-aside"  # in keys, which leaves the usual ones to a redrive

type _Message = StoredEvent[MessageSent | ChoiceMade | WordsPosted]


class Recorder:
    """Extracts one person's pending events, and reports what each of them changed."""

    def __init__(
        self, person: Principal, dependencies: TwinDependencies, fold: ProfileFold, selector: EntrySelector
    ) -> None:
        self._person = person
        self._fold = fold
        self._selector = selector
        self._stream = twin_address(person.uid)
        self._journal = dependencies.journal
        self._extractor = dependencies.extractor
        self._dependencies = dependencies
        self._last_report: StoredEvent | None = None
        self._standalone: str | None = None

    def note_standalone(self, event_id: str) -> None:
        """Note that the chat message to be recorded next makes sense without the twin's answers. See `ChatContext`."""
        self._standalone = event_id

    def list_unread(self, event_ids: Sequence[str]) -> list[str]:
        """Return those of these event IDs whose text still awaits extraction, or was set aside as unreadable."""
        unread = {*self._fold.state.unextracted, *self._fold.state.failed_messages}
        return [id for id in event_ids if id in unread]

    async def record(
        self, event_ids: Sequence[str], fence: Fence, *, states_nothing: bool = False, may_set_aside: bool = False
    ) -> list[StoredEvent]:
        """Extract the first of these unread events, a post together with the others of its project.

        Args:
            states_nothing: The LLM that answered this message found no statement in it. A reply to the twin's
                question is extracted all the same: a bare "yes" can state a limit.
            may_set_aside: A message with a sentence on which the LLM fails is set aside, and the rest is recorded.

        Returns:
            The new events, which are journaled in the first one's transaction.

        Raises:
            LlmError: Nothing was recorded.
            Fenced: Another instance of the twin has taken over, or an erasure is under way.
        """
        first = await self._load(event_ids[0])
        pending = [first]
        known = self._fold.profile.current
        projects = await self._dependencies.people.list_person_projects(self._person.uid)
        teammates = await self._dependencies.people.list_teammates(self._person.uid)

        if isinstance(first.event, WordsPosted):
            pending = await self._list_posts(first, event_ids)
            project_id = first.event.project
            known = self._select_known_to_post(known, first.event)
            projects = [project for project in projects if project.id == project_id]
            # Their other projects are not shown, so those must not tell two members of one name apart.
            teammates = [replace(other, projects=()) for other in teammates if project_id in other.projects]

        titles = [(project.id, project.title) for project in projects]
        author = replace(self._author, projects=titles, teammates=teammates)
        sources = await self._build_sources(pending)
        sources = [replace(text, may_be_set_aside=may_set_aside) for text in sources]
        costs: list[Cost] = []
        with collect_costs(costs):  # They are journaled with the result, and kept from the caller's total.
            extraction = await self._extract(first, sources, author, known, states_nothing=states_nothing)

        events: list[NewEvent] = []
        is_chat = isinstance(first.event, MessageSent)  # The chat may yet handle it as a request.
        if extraction.unread and not (is_chat or self._fold.state.unread.covers_messages):
            events.append(build_unread_event(first))
        for number, source in enumerate(pending):
            report = ExtractionFinished(source=str(source.id), statements=0, unread=extraction.unread.get(number, ()))
            if number == 0:
                report = replace(report, cautions=sorted(extraction.cautions), cost=sum(costs, Cost()))
            report = replace(report, is_set_aside=number in extraction.failed)
            events += self._build_outcome(source, _select_statements(extraction, number), report)

        written = await self._journal.append(events, first.transaction_id, fence=fence)
        self._last_report = written[-1]
        return written

    async def _extract(
        self,
        first: _Message,
        sources: Sequence[SourceText],
        author: Author,
        known: Sequence[ProfileEntry],
        *,
        states_nothing: bool,
    ) -> Extraction:
        """Extract the texts of `first` and its followers, beside the `known` entries that they may correct."""
        searches = join_searches([sentence for source in sources for sentence in split_quotable(source.text)])
        if not isinstance(first.event, MessageSent):
            searches += join_searches([source.question for source in sources if source.question])
            return await self._extractor.extract(
                sources, author, select_entries(known, await self._selector.rank(searches))
            )

        turns = await self._find_earlier_turns(first.event.session_id, first.version)
        context = ChatContext(author, turns, self._fold.state.forgotten_sentences)
        is_quotation = not first.event.own_words.strip()  # such as a forwarded message
        if is_quotation or (states_nothing and not context.follows_question(sources[0])):
            return Extraction()

        searches += [turn.content for turn in turns[-2:]]  # "That has changed" names no subject.
        known = select_entries(known, await self._selector.rank(searches))
        stands_alone = str(first.id) == self._standalone
        return await context.extract(
            self._extractor, sources[0], known, stands_alone=stands_alone, in_confidence=first.event.in_confidence
        )

    async def set_aside(self, event_ids: Sequence[str], fence: Fence) -> None:
        """Put those of these events that are pending on the person's list of unread text. Raises Fenced."""
        pending = [await self._load(id) for id in event_ids if id in self._fold.state.unextracted]
        for source in pending:
            report = ExtractionFinished(source=str(source.id), statements=0, is_set_aside=True)
            await self._journal.append(self._build_events(source, (), report), source.transaction_id, fence=fence)

    @property
    def _author(self) -> Author:
        """The person as the extractor sees them: ID, names and time zone."""
        person = self._person
        return Author(uid=person.uid, name=person.name, aliases=person.aliases, timezone=person.timezone)

    def _select_known_to_post(self, entries: Sequence[ProfileEntry], post: WordsPosted) -> list[ProfileEntry]:
        """Keep the non-private entries that come from posts to its project, or that the twin may say there unasked.

        Others write a post's context and may read the result, so a post is extracted with only these.
        Words that are never spoken from may also correct earlier ones of their kind, and what the mediator has of them.
        A confidence may correct any limit of price or capacity that the mediator has: a figure gives away no cause.
        """
        policy = DisclosurePolicy.build(self._fold, post.project or "", default_mode=self._dependencies.default_mode)
        ids = {entry.id for entry in policy.list_sayable() if not entry.private}
        if post.about is not None:
            heard = policy.list_entries("mediator")
            ids.update(entry.id for entry in heard if isinstance(entry.value, PriceLimit | Capacity))
        for entry in entries:
            is_own = entry.source_file in (CONVERSATION, post.source_file)
            is_known = not entry.private or (post.about is not None and entry.audience == "mediator")
            if is_own and is_known and self._fold.state.projects.get(entry.id) == policy.project:
                ids.add(entry.id)
        return [entry for entry in entries if entry.id in ids and entry.scope.project in (None, post.project)]

    async def _load(self, event_id: str) -> _Message:
        """Load a message, choice or post by its journal ID. Raises Fenced if it was erased."""
        unanswered = {str(message.id): message for message in self._fold.state.unanswered.values()}
        stored = unanswered.get(event_id) or await self._journal.find_by_id(event_id)
        if stored is None:
            raise Fenced(f"an event of {self._stream} was erased")
        return select([stored], MessageSent, ChoiceMade, WordsPosted)[0]

    async def _list_posts(self, first: _Message, ids: Collection[str]) -> list[_Message]:
        """List the posts to extract together: `first`, and those with these IDs that follow it in the same place."""
        following = await self._journal.read(self._stream, after=first.version - 1, limit=_POSTS_PER_COMMIT)
        posts = [post for post in select(following, WordsPosted) if str(post.id) in ids]
        place = (posts[0].event.project, posts[0].event.room)
        return [post for post in posts if (post.event.project, post.event.room) == place]

    async def _build_sources(self, pending: Sequence[_Message]) -> list[SourceText]:
        """Build the extractor's input for each message, without the sentences forgotten while it was waiting."""
        context = PostContext(self._dependencies)
        sources: list[SourceText] = []
        for message in pending:
            if isinstance(message.event, WordsPosted):
                source = await context.build_source(message.narrow(WordsPosted))
            else:
                source = await self._build_source(message, message.event)
            if self._fold.state.forgotten_version > message.version:
                source = replace(source, text=remove_withheld(source.text, self._fold.state.forgotten_sentences))
            sources.append(source)
        return sources

    def _build_outcome(
        self, source: StoredEvent, statements: Sequence[Statement], report: ExtractionFinished
    ) -> list[NewEvent]:
        """Build the events that finish a message, or set it aside. Setting it aside again changes nothing."""
        if not report.is_set_aside:
            return [*self._retract_set_aside(source, statements), *self._build_events(source, statements, report)]

        is_new = report.source not in self._fold.state.failed_messages
        return self._build_events(source, statements if is_new else (), report)

    def _build_events(
        self, source: StoredEvent, statements: Sequence[Statement], report: ExtractionFinished
    ) -> list[NewEvent]:
        """Build the events of one message's extraction: one for each statement, and then the report."""
        name = report.source + (_SET_ASIDE if report.is_set_aside else "")
        events: dict[str, TwinEvent] = {}
        for number, statement in enumerate(statements):
            marked = _inherit_privacy(widen_plain_view(statement), self._fold.profile.current)
            events[_make_statement_key(name, number)] = _build_statement(source, marked)
        events[_make_report_key(name)] = replace(report, statements=len(statements))
        return [
            NewEvent(stream=source.stream, key=key, occurred_at=source.occurred_at, event=event)
            for key, event in events.items()
        ]

    def _retract_set_aside(self, source: StoredEvent, statements: Sequence[Statement]) -> list[NewEvent]:
        """Build the event, if any is needed, that retracts what a message gave when it was set aside.

        That is the entries that its new `statements` repeat, unless they were corrected.
        """
        earlier = self._fold.state.failed_messages.get(str(source.id))
        ids = self._list_statement_ids(f"{source.id}{_SET_ASIDE}", earlier.statements) if earlier else []
        repeated = {statement.key for statement in statements}
        outdated = []
        for id in ids:
            old = self._fold.statements.get(id)
            if old and old.key in repeated and id not in self._fold.state.corrected:
                outdated.append(id)
        if not outdated:
            return []

        event = Retracted(ids=tuple(outdated))
        return [NewEvent(stream=self._stream, key=f"redriven:{source.id}", occurred_at=source.occurred_at, event=event)]

    def _list_statement_ids(self, name: str, count: int) -> list[str]:
        """Derive the journal IDs of a message's `count` statements. `name` is its ID, with a suffix if set aside."""
        return [str(derive_event_id(self._stream, _make_statement_key(name, number))) for number in range(count)]

    async def retract_orphaned(self, fence: Fence) -> list[StoredEvent]:
        """Journal a retraction of the entries whose posts were withdrawn, and return it. Raises Fenced.

        The projections then drop those entries too.
        """
        transaction = new_transaction()
        now = self._dependencies.clock.now()
        event = Retracted(ids=tuple(sorted(self._fold.state.orphaned_entries)))
        new = NewEvent(stream=self._stream, key=f"unposted:{transaction}", occurred_at=now, event=event)
        return await self._journal.append([new], transaction, fence=fence)

    async def report(self, event_id: str) -> ProfileUpdate:
        """Return what the extraction of a message, post or choice changed in the profile, and what it cost.

        If it has not been extracted, the result says only whether it is still waiting.
        """
        name = event_id + (_SET_ASIDE if event_id in self._fold.state.failed_messages else "")
        key = _make_report_key(name)
        last = self._last_report
        stored = last if last and last.key == key else await self._journal.find(self._stream, key)
        if stored is None or not isinstance(stored.event, ExtractionFinished):
            return ProfileUpdate(is_waiting=bool(self.list_unread([event_id])))

        report = stored.event
        by_id = self._fold.profile.by_id
        ids = self._list_statement_ids(name, report.statements)
        entries = tuple(by_id[id] for id in dict.fromkeys(ids) if id in by_id)
        others = [entry for entry in by_id.values() if entry.id not in ids] if entries else []
        return ProfileUpdate(
            entries=entries,
            ended=tuple(old for old in others if any(_was_ended_by(old, new) for new in entries)),
            protected=tuple(old for old in others if any(_resists(old, new) for new in entries)),
            unread=report.unread or (),
            has_dropped=report.is_set_aside,
            cautions=frozenset(report.cautions),
            cost=report.cost,
        )

    async def _build_source(self, pending: StoredEvent, event: MessageSent | ChoiceMade) -> SourceText:
        """Build the extractor's input for a choice's reason, or for a chat message."""
        if isinstance(event, ChoiceMade):
            choice = replace(event.decision, why="").description
            return SourceText(
                text=event.own_words, written_at=event.decision.at, context=f"{self._person.name}: {choice}"
            )

        return SourceText(
            text=event.content,
            project=event.project,
            kind="a private chat with their twin, which speaks for them in groups",
            written_at=pending.occurred_at,
            is_description=True,
            to_twin=True,
            ahead_of_history=await self._dependencies.is_importing(self._person.uid),
        )

    async def _find_earlier_turns(self, session_id: str, version: int) -> list[ChatTurn]:
        """Return the person's last six turns with their twin before a journal version, without what was forgotten."""
        turns = await self._journal.read_turns(self._person.uid, session_id, _SEARCHED_TURNS)
        own = {message.message_id for message in select_events(turns, MessageSent) if message.role == "person"}
        kept = drop_forgotten_turns(turns, self._fold.state.forgotten, self._fold.state.forgotten_sentences)
        earlier = [turn.event for turn in kept if turn.version < version and turn.event.message_id in own]
        return earlier[-_CONTEXT_TURNS:]


def _select_statements(extraction: Extraction, number: int) -> list[Statement]:
    """Return the statements that were extracted from the source with this index."""
    return [found.statement for found in extraction.statements if found.source == number]


def _build_statement(source: StoredEvent, statement: Statement) -> PreferenceStated:
    """Build the event of an extracted statement, tied to the choice or post that it came from."""
    match source.event:
        case ChoiceMade():  # A vote is sealed, and its reason was read beside options that others wrote.
            return PreferenceStated(statement=statement.keep_back(), choice=str(source.id))
        case WordsPosted() as words:
            posted = replace(_limit_to_readers(statement, words), source_file=words.source_file)
            return PreferenceStated(statement=posted, project=words.project, post=str(source.id))
        case MessageSent(in_confidence=True) if not statement.awaits_leave:
            return PreferenceStated(statement=statement.keep_back())
        case _:  # A message can be forgotten in part, so its statements do not cite it.
            return PreferenceStated(statement=statement)


def _limit_to_readers(statement: Statement, words: WordsPosted) -> Statement:
    """Return a statement that goes no further than the words that state it."""
    if words.about is None:
        return statement.keep_back() if words.source_file == COMMENT else statement

    # The mediator has read the words, so it may have the wording for the group too, with its reasons.
    confided = replace(statement, audience="mediator") if statement.audience == "group" else statement
    return confided.limit_to(replace(confided.scope, project=words.project))


def _inherit_privacy(statement: Statement, known: Sequence[ProfileEntry]) -> Statement:
    """Return a statement with the privacy of the known entries that it supersedes.

    An amendment such as "Sorry, I meant clams" is as private as the entry that it replaces.
    """
    replaced = [entry for entry in known if entry.private and entry.key in statement.supersedes]
    for entry in replaced:
        statement = statement.restrict("mediator" if statement.value.is_hard else entry.audience)
    return statement.inherit_privacy(replaced)


def _was_ended_by(old: ProfileEntry, new: ProfileEntry) -> bool:
    """Return whether the new entry is the one that ended the old."""
    return old.is_linked("ended", new.id) and not old.is_ending


def _resists(old: ProfileEntry, new: ProfileEntry) -> bool:
    """Return whether a hard limit holds as it was, although the new entry would end or relax it."""
    if old.superseded_at or not old.value.is_hard:
        return False
    for link in old.links:
        if link.other == new.id:
            return link.waits
    is_about_it = old.key in (new.key, new.value.key, *new.supersedes) and old.value != new.value
    return is_about_it and (new.is_temporary or new.softens(old))  # "Tonight I can eat peanuts" makes no link.


def _make_report_key(event_id: str) -> str:
    """Return the journal key of the `ExtractionFinished` event for a message, post or choice."""
    return f"extraction:{event_id}"


def _make_statement_key(event_id: str, number: int) -> str:
    """Return the journal key of the statement with this index among those extracted from an event."""
    return f"preference:{event_id}:{number}"
