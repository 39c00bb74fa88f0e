"""Operations for disclosure settings and private notices."""

from collections.abc import Mapping, Sequence
from typing import Literal

from pydantic import ConfigDict, Field

from actors.profile.disclosure import DisclosureOut
from actors.profile_editor import ProfileEditor
from actors.rating.advice_text import describe_certainty
from actors.twin import Twin
from actors.twin_memory import TwinMemory
from negotiation.shared.audit import is_journal_id
from negotiation.shared.reader import Reader
from negotiation.view import RoomView
from parley.attributes import LimitStatus
from parley.identity import ProjectId, RoomId, new_transaction
from parley.options import Option
from parley.profile.entries import Profile
from parley.profile.estimates import Basis
from parley.records import Evidence
from parley.rooms.ballots import Rating
from parley.rooms.debate import DisclosureChange, SpeakingMode
from parley.rooms.question import format_option
from serving.api.operation import operation, route
from serving.api.profile_view import load_evidence
from serving.api.projects import require_member_or_guest
from serving.api.schema import Schema, Uid
from serving.auth.access import Access
from serving.auth.rules import is_self
from serving.room_index import ListedRoom, query_rooms
from serving.services import Services

_MAX_CHECKED_ROOMS = 10


class DisclosureIn(Schema):
    """How your twin represents you in a project."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"mode": "speak_for_me"}]})
    mode: SpeakingMode


class OwnReason(Schema):
    """One piece of evidence behind a score."""

    description: str = Field(description="The profile entry in words; empty for a passage or an appointment.")
    evidence: Evidence


class OwnRating(Schema):
    """A twin's score for one candidate, with the reasons."""

    issue: str
    candidate: str
    label: str
    score: float = Field(description="From 0 to 5; 2.5 is no opinion.")
    basis: Basis
    confidence: float
    certainty: str = Field(description="`basis` and `confidence` in plain words.")
    explanation: str = Field(description="The twin's reason. Forgetting or an erasure empties it until the next count.")
    status: LimitStatus
    reasons: list[OwnReason]


class OwnVeto(Schema):
    """One of your vetoes. Nobody else learns whose it is. `evidence` is null if you vetoed in person."""

    option: str
    label: str
    evidence: Evidence | None


class Notice(Schema):
    """A warning that only this person can see.

    `conflict`: a room chose an option that may break a limit which was not allowed to count there.
    `overruled`: a room chose an option against their veto.
    """

    kind: Literal["conflict", "overruled"]
    room_id: RoomId
    project: ProjectId
    entry: str = Field(description="The ID of the limit.")
    text: str


@route("GET /people/{uid}/projects/{id}/disclosure", errors=[404])
@operation(is_self("uid"))
async def get_disclosure(services: Services, access: Access, uid: Uid, id: Uid) -> DisclosureOut:
    """Get your mode in a project, and what the group and the mediator may hear."""
    await services.adapters.registry.get_person(uid)
    return await services.twin(uid).call(ProfileEditor.get_disclosure, id)


@route("PATCH /people/{uid}/projects/{id}/disclosure", errors=[404])
@operation(is_self("uid"))
async def change_disclosure(services: Services, access: Access, uid: Uid, id: Uid, body: DisclosureIn) -> DisclosureOut:
    """Choose how your twin represents you in a project.

    With `speak_for_me` it posts your position, and answers members and planners. With `only_vote` it only casts
    sealed ballots.

    It speaks from the files and connections that you release to the project: see GET /people/{uid}/releases. Choosing
    `speak_for_me` also releases what you told it, unless you took that back.
    """
    await services.adapters.registry.get_person(uid)
    if body.mode == "speak_for_me":
        await require_member_or_guest(services, uid, id)  # Somebody who has left may only restrict.
    twin = services.twin(uid)
    await twin.call(ProfileEditor.change_disclosure, DisclosureChange(project=id, mode=body.mode), new_transaction())
    return await twin.call(ProfileEditor.get_disclosure, id)


@operation(is_self("uid"))
async def list_own_ratings(services: Services, access: Access, uid: str, view: RoomView) -> list[OwnRating]:
    """List a twin's score for each candidate, with its evidence, for its own person alone."""
    rated = view.own.list_ratings()
    if not rated:
        return []

    ids = {id for _, _, rating in rated for id in _collect_evidence(rating)}
    evidence = await load_evidence(services.adapters, uid, sorted(ids))
    descriptions = describe_entries(await services.twin(uid).call(TwinMemory.profile, ids))
    evidence = await services.twin(uid).call(TwinMemory.remove_forgotten, evidence)

    explanations = await services.twin(uid).call(Twin.load_explanations, view.id, view.own.list_hidden_messages())
    reasons = [OwnReason(description=descriptions.get(cited.id, ""), evidence=cited) for cited in evidence]
    return [
        _present_rating(issue, label, rating, reasons, explanations.get(issue, {})) for issue, label, rating in rated
    ]


