"""Check a demo run against its story, using only what the API returned. Each function yields what is wrong."""

from collections.abc import Iterator, Sequence

from parley.client.models import ChatOut, RoomState, VoteOut
from scenarios.demo.story import Expectation, StoryPerson


def check_answer(person: StoryPerson, reply: ChatOut, *, is_offline: bool) -> Iterator[str]:
    """Check a twin's answer to its person's question. An LLM need not use the expected words."""
    if reply.missing_sources or not (reply.answer.strip() and reply.evidence):
        yield f"{person.name}'s twin did not answer from all of its evidence."
    for word in person.names:
        if is_offline and word.casefold() not in reply.answer.casefold():
            yield f"{person.name}'s twin did not mention {word}."


def check_room(expect: Expectation, room: RoomState, *, is_offline: bool) -> Iterator[str]:
    """Check what the room decided and published. With an LLM, any result will do."""
    published = room.model_dump_json().casefold()
    yield from (f"The room shows the private words {x!r}." for x in expect.private if x.casefold() in published)
    if room.verdict is None or room.verdict.winner is None:
        yield "The room has no result."
    elif room.verdict.llm_failure:
        yield "The LLM gave no usable answer. Test it with: parley doctor"
    elif is_offline:
        label = room.verdict.winner.label.casefold()
        if room.verdict.outcome != expect.outcome:
            yield f"The outcome is {room.verdict.outcome}, not {expect.outcome}."
        yield from (f"The result lacks {word}." for word in expect.chosen if word.casefold() not in label)
        yield from (f"The result includes {word}." for word in expect.never_chosen if word.casefold() in label)
        for task, person in expect.assigned.items():
            if [x.candidates[0].id for x in room.verdict.winner.choices if task in x.issue.casefold()] != [person]:
                yield f"The {task} did not go to {person}."


def check_vote(person: StoryPerson, votes: Sequence[VoteOut], room: RoomState) -> Iterator[str]:
    """Check that the graph has a person's ballot, once. Both must have been read as that person."""
    counted = [{rating.option: rating.score for rating in ballot.ratings} for ballot in room.ballots]
    if not counted or [vote.scores for vote in votes] != counted:
        yield f"The graph does not have {person.name}'s ballot as it was counted."
