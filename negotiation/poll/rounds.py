"""One round of a poll.

days and positions -> verdicts -> in a deadlock, further options -> count -> if it closes, the latest limits

Whoever begins a round pays for its LLM calls. If their budget is spent, the twins' verdicts stand until the room
closes, so they can neither hold it up nor pass their costs on. The opener pays for the first count and the closing.
"""

import asyncio
from collections.abc import Collection, Sequence
from copy import replace
from functools import partial
from itertools import compress

from negotiation.poll.count import Count, ask_blindly, list_overruled
from negotiation.poll.days import list_free_days
from negotiation.poll.lists import ListCount
from negotiation.poll.state import Poll
from negotiation.room_state.deadline import may_propose
from negotiation.room_state.ending import RoundEnd, find_close_reason
from negotiation.room_state.journal import RoomJournal, RoundSuperseded
from negotiation.room_state.state import Round
from negotiation.twins.panel import MAX_RENEWALS, Panel
from negotiation.twins.turns import Chat, list_heard, list_speakers, run_together
from parley.events.room import OptionsAdded, VerdictsGiven
from parley.journal import select
from parley.llm.cause import charge_to
from parley.options import OptionList
from parley.rooms.config import CloseReason
from parley.rooms.debate import Withdrawal
from parley.rooms.results import Result
from parley.rooms.submissions import LeftToTwin, ProfileChanged, Removed, Reopened, Submission, Vote
from parley.rooms.verdicts import DraftToJudge

_NEWS_FOR_ALL = frozenset({"understanding", "context", "retry", "reopen", "withdrawal", "guests"})
"""The kinds of submission after which every twin judges again. A closed room is not told of changed profiles."""
_NEWS_FOR_ONE = frozenset({"memory", "join", "optional", "required"})
_SEAT_CHANGES = frozenset({"join", "leave", "remove"})


