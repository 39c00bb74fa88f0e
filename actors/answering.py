"""Have an LLM speak for a twin: its position and note, its likes, answers to the mediator, and an objection.

As in `actors.speaking`, a prompt whose words others read holds only `group` wordings and the person's posts. A private
answer is a choice among wordings. No answer is cached, because each is about other people's words.
"""

import logging
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from operator import attrgetter
from typing import override

from actors.judging.evidence import number_items
from actors.profile.absences import lies_outside, list_days_away
from actors.prompts import LIKES_PROMPT, OBJECTION_PROMPT, OPEN_ANSWER_PROMPT, POSITION_PROMPT, PRIVATE_ANSWER_PROMPT
from actors.relevance import SHORTLIST, ask_with_fitting, shortlist_entries
from actors.selection import EntrySelector
from actors.speaking import WRITE_POSITION, Speaker, Speech, ask_in_debate, fit_sources, read_speech, word_for_mediator
from parley.errors import LlmError
from parley.iterables import take_fitting
from parley.llm.answers import get_numbered
from parley.llm.job import Job
from parley.options import OptionList
from parley.ports import ChatModel
from parley.profile.entries import ProfileEntry
from parley.profile.lines import add_date, sort_by_date
from parley.records import Value
from parley.rooms.debate import Message, MessageKind, Source
from parley.rooms.proposals import Proposal
from parley.rooms.public_debate import ENDS

log = logging.getLogger(__name__)

MAX_NOTE_ENTRIES = 15
"""The most wishes in a note and entries in a private answer."""

_MAX_POST_CHARS = 8_000  # of a prompt
_MAX_PLAN_CHARS = 8_000


class OpenAnswer(Speech):
    """Your answer to one question, and the numbers of the entries behind it."""

    question: int


class OpenAnswers(Value):
    """One for each question that the entries answer."""

    answers: tuple[OpenAnswer, ...]


async def _write_answers(
    model: ChatModel, data: Mapping[str, object], asked: Sequence[Message], sources: Sequence[Source]
) -> dict[str, Speech]:
    """Have the LLM answer questions from numbered entries. Return the answers by their questions' IDs."""
    entries = number_items([source.text for source in sources])

    def read(written: OpenAnswers) -> dict[str, Speech]:
        """Raise ValueError if an answer is too long, or cites no entry."""
        answers: dict[str, Speech] = {}
        for answer in sorted(written.answers, key=attrgetter("question")):
            answers[get_numbered(asked, answer.question, "question").id] = read_speech(answer, entries)
        return answers

    numbered = {"asked": number_items([question.text for question in asked]), "entries": entries}
    return await ask_in_debate(model, OPEN_ANSWER_PROMPT, {**data, **numbered}, OpenAnswers, read)


ANSWER_OPENLY = Job("debate", llm=_write_answers, cached=False)
ANSWER_PRIVATELY = Job("debate", llm=partial(shortlist_entries, prompt=PRIVATE_ANSWER_PROMPT), cached=False)
WRITE_OBJECTION = Job("debate", llm=WRITE_POSITION.llm, cached=False)
PICK_LIKES = Job("debate", llm=partial(shortlist_entries, prompt=LIKES_PROMPT))


