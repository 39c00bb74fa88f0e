"""Enforces the access policy on every request, and gives routes the caller's permissions."""

from collections.abc import AsyncGenerator, Sequence
from contextlib import AbstractAsyncContextManager, aclosing, nullcontext
from dataclasses import replace
from functools import partial
from typing import Annotated, Self, cast

from fastapi import Depends, Request
from starlette.requests import HTTPConnection

from memory.journal.membership import MembershipStore, ResourceType
from memory.journal.planners import PlannerStore
from memory.journal.registry import Person, Project
from parley.errors import RequestError
from parley.identity import derive_id, make_planner_id
from serving.api.dependencies import Replica, get_replica
from serving.auth.authentication import CALLER_KEY
from serving.auth.policy import ACCESS_POLICY
from serving.auth.rules import LOCAL_OWNER, PUBLIC, ParameterReader
from serving.auth.tokens import ANONYMOUS, Caller, build_auth_error
from serving.schemas.chat import ChatIn


class Access:
    """The permissions of one request's caller."""

    def __init__(self, connection: HTTPConnection, replica: Replica) -> None:
        self._scope = connection.scope
        self._adapters = replica.adapters
        self._limiter, self._sessions = replica.limiter, replica.sessions
        self._rate_limit_key = self.caller.person or f"program {self.caller.subject}"

    @property
    def caller(self) -> Caller:
        """The caller, with the admissions that the request's latest check found."""
        return self._scope[CALLER_KEY]

    @classmethod
    def from_connection(cls, connection: HTTPConnection) -> Self:
        """Return the permissions of an authenticated request or WebSocket."""
        return cls(connection, connection.app.state.replica)

    async def require(self, route: str, /, **values: object) -> None:
        """Apply an HTTP route's rule to a call made through another protocol, such as MCP.

        Args:
            route: A key of `ACCESS_POLICY`, such as "GET /rooms/{id}".
            **values: The parameters that the rule reads, by bare name.

        Raises:
            RequestError: As for `check`.
        """

        async def read_parameter(name: str) -> list[str]:
            return _to_strings(values.get(name.rpartition(".")[2]))

        await self.check(route, read_parameter)

    async def check(self, route: str, read_parameter: ParameterReader) -> None:
        """Apply a route's access rule and rate limits. Errors never reveal whether an ID exists.

        Raises:
            RequestError: The token has expired (401), access is denied (403) or a limit is reached (429).
        """
        if self.caller.owner:
            return
        if self.caller.session and await self.identify() == ANONYMOUS:
            raise RequestError("You have been signed out.", 401, "Sign in again.")
        if self.caller.has_expired:  # a socket outlives its token
            raise build_auth_error("The token has expired.")
        rule = ACCESS_POLICY.get(route, LOCAL_OWNER)
        await self._limiter.spend(self._rate_limit_key, "requests")
        await self._load_admissions()
        if not await rule.allows(self, read_parameter):
            raise RequestError(f"{route} is restricted to: {rule.description}.", 403, _advise_refused(self.caller))
        if rule.limit is not None and rule.limit != "streams":
            await self._limiter.spend(self._rate_limit_key, rule.limit)

    async def identify(self) -> Caller:
        """Return the caller, or `ANONYMOUS` if their session has ended. A public route must use this, not `caller`."""
        if self.caller.session:
            session = await self._sessions.find(self.caller.session)
            self._scope[CALLER_KEY] = (
                replace(self.caller, operator=session.operator) if session and not session.ended else ANONYMOUS
            )
        return self.caller

    async def _load_admissions(self) -> None:
        """Admissions are never cached, so a removal takes effect on every replica at once."""
        if (caller := self.caller).claimed_plans:
            plans = await PlannerStore(self._adapters.postgres).filter_projects(caller.planner_id, caller.claimed_plans)
            self._scope[CALLER_KEY] = replace(caller, plans=plans)

    def hold_stream(self) -> AbstractAsyncContextManager[None]:
        """Return a context manager that holds one of the caller's stream slots."""
        return self._limiter.hold_stream(self._rate_limit_key)

    async def can_access(self, resource: ResourceType, ids: Sequence[str]) -> bool:
        """Return whether `ids` is not empty and the caller can access all of these resources."""
        return await MembershipStore(self._adapters.postgres).can_access(
            self.caller.person, self.caller.plans, resource, ids
        )

    async def stream_while_allowed[T](self, room: str, events: AsyncGenerator[T]) -> AsyncGenerator[T]:
        """Yield a room's events until the caller's token, membership or admission ends."""
        async with aclosing(events):
            async for event in events:
                await self.identify()
                await self._load_admissions()
                if not self.caller.owner and (self.caller.has_expired or not await self.can_access("room", [room])):
                    return
                yield event

    async def list_projects(self) -> list[Project]:
        """List the projects of which the caller is a member or planner, ordered by ID."""
        caller, registry = self.caller, self._adapters.registry
        if not caller.owner and not caller.plans:
            return await registry.list_person_projects(caller.person) if caller.person else []
        projects = await registry.list_projects()
        return [each for each in projects if caller.owner or each.id in caller.plans or caller.person in each.members]

    async def list_people(self) -> list[Person]:
        """List the people whose twins the caller may ask, ordered by UID."""
        if self.caller.owner:
            return await self._adapters.registry.list_people()
        members = [member for project in await self.list_projects() for member in project.members]
        return await self._adapters.registry.list_people([self.caller.person or "", *members])

    async def authorize_message(self, uid: str, message: ChatIn) -> ChatIn:
        """Apply the chat route's access rule to a message for `uid`'s twin, then `sign` it."""
        await self.require("POST /twin/{uid}/chat", uid=uid, project=message.project)
        return await self.sign(uid, message)

    async def sign(self, uid: str, message: ChatIn) -> ChatIn:
        """Return a message for `uid`'s twin with the sender set from the caller's token.

        Each guest gets a separate session. The local owner's message is returned unchanged.
        """
        if self.caller.owner:
            return message
        if self.caller.person == uid:
            return message.model_copy(update={"asker": None})
        shared = await self._find_shared_projects(uid, message)
        is_member = all(self.caller.person in each.members for each in shared)
        asker = (is_member and self.caller.person) or make_planner_id(each.id for each in shared)
        session = derive_id("session", self.caller.subject, message.session_id).hex
        return message.model_copy(update={"asker": asker, "session_id": f"guest-{session}"})

    def may_speak_as(self, uid: str) -> bool:
        """Whether the caller has this person's own rights."""
        return self.caller.owner or self.caller.person == uid

    async def sign_as_guest(self, uid: str, message: ChatIn) -> ChatIn:
        """Like `sign`, but a caller with the person's own rights asks as a planner of the person's projects.

        A program that holds those rights is still not the person, so what it says must not reach their profile.
        If the person is in no project, nothing is shared and the twin answers without any of their data.

        Raises:
            RequestError: The message names a project of which the person is not a member (404).
        """
        if not self.may_speak_as(uid):
            return await self.sign(uid, message)
        shared = await self._find_shared_projects(uid, message)
        if message.project and not shared:
            raise RequestError(f"{uid} is not in the project {message.project}.", 404, "Name another project, or none.")
        asker = make_planner_id(each.id for each in shared)
        return message.model_copy(update={"asker": asker, "session_id": f"guest-{message.session_id}"})

    async def _find_shared_projects(self, uid: str, message: ChatIn) -> list[Project]:
        return [
            each for each in await self.list_projects() if uid in each.members and message.project in (None, each.id)
        ]


