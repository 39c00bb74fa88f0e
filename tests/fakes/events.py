"""Builders of valid journal events, with defaults for what a test does not care about."""

from datetime import UTC, datetime
from typing import Any

from parley.chat import Answer
from parley.events.chat import ChatTurn, MessageAnswered, MessageSent
from parley.events.imports import AppointmentImported, ChunkImported, ItemImported, Revision
from parley.events.twin import PreferenceStated, TimeBooked
from parley.profile.calendars import Booking, Busy
from parley.profile.entries import Statement

AT = datetime(2026, 5, 30, 18, 0, tzinfo=UTC)
FILE = {"sha256": "ab" * 32, "name": "notes.md"}


def make_revision(item: str = "item:1") -> Revision:
    return Revision(item=item, digest="1", read_at=AT)


def _place_text(text: str) -> dict[str, Any]:
    passage = {"text": text, "start": 0, "end": len(text)}
    return FILE | passage | {"passages": [passage]}


def make_chunk(text: str = "", number: int = 0) -> ChunkImported:
    return ChunkImported(**_place_text(text), number=number)


def make_imported_item(text: str, **fields: Any) -> ItemImported:
    defaults = {"revision": make_revision(), "item_kind": "message", "author": "Ana", "own": True, "source": "chat"}
    return ItemImported(**_place_text(text) | defaults | fields)


def make_chat_turn(content: str, role: str = "person", **fields: Any) -> ChatTurn:
    fields = {"session_id": "s1", "message_id": "m1", "turn": 1} | fields
    if role == "twin":
        return MessageAnswered(answer=Answer(text=content), **fields)
    return MessageSent(content=content, role=role, **{"sender": "ana"} | fields)


def make_stated(entry: Statement, **fields: Any) -> PreferenceStated:
    return PreferenceStated(statement=Statement.model_validate(dict(entry), extra="ignore"), **fields)


def make_appointment(item: str = "event:1:", **busy: Any) -> AppointmentImported:
    return AppointmentImported(revision=make_revision(item), calendar="work", busy=Busy(**busy))


def make_time_booked(**fields: Any) -> TimeBooked:
    defaults = {"room": "r1", "project": "trip", "title": "Dinner", "slots": (), "uids": ()}
    return TimeBooked(booking=Booking(**defaults | {"checked_version": 0} | fields))
