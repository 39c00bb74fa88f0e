"""The server-sent events of each stream, for the OpenAPI document."""

from typing import Literal

from parley.public import frames
from serving.schemas.base import Schema
from serving.schemas.chat import ChatOut, ChatToken
from serving.schemas.messages import ProjectMessage
from serving.schemas.problems import Problem


class SentEvent[Name, Data](Schema):
    """One server-sent event: its name, and its data parsed as JSON."""

    event: Name
    data: Data


type ChatStreamEvent = (
    SentEvent[Literal["token"], ChatToken] | SentEvent[Literal["done"], ChatOut] | SentEvent[Literal["error"], Problem]
)

type ProjectStreamEvent = SentEvent[Literal["message"], ProjectMessage]

type RoomStreamEvent = (
    SentEvent[Literal["opened"], frames.OpenedFrame]
    | SentEvent[Literal["candidates"], frames.CandidatesFrame]
    | SentEvent[Literal["position", "ballot"], frames.AnswerFrame]
    | SentEvent[Literal["pool"], frames.PoolFrame]
    | SentEvent[Literal["absence"], frames.AbsenceFrame]
    | SentEvent[Literal["unsealed"], frames.UnsealedFrame]
    | SentEvent[Literal["move"], frames.MoveFrame]
    | SentEvent[Literal["debated"], frames.DebatedFrame]
    | SentEvent[Literal["version"], frames.VersionFrame]
    | SentEvent[Literal["tally", "verdict"], frames.VerdictFrame]
    | SentEvent[Literal["submission"], frames.SubmissionFrame]
    | SentEvent[Literal["round"], frames.RoundFrame]
    | SentEvent[Literal["failure"], frames.FailureFrame]
    | SentEvent[Literal["action"], frames.ActionFrame]
    | SentEvent[Literal["project_context", "turn"], frames.Frame]
)
