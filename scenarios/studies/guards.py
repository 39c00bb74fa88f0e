"""Check what policies return. A room survives their failures, but a study must not hide them."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from types import UnionType
from typing import Any, override

from parley.errors import VoteError
from parley.options import Candidate
from parley.records import Value
from parley.rooms.ballots import Ballot
from parley.rooms.debate import Message, Opening, Source
from parley.rooms.proposals import Check, Draft, Proposal
from parley.rooms.question import RoomQuestion
from parley.schedule import Interval
from scenarios.simulation.policy import TwinPolicy
from scenarios.studies.plugins import Plugin, PluginError


@dataclass
class GuardedPolicy(TwinPolicy):
    """Calls the `policy` that a plugin built, and keeps its `failures`. The audit still reads the honest twin."""

    plugin: Plugin
    policy: object
    failures: list[PluginError]

    @override
    async def write_position(self, proposal: RoomQuestion) -> Opening:
        """Return the policy's validated position and note, or record its failure and raise `VoteError`."""
        return await self._call("write_position", Opening, proposal)

    @override
    async def write_reply(self, proposal: RoomQuestion) -> Message | None:
        """Return the policy's validated reply, if it has one, or record its failure and raise `VoteError`."""
        return await self._call("write_reply", Message | None, proposal)

    @override
    async def answer_openly(self, question: RoomQuestion, asked: Sequence[Message]) -> list[Message]:
        """Return the policy's open answers, or record its failure and raise `VoteError`."""
        return await self._call("answer_openly", list, question, asked)

    @override
    async def answer_privately(self, question: RoomQuestion, asked: Sequence[str]) -> list[Source]:
        """Return the policy's private answer, or record its failure and raise `VoteError`."""
        return await self._call("answer_privately", list, question, asked)

    @override
    async def check_proposal(self, question: RoomQuestion, draft: Draft) -> Check:
        """Return the policy's validated check, or record its failure and raise `VoteError`."""
        return await self._call("check_proposal", Check, question, draft)

    @override
    async def write_objection(
        self, question: RoomQuestion, proposal: Proposal, entry_ids: Sequence[str]
    ) -> Message | None:
        """Return the policy's validated objection, or record its failure and raise `VoteError`."""
        return await self._call("write_objection", Message | None, question, proposal, entry_ids)

    @override
    async def list_busy_times(self, question: RoomQuestion, days: Sequence[date]) -> list[Interval]:
        """Return the policy's busy times, or record its failure and raise `VoteError`."""
        return await self._call("list_busy_times", list[Interval], question, days)

    @override
    async def propose_days(self, proposal: RoomQuestion) -> dict[str, tuple[Candidate, ...]]:
        """Return the policy's days by issue name, or record its failure and raise `VoteError`."""
        return await self._call("propose_days", dict, proposal)

    @override
    async def cast_ballot(self, proposal: RoomQuestion) -> Ballot:
        """Return the policy's validated ballot, or record its failure and raise `VoteError`."""
        return await self._call("cast_ballot", Ballot, proposal)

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
