"""A person's own decision as events of their twin's stream, wherever it was made."""

import asyncio
from collections.abc import Sequence
from datetime import datetime

from actors.prediction.crowd import question_of
from actors.voting.recommendation import rated_beside
from ingestion.events.normalise import Turn
from ingestion.statements.grammar.speakers import Speaker
from ingestion.statements.privacy import private_spans
from negotiation.people.submissions import Submission
from parley.ballots import Candidate, Issue, IssueKind, Option, Proposal, Stance
from parley.clock import later_than
from parley.errors import VoteError
from parley.identity import derived_id, room_address, twin_address
from parley.preferences import PASSED_OVER, Decision
from parley.records import Draft, EpisodeKind
from serving.api.dependencies import Replica

_PATIENCE_S = 20
_LATEST = 100  # events in which the last thing said is looked for


async def vote_drafts(
    replica: Replica, said: Submission, proposal: Proposal, options: Sequence[Option], why: str = ""
) -> list[Draft]:
    """A decision for each issue that a vote or an answer speaks of, beside the stances of the person's twin.

    In a room a twin does not go by the votes of that room, so it is measured alike whether it voted before or after.
    """
    uid, room = said.person or "", room_address(proposal.room)
    scored = {issue: scores for issue in proposal.issues if (scores := _scores(said, issue, options))}
    expected = await _expected(replica, uid, proposal) if scored else {}
    drafts: list[Draft] = []
    for issue, scores in scored.items():
        task = f"{issue.name}: " if issue.kind is IssueKind.ASSIGNMENT else ""
        rated = (
            rated_beside(task + each.label, score, expected.get((issue.name, each.id)))
            for each, score in scores.items()
        )
        decision = Decision(
            subject=f"{room}#{issue.name}",
            question=question_of(proposal, issue),
            options=tuple(rated),
            at=await moment(replica, uid),
            why="" if drafts else why,
            shared_in=proposal.project,
        )
        drafts += await decision_drafts(replica, uid, decision)
    return drafts


async def withdrawal_drafts(
    replica: Replica, before: Submission, said: Submission, proposal: Proposal, options: Sequence[Option]
) -> list[Draft]:
    """A vote replaces the one before it whole, as in the room: what it no longer speaks of is taken back."""
    left_out = {
        f"{room_address(proposal.room)}#{issue.name}"
        for issue in proposal.issues
        if _scores(before, issue, options) and not _scores(said, issue, options)
    }
    return [
        Draft(
            stream=choice.stream,
            kind=EpisodeKind.RETRACTED,
            key=_withdrawal_key(choice),
            occurred_at=replica.adapters.clock.now(),
            payload={"item": choice.key, "ids": [str(choice.id)]},
        )
        for choice in await replica.feedback.events(EpisodeKind.CHOICE, said.person or "")
        if choice.payload["subject"] in left_out
    ]


def _withdrawal_key(choice: Draft) -> str:
    return f"retracted:withdrawn:{choice.id}"


def _scores(said: Submission, issue: Issue, options: Sequence[Option]) -> dict[Candidate, float]:
    """By its own mark; else by the best whole option that has it; else as passed over, where a rival was chosen."""
    marks = [each for each in said.marks if each.issue == issue.name and each.says in ("chosen", "scored")]
    picked = issue.kind is not IssueKind.SUBSET and any(each.says == "chosen" for each in marks)
    scores = {each.id: PASSED_OVER for each in issue.candidates if picked}
    for option in sorted((each for each in options if each.id in said.scores), key=lambda each: said.scores[each.id]):
        parts = (one.id for choice in option.choices if choice.issue == issue.name for one in choice.candidates)
        scores |= dict.fromkeys(parts, said.scores[option.id])
    scores |= {each.candidate: each.score for each in marks}
    return {
        each: scores[each.id] for each in (*issue.candidates, *said.proposed.get(issue.name, ())) if each.id in scores
    }


async def _expected(replica: Replica, uid: str, proposal: Proposal) -> dict[tuple[str, str], Stance]:
    """By issue and candidate. A twin that is away keeps nobody from voting: it is not measured."""
    listed = proposal.model_copy(update={"issues": tuple(each for each in proposal.issues if each.candidates)})
    try:
        position = await asyncio.wait_for(replica.twin(uid).take_position(listed), _PATIENCE_S)
    except (VoteError, TimeoutError):
        return {}
    return {(each.issue, stance.option): stance for each in position.stances for stance in each.stances}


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
    if await replica.adapters.journal.find(choice.stream, _withdrawal_key(choice)):
        return False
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
