"""Vote prediction for one twin, from its person's decisions."""

from collections.abc import Sequence

from actors.matching.similarity import SimilarityService
from actors.prediction import precedents, ties
from parley.estimates import Estimate
from parley.profile.entries import Profile

_MAX_EARLIER_CHOICES = 3


class Predictor:
    """Predicts one person's votes."""

    def __init__(self, similarity: SimilarityService) -> None:
        self._similarity = similarity

    async def find_earlier_choices(self, profile: Profile, question: str) -> list[str]:
        """Return the labels last chosen for similar questions. Raises RetrievalError."""
        choices = [decision for decision in precedents.list_examples(profile).values() if decision.polarity > 0]
        (cosines,) = await self._similarity.compare([question], [choice.question for choice in choices])
        similar = (choice for choice, cosine in zip(choices, cosines, strict=True) if cosine >= precedents.SAME_TOPIC)
        return [choice.best.label for choice in similar][-_MAX_EARLIER_CHOICES:]

    async def break_ties(
        self, estimates: Sequence[Estimate], labels: Sequence[str], profile: Profile
    ) -> list[Estimate]:
        """Order what nothing is known about by the earlier choices. Raises RetrievalError."""
        return await ties.break_ties(estimates, labels, profile, self._similarity)
