"""What a room holds of one reader's own, which nobody else may see."""

from collections.abc import Collection, Mapping
from datetime import datetime

from negotiation.debate import count
from negotiation.debate.state import Debate
from negotiation.poll.ballot_form import BallotSection, Ratings
from negotiation.poll.ballots import build_ballot_form, fill_ballot, find_twin_ratings
from negotiation.poll.counted import apply_own_vote
from negotiation.poll.own_vote import OwnVote
from negotiation.poll.responses import find_response
from negotiation.poll.visibility import Visibility
from negotiation.reopening import Role, may_reopen
from negotiation.shared.config_changes import was_removed
from negotiation.shared.messages import write_withdrawal
from negotiation.shared.reader import Reader
from negotiation.shared.state import RoomHistory
from parley.options import Option
from parley.rooms.ballots import CountedBallot, Rating
from parley.rooms.debate import Withdrawal
from parley.rooms.outcomes import Question
from parley.rooms.question import RoomQuestion
from parley.rooms.results import VetoRecord


class OwnView:
    """A reader's own ballot, questions and messages in a room. A reader who is no person has a blank ballot."""

    def __init__(self, history: RoomHistory, reader: Reader) -> None:
        self._history = history
        self._reader = reader
        self._person = reader.person or ""

    @property
    def was_removed(self) -> bool:
        """Whether they were removed, and have not been let in again."""
        return was_removed(self._person, self._history.get_submissions().list_input(self._person))

    @property
    def has_answered(self) -> bool:
        """Whether they have given an answer that holds for what leads."""
        if self._history.get_config().has_debate:
            return count.find_response(Debate(self._history), self._person) != "none"
        return find_response(self._history, self._person) != "none"

    @property
    def has_twin_rated(self) -> bool:
        """Whether their twin has rated any option here."""
        return bool(find_twin_ratings(self._history, self._person))

    @property
    def ballot_version(self) -> int:
        """How often the options have been edited."""
        return self._history.get_submissions().version

    def may_reopen(self, role: Role, now: datetime) -> bool:
        """Return whether the room is closed, and this role alone lets them reopen it."""
        return may_reopen(self._history, self._person, role, now)

    def build_ballot_question(self) -> RoomQuestion:
        """Build the room's question with the options on their ballot, for their twin to rate."""
        issues = build_ballot_form(self._history, self._person).issues
        return self._history.get_config().question.with_issues(issues)

    def fill_ballot(self, predicted: Ratings | None = None) -> list[BallotSection]:
        """Return the ballot with their answers, and suggestions from their twin's ballot or else from `predicted`."""
        return fill_ballot(self._history, self._person, predicted)

    def find_question(self, id: str) -> Question | None:
        """Return the question with this ID, if the room has put it to them."""
        question = self._history.find_question(id)
        return question if question and question.person == self._person else None

    def list_ratings(self) -> list[tuple[str, str, Rating]]:
        """List their twin's ratings at the last count as (issue name, label, rating), without withdrawn options."""
        count = self._history.last_count
        if self._person not in count.ballots:
            return []

        ratings = count.ballots[self._person].index_ratings()
        lost = self._history.find_lost_candidates(count)
        rated = []
        for issue in self._history.build_proposal(count).issues:
            for candidate in issue.candidates:
                rating = ratings.get((issue.name, candidate.id))
                if rating is not None and candidate.id not in lost:
                    rated.append((issue.name, candidate.label, rating))
        return rated

    def find_counted_ballot(self) -> CountedBallot | None:
        """Return their ballot as the latest published result counted it, if it did."""
        count = self._history.published
        return count.counted.get(self._person) if count else None

    def split_by_issue(self, options: Mapping[str, Rating]) -> Mapping[str, Rating]:
        """Return their ratings by "issue: candidate", in place of those on whole `options`, as people mark them.

        Combinations stay if they are ruled out for a reason that no part has. An open secret
        poll shows no `options`, so it always gives the parts.
        """
        history = self._history
        person = self._person
        if not history.completed_rounds:
            return options

        record = history.last_count
        question = history.build_proposal(record)
        submissions = history.get_submissions(record)
        ballot = record.ballots.get(person)
        if ballot is None or (options and len(question.issues) < 2):
            return options

        ballot = apply_own_vote(ballot, OwnVote(person, submissions), question)
        ratings = ballot.index_ratings()
        lost = history.find_lost_candidates(record)
        parts: dict[str, Rating] = {}
        for issue in question.issues:
            for candidate in issue.candidates:
                key = (issue.name, candidate.id)
                if key in ratings and candidate.id not in lost:
                    parts[f"{issue.name}: {candidate.label}"] = ratings[key]

        explained = {rating.veto.evidence_id for rating in parts.values() if rating.veto}
        vetoes = {label: rating.veto for label, rating in options.items() if rating.veto}
        return parts | {label: options[label] for label, veto in vetoes.items() if veto.evidence_id not in explained}

    def list_vetoes(self) -> list[VetoRecord]:
        """List their vetoes in the latest published result, without those of withdrawn options."""
        count = self._history.published
        if count is None or count.result is None:
            return []

        shown = Visibility(self._history, self._reader)
        hidden = {option.id for option in count.options if shown.publish_option(option) is None}
        hidden.update(self._history.find_lost_candidates(count))
        return [cast for cast in count.result.tally.vetoes if cast.person == self._person and cast.option not in hidden]

    def find_overruled_limit(self, winner: Option) -> str | None:
        """Return the ID of the limit for which they vetoed the decided option: "" if unknown, None without a veto."""
        count = self._history.decision
        if count is None or self._person not in count.list_vetoers(winner):
            return None
        ballot = count.counted.get(self._person)
        rating = ballot and ballot.find_rating(winner.id)
        return rating.veto.evidence_id if rating and rating.veto else ""

    def list_hidden_messages(self) -> Collection[str]:
        """List the IDs of the hidden messages, which their twin's explanations must not repeat."""
        return self._history.conversation.list_hidden_ids()

    def list_confidences(self) -> list[str]:
        """List the IDs of what they have written to the mediator alone."""
        confidences = self._history.conversation.confidences
        return [written.content.id for written in confidences if written.person == self._person]

    def list_noted_entries(self) -> list[str]:
        """List the IDs of the entries in their twin's confidential note."""
        opening = self._history.conversation.openings.get(self._person)
        return [source.id for source in opening.note] if opening else []

    def write_withdrawal(self, message: str) -> Withdrawal:
        """Return the withdrawal of their message with this ID. Raises RequestError (404).

        For a reader who is no person, as on a server without sign-in, it may be anybody's.
        """
        return write_withdrawal(self._history, message, self._reader.person)

    def collect_used_entries(self, withdrawal: Withdrawal) -> set[str]:
        """Return the IDs of the entries from which a twin wrote the message that this would withdraw."""
        return set(self._history.conversation.collect_used(withdrawal.message or ""))
