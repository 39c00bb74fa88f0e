"""Deal cards, which ask a person for the few ratings that could change the result, and read the answers."""

from collections.abc import Collection, Mapping, Sequence
from typing import get_args

from negotiation.confirmations import build_mediated_part, derive_question_id, name_part
from negotiation.options.opinions import Opinions, Target
from negotiation.outcomes.regret import UsefulRating
from negotiation.outcomes.winner import TallyInput
from negotiation.people.ballot_form import ANSWER_SCORES, PUBLIC_VETO, CardAnswer, mark_mediated, mark_row
from negotiation.people.ballot_paper import SKIP_CARD
from negotiation.people.submissions import Submissions
from negotiation.state import RoomHistory
from parley.errors import RequestError
from parley.issues import Issue
from parley.options import MEDIATED, Candidate
from parley.profile.description import join_phrases
from parley.rooms.outcomes import Question, QuestionPart
from parley.rooms.question import RoomQuestion
from parley.rooms.submissions import MAX_SCORE, Mark, Vote

_MAX_RATINGS = 3


def deal_cards(inputs: TallyInput, ratings: Sequence[UsefulRating], submissions: Submissions) -> list[Question]:
    """Return a card for each participant who has any of `ratings`, with their first three. Pass the best first."""
    hands: dict[str, set[Target]] = {person: set() for person in sorted(inputs.config.proposal.participants)}
    for rating in ratings:
        if rating.person in hands and len(hands[rating.person]) < _MAX_RATINGS:
            hands[rating.person].add(rating.target)
    return [_build_card(person, hand, inputs, submissions) for person, hand in hands.items() if hand]


def _build_card(person: str, hand: Collection[Target], inputs: TallyInput, submissions: Submissions) -> Question:
    """Build the card that asks a person to rate the targets in `hand`.

    The rows are in the ballot's order, which says nothing about the count.

    Each cites the limits that are in doubt for it, so that a yes needs no second question.
    """
    opinions = inputs.opinions
    proposal = opinions.proposal
    parts = [build_mediated_part(id, ()) for issue, id in hand if issue == MEDIATED]
    may_veto = bool(parts)
    is_no_a_veto = False
    for issue in proposal.issues:
        for id, shown in issue.list_ballot_rows(person, proposal.participants).items():
            if (issue.name, id) in hand:
                may_veto |= issue.goal == "take"
                is_no_a_veto |= issue.subject_kind == "task" or issue.is_time(shown)
                label = _label_row(issue, shown, proposal)
                rating = opinions.find_rating(person, issue.name, id)
                doubts = rating.unknown_limits if rating else ()
                parts.append(QuestionPart(issue=issue.name, candidate=id, label=label, evidence=doubts))

    listed = join_phrases(list(map(name_part, parts)))
    text = f"How would you rate {listed}?\nYour twin is not sure, and your answer could change the result."
    if may_veto:
        text += " “Cannot” rules an option out: use it only for what is impossible for you."
    if is_no_a_veto:
        text += " “No” to a time or a task means the same."
    if doubted := [name_part(part) for part in parts if _is_in_doubt(person, part, opinions)]:
        text += f" “No” also rules out what may conflict with one of your limits: {join_phrases(doubted)}."
        if not inputs.config.is_secret:
            text += f" {PUBLIC_VETO}"

    moment = f"{submissions.version}:{len(submissions.list_votes(person))}"
    id = derive_question_id(person, moment, *(part.model_dump_json() for part in parts))
    return Question(id=id, person=person, kind="rating", text=text, answers=(SKIP_CARD,), parts=tuple(parts))


def _is_in_doubt(person: str, part: QuestionPart, opinions: Opinions) -> bool:
    """Return whether a row of a card may break one of the person's limits."""
    rating = opinions.find_rating(person, part.issue, part.candidate)
    return rating is not None and rating.status == "unknown"


