"""Parley as a library: make a `Twin` for each person, and let them `decide`. See docs/how-to/use-the-library.md.

The product's twin and room run in this process, on stores in memory, with the LLM and the clock of the settings.
Calls block. Users import these names from `parley`.
"""

import inspect
import re
import warnings
from collections.abc import Generator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from statistics import mode
from textwrap import indent
from typing import override

from pydantic import ValidationError

from actors.chat.confirmation import USE_THE_FORM
from actors.chat.offline.generator import ABILITIES, ONLY_SEARCHED
from actors.profile.link_review import EntryLink, list_links
from ingestion.events.authorship import DocumentAuthorship
from ingestion.folders import list_files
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
from parley.chat import Receipt, append_receipts
from parley.errors import LlmError, RequestError
from parley.identity import UID_PATTERN, derive_id, new_transaction
from parley.issues.request import IssueRequest, OptionRequest
from parley.people import Person
from parley.profile.categories import describe_counts
from parley.profile.entries import Profile
from parley.profile.extraction import Author, Caution
from parley.records import Evidence
from parley.rooms.ballots import Rating
from parley.rooms.config import RoomConfig
from parley.rooms.question import format_option
from parley.settings import Settings, load_settings
from scenarios.library_runtime import cache_responses, load_models, run_blocking
from scenarios.volatile_import import ParsedFile, parse_upload
from scenarios.volatile_journal import VolatileJournal, VolatileLeases
from scenarios.volatile_twin import PROJECT, VolatileTwin

__all__ = ["Answer", "Decision", "Twin", "decide"]

_FILE_NAME = re.compile(r"\S*(/\S*|\.[a-z]{2,4})")
_OFFLINE = "Without an LLM, a twin understands only plain sentences, such as “I love pizza” and “What do I like?”"
_HOW_TO_CONFIRM = (
    "See `twin.unread`, or print the twin. If an allergy, diet or access need is missing, add it in plain words, "
    'as in `twin.learn("I am vegan.")`. Then call `twin.confirm_limits()`. '
    "Until then, decisions about food or a place are provisional."
)
_WITHOUT_THE_PAGE = {
    ABILITIES: _OFFLINE,
    ONLY_SEARCHED: _OFFLINE,
    USE_THE_FORM: "state the limit in a plain sentence of its own",
}
_MAX_UNREAD_SHOWN = 10
_MAX_ENTRIES_SHOWN = 30
_CAUTIONS: dict[Caution, str] = {
    "not_compared": "The LLM could not compare some entries. They vote, but are unspoken until a later import does.",
    "kept_strict": "An intolerance counts as a hard limit.",
    "unclear_author": "Statements that may be somebody else's were left out.",
    "unknown_date": "A text has no date, so times such as “next week” were not worked out. Begin it with its date.",
    "extractor_error": "Some passages could not be read.",
}
_AUDIENCES = {"group": "The group may hear", "mediator": "Only the mediator may hear", "self": "Kept private"}

warnings.filterwarnings("ignore", "IProgress not found")  # from tqdm, in a notebook without ipywidgets


@dataclass(frozen=True, repr=False)
class Answer:
    """A twin's `text`, and the `evidence` on which it rests. Each piece has a `quote` and its `source_file`.

    With an LLM, the text is the LLM's alone, and the `receipts` say what was recorded or done. It prints with them.
    """

    text: str
    evidence: tuple[Evidence, ...]
    receipts: tuple[Receipt, ...] = ()

    @override
    def __repr__(self) -> str:
        return append_receipts(self.text, (receipt.text for receipt in self.receipts))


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
        """Return what Jupyter shows. The debate is a code block, so that it can add no markup."""
        return f"{indent(self.debate, '    ')}\n\n{self.record}"


