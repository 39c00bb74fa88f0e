"""Operations for disclosure settings, the disclosure log and private notices."""

from collections.abc import Iterable, Mapping, Sequence

from actors.profile.disclosure import DisclosureOut
from actors.profile_editor import ProfileEditor
from actors.twin import Twin
from actors.twin_memory import TwinMemory
from negotiation.audit import is_journal_id
from negotiation.state import RoomHistory, RoundRecord
from parley.ballots import Rating
from parley.disclosure import BRIEF_PREFIX, DisclosureChange
from parley.events.twin import Disclosed
from parley.identity import new_transaction, room_address, sanitize_title
from parley.journal import StoredEvent
from parley.options import Option
from parley.profile.entries import Profile
from parley.proposals import Proposal, format_option
from serving.auth.access import Access
from serving.auth.rules import is_self
from serving.replica import Services
from serving.room_index import ListedRoom, load_listed_rooms, query_rooms, read_listed_room
from serving.schemas.base import Limit, Offset, Uid
from serving.schemas.disclosure import DisclosureIn, LoggedDisclosure, Notice, OwnRating, OwnReason, OwnVeto
from serving.services.operation import operation
from serving.services.projects import require_member_or_guest
from serving.views.advice import describe_certainty
from serving.views.profile_view import load_evidence
from serving.views.room_view import RoomView

_MAX_CHECKED_ROOMS = 10
_UNDESCRIBED = "A post of yours, an appointment, or something since removed"


@operation(is_self("uid"))
async def get_disclosure(services: Services, access: Access, uid: Uid, id: Uid) -> DisclosureOut:
    """Get your mode in a project, and what the group and the mediator may hear."""
    await services.adapters.registry.get_person(uid)
    return await services.twin(uid).call(ProfileEditor.get_disclosure, id)


@operation(is_self("uid"))
async def change_disclosure(services: Services, access: Access, uid: Uid, id: Uid, body: DisclosureIn) -> DisclosureOut:
    """Choose how your twin represents you in a project.

    With `speak_for_me` it posts your position, and planners may read your `group` entries. With `show_me_first` only
    the mediator reads your position until you send it. With `only_vote` your twin only casts sealed ballots.
    """
    await services.adapters.registry.get_person(uid)
    if body.mode == "speak_for_me":
        await require_member_or_guest(services, uid, id)  # Somebody who has left may only restrict.
    twin = services.twin(uid)
    await twin.call(ProfileEditor.change_disclosure, DisclosureChange(project=id, mode=body.mode), new_transaction())
    return await twin.call(ProfileEditor.get_disclosure, id)


async def list_own_ratings(view: RoomView, uid: str, services: Services) -> list[OwnRating]:
    """List a twin's score for each candidate, with its evidence, for its own person alone."""
    history = view.history
    record = history.last_count
    if uid not in record.ballots:
        return []
    ratings = record.ballots[uid].index_ratings()
    ids = {id for rating in ratings.values() for id in _collect_evidence(rating)}
    evidence = await load_evidence(services.adapters, uid, sorted(ids))
    descriptions = _describe_entries(await services.twin(uid).call(TwinMemory.profile, ids))
    evidence = await services.twin(uid).call(TwinMemory.remove_forgotten, evidence)
    hidden, lost = history.debate.list_hidden_ids(), history.find_lost_candidates(record)
    explanations = await services.twin(uid).call(Twin.load_explanations, history.get_config().proposal.room, hidden)
    reasons = [OwnReason(description=descriptions.get(each.id, ""), evidence=each) for each in evidence]
    return [
        _present_rating(
            issue.name, candidate.label, ratings[issue.name, candidate.id], reasons, explanations.get(issue.name, {})
        )
        for issue in history.build_proposal(record).issues
        for candidate in issue.candidates
        if (issue.name, candidate.id) in ratings and candidate.id not in lost
    ]


async def list_own_vetoes(view: RoomView, uid: str, services: Services) -> list[OwnVeto]:
    """List a person's vetoes in the latest result, with the file and quote behind each, for them alone."""
    counted = view.history.published
    if counted is None or counted.result is None:
        return []
    hidden = {each.id for each in counted.options if view.shown.publish_option(each) is None}
    hidden.update(view.history.find_lost_candidates(counted))
    own = [each for each in counted.result.certificate.vetoes if each.person == uid and each.option not in hidden]
    ids = filter(is_journal_id, {each.veto.evidence_id for each in own})
    evidence = {each.id: each for each in await load_evidence(services.adapters, uid, ids)}
    return [OwnVeto(option=each.option, label=each.label, evidence=evidence.get(each.veto.evidence_id)) for each in own]


