"""The library's twin: what a script can do for one person."""

import inspect
import re
import warnings
from collections.abc import Sequence
from copy import replace
from dataclasses import dataclass
from pathlib import Path
from textwrap import indent
from typing import TYPE_CHECKING, Self, cast, override

from pydantic import TypeAdapter

from actors.chatting.confirmation import USE_THE_FORM, USE_THE_PAGE
from actors.knowing.profile.link_review import EntryLink, list_links
from actors.knowing.profile.replacement_questions import ask_about_replacements
from actors.representing.faithfulness import Faithfulness, measure_faithfulness
from ingestion.folders import describe_copies, is_copy, list_files, name_file
from memory.retrieval.saved_vectors import keep_intact
from negotiation.room_state.names import quote_unsafe_name
from parley.chat import Receipt, append_receipts
from parley.errors import LlmError
from parley.events.chat import MessageSent
from parley.events.twin import ChoiceMade, WordsPosted
from parley.identity import derive_id, is_uid, new_transaction
from parley.journal import select
from parley.people import Person, Teammate
from parley.ports import ChatModel
from parley.profile.categories import describe_counts
from parley.profile.entries import Profile
from parley.profile.extraction import Author, Caution
from parley.records import Evidence
from parley.rooms.debate import DisclosureChange
from parley.rooms.recommendations import RecommendationRequest
from parley.settings import Settings, load_settings
from parley.settings.model_choice import NO_LLM
from parley.text.controls import strip_control_characters
from scenarios.library.advice import Recommendation
from scenarios.library.in_memory.erasure import drop_erased, erase_for_saving
from scenarios.library.in_memory.importing import GivenFile, ImportReport
from scenarios.library.in_memory.index import InMemoryIndex
from scenarios.library.in_memory.twin import PROJECT, InMemoryTwin
from scenarios.library.problems import explain_bad_input, list_options, warn
from scenarios.library.runtime import CAP_REACHED, build_model, build_scanner, load_embedder, run_blocking
from scenarios.library.saved import FORMAT, SavedTwin, read_twin, write_twin

if TYPE_CHECKING:
    from scenarios.library.agent import TwinAgent

