"""Say why a count came out as it did, and what to do next. Every argument holds only what the reader may see."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import islice

from parley.debate import MEDIATOR
from parley.terms import COUNTED_CLAIMS

from negotiation.results.ruled_out import RuledOut
from negotiation.results.sides import Reason, Sides
from negotiation.results.support import compare_support, is_refusal
from negotiation.results.tasks import describe_assumptions
from negotiation.results.votes import PublicVotes
from negotiation.results.wording import format_by_issue, join_all, join_some, quote_briefly
from negotiation.rules.registry import describe_win
from negotiation.tally.explanation import (
    SEARCH_STOPPED,
    describe_pending,
    name_doubts,
)
from negotiation.outcomes.winner import TallyInput
from negotiation.understanding import describe_ignored_dates
from parley.context import ContextStatus, describe_checks
from parley.options import REFUSED_BELOW, Option, make_option
from parley.outcomes import IneligibleReason, Outcome
from parley.profile.facts import Knowledge
from parley.proposals import format_option
from parley.public.conversation import Remark
from parley.public.moves import PublicMove
from parley.public.verdicts import PublicAttendance, PublicResult
from parley.rooms.config import RoomConfig
from parley.text.quotation import quote_text

COUNTS_REMOVED = "This result counted somebody who has since been removed. The organiser can reopen it to count again."
_MAX_CAVEATS = _MAX_REASONS = 2
_INELIGIBLE: dict[IneligibleReason, str] = {"past": "Already past: {}.", "refused": "Most who answered refuse {}."}
WILL_RECOUNT = "People can vote meanwhile. The room counts again by itself when the LLM is back."
TWINS_GUESSED = "Twins had to guess, and people's own answers could change the result."
_NEXT_STEPS: dict[Outcome, str] = {
    "no_candidates": "The organiser can add options to the question.",
    "all_vetoed": "The organiser can offer other options.",
    "none_acceptable": "The organiser can offer other options.",
    "failed": "See the server log, or ask again with fewer issues or options.",
}
_PLAIN_RULES = {
    "star": "It came first when the two best rated options were compared.",
    "approval": "No other possible option has the support of more people.",
}


@dataclass(frozen=True)
class Explanation:
    """Why a count came out as it did, in sentences.

    Attributes:
        caveats: What makes the result provisional, and what the project's context says against an option.
        notes: What else a reader must know to understand the result.
        grounds: The facts, offers and votes that decided it, the most informative first.
        vote: The one of `grounds` that says how the winner came out on top.
        promises: The one that says who has promised what, or "".
        report: The one that repeats a fact which somebody reported, if it is among them.
        losers: What could not win. Some of it is `ruled_out`.
    """

    caveats: tuple[str, ...]
    notes: tuple[str, ...]
    grounds: tuple[str, ...]
    vote: str
    promises: str
    report: str
    losers: tuple[str, ...]
    ruled_out: RuledOut

    def summarise(self, views: Iterable[str]) -> tuple[str, ...]:
        """Return the few sentences that a verdict shows first, with people's `views` among them."""
        return (*self.caveats[:_MAX_CAVEATS], *self.notes, *self.grounds[:_MAX_REASONS], *views, *self.losers)


def explain_count(
    inputs: TallyInput, verdict: PublicResult, moves: Sequence[PublicMove], votes: PublicVotes, ruled_out: RuledOut
) -> Explanation:
    """Say why the winner won or why there is none, without anybody's personal reasons."""
    config, winner = inputs.config, verdict.winner
    # Only its own person is told whose unread sentences they are, and their private line says so.
    shared = [each for each in verdict.pending if not (each.kind == "unread" and each.person)]
    caveats = (
        name_doubts(verdict),
        *describe_pending(config, verdict.replace(pending=shared)),
        _cite_context(verdict, "unknown"),
        _cite_context(verdict, "violated"),
    )
    notes = [*verdict.earlier_decisions, *_describe_removals(config)]
    notes += [*describe_ignored_dates(config), *_describe_optional(verdict), *describe_assumptions(inputs)]
    vote, grounds = "", _explain_no_winner(inputs, verdict)
    if winner:
        vote = _describe_procedure(inputs, verdict) or _describe_vote(inputs, verdict, votes, ruled_out)
        grounds = _explain_winner(inputs, verdict, winner, moves, vote)
    return Explanation(
        caveats=tuple(filter(None, dict.fromkeys(caveats))),
        notes=tuple(filter(None, notes)),
        grounds=tuple(filter(None, grounds)),
        vote=vote,
        promises=_describe_commitments(inputs, verdict),
        report=_describe_claim(inputs, verdict, winner),
        losers=tuple(filter(None, _describe_losers(inputs, verdict, ruled_out))),
        ruled_out=ruled_out,
    )


