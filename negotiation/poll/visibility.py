"""What one reader may see of a room: the only way from its sealed state to the types of `parley.rooms.public`.

A twin's ballot and a note are for their person. Participants and the opener also get the
conversation, coarse totals and, in a public poll, the votes cast by hand. Everybody gets the result.
What the conversation hides is left out of every round, together with the options that only it had proposed.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping
from functools import cached_property
from statistics import fmean

from negotiation.poll.ballot_form import find_answer, list_ballot_issues
from negotiation.poll.own_vote import OwnVote
from negotiation.shared.conversation import Contribution
from negotiation.shared.opinions import Target
from negotiation.shared.reader import Reader, VisibleRoom
from negotiation.shared.state import Round, RoomHistory
from negotiation.shared.tasks.planning import sum_hours
from parley.context import ProjectContext
from parley.issues import Issue
from parley.options import NO_OPINION, Candidate, Option
from parley.rooms.config import RoomConfig
from parley.rooms.context_checks import hide_citations
from parley.rooms.debate import Message
from parley.rooms.outcomes import Attendance
from parley.rooms.public import (
    DatedTask,
    GridCell,
    GridRow,
    OptionTotal,
    PublicAttendance,
    PublicBallot,
    PublicIneligible,
    PublicMember,
    PublicPendingCheck,
    PublicResult,
    PublicTally,
    TaskShare,
    VoteGrid,
)
from parley.rooms.question import RoomQuestion, format_option
from parley.rooms.results import Result
from parley.rooms.submissions import MAX_SCORE, CandidateAnswer, Vote

_TOTAL_STEPS = ((10, 0.1), (3, 1.0))
"""From this many sealed ballots, mean scores are published in these steps. With fewer, they are not published."""


class Visibility(VisibleRoom):
    """A room with its options, ballots and results, as `reader` may see it.

    Attributes:
        round: The latest count. It is empty before the first, and while a secret poll is open.
    """

    def __init__(self, history: RoomHistory, reader: Reader) -> None:
        super().__init__(history, reader)
        self.round = history.published or Round(history.current.number, history.version)

    # Options

    def restrict_config(self, config: RoomConfig) -> RoomConfig:
        """Return a configuration as the reader may see it. A guest gets nothing of the project."""
        if not self.reader.is_guest:
            return config
        return config.replace(
            question=config.question.replace(context=(), description="", project_context=ProjectContext())
        )

    def restrict_issue(self, issue: Issue) -> Issue:
        """Return an issue without its hidden candidates."""
        return issue.with_candidates(filter(self._shows_candidate, issue.candidates))

    def list_issues(self) -> list[Issue]:
        """Return what the round voted on or, while its count is secret, what is on everybody's ballot."""
        history = self.history
        asked = self.history.get_config(self.round).question
        if history.is_withheld(self.round):
            return list_ballot_issues(asked, history.build_proposal(history.current).issues)

        issues = {issue.name: issue for issue in asked.issues}
        if self._is_counted:
            for issue in history.build_proposal(self.round).issues:
                issues[issue.name] = self.restrict_issue(issue)
        return list(issues.values())

    @cached_property
    def options(self) -> list[Option]:
        """The options that the round counted, without the hidden ones."""
        return list(filter(None, map(self.publish_option, self.round.options))) if self._is_counted else []

    def publish_option(self, option: Option | None) -> Option | None:
        """Return an option of any round, or None if it comes from a withdrawn message.

        A guest gets it without the mediator's wording, unless the room admits guests.
        """
        if option is None or not all(map(self._shows_candidate, _list_candidates(option))):
            return None
        return option if self._is_admitted else option.replace(wording="")

    def _shows_candidate(self, candidate: Candidate) -> bool:
        """Return whether the reader may see a candidate, which they may not if only hidden words put it forward."""
        return candidate.label.casefold() not in self._hidden_labels

    def _shows_label(self, label: str) -> bool:
        """Return whether a label, which may join those of several candidates, names no hidden one."""
        parts = f" · {label.casefold()} · "
        return not any(f" · {hidden} · " in parts for hidden in self._hidden_labels)

    def _stands(self, contribution: Contribution[Message]) -> bool:
        """Return whether words are neither hidden, nor generated ones that are kept from this guest."""
        return contribution.hidden_at is None and (contribution.is_own or self._is_admitted)

    @property
    def _is_counted(self) -> bool:
        """Whether the round was counted. A failed or cancelled one has only inherited its options and ballots."""
        return self.round.result is not None and self.round.result.outcome not in ("failed", "cancelled")

    def _list_winners(self) -> list[Option]:
        """Return all that the room has ever decided."""
        results = [closing.result for closing in self.history.closings if closing.result]
        return [result.winner for result in results if result.winner]

    @cached_property
    def _hidden_labels(self) -> set[str]:
        """The case-folded labels that only hidden messages have put forward."""
        proposed: list[Candidate] = []
        kept: list[Candidate] = []
        for posted in self._conversation.messages:
            for candidates in posted.content.proposed.values():
                if self._stands(posted):
                    kept += candidates
                else:
                    proposed += candidates

        if proposed:
            kept += self._list_lasting_candidates()
        kept_labels = {candidate.label.casefold() for candidate in kept}
        return {candidate.label.casefold() for candidate in proposed} - kept_labels

    def _list_lasting_candidates(self) -> Iterator[Candidate]:
        """Yield the candidates that rest on no message: listed, decided, added by voters, or proposed as days."""
        for issue in self._config.question.issues:
            yield from issue.candidates
        for option in self._list_winners():
            yield from _list_candidates(option)

        submissions = self.history.get_submissions().values()
        ideas = [submission.proposed for submission in submissions if isinstance(submission, Vote | CandidateAnswer)]
        for added in (*ideas, *self.history.current.days.values()):
            for candidates in added.values():
                yield from candidates

    # Ballots

    @cached_property
    def votes(self) -> "HandVotes":
        """The round's votes by hand, or none if the reader does not see them."""
        return HandVotes(self, self.round)

    def find_own_ballot(self) -> PublicBallot | None:
        """Return the reader's counted ballot, limited to the visible options. None without a ballot or options."""
        ballot = self.round.counted.get(self.reader.person or "")
        shown = {option.id for option in self.options}
        if ballot is None or not shown:
            return None
        ratings = [rating for rating in ballot.ratings if rating.option in shown]
        return PublicBallot.pick(ballot.replace(ratings=ratings))

    def list_totals(self) -> list[OptionTotal]:
        """Return for each visible option whether it is vetoed or, if the reader may see that, its mean score.

        Means of sealed ballots are rounded. A room with tasks gets no totals, as they would show who cannot do what.
        """
        question = self.history.get_config(self.round).question
        if question.tasks:
            return []

        voters = self.round.counted.keys() & set(question.participants)
        totals = []
        step = self._find_step(voters)
        for option in self.options:
            ratings = {person: ballot.find_rating(option.id) for person, ballot in self.round.counted.items()}
            scores = [rating.score for person, rating in ratings.items() if rating and person in voters]
            if any(rating and rating.veto for rating in ratings.values()):
                totals.append(OptionTotal(option=option.id, ruled_out=True))
            elif step and scores:
                mean = round(NO_OPINION + step * round((fmean(scores) - NO_OPINION) / step), 3)
                totals.append(OptionTotal(option=option.id, ruled_out=False, mean_score=mean, step=step))
            else:
                totals.append(OptionTotal(option=option.id, ruled_out=False, mean_score=self.votes.find_mean(option)))
        return totals

    def _find_step(self, voters: set[str]) -> float | None:
        """Return the step to which mean scores are rounded for the reader, or None if they may not be shown.

        Only sealed ballots count: a known one could be subtracted from a mean, so it hides nobody.
        """
        sealed = voters.difference(self.votes.voters, [self.reader.person])
        return next((step for least, step in _TOTAL_STEPS if len(sealed) >= least and self.reader.insider), None)

    # Results

    @cached_property
    def result(self) -> PublicResult | None:
        """The result of the latest count."""
        return self.publish_result(self.round)

    def publish_result(self, record: Round) -> PublicResult | None:
        """Return a round's result, unless a secret poll withholds it. If its winner is hidden, it is `incomplete`."""
        result = record.result
        if result is None or self.history.is_withheld(record):
            return None

        absences = [absence for absence in result.tally.absences if self._may_name(absence.person)]
        tally = PublicTally.pick(result.tally.replace(absences=absences))
        winner = self.publish_option(result.winner)
        asked = result.frame(self.history.get_config(record).question)
        if result.winner and winner is None:
            return PublicResult(round=record.number, outcome="incomplete", winner=None, tally=tally)

        hidden = {option.id for option in record.options if self.publish_option(option) is None}
        checks = tuple(check for check in result.context if self._shows_label(check.label))
        tasks = {task.name for task in asked.tasks}  # their candidates are people
        shared = [part for part in result.ineligible if part.issue not in tasks and (part.issue or not tasks)]
        ineligible = [part for part in shared if part.id not in hidden and self._shows_label(part.label)]
        offers = [offer for offer in result.best_attended if offer.option not in hidden]
        own = [question for question in result.questions if question.person == self.reader.person and not hidden]
        own = [question for question in own if question.id not in self.history.list_hidden_questions()]

        return PublicResult(
            round=record.number,
            outcome=result.outcome,
            winner=winner,
            id=winner.result_id if winner else None,
            tally=tally,
            turnout=result.turnout,
            provisional=result.provisional,
            best_guess=result.is_best_guess,
            pending=self._publish_pending(result),
            llm_failure=result.llm_failure,
            questions=tuple(question.place_in(asked.room, self.history.get_config().short_title) for question in own),
            members=PublicMember.pick_each(member for member in result.members if self._shows_label(member.label)),
            ruled_out=self._list_ruled_out(record, result),
            ineligible=PublicIneligible.pick_each(ineligible),
            best_attended=tuple(self._publish_attendance(offer, record) for offer in offers),
            accepted=self._publish_attendance(result.accepted, record) if result.accepted else None,
            context=hide_citations(checks) if self.reader.is_guest else checks,
            tasks=tuple(_list_task_shares(asked, winner)) if winner else (),
            timeline=_build_timeline(asked, winner) if winner else (),
        )

    def _may_name(self, person: str | None) -> bool:
        """Return whether to name a person for a technical gap, such as an absent twin. A secret poll names nobody."""
        return not self.history.is_secret or person == self.reader.person

    def _publish_pending(self, result: Result) -> tuple[PublicPendingCheck, ...]:
        """Return what keeps a result provisional, naming only the reader and people with a technical gap.

        Neither the number nor the order of anonymous doubts may tell whose they are.
        """
        checks: set[PublicPendingCheck] = set()
        for pending in result.pending:
            is_technical = pending.kind == "absent" and self._may_name(pending.person)
            is_named = is_technical or pending.person == self.reader.person
            checks.add(PublicPendingCheck(kind=pending.kind, person=pending.person if is_named else None))
        return tuple(sorted(checks, key=lambda check: (check.kind, check.person or "")))

    def collect_ruled_out(self) -> set[Target]:
        """Return the candidates that a veto rules out in the latest result.

        Tasks are left out, as they would name their person. So is a time that the organiser has accepted.
        """
        result = self.round.result
        if result is None or self.result is None:
            return set()

        tasks = {task.name for task in self._config.question.tasks}
        ruled_out: set[Target] = set()
        for veto in result.tally.vetoes:
            ruled_out.update((part.issue, part.candidate) for part in veto.parts if part.issue not in tasks)
        return ruled_out - result.winner.parts if result.winner else ruled_out

    def _list_ruled_out(self, record: Round, result: Result) -> tuple[str, ...]:
        """Return the sorted labels of the visible vetoed candidates, and of options that are vetoed only as a whole.

        Tasks are left out: people veto only their own, so a part would name them.
        """
        vetoes = result.tally.vetoes
        if not vetoes:
            return ()

        question = self.history.build_proposal(record)
        labels: set[str] = set()
        parts = {(part.issue, part.candidate) for veto in vetoes for part in veto.parts}
        for issue in question.shared_issues:
            vetoed = [candidate for candidate in issue.candidates if (issue.name, candidate.id) in parts]
            labels.update(candidate.label for candidate in vetoed if self._shows_candidate(candidate))

        wholes = {veto.option for veto in vetoes if not question.tasks}
        for option in record.options:
            if option.id in wholes and parts.isdisjoint(option.parts) and self.publish_option(option):
                labels.add(format_option(option, question.issues))
        return tuple(sorted(labels))

    def _publish_attendance(self, attendance: Attendance, record: Round) -> PublicAttendance:
        """Return who cannot come to an option, naming only those whose visible vote says so anyway."""
        votes = self.votes if record is self.round else HandVotes(self, record)
        option = self.history.get_option(attendance.option, record)
        absent = attendance.cannot_come
        named = tuple(person for person in absent if votes.has_refused_time(person, option))
        return PublicAttendance(
            option=option.id, label=attendance.label, cannot_come=named, misses_others=named != absent
        )


