"""The habits and faults of `test_llm_answers.py`, in the jobs that have no ability test."""

import re
from collections.abc import Sequence
from contextlib import suppress

from actors.chatting.job import TELL_OUTCOME
from actors.knowing.consolidation.job import CONSOLIDATE
from actors.knowing.relevance import WRITE_SEARCHES
from negotiation.debate.mediator_llm import PROBE_TEXT, READ_FACTS
from negotiation.questions.job import SUGGEST_QUESTIONS
from parley.errors import LlmUnusable
from parley.llm.type_notation import describe_schema
from parley.ports import ChatMessage
from parley.records import Value
from tests.integration.every_job import prepare_runs, write_right_answer
from tests.unit.parley.answer_habits import HABITS, Edit, swap


class EditedModel:
    def __init__(self, edit: Edit) -> None:
        self._edit = edit
        self.answers = list[str]()

    async def complete(self, messages: Sequence[ChatMessage], *, schema: type[Value]) -> str:
        right = write_right_answer([message.model_dump() for message in (describe_schema(schema), *messages)])
        self.answers.append(self._edit(right))
        return self.answers[-1]


def describe(result: object) -> str:
    """Return a result's `repr` without the quotes of context rules.

    A context rule's quote is copied from its source only after its job.
    """
    return re.sub(r"quote='[^']*', type=", "", repr(result))


async def test_a_habit_needs_no_repair_and_changes_no_result() -> None:
    runs = await prepare_runs()
    del runs[PROBE_TEXT]  # Nobody reads its answer.
    for run in runs.values():
        expected = await run(EditedModel(str))
        for habit, edit in HABITS.items():
            model = EditedModel(edit)
            result = None
            with suppress(LlmUnusable):
                result = await run(model)
            assert len(model.answers) == 1, (habit, model.answers[0])
            assert describe(result) == describe(expected) or habit == "a long reason", (habit, model.answers[0])


async def test_an_unknown_number_or_a_blank_label_gets_one_repair() -> None:
    runs = await prepare_runs()
    del runs[CONSOLIDATE]  # It drops a wrong pair, and keeps the others.
    for job in (WRITE_SEARCHES, TELL_OUTCOME, PROBE_TEXT, READ_FACTS, SUGGEST_QUESTIONS):  # They have no numbers.
        del runs[job]
    for run in runs.values():
        model = EditedModel(lambda text: swap(r"\b1\b", "99")(text).replace("Noodles", " "))
        with suppress(LlmUnusable):
            await run(model)
        assert len(model.answers) == 2, model.answers
