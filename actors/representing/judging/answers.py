"""Remember whether an option is possible for the person, so that they are asked only once."""

from collections.abc import Sequence
from copy import replace
from datetime import datetime, timedelta

from actors.representing.judging.request import find_list
from parley.identity import derive_id
from parley.options import Option
from parley.profile.decisions import CHOSEN_SCORE, LimitAnswer, OwnChoice, RatedOption
from parley.profile.entries import Profile
from parley.rooms.question import RoomQuestion
from parley.rooms.verdicts import Breach, Verdict

UNDATED_ANSWER_LIFETIME = timedelta(days=7)
"""After this time, "Saturday" is another day, and who drives is an open question again."""


def record_answer(option: Option, limits: Sequence[str], at: datetime, *, possible: bool, room: str = "") -> OwnChoice:
    """Build the choice that says whether an option is `possible` despite the `limits` with these journal IDs.

    It replaces an earlier answer to the same question in the same `room`.
    """
    answer = LimitAnswer(limits=tuple(sorted(limits)), option=option.id, room=room)
    return OwnChoice(
        subject=f"answer:{derive_id('answer', room, option.id, *answer.limits).hex}",
        question="Is this possible for you?",
        options=(RatedOption(label=option.label, score=CHOSEN_SCORE if possible else 0),),
        at=at,
        answer=answer,
    )


def apply_answers(verdict: Verdict, option: Option, profile: Profile, question: RoomQuestion) -> Verdict:
    """Update each breach from the person's latest answer about the same limit and option.

    A no makes a doubt a veto. A yes lifts a doubt and, only in the room that asked, a veto.
    """
    vetoes: list[Breach] = []
    doubts: list[Breach] = []
    for breach in (*verdict.vetoes, *verdict.doubts):
        is_veto = breach in verdict.vetoes
        answers = (choice for choice in reversed(profile.decisions.values()) if choice.answer)
        latest = next((choice for choice in answers if _covers(choice, breach, option, profile, question)), None)
        if latest is None or latest.answer is None:
            (vetoes if is_veto else doubts).append(breach)
        elif latest.polarity <= 0 or (is_veto and latest.answer.room != question.room):
            vetoes.append(breach)
    return replace(verdict, vetoes=vetoes, doubts=doubts)


def _covers(choice: OwnChoice, breach: Breach, option: Option, profile: Profile, question: RoomQuestion) -> bool:
    """Return whether an answer was about this limit and this option, and still applies.

    A limit that is stated again is the same one. A "Yes" or a mere time stands for something else in another room.
    """
    answer = choice.answer
    if answer is None or answer.option != option.id or choice.valid_until:
        return False

    if answer.room != question.room:
        listed = find_list(question, option)
        if listed and (listed.is_motion or (listed.kind == "times" and breach.kind != "time")):
            return False
        is_lasting = option.facts.meetings or breach.kind in ("food", "access")
        if not is_lasting and question.asked_at - choice.at >= UNDATED_ANSWER_LIFETIME:
            return False

    entries = profile.by_id
    asked = [entries[id].value for id in answer.limits if id in entries]
    is_repeated = breach.evidence_id in entries and entries[breach.evidence_id].value in asked
    return breach.evidence_id in answer.limits or is_repeated
