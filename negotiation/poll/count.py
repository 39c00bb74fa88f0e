"""Count a poll: what its lists adopt, how firm that is, who stays away, and what people are asked."""

from collections.abc import Collection, Iterator, Sequence
from copy import replace
from datetime import datetime

from negotiation.poll.answers import list_rows
from negotiation.poll.lists import ListCount, ListDecision
from negotiation.poll.state import Poll
from negotiation.room_state.keeping import list_changes
from negotiation.room_state.limits import ask_if_possible, list_pending
from parley.errors import LlmFailure
from parley.identity import derive_id
from parley.options import Option, OptionList, join_options
from parley.rooms.budgets import list_unchecked
from parley.rooms.outcomes import Outcome, PendingCheck, Question
from parley.rooms.results import Result, Tally

LEAVE_TO_TWIN = "leave it to my twin"
_PLEASE_MARK = (
    "Please mark the options. Your twin does not know your view of every option, and it could change the result."
)


class Count:
    """One count of a poll. With a list of tasks, making it may block for seconds.

    Args:
        now: Earlier times cannot win.
        members: The IDs of the people who have access to the room. Only they are awaited.
    """

    def __init__(self, poll: Poll, now: datetime, members: Collection[str]) -> None:
        self._poll = poll
        self._members = members
        self._people = poll.question.participants

        accepted = poll.history.find_accepted(poll.round)
        self._counts: list[ListCount] = []
        self._decisions: list[ListDecision] = []
        for listed in poll.question.lists:
            earlier = [option for decision in self._decisions for option in decision.adopted]
            self._counts.append(ListCount(poll, listed, now, earlier=earlier))
            decision = self._counts[-1].decide()
            if accepted and decision.result.outcome == "all_vetoed":
                decision = ListCount(poll, listed, now, accepted, earlier).decide()
            self._decisions.append(decision)
        if poll.question.project_context.ends:
            self._decisions = _change_all_or_nothing(self._decisions)

        self._picks: list[tuple[OptionList, Option, Option]] = []  # as it is listed, and as it is adopted
        for listed, decision in zip(poll.question.lists, self._decisions, strict=True):
            options = {option.id: option for option in listed.options}
            for id, adopted in zip(decision.result.picked, decision.adopted, strict=True):
                self._picks.append((listed, options[id], adopted))

    def build_result(self) -> Result:
        """Return what the room would decide if it closed now, with the questions that it would then leave open."""
        poll = self._poll
        config = poll.config
        all_verdicts = [poll.get_twin_verdicts(person) for person in self._people]
        pending = tuple(self._list_pending()) if self._picks else ()
        tally = Tally(
            rule=config.rule,
            lists=tuple(decision.result for decision in self._decisions),
            quorum=config.quorum,
            present=len(poll.voters),
            seed=config.seed,
            config_hash=config.hash,
        )

        best_attended = []
        for count, decision in zip(self._counts, self._decisions, strict=True):
            if decision.result.outcome == "all_vetoed" and not best_attended:
                best_attended = count.list_best_attended()

        changes_plan = any(not option.keeps_plan for _, option, _ in self._picks)
        ends = poll.question.project_context.ends if changes_plan else ()
        leaves_plan = bool(ends) and not all(self._is_change(listed, option) for listed, option, _ in self._picks)
        return Result(
            outcome=self._find_outcome(),
            adopted=tuple(adopted for _, _, adopted in self._picks),
            ends=() if leaves_plan else ends,
            leaves_plan=leaves_plan,
            tally=tally,
            turnout=poll.count_turnout(self._members),
            provisional=bool(pending),
            is_best_guess=any(decision.adopted and decision.decisive for decision in self._decisions),
            pending=pending,
            questions=tuple(filter(None, map(self._ask, self._people))),
            best_attended=tuple(best_attended),
            absent=self._collect_absent(),
            llm_failure=self._find_llm_failure(),
            is_reading=any(twin_verdicts.is_reading for twin_verdicts in all_verdicts),
            awaits_text=any(twin_verdicts.awaits_text for twin_verdicts in all_verdicts),
        )

    def require_yes(self) -> None:
        """Let a planner's poll that is closing pick nothing, unless enough people have answered in person."""
        if self._picks and not self._has_yes():
            self._decisions = [decision.drop_picks("no_quorum") for decision in self._decisions]
            self._picks = []

    def _is_change(self, listed: OptionList, option: Option) -> bool:
        """Return whether an option replaces the lines that its poll is about. A day that code has listed does."""
        changes = list_changes(listed, self._poll.config)
        return changes is None or option.label in changes or option in self._poll.round.days.get(listed.name, ())

    def _has_yes(self) -> bool:
        """Return whether more than half have marked or accepted all that is picked in person, as a planner needs.

        Whoever has refused one of those options before must now be for it.
        """
        poll = self._poll
        rows = {
            option.id
            for listed, picked, _ in self._picks
            for option in (list_rows(listed) if listed.is_motion else [picked])
        }
        in_person = 0
        for person in self._people:
            answers = poll.get_answers(person)
            in_person += rows <= {*answers.marks, *answers.accepted}
            refused = [option for _, option, _ in self._picks if poll.get_verdict(person, option).was_refused]
            if not all(answers.favours(option.id) for option in refused):
                return False
        return 2 * in_person > len(self._people)

    def _find_outcome(self) -> Outcome:
        """Return the room's outcome. It has a winner if any list has."""
        outcomes = [decision.result.outcome for decision in self._decisions]
        if self._picks:
            return "tied" if "tied" in outcomes else "decided"

        outcome = next(outcome for outcome in outcomes if outcome != "decided")
        lacks_answers = self._find_llm_failure() or any(
            self._poll.get_twin_verdicts(one).awaits_text for one in self._people
        )
        if lacks_answers and outcome not in ("all_vetoed", "none_acceptable"):
            return "incomplete"
        return outcome

    def _find_llm_failure(self) -> LlmFailure | None:
        """Return why the count lacks an answer of the LLM. What is waited out comes first."""
        failures = {self._poll.get_twin_verdicts(person).llm_failure for person in self._people}
        if "unavailable" in failures:
            return "unavailable"
        if "over_budget" in failures:
            return "over_budget"
        return "failed" if "failed" in failures and self._poll.config.model else None

    def _is_away(self, person: str, listed: OptionList, option: Option) -> bool:
        """Return whether a picked option goes ahead without a person.

        It does despite their veto only if the organiser has accepted that. Otherwise they have said No to it and are
        optional, or to the whole list.
        """
        answers = self._poll.get_answers(person)
        refused = [option] if person in self._poll.question.optional else list_rows(listed)
        has_declined = bool(option.facts.meetings) and all(answers.refuses(row.id) for row in refused)
        return has_declined or bool(self._poll.get_verdict(person, option).vetoes)

    def _collect_absent(self) -> dict[int, tuple[str, ...]]:
        """Return who stays away from each meeting of the winner, by its number from 1."""
        meetings = join_options([adopted for _, _, adopted in self._picks]).facts.meetings if self._picks else ()
        absent: dict[int, set[str]] = {}
        for listed, option, adopted in self._picks:
            for person in () if listed.kind == "tasks" else self._people:
                misses = self._poll.get_verdict(person, option).misses
                for number, meeting in enumerate(adopted.facts.meetings, 1):
                    if number in misses or self._is_away(person, listed, option):
                        absent.setdefault(meetings.index(meeting) + 1, set()).add(person)
        return {number: tuple(sorted(people)) for number, people in sorted(absent.items())}

    def _list_commitments(self, person: str) -> list[Option]:
        """Return the picked options, as they are listed, that ask something of a person."""
        commitments = []
        for listed, option, adopted in self._picks:
            is_theirs = listed.kind != "tasks" or adopted.facts.select(person).tasks
            if is_theirs and option.id in self._poll.rows and not self._is_away(person, listed, option):
                commitments.append(option)
        return commitments

    def _has_marked_winner(self, person: str) -> bool:
        """Return whether a person has marked every picked option themselves. A motion is marked on its "Yes"."""
        answers = self._poll.get_answers(person)
        rows = [listed.options[0] if listed.is_motion else option for listed, option, _ in self._picks]
        return all(answers.has_marked(row.id) for row in rows)

    def _list_pending(self) -> Iterator[PendingCheck]:
        """Yield each reason for which the winner may not be possible for somebody."""
        poll = self._poll
        is_about_times = all(listed.kind == "times" for listed in poll.question.lists)
        for person in self._people:
            if is_about_times and person in poll.question.optional:  # No limit of theirs can rule a time out.
                continue
            verdicts = [poll.get_verdict(person, option) for option in self._list_commitments(person)]
            twin_verdicts = poll.get_twin_verdicts(person)
            if self._has_marked_winner(person):  # They know what their unread text says.
                twin_verdicts = replace(twin_verdicts, has_unread=False)
            yield from list_pending(twin_verdicts, verdicts)
        if poll.config.unused:
            yield PendingCheck(kind="unused")
        yield from list_unchecked(poll.question, [adopted for _, _, adopted in self._picks])

    def _ask(self, person: str) -> Question | None:
        """Return a person's one question: about a limit in the way of the winner or their vote, or their ballot."""
        poll = self._poll
        doubted = [option for option in self._list_commitments(person) if poll.get_verdict(person, option).doubts]
        if doubted:
            return ask_about_limits(poll, person, doubted[0])
        if overruled := list_overruled(poll, person):
            return ask_about_limits(poll, person, overruled[0])

        is_decisive = any(person in decision.decisive for decision in self._decisions)
        if (is_decisive or poll.is_unchecked(person)) and poll.find_response(person) == "none":
            id = derive_id("question", person).hex[:16]
            return Question(id=id, person=person, kind="ballot", text=_PLEASE_MARK, answers=(LEAVE_TO_TWIN,))
        return None


