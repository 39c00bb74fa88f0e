"""Vote prediction for one twin: fetches the project's votes and recalled wishes, and fits the crowd's model."""

import logging
import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress

from actors.card.card import CardFold
from actors.card.corrections import fingerprint, fingerprints
from actors.card.memories import evidence_of
from actors.dependencies import TwinDependencies
from actors.matching.similarity import Meaning
from actors.prediction.crowd import SEVERAL, Crowd, Opinions, Proposition, opinions_of
from actors.prediction.polarity import leanings
from actors.prediction.precedents import Wording, wordings_of
from actors.prediction.questions import OpenDecision, Question, first_questions, ranked, stakes_of
from parley.ballots import Position
from parley.errors import RetrievalError, SyncError
from parley.language.quotation import cut
from parley.preferences import Decision, PreferenceCard

log = logging.getLogger(__name__)

_RECALLED = 10
_UNREAD = 0.4  # the strength of a wish that the reader did not put on the card
_STATEMENTS = 2_000


class Predictor:
    def __init__(self, person: str, ports: TwinDependencies, meaning: Meaning) -> None:
        self._person, self._ports, self._meaning = person, ports, meaning

    async def informed(
        self, card: PreferenceCard, project: str, room: str = "", stood: Position | None = None
    ) -> PreferenceCard:
        """The card with what the project's votes predict, and without the person's own in this room. Never raises.

        To be held against the position that `stood` there: without predictions, and without votes in later rooms.
        """
        earlier = {id: each for id, each in card.decisions.items() if not each.subject.startswith(f"room/{room}#")}
        if stood is not None:
            return card.model_copy(update={"decisions": _without_later_votes(earlier, stood)})
        chances: dict[Proposition, float] = {}
        try:
            if earlier and len(people := await self._opinions(project, room)) >= SEVERAL:
                crowd = await self._crowd(people)
                chances = await self._meaning.worked_out(crowd.chances, self._person, opinions_of(earlier.values()))
        except (RetrievalError, SyncError) as error:
            log.warning("nothing is predicted: a store is away", extra={"code": error.code})
        return card.model_copy(update={"decisions": earlier, "chances": chances}) if card.decisions else card

    async def questions(self, pending: Sequence[OpenDecision], card: PreferenceCard) -> list[Question]:
        """All that is worth asking, best first. Raises RetrievalError, SyncError."""
        own = opinions_of(card.decisions.values())
        stakes = {each: stake for each, stake in stakes_of(pending).items() if each not in own}
        worth: dict[Proposition, float] = {}
        for project in await self._ports.people.projects_of(self._person):
            if len(people := await self._opinions(project.id)) >= SEVERAL:
                unanswered = {each: 0.1 for opinions in people.values() for each in opinions if each not in own}
                gains = (await self._crowd(people)).worth(own, unanswered | stakes)
                worth |= {each: gain for each, gain in gains.items() if each in unanswered}
        return [*ranked(pending, stakes, worth), *first_questions(card)]

    async def wordings(self, question: str, fold: CardFold) -> list[Wording]:
        """The sentences of the card's wishes, and recalled ones that tell a wish which was not read as one."""
        found = wordings_of(fold.card, fold.silenced)
        known = fold.silenced | fingerprints(each.preference for each in fold.card.preferences)
        with suppress(RetrievalError):  # the card's are still told
            recalled = await self._ports.recall.search(self._person, question, limit=_RECALLED, advice=True)
            own = [
                each
                for each in map(evidence_of, recalled)
                if each.whose == "own" and each.source != "preference" and each.id.split(":")[0] not in fold.forgotten
            ]
            unread = {
                text: each.id
                for each in own
                for text in cut(each.quote)
                if _wishes(text) and fingerprint(text) not in known
            }
            found += [Wording(unread[text], text, leanings(text), _UNREAD) for text in await self._lasting(unread)]
        return found

    async def _lasting(self, sentences: Iterable[str]) -> list[str]:
        """Without moods of the hour."""
        vectors, judgements = await self._meaning.vectors(sentences), await self._meaning.judgements()
        return [text for text, vector in vectors.items() if judgements is None or judgements.passing(vector) <= 0]

    async def _opinions(self, project: str, room: str = "") -> dict[str, Opinions]:
        return {who: opinions_of(cast) for who, cast in (await self._ports.shared_votes(project, room)).items()}

    async def _crowd(self, people: Mapping[str, Opinions]) -> Crowd:
        statements = [
            each for each, _ in Counter(each for own in people.values() for each in own).most_common(_STATEMENTS)
        ]
        vectors = await self._meaning.vectors(each.text for each in statements)
        return await self._meaning.worked_out(Crowd, people, {each: vectors[each.text] for each in statements})


def _without_later_votes(decisions: Mapping[str, Decision], stood: Position) -> dict[str, Decision]:
    """A stance cites the latest decision that moved it; a vote after all that are cited did not."""
    cited = {id for issue in stood.stances for stance in issue.stances for id in stance.evidence}
    last = max((place for place, id in enumerate(decisions) if id in cited), default=-1)
    held = enumerate(decisions.items())
    return {id: each for place, (id, each) in held if place <= last or not each.subject.startswith("room/")}


def _wishes(sentence: str) -> bool:
    return re.search(r"(?:^|, )I\b", sentence) is not None and "?" not in sentence and any(leanings(sentence))