def cite_views(config: RoomConfig, candidates: Sequence[Sides], remarks: Sequence[Remark]) -> Iterator[str]:
    """Yield a few disclosed reasons for the winner, or else against a rival, and then the case against the winner."""
    chosen = [each for each in candidates if each.is_chosen]
    support = _cite_reasons(config, [x for each in chosen for x in each.list_reasons(is_for=True)], _MAX_REASONS)
    rivals = [each for each in candidates if not each.is_chosen and each.list_reasons(is_for=False)]
    comments = [each for each in remarks if each.voice == "person" and each.text]
    if support:
        yield support
    elif rivals:
        yield f"Against {rivals[0].label}: {_cite_reasons(config, rivals[0].list_reasons(is_for=False), 1)}"
    elif chosen and comments:  # code cannot tell which side they take
        yield from (f"{each.label} wrote {quote_briefly(each.text)}" for each in comments[:_MAX_REASONS])
    if len(chosen) == 1:
        yield from _cite_opponents(config, chosen[0])


def _cite_opponents(config: RoomConfig, winner: Sides) -> Iterator[str]:
    """`describe_reach` has named those who refuse the winner, but not those who only dislike it."""
    if any(winner.scores[person] >= REFUSED_BELOW for person in winner.opponents):
        yield f"Against this result: {config.format_names(winner.opponents)}."
    objection = _cite_reasons(config, winner.list_reasons(is_for=False), 1)
    if objection:
        yield f"On the other side, {objection}"


def _cite_reasons(config: RoomConfig, reasons: Iterable[Reason], limit: int) -> str:
    first: dict[str, Reason] = {}
    for reason in reasons:
        first.setdefault(reason.person, reason)
    return " ".join(each.attribute(config.format_names([each.person])) for each in islice(first.values(), limit))


def _describe_removals(config: RoomConfig) -> Iterator[str]:
    """The words do not depend on whether the person had a veto, which may be secret."""
    if config.discarded:
        yield "Somebody was removed, and their answers and any vetoes were discarded."
    if config.removed:
        yield "Somebody was removed. What they had ruled out stays out, but new options are not checked for them."


def suggest_next_step(config: RoomConfig, verdict: PublicResult, *, is_open: bool) -> str:
    """Say how a room can get a result, or a firm one. Empty if it has one, or only has to wait."""
    if verdict.llm_failure == "unavailable":
        return WILL_RECOUNT if is_open else "The organiser can reopen the room to count again."
    if verdict.outcome == "incomplete" and (verdict.pending or verdict.llm_failure):
        return (
            "People can vote themselves."
            if is_open
            else "The organiser can reopen the room, so that people can vote themselves."
        )
    if not is_open and any(each.kind in ("import", "absent", "unrated") for each in verdict.pending):
        return "It becomes firm if they confirm it. Or reopen the room, so that their twin checks it."
    if not is_open and any(each.kind == "unread" for each in verdict.pending):
        return "After that check, the organiser can reopen the room to make the result firm."
    if verdict.best_attended:
        which = "it" if len(verdict.best_attended) == 1 else "one of these"
        return f"The organiser can accept {which}, or offer other times. Nobody who cannot come will be booked."
    if verdict.best_guess and not is_open:
        return TWINS_GUESSED
    if verdict.remedy:
        return verdict.remedy.text
    if verdict.outcome in ("no_opinion", "no_quorum") and not is_open:
        is_final = config.wait_for_people
        return "The organiser can reopen the poll." if is_final else "A vote or an answer will reopen the room."
    if verdict.outcome == "no_candidates" and is_open and config.proposal.open_issues:
        return "Anybody in the room can suggest an option."
    if verdict.outcome == "no_candidates" and config.proposal.open_issues:
        return "Suggest an option on your ballot, send your twin's draft, or let your twin speak for you."
    if verdict.outcome == "incomplete" and config.proposal.is_left_to_solver:
        return "The organiser can allow more time, or plan fewer tasks at once."
    if verdict.outcome == "all_vetoed" and config.proposal.tasks:
        return "The organiser can drop a task, or add somebody."
    return _NEXT_STEPS.get(verdict.outcome, "")


