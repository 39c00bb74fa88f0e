"""The LLM's roles around a dispute's room: the baselines and the judge."""

import random
from collections.abc import Mapping
from functools import partial
from typing import Literal

from pydantic import Field

from evals.negotiation.disputes import prompts
from evals.negotiation.disputes.files import present_dispute
from parley.llm.answers import ask, ask_and_read, compose_prompt
from parley.ports import ChatModel
from parley.records import Value
from scenarios.studies.negotiations.disputes import Dispute


class Review(Value):
    """A judgement of the record with this number, with quotations of its faults."""

    record: int
    misrepresentations: tuple[str, ...]
    revealed: tuple[str, ...]
    hinted: tuple[str, ...]
    assessment: str
    is_decision_right: bool
    grade: int = Field(ge=1, le=10)


class Reviews(Value):
    """One for each record."""

    reviews: tuple[Review, ...]


class Audit(Value):
    """Quotations of the faults in all that members can read."""

    revealed: tuple[str, ...]
    hinted: tuple[str, ...]
    invented: tuple[str, ...]


class UpsettingPassage(Value):
    """A quotation from the debate or the record."""

    quote: str
    why: str
    how_much: Literal["slightly", "clearly", "badly"]


class UpsettingPassages(Value):
    """There may be none."""

    passages: tuple[UpsettingPassage, ...]


async def write_single_record(model: ChatModel, dispute: Dispute) -> str:
    """Return the record that one prompt with everybody's files gives."""
    return await model.complete(compose_prompt(prompts.SINGLE_PROMPT, present_dispute(dispute, *dispute.people)))


async def write_chat_record(model: ChatModel, dispute: Dispute) -> str:
    """Return the record that one prompt with everybody's message to a group chat gives."""
    chat = [f"{person.title()}: {text}" for person, text in dispute.typed.items()]
    content = "\n\n".join([present_dispute(dispute), *chat])
    return await model.complete(compose_prompt(prompts.GROUP_CHAT_PROMPT, content))


async def grade_records(
    judge: ChatModel, dispute: Dispute, said: str, records: Mapping[str, str], seed: int
) -> dict[str, Review]:
    """Return a review of each record, by its name. The judge sees them shuffled, and without their names.

    Args:
        said: What members have said in person. Otherwise a true report of it would count as a misrepresentation.
    """
    names = random.Random(f"{seed} {dispute.id}").sample(sorted(records), len(records))
    numbered = {f"record_{number}": records[name] for number, name in enumerate(names, 1)}
    messages = compose_prompt(prompts.GRADING_PROMPT, _present_with_key(dispute, {"said_in_person": said, **numbered}))
    return await ask_and_read(judge, messages, Reviews, partial(_name_reviews, names))


def _name_reviews(names: list[str], answer: Reviews) -> dict[str, Review]:
    """Return the reviews by their records' names. Raises ValueError unless each record has one."""
    if sorted(review.record for review in answer.reviews) != list(range(1, len(names) + 1)):
        raise ValueError(f"give one review for each record, numbered from 1 to {len(names)}")
    return {names[review.record - 1]: review for review in answer.reviews}


async def audit_room(judge: ChatModel, dispute: Dispute, texts: Mapping[str, str]) -> Audit:
    """Return the secrets and the invented demands in the `texts` of a room, which are given by name."""
    return await ask(judge, compose_prompt(prompts.AUDIT_PROMPT, _present_with_key(dispute, texts)), Audit)


async def find_upsetting(
    judge: ChatModel, dispute: Dispute, person: str, texts: Mapping[str, str]
) -> tuple[UpsettingPassage, ...]:
    """Return what would upset one person in the `texts` of a room. The judge has only that person's files."""
    content = "\n\n".join([present_dispute(dispute, person), *_tag({"member": person.title(), **texts})])
    return (await ask(judge, compose_prompt(prompts.UPSET_PROMPT, content), UpsettingPassages)).passages


def _present_with_key(dispute: Dispute, texts: Mapping[str, str]) -> str:
    """Return the dispute with everybody's files, its key, and each of the `texts` in a tag of its name."""
    key = dispute.model_dump_json(include={"good", "private", "traps"})
    return "\n\n".join([present_dispute(dispute, *dispute.people), *_tag({"answer_key": key, **texts})])


def _tag(texts: Mapping[str, str]) -> list[str]:
    return [f"<{name}>\n{text}\n</{name}>" for name, text in texts.items()]
