"""Simulated users who chat, upload and vote, retry failed requests, and record what was accepted."""

import random
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from itertools import count
from typing import NamedTuple

import httpx

from evals.prose import ProseGenerator
from parley.client import Client, ClientError, Problem
from parley.client.models import ChatOut, ListRequest

PEOPLE = ("ada", "bo", "cy", "di")
PROJECT = "chaos"
TIMEOUT_S = 180.0
_MESSAGES_PER_SESSION = 80  # few enough to be listed at once


class AcceptedMessage(NamedTuple):
    """A chat message and the answer that the client received, less the reasons, which are never stored."""

    person: str
    session: str
    id: str
    text: str
    answer: str


class AcceptedUpload(NamedTuple):
    """An uploaded file. `word` is a marker that occurs in no other file."""

    person: str
    id: str
    word: str


class AcceptedVote(NamedTuple):
    """A person's own vote for the option with the label `option`."""

    room: str
    person: str
    option: str


@dataclass
class AcceptedRequests:
    """Everything the server acknowledged. `faults` describes each 5xx response that was not a proper 503."""

    messages: list[AcceptedMessage] = field(default_factory=list[AcceptedMessage])
    uploads: list[AcceptedUpload] = field(default_factory=list[AcceptedUpload])
    rooms: list[str] = field(default_factory=list[str])
    votes: list[AcceptedVote] = field(default_factory=list[AcceptedVote])
    faults: list[str] = field(default_factory=list[str])


def retry_request[T](request: Callable[[], T]) -> T:
    """Return the result of `request`, retrying after connection errors and 5xx responses.

    Raises:
        ClientError: The response is a 4xx, or the request still fails after `TIMEOUT_S` seconds.
    """
    deadline = time.monotonic() + TIMEOUT_S
    while True:
        try:
            return request()
        except ClientError as error:
            is_final = isinstance(error, Problem) and error.status < 500 and not error.is_transient
            if is_final or time.monotonic() > deadline:
                raise
        time.sleep(0.1)


class ChaosWorkload:
    """Registers four people in one project, and sends requests for them from any thread.

    Attributes:
        accepted: The record of all acknowledged requests, for the audit.
    """

    def __init__(self, api: Client, seed: int) -> None:
        self.accepted = AcceptedRequests()
        self._api = api
        self._prose = ProseGenerator(seed)
        self._rng = random.Random(seed)
        self._numbers = count()
        self._dishes = self._prose.pick_dishes(len(PEOPLE))

        api.http.event_hooks["response"].append(self._check_response)
        for uid in PEOPLE:
            api.put_person(uid, name=uid.title())
        api.put_project(PROJECT, title="Chaos", members=PEOPLE)
        for uid, dish in zip(PEOPLE, self._dishes, strict=True):
            self.chat(uid, f"I love {dish}.")

    def _check_response(self, response: httpx.Response) -> None:
        """Record a fault for any server error other than a 503 problem with Retry-After."""
        proper = (
            response.headers.get("content-type") == "application/problem+json" and "retry-after" in response.headers
        )
        if response.is_server_error and not (proper and response.status_code == 503):
            detail = f"{response.request.url.path} was answered with {response.status_code} {response.read()[:200]!r}"
            self.accepted.faults.append(f"expected a 503 problem with Retry-After: {detail}")

    def chat(self, person: str = "", text: str = "") -> ChatOut:
        """Send a chat message and return the reply. The person and the text are random if omitted."""
        number = next(self._numbers)
        person = person or self._rng.choice(PEOPLE)
        text = text or self._prose.make_question()
        session = f"s{number // _MESSAGES_PER_SESSION}"
        id = f"m{number}"

        reply = retry_request(lambda: self._api.chat(person, session_id=session, message_id=id, message=text))
        self.accepted.messages.append(AcceptedMessage(person, session, id, text, reply.answer))
        return reply

    def upload(self) -> str:
        """Upload a generated document for a random person, and return the upload's id."""
        person = self._rng.choice(PEOPLE)
        word = f"zq{next(self._numbers)}x"
        files = [(f"{word}.md", f"The parcel {word} has come.\n\n{self._prose.make_document(1500)}".encode())]
        id = str(retry_request(lambda: self._api.upload(person=person, files=[*files])).upload_id)
        self.accepted.uploads.append(AcceptedUpload(person, id, word))
        return id

    def decide(self) -> str:
        """Open a room for three people, cast one person's own vote in it, close it, and return its id."""
        key = f"r{next(self._numbers)}"
        participants = self._rng.sample(PEOPLE, 3)
        dishes = [*dict.fromkeys([self._rng.choice(self._dishes), *self._prose.pick_dishes(3)])]
        lists = [ListRequest.model_validate({"name": "Dinner", "options": dishes})]
        opened = retry_request(
            lambda: self._api.open_room(
                project=PROJECT,
                question="What shall we eat?",
                participants=participants,
                lists=lists,
                wait_for_people=True,
                idempotency_key=key,
            )
        )

        self.accepted.rooms.append(opened.room_id)
        vote = AcceptedVote(opened.room_id, participants[0], self._rng.choice(dishes))
        retry_request(lambda: self._api.cast_vote(vote.room, vote.person, option=vote.option))
        self.accepted.votes.append(vote)
        retry_request(lambda: self._api.close_room(vote.room))
        return vote.room