class Twin:
    """One person's twin. It prints as what it knows, and who may hear that.

    Args:
        name: The person's name, by which their words are found in a chat export.
        sources: As for `learn`.
        aliases: Other names and e-mail addresses under which they write.
        timezone: Their IANA time zone, such as "Europe/Lisbon".
        settings: By default, those of the environment and `.env`.

    Attributes:
        core: The product's twin and its journal. Their coroutines belong to the library's event loop.

    Raises:
        ValueError: An argument or a setting is invalid. See also `learn`.
    """

    def __init__(
        self,
        name: str,
        *sources: str | Path,
        aliases: Sequence[str] = (),
        timezone: str = "UTC",
        settings: Settings | None = None,
    ) -> None:
        if not isinstance(name, str) or quote_unsafe_name(name) != name.strip():
            raise ValueError(f'{name!r} is not a name. Give that first: Twin("Ana", "I love pizza.").')
        with _explain_bad_input():
            person = Person(uid=_derive_uid(name), name=name, aliases=aliases, timezone=timezone)

        self.name = person.name
        self.settings = settings or load_settings()
        self._note_count = 0

        embedder, model = load_models(self.settings)
        self.core = VolatileTwin(Author(**dict(person)), embedder, self.settings.clock, model)
        run_blocking(self.core.activate())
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
        files: list[ParsedFile] = []
        for source in sources:
            files += self._parse_source(source)
        for file in files:
            self._warn_of_unknown_author(file)

        cautions = run_blocking(self._import_files(files))
        for caution in sorted(cautions):
            _warn(f"{self.name}: {_CAUTIONS[caution]}")
        if self.profile.has_unread:
            self._warn_of_unread()
        elif files and not (self.core.model or self.profile.current or self.profile.busy):
            _warn(f"{self.name}'s twin found no view or limit. {_OFFLINE}")

    def ask(self, message: str) -> Answer:
        """Chat with the twin as its person. It remembers the conversation, and records what a message states.

        Raises:
            ValueError: The message is empty.
            LlmError: The LLM failed.
        """
        if not (isinstance(message, str) and message.strip()):
            raise ValueError('Give a message: twin.ask("What do I like?").')

        unread = self.unread
        answer = run_blocking(self.core.chat(message))
        if answer.kind == "unanswered":
            advice = "See `twin.unread`, and try other words."
            if self.unread == unread:
                advice = "Test it with: parley doctor"
            raise LlmError(f"The LLM gave no usable answer. {advice}")

        if self.unread != unread and self.profile.has_unread:
            self._warn_of_unread()

        receipts = tuple(receipt.replace(text=_omit_the_page(receipt.text)) for receipt in answer.receipts)
        return Answer(_omit_the_page(answer.text), answer.evidence, receipts)

    def confirm_limits(self) -> None:
        """Confirm that the twin knows all the person's allergies, diets and access needs, whatever is `unread`.

        That text then makes no decision provisional. Unread text in a later `learn` needs a new confirmation.
        """
        editor = self.core.twin.editor
        run_blocking(editor.confirm_limits())
        run_blocking(editor.dismiss_unread([sentence.id for sentence in self.profile.unread]))
        self.core.unread.clear()

    @property
    def links(self) -> list[EntryLink]:
        """Which entries repeat or end which, as the LLM has found. One that `waits` needs `accept_link` to count."""
        return list_links(self.profile)

    def accept_link(self, link: EntryLink) -> None:
        """Agree that one of `links` ends or narrows a hard limit or a confirmed entry."""
        run_blocking(self.core.twin.editor.answer_links([link.answer(holds=True)]))

    def undo_link(self, link: EntryLink) -> None:
        """Undo one of `links`, or refuse one that waits. It is not made again."""
        run_blocking(self.core.twin.editor.answer_links([link.answer(holds=False)]))

    @property
    def unread(self) -> list[str]:
        """The sentences that were not wholly understood, since the limits were last confirmed."""
        sentences = [*self.core.unread, *(sentence.quote for sentence in self.profile.unread)]
        return list(dict.fromkeys(" ".join(sentence.split()) for sentence in sentences))

    @property
    def profile(self) -> Profile:
        """What the twin knows: entries in `current`, each with `quote` and `category`, and appointments in `busy`."""
        return run_blocking(self.core.twin.memory.profile())

    @override
    def __repr__(self) -> str:
        lines = [*_describe_profile(self.profile), *self._describe_unread(), *self._describe_waiting()]
        if not lines:
            return f"{self.name}'s twin has no entries."
        return "\n".join([f"{self.name}'s twin", *lines])

    def _describe_waiting(self) -> list[str]:
        """Return indented lines with the links that wait for agreement."""
        lines = [f"    links[{index}]: {link.text}" for index, link in enumerate(self.links) if link.waits]
        return ["  Has this changed? Answer with `accept_link` or `undo_link`:", *lines] if lines else []

    def _describe_unread(self) -> list[str]:
        """Return indented lines with the first unread sentences or, if there are none, the files only searched."""
        unread = self.unread or [source.file for source in self.profile.unread_sources if source.file]
        if not unread:
            return []

        lines = ["  Not wholly understood, and may hold a limit:"]
        lines += [f"    {sentence}" for sentence in unread[:_MAX_UNREAD_SHOWN]]
        if len(unread) > _MAX_UNREAD_SHOWN:
            lines.append(f"    … and {len(unread) - _MAX_UNREAD_SHOWN} more in `unread`")
        return lines

    def _warn_of_unread(self) -> None:
        """Warn that the twin may lack a limit, and say how to settle that."""
        _warn(f"{self.name}'s twin did not understand all of their text. {_HOW_TO_CONFIRM}")

    def _parse_source(self, source: str | Path) -> list[ParsedFile]:
        """Parse a text, a file or the files of a folder."""
        if isinstance(source, str):
            return [self._parse_text(source)]
        if not isinstance(source, Path):
            raise TypeError(f"A source is a string or a Path, not a {type(source).__name__}. Unpack a list with *.")
        if source.is_dir():
            return self._parse_folder(source)
        return [self._parse_file(source.name, source.read_bytes())]

    def _parse_text(self, text: str) -> ParsedFile:
        """Parse the person's words as a Markdown file, which is dated now unless it has a date of its own.

        Raises `ValueError` if the text is empty or looks like a file's name.
        """
        if _FILE_NAME.fullmatch(text):
            raise ValueError(f"A string is read as the person's words. For a file, pass Path({text!r}).")
        if not text.strip():
            raise ValueError(f"A text for {self.name}'s twin is empty.")

        self._note_count += 1
        document, upload = self._parse_file(f"note-{self._note_count}.md", inspect.cleandoc(text).encode())
        written_at = document.dated or self.core.tick()
        return document.replace(dated=written_at), upload.replace(is_description=not document.items)

    def _parse_folder(self, folder: Path) -> list[ParsedFile]:
        """Parse the files below a folder, and warn of each unreadable one. Raise `ValueError` if it has no files."""
        listed = list_files(folder, lambda path, error: _warn(f"Skipped {path}: {error.strerror}."))
        if not listed:
            raise ValueError(f"The folder {folder} has no files.")

        files: list[ParsedFile] = []
        for path, _ in listed:
            name = str(path.relative_to(folder))
            try:
                files.append(self._parse_file(name, path.read_bytes()))
            except ValueError as error:
                _warn(f"Skipped a file in {folder}: {error}")
        return files

    def _parse_file(self, name: str, data: bytes) -> ParsedFile:
        """Parse a file's content, or raise `ValueError` with advice."""
        with _explain_bad_input():
            return parse_upload(
                self.core.person, name, data, self.core.clock.now(), has_llm=self.core.model is not None
            )

    def _warn_of_unknown_author(self, file: ParsedFile) -> None:
        """Warn if it is unclear which of a file's authors is the person."""
        document, upload = file
        speakers = DocumentAuthorship(document, upload).speakers
        if speakers.needs_answer:
            names = ", ".join(sorted(speakers.names))
            _warn(f"Nothing in {upload.name} counts as {self.name}'s. If they are one of {names}, set `aliases`.")

    async def _import_files(self, files: Sequence[ParsedFile]) -> frozenset[Caution]:
        """Read files into the profile, and return the extractor's cautions."""
        cautions = await self.core.import_files(files)

        twin = self.core.twin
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
    _check_twins(twins)
    if isinstance(options, str):
        raise TypeError('Give the options as a list: options=["satay", "pizza"].')
    load_rule(rule)  # An unknown rule fails here, before any LLM is asked.

    with _explain_bad_input():
        choices = [OptionRequest(label=label) for label in options or ()]
        request = RoomRequest(
            project=PROJECT.id,
            question=question,
            participants=[twin.core.person.uid for twin in twins],
            issues=[IssueRequest(name="choice", options=choices)] if choices else [],
            rule=rule,
            seed=seed,
        )
        config = run_blocking(_configure_room(request, twins, context))
        history = run_blocking(_hold_room(config, twins))
        return _build_decision(history)


