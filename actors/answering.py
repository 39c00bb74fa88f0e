"""What a twin says after its position: answers to the mediator, and an objection to a proposal.

As in `actors.speaking`, a prompt whose words others read holds only `group` wordings and the person's posts. A private
answer is a choice among wordings. No answer is cached, because each is about other people's words.
"""

import logging
from collections.abc import Mapping, Sequence
from functools import partial

from actors.matching.context import number_items
from actors.prompts import OBJECTION_PROMPT, OPEN_ANSWER_PROMPT, PRIVATE_ANSWER_PROMPT
from actors.relevance import ask_with_fitting, shortlist_entries
from actors.speaking import MAX_NOTE_ENTRIES, WRITE_POSITION, Speaker, ask_in_debate, word_for_mediator
from parley.errors import LlmError
from parley.llm.answers import get_numbered
from parley.llm.job import Job
from parley.ports import ChatModel
from parley.profile.entries import ProfileEntry
from parley.profile.lines import sort_by_date
from parley.records import Value
from parley.rooms.debate import MAX_MESSAGE_LENGTH, Message, Source
from parley.rooms.proposals import Proposal

log = logging.getLogger(__name__)


class OpenAnswer(Value):
    """Your answer to one question, and the numbers of the entries behind it."""

    question: int
    text: str
    used: tuple[int, ...] = ()


class OpenAnswers(Value):
    """One for each question that the entries answer."""

    answers: tuple[OpenAnswer, ...]


async def _write_answers(
    model: ChatModel, data: Mapping[str, object], asked: Sequence[Message], sources: Sequence[Source]
) -> list[Message]:
    """Have the LLM answer questions from numbered entries. The messages have no ID or person yet."""

    def read(written: OpenAnswers) -> list[Message]:
        """Return a message for each answered question. Raises ValueError if one is too long, or cites no entry."""
        answers: dict[int, Message] = {}
        for answer in written.answers:
            text = answer.text.strip()
            if not text:
                continue
            if not answer.used:
                raise ValueError("list the entries that you `used`, or leave the question out")
            if len(text) > MAX_MESSAGE_LENGTH:
                raise ValueError("the text is too long")

            answers[answer.question] = Message(
                kind="reply",
                id="",
                person="",
                text=text,
                by_twin=True,
                replies_to=get_numbered(asked, answer.question, "question").id,
                sources=tuple(source.id for source in sources),
                used=tuple(get_numbered(sources, number, "entry").id for number in dict.fromkeys(answer.used)),
            )
        return [answers[number] for number in sorted(answers)]

    numbered = {
        "asked": number_items([question.text for question in asked]),
        "entries": number_items([source.text for source in sources]),
    }
    return await ask_in_debate(model, OPEN_ANSWER_PROMPT, {**data, **numbered}, OpenAnswers, read)


ANSWER_OPENLY = Job("debate", llm=_write_answers, cached=False)
ANSWER_PRIVATELY = Job("debate", llm=partial(shortlist_entries, prompt=PRIVATE_ANSWER_PROMPT), cached=False)
WRITE_OBJECTION = Job("debate", llm=WRITE_POSITION.llm, cached=False)


class Answerer(Speaker):
    """Speaks for one person in a debate that has begun. It says nothing if they only vote, or if the LLM fails.

    The profile is searched for the mediator's questions alone, since an answer may be on quite another subject than the
    room's. No LLM expands them: its searches would be cached.
    """

    async def answer_openly(self, asked: Sequence[Message]) -> list[Message]:
        """Answer those of the posted questions that the released entries and posts can, and log what is cited."""
        model = self.model
        if model is None or not (asked and self._may_speak):
            return []
        data = self._build_prompt_data(debate=self.proposal.list_heard())

        async def write(selected: Sequence[ProfileEntry]) -> list[Message]:
            """Have the LLM answer from these entries and the person's posts, if there are any."""
            sources = self._list_sources(selected)
            return await ANSWER_OPENLY.run(model, data, asked, sources) if sources else []

        selected = await self.selector.select(self._entries, [question.text for question in asked])
        try:
            answers = await ask_with_fitting(write, selected)
        except LlmError as error:
            log.warning("a twin does not answer", extra={"code": error.code})
            return []

        await self.log_sources({id for answer in answers for id in answer.used})
        return [answer.replace(person=self.policy.profile.person) for answer in answers]

    async def answer_privately(self, asked: Sequence[str]) -> list[Source]:
        """Return and log the wordings that answer the mediator's private questions. Those are stored nowhere."""
        entries = sort_by_date([*self._entries, *self.policy.list_entries("mediator")])
        if self.model is None or not (asked and entries and self._may_speak):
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

    async def write_objection(self, proposal: Proposal, entry_ids: Sequence[str]) -> Message | None:
        """Object to a posted proposal from those of these entries that the group may hear, and log what is cited."""
        if self.model is None or not self._may_speak:
            return None

        data = self._build_prompt_data(proposal=proposal.list_lines(self.proposal))
        write = partial(WRITE_OBJECTION.run, self.model, OBJECTION_PROMPT, data)
        try:
            return await self._speak("objection", write, [entry for entry in self._entries if entry.id in entry_ids])
        except LlmError as error:
            log.warning("a twin does not object", extra={"code": error.code})
            return None

    @property
    def _may_speak(self) -> bool:
        """Whether the person lets their twin speak here."""
        return self.policy.mode == "speak_for_me" and not self.proposal.is_secret
