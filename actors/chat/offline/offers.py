"""Find the tool or command whose description is nearest to a message, and fill in its arguments.

The result is a guess, so it is only ever offered.
"""

from collections.abc import Mapping, Sequence
from datetime import timedelta

from pydantic import ValidationError

from actors.chat.interface import AnswerRequest, ToolRunner
from actors.chat.offline.availability import find_intervals
from actors.chat.tool_schemas import (
    MAX_DAYS,
    MAX_OPTION_LENGTH,
    MIN_QUESTION_LENGTH,
    CastVote,
    CheckCalendar,
    ExplainDecision,
    ListWaiting,
    OpenRoom,
    Recommend,
)
from actors.matching.similarity import SimilarityService
from parley.ports import Tool
from parley.text.words import collect_stems, measure_overlap

ABILITIES = (
    "Without an LLM I can note what you tell me, search your notes, check your calendar, recommend something, explain "
    "a decision, list what is waiting for you, ask a group, and cast your vote. You can also have me forget something, "
    "keep it private, or stop using it."
)

_DESCRIPTIONS = {
    "help": ("What can you do?", "Explain how to use this chat."),
    "check_calendar": ("List my appointments and free time in the calendar.", "What is planned for that day or week?"),
    "recommend": (
        "Recommend something, or suggest ideas.",
        "Which should I choose?",
        "Should I pick it or not?",
        "What should I eat, do or buy?",
        "Where should I go?",
    ),
    "explain_decision": (
        "Why is that?",
        "Explain why that option won.",
        "What is the result of the poll?",
        "Who has voted, and how?",
    ),
    "list_waiting": ("Is anything waiting for my answer?", "List what is new or unread in my inbox."),
    "open_room": ("Ask the group whether we should do it.", "Open a new poll for everybody."),
    "vote_for": ("Cast my vote for it.", "Count me in for that option."),
    "vote_against": ("Cast my vote against it.", "Count me out for that option."),
    "keep_private": (
        "Keep it private, and hide it from the group.",
        "Do not share or mention it.",
        "I don't want other people to know about it.",
    ),
    "share": ("It is no longer private.", "You may tell the others about it."),
    "do_not_use": ("Ignore it when you vote or decide for me.", "Stop using it, and do not consider it."),
    "forget": ("Forget what I said about it.", "Delete what you know about it."),
}
_MIN_TARGET_SCORE = 0.35
_FAINT = 0.2  # a cosine below which the rooms are not worth loading
_OPENING_WORDS, _OPENING_WEIGHT = 4, 0.65
_DEFAULT_DAYS = 7

type _Targets = Sequence[Mapping[str, object]]


async def score_abilities(message: str, masked: str, similarity: SimilarityService) -> dict[str, float]:
    """Return how near a message is to each ability, by name, as a cosine. Raises RetrievalError.

    A sentence's embedding is mostly about its topic. So its opening words, which tend to say what is wanted, are
    compared too, and so is `masked`: the message without its subject.
    """
    opening = " ".join(message.split()[:_OPENING_WORDS])
    scores = {}
    for name, descriptions in _DESCRIPTIONS.items():
        texts = [opening, message, masked]
        if name == "open_room":  # What follows a colon is the group's question.
            texts.append(message.partition(": ")[0])
        cosines = await similarity.compare(texts, descriptions)
        cosines[0] *= _OPENING_WEIGHT
        scores[name] = float(cosines.max())
    return scores


async def rescore_room_abilities(
    scores: Mapping[str, float], request: AnswerRequest, tools: ToolRunner, similarity: SimilarityService
) -> dict[str, float]:
    """Score a message that may be about a vote again, without the option that it names. Raises RetrievalError."""
    if request.recorded or max(scores["vote_for"], scores["vote_against"]) < _FAINT:
        return {}
    message = request.command_text.strip()
    labels = [each.option for each in _list_votes(await tools.list_targets(request))]
    masked = await score_abilities(message, mask_subject(message, labels), similarity)
    return {name: max(scores[name], masked[name]) for name in ("vote_for", "vote_against", "explain_decision")}


def mask_subject(message: str, names: Sequence[str]) -> str:
    """Replace the words of the best-matching name with "it". Otherwise "olives" outweighs what to do with them."""
    stems = collect_stems(message)
    named = max((collect_stems(name) & stems for name in names), key=len, default=frozenset[str]())
    return " ".join("it" if collect_stems(word) & named else word for word in message.split())


async def find_nearest(message: str, texts: Sequence[str], similarity: SimilarityService) -> int | None:
    """Return the index of the text that a message is about, or None if none is close. Raises RetrievalError."""
    cosines = (await similarity.compare([message], texts))[0].tolist()
    scores = [cosine + measure_overlap(message, text) for cosine, text in zip(cosines, texts, strict=True)]
    best = max(scores, default=0.0)
    return scores.index(best) if best >= _MIN_TARGET_SCORE else None


async def fill_tool(name: str, request: AnswerRequest, tools: ToolRunner, similarity: SimilarityService) -> Tool | None:
    """Build the tool for an ability. Return None if it has none, or if the message names nothing to apply it to."""
    message = request.command_text.strip()
    match name:
        case "list_waiting":
            return ListWaiting()
        case "recommend":
            return Recommend(question=message)
        case "check_calendar":
            return _fill_days(request)
        case "explain_decision":
            return await _fill_room(message, await tools.list_targets(request), similarity)
        case "open_room":
            return await _fill_question(message, await tools.list_targets(request), similarity)
        case "vote_for" | "vote_against":
            votes = _list_votes(await tools.list_targets(request))
            index = await find_nearest(message, [each.option for each in votes], similarity)
            return None if index is None else votes[index].replace(against=name == "vote_against")
        case _:
            return None


async def _fill_room(message: str, targets: _Targets, similarity: SimilarityService) -> ExplainDecision | None:
    rooms = [each for each in targets if "room" in each]
    if not rooms:
        return None
    index = await find_nearest(message, [f"{each['question']} {each['options']}" for each in rooms], similarity)
    return ExplainDecision(room=str(rooms[index or 0]["room"]))


def _list_votes(targets: _Targets) -> list[CastVote]:
    votes = []
    for target in targets:
        options = target.get("options")
        if isinstance(options, list):
            labels = [each for each in options if 0 < len(each) <= MAX_OPTION_LENGTH]
            votes += [CastVote(room=str(target["room"]), option=label) for label in labels]
    return votes


def _fill_days(request: AnswerRequest) -> CheckCalendar | None:
    days = []
    for interval in find_intervals(request.command_text, request):
        days.append(interval.start.astimezone(request.zone).date())
        days.append((interval.end - timedelta.resolution).astimezone(request.zone).date())
    first = min(days, default=request.now.astimezone(request.zone).date())
    last = max(days, default=first + timedelta(_DEFAULT_DAYS - 1))
    try:
        return CheckCalendar(first_day=first, last_day=min(last, first + timedelta(MAX_DAYS - 1)))
    except ValidationError:  # no calendar covers that year
        return None


async def _fill_question(message: str, targets: _Targets, similarity: SimilarityService) -> OpenRoom | None:
    projects = [each for each in targets if "project" in each]
    question = message.partition(": ")[2] or message
    if not projects or len(question) < MIN_QUESTION_LENGTH:
        return None
    index = await find_nearest(message, [str(each["title"]) for each in projects], similarity)
    return OpenRoom(project=str(projects[index or 0]["project"]), question=question)
