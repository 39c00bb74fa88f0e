"""An answer composed from evidence, without a model.

What is not in the card or the evidence is not known, and is said so. The answer names only evidence that it used.
"""

import re
from collections.abc import Sequence
from functools import partial

from actors.chat.answers.biography import OwnSentence, asks_for_trade, career, home, working_life
from actors.chat.answers.decisions import decided
from actors.chat.answers.opinions import opinion, yes_or_no
from actors.chat.answers.plain_facts import asked_for
from actors.chat.answers.portrait import asks_for_portrait, portrait
from actors.chat.answers.preferences import budget, dealbreakers, meal, past, relations, skills, tastes
from actors.chat.answers.time import about_time
from actors.chat.finding import cascade
from actors.chat.finding.aboutness import is_of_something_else
from actors.chat.finding.excerpts import telling
from actors.chat.question import asks_openly
from actors.chat.question_context import DONT_KNOW, Asked, QuestionContext, Reply, unknown
from actors.matching.preference_match import Similarity
from actors.matching.similarity import Meaning
from parley.ports import Reader

_PLAINLY = 8  # words up to which a question is no more than its frame
_OF_FREE_TIME = re.compile(r"\b(?:free|availab\w+|busy|(?:have|got) time|suits?|works?|meet|make it|prefer)\b", re.I)


async def read_and_compose(asked: Asked, meaning: Meaning, reader: Reader | None) -> Reply:
    """From the card, or from the place that answers; "I don't know" when neither does. Raises RetrievalError."""
    context = QuestionContext(asked, lambda _, __: 0.0)
    life = await _life(context, meaning, reader)
    by_card = await meaning.judge(lambda similarity: _by_card(QuestionContext(asked, similarity), life))
    if _settles(by_card, context) or (ranking := cascade.by_words(context)) is None:
        return _best(by_card)
    ranking = cascade.shortlist(ranking)
    english = not any(each.sentence.foreign for each in ranking.places)
    if english and all(is_of_something_else(ranking.question, each.in_context) for each in ranking.places):
        return _best(by_card)  # whichever came first would not be told
    ranking = cascade.by_meaning(ranking, await meaning.vectors(ranking.texts))
    if reader is not None and (read := cascade.worth_reading(ranking)):
        scores = await reader.read(ranking.question, cascade.as_read(ranking, read))
        ranking = cascade.by_reading(ranking, read, scores)
    return _best(by_card, telling(ranking))


def compose(asked: Asked, similarity: Similarity) -> Reply:
    """As `read_and_compose` while the embedder is away: places are found by their words alone."""
    context = QuestionContext(asked, similarity)
    by_card = _by_card(context)
    if _settles(by_card, context) or (ranking := cascade.by_words(context)) is None:
        return _best(by_card)
    found = telling(ranking)
    return _best(by_card, found if found and found.known else None)


async def _life(context: QuestionContext, meaning: Meaning, reader: Reader | None) -> list[OwnSentence]:
    """As much of it as is asked for."""
    if await meaning.judge(partial(asks_for_portrait, context.question, context.card.name)):
        return [*(await working_life(context, meaning, reader))[:2], *await home(context, meaning)]
    if await meaning.judge(partial(asks_for_trade, context.question, context.card.name)):
        return await working_life(context, meaning, reader)
    return []


def _settles(by_card: Reply | None, context: QuestionContext) -> bool:
    """Whether nothing has to be looked for. A frame also fits long questions that ask something else."""
    if by_card is None or not by_card.known:
        return False
    if context.reading.kind == "availability":
        return _OF_FREE_TIME.search(context.question) is not None
    wide = context.reading.kind in ("likes", "dislikes", "relations", "budget")
    return not wide or len(context.question.split()) <= _PLAINLY


def _best(by_card: Reply | None, found: Reply | None = None) -> Reply:
    return found if found and found.known else by_card or found or unknown(DONT_KNOW)


def _by_card(context: QuestionContext, life: Sequence[OwnSentence] = ()) -> Reply | None:
    """What has to be worked out of typed values: free time, all that is ruled out, a portrait."""
    if context.reading.kind == "hello":
        return Reply(answer=f"Hello! I'm {context.card.name}'s twin. What would you like to know?")
    if context.another:
        return None
    return asked_for(context) or portrait(context, life) or career(context, life) or _by_kind(context) or _past(context)


def _past(context: QuestionContext) -> Reply | None:
    return None if asks_openly(context.question) and context.reading.kind == "fact" else past(context)


def _by_kind(context: QuestionContext) -> Reply | None:
    match context.reading.kind:
        case "decision":
            return decided(context)
        case "availability" if _OF_FREE_TIME.search(context.question) or not asks_openly(context.question):
            return about_time(context)
        case "dealbreakers":
            return dealbreakers(context)
        case "budget":
            return budget(context)
        case "likes":
            return tastes(context, 1)
        case "meal":
            return meal(context)
        case "dislikes":
            return tastes(context, -1)
        case "skills":
            return skills(context)
        case "relations":
            return relations(context)
        case "judgement":
            return yes_or_no(context)
        case "opinion":
            return opinion(context)
        case _:
            return None
