"""Compare what the API returned with what a story expects. Each check yields its problems as sentences."""

from collections.abc import Iterator, Sequence

from parley.client.models import ChatOut, OwnVerdict, RoomState, VoteOut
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
            owners = [done.owner for done in room.result.winner.facts.tasks if task in done.label.casefold()]
            if owners != [person]:
                yield f"The {task} did not go to {person}."


def check_vote(
    person: StoryPerson, votes: Sequence[VoteOut], verdicts: Sequence[OwnVerdict], *, has_agreed: bool
) -> Iterator[str]:
    """Yield a problem unless the graph's `votes` hold the twin's `verdicts` and any agreement in person, once each."""
    ratings = {verdict.option: 0 if verdict.status == "vetoed" else verdict.rating for verdict in verdicts}
    known = {option: rating for option, rating in ratings.items() if rating is not None}
    if [vote.scores for vote in votes if vote.cast_by == "twin"] != [known]:
        yield f"The graph does not have the verdicts of {person.name}'s twin exactly once."
    if sum(vote.cast_by == "person" for vote in votes) != has_agreed:
        yield f"The graph does not have {person.name}'s own answer as it was given."
