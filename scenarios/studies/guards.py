"""Check what policies and mediators return. A room survives their failures, but a study must not hide them."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import override

from negotiation.mediation.interface import MediationRequest
from parley.debate import Speech, Turn

from parley.ballots import Ballot, CountedBallot, SealedCandidates
from parley.errors import VoteError
from parley.options import Option
from parley.proposals import Proposal
from parley.records import Value
from scenarios.simulation.policy import TwinPolicy
from scenarios.studies.plugins import Plugin, PluginError


@dataclass
class PluginGuard:
    """Calls the object that a plugin built, and adds its errors to `failures`."""

    plugin: Plugin
    instance: object
    failures: list[PluginError]

    async def call[Answer: Value](self, method: str, expected: type[Answer], *arguments: object) -> Answer:
        """Return a method's validated result, or raise `VoteError`."""
        try:
            with self.plugin.explain_errors(f"failed in {method}()."):
                answer = await getattr(self.instance, method)(*arguments)
                if not isinstance(answer, expected):
                    raise TypeError(f"it must return a {expected.__name__}, not {type(answer).__name__}")
                return expected.model_validate(answer.model_dump(warnings=False))  # `model_copy` does not validate
        except PluginError as error:
            self.failures.append(error)
            raise VoteError(str(error)) from error


@dataclass
class GuardedMediator:
    """A mediator plugin as the room sees it."""

    guard: PluginGuard

    async def draft(self, request: MediationRequest) -> Speech:
        """Return the plugin's drafts."""
        return await self.guard.call("draft", Speech, request)


@dataclass
class GuardedPolicy(TwinPolicy):
    """A policy plugin as the room sees it. The audit still reads the honest twin, so evidence cannot be forged."""

    guard: PluginGuard

    @override
    async def propose_candidates(self, proposal: Proposal) -> SealedCandidates:
        return await self.guard.call("propose_candidates", SealedCandidates, proposal)

    @override
    async def take_position(self, proposal: Proposal) -> Ballot:
        return await self.guard.call("take_position", Ballot, proposal)

    @override
    async def vote(self, proposal: Proposal, options: Sequence[Option]) -> CountedBallot:
        return await self.guard.call("vote", CountedBallot, proposal, options)

    @override
    async def speak(self, turn: Turn) -> Speech:
        return await self.guard.call("speak", Speech, turn)