def _explain_winner(
    inputs: TallyInput, verdict: PublicResult, winner: Option, moves: Sequence[PublicMove], vote: str
) -> Iterator[str]:
    """Yield sentences, the most informative first. One that does not apply is empty."""
    if verdict.before_debate is not None:
        yield _describe_claim(inputs, verdict, winner)
    yield _describe_commitments(inputs, verdict)
    if verdict.before_debate is not None:
        yield _describe_origin(inputs, winner, moves)
    yield vote
    yield _cite_context(verdict, "not_applied")


def _explain_no_winner(inputs: TallyInput, verdict: PublicResult) -> Iterator[str]:
    if verdict.best_attended:
        yield f"Best attended: {'; '.join(_format_attendance(inputs, each) for each in verdict.best_attended)}."
    elif verdict.outcome == "incomplete":
        yield "" if inputs.exact or inputs.options else SEARCH_STOPPED
    elif inputs.tasks.shortfall:
        yield inputs.tasks.shortfall.bottleneck
    elif verdict.outcome == "all_vetoed" and inputs.proposal.tasks and inputs.proposal.counting_note:
        yield "The tasks do not fit into what people can take on."
    elif verdict.outcome == "no_quorum" and inputs.absences:
        yield f"No answer came from {inputs.config.format_names(each.person for each in inputs.absences)}."
    else:
        yield _describe_claim(inputs, verdict, None) or _cite_context(verdict, "not_applied")


def _format_attendance(inputs: TallyInput, attendance: PublicAttendance) -> str:
    if not attendance.cannot_come:
        return f"{attendance.label} (not everybody can come)"
    others = ", among others" if attendance.misses_others else ""
    return f"{attendance.label} (without {inputs.config.format_names(attendance.cannot_come)}{others})"


def _describe_optional(verdict: PublicResult) -> list[str]:
    labels = [each.label for each in verdict.members if each.status == "optional"]
    return [f"Optional, for those who want it: {join_all(labels)}."] if labels else []


def _describe_losers(inputs: TallyInput, verdict: PublicResult, ruled_out: RuledOut) -> Iterator[str]:
    """Name each part that could not win once, under the first reason that applies."""
    over_budget = [each.label for each in inputs.config.proposal.list_over_budget()]
    if over_budget:
        yield f"Over budget: {join_some(over_budget)}."
    named = {(each.issue, each.id) for each in verdict.members if each.status != "out"}
    for reason, sentence in _INELIGIBLE.items():
        found = [each for each in verdict.ineligible if each.reason == reason]
        parts = {(each.issue, each.id) for each in found} - named
        named |= parts
        wholes = [each.label for each in found if not each.issue]
        listed = format_by_issue(parts, inputs.proposal) or (wholes and join_some(wholes))
        if reason == "past" and found:  # a yes/no question or a task is named by its subject
            listed = join_some(list(dict.fromkeys(each.label for each in found)))
        yield sentence.format(listed) if listed else ""
    if not (verdict.best_attended or verdict.accepted or inputs.proposal.plan):  # their reasons have said it
        yield replace(ruled_out, parts=set(ruled_out.parts) - named).describe()


def _cite_context(verdict: PublicResult, status: ContextStatus) -> str:
    return next(iter(describe_checks(each for each in verdict.context if each.status == status)), "")


