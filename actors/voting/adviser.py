"""A twin beside its own person: what it recommends, and what it would like to ask."""

from collections.abc import Sequence

from actors.card.card import CardFold
from actors.matching.similarity import Meaning, Similarity
from actors.prediction.predictor import Predictor
from actors.prediction.questions import OpenDecision, Question
from actors.voting.frame import frame_of
from actors.voting.recommendation import Recommending, Shown, advise
from actors.voting.stance import issue_stance
from parley.ballots import IssueKind, Proposal

_DESCRIBED = 4
"""Words from which an option is described rather than named: the whole wording of wishes is then held against it."""


class Adviser:
    """Writes nothing. Its methods raise RetrievalError when the embedder is away."""

    def __init__(self, fold: CardFold, predictor: Predictor, meaning: Meaning) -> None:
        self._fold, self._predictor, self._meaning = fold, predictor, meaning

    async def recommend(self, request: Recommending) -> Shown:
        card = self._fold.card
        if request.project is not None:
            card = await self._predictor.informed(card, request.project)
        described = any(len(label.split()) >= _DESCRIBED for label in request.options or ())
        said = await self._predictor.wordings(request.context, self._fold) if described else None
        advice = await self._meaning.judge(lambda similarity: advise(card, request, similarity, said))
        return Shown(request=request, advice=tuple(advice))

    async def questions(self, proposals: Sequence[Proposal]) -> list[Question]:
        card = self._fold.card

        def pending(similarity: Similarity) -> list[OpenDecision]:
            found: list[OpenDecision] = []
            for frame in (frame_of(card, proposal, issue) for proposal in proposals for issue in proposal.issues):
                if frame.issue.concerns(card.person) and frame.issue.kind is not IssueKind.ASSIGNMENT:
                    judged = zip(frame.issue.candidates, issue_stance(card, frame, similarity).stances, strict=True)
                    found.append(OpenDecision(frame.matter, {each.label: stance for each, stance in judged}))
            return found

        return await self._predictor.questions(await self._meaning.judge(pending), card)
