"""The points that only code words: the decision, who voted how, and what the count leaves open."""

from collections.abc import Iterator, Sequence

from negotiation.record.proceedings import Dissent, Proceedings
from negotiation.results.sides import Sides
from negotiation.results.summary import TWINS_GUESSED
from negotiation.results.wording import capitalise, join_all, join_some
from negotiation.tally.explanation import describe_pending
from parley.context import describe_checks
from parley.public.record import RecordPoint
from parley.questions.yes_no import Motion
from parley.rooms.config import MAX_NAMES
from parley.schedule import Period

_MORE_DISSENT = "so there may be more dissent than is shown"
_AWAITS_CONFIRMATION = "The result is provisional until those who were asked confirm that it is possible for them."


def state_decision(proceedings: Proceedings) -> Iterator[RecordPoint]:
    """Yield the result and its full wording."""
    verdict, plan, chosen = proceedings.verdict, proceedings.config.proposal.plan, proceedings.chosen
    yield RecordPoint(text=verdict.summary.decision)
    for sides in chosen:
        drafts = [id for id, each in proceedings.remarks.items() if each.proposals and sides.key[1] in each.candidates]
        yield RecordPoint(
            subject=sides.label if len(chosen) > 1 else "",
            text=sides.candidate.text,
            remarks=drafts[:1],
            is_wording=True,
        )
    if plan:
        yield RecordPoint(subject="The plan", text="; ".join(each.label for each in plan.items))
    dated = {x.task: f"{x.task} ({Period(start=x.start, end=x.end).describe()})" for x in verdict.summary.timeline}
    for share in verdict.summary.tasks:
        yield RecordPoint(subject=share.name, text=", ".join(dated.get(task, task) for task in share.tasks))
    yield RecordPoint(text=" ".join(proceedings.explanation.notes))
    yield RecordPoint(text=proceedings.explanation.promises)


def describe_vote(proceedings: Proceedings, unsent_drafts: int) -> RecordPoint:
    """Say how the vote went, who cast it, and who has not been heard."""
    sentences = [*_describe_voters(proceedings), *_describe_count(proceedings)]
    if proceedings.verdict.best_guess:
        sentences.append("People's own answers could change the result.")
    sentences += _describe_unheard(proceedings, unsent_drafts)
    return RecordPoint(text=" ".join(filter(None, sentences)))


def _describe_count(proceedings: Proceedings) -> list[str]:
    verdict, chosen, how = proceedings.verdict, proceedings.chosen, proceedings.explanation.vote
    is_ordinary = not (verdict.accepted or verdict.outcome == "tied")
    if is_ordinary and len(chosen) == 1 and chosen[0].candidate.text:  # `how` ignores what a proposal replaced
        by_hand = set(proceedings.view.visibility.public_voters)
        is_rated_in_person = by_hand.issuperset(chosen[0].scores)  # or else some may not have read it
        return [count_sides(proceedings, chosen[0], with_names=is_rated_in_person) or "This text won the last ballot."]
    if not any(each.scores for each in chosen):
        return [verdict.summary.works_for, how]
    if len(chosen) > 1:  # the reasons have a count for each part
        return [how]
    (winner,) = chosen
    has_majority = 2 * len(winner.supporters) > len(proceedings.config.proposal.participants)
    is_ahead = all(len(winner.supporters) > len(each.supporters) for each in proceedings.rejected)
    count = count_sides(proceedings, winner)
    if has_majority and is_ordinary and is_ahead:
        return [count]
    return [count, how]


def count_sides(proceedings: Proceedings, sides: Sides, *, with_names: bool = True) -> str:
    """Return the public votes on a candidate, or "": "2 for (Ana and Ben), 1 against (Cleo)."."""
    in_favour, against = "for", "against"
    if sides.is_chosen and sides.issue.declines(sides.candidate):
        in_favour, against = "for “no”", "for “yes”"
    neutral = sorted(sides.scores.keys() - {*sides.supporters, *sides.opponents})
    groups = {in_favour: sides.supporters, against: sides.opponents}
    if len(proceedings.chosen) == 1 and sides.is_chosen:
        groups["with no clear vote"] = neutral
    counts = []
    for side, people in groups.items():
        if people and (len(people) > MAX_NAMES or not with_names):
            counts.append(f"{len(people)} {side}")
        elif people:
            counts.append(f"{len(people)} {side} ({proceedings.config.format_names(people)})")
    return f"{', '.join(counts)}." if counts else ""