def _advise_refused(caller: Caller) -> str:
    advice = "GET /me shows your identity and permissions."
    if caller.claimed_plans - caller.plans:
        advice += f" A `plan:` role counts once a member admits you: PUT /projects/{{id}}/planners/{caller.planner_id}."
    return advice


async def _get_access(connection: HTTPConnection, replica: Annotated[Replica, Depends(get_replica)]) -> Access:
    return Access(connection, replica)  # async: FastAPI would send a class to a thread


AccessDep = Annotated[Access, Depends(_get_access)]


async def enforce_access(connection: HTTPConnection) -> AsyncGenerator[None]:
    """Check access before any route runs, and hold a stream slot until a streaming response ends.

    Raises:
        RequestError: As for `Access.check`.
    """
    route = f"{connection.scope.get('method', 'WS')} {connection.scope['route'].path}"
    rule = ACCESS_POLICY.get(route, LOCAL_OWNER)
    if connection.scope[CALLER_KEY].owner or rule is PUBLIC:
        yield
        return
    access = Access.from_connection(connection)
    await access.check(route, partial(_read_parameter, connection))
    async with access.hold_stream() if rule.limit == "streams" else nullcontext():
        yield


async def _read_parameter(connection: HTTPConnection, name: str) -> list[str]:
    """Implement `ParameterReader`. A repeated parameter gives all values, so none escapes the check."""
    location, _, field = name.rpartition(".")
    if not location:
        return [str(connection.path_params[field])]
    if location == "query":
        return connection.query_params.getlist(field)
    assert isinstance(connection, Request), "a WebSocket has no body"
    if location == "form":
        return [str(value) for value in (await connection.form()).getlist(field) if value != ""]
    try:
        return _to_strings((await connection.json()).get(field))
    except (ValueError, AttributeError, RecursionError):
        return []


def _to_strings(value: object) -> list[str]:
    values = cast(Sequence[object], value) if isinstance(value, (list, tuple)) else [value]
    return [str(each) for each in values if each is not None]