def _change_all_or_nothing(decisions: Sequence[ListDecision]) -> list[ListDecision]:
    """Return the decisions on lines of the plan, without any change if those are kept or a list is undecided.

    Half a change would end the lines without replacing them, or hold beside them.
    """
    kept = [decision for decision in decisions if any(option.keeps_plan for option in decision.adopted)]
    undecided = [decision for decision in decisions if decision.result.outcome not in ("decided", "tied")]
    current = kept or undecided or decisions
    return [decision if decision in current else decision.drop_picks() for decision in decisions]


def list_overruled(poll: Poll, person: str) -> list[Option]:
    """Return what a person has voted for, and their twin has since vetoed or doubted, unless they have answered."""
    answers = poll.get_answers(person)
    refused = {said.option for said in answers.limits if not said.is_possible}
    favoured = [option for option in poll.question.options if answers.favours(option.id) and option.id not in refused]
    return [option for option in favoured if poll.get_verdict(person, option).limits]


def ask_about_limits(poll: Poll, person: str, option: Option) -> Question:
    """Word the question whether an option is possible for a person."""
    return ask_if_possible(poll.question, option, person, poll.get_verdict(person, option))


def ask_blindly(poll: Poll) -> Iterator[Question]:
    """Yield the questions of an open secret poll. Each follows from its person's own marks and verdicts alone."""
    for person in poll.question.participants:
        doubted = []
        for option in poll.question.options:
            verdict = poll.get_verdict(person, option)
            if verdict.doubts and not verdict.vetoes:
                doubted.append(option)
        for option in [*list_overruled(poll, person), *doubted][:1]:
            yield ask_about_limits(poll, person, option)
