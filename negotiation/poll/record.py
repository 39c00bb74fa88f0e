"""The decision record: the only wording of a result. It is put together each time that it is read.

Code writes its sections from what is public.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from itertools import islice

from negotiation.poll.ballot_form import find_answer
from negotiation.poll.rules.registry import describe_win
from negotiation.poll.turnout import get_turnout
from negotiation.poll.visibility import Visibility
from negotiation.shared.goals import describe_assumption
from negotiation.shared.reader import Reader
from negotiation.shared.state import RoomHistory
from parley.context import ContextStatus, describe_checks
from parley.errors import LlmFailure
from parley.issues import Issue
from parley.issues.assignment import ASSUMED_TASK_HOURS, PERIOD_QUESTION
from parley.options import Candidate, Option
from parley.profile.hours import FULL_DAY_HOURS
from parley.rooms.debate import Message
from parley.rooms.outcomes import Outcome, PendingReason, Turnout
from parley.rooms.public import DecisionRecord, PublicAttendance, PublicResult, RecordSection, SectionName
from parley.rooms.question import RoomQuestion, format_option
from parley.rooms.results import Result, TaskReport
from parley.text.quotation import quote_text

_MAX_LISTED = 6
_MAX_QUOTE_LENGTH = 240
_TITLES: dict[SectionName, str] = {
    "decision": "Decision",
    "reasons": "Reasons",
    "alternatives": "Rejected alternatives",
    "dissent": "Dissent",
    "positions": "What was said",
    "open_points": "Open points",
    "next_steps": "Suggested next steps",
    "notes": "Notes",
}
_OPEN_TITLES = _TITLES | {"decision": "Proposal", "alternatives": "Other options"}

_OUTCOMES: dict[Outcome, str] = {
    "decided": "Decided",
    "decided_by_few": "Decided by fewer than half",
    "tied": "Chosen at random after a tie",
    "no_opinion": "Nothing was decided: nobody's opinion on this is known yet",
    "no_candidates": "Nothing was decided: no workable option was found",
    "all_vetoed": "Nothing was decided: there is no option that everybody can accept",
    "none_acceptable": "Nothing was decided: none of these options will do",
    "no_quorum": "Nothing was decided: too few ballots came in",
    "incomplete": "Nothing was decided: the count is incomplete",
    "failed": "Nothing was decided: the room stopped after repeated errors",
    "cancelled": "The room was cancelled",
}
_WITHOUT_LEADER: dict[Outcome, str] = {
    "tied": "No option is ahead so far.",
    "all_vetoed": "So far, no option suits everybody.",
    "none_acceptable": "So far, none of these options will do.",
}
_LLM_FAILURES: dict[LlmFailure, str] = {
    "unavailable": "The LLM was unavailable for this count.",
    "failed": "The LLM refused a part of this count, or its answer was unusable.",
}
_PENDING: dict[PendingReason, str] = {
    "limit": "It may conflict with somebody's hard limit, which they have yet to confirm.",
    "import": "Some files or messages had not been read at the time of the count.",
    "unrated": "Not everybody's preferences could be taken into account.",
    "absent": "No twin has checked it for {people}.",
    "unread": "Some files or messages were not read, so it has not been fully checked.",
    "context": "The project's context may rule it out; whoever asked can confirm it.",
    "unused": "Not taken into account: {unused}.",
}
_STILL_READING = "A twin is still reading its person's files or messages."
_VOTES = {"yes": "{} voted for {}.", "if_need_be": "{} can accept {} if need be.", "no": "{} voted against {}."}
_LIKES = {"for": ("{} likes it", "{} like it"), "against": ("{} dislikes it", "{} dislike it")}
"""How one person, and several, are said to take a side. It stays true if a question about what to drop was misread."""
_SIDES = {
    "yes_no": {"for": ("{} is for it", "{} are for it"), "against": ("{} is against it", "{} are against it")},
    "assignment": {"for": ("it suits {}",), "against": ("it does not suit {}",)},
}
_PLAIN_RULES = ("star", "approval")
"""The voting rules that a record does not name."""


def complete_record(history: RoomHistory, reader: Reader, blank: DecisionRecord) -> DecisionRecord:
    """Return a record that has only its title and byline with the poll's result, in any state of the room."""
    shown = Visibility(history, replace(reader, person=None))
    record = blank.replace(headline=_write_headline(shown))

    sealed = shown.round.result
    result = shown.result
    if sealed is None or result is None or history.is_cancelled or result.outcome != sealed.outcome:
        note = _compare_with_last_closing(history, None) if history.status == "open" else ""
        return record.replace(sections=[RecordSection(name="notes", title="Notes", lines=(note,))] if note else [])

    writer = _Writer(shown, result, sealed)
    titles = _OPEN_TITLES if history.status == "open" else _TITLES
    lines = writer.collect_lines()
    sections = []
    for name, title in titles.items():
        if kept := tuple(filter(None, dict.fromkeys(lines[name]))):
            sections.append(RecordSection(name=name, title=title, lines=kept))

    return record.replace(count=writer.write_count_line(), sections=sections)


