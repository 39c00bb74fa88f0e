"""Parley as a library: make a `Twin` for each person, and let them `decide`. See docs/how-to/use-the-library.md.

The product's twin and room run in this process, on stores in memory, with the LLM and the clock of the settings.
Calls block. The work runs on an event loop in a thread of its own, so it does not matter if the caller has one too.
"""

import asyncio
import inspect
import re
import threading
import warnings
from collections.abc import Coroutine, Generator, Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from statistics import mode
from textwrap import indent
from typing import Any, cast, override

from pydantic import ValidationError

from actors.chat.offline.generator import ABILITIES, ONLY_SEARCHED
from ingestion.events.authorship import DocumentAuthorship
from ingestion.folders import list_files
from memory.encoders.caching import CachingEmbedder
from memory.encoders.embedding import make_embedder
from negotiation.audit import AuditedParticipant
from negotiation.config import LLM_DEADLINE_S, RoomEnvironment, RoomRequest, build_room_config, make_parse_request
from negotiation.journal import RoomJournal
from negotiation.mediator_llm import build_mediator
from negotiation.names import quote_unsafe_name
from negotiation.parsing.job import build_parser
from negotiation.record import build_record, format_markdown
from negotiation.room import Room
from negotiation.rules.registry import load_rule
from negotiation.state import RoomHistory
from negotiation.visibility import Reader, Visibility
from parley.cost import Cost
from parley.errors import LlmError, RequestError
from parley.identity import UID_PATTERN, derive_id, new_transaction
from parley.issues.request import IssueRequest, OptionRequest
from parley.llm.cached import CachedModel
from parley.llm.metered import Ledger
from parley.llm.model import ProviderModel
from parley.people import Person
from parley.ports import ChatModel, Embedder
from parley.profile.entries import Profile
from parley.profile.extraction import Author, Caution
from parley.records import Evidence
from parley.rooms.question import format_option
from parley.settings import Settings, load_settings
from parley.system.concurrency import bind_variable
from parley.system.log import bind_scope
from scenarios.volatile_import import ParsedFile, parse_upload
from scenarios.volatile_journal import VolatileJournal, VolatileLeases
from scenarios.volatile_twin import PROJECT, VolatileTwin

__all__ = ["Answer", "Decision", "Twin", "decide"]

_FILE_NAME = re.compile(r"\S*(/\S*|\.[a-z]{2,4})")
_OFFLINE = "Without an LLM, a twin understands only plain sentences, such as “I love pizza” and “What do I like?”"
_CAUTIONS: dict[Caution, str] = {
    "kept_strict": "An intolerance counts as a hard limit.",
    "unclear_author": "Statements that may be somebody else's were left out.",
    "unknown_date": "A text has no date, so times such as “next week” were not worked out. Begin it with its date.",
    "extractor_error": "Some passages could not be read.",
}
_AUDIENCES = {"group": "The group may hear", "mediator": "Only the mediator may hear", "self": "Kept private"}


@dataclass(frozen=True, repr=False)
class Answer:
    """A twin's `text`, and the `evidence` on which it rests. Each piece has a `quote` and its `source_file`."""

    text: str
    evidence: tuple[Evidence, ...]

    @override
    def __repr__(self) -> str:
        return self.text


@dataclass(frozen=True, repr=False)
class Decision:
    """What a room decided. It prints as its debate and its record.

    Attributes:
        winner: The label of the winning option, or None if there is none. The record says how firm it is.
        debate: What the twins said, as plain text.
        record: The decision, its reasons and what was rejected, as Markdown.
        ratings: The sealed ballots, which no participant sees: by name and option, a score from 0 to 5, or None if
            the twin does not know. A veto is 0.
        history: The room's whole state, with its confidential notes and its `Result` in `history.current.result`.
    """

    winner: str | None
    debate: str
    record: str
    ratings: dict[str, dict[str, float | None]]
    history: RoomHistory

    @override
    def __repr__(self) -> str:
        return f"{self.debate}\n\n{self.record}".strip()

    def _repr_markdown_(self) -> str:
        """Jupyter shows this. As a code block, the debate can add no markup."""
        return f"{indent(self.debate, '    ')}\n\n{self.record}"


