"""Check what a room has decided against a person's limits. The results are for that person alone."""

from collections.abc import Sequence
from copy import replace

from actors.knowing.policies import Policies
from actors.knowing.twin_memory import TwinMemory
from actors.representing.judging.conflicts import check_unused, describe_evidence, drop_plain_views, find_conflicts
from actors.representing.judging.fingerprints import hash_stated_limits
from actors.representing.judging.judge import Judge
from parley.options import Option
from parley.profile.entries import ProfileEntry
from parley.rooms.question import RoomQuestion
from parley.rooms.recommendations import ConflictCause, ConflictQuery
from parley.rooms.verdicts import DraftToJudge


class ConflictChecker:
    """Finds the limits that stand against a decision: new ones, and those that the twin was told not to use."""

    def __init__(self, judge: Judge, memory: TwinMemory, policies: Policies) -> None:
        self._judge = judge
        self._memory = memory
        self._policies = policies

    async def find_conflicts(self, query: ConflictQuery) -> list[ConflictCause]:
        """List the person's limits, appointments and strong dislikes that newly conflict with an adopted decision.

        `query` describes the decision. Anything that the twin already knew when it voted is left out. Show the result
        only to the person.

        Raises:
            VoteError: The twin could not load its state.
        """
        async with self._policies.enter_room(
            query.question, DraftToJudge(options=query.options), for_conflicts=True
        ) as policy:
            profile = replace(policy, whole=drop_plain_views(policy.whole)).profile
            return await find_conflicts(self._judge, profile, query)

    async def check_unused(self, question: RoomQuestion, winner: Option) -> list[ProfileEntry]:
        """Return the hard limits that the person marked "do not use", and that a room's winning option may break.

        The twin ignores such limits when it votes, so the person needs this warning about the result.
        """
        async with self._policies.enter_room(question, DraftToJudge(options=(winner,))) as policy:
            return await check_unused(self._judge, policy, question, winner)

    async def hash_stated_limits(self) -> str:
        """Return a hash of the hard limits and strong dislikes that the person has stated, or "" if there are none.

        Unlike `Representative.compute_limits_version`, it ignores appointments. When it changes,
        `serving/projection/recounts.py` checks adopted decisions for new conflicts.
        """
        return hash_stated_limits(await self._memory.profile(), self._memory.fold.state.forgotten_answers)

    async def describe_evidence(self, ids: Sequence[str]) -> list[str]:
        """Return a description of the profile entry or appointment with each of these IDs, in order.

        The descriptions are private: show them to nobody but the twin's person.
        """
        profile = await self._memory.profile()
        return [describe_evidence(profile, id) for id in ids]