def state_poll_result(history: RoomHistory, result: Result) -> str:
    """Return code's headline for a closing. It may be kept for good, as it has no words that anybody can withdraw."""
    return _state_outcome(history.get_config().question, result)


def label_winner(winner: Option, asked: RoomQuestion) -> str:
    """Return the winner's label. Two or more tasks are summed up, as in "a split of 3 tasks"."""
    tasks = {task.name for task in asked.tasks}
    if len(tasks) < 2 or winner.wording:
        return format_option(winner, asked.issues)
    others = (choice.label for choice in winner.choices if choice.issue not in tasks)
    return " · ".join([*others, f"a split of {len(tasks)} tasks"])


def _lacks_majority(asked: RoomQuestion, result: Result) -> bool:
    """Return whether too few support what was proposed for a question that left its options to the group."""
    return result.outcome == "none_acceptable" and bool(asked.open_issues)


def _write_headline(shown: Visibility) -> str:
    """Return the headline: the outcome, or how the room stands."""
    history = shown.history
    result = shown.round.result
    if history.status == "draft":
        return "This is a draft. Nobody has been asked yet."
    if history.is_cancelled:
        return "The room was cancelled."
    if result is None:
        wait = _describe_wait(get_turnout(history), history.last_count.result)
        return f"The result is secret until the room closes. {wait}" if history.is_secret else wait
    if result.winner and not shown.publish_option(result.winner):
        return "What led has been withdrawn, so the room counts again."

    if history.status == "open":
        return _state_lead(history, result)
    return _state_outcome(history.get_config(shown.round).question, result)


def _state_outcome(asked: RoomQuestion, result: Result) -> str:
    """Return one sentence on what a closed room decided and how firmly, or why it decided nothing."""
    if _lacks_majority(asked, result):
        return "Nothing was decided: no proposal found a majority."
    if result.outcome == "all_vetoed" and not asked.shared_issues:
        return "Nothing was decided: the work could not be shared out."
    if result.outcome == "no_candidates" and not any(issue.candidates or issue.decides_time for issue in asked.issues):
        return "Nothing was decided: the twins found nothing suitable to propose."
    if result.winner is None:
        return f"{_OUTCOMES[result.outcome]}."

    status = "Best guess" if result.is_best_guess and result.outcome != "tied" else _OUTCOMES[result.outcome]
    if result.provisional:
        status = "Provisional, and chosen at random after a tie" if result.outcome == "tied" else "Provisional"
    return f"{status}: {label_winner(result.winner, asked).removesuffix('.')}."


def _state_lead(history: RoomHistory, result: Result) -> str:
    """Say what leads in an open room, and what the room waits for."""
    asked = history.get_config().question
    winner = result.winner
    if result.outcome == "failed":
        return "The count failed, so nothing has changed. It will be tried again."

    if _lacks_majority(asked, result):
        lead = "No proposal has a majority yet."
    elif winner is None or result.outcome == "tied":
        lead = _WITHOUT_LEADER.get(result.outcome, "Nothing leads yet.")
    elif _is_refusal(winner, asked):
        lead = "So far, the answer is no."
    elif len(winner.parts) > 1 or asked.tasks:
        lead = f"In the lead: {label_winner(winner, asked)}."
    else:
        lead = f"{_capitalise(winner.label)} leads."
    return f"{lead} {_describe_wait(get_turnout(history), result)}"


def _describe_wait(turnout: Turnout | None, result: Result | None) -> str:
    """Say what an open room waits for, and whether a twin is still reading."""
    awaited = result.waiting_for if result else None
    if awaited == "llm":
        return "Waiting for the LLM, which is unavailable."
    if awaited == "text" and (turnout is None or turnout.is_complete):
        return "Waiting until everybody's files and messages have been read."

    reading = f" {_STILL_READING}" if result and result.is_reading else ""
    return _describe_turnout(turnout) + reading


