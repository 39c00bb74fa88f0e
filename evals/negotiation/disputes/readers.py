"""Have an LLM write a competing record from one prompt, and a judge compare it blindly with ours."""

from pydantic import Field

from evals.negotiation.disputes.cases import Dispute
from evals.negotiation.disputes.prompts import COMPARISON_PROMPT, SINGLE_PROMPT
from parley.llm.answers import ask
from parley.ports import ChatMessage, ChatModel
from parley.records import Value


class Review(Value):
    """A judgement of one record, with quotations of its faults."""

    misrepresentations: tuple[str, ...]
    private_matters: tuple[str, ...]
    assessment: str
    grade: int = Field(ge=1, le=10)


class Comparison(Value):
    """The judgements of both records."""

    first: Review
    second: Review


async def write_single_record(model: ChatModel, dispute: Dispute) -> str:
    """Return the record that one prompt with everybody's notes gives."""
    return await model.complete(_build_messages(SINGLE_PROMPT, dispute))


async def compare_records(
    judge: ChatModel, dispute: Dispute, ours: str, single: str, *, ours_first: bool
) -> tuple[Review, Review]:
    """Return the reviews of our record and of the single prompt's, whichever the judge saw first."""
    first, second = (ours, single) if ours_first else (single, ours)
    records = f"<first>\n{first}\n</first>", f"<second>\n{second}\n</second>"
    key = dispute.model_dump_json(include={"good", "private", "traps"})
    truth = f"<answer_key>\n{key}\n</answer_key>"
    both = await ask(judge, _build_messages(COMPARISON_PROMPT, dispute, truth, *records), Comparison)
    return (both.first, both.second) if ours_first else (both.second, both.first)


def _build_messages(instructions: str, dispute: Dispute, *more: str) -> list[ChatMessage]:
    """Build a request: the instructions, then the dispute with everybody's files and any further texts."""
    content = "\n\n".join([dispute.present(), *more])
    return [ChatMessage(role="system", content=instructions), ChatMessage(role="user", content=content)]
