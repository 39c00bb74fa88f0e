"""The rules from which operations build their conditions of access.

A rule names a parameter of its operation, such as `id`, or a field of one, such as `body.project`. It checks only
whether the caller can access a resource, so somebody else's resource looks the same as a missing one.
"""

from collections.abc import Callable
from copy import replace

from memory.journal.membership import ResourceType
from parley.identity import GUEST_SUFFIX, SELF_SUFFIX
from serving.auth.access import Access, AccessRule, Arguments
from serving.auth.tokens import ANONYMOUS, Caller


def _read_ids(arguments: Arguments, name: str) -> list[str]:
    """Return as a list the IDs in the argument `name`, such as `id` or `body.project`. None gives an empty list."""
    parameter, _, field = name.partition(".")
    value = getattr(arguments[parameter], field) if field else arguments[parameter]
    if isinstance(value, (list, tuple)):
        return list(value)
    return [] if value is None else [str(value)]


def _token_rule(description: str, predicate: Callable[[Caller], bool]) -> AccessRule:
    """Build a rule that depends only on who calls, and not on the operation's arguments."""

    async def allows(access: Access, _: Arguments) -> bool:
        """Return whether the caller satisfies `predicate`."""
        return predicate(access.caller)

    return AccessRule(description, allows)


PUBLIC = _token_rule("anybody", lambda _: True)
SIGNED_IN = _token_rule("any signed-in caller, for their own data", lambda caller: caller != ANONYMOUS)
ANY_PERSON = _token_rule("a person", lambda caller: caller.person is not None)
NOT_AGENT = _token_rule("not through a connected agent", lambda caller: not caller.agent)
"""For what would outlast an agent's revocation as a way in, or would lock its person out."""

OPERATOR = _token_rule("an operator", lambda caller: caller.operator)
OPERATOR_IN_PERSON = _token_rule(
    "a person with the operator role", lambda caller: caller.operator and caller.person is not None
)
"""For settings that expose personal data, which a monitoring program's token must not reach."""


def is_self(name: str) -> AccessRule:
    """Build a rule that the parameter `name` is the caller's own UID."""

    async def allows(access: Access, arguments: Arguments) -> bool:
        """Return whether the argument names the caller and nobody else."""
        return _read_ids(arguments, name) == [access.caller.person]

    return AccessRule("the person themselves", allows)


def is_omitted(name: str) -> AccessRule:
    """Build a rule that the optional parameter `name` is not given."""

    async def allows(_: Access, arguments: Arguments) -> bool:
        """Return whether the argument is None or an empty list."""
        return not _read_ids(arguments, name)

    return AccessRule(f"without {name.rpartition('.')[2]}", allows)


def _resource_rule(resource: ResourceType, description: str) -> Callable[[str], AccessRule]:
    """Return a builder of the rule that the caller can access the resources whose IDs a named parameter holds."""

    def rule(name: str) -> AccessRule:
        """Build the rule for the parameter `name`."""

        async def allows(access: Access, arguments: Arguments) -> bool:
            """Return whether the argument names at least one resource, and the caller can access them all."""
            return await access.can_access(resource, _read_ids(arguments, name))

        return AccessRule(description, allows)

    return rule


in_project = _resource_rule("project", "a member or planner of the project")
owns_project = _resource_rule("ownership", "the project's owner")
is_member = _resource_rule("membership", "a member of the project")
is_invited = _resource_rule("invitation", "invited to the project")
in_room = _resource_rule("room", "a guest of the question, or a member or planner of its project")
in_proposal = _resource_rule("proposal", "a guest of the proposal's room, or a member or planner of its project")
owns_upload = _resource_rule("upload", "the upload's owner")
owns_recommendation = _resource_rule("recommendation", "the person it was made for")
owns_dead_letter = _resource_rule("dead_letter", "the job's owner")
shares_project = _resource_rule("person", "anybody who shares a project with the named people")


def plans_project(name: str) -> AccessRule:
    """Build a rule that the caller is an admitted planner of the project whose ID is the parameter `name`."""

    async def allows(access: Access, arguments: Arguments) -> bool:
        """Return whether the named project has admitted the caller as a planner."""
        (project,) = _read_ids(arguments, name)
        return project in access.caller.plans

    return AccessRule("a planner of the project", allows)


def manages_room(name: str) -> AccessRule:
    """Build a rule that the caller manages the room whose ID is the parameter `name`."""

    async def allows(access: Access, arguments: Arguments) -> bool:
        """Return whether the argument names exactly one room, and the caller manages it."""
        rooms = _read_ids(arguments, name)
        return len(rooms) == 1 and await access.manages_room(rooms[0])

    return AccessRule("whoever asked the question, or the owner of its project", allows)


def can_ask_twin(name: str) -> AccessRule:
    """Build a rule that the parameter `name` is the caller or somebody in one of their projects."""
    return is_self(name) | shares_project(name)


def can_ask_model(name: str) -> AccessRule:
    """Build `can_ask_twin` for a /v1 model name. Only the person may use `UID:self` and `UID:guest`."""

    async def allows(access: Access, arguments: Arguments) -> bool:
        """Return whether the argument is the caller's own `UID:self` or `UID:guest`."""
        person = access.caller.person
        return person is not None and _read_ids(arguments, name) in ([person + SELF_SUFFIX], [person + GUEST_SUFFIX])

    return can_ask_twin(name) | AccessRule(f"with `{SELF_SUFFIX}` or `{GUEST_SUFFIX}` the person alone", allows)


def if_present(rule: Callable[[str], AccessRule], name: str) -> AccessRule:
    """Build a rule that applies `rule` to the optional parameter `name` only if it is given."""
    return replace(is_omitted(name) | rule(name), description=f"{rule(name).description} if one is named")