def _describe_claim(inputs: TallyInput, verdict: PublicResult, winner: Option | None) -> str:
    """Attribute one claim that counted, preferably about what led before the debate, or else about the winner."""
    claims = [(each, each.fact) for each in verdict.claims if each.status in COUNTED_CLAIMS and each.fact]
    if not claims:
        quoted = (each for each in verdict.claims if each.status in COUNTED_CLAIMS and each.excerpt)
        return next((f"{_name(inputs, each.person)} reported: {quote_text(each.excerpt)}" for each in quoted), "")
    before, won = (verdict.before_debate or "").casefold(), winner.parts if winner else ()
    claim, fact = max(
        claims,
        key=lambda pair: (
            pair[1].subject.casefold() in before,
            (pair[0].issue, pair[0].candidate) in won,
            bool(pair[0].candidate) and not inputs.proposal.find_candidate(pair[0].issue, pair[0].candidate),
        ),
    )
    report = quote_text(Knowledge(**dict(fact)).describe_details(inputs.proposal.timezone).rstrip("."))
    return f"{_name(inputs, claim.person)} reported on {fact.subject}: {report}."


def _describe_origin(inputs: TallyInput, winner: Option, moves: Sequence[PublicMove]) -> str:
    """Say who first put the winner, or a part of it, forward in the debate."""
    for move in moves:
        if move.choices and (proposed := make_option(move.choices)).parts <= winner.parts:
            what = "this option" if proposed.id == winner.id else format_option(proposed, inputs.proposal.issues)
            who = "The mediator" if move.speaker == MEDIATOR else f"{_name(inputs, move.speaker)}'s twin"
            return f"{who} proposed {what} {'as a trade' if move.kind == 'offer' else 'in the debate'}."
    return ""


def _describe_commitments(inputs: TallyInput, verdict: PublicResult) -> str:
    given = (each for each in verdict.commitments if each.status != "pending")
    promises = dict.fromkeys(f"{_name(inputs, each.person)} will {each.text.rstrip('.')}" for each in given)
    return f"{join_some([*promises])}, which makes this possible." if promises else ""


def _name(inputs: TallyInput, person: str) -> str:
    return inputs.get_name(person) if person else "Somebody"


def _describe_procedure(inputs: TallyInput, verdict: PublicResult) -> str:
    """Explain a winner that no plain vote chose, or return ""."""
    if verdict.accepted:
        return "No time suits everybody, so the organiser accepted the best attended."
    if verdict.outcome == "tied":
        return "The votes do not separate the best options."
    return inputs.proposal.counting_note


def _describe_vote(inputs: TallyInput, verdict: PublicResult, votes: PublicVotes, ruled_out: RuledOut) -> str:
    config, winner = inputs.config, verdict.winner
    assert winner is not None
    if inputs.proposal.plan and is_refusal(inputs, winner):
        return "The plan is not possible for everybody as it stands." if ruled_out.parts else "The plan needs changes."
    if inputs.proposal.plan:
        return "No item is ruled out, or opposed by most who answered."
    rivals = [option for option in inputs.options if option.id != winner.id and option.is_choice]
    possible = [option for option in rivals if not ruled_out.covers(option)]
    if not possible and ruled_out.list_labels():
        return "It is the only option that nobody ruled out."
    is_past = any(each.reason == "past" for each in verdict.ineligible)
    if len(rivals) == 1 and not is_past and any(is_refusal(inputs, option) for option in inputs.options):
        return "There is no majority for it." if is_refusal(inputs, winner) else "On balance, people are for it."
    if not rivals and set(winner.parts) <= set(inputs.proposal.added):
        return "It took the place of the options that were first listed."
    barred = {(each.issue, each.id) for each in verdict.ineligible}
    if all(barred & {("", option.id), *option.parts} for option in possible):
        return "It is the only option left."
    by_rule = _PLAIN_RULES.get(config.rule) or describe_win(config.rule)
    by_count = "" if verdict.provisional else compare_support(inputs, votes, winner, possible)
    return by_count or by_rule