def _check_twins(twins: Sequence[Twin]) -> None:
    """Raise `TypeError` or `ValueError` unless there are twins, with distinct names and equal settings."""
    if not (isinstance(twins, Sequence) and all(isinstance(twin, Twin) for twin in twins)):
        raise TypeError("Give the twins as a list: decide(question, [ana, ben]).")
    if len({twin.settings for twin in twins}) != 1:
        raise ValueError("Give at least one twin, and make all of them with the same settings.")
    if len({twin.core.person.uid for twin in twins}) < len(twins):
        raise ValueError("Give each twin once, and each a name of its own.")


async def _configure_room(request: RoomRequest, twins: Sequence[Twin], context: str) -> RoomConfig:
    """Read the question into issues and options, and return the configuration of a new room for it."""
    settings = twins[0].settings
    people = [twin.core.person for twin in twins]
    environment = RoomEnvironment(
        room=new_transaction(),
        names={person.uid: person.name for person in people},
        asked_at=settings.clock.now(),
        timezone=mode(person.timezone for person in people),
        context=[context] if context else [],
        description=context,
        answer_s=settings.room.answer_s,
        deadline_s=LLM_DEADLINE_S,
        model=settings.llm.name if settings.llm else None,
    )

    parser = build_parser(twins[0].core.model)
    parsed = await parser.parse(make_parse_request(request, environment))
    return build_room_config(request, environment, parsed).replace(paired_draws=True)


