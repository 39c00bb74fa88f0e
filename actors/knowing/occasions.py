"""Have an LLM judge whether a question is about the occasions for which a person has entries."""

import asyncio
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Literal

from pydantic import Field

from actors.knowing.prompts import OCCASIONS_PROMPT
from parley.errors import LlmError
from parley.llm.answers import ask_and_read, compose_prompt, require_numbers
from parley.llm.job import Job
from parley.ports import ChatModel
from parley.profile.base import Limit
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.scope import QUESTION, Fit, Fits
from parley.records import Value
from parley.rooms.question import RoomQuestion

_MAX_OPTION_CHARS = 1_000
_REMEMBERED_QUESTIONS = 64
_MAX_UNJUDGED = 12  # The wishes for more occasions would crowd a prompt.


class OccasionFit(Value):
    """Whether the question is about one occasion."""

    occasion: int
    applies: Literal["yes", "no", "unclear"]
    only_to: tuple[int, ...] = Field(default=(), description="With yes: the options of this kind, if others are not")


class OccasionFits(Value):
    """One for each occasion that is required or may apply."""

    fits: tuple[OccasionFit, ...]


@dataclass
class JudgedOccasions:
    """What the LLM has said so far about one question, by occasion. A twin's parallel calls wait for each other."""

    fits: dict[str, Mapping[str, Fit]] = field(default_factory=dict)
    lock: asyncio.Lock = field(default_factory=asyncio.Lock)


def remember_occasions() -> Callable[..., JudgedOccasions]:
    """Return one twin's memory: a function that gives the same record for the same key, of the latest questions."""

    @lru_cache(_REMEMBERED_QUESTIONS)
    def recall(*_key: str) -> JudgedOccasions:
        return JudgedOccasions()

    return recall


async def judge_occasions(profile: Profile, question: RoomQuestion, model: ChatModel, judged: JudgedOccasions) -> Fits:
    """Ask the LLM whether a question is about each occasion, such as "lunch", to which an entry is restricted.

    It gets only those that are not `judged` yet, and its answers are added there. If it fails, the result lacks them.
    A person can have hundreds of occasions, so one that it leaves out does not apply. It must answer for hard limits.

    Nothing is asked if code needs no answer: the LLM that speaks or rates reads a wish together with its occasion.
    """
    narrow = [entry for entry in profile.current if entry.scope.occasion and not entry.unused]
    entries = [entry for entry in narrow if entry.scope.project in (None, question.project)]
    if not entries:
        return {}

    occasions = {str(entry.scope.occasion) for entry in entries}
    of_limits = {str(entry.scope.occasion) for entry in entries if entry.value.is_hard}
    if len(occasions) <= _MAX_UNJUDGED and not _bear_on_limits(entries, profile):
        return {occasion: {QUESTION: "unclear"} for occasion in occasions}

    async with judged.lock:
        if new := sorted(occasions - judged.fits.keys()):
            with suppress(LlmError):  # The call for the verdicts reports an outage.
                judged.fits.update(await JUDGE_OCCASIONS.run(model, new, of_limits, question))
        return dict(judged.fits)


def _bear_on_limits(entries: Sequence[ProfileEntry], profile: Profile) -> bool:
    """Return whether any of the entries is a limit or an exception to one, which code has to apply."""
    if any(isinstance(entry.value, Limit) for entry in entries):
        return True
    by_id = {entry.id: entry for entry in entries}
    return any(limit.find_exceptions(by_id) for limit in profile.limits)


async def _ask_llm(
    model: ChatModel, occasions: Sequence[str], of_limits: Collection[str], question: RoomQuestion
) -> Fits:
    """Have the LLM say for each occasion whether the question, or only some of its options, is of that kind."""
    subjects: dict[int, str] = {}
    options: dict[int, str] = {}
    for listed in question.lists:
        for number, option in enumerate(listed.options, len(subjects) + 1):
            subjects[number] = option.id
            options[number] = f"{listed.name}: {'; '.join(question.list_lines(option))[:_MAX_OPTION_CHARS]}"
    numbered = dict(enumerate(occasions, 1))
    required = [number for number, occasion in numbered.items() if occasion in of_limits]

    def read(answer: OccasionFits) -> Fits:
        """Map each occasion to whether it applies to the question and its options. Raises ValueError if invalid."""
        answered = [fit.occasion for fit in answer.fits]
        require_numbers(answered, numbered, "occasion")
        if any(answered.count(number) != 1 for number in required):
            raise ValueError("answer once for each number in `required`")

        fits: dict[str, dict[str, Fit]] = {occasion: {QUESTION: "no"} for occasion in occasions}
        for fit in answer.fits:
            require_numbers(fit.only_to, subjects, "option")
            found: dict[str, Fit] = {QUESTION: "unclear" if fit.only_to else fit.applies}
            if fit.only_to:
                for id in subjects.values():
                    found[id] = "no"
            for number in fit.only_to:
                found[subjects[number]] = "yes" if fit.applies == "yes" else "unclear"
            fits[numbered[fit.occasion]] = found
        return fits

    project = [*question.context[-1:], question.description]
    data = {
        "project": project,
        "question": f"{question.text}\n{question.planner_text}".strip(),
        "asked_on": f"{question.asked_at.astimezone(question.zone):%a %Y-%m-%d}",
        "options": options,
        "occasions": numbered,
        "required": required,
    }
    return await ask_and_read(model, compose_prompt(OCCASIONS_PROMPT, data), OccasionFits, read)


JUDGE_OCCASIONS = Job("judge", llm=_ask_llm)