@operation(is_self("uid"))
async def list_disclosures(
    services: Services, access: Access, uid: Uid, limit: Limit = 50, offset: Offset = 0
) -> list[LoggedDisclosure]:
    """List what a twin has disclosed and to whom, newest room first. Deleted rooms are included."""
    await services.adapters.registry.get_person(uid)
    by_room, ids = dict[str, list[StoredEvent[Disclosed]]](), set[str]()
    for logged in await services.feedback.list_disclosures(uid, limit, offset):
        by_room.setdefault(logged.event.record.room, []).append(logged)
        ids.update(logged.event.record.named, logged.event.record.checked)
    descriptions = _describe_entries(await services.twin(uid).call(TwinMemory.profile, ids))
    rooms = await load_listed_rooms(services.adapters.journal, [room_address(id) for id in by_room])
    questions = {each.asked.room: each.asked.question for each in rooms}
    return [_summarise_room(events, descriptions, questions.get(id)) for id, events in by_room.items()]


@operation(is_self("uid"))
async def list_notices(services: Services, access: Access, uid: Uid) -> list[Notice]:
    """List the decisions that went against your veto or an unused constraint."""
    await services.adapters.registry.get_person(uid)
    profile = await services.twin(uid).call(TwinMemory.profile, ())
    journal, notices = services.adapters.journal, list[Notice]()
    for room in await query_rooms(journal, "rooms_of_person", person=uid, limit=_MAX_CHECKED_ROOMS, offset=0):
        if room.closings and room.is_current(services.adapters.clock.now()):
            notices += await _list_room_notices(uid, room, profile, services)
    return notices


def _describe_entries(profile: Profile) -> dict[str, str]:
    entries = {entry.id: entry.describe(profile.timezone, profile.titles) for entry in profile.entries}
    return entries | {id: decision.description for id, decision in profile.decisions.items()}


def _collect_evidence(rating: Rating) -> set[str]:
    return {*rating.evidence, *rating.obstacles, *rating.joint_constraints}


def _present_rating(
    issue: str, label: str, rating: Rating, reasons: Sequence[OwnReason], explanations: Mapping[str, str]
) -> OwnRating:
    ids = _collect_evidence(rating)
    return OwnRating(
        issue=issue,
        candidate=rating.option,
        label=label,
        score=rating.score,
        basis=rating.basis,
        confidence=rating.confidence,
        certainty=describe_certainty(rating),
        explanation=explanations.get(rating.option, ""),
        status=rating.status,
        reasons=[reason for reason in reasons if reason.evidence.id in ids],
    )


def _summarise_room(
    events: Sequence[StoredEvent[Disclosed]], descriptions: dict[str, str], question: str | None
) -> LoggedDisclosure:
    records = [each.event.record for each in events]

    def describe(ids: Iterable[str]) -> list[str]:
        return sorted({descriptions.get(id, _UNDESCRIBED) for id in ids})

    return LoggedDisclosure(
        room_id=records[0].room,
        project=records[0].project,
        at=events[0].occurred_at,
        question=question or records[0].question or None,
        brief=records[0].room.startswith(BRIEF_PREFIX),
        audience=sorted({person for record in records for person in record.audience}),
        named=describe(id for record in records for id in record.named),
        checked=describe(id for record in records for id in record.checked),
    )


async def _list_room_notices(uid: str, room: ListedRoom, profile: Profile, services: Services) -> list[Notice]:
    closing = room.closings[-1]
    proposal, winner, notices = closing.proposal, closing.winner, list[Notice]()
    if winner is None or not (uid in closing.not_attending or any(each.unused for each in profile.entries)):
        return []
    descriptions = _describe_entries(profile)
    if uid in closing.not_attending:
        record = RoomHistory(await read_listed_room(services.adapters.journal, room.stream)).decision
        if record and uid in record.list_vetoers(winner):
            notices.append(await _report_overruled(uid, record, proposal, winner, services))
    for entry in await services.twin(uid).call(Twin.check_unused, proposal, winner):
        text = (
            f"The room chose “{format_option(winner, proposal.issues)}”, which may conflict with "
            f"“{descriptions.get(entry.id, '')}”. That did not count there, and nobody else was told. "
            "If you let your twin use it again, you may reopen the decision."
        )
        notices.append(
            Notice(kind="conflict", room_id=proposal.room, project=proposal.project, entry=entry.id, text=text)
        )
    return notices


async def _report_overruled(
    uid: str, record: RoundRecord, proposal: Proposal, winner: Option, services: Services
) -> Notice:
    ballot = record.counted.get(uid)
    rating = ballot and ballot.find_rating(winner.id)
    entry = rating.veto.evidence_id if rating and rating.veto else ""
    descriptions = _describe_entries(await services.twin(uid).call(TwinMemory.profile, [entry]))
    cause = f" (“{descriptions[entry]}”)" if entry in descriptions else ""
    text = (
        f"On “{sanitize_title(proposal.question, 'a question')}”, "
        f"the room chose “{format_option(winner, proposal.issues)}”, which is not possible for you{cause}. "
        "Nothing is booked for you. If it is possible after all, ask the organiser to reopen the vote."
    )
    return Notice(kind="overruled", room_id=proposal.room, project=proposal.project, entry=entry, text=text)
