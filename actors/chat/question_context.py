"""What an answer stands on: the question as read, the card, what was retrieved (pure)."""

from collections.abc import Iterable, Mapping, Sequence, Set
from datetime import date, datetime
from typing import NamedTuple

from actors.chat.answers.card_sentences import Statements
from actors.chat.question import QuestionIntent, other_subject, read
from actors.matching.availability import zone_of
from actors.matching.preference_match import Similarity
from graph.ontology import Relation
from memory.recall.query import first_person
from parley.ports import ChatMessage
from parley.preferences import KnownPreference, PreferenceCard
from parley.records import Evidence, Fact, Value
from parley.settings.groups import EVIDENCE_TOKENS
from parley.style import StyleTally

DONT_KNOW = "I don't know: I haven't said anything about that yet."

HOUSEKEEPING = frozenset({Relation.HAS_TWIN, Relation.AUTHORED, Relation.MENTIONS, Relation.CHATTED})
"""Facts about files and talks: they say where something stands, never how it is with anybody."""

_OF_ANYBODY = ("dealbreakers", "availability", "budget")
"""Kinds of question whose frames fit whoever is asked about."""


class Showing(NamedTuple):
    """How a model is shown evidence: how much; by id what is private and in which thread; the files without a date."""

    tokens: int = EVIDENCE_TOKENS
    private: Set[str] = frozenset()
    titles: Mapping[str, str] = {}
    undated: Mapping[str, datetime] = {}


class Asked(NamedTuple):
    """A question and what it may be answered from. For a guest, `card`, `evidence` and `facts` are what was shared.

    `asker` is the person's own id or somebody else's; `turns` are the session's last messages, oldest first.
    `style`: how the person writes. `replaced`: sentences that ended, and when; never told, but what ended one
    answers the questions that it would have. `showing`: where a model answers.
    """

    question: str
    card: PreferenceCard
    now: datetime
    evidence: Sequence[Evidence] = ()
    facts: Sequence[Fact] = ()
    asker: str = ""
    turns: Sequence[ChatMessage] = ()
    style: StyleTally | None = None
    replaced: Sequence[tuple[datetime, str]] = ()
    showing: Showing | None = None


def recorded(fact: Fact) -> Evidence:
    """A fact of the graph as evidence: its text is Parley's own sentence."""
    return Evidence(id=fact.evidence_id, source="graph", quote=fact.text, whose="record", valid_from=fact.valid_at)


class Reply(Value):
    """`evidence` is exactly what the answer used; `known`: whether the question was answered at all."""

    answer: str
    evidence: tuple[Evidence, ...] = ()
    known: bool = True


class QuestionContext:
    """One question on one card, ready to be answered. `another`: whose limits or time it asks for, if not theirs."""

    def __init__(self, asked: Asked, similarity: Similarity) -> None:
        self.asked, self.similarity = asked, similarity
        self.card: PreferenceCard = asked.card
        self.question: str = asked.question
        self.own_question: str = first_person(asked.question, [asked.card.name])
        self.reading: QuestionIntent = read(asked.question, own=asked.asker == asked.card.person)
        self.another: str = (
            other_subject(self.own_question, asked.card.name) if self.reading.kind in _OF_ANYBODY else ""
        )
        self.said: date = asked.now.astimezone(zone_of(asked.card.timezone)).date()
        self.words = Statements(asked.card)

    def reply(self, answer: str, used: Iterable[str]) -> Reply:
        """An answer that rests on entries of the card."""
        return Reply(answer=answer, evidence=self.words.evidence(used))

    def told(self, answer: str, entries: Sequence[KnownPreference]) -> Reply:
        return self.reply(answer, (known.evidence_id for known in entries))


def unknown(answer: str) -> Reply:
    return Reply(answer=answer, known=False)