@dataclass(frozen=True)
class LlmSpeaker(Speaker):
    """Has an LLM speak for one person. It says nothing if that fails.

    For an answer, the profile is searched for the mediator's questions alone, since it may be on quite another subject
    than the room's. No LLM expands them: its searches would be cached.
    """

    selector: EntrySelector
    model: ChatModel

    @override
    async def _argue(self) -> list[Message]:
        decisions = [decision.describe() for decision in self.question.briefing.decisions]
        data = self._describe_question(plan=take_fitting(decisions, len, _MAX_PLAN_CHARS), style=self.policy.style)
        write = partial(WRITE_POSITION.run, self.model, POSITION_PROMPT, data)
        return await ask_with_fitting(partial(self._speak, "position", write), await self._select(self._entries))

    @override
    async def _select_note(self) -> list[Source]:
        """Choose the wordings for the mediator: all hard limits, which a position may omit, days away, and kept wishes.

        A few confidential entries all go in, except for diets in a choice without food or an outing, and what is dated
        outside the question's period. If there are more, or some only lack a release, those go in that bear on it.
        """
        question = self.question
        may_have_food = bool(question.topics) or not question.lists or any(listed.is_open for listed in question.lists)
        confidential = self.policy.list_entries("mediator")
        open_limits = [entry for entry in self._entries if entry.value.is_hard]
        entries = [entry for entry in confidential + open_limits if may_have_food or entry.value.disclosure != "food"]
        entries = [entry for entry in entries if not lies_outside(entry, question)]

        if len(entries) > MAX_NOTE_ENTRIES or any(map(self._is_unreleased_wish, entries)):
            entries = await self._keep_bearing(await self._select(entries))

        vital = [entry for entry in entries if entry.value.is_hard and entry.is_vital]
        limits = [entry for entry in entries if entry.value.is_hard and not entry.is_vital]
        wishes = [entry for entry in entries if not entry.value.is_hard]
        wordings = [word_for_mediator(entry) for entry in (*vital, *limits, *wishes[:MAX_NOTE_ENTRIES])]
        return wordings + list_days_away(self.policy.profile, question)

    async def _select(self, entries: Sequence[ProfileEntry]) -> list[ProfileEntry]:
        """Keep as many entries as a prompt takes, preferring those nearest to the room's question."""
        return await self.selector.select(entries, await self.selector.list_searches(self.question))

    def _is_unreleased_wish(self, entry: ProfileEntry) -> bool:
        """Return whether an entry is no hard limit, and would be for the group if its source were released."""
        return self.policy.awaits_release(entry) and not entry.value.is_hard

    async def _keep_bearing(self, entries: Sequence[ProfileEntry]) -> list[ProfileEntry]:
        """Keep the entries that bear on the question, as the LLM judges. Allergies and access needs always stay."""
        try:
            bearing = await ask_with_fitting(partial(SHORTLIST.run, self.model, self._describe_question()), entries)
        except LlmError as error:
            log.warning("The LLM did not shortlist a note; it has no unreleased wishes", extra={"code": error.code})
            return [entry for entry in entries if not self._is_unreleased_wish(entry)]
        return [entry for entry in entries if entry.is_vital and entry not in bearing] + bearing

    @override
    async def _list_bearing(self) -> list[ProfileEntry]:
        if not self._entries:
            return []
        shortlist = partial(SHORTLIST.run, self.model, self._describe_question())
        return await ask_with_fitting(shortlist, await self._select(self._entries))

    @override
    async def _pick_likes(self, listed: OptionList, likes: Sequence[ProfileEntry]) -> list[ProfileEntry]:
        asked = f"{self.question.text} ({listed.name})" if len(self.question.lists) > 1 else self.question.text
        pick = partial(PICK_LIKES.run, self.model, self._describe_question() | {"question": asked})
        return await ask_with_fitting(pick, await self.selector.select(likes, [asked]))

    @override
    async def answer_openly(self, asked: Sequence[Message]) -> list[Message]:
        """Answer those of the posted questions that the released entries and posts can, and log what is cited."""
        if not (asked and self._may_speak):
            return []
        data = self._build_prompt_data(debate=self.question.list_heard(), style=self.policy.style)

        async def write(selected: Sequence[ProfileEntry]) -> list[Message]:
            """Have the LLM answer from these entries and the person's posts, if there are any."""
            sources = self._list_sources(selected)
            answers = await ANSWER_OPENLY.run(self.model, data, asked, sources) if sources else {}
            messages = []
            for question, speech in answers.items():
                said = await self._word_speech("reply", speech, sources)
                messages += [message.replace(replies_to=question) for message in said]
            return messages

        selected = await self.selector.select(self._entries, [question.text for question in asked])
        try:
            return await ask_with_fitting(write, selected)
        except LlmError as error:
            log.warning("a twin does not answer", extra={"code": error.code})
            return []

    @override
    async def answer_privately(self, asked: Sequence[str]) -> list[Source]:
        """Return and log the wordings that answer the mediator's private questions. Those are stored nowhere."""
        entries = sort_by_date([*self._entries, *self.policy.list_entries("mediator")])
        if not (asked and entries and self._may_speak):
            return []

        choose = partial(ANSWER_PRIVATELY.run, self.model, self._build_prompt_data(asked=asked))
        try:
            chosen = await ask_with_fitting(choose, await self.selector.select(entries, asked))
        except LlmError as error:
            log.warning("a twin does not answer", extra={"code": error.code})
            return []

        sources = [word_for_mediator(entry) for entry in chosen[:MAX_NOTE_ENTRIES]]
        await self.log_sources([source.id for source in sources])
        return sources

    @override
    async def write_objection(self, proposal: Proposal, entry_ids: Sequence[str]) -> Message | None:
        """Object to a posted proposal from those of these entries that the group may hear, and log what is cited."""
        if not self._may_speak:
            return None

        ends = [ENDS + line for line in self.question.briefing.quote_lines(proposal.resolution.ends)]
        data = self._build_prompt_data(proposal=[*proposal.list_lines(self.question), *ends], style=self.policy.style)
        write = partial(WRITE_OBJECTION.run, self.model, OBJECTION_PROMPT, data)
        try:
            said = await self._speak("objection", write, [entry for entry in self._entries if entry.id in entry_ids])
        except LlmError as error:
            log.warning("a twin does not object", extra={"code": error.code})
            return None
        return said[0] if said else None

    async def _speak(
        self,
        kind: MessageKind,
        write: Callable[[Sequence[Source]], Awaitable[Speech]],
        selected: Sequence[ProfileEntry],
    ) -> list[Message]:
        """Have the LLM `write` from entries and posts, if there are any. Return what `_word_speech` does."""
        read = self._list_sources(selected)
        return await self._word_speech(kind, await write(read), read) if read else []

    async def _word_speech(self, kind: MessageKind, speech: Speech, read: Sequence[Source]) -> list[Message]:
        """Return a speech as a message of this kind and then a guess, as far as it has them, and log what it cites."""
        ids = [source.id for source in read]
        used = [id for number, id in enumerate(ids, 1) if number in speech.used]
        messages = []
        if said := self._build_message(kind, speech.text, ids):
            messages.append(said.replace(used=used))
        if guess := self._build_message("guess", speech.guess, ids):
            messages.append(guess.replace(used=used, basis=speech.basis))
        if messages:
            await self.log_sources(used)
        return messages

    def _list_sources(self, selected: Sequence[ProfileEntry]) -> list[Source]:
        """List what to speak from: entries as dated lines, oldest first, and then posts.

        A twin does not repeat what its person has said in this very room.
        """
        selected = self.policy.drop_said(selected, self.question.messages)
        timezone = self.policy.profile.timezone
        lines = [Source(id=entry.id, text=add_date(entry.wording, entry, timezone)) for entry in sort_by_date(selected)]
        return lines + fit_sources(self.policy.posts, _MAX_POST_CHARS)

    def _describe_question(self, **more: object) -> dict[str, object]:
        """Return a prompt's data with the listed options and `more`."""
        options = {
            listed.name: ["; ".join(self.question.list_lines(option)) for option in listed.options]
            for listed in self.question.lists
            if listed.options
        }
        return self._build_prompt_data(options=options, **more)

    def _build_prompt_data(self, **more: object) -> dict[str, object]:
        """Return a prompt's day, project, question, person and `more`, without the empty fields."""
        question = self.question
        data = {
            "today": f"{question.asked_at.astimezone(question.zone):%a %Y-%m-%d}",
            "project": () if self.policy.is_guest else question.background,
            "question": question.text,
            **more,
            "person": question.get_name(self.policy.profile.person),
        }
        return {name: value for name, value in data.items() if value}