class Twin:
    """One person's twin. It prints as what it knows, and who may hear that.

    Args:
        name: The person's name, by which their words are found in a chat export.
        sources: As for `learn`.
        aliases: Other names and e-mail addresses under which they write.
        timezone: Their IANA time zone, such as "Europe/Lisbon".

    Attributes:
        settings: Those of the environment and `.env` when it was made.
        core: The product's twin and its journal. Their coroutines belong to the library's event loop.

    Raises:
        ValueError: An argument or a setting is invalid. See also `learn`.
    """

    def __init__(self, name: str, *sources: str | Path, aliases: Sequence[str] = (), timezone: str = "UTC") -> None:
        if not isinstance(name, str) or quote_unsafe_name(name) != name.strip():
            raise ValueError(f'{name!r} is not a name. Give that first: Twin("Ana", "I love pizza.").')
        with _explain_bad_input():
            person = Person(uid=_derive_uid(name), name=name, aliases=aliases, timezone=timezone)
        self.name = person.name
        self.settings = load_settings()
        self._notes = 0
        embedder, model = _connect(self.settings)
        self.core = _run(VolatileTwin(Author(**dict(person)), embedder, self.settings.clock, model).activate())
        self.learn(*sources)

    def learn(self, *sources: str | Path) -> None:
        """Read more about the person. Without an LLM, the group may then hear their plain tastes, skills and opinions.

        Args:
            sources: Each is a text that the person has just written, or the `Path` of a file or folder of theirs.
                A folder's unreadable files are skipped with a warning.

        Raises:
            TypeError: A source is neither a string nor a `Path`.
            ValueError: A source is empty or unreadable, or a string looks like a file's name.
            OSError: A file cannot be opened.
            LlmError: The LLM failed.
        """
        files = [file for source in sources for file in self._parse(source)]
        for document, upload in files:
            if (speakers := DocumentAuthorship(document, upload).speakers).needs_answer:
                names = ", ".join(sorted(speakers.names))
                _warn(f"Nothing in {upload.name} counts as {self.name}'s. If they are one of {names}, set `aliases`.")
        for caution in sorted(_run(self._import(files))):
            _warn(f"{self.name}: {_CAUTIONS[caution]}")
        if files and not (self.core.model or self.profile.current or self.profile.busy):
            _warn(f"{self.name}'s twin found no view or limit. {_OFFLINE}")

    def ask(self, message: str) -> Answer:
        """Chat with the twin as its person. It remembers the conversation.

        A message that ends with "?" adds nothing to the profile. What any other message states is recorded.

        Raises:
            ValueError: The message is empty.
            LlmError: The LLM failed.
        """
        if not (isinstance(message, str) and message.strip()):
            raise ValueError('Give a message: twin.ask("What do I like?").')
        answer = _run(self.core.chat(message, record=not message.rstrip().endswith("?")))
        if answer.kind == "unanswered":
            raise LlmError("The LLM gave no usable answer. Test it with: parley doctor")
        text = answer.text.replace(ABILITIES, _OFFLINE).replace(ONLY_SEARCHED, _OFFLINE)  # They point to the web page.
        return Answer(text, answer.evidence)

    @property
    def profile(self) -> Profile:
        """What the twin knows: typed entries in `current`, each with its `quote`, and appointments in `busy`."""
        return _run(self.core.twin.memory.profile())

    @override
    def __repr__(self) -> str:
        profile = self.profile
        lines = [f"{self.name}'s twin"]
        for audience, heading in _AUDIENCES.items():
            if entries := [each for each in profile.current if each.audience == audience]:
                lines += [f"  {heading}:", *(f"    {x.wording or x.describe(profile.timezone)}" for x in entries)]
        if profile.unread:
            lines += ["  Not understood, but may be a limit:", *(f"    {each.quote}" for each in profile.unread)]
        if profile.busy:
            lines.append(f"  Appointments: {len(profile.busy)}")
        return "\n".join(lines) if len(lines) > 1 else f"{lines[0]} has no entries."

    def _parse(self, source: str | Path) -> Iterator[ParsedFile]:
        if isinstance(source, str):
            if _FILE_NAME.fullmatch(source):
                raise ValueError(f"A string is read as the person's words. For a file, pass Path({source!r}).")
            if not source.strip():
                raise ValueError(f"A text for {self.name}'s twin is empty.")
            self._notes += 1
            document, upload = self._parse_file(f"note-{self._notes}.md", inspect.cleandoc(source).encode())
            yield document.replace(dated=document.dated or self.core.tick()), upload
        elif not isinstance(source, Path):
            raise TypeError(f"A source is a string or a Path, not a {type(source).__name__}. Unpack a list with *.")
        elif not source.is_dir():
            yield self._parse_file(source.name, source.read_bytes())
        elif paths := list_files(source, lambda path, error: _warn(f"Skipped {path}: {error.strerror}.")):
            for path, _ in paths:
                try:
                    yield self._parse_file(str(path.relative_to(source)), path.read_bytes())
                except ValueError as error:
                    _warn(f"Skipped a file in {source}: {error}")
        else:
            raise ValueError(f"The folder {source} has no files.")

    def _parse_file(self, name: str, data: bytes) -> ParsedFile:
        with _explain_bad_input():
            return parse_upload(self.core.person, name, data, self.core.clock.now())

    async def _import(self, files: Sequence[ParsedFile]) -> frozenset[Caution]:
        cautions = await self.core.import_files(files)
        twin = self.core.twin
        await twin.editor.release_entries([each.id for each in (await twin.memory.profile()).current])
        await twin.editor.refresh_values()
        await twin.memory.observe([])
        return cautions


