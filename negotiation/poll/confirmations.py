"""Ask people to confirm that a result is possible for them, where their twins cannot tell.

A room knows a limit only by its evidence ID, so nothing here can name one.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence

from negotiation.poll.ballot_paper import NO, SKIP, YES, format_refusal
from negotiation.poll.own_vote import OwnVote
from negotiation.poll.winner import Ending, TallyInput
from negotiation.shared.consent import index_listings
from negotiation.shared.submissions import Submissions
from parley.context import ContextCheck
from parley.identity import derive_id
from parley.issues import Issue
from parley.issues.assignment import AssignmentIssue
from parley.options import Candidate, Option
from parley.rooms.ballots import Rating
from parley.rooms.outcomes import Member, PendingCheck, PendingReason, Question, QuestionPart
from parley.rooms.question import NIGHT_EVIDENCE

UNNAMED_CONFLICT = "It may conflict with one of your limits."
"""All that a room knows of a doubt. Its person reads their own words instead."""

_QUESTION_HINTS: dict[PendingReason, str] = {
    "limit": UNNAMED_CONFLICT,
    "unrated": "Your twin got no answer from the LLM.",
    "absent": "Your twin did not answer.",
}


class Confirmations:
    """The parts of a round's result that people have yet to confirm.

    Args:
        members: The result for each item of a set. An optional one is there too, so it has to be safe.
        not_attending: The people who stay away, and so have nothing to confirm.
    """

    def __init__(
        self,
        inputs: TallyInput,
        ending: Ending,
        submissions: Submissions,
        votes: Mapping[str, OwnVote],
        members: Sequence[Member],
        not_attending: Collection[str],
    ) -> None:
        self._offered = {(member.issue, member.id) for member in members if member.status == "optional"}
        self._inputs = inputs
        self._ending = ending
        self._submissions = submissions
        self._opinions = inputs.opinions
        self._counted = {ballot.person: ballot for ballot in inputs.counted}
        self._votes = {person: votes[person] for person in inputs.proposal.participants}
        self._listings = index_listings(inputs.proposal.issues)
        self._absent = {absence.person for absence in inputs.absences}

        self._parts: dict[str, list[QuestionPart]] = {}
        for person in inputs.proposal.participants:
            if ending.winner and person not in not_attending:
                self._parts[person] = self._find_unconfirmed(person, ending.winner)

    def list_pending(self, context: Sequence[ContextCheck]) -> Iterator[PendingCheck]:
        """Yield each reason why the result is provisional.

        Those are people's unconfirmed doubts, gaps in their twins' ballots, unread text, unused parts of the question,
        and undecided checks of the project's `context`.
        """
        for reason in _QUESTION_HINTS:
            for person in self._votes:
                if reason in _list_reasons(self._parts.get(person, ())) or reason in self._list_missing_views(person):
                    yield PendingCheck(kind=reason, person=person)

        for person in self._parts:
            ballot = self._inputs.ballots.get(person)
            if ballot and ballot.has_unread:
                yield PendingCheck(kind="unread", person=person)

        if self._inputs.config.unused and self._ending.winner:
            yield PendingCheck(kind="unused")
        if any(check.status == "unknown" for check in context) and not self._submissions.has_confirmed_context:
            yield PendingCheck(kind="context")

    def list_questions(self) -> list[Question]:
        """Return at most one question per person: about the result, an added time, or a disputed veto of theirs."""
        questions = {person: self._build_question(person, parts) for person, parts in self._parts.items() if parts}
        for question in (*self._ask_about_added_times(), *self._ask_about_disputed_vetoes()):
            questions.setdefault(question.person, question)
        return list(questions.values())

    def list_blind_questions(self) -> tuple[Question, ...]:
        """Return questions that do not depend on which option leads, and so cannot reveal it.

        Each person is asked about times added after their vote, or else about one candidate that may be impossible for
        them: a disputed veto first, then the best liked.
        """
        questions = {question.person: question for question in self._ask_about_added_times()}
        for person in self._votes:
            doubts = []
            for target, listing in self._listings.items():
                rating = self._opinions.find_rating(person, *target)
                if rating and _is_in_doubt(rating):
                    doubts.append((rating, self._build_part(*listing, rating.unknown_limits)))
            if doubts and person not in questions:
                rating, part = max(doubts, key=lambda doubt: (doubt[0].is_disputed, doubt[0].score))
                questions[person] = self._build_question(person, [part], rating.veto.evidence_id if rating.veto else "")
        return tuple(questions.values())

    def _find_unconfirmed(self, person: str, option: Option) -> list[QuestionPart]:
        """Return the parts of an option that may not be possible for a person, and that they have not confirmed.

        A doubt about a combination is asked about all of its parts, even those that are accepted alone.
        """
        own = self._votes[person]
        gaps = set(self._list_gaps(person))
        whole = self._counted[person].find_rating(option.id) if person in self._counted else None
        doubts = set(whole.unknown_limits if whole else ())
        joint = doubts.intersection(whole.joint_limits if whole else ())

        parts: list[QuestionPart] = []
        for issue, candidate in self._list_commitments(person, option):
            cleared = own.get_consent((issue.name, candidate.id)).doubts
            if left := joint | ((self._find_unknown(person, issue, candidate) | gaps) - cleared):
                parts.append(self._build_part(issue, candidate, left))
        return parts

    def _list_commitments(self, person: str, option: Option) -> Iterator[tuple[Issue, Candidate]]:
        """Yield an option's parts that commit the person, and a set's optional items that may break their limits."""
        proposal = self._inputs.proposal
        for issue, candidate in proposal.list_parts(option):
            if issue.commits(person, candidate):
                yield issue, candidate
        for target in sorted(self._offered - option.parts):
            if self._find_unknown(person, *self._listings[target]):
                yield self._listings[target]

    def _find_unknown(self, person: str, issue: Issue, candidate: Candidate) -> set[str]:
        """Return the evidence IDs of the person's limits that a candidate may break."""
        rating = self._opinions.find_rating(person, issue.name, candidate.id)
        ids = set(rating.unknown_limits if rating else ())
        if rating and rating.veto and rating.veto.skippable:  # it goes ahead without them
            return set()
        if rating and rating.veto:  # they may have accepted it within this option
            ids.add(rating.veto.evidence_id)
        if isinstance(issue, AssignmentIssue) and issue.hours is None and person in self._inputs.proposal.hours:
            ids.add("limit")  # the planner's limit on hours has no evidence ID
        return ids

    def _list_gaps(self, person: str) -> Iterator[PendingReason]:
        """Yield the reasons why the room may not know all of the person's limits."""
        proposal = self._inputs.proposal
        if person in proposal.optional and all(issue.subject_kind == "time" for issue in proposal.issues):
            return
        if person in self._absent or person not in self._counted:
            yield "absent"
        elif person in self._inputs.ballots:
            yield from self._inputs.ballots[person].gaps

    def _list_missing_views(self, person: str) -> Sequence[PendingReason]:
        """Return the gaps in the ballot of a person's twin, unless the person has answered.

        A twin's gaps bear on any result, even one that asks nothing of its person, until they answer themselves.
        """
        ballot = self._inputs.ballots.get(person)
        return ballot.gaps if ballot and not self._votes[person].is_given else ()

    def _ask_about_added_times(self) -> Iterator[Question]:
        """Yield a question for each person who has not answered times that were added after their vote."""
        for person, own in self._votes.items():
            parts = []
            for target in sorted(own.unseen_times & self._listings.keys()):
                rating = self._opinions.find_rating(person, *target)
                parts.append(self._build_part(*self._listings[target], rating.unknown_limits if rating else ()))
            if parts:
                yield self._build_question(person, parts)

    def _build_question(self, person: str, parts: Sequence[QuestionPart], disputed_evidence: str = "") -> Question:
        """Build the question of whether these parts are possible for a person.

        `disputed_evidence` is the evidence ID of a veto that a yes would lift. A question about another version of its
        parts has another ID, so an earlier answer does not settle it.
        """
        *others, last = map(name_part, parts)
        asked = f"Are {', '.join(others)} and {last} all" if others else f"Is {last}"
        key = person, self._submissions.version, disputed_evidence, *(part.model_dump_json() for part in parts)

        answers = [YES, *map(format_refusal, parts if others else ()), NO]
        skippable = {issue.name for issue in self._inputs.proposal.issues if issue.may_be_skipped}
        if all(part.issue in skippable for part in parts):
            answers.insert(1, SKIP)

        return Question(
            id=derive_question_id(*key),
            person=person,
            kind="unknown",
            text=f"{asked} possible for you? {self._explain_question(person, parts, disputed_evidence)}",
            answers=tuple(answers),
            issue=parts[0].issue,
            candidate=parts[0].candidate,
            disputed_evidence=disputed_evidence,
            parts=tuple(parts),
        )

    def _explain_question(self, person: str, parts: Sequence[QuestionPart], disputed_evidence: str) -> str:
        """Return the sentence that tells a person why they are asked."""
        targets = [(part.issue, part.candidate) for part in parts]
        own = self._votes[person]
        if not own.unseen_times.isdisjoint(targets):
            return "The options were changed after you answered."
        if all(part.evidence == (NIGHT_EVIDENCE,) for part in parts):
            return "It is at night in your time zone."
        if not disputed_evidence:
            return _QUESTION_HINTS[_list_reasons(parts)[0]]
        if any(map(own.favours, targets)):
            return "You voted for it, but your twin has found a conflict. It is ruled out unless you say yes."
        return "Your twin ruled it out, but is not sure."

    def _ask_about_disputed_vetoes(self) -> Iterator[Question]:
        """Ask about the candidates that only disputed vetoes rule out, the best liked first."""
        opinions = self._opinions
        ineligible = {(part.issue, part.id) for part in self._inputs.eligibility.ineligible}
        for issue in self._inputs.proposal.issues:
            totals = {
                candidate.id: sum(opinions.get_score(person, issue.name, candidate.id) for person in opinions.people)
                for candidate in issue.candidates
            }

            for candidate in sorted(issue.candidates, key=lambda listed: -totals[listed.id]):
                if (issue.name, candidate.id) in ineligible:
                    continue

                vetoers = opinions.list_vetoers(issue, candidate.id)
                ratings = {person: opinions.find_rating(person, issue.name, candidate.id) for person in vetoers}
                if not all(rating and rating.is_disputed and not rating.refuses for rating in ratings.values()):
                    continue

                for person, rating in ratings.items():
                    if rating and rating.veto and person in self._votes:
                        part = self._build_part(issue, candidate, rating.unknown_limits)
                        yield self._build_question(person, [part], disputed_evidence=rating.veto.evidence_id)

    def _build_part(self, issue: Issue, candidate: Candidate, ids: Collection[str]) -> QuestionPart:
        """Build the part of a question that asks about a candidate, citing the evidence with these IDs."""
        label = issue.find_subject(candidate).label
        return QuestionPart(issue=issue.name, candidate=candidate.id, label=label, evidence=tuple(sorted(ids)))


def derive_question_id(*key: str | int) -> str:
    """Derive a question's ID from what it is about, so that asking it again gives the same ID."""
    return derive_id("question", *key).hex[:16]


def name_part(part: QuestionPart) -> str:
    """Return a part's label for a sentence, in quotation marks."""
    return f"“{part.label}”"


def _is_in_doubt(rating: Rating) -> bool:
    """Return whether a rating has a disputed veto or, without a veto, a limit that may be broken."""
    return rating.is_disputed if rating.veto else bool(rating.unknown_limits)


def _list_reasons(parts: Sequence[QuestionPart]) -> list[PendingReason]:
    """Return why these parts are in doubt. Evidence that is no `PendingReason` counts as a limit."""
    found = {id if id in _QUESTION_HINTS else "limit" for part in parts for id in part.evidence}
    return [reason for reason in _QUESTION_HINTS if reason in found]
