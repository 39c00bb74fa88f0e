"""Predict one person's ratings: by their twin, and by each baseline."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from evals.faithfulness.bench_twin import NOW, BenchEmbedder, BenchTwin
from evals.opinions.data import Respondent
from evals.opinions.prompts import DIRECT_PROMPT
from parley.llm.answers import ask
from parley.ports import ChatMessage, ChatModel
from parley.profile.decisions import CHOSEN_SCORE, NOT_CHOSEN_SCORE
from parley.profile.estimates import Estimate
from parley.records import Value
from parley.rooms.submissions import MAX_SCORE

type Prediction = Mapping[str, Estimate]
"""An estimate by the text of each option."""

_NAME = "Robin"


class _Agreement(Value):
    option: int
    probability: float


class _Reading(Value):
    """One prediction for each option."""

    predictions: tuple[_Agreement, ...]


@dataclass(frozen=True)
class Twins:
    """Builds twins that use `model`, or work offline if it is None."""

    embedder: BenchEmbedder
    model: ChatModel | None

    async def build_empty(self) -> BenchTwin:
        """Return a twin that knows nothing."""
        return await BenchTwin(self.embedder, _NAME, model=self.model).activate()

    async def build(self, person: Respondent) -> BenchTwin:
        """Return a twin that knows the person's answers and earlier choices."""
        twin = await self.build_empty()
        for question, chosen, other in person.choices:
            await twin.rate(question, {chosen: CHOSEN_SCORE, other: NOT_CHOSEN_SCORE})
        await twin.import_file(*person.build_file(_NAME, NOW))
        await twin.twin.editor.refresh_values(force=True)
        return twin


async def ask_twin(twin: BenchTwin, question: str, texts: Sequence[str]) -> Prediction:
    """Return a twin's estimates. Raises ValueError if its LLM failed, which would mix the two modes."""
    record = await twin.recommend(question, texts)
    estimates = {}
    for advice in record.advice:
        rating = advice.rating
        estimates[advice.label] = Estimate(
            rating.score,
            rating.confidence,
            basis=rating.basis,
            explanation=rating.explanation,
            by_llm=twin.model is not None,
        )
    return estimates


async def read_directly(model: ChatModel, person: Respondent) -> Prediction:
    """Give an LLM the twin's whole input in one prompt. An option that it skips gets no opinion. Raises LlmError."""
    options = dict(enumerate(person.texts, 1))
    data = {
        "answers": [{"question": question, "answer": answer} for question, answer in person.answers],
        "choices": [{"question": asked, "chose": chosen, "over": other} for asked, chosen, other in person.choices],
        "question": person.question,
        "options": options,
    }
    content = json.dumps(data, ensure_ascii=False)
    messages = [ChatMessage(role="system", content=DIRECT_PROMPT), ChatMessage(role="user", content=content)]

    reading = await ask(model, messages, _Reading)
    found = {prediction.option: prediction.probability for prediction in reading.predictions}
    return convert_probabilities({text: found.get(number, 0.5) for number, text in options.items()})


def convert_probabilities(agreement: Mapping[str, float]) -> Prediction:
    """Express probabilities of agreement as estimates."""
    return {text: Estimate(MAX_SCORE * p, max(p, 1 - p), basis="inferred") for text, p in agreement.items()}
