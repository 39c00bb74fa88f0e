"""Compare what the API returned with what a story expects. Each check yields its problems as sentences."""

from collections.abc import Iterator, Sequence

from parley.client.models import ChatOut, RoomState, VoteOut
from scenarios.demo.story import Expectation, StoryPerson


def check_answer(person: StoryPerson, reply: ChatOut) -> Iterator[str]:
    """Yield a problem if a twin's answer is empty, cites no evidence, or lacks a source or one of `person.names`."""
    if reply.missing_sources or not (reply.answer.strip() and reply.evidence):
        yield f"{person.name}'s twin did not answer from all of its evidence."
    for word in person.names:
        if word.casefold() not in reply.answer.casefold():
            yield f"{person.name}'s twin did not mention {word}."


def check_room(expect: Expectation, room: RoomState) -> Iterator[str]:
    """Yield a problem if the room shows private words, got no usable answer from the LLM, or has the wrong result."""
    published = room.model_dump_json().casefold()
    for words in expect.private:
        if words.casefold() in published:
            yield f"The room shows the private words {words!r}."

    if room.result is None or room.result.winner is None:
        yield "The room has no result."
    elif room.result.llm_failure:
        yield "The LLM gave no usable answer. Test it with: parley doctor"
    else:
        label = room.result.winner.label.casefold()
        if expect.outcome and room.result.outcome != expect.outcome:
            yield f"The outcome is {room.result.outcome}, not {expect.outcome}."
        yield from (f"The result lacks {word}." for word in expect.chosen if word.casefold() not in label)
        yield from (f"The result includes {word}." for word in expect.never_chosen if word.casefold() in label)
        for task, person in expect.assigned.items():
            choices = [choice for choice in room.result.winner.choices if task in choice.issue.casefold()]
            if [choice.candidates[0].id for choice in choices] != [person]:
                yield f"The {task} did not go to {person}."


def check_vote(person: StoryPerson, votes: Sequence[VoteOut], room: RoomState) -> Iterator[str]:
    """Yield a problem unless the graph's `votes` hold the person's ballot exactly once, or their part in a debate.

    Both `votes` and `room` must have been read as that person.
    """
    if room.debate:
        has_agreed = room.debate.you is not None and room.debate.you.response == "agreed"
        if sorted(vote.cast_by or "" for vote in votes) != (["person", "twin"] if has_agreed else ["twin"]):
            yield f"The graph does not have the verdict of {person.name}'s twin and their own answer, once each."
        return

    ballot = room.you.ballot
    counted = None if ballot is None else {rating.option: rating.score for rating in ballot.ratings}
    if counted is None or [vote.scores for vote in votes] != [counted]:
        yield f"The graph does not have {person.name}'s ballot as it was counted."