class PollRound:
    """Decides the journal's current round by a count of verdicts and marks.

    Args:
        twins: Asks the twins.
        members: The IDs of the people who have access to the room.
        chat: Orders the turns of the twins that speak.
    """

    def __init__(self, journal: RoomJournal, twins: Panel, members: Collection[str], chat: Chat) -> None:
        self._journal = journal
        self._history = journal.history
        self._round = journal.history.current
        self._config = journal.history.get_config(self._round)
        self._people = self._config.question.participants
        self._twins = twins
        self._members = members
        self._chat = chat

        counts = [round for round in self._history.rounds if round.result and round.result.outcome != "failed"]
        self._last_count = counts[-1] if counts else None
        self._payer = self._find_payer()

    async def decide(self) -> RoundEnd:
        """Ask the twins what the journal lacks, and count. A vote alone asks no twin again.

        Raises:
            RoundSuperseded: Something has come in meanwhile that calls for a new round.
        """
        with charge_to(self._payer):
            await self._list_days()
            await self._post_positions()
            await self._judge_news()
            await self._break_deadlocks()

        count = await self._count()
        result = count.build_result()
        if self._find_close_reason(result) and await self._renew_verdicts():
            count = await self._count()
            result = count.build_result()
        if self._is_superseded():
            raise RoundSuperseded

        closed_by = self._find_close_reason(result)
        if closed_by and self._config.has_planner:
            count.require_yes()
            result = count.build_result()
        if self._config.is_secret and closed_by is None:
            result = replace(result, questions=list(ask_blindly(self._read_poll())))

        poll = self._read_poll()
        answered = [person for person in self._people if poll.find_response(person) in ("voted", "accepted")]
        return RoundEnd(result, closed_by, answered=answered, agreed=answered)  # Their No to a task is a veto.

    def _read_poll(self) -> Poll:
        return Poll(self._history, self._round)

    def _find_payer(self) -> str | None:
        """Return who first gave twins work since the last count. None if the organiser or the room gave any."""
        if self._last_count is None:
            return None

        versions = range(self._last_count.input_version + 1, self._round.input_version + 1)
        news = [stored.event.submission for stored in self._history.submissions if stored.version in versions]
        authors = [_find_author(submission) for submission in list(filter(_gives_work, news)) or news]
        return authors[0] if authors and all(authors) else None

    # Options

    async def _list_days(self, *, is_deadlocked: bool = False) -> None:
        """List the days for each open date. After the first answer, they change only if none of them will do."""
        question = self._config.question
        names = [listed.name for listed in question.lists if listed.kind == "times" and not listed.options]
        if not (names and question.period and may_propose(self._history)):
            return

        submissions = self._history.get_submissions()
        has_answers = submissions.select(Vote) or any(left.options for left in submissions.select(LeftToTwin))
        is_current = self._round.days.keys() >= {*names} and (has_answers or not self._list_stale(self._last_count))
        if is_current and not is_deadlocked:
            return

        today = self._journal.clock.now().astimezone(question.zone).date()
        days = [day for day in question.period.list_days() if day > today] or [question.period.end]
        busy = await self._twins.collect_busy_times(question.period)
        options = dict.fromkeys(names, list_free_days(self._config.short_title, days, busy, question.zone))
        if options != self._round.days:
            await self._journal.write(OptionsAdded(options=options))

    async def _post_positions(self) -> None:
        """Let the twins that have news add to the open lists or, without an LLM, post their plain statements."""
        poll = self._read_poll()
        choices = (listed for listed in self._config.question.lists if listed.kind == "choice")
        opened = [listed for listed in choices if listed.is_open or _is_extended(listed, poll)]
        if self._config.has_statements or (opened and not self._config.is_secret):
            await self._speak([person for person in self._people if self._needs_position(person)], opened)

    async def _break_deadlocks(self) -> None:
        """Where nothing on a list will do, list other days, or let twins add what their people like, once."""
        config = self._config
        if config.is_secret or config.question.rules.options_closed or not may_propose(self._history):
            return

        now = self._journal.clock.now()
        poll = self._read_poll()
        dates = [listed for listed in poll.question.lists if listed.name in self._round.days]
        if any(ListCount(poll, listed, now).is_deadlocked for listed in dates):
            await self._list_days(is_deadlocked=True)
            await self._judge_news()
            poll = self._read_poll()

        before = Poll(self._history, self._history.rounds[-2]) if self._round.number > 1 else None
        closed = list(filter(_may_extend, config.question.lists))
        extended = [
            listed for listed in closed if before and _is_extended(listed, before) and _is_extended(listed, poll)
        ]

        deadlocked = [
            listed for listed in closed if listed not in extended and ListCount(poll, listed, now).is_deadlocked
        ]
        if before and self._round.input_version not in self._round.judged_at.values():  # Only people's input is new.
            deadlocked = [listed for listed in deadlocked if not ListCount(before, listed, now).is_deadlocked]
        if deadlocked:
            await self._speak(self._list_unheard(), [*extended, *deadlocked])
            await self._judge_news()

    def _list_unheard(self) -> list[str]:
        """Return whose twins may speak, and have not since this round's first verdicts. A restart asks nobody twice."""
        start = self._round.first_event
        verdicts = (stored.version for stored in select(self._history.events, VerdictsGiven))
        since = next((version for version in verdicts if version > start), start)
        spoke_at = self._history.conversation.opened_at
        return [person for person in list_speakers(self._history, self._members) if spoke_at.get(person, 0) < since]

    async def _speak(self, people: Sequence[str], opened: Sequence[OptionList]) -> None:
        """Have these people's twins write their positions in the team, with ideas for the `opened` lists."""
        question = self._config.question
        lists = [replace(listed, takes_ideas=True) if listed in opened else listed for listed in question.lists]
        write = partial(self._twins.write_position, question=replace(question, lists=lists))
        if turns := {person: partial(write, person) for person in self._twins.list_present(people)}:
            await self._chat(self._twins.list_present(self._people)).speak(list_heard(self._history), turns)

    def _needs_position(self, person: str) -> bool:
        """Return whether a twin has not spoken yet, or its profile, the lists or what stands have changed since."""
        spoke_at = self._history.conversation.opened_at.get(person)
        if spoke_at is None:
            return True
        since = self._history.find_round(spoke_at).input_version
        return self._has_news(person, since, {"understanding", "withdrawal", "guests"})

    # Verdicts

    async def _judge_news(self) -> None:
        """Have the twins judge what is new since the last count."""
        await self._judge(self._list_stale(self._last_count), self._payer)

    async def _judge(self, people: Sequence[str], payer: str | None = None) -> None:
        """Ask these people's twins for their verdicts on all options, and journal each answer as it arrives.

        What the person `payer` cannot afford is left undone. Without one, the opener pays.
        """
        question = self._read_poll().question
        draft = DraftToJudge(options=tuple(question.options))

        async def ask(person: str) -> None:
            response = await self._twins.judge(person, question, draft)
            if not (payer and response.twin_verdicts.llm_failure == "over_budget"):
                await self._journal.write_answer(VerdictsGiven(check=response.twin_verdicts))

        with charge_to(payer):
            await run_together(map(ask, people))

    def _list_stale(self, since: Round | None = None) -> list[str]:
        """Return whose twin has not judged every option, or has news since. One that failed waits for news.

        Args:
            since: An earlier round. Only later options and news then count.
        """
        options = self._read_poll().question.options
        ids = {option.id for option in options}
        if since:
            ids -= {option.id for option in self._history.build_question(since).options}
        is_shared = any(option.facts.costs or option.facts.tasks for option in options)
        news = _NEWS_FOR_ALL | _SEAT_CHANGES if is_shared else _NEWS_FOR_ALL

        stale = []
        for person in self._people:
            twin_verdicts = self._round.verdicts_by_person.get(person)
            if twin_verdicts is None:
                lacks_verdicts = since is None  # A newcomer's seat is news.
            else:
                lacks_verdicts = not twin_verdicts.llm_failure and ids - {
                    verdict.option for verdict in twin_verdicts.verdicts
                }
            known = max(self._round.judged_at.get(person, 0), since.input_version if since else 0)
            if lacks_verdicts or self._has_news(person, known, news):
                stale.append(person)
        return stale

    def _has_news(self, person: str, since: int, for_all: Collection[str]) -> bool:
        """Return whether the round includes news of a person, or of the kinds `for_all`, after a stream version."""
        for stored in reversed(self._history.submissions):
            news = stored.event.submission
            if stored.version <= since:
                break
            is_relevant = news.kind in for_all or (news.kind in _NEWS_FOR_ONE and news.person == person)
            if is_relevant and stored.version <= self._round.input_version:
                return True
        return False

    async def _renew_verdicts(self) -> bool:
        """Ask again each twin whose check may lack something, as a room does before it closes. Return whether any was.

        A twin that cannot keep up with its person's limits counts as absent, which makes the result provisional.
        """
        stale = self._list_stale()
        behind = [person for person in self._people if person in stale or self._has_missed(person)]
        reopenings = self._history.list_since_closing(Reopened)
        await self._judge(behind, reopenings[-1].person if reopenings else None)  # The opener pays only once.

        for renewals in range(MAX_RENEWALS + 1):
            verdicts_by_person = self._round.verdicts_by_person
            are_outdated = await run_together(
                self._twins.is_outdated(one, verdicts_by_person.get(one)) for one in self._people
            )
            outdated = list(compress(self._people, are_outdated))
            if not outdated:
                return bool(behind or renewals)
            if renewals < MAX_RENEWALS:
                await self._judge(outdated)
            else:
                failed = [replace(verdicts_by_person[person], llm_failure="failed") for person in outdated]
                await self._journal.write(*(VerdictsGiven(check=twin_verdicts) for twin_verdicts in failed))
        return True

    def _has_missed(self, person: str) -> bool:
        """Return whether a twin failed in an earlier round, or its LLM has missed a comment, such as a new price."""
        judged_at = self._round.judged_at[person]
        if self._config.model and self._has_news(person, judged_at, {"comment"}):
            return True
        return bool(self._round.verdicts_by_person[person].llm_failure) and judged_at != self._round.input_version

    # The count

    async def _count(self) -> Count:
        poll = self._read_poll()
        count = partial(Count, poll, self._journal.clock.now(), self._members)
        has_tasks = any(listed.kind == "tasks" for listed in poll.question.lists)
        return await asyncio.to_thread(count) if has_tasks else count()

    def _find_close_reason(self, result: Result) -> CloseReason | None:
        return find_close_reason(self._history, result, has_all_answers=self._has_all_answers(result))

    def _has_all_answers(self, result: Result) -> bool:
        """Return whether the room has heard enough to close: the turnout is complete, and no vote is in doubt.

        A reopened room still has the marks that left it undecided, so it also needs a winner.
        """
        if result.turnout is None or not result.turnout.is_complete:
            return False
        if self._history.decision and not result.adopted:
            return False
        poll = self._read_poll()
        return not any(list_overruled(poll, person) for person in self._twins.list_present(self._people))

    def _is_superseded(self) -> bool:
        """Return whether a submission awaits counting, without which this count must not be published.

        Votes wait for the next round, because a stream of them must not keep a count from finishing. Where people wait
        to see what leads, so do changes to a profile, which stream in during an import. No room closes without them.
        """
        can_wait = (Vote, ProfileChanged) if self._config.wait_for_people else Vote
        return any(not isinstance(submission, can_wait) for submission in self._history.list_new_submissions())


def _gives_work(submission: Submission) -> bool:
    """Return whether a submission can make a twin judge again."""
    if isinstance(submission, Vote):
        return any(submission.proposed.values())
    return submission.kind in _NEWS_FOR_ALL | _NEWS_FOR_ONE | _SEAT_CHANGES


def _find_author(submission: Submission) -> str | None:
    """Return who made a submission, or None if the organiser or the room did."""
    is_organisers = isinstance(submission, Removed) or (isinstance(submission, Withdrawal) and submission.by_organiser)
    return None if is_organisers else submission.person


def _is_extended(asked: OptionList, poll: Poll) -> bool:
    """Return whether a poll has ideas on a list that its organiser did not put there."""
    options = (option for listed in poll.question.lists if listed.name == asked.name for option in listed.options)
    return any(option not in asked.options and not option.keeps_plan for option in options)


def _may_extend(listed: OptionList) -> bool:
    """Return whether a list takes ideas only in a deadlock: a closed choice, other than a motion or one of people."""
    names_people = any(option.facts.tasks for option in listed.options)
    return listed.kind == "choice" and not (listed.is_open or listed.is_motion or names_people)
