"""Check what policies return. A room survives their failures, but a study must not hide them."""

from dataclasses import dataclass
from types import UnionType
from typing import Any, override

from parley.errors import VoteError
from parley.options import Candidate
from parley.records import Value
from parley.rooms.ballots import Ballot
from parley.rooms.debate import Message, Opening
from parley.rooms.question import RoomQuestion
from scenarios.simulation.policy import TwinPolicy
from scenarios.studies.plugins import Plugin, PluginError


@dataclass
class GuardedPolicy(TwinPolicy):
    """Calls the `policy` that a plugin built, and keeps its `failures`. The audit still reads the honest twin."""

    plugin: Plugin
    policy: object
    failures: list[PluginError]

    @override
    async def write_position(self, question: RoomQuestion) -> Opening:
        """Return the policy's validated position and note, or record its failure and raise `VoteError`."""
        return await self._call("write_position", Opening, question)

    @override
    async def write_reply(self, question: RoomQuestion) -> Message | None:
        """Return the policy's validated reply, if it has one, or record its failure and raise `VoteError`."""
        return await self._call("write_reply", Message | None, question)

    @override
    async def propose_days(self, question: RoomQuestion) -> dict[str, tuple[Candidate, ...]]:
        """Return the policy's days by issue name, or record its failure and raise `VoteError`."""
        return await self._call("propose_days", dict, question)

    @override
    async def cast_ballot(self, question: RoomQuestion) -> Ballot:
        """Return the policy's validated ballot, or record its failure and raise `VoteError`."""
        return await self._call("cast_ballot", Ballot, question)

    async def _call(self, method: str, expected: type | UnionType, *arguments: object) -> Any:
        """Call a method of the policy and validate its answer. Record a failure, and raise it as `VoteError`."""
        try:
            with self.plugin.explain_errors(f"failed in {method}()."):
                return _validate(await getattr(self.policy, method)(*arguments), expected)
        except PluginError as error:
            self.failures.append(error)
            raise VoteError(str(error)) from error


def _validate(answer: object, expected: type | UnionType) -> Any:
    """Return a plugin's answer with its fields validated again, or raise `TypeError` if it is not an `expected`.

    A plugin may have used `model_copy`, which does not validate.
    """
    if not isinstance(answer, expected):
        raise TypeError(f"it must return a {getattr(expected, '__name__', expected)}, not {type(answer).__name__}")
    return answer.model_validate(answer.model_dump(warnings=False)) if isinstance(answer, Value) else answer