def _describe_voters(proceedings: Proceedings) -> Iterator[str]:
    visibility, config = proceedings.view.visibility, proceedings.config
    if not visibility.record.counted:
        return
    if not visibility.shows_votes:
        if config.is_secret:
            yield f"The poll was secret, {_MORE_DISSENT}."
        else:
            yield "Only participants see the votes and the debate."
        yield "Twins voted for whoever did not vote in person."
        return
    by_hand = set(visibility.public_voters)
    by_twin = set(config.proposal.participants).intersection(visibility.record.counted) - by_hand
    is_partial = any(all(vote.card for vote in visibility.submissions.list_votes(person)) for person in by_hand)
    if is_partial:
        yield f"{config.format_names(by_hand)} rated options in person; twins cast all other votes."
    elif by_hand and by_twin:
        yield f"{config.format_names(by_hand)} voted in person; twins voted for the others."
    elif by_hand:
        yield "The votes were cast in person."
    else:
        yield "Nobody voted in person: each twin estimated its person's vote."
    unshown = set(by_twin)
    if proceedings.chosen:  # a vote by hand can leave the winner to the twin
        unshown |= by_hand.difference(*(each.scores for each in proceedings.chosen))
    secret = len(unshown & visibility.hidden)
    if secret:
        which = "The ballots are" if secret == len(by_hand | by_twin) else f"{secret} of the ballots stayed"
        yield f"{which} secret, {_MORE_DISSENT}."


def describe_obstacle(proceedings: Proceedings, sides: Sides) -> str:
    """Say why a candidate could not win, or return ""."""
    barred = {each.reason for each in proceedings.verdict.ineligible if (each.issue, each.id) == sides.key}
    ruled_out = proceedings.explanation.ruled_out
    if "past" in barred:
        return "Already past."
    if sides.candidate in proceedings.config.proposal.list_over_budget():
        return "Over budget."
    if ruled_out.proposal.find_candidate(*sides.key) is None:
        return "Ruled out before the last ballot."
    if sides.key in ruled_out.parts:
        return "Not possible for somebody."
    return "Most who answered refuse it." if "refused" in barred and not sides.scores else ""


def describe_rejection(proceedings: Proceedings, sides: Sides) -> str:
    """Say what the count shows of a candidate that lost. It may be ""."""
    obstacle = describe_obstacle(proceedings, sides)
    if sides.issue.picks_several or not proceedings.chosen:
        return f"{obstacle} {count_sides(proceedings, sides)}".strip()
    preferring = set(proceedings.list_preferring(sides))
    groups = {
        "first choice of": preferring,
        "acceptable to": set(sides.supporters) - preferring,
        "opposed by": set(sides.opponents),
    }
    votes = [f"{words} {proceedings.config.format_names(people)}" for words, people in groups.items() if people]
    return f"{obstacle} {capitalise('; '.join(votes))}.".strip() if votes else obstacle


def describe_dissent(proceedings: Proceedings, dissent: Dissent) -> str:
    """Say how a person's public vote differs from the result."""
    sentences = []
    if dissent.against:
        sentences.append(f"Against {_name_parts(proceedings, dissent.against)}.")
    if dissent.preferred:
        verb = "Also wanted" if all(each.issue.picks_several for each in dissent.preferred) else "Preferred"
        sentences.append(f"{verb} {join_some([name_option(proceedings, each) for each in dissent.preferred])}.")
    return " ".join(sentences)


def _name_parts(proceedings: Proceedings, parts: Sequence[Sides]) -> str:
    if len(proceedings.adopted) == 1:
        return "this result"
    return join_all([name_option(proceedings, each) for each in parts])


def name_option(proceedings: Proceedings, sides: Sides) -> str:
    """Return a candidate's label. Among several issues, "yes" and "no" say what they answer."""
    if sides.candidate.text:
        return f"“{sides.candidate.label}”"
    if not isinstance(sides.issue, Motion):
        return sides.label
    if len(proceedings.config.proposal.issues) > 1:
        return f"{sides.label} to {sides.issue.name}"
    return f"the answer {sides.label}"


