"""The building blocks of the access policy.

A rule names a path parameter as `x`, and other inputs as `body.x`, `form.x` or `query.x`. Rules check only whether the
caller can access a resource, so somebody else's resource looks the same as a missing one.
"""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Literal

from parley.identity import GUEST_SUFFIX, SELF_SUFFIX
from serving.auth.rate_limits import RateName
from serving.auth.tokens import ANONYMOUS, Caller

if TYPE_CHECKING:  # Serve's proxies import the policy too, and must not import the stores.
    from memory.journal.membership import ResourceType
    from serving.auth.access import Access

type ParameterReader = Callable[[str], Awaitable[list[str]]]
"""Returns all values that a request has for a parameter name."""


@dataclass(frozen=True)
class AccessRule:
    """A condition for using a route. Combine rules with `&` and `|`.

    Attributes:
        description: Who is allowed, as shown in OpenAPI and in 403 responses.
        allows: Evaluates the condition for a request.
        limit: A limit that applies in addition to the general request rate.
    """

    description: str
    allows: "Callable[[Access, ParameterReader], Awaitable[bool]]"
    limit: RateName | Literal["streams"] | None = None

    def __and__(self, other: "AccessRule") -> "AccessRule":
        async def both(access: "Access", read_parameter: ParameterReader) -> bool:
            return await self.allows(access, read_parameter) and await other.allows(access, read_parameter)

        return AccessRule(f"{self.description}, and {other.description}", both, self.limit or other.limit)

    def __or__(self, other: "AccessRule") -> "AccessRule":
        async def either(access: "Access", read_parameter: ParameterReader) -> bool:
            return await self.allows(access, read_parameter) or await other.allows(access, read_parameter)

        return AccessRule(f"{self.description}, or {other.description}", either, self.limit or other.limit)

    def with_limit(self, limit: RateName | Literal["streams"]) -> "AccessRule":
        """Return a copy that also counts each request against `limit`."""
        return replace(self, limit=limit)


def _token_rule(description: str, predicate: Callable[[Caller], bool]) -> AccessRule:
    async def allows(access: "Access", _: ParameterReader) -> bool:
        return predicate(access.caller)

    return AccessRule(description, allows)


PUBLIC = _token_rule("anybody", lambda _: True)
SIGNED_IN = _token_rule("any signed-in caller, for their own data", lambda caller: caller != ANONYMOUS)
ANY_PERSON = _token_rule("a person", lambda caller: caller.person is not None)
OPERATOR = _token_rule("an operator", lambda caller: caller.operator)
OPERATOR_IN_PERSON = _token_rule(
    "a person with the operator role", lambda caller: caller.operator and caller.person is not None
)
"""For settings that expose personal data, which a monitoring program's token must not reach."""
LOCAL_OWNER = _token_rule("the owner of a server without sign-in", lambda caller: caller.owner)


def is_self(name: str) -> AccessRule:
    """Build a rule that the parameter `name` is the caller's own UID."""

    async def allows(access: "Access", read_parameter: ParameterReader) -> bool:
        return await read_parameter(name) == [access.caller.person]

    return AccessRule("the person themselves", allows)


def _is_omitted(name: str) -> AccessRule:
    async def allows(_: "Access", read_parameter: ParameterReader) -> bool:
        return not await read_parameter(name)

    return AccessRule(f"without {name.rpartition('.')[2]}", allows)


def _resource_rule(resource: "ResourceType", description: str) -> Callable[[str], AccessRule]:
    def rule(name: str) -> AccessRule:
        async def allows(access: "Access", read_parameter: ParameterReader) -> bool:
            return await access.can_access(resource, await read_parameter(name))

        return AccessRule(description, allows)

    return rule


in_project = _resource_rule("project", "a member or planner of the project")
is_member = _resource_rule("membership", "a member of the project")
is_invited = _resource_rule("invitation", "invited to the project")
in_room = _resource_rule("room", "a member or planner of the room's project")
in_proposal = _resource_rule("proposal", "a member or planner of the proposal's project")
owns_upload = _resource_rule("upload", "the upload's owner")
owns_recommendation = _resource_rule("recommendation", "the person it was made for")
owns_dead_letter = _resource_rule("dead_letter", "the job's owner")
shares_project = _resource_rule("person", "anybody who shares a project with the named people")


def can_ask_twin(name: str) -> AccessRule:
    """Build a rule that the parameter `name` is the caller or somebody in one of their projects."""
    return (is_self(name) | shares_project(name)).with_limit("streams")


def can_ask_model(name: str) -> AccessRule:
    """Build `can_ask_twin` for a /v1 model name. Only the person may use `UID:self` and `UID:guest`."""

    async def allows(access: "Access", read_parameter: ParameterReader) -> bool:
        person = access.caller.person
        return person is not None and await read_parameter(name) in ([person + SELF_SUFFIX], [person + GUEST_SUFFIX])

    return can_ask_twin(name) | AccessRule(f"with `{SELF_SUFFIX}` or `{GUEST_SUFFIX}` the person alone", allows)


def if_present(rule: Callable[[str], AccessRule], name: str) -> AccessRule:
    """Build a rule that applies `rule` to the optional parameter `name` only if it is given."""
    return replace(_is_omitted(name) | rule(name), description=f"{rule(name).description} if one is named")