async def list_own_vetoes(view: RoomView, uid: str, services: Services) -> list[OwnVeto]:
    """List a person's vetoes in the latest result, with the file and quote behind each, for them alone."""
    own = view.own.list_vetoes()
    ids = filter(is_journal_id, {cast.veto.evidence_id for cast in own})
    evidence = {cited.id: cited for cited in await load_evidence(services.adapters, uid, ids)}
    return [OwnVeto(option=cast.option, label=cast.label, evidence=evidence.get(cast.veto.evidence_id)) for cast in own]


@route("GET /people/{uid}/notices", errors=[404])
@operation(is_self("uid"))
async def list_notices(services: Services, access: Access, uid: Uid) -> list[Notice]:
    """List the decisions that went against your veto or an unused limit."""
    await services.adapters.registry.get_person(uid)
    profile = await services.twin(uid).call(TwinMemory.profile, ())
    journal = services.adapters.journal
    notices: list[Notice] = []
    for room in await query_rooms(journal, "rooms_of_person", person=uid, limit=_MAX_CHECKED_ROOMS, offset=0):
        if room.closings and room.is_current(services.adapters.clock.now()):
            notices += await _list_room_notices(uid, room, profile, services)
    return notices


def describe_entries(profile: Profile) -> dict[str, str]:
    """Return a description of each of a profile's entries and choices, by ID."""
    entries = {entry.id: entry.describe(profile.timezone, profile.titles) for entry in profile.entries}
    return entries | {id: decision.description for id, decision in profile.decisions.items()}


def _collect_evidence(rating: Rating) -> set[str]:
    """Return the IDs of the evidence behind a rating, and of the limits that stand or may stand in its way."""
    return {*rating.evidence, *rating.obstacles, *rating.joint_limits}


def _present_rating(
    issue: str, label: str, rating: Rating, reasons: Sequence[OwnReason], explanations: Mapping[str, str]
) -> OwnRating:
    """Convert a rating to the form that its person sees, with those of the `reasons` that it rests on."""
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


async def _list_room_notices(uid: str, room: ListedRoom, profile: Profile, services: Services) -> list[Notice]:
    """Return notices that a room's decision overruled a person's veto, or may break a limit that they switched off."""
    closing = room.closings[-1]
    question = closing.question
    winner = closing.winner
    has_unused = any(entry.unused for entry in profile.entries)
    if winner is None or not (uid in closing.not_attending or has_unused):
        return []

    notices: list[Notice] = []
    descriptions = describe_entries(profile)
    if uid in closing.not_attending:
        view = await services.rooms.find(question.room, Reader(uid))
        limit = view.own.find_overruled_limit(winner) if view else None
        if limit is not None:
            notices.append(await _report_overruled(uid, limit, room, winner, services))

    for entry in await services.twin(uid).call(Twin.check_unused, question, winner):
        text = (
            f"The room chose “{format_option(winner, question.issues)}”, which may conflict with "
            f"“{descriptions.get(entry.id, '')}”. That did not count there, and nobody else was told. "
            "If you let your twin use it again, you may reopen the decision."
        )
        notices.append(
            Notice(kind="conflict", room_id=question.room, project=question.project, entry=entry.id, text=text)
        )
    return notices


async def _report_overruled(uid: str, entry: str, room: ListedRoom, winner: Option, services: Services) -> Notice:
    """Build the notice that a room chose an option which the person had vetoed, for the limit with the ID `entry`."""
    question = room.closings[-1].question
    descriptions = describe_entries(await services.twin(uid).call(TwinMemory.profile, [entry]))
    cause = f" (“{descriptions[entry]}”)" if entry in descriptions else ""

    text = (
        f"On “{room.title}”, "
        f"the room chose “{format_option(winner, question.issues)}”, which is not possible for you{cause}. "
        "Nothing is booked for you. If it is possible after all, ask the organiser to reopen the room."
    )
    return Notice(kind="overruled", room_id=question.room, project=question.project, entry=entry, text=text)
