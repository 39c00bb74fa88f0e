"""An answer composed from evidence, without a model.

What is not in the card or the evidence is not known, and is said so. The answer names only evidence that it used.
"""

from actors.chat.answers.decisions import decided
from actors.chat.answers.opinions import opinion, yes_or_no
from actors.chat.answers.passages import Found, as_read, nearest, passage, unread
from actors.chat.answers.plain_facts import asked_for, best_sentence
from actors.chat.answers.portrait import portrait
from actors.chat.answers.preferences import budget, dealbreakers, meal, past, relations, skills, tastes
from actors.chat.answers.shortlist import shortlist
from actors.chat.answers.time import about_time
from actors.chat.question_context import DONT_KNOW, Asked, QuestionContext, Reply, unknown
from actors.matching.preference_match import Similarity
from actors.matching.similarity import Meaning
from memory.recall.query import first_person
from parley.ports import Reader

UNRELATED = 0.15
"""Cosine that some sentence has to reach for any to be read."""


async def read_and_compose(asked: Asked, meaning: Meaning, reader: Reader | None) -> Reply:
    """As `compose`, but what the card does not answer is looked for by the reader. Raises RetrievalError."""
    if reader is None:
        return await meaning.judge(lambda similarity: compose(asked, similarity))
    by_card = await meaning.judge(lambda similarity: _by_card(QuestionContext(asked, similarity)))
    if by_card is not None and by_card.known:
        return by_card
    listed = await meaning.judge(lambda similarity: shortlist(QuestionContext(asked, similarity)))
    found: list[Found] = []
    if any(each.signs.near >= UNRELATED for each in listed):
        question = first_person(asked.question, [asked.card.name])
        found = as_read(listed, await reader.read(question, [each.place.sentence for each in listed]))
    return passage(found) or by_card or nearest(found) or unknown(DONT_KNOW)


def compose(asked: Asked, similarity: Similarity) -> Reply:
    """Answer from what is known, in the first person; "I don't know" when it is not known."""
    context = QuestionContext(asked, similarity)
    if (by_card := _by_card(context)) is not None:
        return by_card
    found = unread(shortlist(context))
    return passage(found) or best_sentence(context) or nearest(found) or unknown(DONT_KNOW)


def _by_card(context: QuestionContext) -> Reply | None:
    """What has to be worked out of typed values: free time, all that is ruled out, a portrait."""
    if context.reading.kind == "hello":
        return Reply(answer=f"Hello! I'm {context.card.name}'s twin. What would you like to know?")
    return asked_for(context) or portrait(context) or _by_kind(context) or past(context)


def _by_kind(context: QuestionContext) -> Reply | None:
    match context.reading.kind:
        case "decision":
            return decided(context)
        case "availability":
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
