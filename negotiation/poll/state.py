"""A poll's state: its options, and everybody's verdicts with their own marks applied. Nothing here reads a clock."""

from collections.abc import Collection
from copy import replace
from functools import cached_property

from negotiation.poll.answers import OWN_WORD, Answers, list_rows, read_answers
from negotiation.room_state.ending import count_expected
from negotiation.room_state.state import RoomHistory, Round
from parley.identity import is_sample
from parley.options import MAX_RATING, Option, OptionList
from parley.rooms.outcomes import PersonResponse, Turnout
from parley.rooms.question import RoomQuestion
from parley.rooms.verdicts import Breach, TwinVerdicts, Verdict


class Poll:
    """A poll as one `round` counts it or, by default, with all input so far."""

    def __init__(self, history: RoomHistory, round: Round | None = None) -> None:
        self.history = history
        self.round = round or replace(history.current, input_version=history.version, result_event=None)
        self.config = history.get_config(round)
        self._submissions = history.get_submissions(round)
        self._answers: dict[str, Answers] = {}

    @cached_property
    def question(self) -> RoomQuestion:
        """The question, with all options that code, twins and people have added."""
        return self.history.build_question(self.round)

    @cached_property
    def rows(self) -> dict[str, OptionList]:
        """The list of each option that people mark, by the option's ID."""
        return {option.id: listed for listed in self.question.lists for option in list_rows(listed)}

    @cached_property
    def voters(self) -> list[str]:
        """The participants who take part: they have marked something, or their twin has answered."""
        return [person for person in self.question.participants if self._takes_part(person)]

    def get_twin_verdicts(self, person: str) -> TwinVerdicts:
        """Return the latest verdicts of a person's twin, which are blank until it has given any."""
        return self.round.verdicts_by_person.get(person) or TwinVerdicts(person=person)

    def get_answers(self, person: str) -> Answers:
        """Return what a person has said themselves."""
        if person not in self._answers:
            self._answers[person] = read_answers(self._submissions.get_own(person).values())
        return self._answers[person]

    def get_verdict(self, person: str, option: Option) -> Verdict:
        """Return a person's verdict as it counts. A motion's "No" is rated as the opposite of its "Yes"."""
        verdict = self.get_twin_verdicts(person).get_verdict(option.id)
        if option.id in self.rows:
            return self.get_answers(person).apply(verdict, self._find_own_veto(person, option))

        motions = (listed for listed in self.question.lists if option in listed.options)
        rating = next((self.get_verdict(person, listed.options[0]).rating for listed in motions), None)
        return replace(verdict, rating=None if rating is None else MAX_RATING - rating)

    def is_unchecked(self, person: str) -> bool:
        """Return whether a person's twin, or its LLM, has not answered."""
        return (
            person not in self.round.verdicts_by_person or self.round.verdicts_by_person[person].llm_failure is not None
        )

    def find_response(self, person: str) -> PersonResponse:
        """Return a person's answer, if it covers every option. What leads makes no difference."""
        answers = self.get_answers(person)
        unmarked = self.rows.keys() - answers.marks.keys()
        if (self.rows or answers.accepted) and unmarked <= answers.accepted:
            return "voted" if unmarked != self.rows.keys() else "accepted"
        return "delegated" if answers.has_delegated else "none"

    def is_asked_again(self, person: str) -> bool:
        """Return whether an open poll waits for a person whose answer does not cover every option."""
        has_responded = self.get_answers(person).has_responded
        return self.history.status == "open" and has_responded and self.find_response(person) == "none"

    def count_turnout(self, members: Collection[str]) -> Turnout | None:
        """Return how many have answered, or None if the room does not wait for people.

        Only `members`, who have access to the room, are awaited, and never the invented people of a sample.
        """
        config = self.config
        if not config.wait_for_people:
            return None

        seated = config.question.participants
        present = [person for person in seated if person in members]
        awaited = [person for person in present if not is_sample(person) or self.get_answers(person).has_responded]
        answered = sum(self.find_response(person) != "none" for person in awaited)

        awaits_link = config.expected is None and (config.question.admits_guests or len(seated) < 2)
        if awaits_link:
            return Turnout(answered=answered, expected=None)
        expected = count_expected(self.history, members) or len(awaited)
        return Turnout(answered=answered, expected=max(expected, answered, 1))

    def _takes_part(self, person: str) -> bool:
        has_rating = any(verdict.rating is not None for verdict in self.get_twin_verdicts(person).verdicts)
        return (
            has_rating
            or not self.is_unchecked(person)
            or not self.rows.keys().isdisjoint(self.get_answers(person).marks)
        )

    def _find_own_veto(self, person: str, option: Option) -> Breach | None:
        """Return the veto that a person's No would be: to a task of theirs, or to a time unless they are optional."""
        if any(task.owner in (person, None) for task in option.facts.tasks):
            return Breach(evidence_id=OWN_WORD, kind="hours")
        if self.rows[option.id].kind == "times" and not option.keeps_plan and person not in self.question.optional:
            return Breach(evidence_id=OWN_WORD, kind="time")
        return None


def get_turnout(history: RoomHistory) -> Turnout | None:
    """Return a poll's turnout, or None if it does not wait for people. An open one's has the uncounted answers too."""
    counted = (round.result.turnout for round in reversed(history.rounds) if round.result)
    turnout = next(filter(None, counted), None)
    if turnout and history.status != "open":
        return turnout

    latest = Poll(history).count_turnout(history.get_config().question.participants)
    if turnout and latest:  # Only a count knows who still has access.
        return replace(latest, expected=turnout.expected and max(turnout.expected, latest.answered))
    return latest
