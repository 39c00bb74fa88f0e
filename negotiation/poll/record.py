"""A poll's record. Code writes it from what its reader may see, each time that it is read."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from copy import replace
from textwrap import shorten

from negotiation.poll.headline import REASONS_FOR_NONE, begin_sentence, write_headline
from negotiation.poll.rules.registry import describe_win
from negotiation.poll.state import get_turnout
from negotiation.poll.view import PollView
from negotiation.room_state.provisional import explain_provisional
from negotiation.room_state.reader import Reader
from negotiation.room_state.state import RoomHistory
from parley.description import capitalise, join_phrases
from parley.errors import LlmFailure
from parley.rooms.budgets import find_broken_budget
from parley.rooms.debate import MEDIATOR
from parley.rooms.outcomes import Attendance, Outcome
from parley.rooms.public import DecisionRecord, RecordSection, SectionName
from parley.rooms.public_poll import PollList, PollRow
from parley.rooms.results import Result, SetAsideReason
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
    "notes": "Notes",
}
_OPEN_TITLES = _TITLES | {"decision": "In the lead", "alternatives": "Other options"}
_SET_ASIDE: dict[SetAsideReason, str] = {
    "budget": "Over budget",
    "past": "Already past",
    "vetoed": "Ruled out",
    "refused": "Refused by most",
}
_WHY_SET_ASIDE: dict[SetAsideReason, str] = {
    "budget": "over budget",
    "past": "already past",
    "vetoed": "impossible for somebody",
    "refused": "refused by most",
}
_LLM_FAILURES: dict[LlmFailure, str] = {
    "unavailable": "The LLM was unavailable for this count.",
    "over_budget": "The organiser's or the server's LLM budget was spent before this count was complete.",
    "failed": "The LLM refused a part of this count, or its answer was unusable.",
}
_NEXT_STEPS: dict[Outcome, str] = {
    "no_options": "List some options in the question, or suggest one.",
    "all_vetoed": "The organiser can offer other options.",
    "none_acceptable": "The organiser can offer other options.",
}
_VOTES = {"yes": "{} voted for {}.", "if_need_be": "{} can accept {} if need be.", "no": "{} voted against {}."}
_SIDES = {
    "choice": (("{} likes it", "{} like it"), ("{} dislikes it", "{} dislike it")),
    "motion": (("{} is for it", "{} are for it"), ("{} is against it", "{} are against it")),
    "tasks": (("it suits {}",), ("it does not suit {}",)),
}
"""How one person, and several, are said to be for an option, and against it."""
_PLAIN_RULES = ("star", "approval")
"""The voting rules that a record does not name."""


def complete_record(history: RoomHistory, reader: Reader, blank: DecisionRecord) -> DecisionRecord:
    """Return a record that has only its title and byline with the poll's result, in any state of the room."""
    view = PollView(history, replace(reader, person=None))
    record = replace(blank, headline=write_headline(view))
    result = view.result

    lines: dict[SectionName, Iterable[str]] = {}
    if result and result.tally and not history.is_cancelled and all(map(view.shows_option, result.adopted)):
        writer = _Writer(view, result)
        lines = writer.collect_lines()
        record = replace(record, count=writer.write_count_line())

    sections = []
    for name, title in (_OPEN_TITLES if history.status == "open" else _TITLES).items():
        if kept := tuple(filter(None, dict.fromkeys(lines.get(name, ())))):
            sections.append(RecordSection(name=name, title=title, lines=kept))
    return replace(record, sections=sections)


