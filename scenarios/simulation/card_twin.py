"""A twin without its stores: a card, and the code that judges, talks and revises in a live room.

Only its guesses from other people's votes are missing: they need a project's history.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import datetime
from functools import cache
from hashlib import sha256

from actors.card.card import CardFold, for_a_room
from actors.card.memories import memories_of
from actors.chat.retrieval import as_stored
from actors.dependencies import Counsel
from actors.matching.similarity import Meaning
from actors.voting.cues.briefing import Briefing
from actors.voting.moves.prompt import phrased
from actors.voting.positions import take_position
from actors.voting.relevance import is_in_the_way, is_related
from actors.voting.revision import next_move, revise
from actors.voting.stance import take_stances
from ingestion.events.drafts import Upload
from ingestion.events.items import Items, event_versions
from ingestion.events.normalise import document_drafts, note_drafts, notes_in, said_in, wish_drafts
from ingestion.sources import read
from ingestion.sources.reading import Intake
from ingestion.statements.grammar.speakers import Speaker
from ingestion.statements.reader import statements
from memory.encoders.embedding import ShippedEmbedder
from memory.encoders.tokenizer import Wordpieces
from parley.ballots import Ballot, BallotRound, Choice, Move, Option, Position, Proposal
from parley.ports import ChatModel
from parley.preferences import Preference, PreferenceCard
from parley.records import Draft, Episode, Memory
from parley.style import in_brief
from scenarios.simulation.sitting import recorded


@cache
def _meaning() -> Meaning:
    return Meaning(ShippedEmbedder())


@cache
def _wordpieces() -> Wordpieces:
    return Wordpieces()


def read_files(person: str, files: Mapping[str, bytes], now: datetime) -> list[Draft]:
    """What these uploads would leave in the person's journal, read without a model. Raises Refused."""
    drafts: list[Draft] = []
    owner, pieces = Speaker(uid=person, name=person.title()), _wordpieces().offsets
    for name, data in files.items():
        reading = read(name, data, Intake(now=now, timezone="UTC"))
        about = Upload(person=owner, sha256=sha256(data).hexdigest(), name=name, size=len(data), uploaded_at=now)
        drafts += document_drafts(reading, about, pieces)
        if (said := said_in(reading, about)) is not None:
            drafts += wish_drafts(reading, about, statements(reading.text, owner, said))
        drafts += note_drafts(reading, about, [statements(text, owner, at) for text, at in notes_in(reading, about)])
        drafts += [draft for version in event_versions(reading, about) for draft in version.drafts]
        items = Items(reading, about, pieces)
        for item in reading.items:
            when = items.said(item)
            drafts += items.version(item, statements(item.text, owner, when) if when else ()).drafts
    return drafts


class CardTwin:
    """`events`: the person's journal, written by `now`. `model` relates options and words its moves."""

    def __init__(self, person: str, events: Iterable[Draft], now: datetime, model: ChatModel | None = None) -> None:
        self.person, self._model = person, model
        once = enumerate({str(event.id): event for event in events}.items(), start=1)
        self._journal = {id: recorded(event, min(event.occurred_at, now), at) for at, (id, event) in once}
        fold = CardFold(person, person.title(), "UTC")
        fold.read(self._journal.values())
        self._card, self._voice = for_a_room(fold.open_card), in_brief(fold.style)
        written = (each for each in self._journal.values() if "passages" in each.payload)
        self._passages = [as_stored(person, each) for each in memories_of(person, written)]
        self._counsel = Counsel(model, patience_s=20) if model else None
        self._briefing = Briefing(fold, self._mentioning, _meaning(), self._counsel)

    async def _mentioning(self, _: str, allowed: Callable[[Memory], bool]) -> list[Memory]:
        return list(filter(allowed, self._passages))

    async def _briefed(self, proposal: Proposal) -> PreferenceCard:
        return await self._briefing.briefed(self._card, proposal)

    async def trail(self, evidence_id: str) -> Sequence[Episode]:
        return [self._journal[evidence_id]] if evidence_id in self._journal else []  # nothing is taken back here

    async def concerns(self, said: Preference, choice: Choice, proposal: Proposal) -> bool:
        if is_in_the_way(said, choice, proposal, self._card):
            return True
        return self._counsel is not None and await is_related(self._counsel, said, choice, proposal, self._card)

    async def take_position(self, proposal: Proposal) -> Position:
        card = await self._briefed(proposal)
        return await _meaning().judge(lambda similarity: take_position(card, proposal, similarity))

    async def vote(
        self,
        proposal: Proposal,
        options: Sequence[Option],
        round: BallotRound,
        heard: Sequence[Move] = (),
        cast: Ballot | None = None,
    ) -> Ballot:
        if cast is not None:
            return revise(self._card, proposal, options, cast, heard)
        card = await self._briefed(proposal)
        stances = await _meaning().judge(lambda similarity: take_stances(card, options, proposal, similarity))
        return Ballot(person=self.person, round=round, stances=stances)

    async def speak(self, proposal: Proposal, options: Sequence[Option], cast: Ballot, heard: Sequence[Move]) -> Move:
        move = next_move(await self._briefed(proposal), proposal, options, cast, heard)
        return await phrased(self._model, move, proposal, heard, self._voice)