FILE_NAME = re.compile(r"\S*(/\S*|\.[a-z]{2,4})")
_OFFLINE = "I understand plain sentences, such as “I love pizza” and “What do I like?”"
_HOW_TO_CONFIRM = (
    "See `twin.unread`, or print the twin. If any limit is missing, add it in plain words, "
    'as in `twin.learn("I am vegan.")`. Then call `twin.confirm_limits()`. '
    "Until then, decisions are provisional."
)
_HOW_TO_REPLACE = "Answer with `twin.replace_earlier({name!r})` or `twin.keep_both({name!r})`."
_HOW_TO_RETRY = "`twin.retry_set_aside()` gives the LLM another try."
_WITHOUT_THE_PAGE = {
    USE_THE_PAGE: _OFFLINE,
    USE_THE_FORM: "state the limit in a plain sentence of its own",
}
_MAX_UNREAD_SHOWN = 10
_MAX_ENTRIES_SHOWN = 30
_NAMES = TypeAdapter(tuple[str, ...])  # It refuses a single string.
_CAUTIONS: dict[Caution, str] = {
    "not_compared": "The LLM could not compare some entries. They vote, but are unspoken until a later import does.",
    "kept_strict": "An intolerance counts as a hard limit.",
    "unclear_author": "Statements that may be somebody else's were left out.",
    "unknown_date": "A text has no date, so times such as “next week” were not worked out. Begin it with its date.",
    "replaced": "A newer calendar has replaced one of these, which stays replaced.",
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
        return strip_control_characters(append_receipts(self.text, (receipt.text for receipt in self.receipts)))


class Twin:
    """One person's twin. It prints as what it knows, and who may hear that.

    Args:
        name: The person's name, by which their words are found in a chat export.
        sources: As for `learn`.
        aliases: Other names and e-mail addresses under which they write.
        teammates: The names of the people with whom they decide. An LLM notes which of them an entry is about.
        timezone: Their IANA time zone, such as "Europe/Lisbon".
        settings: By default, those of the environment and `.env`.
        model: A `ChatModel` of your own, in place of theirs.

    Attributes:
        model: Its LLM, if it has one.
        skipped: The warnings about files that `learn` has left out.
        core: The product's twin and its journal. Their coroutines belong to the library's event loop.

    Raises:
        ValueError: An argument or a setting is invalid. See also `learn`.
    """

    def __init__(
        self,
        name: str,
        *sources: str | Path,
        aliases: Sequence[str] = (),
        teammates: Sequence[str] = (),
        timezone: str = "UTC",
        settings: Settings | None = None,
        model: ChatModel | None = None,
    ) -> None:
        if not isinstance(name, str) or quote_unsafe_name(name) != name.strip():
            raise ValueError(f'{name!r} is not a name. Give that first: Twin("Ana", "I love pizza.").')
        with explain_bad_input():
            person = Person(uid=_derive_uid(name), name=name, aliases=aliases, timezone=timezone)
            others = [Person(uid=_derive_uid(other), name=other) for other in _NAMES.validate_python(teammates)]

        self.name = person.name
        self.settings = settings or load_settings()
        self.skipped: list[str] = []
        self._note_count = 0
        self._person = person

        self.model = build_model(self.settings, model)
        known = [
            Teammate(uid=other.uid, name=other.name, projects=(PROJECT.id,))
            for other in others
            if other.uid != person.uid
        ]
        author, embedder = Author(**dict(person), teammates=known), load_embedder(self.settings)
        self.core = InMemoryTwin(
            author,
            embedder,
            self.settings.clock,
            self.model,
            rooms=self.settings.room,
            scanner=build_scanner(self.settings, self.model, is_own=model is not None),
            evidence_tokens=self.settings.model.evidence_tokens,
        )
        run_blocking(self.core.activate())
        if sources:
            self.learn(*sources)

    @classmethod
    def load(
        cls, path: str | Path | SavedTwin, *, settings: Settings | None = None, model: ChatModel | None = None
    ) -> Self:
        """Load a twin from `save` or `snapshot`, without asking an LLM. Each call gives a copy of its own.

        Args:
            settings: By default, those of the environment and `.env`. They may differ from the saved twin's.

        Raises:
            ValueError: The file is no saved twin, is damaged, or needs a newer Parley.
            OSError: It cannot be opened.
        """
        saved = path if isinstance(path, SavedTwin) else read_twin(Path(path))
        person = saved.person
        twin = cls(
            person.name,
            aliases=person.aliases,
            teammates=saved.teammates,
            timezone=person.timezone,
            settings=settings,
            model=model,
        )
        run_blocking(twin._restore(saved))
        return twin

    def save(self, path: str | Path) -> None:
        """Write the twin to a JSON file. It has all the person's text, also what is private, but nothing forgotten.

        Raises:
            OSError: It cannot be written. An earlier file is then unchanged.
        """
        write_twin(self.snapshot(), Path(path))

    def snapshot(self) -> SavedTwin:
        """Return what `save` would write. `Twin.load` makes copies from it."""
        return run_blocking(self._collect_state())

    def learn(self, *sources: str | Path) -> None:
        """Read more about the person. Without an LLM, the group may then hear their plain tastes, skills and opinions.

        Args:
            sources: Each is a text that the person has just written, or the `Path` of a file or folder of theirs.
                What cannot be read is skipped with a warning.

        Raises:
            TypeError: A source is neither a string nor a `Path`.
            ValueError: No source can be read, or a string is empty or looks like a file's name.
            OSError: A file cannot be opened.
            LlmError: The LLM is unavailable. The next call reads what is left.
        """
        files = [file for source in sources for file in self._list_files(source)]
        with explain_bad_input():
            self._warn_of_import(run_blocking(self._import_files(files)))

        for question in self._ask_about_replacements():
            warn(question)
        if self._has_unread_text():
            self._warn_of_unread()
        elif files and not (self.core.model or self.profile.current or self.profile.busy):
            warn(f"{self.name}'s twin found no view or limit. {_OFFLINE}")

    def replace_earlier(self, name: str) -> None:
        """Let the newer file of this name replace the earlier one. A hard limit that it lacks then waits in `links`.

        Raises:
            ValueError: No such question is open.
        """
        run_blocking(self._answer_replacement(name, replaces=True))

    def keep_both(self, name: str) -> None:
        """Keep the earlier file of this name beside the newer one.

        Raises:
            ValueError: No such question is open.
        """
        run_blocking(self._answer_replacement(name, replaces=False))

    def ask(self, message: str) -> Answer:
        """Chat with the twin as its person. It remembers the conversation, and records what a message states.

        Raises:
            ValueError: The message is empty.
            LlmError: The LLM failed.
        """
        if not (isinstance(message, str) and message.strip()):
            raise ValueError('Give a message: twin.ask("What do I like?").')

        unread = self._list_unread()
        answer = run_blocking(self.core.chat(message))
        has_more_unread = self._list_unread() != unread
        if answer.kind == "unanswered":
            advice = "See `twin.unread`, and try other words."
            if answer.cost.over_budget:
                advice = CAP_REACHED
            elif not has_more_unread:
                advice = "Test it with: parley doctor"
            raise LlmError(f"The LLM gave no usable answer. {advice}")

        if has_more_unread and self._has_unread_text():
            self._warn_of_unread()

        receipts = tuple(replace(receipt, text=_omit_the_page(receipt.text)) for receipt in answer.receipts)
        return Answer(_omit_the_page(answer.text), answer.evidence, receipts)

    def recommend(self, question: str, options: Sequence[str] = ()) -> Recommendation:
        """Rank options for the person, from all that the twin knows. It proposes its own if none are named.

        Raises:
            TypeError: `options` is one string.
            ValueError: The question is empty.
            LlmError: The LLM failed.
        """
        if not (isinstance(question, str) and question.strip()):
            raise ValueError('Give a question: twin.recommend("Dinner tonight?", ["satay", "pizza"]).')

        with explain_bad_input():
            request = RecommendationRequest(
                id=new_transaction(),
                context=question,
                options=list_options(options) or None,
                project=None,
                asked_at=self.core.clock.now(),
            )
            return Recommendation(self.core, run_blocking(self.core.twin.recommender.recommend(request)))

    def allow_settling(self, allowed: bool = True) -> None:
        """Let the twin agree for its person when it is sure that they would not mind, or stop that. It is off at first.

        It never settles a listed cost, or their task or meeting. It asks about other risks, such as what cannot be
        undone, but can miss them. A `Decision` names those for whom it is `settled`. The choice is saved with the twin.

        Raises:
            ValueError: The twin has no LLM.
        """
        if allowed and self.model is None:
            raise ValueError(f"Without an LLM, a twin settles nothing. {NO_LLM}")
        change = DisclosureChange(project=PROJECT.id, mode="settle_for_me" if allowed else "speak_for_me")
        run_blocking(self.core.twin.editor.change_disclosure(change, new_transaction()))

    def as_agent(self, name: str | None = None, *, description: str | None = None) -> TwinAgent:
        """Return a new AutoGen agent that speaks for the person in your own group chat.

        It says only what the group may hear, and the twin learns nothing from the chat. So it does not defend a
        private limit: let the twins `decide` on whatever the chat proposes.

        Args:
            name: An identifier. By default, it is made from the person's name.
            description: By this, a `SelectorGroupChat` picks its speaker. By default, it only names the person.
        """
        from scenarios.library.agent import TwinAgent  # AutoGen takes a while to load.

        return TwinAgent(self.core, name, description)

    @property
    def set_aside(self) -> list[str]:
        """The messages and parts of files with a sentence on which the LLM fails. See `retry_set_aside`."""
        return run_blocking(self._list_set_aside())

    def retry_set_aside(self) -> list[str]:
        """Have the LLM read what is `set_aside` again, and return the passages on which it still fails.

        Raises:
            LlmError: No LLM is configured, or it is unavailable.
        """
        if not self.set_aside:
            return []
        if self.core.model is None:
            raise LlmError("Only an LLM can read what was set aside. Set a key, and load the twin again.")

        self._warn_of_import(run_blocking(self.core.read_set_aside()))
        return self.set_aside

    def confirm_limits(self) -> None:
        """Confirm that the twin knows all the person's hard limits, whatever is `unread`.

        That text then makes no decision provisional. Unread text in a later `learn` needs a new confirmation.
        """
        editor = self.core.twin.editor
        run_blocking(editor.confirm_limits())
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
        """The texts that were not wholly understood, since the limits were last confirmed."""
        return list(dict.fromkeys(" ".join(sentence.split()) for sentence in self._list_unread()))

    @property
    def profile(self) -> Profile:
        """What the twin knows: entries in `current`, each with `quote` and `category`, and appointments in `busy`."""
        return run_blocking(self.core.twin.memory.profile())

    @property
    def faithfulness(self) -> Faithfulness:
        """How often it was right: `hits` of `predictions`, and its `misses`. Tell it why it missed with `ask`."""
        return measure_faithfulness(run_blocking(self.core.read_events()), self.settings.room.sure_to_settle)

    @override
    def __repr__(self) -> str:
        lines = [*_describe_profile(self.profile), *self._describe_unread(), *self._describe_waiting()]
        lines += [indent(question, "  ") for question in self._ask_about_replacements()]
        if not lines:
            return f"{self.name}'s twin has no entries."
        return strip_control_characters("\n".join([f"{self.name}'s twin", *lines]))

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

    def _warn_of_import(self, report: ImportReport) -> None:
        """Warn of all that an import has left out, and of each doubt that reading has left."""
        self.skipped += report.warnings
        for warning in report.warnings:
            warn(warning)
        for caution in sorted(report.cautions):
            warn(f"{self.name}: {_CAUTIONS[caution]}")

    def _warn_of_unread(self) -> None:
        """Warn that the twin may lack a limit, and say how to resolve that."""
        advice = f"{_HOW_TO_CONFIRM} {_HOW_TO_RETRY}" if self.set_aside else _HOW_TO_CONFIRM
        warn(f"{self.name}'s twin did not understand all of their text. {advice}")

    def _list_files(self, source: str | Path) -> list[GivenFile]:
        """Return a text as a file, a file, or the files below a folder."""
        if isinstance(source, str):
            return [self._write_note(source)]
        if not isinstance(source, Path):
            raise TypeError(f"A source is a string or a Path, not a {type(source).__name__}. Unpack a list with *.")
        if not source.is_dir():
            return [GivenFile(source.name, source.read_bytes())]

        listed = list_files(source, lambda path, error: warn(f"Skipped {path}: {error.strerror}."))
        if not listed:
            raise ValueError(f"The folder {source} has no files.")
        named = [(name_file(path, source), path) for path, _ in listed]
        for notice in describe_copies([name for name, _ in named], source):
            warn(notice)
        return [GivenFile(name, path.read_bytes()) for name, path in named if not is_copy(name)]

    def _write_note(self, text: str) -> GivenFile:
        """Return the person's words as a Markdown file. Raises `ValueError` if they are empty or name a file."""
        if FILE_NAME.fullmatch(text):
            raise ValueError(f"A string is read as the person's words. For a file, pass Path({text!r}).")
        if not text.strip():
            raise ValueError(f"A text for {self.name}'s twin is empty.")

        self._note_count += 1
        return GivenFile(f"note-{self._note_count}.md", inspect.cleandoc(text).encode(), self.core.tick())

    async def _import_files(self, files: Sequence[GivenFile]) -> ImportReport:
        """Read files into the profile, and bring its summary up to date."""
        report = await self.core.import_files(files)
        await self.core.twin.editor.refresh_values()
        await self.core.twin.memory.observe([])
        return report

    def _ask_about_replacements(self) -> list[str]:
        """Return the open questions on whether a file replaces an earlier one, each with how to answer it."""
        questions = ask_about_replacements(self.profile, self.core.twin.memory.fold.state.sources.open_links)
        return [f"{question.text}\n{_HOW_TO_REPLACE.format(name=question.title)}" for question in questions]

    async def _answer_replacement(self, name: str, *, replaces: bool) -> None:
        """Answer the open questions about the files of this name. Raises `ValueError` if there is none."""
        memory = self.core.twin.memory
        links = [id for id, link in memory.fold.state.sources.open_links.items() if link.name == name]
        if not links:
            raise ValueError(f"No question about {name!r} is open. Print the twin to see those that are.")
        await self.core.importer.answer_replacements(links, replaces=replaces)
        await memory.observe([])

    def _list_unread(self) -> list[str]:
        """List the `unread` texts as they were written, with repetitions."""
        return [*self.core.unread, *(self.set_aside if self._has_unread_text() else ())]

    def _has_unread_text(self) -> bool:
        """Return whether the person has yet to confirm their limits for some text."""
        return run_blocking(self.core.twin.memory.has_unread_text())

    async def _list_set_aside(self) -> list[str]:
        """Return the texts that the LLM has not read in full."""
        texts = [stored.event.text for stored in self.core.importer.queue.list_failed()]
        failed = self.core.twin.memory.fold.state.failed_messages
        messages = select(await self.core.read_events(), MessageSent, ChoiceMade, WordsPosted) if failed else []
        texts += [_get_words(stored.event) for stored in messages if str(stored.id) in failed]
        return list(dict.fromkeys(text.strip() for text in texts))

    async def _collect_state(self) -> SavedTwin:
        """Return the journal, and the little that the twin keeps beside it, without what it has forgotten."""
        memory = self.core.twin.memory
        await memory.catch_up()
        journal = await self.core.read_events()
        events = await erase_for_saving(journal, memory.fold)
        intact = {str(saved.id) for saved, stored in zip(events, journal, strict=True) if saved is stored}
        return SavedTwin(
            parley_twin=FORMAT,
            person=self._person,
            teammates=[teammate.name for teammate in self.core.person.teammates],
            note_count=self._note_count,
            spoke_at=self.core.spoke_at,
            unread=drop_erased(self.core.unread, journal, events),
            queue=list(self.core.importer.queue.texts.values()),
            events=events,
            embedder=self.core.embedder.model,
            vectors=keep_intact(await memory.list_vectors(), intact),
        )

    async def _restore(self, saved: SavedTwin) -> None:
        """Give a new twin a saved one's state."""
        self._note_count = saved.note_count
        self.core.spoke_at = saved.spoke_at
        self.core.unread = list(saved.unread)
        self.core.importer.queue.texts = {text.id: text for text in saved.queue}

        embedder = self.core.embedder
        if saved.embedder == embedder.model:
            vectors = [vector for vector in saved.vectors if vector.is_valid(embedder.dimension)]
            cast(InMemoryIndex, self.core.index).add_saved(self._person.uid, vectors)
        self.core.journal.restore(saved.events)
        await self.core.twin.memory.observe([])


def _get_words(event: MessageSent | ChoiceMade | WordsPosted) -> str:
    """Return what the person wrote in a message, as the reason for a choice, or in a comment."""
    if isinstance(event, MessageSent):
        return event.content
    return event.own_words if isinstance(event, ChoiceMade) else event.text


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
    return uid if is_uid(uid) else derive_id("person", uid).hex[:12]


def _omit_the_page(text: str) -> str:
    """Replace the advice that only a user of the web page could follow."""
    for advice, replacement in _WITHOUT_THE_PAGE.items():
        text = text.replace(advice, replacement)
    return text