class _Writer:
    """Words a published result. A sentence that does not apply is empty."""

    def __init__(self, view: PollView, result: Result) -> None:
        self._view = view
        self._result = result
        self._history = view.history
        self._config = view.poll.config
        self._state = view.build_state()
        self._is_open = view.history.status == "open"
        self._twins_count = len(self._state.voters) < len(self._config.question.participants)
        self._owners = {task.label: task.owner for option in result.adopted for task in option.facts.tasks}

        visible = {message.id for message in view.list_messages()}
        messages = view.history.conversation.list_messages()
        self._messages = [message for message in messages if message.id in visible and message.person != MEDIATOR]
        has_winner = bool(result.adopted) and not (self._is_open and result.outcome == "tied")
        self._decided = [listed for listed in self._state.lists if has_winner and _list_picked(listed)]

    def collect_lines(self) -> dict[SectionName, Iterable[str]]:
        """Return the lines of each section."""
        support = [*self._report_votes(agree=True), *self._report_stances(agree=True)]
        return {
            "decision": self._state_decision() if self._decided else (),
            "reasons": [*map(self._explain, self._state.lists), *support],
            "alternatives": self._list_rejected(),
            "dissent": [*self._report_votes(agree=False), *self._report_stances(agree=False)],
            "positions": self._quote_comments(),
            "open_points": [*self._list_open_points(), self._suggest_next_step()],
            "notes": self._list_notes(),
        }

    def write_count_line(self) -> str:
        """Say how many answered in person and, after closing, for how many their twins stood in."""
        present = self._state.present
        turnout = get_turnout(self._history)
        if not present:
            return ""
        if not (turnout or self._view.shows_votes):
            return f"{present} took part, in person or through their twin."

        answered = turnout.answered if turnout else len(self._state.voters)
        total = max(answered, (turnout and self._is_open and turnout.expected) or present)
        if self._is_open or answered == total:
            return f"{answered} of {total} answered in person."
        if answered or total == 1:
            return f"{answered} of {total} answered in person, and AI twins stood in for {total - answered}."
        return f"AI twins stood in for all {total} participants, who have not answered in person."

    # What was decided, and why

    def _state_decision(self) -> Iterator[str]:
        """Yield what each of several lists picks, and each person's tasks."""
        for listed in self._state.lists if len(self._state.lists) > 1 else ():
            picked = [row.option.bare_label if _is_motion(listed) else row.option.label for row in _list_picked(listed)]
            if listed.outcome not in ("decided", "tied"):
                yield begin_sentence(
                    f"{listed.name}: left open, because {REASONS_FOR_NONE[listed.outcome or 'failed']}"
                )
            elif picked and listed.kind != "tasks":
                yield begin_sentence(f"{listed.name}: {join_phrases(picked)}")

        has_split = any(listed.kind == "tasks" for listed in self._decided)
        tasks = [task for option in self._result.adopted for task in option.facts.tasks if has_split]
        for person in self._config.question.participants:
            own = [task for task in tasks if task.owner == person]
            labels = [f"{task.label} ({task.days.describe()})" if task.days else task.label for task in own]
            hours = f" ({sum(task.hours or 0 for task in own):g} h)" if all(task.hours for task in own) else ""
            yield f"{self._config.format_names([person])}{hours}: {'; '.join(labels)}" if own else ""

    def _explain(self, listed: PollList) -> str:
        """Return one sentence on why a list's picks won, or on why its tasks could not be shared out."""
        tally = self._result.tally
        note = "".join(counted.note for counted in tally.lists if counted.name == listed.name) if tally else ""
        if listed not in self._decided or listed.outcome == "tied":
            return note
        if listed.kind == "tasks":
            return f"This split weighs what each person likes and is good at against their workload. {note}".strip()

        picked = _list_picked(listed)
        accepted = self._history.find_accepted(self._view.poll.round)
        if accepted and accepted.option == picked[0].option.id:
            offer = self._format_attendance(accepted)
            return f"No time suits everybody, so the organiser accepted the best attended: {offer}."

        rivals = [row for row in listed.rows if not row.is_picked]
        is_narrowed = any(row.set_aside for row in rivals)
        if _is_motion(listed) and not is_narrowed:
            return "" if listed.rows[0].is_picked else "There is no majority for it."

        is_single = len(self._state.lists) == len(picked) == 1
        labels = _join(row.option.label for row in picked)
        if all(row.set_aside for row in rivals):
            reasons = {row.set_aside for row in rivals}
            why = join_phrases([words for reason, words in _WHY_SET_ASIDE.items() if reason in reasons], "or")
            subject = f"{begin_sentence(listed.name)}: every" if len(self._state.lists) > 1 else "Every"
            sentence = f"{subject} option but {labels} is {why}."
            return sentence if rivals else ""

        if self._config.rule not in _PLAIN_RULES:
            return describe_win(self._config.rule)
        if not self._twins_count:  # The named votes say it all.
            return ""
        if is_single and listed.name in self._history.current.days and not self._state.voters:
            return "It is one of the days on which most are free."
        if is_single:
            return "It is the best liked of the options left." if is_narrowed else "It is the best-liked option."
        return f"Best liked{' of the options left' if is_narrowed else ''}: {labels}."

    def _list_subjects(self) -> Iterator[tuple[PollList, PollRow]]:
        """Yield the rows on which people agree or disagree with the winner: the picked ones, and a motion's "Yes"."""
        for listed in self._decided:
            for row in listed.rows[:1] if _is_motion(listed) else _list_picked(listed):
                yield listed, row

    def _report_votes(self, *, agree: bool) -> list[str]:
        """Return sentences on whose marks agree with the winner, or else go against it. Of a task, its owner's."""
        subjects: defaultdict[tuple[str, str], list[str]] = defaultdict(list)
        for answer, sentence in _VOTES.items():
            for listed, row in self._list_subjects():
                people = self._select_concerned(
                    listed, row, [one for one in row.marks if row.marks[one].answer == answer]
                )
                if people and (row.is_picked == (answer != "no")) == agree:
                    subjects[sentence, self._config.format_names(people)].append(self._name_subject(listed, row))

        lines = [sentence.format(names, _join(labels)) for (sentence, names), labels in subjects.items()]
        return lines if len(lines) <= _MAX_LISTED else [*lines[:_MAX_LISTED], "The page shows all votes cast by hand."]

    def _name_subject(self, listed: PollList, row: PollRow) -> str:
        if _is_motion(listed):
            return f"“{listed.name}”" if len(self._state.lists) > 1 else "it"
        return f"taking on “{row.option.label}”" if listed.kind == "tasks" else row.option.label

    def _select_concerned(self, listed: PollList, row: PollRow, people: Iterable[str]) -> list[str]:
        """Return those of these people whose view of a picked option matters: of a task, only its owner's."""
        owners = [self._owners.get(task.label) for task in row.option.facts.tasks]
        return [person for person in people if listed.kind != "tasks" or person in owners]

    def _report_stances(self, *, agree: bool) -> list[str]:
        """Return sentences on who has spoken for the winner, or else against it.

        No name may point to the owner of a limit. So there are none while a limit is in doubt, and where something is
        ruled out, nobody is named as the only one who wanted what is left.
        """
        if any(check.kind == "limit" for check in self._result.pending):
            return []

        has_vetoes = any(row.set_aside == "vetoed" for listed in self._state.lists for row in listed.rows)
        lines = []
        for listed, row in self._list_subjects():
            is_for = agree == row.is_picked
            people = self._select_concerned(listed, row, self._find_side(listed, row, is_for=is_for))
            if len(people) > (agree and has_vetoes):
                lines.append(self._describe_sides(listed, row, people if is_for else (), () if is_for else people))
        return lines[:_MAX_LISTED]

    def _find_side(self, listed: PollList, row: PollRow, *, is_for: bool) -> set[str]:
        """Return whose twin has spoken for an option, or against it, unless its person has voted.

        It has if it proposed the option, or if its verdict cites what it posted. What is ruled out has no sides, as
        they would show whose veto it can be.
        """
        poll = self._view.poll
        is_hidden = listed.kind == "choice" and bool(row.option.facts.tasks)  # Its veto is not shown either.
        if row.set_aside == "vetoed" or listed.kind == "times" or is_hidden:
            return set()

        supporters = set()
        opponents = set()
        for message in self._messages:
            verdict = poll.get_twin_verdicts(message.person).get_verdict(row.option.id)
            proposed = [option.label.casefold() for option in message.proposed.get(listed.name, ())]
            if row.option.label.casefold() in proposed or {*message.used} & {*verdict.supporting}:
                supporters.add(message.person)
            if {*message.used} & {*verdict.against}:
                opponents.add(message.person)
        side = supporters - opponents if is_for else opponents - supporters
        return side.intersection(poll.question.participants).difference(self._state.voters)

    def _describe_sides(self, listed: PollList, row: PollRow, *sides: Iterable[str]) -> str:
        """Return a sentence on who is for and against, such as "Sushi: Ana and Ben like it; Cleo dislikes it."."""
        clauses = []
        for forms, side in zip(_SIDES["motion" if _is_motion(listed) else listed.kind], sides, strict=True):
            if people := list(side):
                clauses.append(forms[0 if len(people) == 1 else -1].format(self._config.format_names(people)))
        return f"{begin_sentence(listed.name if _is_motion(listed) else row.option.label)}: {'; '.join(clauses)}."

    def _list_rejected(self) -> Iterator[str]:
        """Name the options that could not win by their reason, and then who is for and against the outvoted."""
        rows = [(listed, row) for listed in self._state.lists for row in listed.rows if not row.is_picked]
        for reason, heading in _SET_ASIDE.items():
            if labels := [_name_row(listed, row) for listed, row in rows if row.set_aside == reason]:
                yield f"{heading}: {_join(labels)}."
        for listed, row in rows:
            if row.set_aside == "budget" and not self._view.reader.is_guest:
                before = self._state.lists[: self._state.lists.index(listed)]
                earlier = [picked.option for other in before for picked in _list_picked(other)]
                if budget := find_broken_budget(self._config.question, row.option, earlier):
                    yield f"Budget: {quote_text(budget)}"

        outvoted = []
        for listed, row in rows:
            if listed.kind == "choice" and not (row.set_aside or _is_motion(listed)):
                supporters = self._find_side(listed, row, is_for=True)
                opponents = self._find_side(listed, row, is_for=False)
                sentence = self._describe_sides(listed, row, supporters, opponents) if supporters or opponents else ""
                if supporters and not opponents and listed.outcome == "decided":
                    sentence = f"{sentence.removesuffix('.')}, but it has less support."
                outvoted.append(sentence)
        yield from list(filter(None, outvoted))[:_MAX_LISTED]

    def _quote_comments(self) -> Iterator[str]:
        """Yield the first few of people's own messages as shortened quotations."""
        comments = [message for message in self._messages if not message.by_twin]
        for comment in comments[:_MAX_LISTED]:
            text = shorten(comment.text, _MAX_QUOTE_LENGTH, placeholder="…")
            yield f"{self._config.format_names([comment.person])}: {quote_text(text)}"
        if len(comments) > _MAX_LISTED:
            yield "The page has the whole conversation."

    # What is still open

    def _list_open_points(self) -> Iterator[str]:
        """Yield what keeps the room from a firm result."""
        result = self._result
        if result.llm_failure:
            yield _LLM_FAILURES[result.llm_failure]
        if result.is_reading and not self._is_open:
            yield "A twin was still reading its person's files or messages when the question closed."
        if any(check.kind == "unused" for check in result.pending):
            yield f"Not taken into account: {', '.join(map(quote_text, self._config.unused))}."
        yield capitalise(explain_provisional(self._history, result, is_closed=not self._is_open))

        if result.is_best_guess and not self._is_open:
            yield "The twins did not know everybody's view, so people's own votes might have given another result."
        if result.best_attended:
            yield f"Best attended: {'; '.join(map(self._format_attendance, result.best_attended))}."
        if self._history.list_late_removals():
            yield "This result counted somebody who has since been removed."

    def _suggest_next_step(self) -> str:
        """Say what people can do about a count that lacked something, or about a list without a winner."""
        result = self._result
        if result.llm_failure == "unavailable" and self._is_open:
            return "People can vote meanwhile. The votes are counted again when the LLM is back."
        if result.llm_failure == "over_budget" and self._is_open:
            return "People can vote meanwhile. It is counted again when that renews, as a daily one does at 00:00 UTC."
        if self._history.is_final:
            return ""
        if (result.llm_failure or result.awaits_text) and not self._is_open:
            return "Any participant can reopen the question to count again."

        if result.best_attended:
            which = "it" if len(result.best_attended) == 1 else "one of these"
            return f"The organiser can accept {which}, or offer other times. Nobody who cannot come will be booked."
        if result.outcome in ("no_opinion", "no_quorum") and not self._is_open:
            return "Any participant can reopen the question and vote."
        outcomes = [listed.outcome for listed in self._state.lists if listed.outcome and listed.kind != "tasks"]
        return next(filter(None, map(_NEXT_STEPS.get, outcomes)), "")

    def _format_attendance(self, attendance: Attendance) -> str:
        """Return an option's label with who cannot come, as far as they may be named."""
        shown = self._view.publish_attendance(attendance, self._view.poll.round)
        if not shown.cannot_come:
            return f"{shown.label} (not everybody can come)"
        others = ", among others" if shown.misses_others else ""
        return f"{shown.label} (without {self._config.format_names(shown.cannot_come)}{others})"

    def _list_notes(self) -> Iterator[str]:
        """Yield what the result does to the plan, and what the count assumed."""
        config = self._config
        if config.question.project_context.ends and not self._is_open:
            verb = "ends" if self._result.ends else "does not end"
            yield f"This {verb} what the question was meant to change in the plan."
        if config.discarded:
            yield "Somebody was removed, and their answers and any vetoes were discarded."
        if config.removed:  # The words are the same whether or not they had a veto.
            yield "Somebody was removed. What they had ruled out stays out, but new options are not checked for them."

        if config.is_read_offline and self._twins_count and any(map(_is_motion, self._decided)):
            yield "Assumed: whoever likes what the question names is for it."  # It may ask to cancel that.


def _list_picked(listed: PollList) -> list[PollRow]:
    return [row for row in listed.rows if row.is_picked]


def _is_motion(listed: PollList) -> bool:
    return [row.option.bare_label for row in listed.rows] == ["yes", "no"]


def _name_row(listed: PollList, row: PollRow) -> str:
    return f"“{row.option.bare_label}”" if _is_motion(listed) else row.option.label


def _join(items: Iterable[str]) -> str:
    """Join one or more items, and only count the end of a long list: "a, b, c and 2 more"."""
    named = list(dict.fromkeys(items))
    if len(named) > _MAX_LISTED + 1:
        named[_MAX_LISTED:] = [f"{len(named) - _MAX_LISTED} more"]
    return join_phrases(named)