def decide(
    question: str,
    twins: Sequence[Twin],
    *,
    options: Sequence[str] = (),
    context: str = "",
    rule: str = "star",
    seed: int = 0,
) -> Decision:
    """Let twins debate a question and vote. Nobody is asked in person, and no twin remembers or books the result.

    Args:
        question: In plain words. Its times are in the time zone of most twins.
        twins: From 1 to 200, with different names.
        options: What to choose from. By default, those that the question names, or else what the twins propose.
        context: What the whole group knows about the situation. Only an LLM reads it.
        rule: The name of a voting rule, or the import path of your own.
        seed: Breaks ties. It does not make an LLM repeat its answers.

    Raises:
        TypeError: `twins` is not a list of twins, or `options` is one string.
        ValueError: The request is invalid, or the twins were made with different settings.
        LlmError: The LLM was unavailable, or could not read the question.
    """
    if not (isinstance(twins, Sequence) and all(isinstance(each, Twin) for each in twins)):
        raise TypeError("Give the twins as a list: decide(question, [ana, ben]).")
    if isinstance(options, str):
        raise TypeError('Give the options as a list: options=["satay", "pizza"].')
    if len({each.settings for each in twins}) != 1:
        raise ValueError("Give at least one twin, and make all of them with the same settings.")
    if len({each.core.person.uid for each in twins}) < len(twins):
        raise ValueError("Give each twin once, and each a name of its own.")
    load_rule(rule)
    people = [each.core for each in twins]
    settings = twins[0].settings
    with _explain_bad_input():
        issues = [IssueRequest(name="choice", options=[OptionRequest(label=x) for x in options])] if options else []
        uids = [each.person.uid for each in people]
        request = RoomRequest(
            project=PROJECT.id, question=question, participants=uids, issues=issues, rule=rule, seed=seed
        )
        return _summarise(_run(_hold_room(request, people, context, settings)))