def _describe_turnout(turnout: Turnout | None) -> str:
    """Return a sentence on whose answers an open room lacks."""
    if turnout is None:
        return "The twins are still at work."

    missing = (turnout.expected or 0) - turnout.answered
    if missing <= 0:
        return f"{turnout.describe()}." if turnout.answered else "Nobody has answered yet."
    number = f"{missing} more" if turnout.answered else missing
    return f"Waiting for {number} {'person' if missing == 1 else 'people'}."


class _Writer:
    """Words a published result. A sentence that does not apply is empty.

    Attributes:
        winner: None while a tie is open.
    """

    def __init__(self, shown: Visibility, result: PublicResult, sealed: Result) -> None:
        self._sealed = sealed
        self._shown = shown
        self._history = shown.history
        self._result = result
        self._config = shown.restrict_config(self._history.get_config(shown.round))
        self._asked = self._config.question
        self._is_open = self._history.status == "open"
        self._tasks = shown.round.pool.tasks if shown.round.pool and result.outcome != "failed" else TaskReport()
        self._twins_count = len(shown.votes.voters) < len(self._asked.participants)

        visible = {message.id for message in shown.list_messages()}
        self._messages = [message for message in self._history.conversation.list_messages() if message.id in visible]
        self.winner = None if self._is_open and result.outcome == "tied" else result.winner

    def collect_lines(self) -> Mapping[str, list[str]]:
        """Return the lines of each section."""
        lines: defaultdict[str, list[str]] = defaultdict(list)
        lines.update(self._write_sections().items())
        lines["open_points"] += self._list_open_points()
        lines["notes"] += self._list_notes()
        return lines

    def write_count_line(self) -> str:
        """Say how many answered in person and, after closing, for how many their twins stood in.

        Return "" if nobody was counted, and only the number of ballots if the reader may not know more.
        """
        present = self._result.tally.present
        turnout = get_turnout(self._history)
        if not present:
            return ""
        if not (turnout or self._shown.shows_votes):
            return "1 ballot was counted." if present == 1 else f"{present} ballots were counted."

        answered = turnout.answered if turnout else len(self._shown.votes.voters)
        total = max(present, answered)
        if self._is_open and turnout and turnout.expected:
            total = max(turnout.expected, answered)

        if self._is_open or answered == total:
            return f"{answered} of {total} answered in person."
        if answered or total == 1:
            return f"{answered} of {total} answered in person, and AI twins stood in for {total - answered}."
        return f"AI twins stood in for all {total} participants, who have not answered in person."

    def _write_sections(self) -> dict[SectionName, list[str]]:
        """Write the lines on the result by section: decision, reasons, alternatives and so on."""
        winner = self.winner
        alternatives = list(self._list_rejected())
        written = [message for message in self._messages if not message.by_twin]
        if winner is None:
            reasons = [self._explain_no_winner()]
            return {"reasons": reasons, "alternatives": alternatives, "positions": self._quote(written)}

        support = [*self._report_votes(winner, in_favour=True), *self._report_stances(winner, in_favour=True)]
        dissent = [*self._report_votes(winner, in_favour=False), *self._report_stances(winner, in_favour=False)]
        return {
            "decision": list(self._state_decision(winner)),
            "reasons": [
                *support,
                self._explain_winner(winner),
                *self._explain_forced_parts(winner),
                *self._cite_context("met"),
            ],
            "alternatives": alternatives,
            "dissent": dissent,
            "positions": self._quote(written),
        }

    def _list_open_points(self) -> Iterator[str]:
        """Yield what keeps the room from a firm result, and then what to do about it."""
        result = self._result
        sealed = self._sealed
        unused = ", ".join(map(quote_text, self._config.unused))
        if result.llm_failure:
            yield _LLM_FAILURES[result.llm_failure]
        if sealed.is_reading and not self._is_open:
            yield "A twin was still reading its person's files or messages when the room closed."
        for reason, sentence in _PENDING.items():
            if people := [check.person or "somebody" for check in result.pending if check.kind == reason]:
                yield sentence.format(people=self._config.format_names(people), unused=unused)
        yield from self._cite_context("unknown")

        if result.best_guess and not self._is_open:
            yield "The twins do not know everybody's view, so people's own votes could change the result."
        if result.best_attended and not self.winner:
            yield f"Best attended: {'; '.join(map(self._format_attendance, result.best_attended))}."
        yield self._suggest_repair() or ("" if result.winner else self._suggest_next_step())
        if self._history.list_late_removals():
            yield "This result counted somebody who has since been removed. The organiser can reopen it to count again."

    def _list_notes(self) -> Iterator[str]:
        """Yield what the result does to earlier ones, and what the count assumed."""
        config = self._config
        asked = self._asked
        yield _compare_with_last_closing(self._history, self.winner)
        if self._sealed.replaces and not self._is_open:
            yield "This supersedes an earlier decision."

        if config.discarded:
            yield "Somebody was removed, and their answers and any vetoes were discarded."
        if config.removed:  # the same words whether or not they had a veto
            yield "Somebody was removed. What they had ruled out stays out, but new options are not checked for them."

        yield from self._cite_context("not_applied")

        yield from self._list_task_assumptions()
        if self.winner:
            yield describe_assumption(asked.issues, is_guessed=self._is_motion_guessed())

    def _is_motion_guessed(self) -> bool:
        """Return whether twins answered a yes or no from tastes that only touch on it, without an LLM.

        They would misread "Shall we cancel the karaoke?". In a choice, the reasons say that the best liked has won.
        """
        motions = {issue.name for issue in self._asked.issues if issue.kind == "yes_no"}
        addressed = {stance.issue for message in self._messages for stance in message.stances}
        rests_on_twins = self._twins_count or bool(self._result.ruled_out)
        return self._config.is_read_offline and rests_on_twins and bool(motions - addressed)

    def _state_decision(self, winner: Option) -> Iterator[str]:
        """Yield the lines of the decision: each issue's choice, any optional items, and each person's tasks."""
        asked = self._asked
        chosen = {part.issue: part for part in winner.choices}
        optional = [member.label for member in self._result.members if member.status == "optional"]
        is_in_headline = len(asked.issues) == 1 and not optional
        for issue in () if is_in_headline else asked.shared_issues:
            choice = chosen.get(issue.name)
            label = choice.label if choice else "left open, because nobody proposed anything"
            yield _capitalise(f"{issue.name}: {label}" if len(asked.issues) > 1 else label)

        yield _format_list("Optional, for those who want it", optional)

        for share in self._result.tasks:
            tasks = []
            for name in share.tasks:
                dates = chosen[name].dates
                tasks.append(f"{name} ({dates.describe()})" if dates else name)
            hours = f" ({share.hours:g} h)" if share.hours else ""
            yield f"{share.name}{hours}: {'; '.join(tasks)}" if tasks else ""

    def _explain_winner(self, winner: Option) -> str:
        """Return one sentence on why the winner won, or "" if there is nothing useful to say."""
        result = self._result
        asked = self._asked
        if result.accepted:
            offer = self._format_attendance(result.accepted)
            return f"No time suits everybody, so the organiser accepted the best attended: {offer}."
        if result.outcome == "tied":
            return ""
        if any(issue.goal == "give_up" for issue in asked.issues):  # a note says what wins
            return ""
        if asked.counting_note:
            return asked.counting_note

        barred = {total.option for total in self._shown.list_totals() if total.ruled_out} | {winner.id}
        ineligible = {(part.issue, part.id) for part in result.ineligible}
        rivals = [option for option in self._shown.options if option.is_choice and option.id not in barred]
        if _is_refusal(winner, asked) and not result.ruled_out and not self._cite_context("violated"):
            return "" if any(part.reason == "past" for part in result.ineligible) else "There is no majority for it."
        if all(ineligible & {("", rival.id), *rival.parts} for rival in rivals):
            return "It is the only option left." if result.ruled_out and not rivals else ""
        if all(_is_refusal(rival, asked) for rival in rivals):
            return ""
        if self._config.rule not in _PLAIN_RULES:
            return describe_win(self._config.rule)
        if not self._twins_count:  # the named votes say it all
            return ""
        return "It is the best liked of the options left." if result.ruled_out else "It is the best-liked option."

    def _explain_forced_parts(self, winner: Option) -> Iterator[str]:
        """Yield a sentence for each part of a combined result whose alternatives are all ruled out."""
        if len(winner.choices) < 2 or self._result.accepted:
            return
        for issue in self._shown.list_issues():
            left = [candidate for candidate in issue.candidates if candidate.label not in self._result.ruled_out]
            is_forced = issue.judges_candidates and len(left) == 1 < len(issue.candidates)
            if is_forced and (issue.name, left[0].id) in winner.parts:
                yield f"Every alternative to {left[0].label} is ruled out."

    def _explain_no_winner(self) -> str:
        """Return one sentence on why nothing won, or "" if there is nothing to add to the headline."""
        result = self._result
        pool = self._shown.round.pool
        if result.outcome == "incomplete" and pool and not (pool.exact or pool.options):
            return "The search reached its limit before it found a plan. There may still be one."
        if result.outcome == "all_vetoed" and self._tasks.shortfall:
            return self._tasks.shortfall.bottleneck
        if result.outcome == "no_quorum" and result.tally.absences:
            names = self._config.format_names(absence.person for absence in result.tally.absences)
            return f"No twin answered for {names}."
        return ""

    def _report_votes(self, winner: Option, *, in_favour: bool) -> list[str]:
        """Return sentences on whose votes by hand agree with the winner if `in_favour`, or else go against it."""
        rows = list(self._list_rows(winner))
        subjects: defaultdict[tuple[str, str], list[str]] = defaultdict(list)
        for answer, sentence in _VOTES.items():
            for subject, is_chosen, scores in rows:
                people = [person for person, score in scores.items() if find_answer(score) == answer]
                agrees = is_chosen == (answer != "no")
                if people and agrees == in_favour:
                    subjects[sentence, self._config.format_names(people)].append(subject)

        lines = [sentence.format(names, _join(listed)) for (sentence, names), listed in subjects.items()]
        return lines if len(lines) <= _MAX_LISTED else [*lines[:_MAX_LISTED], "The room shows all votes cast by hand."]

    def _report_stances(self, winner: Option, *, in_favour: bool) -> list[str]:
        """Return sentences on who has spoken for the winner's parts if `in_favour`, or else against them.

        No name may point to the owner of a limit. So there are none while a limit is in doubt, and where something is
        ruled out, nobody is named as the only one who wanted what is left.
        """
        if any(check.kind == "limit" for check in self._result.pending):
            return []

        fewest = 2 if in_favour and self._result.ruled_out else 1
        lines = []
        for issue, chosen in self._asked.list_parts(winner):
            is_declined = issue.declines(chosen)
            candidate = issue.candidates[0] if is_declined else chosen  # people speak of the "yes"
            side = "for" if in_favour != is_declined else "against"
            people = self._collect_sides(issue, candidate).get(side, set())
            if len(people) >= fewest:
                lines.append(self._describe_sides(issue, candidate, {side: people}))
        return lines[:_MAX_LISTED]

    def _collect_sides(self, issue: Issue, candidate: Candidate) -> dict[str, set[str]]:
        """Return who has spoken "for" and "against" a candidate, without empty sides. A vote replaces what was said.

        What is ruled out has no sides, as they would show whose veto it can be.
        """
        if candidate.label in self._result.ruled_out or issue.goal == "give_up":
            return {}

        speakers = set(self._asked.participants).difference(self._shown.votes.voters)
        supporters, opponents = _find_sides(self._messages, issue.name, candidate)
        sides = {"for": supporters & speakers, "against": opponents & speakers}
        return {side: people for side, people in sides.items() if people}

    def _describe_sides(self, issue: Issue, candidate: Candidate, sides: Mapping[str, set[str]]) -> str:
        """Return a sentence such as "Sushi: Ana and Ben like it; Cleo dislikes it."."""
        clauses = []
        for side, people in sides.items():
            forms = _SIDES.get(issue.kind, _LIKES)[side]
            form = forms[0] if len(people) == 1 else forms[-1]
            clauses.append(form.format(self._config.format_names(people)))
        return f"{_capitalise(issue.find_subject(candidate).label)}: {'; '.join(clauses)}."

    def _list_outvoted(self, named: set[str]) -> Iterator[str]:
        """Yield who is for and against each candidate that has not won, unless its label is `named` already."""
        chosen = self.winner.parts if self.winner else ()
        has_clear_winner = bool(self.winner) and self._result.outcome != "tied"
        for issue in self._shown.list_issues():
            for candidate in issue.candidates if issue.judges_candidates else ():
                is_new = (issue.name, candidate.id) not in chosen and candidate.label not in named
                if is_new and (sides := self._collect_sides(issue, candidate)):
                    sentence = self._describe_sides(issue, candidate, sides)
                    needs_reason = has_clear_winner and "against" not in sides
                    yield f"{sentence.removesuffix('.')}, but it has less support." if needs_reason else sentence

    def _list_rows(self, winner: Option) -> Iterator[tuple[str, bool, dict[str, float]]]:
        """Yield a row for each part of the winner.

        A row has its name for a sentence, whether it was accepted (not a "no"), and the scores cast by hand by those
        who did not abstain.
        """
        votes = self._shown.votes
        asked = self._asked
        for issue, chosen in asked.list_parts(winner):
            scores = votes.collect_scores(issue, chosen)
            subject = chosen.label
            if issue in asked.tasks:
                scores = {person: score for person, score in scores.items() if person == chosen.id}
                subject = f"taking on “{issue.name}”"
            elif issue not in asked.lists:  # its one row is the "yes"
                scores = votes.collect_scores(issue, issue.candidates[0])
                subject = f"“{issue.name}”" if len(asked.issues) > 1 else "it"

            for abstention in (listed for listed in issue.candidates if listed.attributes.stands_for == "abstention"):
                abstained = votes.collect_scores(issue, abstention)
                scores = {person: score for person, score in scores.items() if score >= abstained.get(person, 0)}
            yield subject, not issue.declines(chosen), scores

    def _list_rejected(self) -> Iterator[str]:
        """Name each option that could not win once, under the first reason that applies, and then the outvoted."""
        result = self._result
        listed = [candidate.label for issue in self._asked.issues for candidate in issue.candidates]
        ruled_out = [label for label in (*listed, *result.ruled_out) if label in result.ruled_out]
        reasons = {
            "Over budget": [candidate.label for candidate in self._asked.list_over_budget()],
            "Already past": [part.label for part in result.ineligible if part.reason == "past"],
            "Ruled out": [] if result.accepted else ruled_out,
            "Refused by most who have a view": [part.label for part in result.ineligible if part.reason == "refused"],
        }

        named = {member.label for member in result.members if member.status != "out"}
        for reason, labels in reasons.items():
            new = [label for label in labels if label not in named]
            yield _format_list(reason, [f"“{label}”" if label == "yes" else label for label in new])
            named.update(labels)
        yield from self._cite_context("violated")
        yield from islice(self._list_outvoted(named), _MAX_LISTED)

    def _suggest_repair(self) -> str:
        """Say what to do about a count that lacked an answer of the LLM or of a twin."""
        result = self._result
        gaps = {check.kind for check in self._result.pending}
        if result.llm_failure == "unavailable" and self._is_open:
            return "People can vote meanwhile. The room counts again by itself when the LLM is back."
        if self._is_open:
            return "People can vote themselves." if result.outcome == "incomplete" and gaps else ""
        if result.llm_failure or self._sealed.awaits_text or gaps & {"import", "absent", "unrated"}:
            return "The organiser can reopen the room to count again."
        return ""

    def _suggest_next_step(self) -> str:
        """Say what people can do about a result without a winner, or return ""."""
        if self._result.best_attended:
            which = "it" if len(self._result.best_attended) == 1 else "one of these"
            return f"The organiser can accept {which}, or offer other times. Nobody who cannot come will be booked."
        if self._is_open and _lacks_majority(self._asked, self._sealed):
            return "People's own votes can still carry a proposal. Otherwise, say in a comment what should change."

        match self._result.outcome:
            case "no_opinion" | "no_quorum" if not self._is_open:
                is_final = self._config.wait_for_people
                return "The organiser can reopen the room." if is_final else "Members can reopen the room and vote."
            case "no_candidates" if self._asked.open_issues:
                return "List some options in the question, or suggest one."
            case "incomplete" if self._asked.is_left_to_solver:
                return "The organiser can allow more time, or plan fewer tasks at once."
            case "all_vetoed" if self._asked.tasks:
                remedy = self._tasks.shortfall.remedy if self._tasks.shortfall else ""
                return remedy or "The organiser can drop a task, or add somebody."
            case "no_candidates" | "all_vetoed" | "none_acceptable":
                return "The organiser can offer other options."
            case "failed" if not self._is_open:
                return "See the server log, or ask again with fewer issues or options."
            case _:
                return ""

    def _list_task_assumptions(self) -> Iterator[str]:
        """Yield a sentence on each gap in the plan of tasks: unknown working hours, efforts or dates."""
        if self._tasks.assumed:
            yield f"Where no working hours are known, {FULL_DAY_HOURS:g} h a working day were assumed."
        unmeasured = [quote_text(task.name) for task in self._asked.tasks if not (task.hours or task.is_fixed)]
        if self._asked.period and unmeasured:
            yield f"No hours were given for {_join(unmeasured)}, so {ASSUMED_TASK_HOURS:g} h a task was assumed."
        if self._asked.lacks_period and self.winner:
            yield f"The tasks have an order, but no dates. {PERIOD_QUESTION}"

    def _format_attendance(self, attendance: PublicAttendance) -> str:
        """Return an option's label with who cannot come, as far as they may be named."""
        if not attendance.cannot_come:
            return f"{attendance.label} (not everybody can come)"
        others = ", among others" if attendance.misses_others else ""
        return f"{attendance.label} (without {self._config.format_names(attendance.cannot_come)}{others})"

    def _cite_context(self, status: ContextStatus) -> list[str]:
        """Return sentences on the first few checks against the project's context that have this status."""
        return describe_checks(check for check in self._result.context if check.status == status)[:_MAX_LISTED]

    def _quote(self, messages: list[Message]) -> list[str]:
        """Return the first few messages as shortened quotations, with their speakers."""
        lines = []
        for message in messages[:_MAX_LISTED]:
            name = self._config.format_names([message.person])
            text = " ".join(message.text.split())
            if len(text) > _MAX_QUOTE_LENGTH:
                text = f"{text[:_MAX_QUOTE_LENGTH].rsplit(' ', 1)[0]}…"
            speaker = f"{name}'s twin" if message.by_twin else name
            lines.append(f"{speaker}: {quote_text(text)}")
        return [*lines, "The room has the whole conversation."] if len(messages) > len(lines) else lines


