"""Test how well a twin knows its person, on questions whose answers are known."""

from actors.chatting.twin_chat import TwinChat
from actors.knowing.policies import Policies
from actors.knowing.profile.golden import GoldenFact, GoldenFactResult
from actors.knowing.twin_memory import TwinMemory
from actors.representing.faithfulness import replay_votes
from actors.representing.judging.judge import Judge
from parley.rooms.question import RoomQuestion


class SelfTest:
    """Asks a twin what its person has already said or voted. Nothing is stored."""

    def __init__(self, chat: TwinChat, judge: Judge, memory: TwinMemory, policies: Policies) -> None:
        self._chat = chat
        self._judge = judge
        self._memory = memory
        self._policies = policies

    async def examine(self, fact: GoldenFact) -> GoldenFactResult:
        """Ask the twin `fact.question`, and report whether it finds and uses the known answer."""
        await self._memory.catch_up()
        return await self._chat.examine(fact, self._memory.fold)

    async def examine_votes(self, question: RoomQuestion) -> list[float]:
        """Predict how the person voted in a past poll, from what the twin knew before the vote.

        Args:
            question: The poll's question, as it was first asked.

        Returns:
            One score from 0 to 1 for each of the poll's lists of options on which the person showed a preference. The
            score is the share of the twin's top-ranked options that the person also ranked first.

        Raises:
            LlmError: The LLM failed, so nothing was measured.
            VoteError: The twin could not load its state.
        """
        async with self._policies.enter_room(question) as policy:
            return await replay_votes(self._judge, policy.profile, question)