class HandVotes:
    """The scores (0 to 5) that the `voters` of one round gave by hand. Answers to private questions are left out."""

    def __init__(self, visibility: Visibility, record: Round) -> None:
        self._visibility = visibility
        self._asked = visibility.history.get_config(record).question
        submissions = visibility.history.get_submissions(record)

        self._cast: dict[str, dict[Target, float]] = {}
        for person in self._asked.participants if visibility.shows_votes else ():
            if submissions.list_votes(person):
                self._cast[person] = OwnVote(person, submissions).cast
        self.voters = tuple(self._cast)

    def collect_scores(self, issue: Issue, candidate: Candidate) -> dict[str, float]:
        """Return the scores of one candidate, by person ID."""
        scores = {person: _find_score(cast, issue, candidate) for person, cast in self._cast.items()}
        return {person: score for person, score in scores.items() if score is not None}

    def find_mean(self, option: Option) -> float | None:
        """Return an option's mean score if every participant scored it by hand."""
        parts = self._asked.list_parts(option)
        scores = self.collect_scores(*parts[0]) if len(parts) == 1 else {}
        if not scores or len(scores) != len(self._asked.participants):
            return None
        return round(fmean(scores.values()), 3)

    def has_refused_time(self, person: str, option: Option) -> bool:
        """Return whether the grid shows the person's no to an option's time."""
        parts = self._asked.list_parts(option)
        rows = [self.collect_scores(issue, candidate) for issue, candidate in parts if issue.decides_time]
        return any(find_answer(scores.get(person)) == "no" for scores in rows)

    def build_grid(self) -> VoteGrid:
        """Return who answered what, with the counts."""
        ruled_out = self._visibility.collect_ruled_out()
        rows = []
        for issue in list_ballot_issues(self._asked, self._visibility.list_issues()):
            on_ballot = issue.list_ballot_rows("", self._asked.participants)
            vetoed = {shown.id for id, shown in on_ballot.items() if (issue.name, id) in ruled_out}
            for (id, label), scores in self._collect_rows(issue).items():
                rows.append(_build_row(issue.name, id, label, scores).replace(ruled_out=id in vetoed))
        return VoteGrid(voters=self.voters, rows=tuple(rows))

    def _collect_rows(self, issue: Issue) -> dict[tuple[str, str], dict[str, float]]:
        """Return the scores by a row's ID and label, and by person."""
        rows: defaultdict[tuple[str, str], dict[str, float]] = defaultdict(dict)
        for person, cast in self._cast.items():
            on_ballot = issue.list_ballot_rows(person, self._asked.participants)
            for candidate in issue.candidates:
                shown = on_ballot.get(candidate.id)
                score = _find_score(cast, issue, candidate)
                cell = {} if score is None else {person: score}
                if shown:
                    rows[shown.id, shown.label] |= cell
                elif cell and not issue.declines(candidate):  # such as a task for somebody else
                    rows[candidate.id, issue.describe_choice(issue.choose(candidate))] |= cell
        return rows


