"""What the LLM is asked to write for each kind of step, and the checks of its form."""

import json
from collections.abc import Mapping
from typing import NamedTuple

from pydantic import ValidationError

from actors.matching.llm.context import DATA_ONLY
from parley.errors import LlmError
from parley.ports import ChatMessage, ChatModel
from parley.records import Value

_MAX_CHARS = 200  # the longest name of an issue

_INTERVIEW_PROMPT = f"""\
You interview one person, so that their digital twin can vote as they would in a group's `project`. `known` has \
their answers so far. `asked` has this interview's questions, answered or skipped.
- Stay with what this group has to decide: its `open_questions`, and what else a project like it must settle. Ask \
nothing that is known or asked already, or that the project's notes have settled.
- Ask one thing at a time, in plain words, in at most 25 words. An option has at most 15. Each question must make \
sense when read alone. Options are things to do or have, never things to drop. Do not lead, praise or greet.
- Never ask about health, faith, income, passwords or particular people, and repeat no personal detail.
- Write in the language of the person's own words or, without any, in that of the project.
{DATA_ONLY}"""


class InterviewTask(NamedTuple):
    """An `instruction` to write at most so many `questions`, each with exactly so many `options`."""

    instruction: str
    questions: int = 1
    options: int = 0


OPEN = InterviewTask(
    "Write one open question, without options, about what matters to them in this project. Name its subject. It must "
    "not be answerable with yes or no."
)
REASON = InterviewTask(
    "Write one follow-up, without options, on their reply to the last question in `asked`. Name its main point, and "
    "ask why that matters to them. If they have said why, ask when they would make an exception."
)
TRADE_OFFS = InterviewTask(
    "Write four trade-offs that this group could face, on different matters, where you cannot tell what the person "
    "would pick. Each is a new question with exactly two concrete options. Each option names what it gains and what "
    "it gives up, and reasonable people would pick either.",
    questions=4,
    options=2,
)
PROPOSALS = InterviewTask(
    "Write six proposals on which to test the twin. Each is a question that the group could vote on, with exactly one "
    "concrete option. First take options of `open_questions` that the person has not rated, copying the question and "
    "the option exactly; then invent others. Include some that they would welcome and some that they would oppose, "
    "but none that only repeats an answer.",
    questions=6,
    options=1,
)


class DraftQuestion(Value):
    """A question, and its options if it has any."""

    question: str
    options: tuple[str, ...] = ()


class DraftQuestions(Value):
    """Questions for an interview."""

    questions: tuple[DraftQuestion, ...]


async def draft_questions(model: ChatModel, task: InterviewTask, data: Mapping[str, object]) -> list[DraftQuestion]:
    """Return the model's distinct, well-formed questions about `data`. Raises LlmError if there is none."""
    messages = [
        ChatMessage(role="system", content=f"{_INTERVIEW_PROMPT}\n\n{task.instruction}"),
        ChatMessage(role="user", content=json.dumps(data, ensure_ascii=False)),
    ]
    try:
        written = DraftQuestions.model_validate_json(await model.complete(messages, schema=DraftQuestions))
    except ValidationError:
        raise LlmError("the model did not return a list of questions") from None
    drafts = []
    for each in written.questions:
        question, *options = texts = [" ".join(text.split()) for text in (each.question, *each.options)]
        is_readable = all(0 < len(text) <= _MAX_CHARS for text in texts)
        if is_readable and len(options) == len(set(map(str.casefold, options))) == task.options:
            drafts.append(DraftQuestion(question=question, options=tuple(options)))
    if not drafts:
        raise LlmError("none of the model's questions had the form that was asked for")
    return list(dict.fromkeys(drafts))[: task.questions]
