"""What one reader may see of a poll.

A twin's verdicts are for its person. Participants and the opener get coarse means and, unless the poll is secret, the
marks made by hand. Everybody gets the result, though that of a secret poll only once it has closed.
"""

from collections.abc import Sequence
from statistics import fmean
from zoneinfo import ZoneInfo

from negotiation.poll.answers import find_answer
from negotiation.poll.state import Poll
from negotiation.room_state.keeping import describe_change
from negotiation.room_state.reader import Reader, VisibleRoom
from negotiation.room_state.state import RoomHistory, Round
from parley.options import NO_OPINION, Option, OptionList
from parley.rooms.outcomes import Attendance
from parley.rooms.public import PublicAttendance
from parley.rooms.public_debate import EndedLine
from parley.rooms.public_poll import GridCell, PollList, PollRow, PublicPoll
from parley.rooms.results import ListResult, SetAsideReason

_MEAN_STEPS = ((10, 0.1), (3, 1.0))
"""From this many sealed ratings, means are published in these steps. With fewer, they are not published."""


class PollView(VisibleRoom):
    """A poll as `reader` may see it.

    Args:
        timezone: The reader's IANA zone, if it is not the room's.

    Attributes:
        poll: As the published count had it. Without one, it has the latest options and no `result`.
    """

    def __init__(self, history: RoomHistory, reader: Reader, timezone: str | None = None) -> None:
        super().__init__(history, reader)
        self.poll = Poll(history, history.published)
        self.result = self.poll.round.result
        self._zone = ZoneInfo(timezone or self._config.question.timezone)

    def build_state(self) -> PublicPoll:
        """Return the lists with their visible options, and how each fares."""
        config = self.poll.config
        tally = self.result.tally if self.result else None
        results = {counted.name: counted for counted in tally.lists} if tally else {}
        people = config.question.participants if self.shows_votes else ()
        voters = tuple(person for person in people if self.poll.get_answers(person).marks)
        return PublicPoll(
            lists=tuple(
                self._publish_list(listed, results.get(listed.name), voters) for listed in self.poll.question.lists
            ),
            ends=tuple(EndedLine(id=id) for id in config.question.project_context.ends if not self.reader.is_guest),
            ends_heading=describe_change(config) if config.question.project_context.ends else "",
            voters=voters,
            rule=config.rule,
            quorum=config.quorum,
            present=tally.present if tally else None,
            seed=config.seed,
            config_hash=config.hash,
        )

    def list_ruled_out(self, round: Round) -> tuple[str, ...]:
        """Return the labels of the visible options that a published round found impossible for somebody."""
        tally = round.result.tally if round.result else None
        reasons = {id: reason for counted in (tally.lists if tally else ()) for id, reason in counted.set_aside.items()}
        options = filter(self.shows_option, self.history.build_question(round).options)
        return tuple(option.label for option in options if _publish_reason(option, reasons.get(option.id)) == "vetoed")

    def publish_attendance(self, attendance: Attendance, round: Round) -> PublicAttendance:
        """Return who cannot come to an option, naming only those whose visible mark says so anyway."""
        poll = Poll(self.history, round)
        absent = attendance.cannot_come
        visible = [person for person in absent if self.shows_votes and person in poll.question.participants]
        named = tuple(person for person in visible if poll.get_answers(person).refuses(attendance.option))
        is_shown = attendance.option not in self._lost
        return PublicAttendance(
            option=attendance.option,
            label=attendance.label if is_shown else "(withdrawn)",
            cannot_come=named,
            misses_others=named != absent,
        )

    def _publish_list(self, listed: OptionList, counted: ListResult | None, voters: Sequence[str]) -> PollList:
        """Return one list, with the marks of the `voters`."""
        rows = []
        for option in filter(self.shows_option, listed.options):
            marks = {}
            for person in voters:
                if mark := self.poll.get_answers(person).marks.get(option.id):
                    marks[person] = GridCell(rating=mark.rating, answer=find_answer(mark.rating))

            reason = counted.set_aside.get(option.id) if counted else None
            has_mean = counted and reason != "vetoed" and not option.facts.tasks
            row = PollRow(
                option=option,
                fact_lines=tuple(
                    option.facts.describe(self.poll.question.get_name, self.poll.question.zone, self._zone)
                ),
                is_picked=counted is not None and option.id in counted.picked,
                set_aside=_publish_reason(option, reason),
                marks=marks,
                mean_rating=self._find_mean(option, voters, len(marks)) if has_mean else None,
            )
            rows.append(row)

        return PollList(
            name=listed.name,
            kind=listed.kind,
            picks=listed.picks,
            takes_ideas=listed.takes_ideas and listed.kind != "tasks",
            outcome=counted.outcome if counted else None,
            rows=tuple(rows),
        )

    def _find_mean(self, option: Option, voters: Sequence[str], marks: int) -> float | None:
        """Return an option's mean rating: exact if all have made visible `marks`, and else rounded or not at all.

        Only sealed ratings count towards that: a known one could be subtracted from a mean, so it hides nobody.
        """
        poll = self.poll
        sealed = {*poll.voters} - {*voters, self.reader.person}
        step = next((step for least, step in _MEAN_STEPS if len(sealed) >= least and self.reader.insider), None)
        is_exact = marks == len(poll.question.participants)
        if not (marks and is_exact) and step is None:
            return None

        ratings = [poll.get_verdict(person, option).rating for person in poll.voters]
        mean = fmean(NO_OPINION if rating is None else rating for rating in ratings)
        return round(NO_OPINION + step * round((mean - NO_OPINION) / step) if step else mean, 3)


def _publish_reason(option: Option, reason: SetAsideReason | None) -> SetAsideReason | None:
    """Return why an option is set aside. A veto of a task is not shown, since it would be that of the task's owner."""
    return None if reason == "vetoed" and option.facts.tasks else reason


def find_leader(history: RoomHistory) -> Option | None:
    """Return what leads: the winner of an open poll's latest count, unless that is secret or a tie."""
    result = history.published.result if history.published else None
    if history.status != "open" or result is None or result.outcome == "tied":
        return None
    return result.winner
