"""A hand-written demo run: three people, three options, one veto and a second ballot."""

from datetime import UTC, datetime, timedelta

from parley.options import Candidate, Choice, Option, make_option
from parley.public.ballots import PublicBallot, PublicStance, PublicVeto
from parley.public.conversation import Remark
from parley.public.moves import PublicVersion
from parley.public.record import DecisionRecord, RecordPoint, RecordSection, RecordSource
from parley.public.rooms import PublicConfig
from parley.public.verdicts import (
    PublicCertificate,
    PublicRegret,
    PublicVerdict,
    PublicVetoRecord,
    PublicWinners,
    VerdictSummary,
)
from scenarios.demo.run_record import (
    CitedEvidence,
    FileState,
    GraphVote,
    Interview,
    RecordedRoom,
    RecordedUpload,
    RunRecord,
    TwinAnswer,
    VoteSnapshot,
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
    stances = tuple(
        PublicStance(
            option=each,
            score=raised if raised is not None and each == CORN.id else score,
            confidence=0.8,
            reasons=("likes corn",) if each == CORN.id else (),
            veto=ALLERGY if person == "cy" and each == SATAY.id else None,
        )
        for each, score in SCORES[person].items()
    )
    return PublicBallot(person=person, stances=stances)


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
        winners=PublicWinners(star=CORN.id, schulze=CORN.id, approval=CORN.id, condorcet=CORN.id),
        contested=False,
        margin=1,
        vetoes=(PublicVetoRecord(person="cy", option=SATAY.id, veto=ALLERGY, label=SATAY.label),),
        absences=(),
        quorum=2,
        present=3,
        pareto=True,
        dominated_by=None,
        regrets=(
            PublicRegret(person="ines", points=0.5, own_best=FISH.id),
            PublicRegret(person="bo", points=1.5, own_best=SATAY.id),
            PublicRegret(person="cy", points=0.0, own_best=CORN.id),
        ),
        seed=7,
        tied=(),
        config_hash="5f0c1a7be2d94c33",
        predicted_share=0.0,
    ),
)


def make_votes(cast: tuple[PublicBallot, ...], since: datetime) -> tuple[GraphVote, ...]:
    return tuple(
        GraphVote(
            person=each.person,
            choice=each.choice,
            label=next(option.label for option in OPTIONS if option.id == each.choice),
            confidence=0.8,
            scores={stance.option: stance.score for stance in each.stances},
            valid_from=since + timedelta(milliseconds=index),
        )
        for index, each in enumerate(cast)
    )


def make_interview(person: str, question: str, answer: str, quote: str) -> Interview:
    evidence = CitedEvidence(id=f"e-{person}", quote=quote, source_file="notes.md", valid_from=AT)
    return Interview(person=person, question=question, reply=TwinAnswer(answer=answer, evidence=(evidence,)))


def make_run() -> RunRecord:
    revised_at = AT + timedelta(milliseconds=40)
    return RunRecord(
        story="sample",
        title="A small barbecue",
        played_under=AT,
        timezone="Europe/Lisbon",
        people=PEOPLE,
        choices={"bo": "Only vote."},
        decision=DECISION,
        uploads=tuple(
            RecordedUpload(person=person, file=FileState(name="notes.md", state="ingested")) for person in PEOPLE
        ),
        interviews=(
            make_interview("ines", "What do you like?", "I love grilled sardines.", "I love grilled sardines."),
            make_interview("bo", "What do you bring?", "I bring chicken satay.", "I bring satay to every party."),
            make_interview("cy", "What must you not eat?", "I am allergic to peanuts.", "I am allergic to peanuts."),
        ),
        room=RecordedRoom(
            room_id="r1",
            proposal_id="p1",
            phase="done",
            question="What day should we host the barbecue at Ana's house, and what should be on the menu?",
            config=CONFIG.model_dump(mode="json"),
            options=OPTIONS,
            ballots=BALLOTS,
            conversation=CONVERSATION,
            versions=(PublicVersion(number=2, changes=(), previous_leader=FISH.label),),
            winner=CORN.label,
            timeline=({"kind": "unsealed", "round": 1, "person": None, "at": revised_at - timedelta(microseconds=1)},),
            verdict=VERDICT,
        ),
        first_ballots={each.person: each for each in FIRST_BALLOTS},
        sealed=VoteSnapshot(at=revised_at - timedelta(microseconds=1), votes=make_votes(FIRST_BALLOTS, AT)),
        now=VoteSnapshot(at=None, votes=make_votes(BALLOTS, revised_at)),
        seconds=42.0,
    )
