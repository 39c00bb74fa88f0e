"""Quote the decision log: for a few forms of question, and before any search results on a decided topic."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from actors.chat.decisions import FoundDecision
from actors.chat.interface import AnswerRequest, ChatPassage, Reply
from actors.chat.workspace import SearchDecisions, ToolResult, join_results
from actors.matching.similarity import SimilarityService
from offline.chat.lookup import find_decision_topic, simplify_question
from offline.chat.passages import search_passages
from offline.text.times import parse_time_pattern
from parley.chat import AnswerKind
from parley.errors import RetrievalError
from parley.profile.sources import CONVERSATION
from parley.text.words import collect_stems, measure_overlap

AS_OF_FORM = "what held "
_PLAN_FORM = "what is in the plan"
_CLOSEST = "The closest in the decision log:"
_WHICH_DAY = 'Which day do you mean? Write, for example, "What held on 1 March?"'
# A decision's score is a cosine plus the weighted share of the question's words.
_NEAR = 0.3
_CLOSE = 0.5
_MARGIN = 0.15  # below the best score
_WORD_WEIGHT = 0.5
_MAX_RESULTS = 3

type _Scored = Sequence[tuple[float, FoundDecision]]


def asks_for_decision(question: str) -> bool:
    """Return whether a question has the form "What did we decide …?" or "What is in the plan?"."""
    return find_decision_topic(question) is not None or simplify_question(question) == _PLAN_FORM


async def look_up_decisions(question: str, request: AnswerRequest, similarity: SimilarityService) -> Reply | None:
    """Answer "What did we decide …?", "What held on …?" or "What is in the plan?", or else return None."""
    plain = simplify_question(question)
    topic = find_decision_topic(question)
    if plain.startswith(AS_OF_FORM):
        return await _look_up_day(plain.removeprefix(AS_OF_FORM), request)

    newest = sorted(request.decisions, key=lambda found: found.decision.valid_at, reverse=True)
    if plain == _PLAN_FORM:
        plans = [found for found in newest if found.decision.items]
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
    passages: list[ChatPassage] = []
    subjects: dict[str, list[FoundDecision]] = {}  # the decisions that each passage is about, by its ID
    for passage in request.passages:
        text = passage.evidence
        if request.decisions and (text.source == "context" or text.source_file == CONVERSATION):
            subjects[text.id] = _select_best(await _score_decisions(text.quote, request.decisions, similarity), _CLOSE)
        if not _is_overtaken(passage, [*subjects.get(text.id, ()), *_select_best(scored, _NEAR)]):
            passages.append(passage)

    found = await search_passages(question, replace(request, passages=passages), similarity)
    close = _select_best(scored, _CLOSE)
    for text in found.evidence if found else ():
        close += [decision for decision in subjects.get(text.id, [])[:1] if decision not in close]
    return _quote("search", _CLOSEST, close, question, request), found


async def _look_up_day(words: str, request: AnswerRequest) -> Reply | None:
    """Answer "What held on <words>?" from the decision log, or ask for the day. None if there is no log to read."""
    today = request.now.astimezone(request.zone).date()
    time = parse_time_pattern(words, today, "latest")
    if not request.tools:
        return None
    if not time.dates:
        return Reply(kind="profile", text=_WHICH_DAY) if request.decisions else None

    tool = SearchDecisions(query=time.rest, as_of=min(time.dates[0].last, today))
    looked_up = await request.tools.look_up(tool, request)
    return _join("profile", looked_up.results)


async def _score_decisions(query: str, found: Sequence[FoundDecision], similarity: SimilarityService) -> _Scored:
    """Score each decision by its wording that is closest to a query, and return them best first.

    Only shared words count while the embedder is down.
    """
    texts = [text for decision in found for text in decision.wordings]
    scores = {text: _WORD_WEIGHT * measure_overlap(query, text) for text in texts}
    with suppress(RetrievalError):
        cosines = (await similarity.compare([query], list(scores)))[0].tolist()
        scores = {text: scores[text] + cosine for text, cosine in zip(scores, cosines, strict=True)}
    scored = [(max(scores[text] for text in decision.wordings), decision) for decision in found]
    return sorted(scored, key=lambda pair: -pair[0])


def _select_best(scored: _Scored, minimum: float) -> list[FoundDecision]:
    """Keep the decisions that score at least `minimum`, and nearly as well as the best one."""
    return [decision for score, decision in scored if score >= max(minimum, scored[0][0] - _MARGIN)]


def _is_overtaken(passage: ChatPassage, found: Sequence[FoundDecision]) -> bool:
    """Return whether a passage is a message that the group wrote before one of these decisions replaced another."""
    evidence = passage.evidence
    if evidence.source_file != CONVERSATION or passage.written_at is None:
        return False
    return any(match.decision.supersedes and passage.written_at <= match.decision.valid_at for match in found)


def _quote(
    kind: AnswerKind, heading: str, found: Sequence[FoundDecision], query: str, request: AnswerRequest
) -> Reply | None:
    """Build a reply that cites up to three decisions below a heading, the first in full. None if there are none."""
    if not found:
        return None
    cited = [decision.cite(query, request.zone, in_full=decision is found[0]) for decision in found[:_MAX_RESULTS]]
    return _join(kind, [ToolResult(heading), *cited])


def _join(kind: AnswerKind, results: Sequence[ToolResult]) -> Reply:
    """Build a reply with one line for each tool result."""
    answer = join_results(kind, results)
    return Reply(kind=kind, text=answer.text, evidence=answer.evidence, links=answer.links)
