"""Operations for disclosure settings and private notices."""

from collections.abc import Sequence
from typing import Literal

from pydantic import ConfigDict, Field

from actors.knowing.profile.disclosure import DisclosureOut
from actors.knowing.profile_editor import ProfileEditor
from actors.knowing.twin_memory import TwinMemory
from actors.representing.conflict_checker import ConflictChecker
from actors.representing.explanations import Explanations
from negotiation.room_state.reader import Reader
from negotiation.view import RoomView
from parley.identity import ProjectId, RoomId, new_transaction
from parley.options import Option, join_options
from parley.profile.entries import Profile
from parley.records import Evidence
from parley.rooms.debate import DisclosureChange, SpeakingMode
from parley.rooms.summary import Closing
from parley.rooms.verdicts import Verdict
from serving.api.operation import operation, route
from serving.api.profile_view import load_evidence
from serving.api.projects import require_member_or_guest
from serving.api.schema import Schema, Uid
from serving.auth.access import Access
from serving.auth.rules import is_self
from serving.services import Services
from serving.stores.room_index import ListedRoom, query_rooms

_MAX_CHECKED_ROOMS = 10

Possibility = Literal["possible", "in_doubt", "vetoed"]


class DisclosureIn(Schema):
    """How your twin represents you in a project."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"mode": "speak_for_me"}]})
    mode: SpeakingMode


class OwnReason(Schema):
    """One piece of evidence behind a verdict."""

    description: str = Field(description="The profile entry in words; empty for a passage or an appointment.")
    evidence: Evidence


class OwnVerdict(Schema):
    """A twin's verdict on one option, with its reasons. Nobody else learns whose veto it is."""

    option: str = Field(description="Its ID.")
    label: str
    rating: float | None = Field(description="From 0 to 5. Null if the twin knows nothing that bears on it.")
    status: Possibility
    reason: str = Field(description="The twin's. Forgetting or an erasure empties it until the next count.")
    evidence: list[OwnReason] = Field(description="What speaks for or against it.")
    limits: list[OwnReason] = Field(description="The limits and appointments that it breaks, or may.")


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

    With `speak_for_me` it posts your position, and answers members and planners. With `only_vote` it only gives
    sealed verdicts. With `settle_for_me` it speaks, and also agrees for you to small things of which it is sure. It
    never settles a listed cost, or your task or meeting. It asks about other risks, such as what cannot be undone, but
    can miss them. Without an LLM, or for a guest, it settles nothing.

    It speaks from the files and connections that you release to the project: see GET /people/{uid}/releases. Letting
    it speak also releases what you told it, unless you took that back.
    """
    await services.adapters.registry.get_person(uid)
    if body.mode != "only_vote":
        await require_member_or_guest(services, uid, id)  # Somebody who has left may only restrict.
    twin = services.twin(uid)
    await twin.call(ProfileEditor.change_disclosure, DisclosureChange(project=id, mode=body.mode), new_transaction())
    return await twin.call(ProfileEditor.get_disclosure, id)


@operation(is_self("uid"))
async def list_own_verdicts(services: Services, access: Access, uid: str, view: RoomView) -> list[OwnVerdict]:
    """List a twin's verdict on each option, with its evidence, for its own person alone."""
    judged = view.own.list_verdicts()
    if not judged:
        return []

    twin = services.twin(uid)
    ids = {id for _, verdict in judged for id in (*verdict.supporting, *verdict.against, *verdict.limits)}
    descriptions = describe_entries(await twin.call(TwinMemory.profile, ids))
    evidence = await twin.call(TwinMemory.remove_forgotten, await load_evidence(services.adapters, uid, sorted(ids)))
    reasons = [OwnReason(description=descriptions.get(cited.id, ""), evidence=cited) for cited in evidence]
    explanations = await twin.call(Explanations.load_explanations, view.id, view.own.list_hidden_messages())
    return [_present_verdict(option, verdict, reasons, explanations.get(option.id, "")) for option, verdict in judged]


