"""The part of a card's fold that its person taught on purpose: decisions, corrections, ratings (pure)."""

from typing import Self

from pydantic import Field

from parley.preferences import Change, Correction, Decision, Rating
from parley.records import Episode, EpisodeKind, Value

_RATINGS = 50  # the latest tune the voice


class Taught(Value):
    """`decisions` and `corrected` by evidence id; `ratings` oldest first, one an answer."""

    decisions: dict[str, Decision] = Field(default_factory=dict)
    corrected: dict[str, Change] = Field(default_factory=dict)
    ratings: tuple[Rating, ...] = ()

    @property
    def in_order(self) -> list[tuple[str, Decision]]:
        return sorted(self.decisions.items(), key=lambda each: (each[1].at, each[0]))

    def after(self, episode: Episode) -> Self:
        decisions, corrected, ratings = self.decisions, self.corrected, self.ratings
        match episode.kind:
            case EpisodeKind.CHOICE:
                new = Decision.model_validate(episode.payload)
                decisions = {id: each for id, each in decisions.items() if each.subject != new.subject}
                decisions[str(episode.id)] = new
            case EpisodeKind.CORRECTION:
                said = Correction.model_validate(episode.payload)
                corrected = corrected | dict.fromkeys(said.evidence, said.change)
                decisions = decisions | {id: said.decision for id in said.evidence if said.decision and id in decisions}
            case EpisodeKind.RATING:
                rating = Rating.model_validate(episode.payload)
                ratings = (*(each for each in ratings if each.evidence != rating.evidence), rating)[-_RATINGS:]
            case EpisodeKind.RETRACTED:
                decisions = {id: each for id, each in decisions.items() if id not in episode.payload["ids"]}
            case _:
                return self
        return self.model_copy(update={"decisions": decisions, "corrected": corrected, "ratings": ratings})
