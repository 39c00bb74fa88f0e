"""What a daily digest lists. Its notification holds only its day, so its decisions come from its reader's plans."""

from pydantic import Field

from memory.journal.registry import Registry
from memory.notifications.inbox import Notification
from negotiation.plan.challenges import find_obstacle
from parley.events.twin import ChoiceMade
from parley.identity import room_address, twin_address
from parley.plan import Decision
from parley.profile.decisions import Review
from parley.records import Value
from serving.notifications.plan_notices import date_digest
from serving.stores.plan_store import PlanStore


class SettledDecision(Value):
    """A decision to which a twin has agreed for its person."""

    project: str
    project_title: str
    room_id: str = Field(description="It identifies the decision, also if its room was deleted.")
    has_room: bool = Field(description="False if its room was deleted. Otherwise that has the reasons, and any diff.")
    title: str
    text: str = Field(description="Its lines, unless the title says it all, and those that it has ended.")
    fate: str = Field(description="What has become of it, in words.", examples=["It no longer holds."])
    answer: Review | None = Field(description="The person's latest, if they have given one.")
    may_object: bool = Field(description="Whether they can still challenge it.")


async def list_settled(
    digest: Notification, registry: Registry, plans: PlanStore, timezone: str
) -> list[SettledDecision]:
    """List a digest's decisions by project, oldest first, for a reader in the IANA zone `timezone`."""
    person = digest.person
    listed = []
    for project in await registry.list_person_projects(person):
        plan = await plans.load(project.id)
        for decision in reversed(plan.decisions):
            if person not in decision.settled or date_digest(decision.decided_at, timezone) != digest.detail:
                continue

            room = decision.room_id
            title = decision.headline or decision.title
            lines = [line.text for line in decision.lines if line.text != title]
            ended = [f"Ended: {line.text}" for line in plan.lines.values() if line.ended_by == room]
            choices = await plans.journal.read_about(twin_address(person), ChoiceMade, room_address(room))
            listed.append(
                SettledDecision(
                    project=project.id,
                    project_title=project.title,
                    room_id=room,
                    has_room=decision.has_room,
                    title=title,
                    text="\n".join([*lines, *ended]),
                    fate=describe_fate(decision),
                    answer=choices[-1].event.decision.review if choices else None,
                    may_object=not find_obstacle(decision, person, digest.read_at, plans.clock.now()),
                )
            )
    return listed


def describe_fate(decision: Decision) -> str:
    """Say whether a decision holds, is being challenged, has been ended in whole or in part, or is over."""
    ended = [f"“{line.text}”" for line in decision.lines if line.state == "ended"]
    if not (decision.holding or (decision.endable and decision.challenged_in)):
        return "It no longer holds." if ended else "It is done, or has passed."
    fate = "It is being challenged, and holds meanwhile" if decision.challenged_in else "It holds"
    return f"{fate}, except for {' and '.join(ended)}" if ended else f"{fate}."
