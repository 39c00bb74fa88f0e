"""Select follow-up questions for people, limited to those that could change the result."""

from collections.abc import Iterator, Sequence

from negotiation.options.opinions import Opinions
from negotiation.outcomes.classification import Ending
from negotiation.outcomes.regret import UsefulRating
from negotiation.people.submissions import NO, SKIP_CARD, YES, Submissions
from negotiation.tally.inputs import TallyInput
from parley.ballots import Rating
from parley.identity import derive_id
from parley.options import Candidate, Option
from parley.outcomes import Question, QuestionKind, QuestionPart
from parley.profile.description import join_phrases
from parley.proposals import Proposal
from parley.questions import Issue
from parley.rooms.submissions import CardSkipped

_MAX_RATINGS = 3
_MAX_PLAIN_QUESTIONS = 3
_URGENCY: tuple[QuestionKind, ...] = ("unknown", "commitment", "claim", "rating", "opinion")


def select_questions(
    inputs: TallyInput,
    ending: Ending,
    required: Sequence[Question],
    ratings: Sequence[UsefulRating],
    submissions: Submissions,
) -> list[Question]:
    """Return the required questions, then cards, then what no rating can tell. Nobody gets two.

    Args:
        inputs: The round's options and final ballots.
        ending: How it ends.
        required: The questions about hard constraints.
        ratings: Those that could change the result, the most valuable first.
        submissions: Those that the round includes.
    """
    config, answered = inputs.config, submissions.answered_questions
    excused = {each.person for each in (*required, *submissions.select(CardSkipped))}
    cards = _deal_cards(inputs, [each for each in ratings if each.person not in excused], submissions)
    excused.update(card.person for card in cards)

    found, limit = list[Question](), max(0, _MAX_PLAIN_QUESTIONS - len(required))
    if ending.winner is not None:
        found += _ask_unknowns(inputs, ending.winner)
        found += _ask_opinions(inputs, inputs.unfilled_issues, config.proposal.participants)
    elif ending.outcome in ("no_opinion", "no_candidates") and not ratings:
        silent = ending.without_opinion if inputs.ballots else config.proposal.participants
        found += _ask_opinions(inputs, [*inputs.proposal.issues, *inputs.unfilled_issues], silent)
        if config.wait_for_people:  # everybody's answer is useful
            limit = len(silent)
    others = keep_most_urgent([each for each in found if each.person not in excused and each.id not in answered])
    return [*required, *cards, *others[:limit]]


def keep_most_urgent(questions: Sequence[Question]) -> list[Question]:
    """Keep one question for each person. The count that follows its answer asks the next."""
    kept: dict[str, Question] = {}
    for question in sorted(questions, key=lambda each: _URGENCY.index(each.kind)):
        kept.setdefault(question.person, question)
    return list(kept.values())


def _deal_cards(inputs: TallyInput, ratings: Sequence[UsefulRating], submissions: Submissions) -> list[Question]:
    """Ask each person for their most valuable ratings."""
    hands: dict[str, list[UsefulRating]] = {person: [] for person in sorted(inputs.config.proposal.participants)}
    for rating in ratings:
        if rating.person in hands and len(hands[rating.person]) < _MAX_RATINGS:
            hands[rating.person].append(rating)
    return [_build_card(person, hand, inputs.opinions, submissions) for person, hand in hands.items() if hand]


def _build_card(person: str, hand: Sequence[UsefulRating], opinions: Opinions, submissions: Submissions) -> Question:
    """The rows are in the ballot's order, which says nothing about the count.

    Each cites the constraints that are in doubt for it, so that a yes needs no second question.
    """
    proposal = opinions.proposal
    wanted, parts = {(each.issue.name, each.candidate.id) for each in hand}, list[QuestionPart]()
    for issue in proposal.issues:
        for id, shown in issue.list_ballot_rows(person, proposal.participants).items():
            if (issue.name, id) in wanted:
                label = _label_row(issue, shown, proposal)
                rating = opinions.find_rating(person, issue.name, id)
                doubts = rating.unknown_constraints if rating else ()
                parts.append(QuestionPart(issue=issue.name, candidate=id, label=label, evidence=doubts))
    listed = join_phrases([f"“{part.label}”" for part in parts])
    text = f"How would you rate {listed}?\nYour twin is not sure, and your answer could change the result."
    if any(each.issue.goal == "take" for each in hand):
        text += " “Cannot” rules an option out: use it only for what is impossible for you."
    if any(each.issue.subject_kind == "task" or each.issue.is_time(each.candidate) for each in hand):
        text += " “No” to a time or a task means the same."
    moment = f"{submissions.version}:{len(submissions.list_votes(person))}"
    id = _derive_question_id(person, moment, *(part.model_dump_json() for part in parts))
    return Question(id=id, person=person, kind="rating", text=text, answers=(SKIP_CARD,), parts=tuple(parts))


def _label_row(issue: Issue, shown: Candidate, proposal: Proposal) -> str:
    if issue.subject_kind == "task":
        return f"your task: {shown.label}"
    if shown.given_up and not issue.judges_candidates:
        return f"{shown.given_up.label}: {shown.label}"
    if issue.judges_candidates and len(proposal.issues) > 1:
        return f"{issue.name}: {shown.label}"
    return shown.label


def _derive_question_id(*key: str) -> str:
    return derive_id("question", *key).hex[:16]


def _ask_opinions(inputs: TallyInput, issues: Sequence[Issue], people: Sequence[str]) -> Iterator[Question]:
    """Rotate through people and issues, so that few questions cover as many of both as possible."""
    for turn in range(len(issues)):
        for place, person in enumerate(people):
            issue = issues[(turn + place) % len(issues)]
            if issue.concerns(person):
                yield _build_opinion_question(person, issue, inputs.config.proposal)


def _build_opinion_question(person: str, issue: Issue, asked: Proposal) -> Question:
    return Question(
        id=_derive_question_id(person, issue.name),
        person=person,
        kind="opinion",
        text=issue.ask_opinion(asked.question if len(asked.issues) == 1 else None),
        answers=issue.list_answers(),
        issue=issue.name,
    )


def _ask_unknowns(inputs: TallyInput, winner: Option) -> Iterator[Question]:
    """Ask those whose twins cannot tell whether they are free: one "no" would rule the winner out."""
    for issue, candidate in inputs.proposal.list_parts(winner):
        for person in inputs.opinions.list_attendees(issue):
            rating = inputs.opinions.find_rating(person, issue.name, candidate.id)
            if rating is not None and rating.unknowns:
                yield _build_unknown_question(person, issue, candidate, rating)


def _build_unknown_question(person: str, issue: Issue, candidate: Candidate, rating: Rating) -> Question:
    subject = candidate.label if issue.judges_candidates or candidate.text else issue.name
    hint = (
        "" if issue.subject_kind == "time" or not rating.unknowns else f" Your twin does not know {rating.unknowns[0]}."
    )
    return Question(
        id=_derive_question_id(person, issue.name, candidate.id),
        person=person,
        kind="unknown",
        text=f"Is “{subject}” possible for you?{hint}",
        answers=(YES, NO),
        issue=issue.name,
        candidate=candidate.id,
    )