@route("GET /people/{uid}/notices", errors=[404])
@operation(is_self("uid"))
async def list_notices(services: Services, access: Access, uid: Uid) -> list[Notice]:
    """List the decisions that went against your veto or an unused limit."""
    await services.adapters.registry.get_person(uid)
    profile = await services.twin(uid).call(TwinMemory.profile, ())
    journal = services.adapters.journal
    notices: list[Notice] = []
    for room in await query_rooms(journal, "rooms_of_person", person=uid, limit=_MAX_CHECKED_ROOMS, offset=0):
        if room.closing and room.is_current(services.adapters.clock.now()):
            notices += await _list_room_notices(uid, room, room.closing, profile, services)
    return notices


def describe_entries(profile: Profile) -> dict[str, str]:
    """Return a description of each of a profile's entries and choices, by ID."""
    entries = {entry.id: entry.describe(profile.timezone, profile.titles) for entry in profile.entries}
    return entries | {id: decision.description for id, decision in profile.decisions.items()}


def find_possibility(verdict: Verdict) -> Possibility:
    """Return whether a verdict rules its option out, doubts it, or neither."""
    if verdict.vetoes:
        return "vetoed"
    return "in_doubt" if verdict.doubts else "possible"


def _present_verdict(option: Option, verdict: Verdict, reasons: Sequence[OwnReason], explanation: str) -> OwnVerdict:
    """Convert a verdict to the form that its person sees, with those of the `reasons` that it rests on."""
    return OwnVerdict(
        option=option.id,
        label=option.label,
        rating=verdict.rating,
        status=find_possibility(verdict),
        reason=explanation,
        evidence=[reason for reason in reasons if reason.evidence.id in (*verdict.supporting, *verdict.against)],
        limits=[reason for reason in reasons if reason.evidence.id in verdict.limits],
    )


async def _list_room_notices(
    uid: str, room: ListedRoom, closing: Closing, profile: Profile, services: Services
) -> list[Notice]:
    """Return notices that a room's decision overruled a person's veto, or may break a limit that they switched off."""
    question = closing.question
    winner = closing.winner
    has_unused = any(entry.unused for entry in profile.entries)
    is_absent = any(uid in absent for absent in closing.absent.values())
    if winner is None or not (is_absent or has_unused):
        return []

    decision = (await services.adapters.plans.load(question.project)).find_decision(question.room)
    kept = decision.trim(closing.adopted) if decision else []
    if not kept:
        return []

    holding = join_options(kept)
    notices: list[Notice] = []
    descriptions = describe_entries(profile)
    if is_absent and holding.facts.meetings:
        view = await services.rooms.find(question.room, Reader(uid))
        limit = view.own.find_overruled_limit() if view else None
        if limit is not None:
            notices.append(await _report_overruled(uid, limit, room, winner, services))

    for entry in await services.twin(uid).call(ConflictChecker.check_unused, question, holding):
        text = (
            f"The group chose “{winner.label}”, which may conflict with "
            f"“{descriptions.get(entry.id, '')}”. That did not count there, and nobody else was told. "
            "If you let your twin use it again, you can ask the group to reconsider."
        )
        notices.append(
            Notice(kind="conflict", room_id=question.room, project=question.project, entry=entry.id, text=text)
        )
    return notices


async def _report_overruled(uid: str, entry: str, room: ListedRoom, winner: Option, services: Services) -> Notice:
    """Build the notice that a room chose an option which the person had vetoed, for the limit with the ID `entry`."""
    descriptions = describe_entries(await services.twin(uid).call(TwinMemory.profile, [entry]))
    cause = f" (“{descriptions[entry]}”)" if entry in descriptions else ""

    text = (
        f"On “{room.title}”, "
        f"the group chose “{winner.label}”, which is not possible for you{cause}. "
        "Nothing is booked for you."
    )
    return Notice(kind="overruled", room_id=room.asked.room, project=room.asked.project, entry=entry, text=text)
