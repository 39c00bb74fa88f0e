"""Quote the plan's decisions that are closest to a question."""

from collections.abc import Sequence
from contextlib import suppress

from actors.chatting.decisions import FoundDecision
from actors.chatting.interface import AnswerRequest, Reply
from actors.chatting.workspace import ToolResult, join_results
from actors.knowing.similarity import SimilarityService
from parley.errors import RetrievalError
from parley.text.words import collect_stems, measure_overlap

# A decision's score is a cosine plus the weighted share of the question's words.
NEAR = 0.3
CLOSE = 0.5
_MARGIN = 0.15  # below the best score
_WORD_WEIGHT = 0.5
_MAX_RESULTS = 3


async def search_decisions(
    topic: str, request: AnswerRequest, similarity: SimilarityService, minimum: float
) -> Reply | None:
    """Cite up to three decisions that score at least `minimum` or, without a topic, the latest. None without any."""
    if collect_stems(topic):
        heading = "The closest in the plan:"
        found = await _select_closest(topic, request.decisions, similarity, minimum)
    else:
        heading = "The latest in the plan:"
        found = sorted(request.decisions, key=lambda match: match.decision.decided_at, reverse=True)
    if not found:
        return None

    cited = [match.cite(topic, request.zone, in_full=match is found[0]) for match in found[:_MAX_RESULTS]]
    answer = join_results("profile", [ToolResult(heading), *cited])
    return Reply(kind="profile", text=answer.text, evidence=answer.evidence, links=answer.links)


async def _select_closest(
    topic: str, found: Sequence[FoundDecision], similarity: SimilarityService, minimum: float
) -> list[FoundDecision]:
    """Keep the decisions with a wording that scores at least `minimum`, and nearly as well as the best. Best first."""
    texts = [text for decision in found for text in decision.wordings]
    scores = {text: _WORD_WEIGHT * measure_overlap(topic, text) for text in texts}
    with suppress(RetrievalError):  # Only shared words count while the embedder is down.
        cosines = (await similarity.compare([topic], list(scores)))[0].tolist()
        scores = {text: scores[text] + cosine for text, cosine in zip(scores, cosines, strict=True)}

    scored = [(max(scores[text] for text in decision.wordings), decision) for decision in found]
    scored.sort(key=lambda pair: -pair[0])
    return [decision for score, decision in scored if score >= max(minimum, scored[0][0] - _MARGIN)]