def _find_score(cast: Mapping[tuple[str, str], float], issue: Issue, candidate: Candidate) -> float | None:
    """Return a person's score for a candidate, or None. On a yes/no issue, it may follow from that of the "no"."""
    for id in (candidate.id, candidate.label.lower()):  # a person's idea may stand under a twin's ID
        if (issue.name, id) in cast:
            return cast[issue.name, id]

    if issue.judges_candidates:
        return None
    for refusal in filter(issue.declines, issue.candidates):
        if (issue.name, refusal.id) in cast:
            return MAX_SCORE - cast[issue.name, refusal.id]
    return None


def _build_row(issue: str, id: str, label: str, scores: Mapping[str, float]) -> GridRow:
    """Build a row of the grid from the scores by person, with the count of each answer."""
    votes = {person: GridCell(score=score, answer=find_answer(score)) for person, score in scores.items()}
    given = Counter(cell.answer for cell in votes.values())
    return GridRow(
        issue=issue,
        option=id,
        label=label,
        votes=votes,
        yes=given["yes"],
        if_need_be=given["if_need_be"],
        no=given["no"],
    )


def _list_candidates(option: Option) -> list[Candidate]:
    return [candidate for choice in option.choices for candidate in choice.candidates]


def _list_task_shares(question: RoomQuestion, winner: Option) -> Iterator[TaskShare]:
    """Yield the tasks and total hours that the winner gives each person who could have got a task."""
    hours = sum_hours(question, winner.choices)
    parts = winner.parts
    names = {candidate.id: candidate.label for task in question.tasks for candidate in task.candidates}
    for person, name in names.items():
        own = [task for task in question.tasks if (task.name, person) in parts]
        total = hours.get(person) if all(task.hours for task in own) else None
        yield TaskShare(person=person, name=name, tasks=tuple(task.name for task in own), hours=total)


def _build_timeline(question: RoomQuestion, winner: Option) -> tuple[DatedTask, ...]:
    """Return the winner's dated tasks with their owners, earliest first."""
    tasks = {task.name: task for task in question.tasks}
    rows: list[DatedTask] = []
    for choice in winner.choices:
        if choice.dates and choice.issue in tasks:
            task = tasks[choice.issue]
            owner = choice.candidates[0]
            row = DatedTask(
                task=task.name,
                person=owner.id,
                name=owner.label,
                hours=task.hours,
                start=choice.dates.start,
                end=choice.dates.end,
                after=task.after,
            )
            rows.append(row)
    return tuple(sorted(rows, key=lambda dated: (dated.start, dated.end)))
