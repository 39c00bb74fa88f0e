"""A twin without its stores: a card, and the code that judges, talks and revises in a live room.

Only its guesses from other people's votes are missing: they need a project's history.
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from functools import cache
from hashlib import sha256

from actors.card.card import CardFold, for_a_room
from actors.matching.similarity import Meaning
from actors.voting.moves.prompt import phrased
from actors.voting.positions import take_position
from actors.voting.revision import next_move, revise
from actors.voting.stance import take_stances
from ingestion.events.drafts import Upload
from ingestion.events.items import Items, event_versions
from ingestion.events.normalise import document_drafts, said_in, wish_drafts
from ingestion.sources import read
from ingestion.sources.reading import Intake
from ingestion.statements.grammar.speakers import Speaker
from ingestion.statements.reader import statements
from memory.encoders.embedding import ShippedEmbedder
from memory.encoders.tokenizer import Wordpieces
from parley.ballots import Ballot, BallotRound, Move, Option, Position, Proposal
from parley.ports import ChatModel
from parley.records import Draft, Episode
from parley.style import in_brief


@cache
def _meaning() -> Meaning:
    return Meaning(ShippedEmbedder())


def read_files(person: str, files: Mapping[str, bytes], now: datetime) -> list[Draft]:
    """What these uploads would leave in the person's journal, read without a model. Raises Refused."""
    drafts: list[Draft] = []
    owner, pieces = Speaker(uid=person, name=person.title()), Wordpieces().offsets
    for name, data in files.items():
        reading = read(name, data, Intake(now=now, timezone="UTC"))
        about = Upload(person=owner, sha256=sha256(data).hexdigest(), name=name, size=len(data), uploaded_at=now)
        drafts += document_drafts(reading, about, pieces)
        if (said := said_in(reading, about)) is not None:
            drafts += wish_drafts(reading, about, statements(reading.text, owner, said))
        drafts += [draft for version in event_versions(reading, about) for draft in version.drafts]
        items = Items(reading, about, pieces)
        for item in reading.items:
            when = items.said(item)
            drafts += items.version(item, statements(item.text, owner, when) if when else ()).drafts
    return drafts


class CardTwin:
    """`events`: the person's journal. `model` words its moves."""

    def __init__(self, person: str, events: Iterable[Draft], model: ChatModel | None = None) -> None:
        self.person, self._model = person, model
        self.memory = {str(event.id): event for event in events}
        fold = CardFold(person, person.title(), "UTC")
        fold.read(
            Episode(**dict(event), version=version, recorded_at=event.occurred_at, transaction_id="simulation")
            for version, event in enumerate(self.memory.values(), start=1)
        )
        self._card, self._voice = for_a_room(fold.open_card), in_brief(fold.style)

    async def take_position(self, proposal: Proposal) -> Position:
        return await _meaning().judge(lambda similarity: take_position(self._card, proposal, similarity))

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
        stances = await _meaning().judge(lambda similarity: take_stances(self._card, options, proposal, similarity))
        return Ballot(person=self.person, round=round, stances=stances)

    async def speak(self, proposal: Proposal, options: Sequence[Option], cast: Ballot, heard: Sequence[Move]) -> Move:
        move = next_move(self._card, proposal, options, cast, heard)
        return await phrased(self._model, move, proposal, heard, self._voice)