def _compare_with_last_closing(history: RoomHistory, winner: Option | None) -> str:
    """Say how a reopened room relates to its earlier result, or return "" if it has none or has kept it."""
    earlier = history.closings if history.status == "open" else history.closings[:-1]
    before = earlier[-1].result.winner if earlier and earlier[-1].result else None
    if before is None:
        return ""

    label = label_winner(before, history.get_config(earlier[-1]).question)
    if history.status == "open":
        return f"The room was reopened. Its earlier result holds until it closes again: {label}."

    if winner and winner.is_same_result(before):
        return ""
    return f"The room was counted again. This replaces its earlier result: {label}."


def _find_sides(messages: Iterable[Message], issue: str, candidate: Candidate) -> tuple[set[str], set[str]]:
    """Return the IDs of those whose messages are for a candidate of an issue, and of those who are against it.

    Proposing it is being for it. Whoever has said both is on neither side.
    """
    supporters = set()
    opponents = set()
    for message in messages:
        for proposed in message.proposed.get(issue, ()):
            if proposed.id == candidate.id or proposed.label.casefold() == candidate.label.casefold():
                supporters.add(message.person)
        for stance in message.stances:
            if (stance.issue, stance.candidate) == (issue, candidate.id):
                side = supporters if stance.is_for else opponents
                side.add(message.person)
    return supporters - opponents, opponents - supporters


def _is_refusal(option: Option, asked: RoomQuestion) -> bool:
    """Return whether every part of an option is a "no"."""
    parts = asked.list_parts(option)
    return bool(parts) and all(issue.declines(candidate) for issue, candidate in parts)


def _format_list(heading: str, labels: list[str]) -> str:
    """Return "Heading: a, b and c.", or "" without labels."""
    return f"{heading}: {_join(labels)}." if labels else ""


def _join(items: Iterable[str]) -> str:
    """Join one or more items, and only count the end of a long list: "a, b, c and 2 more"."""
    *others, last = dict.fromkeys(items)
    if len(others) > _MAX_LISTED:
        last = f"{len(others) + 1 - _MAX_LISTED} more"
        others = others[:_MAX_LISTED]
    return f"{', '.join(others)} and {last}" if others else last


def _capitalise(label: str) -> str:
    """Return a label as it begins a sentence. "iPad" keeps its spelling."""
    return label[0].upper() + label[1:] if label.partition(" ")[0].islower() else label