def _label_row(issue: Issue, shown: Candidate, proposal: RoomQuestion) -> str:
    """Return a label for a row of a card that makes sense without the rest of the ballot."""
    if issue.subject_kind == "task":
        return f"your task: {shown.label}"
    if shown.given_up and not issue.judges_candidates:
        return f"{shown.given_up.label}: {shown.label}"
    if issue.judges_candidates and len(proposal.issues) > 1:
        return f"{issue.name}: {shown.label}"
    return shown.label


def parse_ratings(history: RoomHistory, card: Question, ratings: Mapping[str, CardAnswer | float]) -> Vote:
    """Return the vote for a card, which need not be the person's latest. It is about the options as they were then.

    Args:
        card: A question that the room has asked.
        ratings: An answer or a score from 0 to 5, by the label or the candidate ID of a part. Any may be left out.

    Raises:
        RequestError: The question is no card, a rating fits nothing on it (422), or its issue is gone (409).
    """
    if card.kind != "rating":
        raise RequestError("This question asks for no ratings.", 422, "Give an `answer`.")

    record = next(state for state in reversed(history.rounds) if card.id in state.questions)
    issues = {issue.name: issue for issue in history.build_proposal(record).issues}

    marks: list[Mark] = []
    for name, rating in ratings.items():
        part = _find_part(card, name)
        if part.issue == MEDIATED:
            marks += mark_mediated(part.candidate, rating)
            continue
        if part.issue not in issues:  # its options were withdrawn or erased
            raise RequestError(f"{name!r} is no longer on the ballot.", 409, "Fetch your questions again.")
        marks += _mark_part(issues[part.issue], part, rating)
    return Vote(person=card.person, card=card.id, marks=tuple(marks), version=history.get_submissions(record).version)


def read_ratings(card: Question, answer: str) -> dict[str, CardAnswer | float]:
    """Read one rating for each part of a card, in its order: "yes, if_need_be, 2". Raises RequestError (422)."""
    ratings = [word.strip().casefold().replace(" ", "_") for word in answer.split(",")]
    valid: dict[str, CardAnswer | float] = {word: word for word in get_args(CardAnswer)}
    valid |= {str(score): float(score) for score in range(int(MAX_SCORE) + 1)}
    if len(ratings) != len(card.parts) or not valid.keys() >= set(ratings):
        labels = "; ".join(part.label for part in card.parts)
        advice = (
            f"Answer {SKIP_CARD}, or give yes, if_need_be, no, cannot or 0 to 5, separated by commas, for: {labels}."
        )
        raise RequestError(f"{answer!r} is not a valid answer.", 422, advice)
    return {part.label: valid[rating] for part, rating in zip(card.parts, ratings, strict=True)}


def _mark_part(issue: Issue, part: QuestionPart, rating: CardAnswer | float) -> list[Mark]:
    """Return the marks for one answer on a card. Raises RequestError (422) for "cannot" on dropping something."""
    if rating != "cannot":
        score = ANSWER_SCORES[rating] if isinstance(rating, str) else rating
        return [mark.replace(evidence=part.evidence) for mark in mark_row(issue, part.candidate, score)]

    rated = (candidate for candidate in issue.candidates if candidate.id == part.candidate)
    if any(map(issue.gives_up, rated)):  # a veto would keep the very thing that they cannot have
        raise RequestError("Dropping something is possible for everybody.", 422, "Answer yes to drop it, or no.")
    veto = Mark(issue=issue.name, candidate=part.candidate, says="impossible")
    return [veto, *_mark_part(issue, part, "no")]


def _find_part(card: Question, name: str) -> QuestionPart:
    """Return the one part of a card with this label or candidate ID. Raises RequestError (422) otherwise."""
    found = [part for part in card.parts if part.label.casefold() == name.strip().casefold()]
    if len(found) != 1:
        found = [part for part in card.parts if part.candidate == name]
    if len(found) != 1:
        labels = "; ".join(part.label for part in card.parts)
        raise RequestError(f"{name!r} is not one of the options on this card.", 422, f"Rate any of: {labels}.")
    return found[0]
