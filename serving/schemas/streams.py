"""The server-sent events of each stream."""

from typing import Literal

from parley.public.rooms import FailureFrame, Frame, MessageFrame, ResultFrame, RoundFrame, SubmissionFrame
from serving.schemas.base import Schema
from serving.schemas.chat import ChatOut, ChatToken
from serving.schemas.messages import ProjectMessage
from serving.schemas.problems import Problem
from serving.schemas.rooms import ActionOut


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
    | SentEvent[Literal["result"], ResultFrame]
    | SentEvent[Literal["failure"], FailureFrame]
    | SentEvent[Literal["action"], ActionOut]
)