def qualify_dissent(proceedings: Proceedings, *, is_listed: bool) -> Iterator[RecordPoint]:
    """Yield what the dissent on single candidates does not show. `is_listed`: there is some."""
    winner, view = proceedings.verdict.winner, proceedings.view
    if winner is None:
        return
    refusing = {person for person, answer in view.votes.collect_answers(winner).items() if answer == "no"}
    refusing -= proceedings.dissent.keys()
    if refusing and len(proceedings.chosen) > 1:
        is_listed = True
        yield RecordPoint(subject=proceedings.config.format_names(refusing), text="Against this result as a whole.")
    if is_listed:
        return
    hidden = view.visibility.hidden.difference(proceedings.config.removed)
    if any(hidden - sides.scores.keys() for sides in proceedings.chosen):
        yield RecordPoint(text="Votes that are not shown here may be against this result.")
    else:
        is_unanimous = all(len(each.supporters) == len(each.scores) for each in proceedings.chosen)
        against = "against" if is_unanimous else "clearly against"
        yield RecordPoint(text=f"No vote was {against} this result.")


def list_unsettled(proceedings: Proceedings) -> Iterator[RecordPoint]:
    """Yield what makes the result less than firm. A record is passed around, so it does not say who has a limit."""
    verdict, config = proceedings.verdict, proceedings.config
    if any(each.kind == "constraint" for each in verdict.pending):
        yield RecordPoint(subject="Confirmation", text=_AWAITS_CONFIRMATION)
    stated = ("constraint", "claim") if any(_list_doubts(proceedings)) else ("constraint",)
    verdict = verdict.replace(pending=[each for each in verdict.pending if each.kind not in stated])
    doubts = describe_checks(each for each in verdict.context if each.status == "unknown")
    next_step = verdict.summary.next_step.removeprefix(TWINS_GUESSED)  # `describe_vote` has that
    assumption = "" if verdict.winner and verdict.winner.text else verdict.summary.assumption
    for text in (*describe_pending(config, verdict), *doubts, assumption, next_step):
        yield RecordPoint(text=text)
    unfilled = [each.name for each in config.proposal.issues if all(x.key[0] != each.name for x in proceedings.chosen)]
    if unfilled and verdict.winner:
        yield RecordPoint(text=f"Nothing was chosen for {join_all(unfilled)}.")
    if verdict.turnout and verdict.turnout.expected and not verdict.turnout.is_complete:
        yield RecordPoint(text=f"{verdict.turnout.describe()}.")


def _describe_unheard(proceedings: Proceedings, unsent_drafts: int) -> Iterator[str]:
    config = proceedings.config
    heard = {each.author for each in proceedings.remarks.values() if each.author and (each.text or each.quotes)}
    for sides in proceedings.sides:
        heard.update(each.person for each in sides.reasons)
    silent = set(config.proposal.participants) - heard
    if heard and silent:
        yield f"The room has no reasons from {config.format_names(silent)}."
    if unsent_drafts:
        people = "1 person has" if unsent_drafts == 1 else f"{unsent_drafts} people have"
        yield f"{people} not sent the position that their twin drafted."


def list_unsettled_terms(proceedings: Proceedings) -> Iterator[RecordPoint]:
    """Yield the facts in doubt, and the offers that their people have yet to approve."""
    yield from _list_doubts(proceedings)
    verdict = proceedings.verdict
    pending = {(each.candidate, each.text) for each in verdict.commitments if each.status == "pending"}
    chosen = {each.key for each in proceedings.chosen}
    written = {each.issue.name for each in proceedings.chosen if each.candidate.text}
    for move in proceedings.view.list_moves():
        remark, promise = proceedings.remarks.get(move.id), move.commitment
        if remark and promise and (promise.candidate, promise.text) in pending:
            text = f"{remark.headline} ({remark.label})"
            if promise.issue in written and (promise.issue, promise.candidate) not in chosen:
                text += " The chosen proposal counts on this offer too."
            yield RecordPoint(subject="Not yet approved", text=text, remarks=(move.id,))


def _list_doubts(proceedings: Proceedings) -> Iterator[RecordPoint]:
    """A fact that nobody denies is worth a point only if the result awaits a confirmation."""
    is_awaited = any(each.kind == "claim" for each in proceedings.verdict.pending)
    statuses = ("disputed", "unconfirmed") if is_awaited else ("disputed",)
    for move in proceedings.view.list_moves():
        remark = proceedings.remarks.get(move.id)
        if remark and move.claim and move.claim.status in statuses:
            subject = f"{move.claim.status.capitalize()} fact"
            yield RecordPoint(subject=subject, text=f"{remark.headline} ({remark.label})", remarks=(move.id,))
