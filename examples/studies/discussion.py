"""A protocol as a plugin: a free discussion without a mediator. In a study: `protocol: discussion:discuss`."""

import asyncio
from collections import Counter
from random import Random

from autogen_agentchat.teams import RoundRobinGroupChat

from parley import Twin
from parley.llm.answers import ask_and_read, compose_prompt
from parley.records import Value
from scenarios.library.agent import NOTHING_TO_ADD
from scenarios.studies import Outcome, SimulatedRoom, Utterance, Vote

CLOSING = """\
You have spoken for one `person` in this `discussion`. Now vote for them on the `question`, in the light of all that \
was said. Your `choice` is one of the `options`, word for word, or a decision in a few sentences if none is listed."""


class ClosingVote(Value):
    """Your vote."""

    choice: str


async def discuss(room: SimulatedRoom) -> Outcome:
    """Let each twin speak once a round, in an AutoGen team. Then the most votes win, and the lot breaks a tie."""
    agents = {twin.name: twin.as_agent() for twin in room.twins}
    team = RoundRobinGroupChat(list(agents.values()), max_turns=room.condition.max_proposals * len(agents))
    opening = "\n".join([room.context, room.question, *room.options]).strip()
    chat = await team.run(task=opening, output_task_messages=False)

    names = {agent.name: name for name, agent in agents.items()}
    said = [Utterance(speaker=names[message.source], text=message.to_text()) for message in chat.messages]
    said = [message for message in said if message.text != NOTHING_TO_ADD]

    votes = await asyncio.gather(*(cast_vote(room, twin, said) for twin in room.twins))
    choices = Random(room.seed).sample([vote.option for vote in votes], len(votes))
    [(winner, _)] = Counter(choices).most_common(1)
    return Outcome(winner=winner, messages=said, verdicts=votes)


async def cast_vote(room: SimulatedRoom, twin: Twin, said: list[Utterance]) -> Vote:
    """Ask a twin's own model, which has its instructions, for its vote."""

    def read(vote: ClosingVote) -> Vote:
        if room.options and vote.choice not in room.options:
            raise ValueError("choose one of the options, word for word")
        return Vote(person=twin.name, option=vote.choice, rating=5)

    data = {"person": twin.name, "context": room.context, "question": room.question, "options": room.options}
    data["discussion"] = [f"{message.speaker}: {message.text}" for message in said]
    return await ask_and_read(twin.model, compose_prompt(CLOSING, data), ClosingVote, read)