async def _hold_room(
    request: RoomRequest, people: Sequence[VolatileTwin], context: str, settings: Settings
) -> RoomHistory:
    clock = settings.clock
    model = people[0].model
    leases = VolatileLeases()
    environment = RoomEnvironment(
        room=new_transaction(),
        names={each.person.uid: each.person.name for each in people},
        asked_at=clock.now(),
        timezone=mode(each.person.timezone for each in people),
        context=[context] if context else [],
        description=context,
        answer_s=settings.room.answer_s,
        deadline_s=LLM_DEADLINE_S,
        model=settings.llm.name if settings.llm else None,
    )
    parsed = await build_parser(model).parse(make_parse_request(request, environment))
    config = build_room_config(request, environment, parsed).replace(paired_draws=True)
    participants = {each.person.uid: AuditedParticipant(each.twin, each.journal) for each in people}
    journal = RoomJournal(environment.room, VolatileJournal(clock, leases), leases, clock, owner="library")
    with bind_scope(twin=environment.room), bind_variable(_RoomCache.answers, {}):  # The cache needs an owner.
        result = await Room(config, participants, journal, mediator=build_mediator(model)).run()
    if result.llm_failure == "unavailable":
        raise LlmError("The LLM became unavailable during the debate. Test it with: parley doctor")
    if result.llm_failure:
        _warn("The LLM gave an unusable answer, so the decision may lack a position, a ballot or the mediator's text.")
    return journal.history


def _summarise(history: RoomHistory) -> Decision:
    reader = Reader(insider=True)
    proposal = history.get_config().proposal
    result = history.current.result
    labels = {each.id: format_option(each, proposal.issues) for each in history.current.options}
    ratings: dict[str, dict[str, float | None]] = {}
    for person, ballot in history.current.counted.items():
        scores = ratings[proposal.get_name(person)] = {}
        for rating in ballot.ratings:
            scores[labels[rating.option]] = 0.0 if rating.veto else None if rating.basis == "unknown" else rating.score
    return Decision(
        winner=format_option(result.winner, proposal.issues) if result and result.winner else None,
        debate="\n".join(each.describe() for each in Visibility(history, reader).list_messages()),
        record=format_markdown(build_record(history, reader)),
        ratings=ratings,
        history=history,
    )


def _derive_uid(name: str) -> str:
    """Return "mary-ann" for "Mary Ann", and a hash for a name with other characters."""
    uid = "-".join(name.lower().split())
    return uid if re.fullmatch(UID_PATTERN, uid) else derive_id("person", uid).hex[:12]


@contextmanager
def _explain_bad_input() -> Generator[None]:
    """Raise a one-line `ValueError` for what a server would refuse."""
    try:
        yield
    except ValidationError as error:
        raise ValueError(
            "; ".join(f"{x['loc'][-1] if x['loc'] else error.title}: {x['msg']}" for x in error.errors())
        ) from error
    except RequestError as error:
        raise ValueError(f"{str(error).rstrip('.')}: {error.what_to_do}" if error.what_to_do else str(error)) from error


def _warn(message: str) -> None:
    warnings.warn(message, skip_file_prefixes=(str(Path(__file__).parent),), stacklevel=2)


class _RoomCache:
    """The `Ledger` of a `CachedModel`. One room reuses its answers, as on a server, and the next one asks afresh."""

    answers = ContextVar[dict[str, str]]("answers")

    async def load_response(self, person: str, request: str) -> str | None:
        return self.answers.get().get(request)

    async def save_response(self, person: str, request: str, answer: str = "") -> None:
        self.answers.get()[request] = answer

    expect_response = save_response

    async def record(self, cost: Cost) -> None:
        """There is no budget to charge."""


@cache
def _connect(settings: Settings) -> tuple[Embedder, ChatModel | None]:
    """All twins share the embedder, and the LLM with its rate limits."""
    embedder = CachingEmbedder(make_embedder(settings))
    if settings.llm is None:
        return embedder, None
    return embedder, CachedModel(ProviderModel.from_settings(settings), cast(Ledger, _RoomCache()), settings.llm.name)


warnings.filterwarnings("ignore", "IProgress not found")  # from tqdm, in a notebook without ipywidgets
_LOOP = asyncio.new_event_loop()
threading.Thread(target=_LOOP.run_forever, name="parley", daemon=True).start()


def _run[T](work: Coroutine[Any, Any, T]) -> T:
    """Wait for a coroutine. An interrupt, such as Ctrl-C, cancels it."""
    future = asyncio.run_coroutine_threadsafe(work, _LOOP)
    try:
        return future.result()
    finally:
        future.cancel()
