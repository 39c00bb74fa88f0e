"""Calendar routes: one room as an .ics file, and a person's decisions as a secret feed."""

import asyncio
from typing import Annotated

from fastapi import APIRouter, Path, Request, Response
from pydantic import Field

from memory.subscriptions.calendar_feeds import CalendarFeedStore
from parley.errors import RequestError
from serving.api.dependencies import ReplicaDep, Uid
from serving.integrations.calendar_events import FeedEvent, build_calendar_events, render_icalendar
from serving.routes.rooms import load_room_events
from serving.schemas.base import Schema

router = APIRouter(tags=["calendars"])


class CalendarResponse(Response):
    """An iCalendar file."""

    media_type = "text/calendar"


class CalendarFeed(Schema):
    """A calendar subscription."""

    url: str = Field(description="Shown only once. Anybody who has it can read the feed.")


@router.get("/rooms/{id}.ics", response_class=CalendarResponse, responses={404: {}, 409: {}})
async def get_room_calendar(id: Uid, replica: ReplicaDep) -> CalendarResponse:
    """Get a room's decided times as iCalendar. Importing it again updates the existing events."""
    if not (events := build_calendar_events(await load_room_events(id, replica))):
        advice = "Wait for its verdict. Only a winner with a day or a time goes into a calendar."
        raise RequestError("The room has not decided on a time.", 409, advice)
    headers = {"Content-Disposition": f'attachment; filename="parley-{id}.ics"'}
    return CalendarResponse(await asyncio.to_thread(render_icalendar, events), headers=headers)


@router.post("/people/{uid}/calendar-feed", status_code=201, responses={404: {}})
async def create_calendar_feed(uid: Uid, request: Request, replica: ReplicaDep) -> CalendarFeed:
    """Create a secret feed URL for a person's decisions, revoking any earlier one."""
    await replica.adapters.registry.get_person(uid)
    secret = await CalendarFeedStore(replica.adapters.postgres).renew(uid)
    return CalendarFeed(url=str(request.url_for("get_calendar_feed", secret=secret)))


@router.delete("/people/{uid}/calendar-feed", status_code=204, response_class=Response, responses={404: {}})
async def revoke_calendar_feed(uid: Uid, replica: ReplicaDep) -> None:
    """Revoke a person's feed URL."""
    await replica.adapters.registry.get_person(uid)
    await CalendarFeedStore(replica.adapters.postgres).revoke(uid)


@router.get("/calendar/{secret}.ics", response_class=CalendarResponse, responses={404: {}})
async def get_calendar_feed(secret: Annotated[str, Path(max_length=100)], replica: ReplicaDep) -> CalendarResponse:
    """Get a person's current decisions as iCalendar. The secret in the URL replaces the token."""
    feeds = CalendarFeedStore(replica.adapters.postgres)
    if (person := await feeds.find_owner(secret)) is None:
        raise RequestError("There is no such feed.", 404, "Make a new one: POST /people/{uid}/calendar-feed.")
    events: list[FeedEvent] = []
    for room in await feeds.list_rooms(person):
        events += build_calendar_events(await load_room_events(room, replica), person)
    return CalendarResponse(await asyncio.to_thread(render_icalendar, events, "Parley"))
