"""A person's own decision as events of their twin's stream, wherever it was made."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from datetime import datetime

from ingestion.events.normalise import Turn
from ingestion.statements.grammar.speakers import Speaker
from ingestion.statements.privacy import private_spans
from parley.ballots import IssueKind, Option, Proposal, Stance, spoken_label
from parley.clock import later_than
from parley.errors import VoteError
from parley.identity import derived_id, room_address, twin_address
from parley.preferences import Decision, Rated
from parley.records import Draft, EpisodeKind
from serving.api.dependencies import Replica

_LATEST = 100  # events in which the last thing said is looked for


async def vote_drafts(
    replica: Replica,
    uid: str,
    proposal: Proposal,
    options: Sequence[Option],
    scores: Mapping[str, float],
    why: str | None,
) -> list[Draft]:
    """`scores`: option id -> 0..5. The twin is asked before it hears of them; one that is away is not measured."""
    expected: dict[str, Stance] = {}
    with suppress(VoteError):
        expected = {each.option: each for each in (await replica.twin(uid).vote(proposal, options, "sealed")).stances}
    tasks = {issue.name for issue in proposal.issues if issue.kind is IssueKind.ASSIGNMENT}
    rated = tuple(
        Rated(
            label=spoken_label(each, proposal.issues),
            parts=tuple(one.label for choice in each.choices if choice.issue not in tasks for one in choice.candidates),
            score=scores[each.id],
            expected=expected[each.id].score if each.id in expected else None,
            confidence=expected[each.id].confidence if each.id in expected else 0.0,
        )
        for each in options
        if each.id in scores
    )
    if not rated:
        return []
    decision = Decision(
        subject=room_address(proposal.room),
        question=proposal.question,
        options=rated,
        at=await moment(replica, uid),
        why=why or "",
        shared_in=proposal.project,
    )
    return await decision_drafts(replica, uid, decision)


async def decision_drafts(replica: Replica, uid: str, decision: Decision) -> list[Draft]:
    """The choice first; then what its reason states, and what takes back an earlier choice on the same subject.

    The same choice again gives the same event. A changed mind is measured against what the twin expected at first.
    """
    choices = await replica.feedback.events(EpisodeKind.CHOICE, uid)
    earlier = [each for each in choices if each.payload["subject"] == decision.subject]
    if earlier:
        last = Decision.model_validate(earlier[-1].payload)
        before = {each.label: each for each in last.options}
        rated = tuple(
            before.get(each.label, each).model_copy(update={"score": each.score}) for each in decision.options
        )
        if (rated, decision.why) == (last.options, last.why) and await _holds(replica, uid, earlier[-1]):
            return [earlier[-1]]
        decision = decision.model_copy(update={"options": rated})
    payload = decision.model_dump(mode="json") | {"private": bool(private_spans(decision.why))}
    key = f"choice:{derived_id('choice', decision.subject, len(earlier), decision.options, decision.why).hex}"
    choice = Draft(stream=twin_address(uid), kind=EpisodeKind.CHOICE, key=key, occurred_at=decision.at, payload=payload)
    drafts = [choice, *await statement_drafts(replica, uid, decision.why, choice)]
    if earlier:
        gone = {"item": key, "ids": [str(each.id) for each in earlier]}
        drafts.append(
            choice.model_copy(update={"kind": EpisodeKind.RETRACTED, "key": f"retracted:{key}", "payload": gone})
        )
    return drafts


async def _holds(replica: Replica, uid: str, choice: Draft) -> bool:
    corrections = await replica.feedback.events(EpisodeKind.CORRECTION, uid)
    ended = (each.payload for each in corrections if each.payload["change"] in ("not_me", "not_any_more"))
    return not any(str(choice.id) in each["evidence"] for each in ended)


async def statement_drafts(replica: Replica, uid: str, text: str, beside: Draft) -> list[Draft]:
    """What words that came with an event say of their person."""
    drafts = await message_drafts(replica, uid, text, beside.id.hex) if text else []
    derived = {"evidence": [str(beside.id)]}
    return [
        each.model_copy(update={"payload": each.payload | derived})
        for each in drafts
        if each.kind is EpisodeKind.PREFERENCE
    ]


async def message_drafts(replica: Replica, uid: str, text: str, session: str) -> list[Draft]:
    """Read as a message to the twin is, the only one of its session."""
    person = await replica.adapters.registry.person(uid)
    turn = Turn(
        person=Speaker(uid=uid, name=person.name, aliases=person.aliases),
        timezone=person.timezone,
        role="person",
        sender=uid,
        session_id=session,
        message_id="1",
        turn=1,
        content=text,
        said_at=await moment(replica, uid),
    )
    return await replica.drafts(turn)


async def moment(replica: Replica, uid: str) -> datetime:
    """Now, and after all that the person has said, also when the clock stands still."""
    adapters, stream = replica.adapters, twin_address(uid)
    latest = await adapters.journal.read(stream, after=max(0, await adapters.journal.head(stream) - _LATEST))
    said = (each.occurred_at for each in latest if each.kind in (EpisodeKind.CHAT_TURN, EpisodeKind.CHOICE))
    return await adapters.documents.not_before(uid, later_than(adapters.clock, max(said, default=None)))