async def _hold_room(config: RoomConfig, twins: Sequence[Twin]) -> RoomHistory:
    """Let the twins debate and vote in a room in memory, and return its history.

    Raises `LlmError` if the LLM became unavailable, and warns if it gave an unusable answer.
    """
    room_id = config.proposal.room
    clock = twins[0].settings.clock
    leases = VolatileLeases()
    journal = RoomJournal(room_id, VolatileJournal(clock, leases), leases, clock, owner="library")
    participants = {twin.core.person.uid: AuditedParticipant(twin.core.twin, twin.core.journal) for twin in twins}
    mediator = build_mediator(twins[0].core.model)

    with cache_responses(room_id):
        result = await Room(config, participants, journal, mediator=mediator).run()

    if result.llm_failure == "unavailable":
        raise LlmError("The LLM became unavailable during the debate. Test it with: parley doctor")
    if result.llm_failure:
        _warn("The LLM gave an unusable answer, so the decision may lack a position, a ballot or the mediator's text.")
    return journal.history


def _build_decision(history: RoomHistory) -> Decision:
    """Present a finished room as a member of its project reads it, and add the sealed ballots."""
    reader = Reader(insider=True)
    issues = history.get_config().proposal.issues
    result = history.current.result
    messages = Visibility(history, reader).list_messages()

    return Decision(
        winner=format_option(result.winner, issues) if result and result.winner else None,
        debate="\n".join(message.describe() for message in messages),
        record=format_markdown(build_record(history, reader)),
        ratings=_collect_ratings(history),
        history=history,
    )


def _collect_ratings(history: RoomHistory) -> dict[str, dict[str, float | None]]:
    """Return the scores on the counted ballots, by the person's name and the option's label."""
    question = history.get_config().proposal
    labels = {option.id: format_option(option, question.issues) for option in history.current.options}

    ratings: dict[str, dict[str, float | None]] = {}
    for person, ballot in history.current.counted.items():
        name = question.get_name(person)
        ratings[name] = {labels[rating.option]: _get_score(rating) for rating in ballot.ratings}
    return ratings


def _get_score(rating: Rating) -> float | None:
    """Return a rating's score: 0 for a veto, and None if the twin does not know."""
    if rating.veto:
        return 0.0
    return None if rating.basis == "unknown" else rating.score


def _describe_profile(profile: Profile) -> list[str]:
    """Return indented lines with the entries by audience and the number of appointments.

    Of many entries, only the hard limits are listed. The others are counted by category.
    """
    lines: list[str] = []
    for audience, heading in _AUDIENCES.items():
        entries = [entry for entry in profile.current if entry.audience == audience]
        if entries:
            lines.append(f"  {heading}:")

        counted = []
        for entry in entries:
            if entry.value.is_hard or len(entries) <= _MAX_ENTRIES_SHOWN:
                lines.append(f"    {entry.wording or entry.describe(profile.timezone)}")
            else:
                counted.append(entry.category)
        if counted:
            lines.append(f"    {describe_counts(counted)}")

    if profile.busy:
        lines.append(f"  Appointments: {len(profile.busy)}")
    return lines


def _derive_uid(name: str) -> str:
    """Return a person's ID: "mary-ann" for "Mary Ann", and a hash for a name with other characters."""
    uid = "-".join(name.lower().split())
    return uid if re.fullmatch(UID_PATTERN, uid) else derive_id("person", uid).hex[:12]


@contextmanager
def _explain_bad_input() -> Generator[None]:
    """Turn a `ValidationError` or `RequestError` from the block into a one-line `ValueError`."""
    try:
        yield
    except ValidationError as error:
        problems: list[str] = []
        for problem in error.errors():
            field = problem["loc"][-1] if problem["loc"] else error.title
            problems.append(f"{field}: {problem['msg']}")
        raise ValueError("; ".join(problems)) from error
    except RequestError as error:
        message = str(error)
        if error.what_to_do:
            message = f"{message.rstrip('.')}: {error.what_to_do}"
        raise ValueError(message) from error


def _omit_the_page(text: str) -> str:
    """Replace the advice that only a user of the web page could follow."""
    for advice, replacement in _WITHOUT_THE_PAGE.items():
        text = text.replace(advice, replacement)
    return text


def _warn(message: str) -> None:
    """Issue a warning that points at the user's own line of code."""
    warnings.warn(message, skip_file_prefixes=(str(Path(__file__).parent),), stacklevel=2)
