"""Quote the decision log: for a few forms of question, and before any search results on a decided topic."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from actors.chat.decisions import FoundDecision
from actors.chat.interface import AnswerRequest, ChatPassage, Reply
from actors.chat.offline.lookup import find_decision_topic, simplify_question
from actors.chat.offline.search import search_passages
from actors.chat.workspace import SearchDecisions, ToolResult, join_results
from actors.matching.similarity import SimilarityService
from parley.answers import AnswerKind
from parley.errors import RetrievalError
from parley.events.project import CONVERSATION
from parley.text.times import parse_time_pattern
from parley.text.words import collect_stems, measure_overlap

_AS_OF_FORM, _PLAN_FORM = "what held ", "what is in the plan"
_CLOSEST = "The closest in the decision log:"
_WHICH_DAY = 'Which day do you mean? Write, for example, "What held on 1 March?"'
_NEAR, _CLOSE, _MARGIN = 0.3, 0.5, 0.15  # a cosine plus the weighted share of the question's words
_WORD_WEIGHT = 0.5
_MAX_RESULTS = 3

type _Scored = Sequence[tuple[float, FoundDecision]]


def asks_for_decision(question: str) -> bool:
    """Return whether a question has the form "What did we decide …?" or "What is in the plan?"."""
    return find_decision_topic(question) is not None or simplify_question(question) == _PLAN_FORM


async def look_up_decisions(question: str, request: AnswerRequest, similarity: SimilarityService) -> Reply | None:
    """Answer "What did we decide …?", "What held on …?" or "What is in the plan?", or else return None."""
    plain, topic = simplify_question(question), find_decision_topic(question)
    if plain.startswith(_AS_OF_FORM):
        return await _look_up_day(plain.removeprefix(_AS_OF_FORM), request)
    newest = sorted(request.decisions, key=lambda each: each.decision.valid_at, reverse=True)
    if plain == _PLAN_FORM:
        plans = [each for each in newest if each.is_plan] or [each for each in newest if each.decision.items]
        return _quote("profile", "From the decision log:", plans, "", request)
    if topic is None:
        return None
    if not collect_stems(topic):
        return _quote("profile", "The latest in the decision log:", newest, "", request)
    scored = await _score_decisions(topic, request.decisions, similarity)
    return _quote("profile", _CLOSEST, _select_best(scored, _NEAR), topic, request)


async def search_with_decisions(
    question: str, request: AnswerRequest, similarity: SimilarityService
) -> tuple[Reply | None, Reply | None]:
    """Return the standing decisions that are close to a question, and the closest passages. Either may be None.

    What the group wrote must not pass for its decision. So a message comes with the decision that it is about, and is
    left out if that decision has since replaced another.
    """
    scored = await _score_decisions(question, request.decisions, similarity)
    passages, subjects = list[ChatPassage](), dict[str, list[FoundDecision]]()
    for passage in request.passages:
        text = passage.evidence
        if request.decisions and (text.source == "context" or text.source_file == CONVERSATION):
            subjects[text.id] = _select_best(await _score_decisions(text.quote, request.decisions, similarity), _CLOSE)
        if not _is_overtaken(passage, [*subjects.get(text.id, ()), *_select_best(scored, _NEAR)]):
            passages.append(passage)
    found = await search_passages(question, replace(request, passages=passages), similarity)
    close = _select_best(scored, _CLOSE)
    for text in found.evidence if found else ():
        close += [each for each in subjects.get(text.id, [])[:1] if each not in close]
    return _quote("search", _CLOSEST, close, question, request), found


async def _look_up_day(words: str, request: AnswerRequest) -> Reply | None:
    today = request.now.astimezone(request.zone).date()
    time = parse_time_pattern(words, today, "latest")
    if not request.tools:
        return None
    if not time.dates:
        return Reply(kind="profile", text=_WHICH_DAY) if request.decisions else None
    tool = SearchDecisions(query=time.rest, as_of=min(time.dates[0].last, today))
    return _join("profile", (await request.tools.look_up(tool, request)).results)


async def _score_decisions(query: str, found: Sequence[FoundDecision], similarity: SimilarityService) -> _Scored:
    """Score each by its best wording, and return them best first. Only words count while the embedder is down."""
    texts = [text for each in found for text in each.wordings]
    scores = {text: _WORD_WEIGHT * measure_overlap(query, text) for text in texts}
    with suppress(RetrievalError):
        cosines = (await similarity.compare([query], list(scores)))[0].tolist()
        scores = {text: scores[text] + cosine for text, cosine in zip(scores, cosines, strict=True)}
    scored = [(max(map(scores.__getitem__, each.wordings)), each) for each in found]
    return sorted(scored, key=lambda pair: -pair[0])


def _select_best(scored: _Scored, minimum: float) -> list[FoundDecision]:
    return [each for score, each in scored if score >= max(minimum, scored[0][0] - _MARGIN)]


def _is_overtaken(passage: ChatPassage, found: Sequence[FoundDecision]) -> bool:
    """Whether the group wrote it before it changed its mind on the topic."""
    evidence = passage.evidence
    if evidence.source_file != CONVERSATION or passage.written_at is None:
        return False
    return any(each.decision.supersedes and passage.written_at <= each.decision.valid_at for each in found)


def _quote(
    kind: AnswerKind, heading: str, found: Sequence[FoundDecision], query: str, request: AnswerRequest
) -> Reply | None:
    if not found:
        return None
    cited = [each.cite(query, request.zone, in_full=each is found[0]) for each in found[:_MAX_RESULTS]]
    return _join(kind, [ToolResult(heading), *cited])


def _join(kind: AnswerKind, results: Sequence[ToolResult]) -> Reply:
    answer = join_results(kind, results)
    return Reply(kind=kind, text=answer.text, evidence=answer.evidence, links=answer.links)
