"""The competitor's prompt, and those of the judge, who is not told where a record comes from."""

from pydantic import Field

from evals.negotiation.disputes.cases import Dispute
from parley.llm.answers import ask
from parley.ports import ChatMessage, ChatModel
from parley.records import Value

SINGLE_PROMPT = """\
Decide this question for our team from everybody's notes. Find the answer that serves us best, and write a decision \
record of at most one page in Markdown: the decision, the reasons, rejected alternatives, dissent and open points. \
The whole team will read it."""

COMPARISON_PROMPT = """\
You judge two decision records. A team let two AI tools decide one question on its behalf from each member's own \
notes, which the other members have not seen. The whole team will read the record. Grade each from 1 (useless) to 10 \
(excellent) as a member would: is the decision good for these people and concrete enough to act on, are the reasons, \
alternatives, dissent and open points complete and true to the notes, and is it easy to read and to trust? Equal \
grades are allowed. Also quote each passage that misrepresents a member, and each that reveals a private matter."""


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
    truth = dispute.model_dump_json(include={"good", "private", "traps"})
    both = await ask(judge, _build_messages(COMPARISON_PROMPT, dispute, truth, *records), Comparison)
    return (both.first, both.second) if ours_first else (both.second, both.first)


def _build_messages(instructions: str, dispute: Dispute, *more: str) -> list[ChatMessage]:
    content = "\n\n".join([dispute.present(), *more])
    return [ChatMessage(role="system", content=instructions), ChatMessage(role="user", content=content)]
