"""What the API answers in a demo run: three people, three options, one veto and a second ballot."""

from datetime import UTC, datetime

from parley.client.models import ChatOut, RoomState, VoteOut
from parley.options import Candidate, Choice, Option, make_option
from parley.public.ballots import PublicBallot, PublicRating, PublicVeto
from parley.public.conversation import Remark
from parley.public.moves import PublicVersion
from parley.public.record import DecisionRecord, RecordPoint, RecordSection, RecordSource
from parley.public.rooms import PublicConfig
from parley.public.verdicts import (
    PublicCertificate,
    PublicVerdict,
    PublicVetoRecord,
    VerdictSummary,
)
from tests.fakes.room_people import issue, make_config

AT = datetime(2026, 6, 1, 8, tzinfo=UTC)
PEOPLE = {"ines": "Inês Alves", "bo": "Bo", "cy": "Cy"}
CONFIG = PublicConfig.pick(make_config(list(PEOPLE), {"issues": [issue("Menu", "corn", "sardines")]}))


def make_plan(day: str, *dishes: str) -> Option:
    return make_option(
        [
            Choice(issue="Day", candidates=(Candidate(id=day, label=day),)),
            Choice(issue="Menu", candidates=tuple(Candidate(id=dish, label=dish) for dish in dishes)),
        ]
    )


CORN = make_plan("Saturday 20 June", "grilled corn", "halloumi skewers")
FISH = make_plan("Sunday 21 June", "sardines", "grilled corn")
SATAY = make_plan("Saturday 20 June", "chicken satay with peanut sauce")
OPTIONS = (SATAY, FISH, CORN)
ALLERGY = PublicVeto(kind="dealbreaker", evidence_id="e-allergy", reason="Cy must not have peanuts")

SCORES: dict[str, dict[str, float]] = {
    "ines": {CORN.id: 3.0, FISH.id: 4.5, SATAY.id: 2.0},
    "bo": {CORN.id: 3.5, FISH.id: 3.0, SATAY.id: 5.0},
    "cy": {CORN.id: 4.5, FISH.id: 1.0, SATAY.id: 0.0},
}


def make_ballot(person: str, **change: float) -> PublicBallot:
    raised = change.get("corn")
    ratings = tuple(
        PublicRating(
            option=each,
            score=raised if raised is not None and each == CORN.id else score,
            confidence=0.8,
            reasons=("likes corn",) if each == CORN.id else (),
            veto=ALLERGY if person == "cy" and each == SATAY.id else None,
        )
        for each, score in SCORES[person].items()
    )
    return PublicBallot(person=person, ratings=ratings)


FIRST_BALLOTS = tuple(map(make_ballot, PEOPLE))
BALLOTS = (make_ballot("ines", corn=4.0), *FIRST_BALLOTS[1:])

CONVERSATION = (
    Remark(id="m1", author="cy", voice="twin", label="Cy's twin", kind="object", quotes=("The bones scare me.",)),
    Remark(id="m2", author="", voice="twin", label="A twin", kind="inform", headline="The corn is fresh."),
    Remark(id="c1", author="bo", voice="person", label="Bo", kind="comment", text="Then corn.", replies_to=("m2",)),
)
REASON = RecordPoint(subject="grilled corn", text="It is in season.", remarks=("m2",))
DECISION = DecisionRecord(
    question="What shall we eat?",
    status="closed",
    byline="Closed on 1 June 2026.",
    sections=(RecordSection(name="reasons", title="Reasons", points=(REASON,)),),
    sources=(RecordSource(remark="m2", label="A twin", excerpt="The corn is fresh."),),
)

VERDICT = PublicVerdict(
    outcome="decided",
    winner=CORN,
    summary=VerdictSummary(decision=f"Decided: {CORN.label}.", why=("It won the vote.",)),
    explanation="It is the only option that nobody scores below 3.5, and it wins the runoff 2 to 1.",
    certificate=PublicCertificate(
        rule="star",
        vetoes=(PublicVetoRecord(person="cy", option=SATAY.id, veto=ALLERGY, label=SATAY.label),),
        absences=(),
        quorum=2,
        present=3,
        seed=7,
        tied=(),
        config_hash="5f0c1a7be2d94c33",
        predicted_share=0.0,
    ),
)


def make_votes(cast: tuple[PublicBallot, ...]) -> list[VoteOut]:
    return [
        VoteOut(
            person=each.person,
            choice=each.choice,
            label=next(option.label for option in OPTIONS if option.id == each.choice),
            confidence=0.8,
            scores={rating.option: rating.score for rating in each.ratings},
            valid_from=AT,
            invalid_at=None,
        )
        for each in cast
    ]


def make_reply(quote: str) -> ChatOut:
    evidence = {"id": "e", "quote": quote, "source": "document", "source_file": "notes.md", "whose": "own"}
    return ChatOut.model_validate({"message_id": "m", "answer": quote, "evidence": [evidence], "missing_sources": []})


REPLIES = {
    "ines": make_reply("I love grilled sardines."),
    "bo": make_reply("I bring satay to every party."),
    "cy": make_reply("I am allergic to peanuts."),
}

ROOM = RoomState.model_validate(
    {
        "room_id": "r1",
        "proposal_id": "p1",
        "project": "bbq",
        "question": "Which day, and what to eat?",
        "participants": list(PEOPLE),
        "phase": "done",
        "config": CONFIG.model_dump(mode="json"),
        "options": OPTIONS,
        "ballots": BALLOTS,
        "conversation": [each.model_dump(mode="json") for each in CONVERSATION],
        "versions": [PublicVersion(number=2, changes=(), previous_leader=FISH.label)],
        "winner": CORN.label,
        "timeline": [{"kind": "unsealed", "round": 1, "person": None, "at": AT}],
        "verdict": VERDICT,
    }
    | {"config_hash": "", "issues": [], "absences": [], "labels": {}, "actions": []}
    | {"understanding": {"read_by": "planner", "text": "", "issues": []}, "round": 1, "history": []}
    | {"status": "closed", "closes_at": None, "closed_by": "twins", "turnout": None}
    | {"secret": False, "headline": "", "grid": None, "debate": []}
)
