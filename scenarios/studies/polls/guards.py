"""Check what policies return. A room survives their failures, but a study must not hide them."""

from dataclasses import dataclass
from typing import override

from parley.errors import VoteError
from parley.records import Value
from parley.rooms.config import Mode
from parley.rooms.debate import Opening
from parley.rooms.question import RoomQuestion
from parley.rooms.verdicts import DraftToJudge, ResponseToDraft
from scenarios.simulation.policy import TwinPolicy
from scenarios.studies.plugins import Plugin, PluginError


@dataclass
class GuardedPolicy(TwinPolicy):
    """Calls the `policy` that a plugin built, and keeps its `failures`."""

    plugin: Plugin
    policy: object
    failures: list[PluginError]

    @override
    async def write_position(self, question: RoomQuestion, mode: Mode) -> Opening:
        """Return the policy's validated position and note, or record its failure and raise `VoteError`."""
        return await self._call("write_position", Opening, question, mode)

    @override
    async def judge(self, question: RoomQuestion, draft: DraftToJudge) -> ResponseToDraft:
        """Return the policy's validated verdicts, or record its failure and raise `VoteError`."""
        return await self._call("judge", ResponseToDraft, question, draft)

    async def _call[T: Value](self, method: str, expected: type[T], *arguments: object) -> T:
        """Call a method of the policy and validate its answer. Record a failure, and raise it as `VoteError`."""
        try:
            with self.plugin.explain_errors(f"failed in {method}()."):
                return _validate(await getattr(self.policy, method)(*arguments), expected)
        except PluginError as error:
            self.failures.append(error)
            raise VoteError(str(error)) from error


def _validate[T: Value](answer: object, expected: type[T]) -> T:
    """Return a plugin's answer with its fields validated again, or raise `TypeError` if it is not an `expected`.

    A plugin may have used `model_copy`, which does not validate.
    """
    if not isinstance(answer, expected):
        raise TypeError(f"it must return a {expected.__name__}, not {type(answer).__name__}")
    return expected.model_validate(answer.model_dump(warnings=False))
