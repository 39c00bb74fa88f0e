"""The server-sent events of each stream."""

from datetime import datetime
from typing import Literal

from parley.public import Public
from parley.public.messages import PublicMessage
from parley.public.results import PublicResult
from parley.rooms.lifecycle import CloseReason
from serving.schemas.base import Schema
from serving.schemas.chat import ChatOut, ChatToken
from serving.schemas.messages import ProjectMessage
from serving.schemas.problems import Problem
from serving.schemas.rooms import ActionOut


class Frame(Public):
    """An event of a room: it has `opened`, a `pass` has begun, or that pass has ended with its `text`, if any."""

    at: datetime


class MessageFrame(Frame, PublicMessage):
    """A position, reply or comment. It replaces one with the same ID, and a position replaces its person's last."""


class SubmissionFrame(Frame):
    """An input that counts from the next round. `person` is None if the reader may not know.

    The kinds `withdrawal` and `guests` can hide several texts, so read the room again after them.
    """

    kind: str
    person: str | None


class RoundFrame(Frame):
    """A recount of the submissions so far."""

    number: int


class VerdictFrame(Frame, PublicResult):
    """The result of a round. It is a decision only if `closed_by` is set."""

    closed_by: CloseReason | None = None


class FailureFrame(Frame):
    """An internal error, by its code and the exception's type."""

    code: str
    error: str


class SentEvent[Name, Data](Schema):
    """One server-sent event: its name, and its data parsed as JSON."""

    event: Name
    data: Data


type ChatStreamEvent = (
    SentEvent[Literal["token"], ChatToken] | SentEvent[Literal["done"], ChatOut] | SentEvent[Literal["error"], Problem]
)

type ProjectStreamEvent = SentEvent[Literal["message"], ProjectMessage]

type RoomStreamEvent = (
    SentEvent[Literal["opened", "pass", "text"], Frame]
    | SentEvent[Literal["message"], MessageFrame]
    | SentEvent[Literal["submission"], SubmissionFrame]
    | SentEvent[Literal["round"], RoundFrame]
    | SentEvent[Literal["verdict"], VerdictFrame]
    | SentEvent[Literal["failure"], FailureFrame]
    | SentEvent[Literal["action"], ActionOut]
)
