"""Explain a verdict in plain sentences."""

from collections import defaultdict
from collections.abc import Iterator, Mapping

from negotiation.options.opinions import Opinions
from negotiation.options.tasks.planning import sum_hours
from negotiation.rules.registry import describe_win
from negotiation.tally.inputs import TallyInput
from parley.ballots import OWN_VOTE_REASON, CountedBallot
from parley.context import describe_checks
from parley.errors import LlmFailure
from parley.options import NO_OPINION, Option
from parley.outcomes import Outcome, PendingReason
from parley.proposals import format_option
from parley.public.verdicts import PublicResult, PublicVetoRecord
from parley.results import RoundResult, VetoRecord
from parley.rooms.config import MAX_NAMES, RoomConfig
from parley.text.quotation import quote_text

_DISSENT_BELOW = 2.25  # an open question alone lowers a neutral 2.5 to 2.3, which is no dissent
_MAX_LABELS = 6
_MAX_REASONS = 4
HEADLINES: dict[Outcome, str] = {
    "decided": "Decided",
    "decided_by_few": "Decided by fewer than half",
    "tied": "Chosen at random after a tie",
    "no_opinion": "Nothing was decided: nobody has given an opinion on this yet",
    "no_candidates": "Nothing was decided: there was nothing to decide between",
    "all_vetoed": "Nothing was decided: there is no option that everybody can accept",
    "none_acceptable": "Nothing was decided: none of these options will do",
    "no_quorum": "Nothing was decided: too few people voted",
    "incomplete": "Nothing was decided: the count is incomplete",
    "failed": "Nothing was decided: the room stopped after repeated errors",
    "cancelled": "The room was cancelled",
}
_CONTEXT_PENDING = "The project's context may rule it out; whoever asked can confirm it."
LLM_FAILURES: dict[LlmFailure, str] = {
    "unavailable": "The LLM was unavailable for this count.",
    "failed": "The LLM refused a part of this count, or its answer was unusable.",
}
SEARCH_STOPPED = "The search reached its limit before it found a plan. There may still be one."
PENDING_SENTENCES: dict[PendingReason, str] = {
    "constraint": "It may not be possible for {}.",
    "import": "Some files or messages of {} had not been read at the time of the count.",
    "unrated": "For {}, only limits such as allergies, prices and appointments were checked.",
    "unchecked": "Not all of the plan could be checked for {}.",
    "absent": "No twin has checked it for {}.",
    "unread": "Somebody has yet to check their profile for missing limits.",
    "claim": "A fact from the debate has yet to be checked.",
    "commitment": "It depends on an offer of help that has not been approved yet.",
}


def format_result(config: RoomConfig, verdict: RoundResult | PublicResult, *, with_tasks: bool = True) -> str:
    """Return the label of the winner, or "".

    Without `with_tasks`, several tasks are only counted, for a reader who gets them as a table.
    """
    if verdict.winner is None:
        return ""
    tasks = {task.name for task in config.proposal.tasks}
    if with_tasks or len(tasks) < 2:
        return format_option(verdict.winner, config.proposal.issues)
    others = (each.label for each in verdict.winner.choices if each.issue not in tasks)
    return " · ".join([*others, f"a split of {len(tasks)} tasks"])


def state_outcome(config: RoomConfig, verdict: RoundResult | PublicResult, *, with_tasks: bool = True) -> str:
    """Return one sentence with a closed room's result and how firm it is. Every member of the project may read it.

    Args:
        with_tasks: As in `format_result`.
    """
    if verdict.outcome == "all_vetoed" and config.proposal.tasks and not config.proposal.shared_issues:
        return "Nothing was decided: the work could not be shared out."
    result = format_result(config, verdict, with_tasks=with_tasks)
    headline = "Provisional" if verdict.provisional else _name_outcome(verdict)
    return f"{headline}: {result}." if result else f"{headline}."


def _name_outcome(verdict: RoundResult | PublicResult) -> str:
    is_best_guess = verdict.best_guess if isinstance(verdict, PublicResult) else verdict.is_best_guess
    return "Best guess" if is_best_guess else HEADLINES[verdict.outcome]


def explain_published(inputs: TallyInput, verdict: PublicResult, headline: str, ruled_out: str) -> str:
    """Explain a verdict from the visible ballots in `inputs`.

    Args:
        headline: What to say first.
        ruled_out: A sentence on the vetoes of hidden ballots, or "".
    """
    sentences = [headline, *describe_pending(inputs.config, verdict), *verdict.earlier_decisions]
    sentences += describe_checks(verdict.context)
    if winner := verdict.winner:
        sentences += [
            *_describe_hours(inputs, winner),
            *_describe_support(inputs, winner.id),
            *_describe_dissent(inputs, winner.id),
        ]
    sentences += _describe_vetoes(inputs, verdict)
    if ruled_out:
        sentences.append(ruled_out)
    sentences += [*_describe_over_budget(inputs), *_describe_unfilled(inputs), *_describe_absences(inputs)]
    if verdict.secret_ballots:
        sentences.append(f"{_pluralise(verdict.certificate.present, 'ballot')} counted.")
    return " ".join(sentences)


def describe_pending(config: RoomConfig, verdict: RoundResult | PublicResult) -> list[str]:
    """Return a sentence for each reason that makes the verdict provisional."""
    sentences = [LLM_FAILURES[verdict.llm_failure]] if verdict.llm_failure else []
    for reason, sentence in PENDING_SENTENCES.items():
        people = [each.person for each in verdict.pending if each.kind == reason]
        if people and reason == "claim":
            sentences.append(name_doubts(verdict) or sentence)
        elif people:
            sentences.append(sentence.format(_name_people(config, people)))
    sentences += (_CONTEXT_PENDING for each in verdict.pending if each.kind == "context")
    return sentences + [_describe_unused(config) for each in verdict.pending if each.kind == "unused"]


def _name_people(config: RoomConfig, people: list[str | None]) -> str:
    """None stands for a person whose name the reader may not learn."""
    named = [each for each in people if each]
    if not named:
        return "somebody"
    return config.format_names(named) + ("" if all(people) else " and somebody else")


def name_doubts(verdict: RoundResult | PublicResult) -> str:
    """Quote the facts in doubt, or return "". Only a published result has them as its reader may see them."""
    if not (isinstance(verdict, PublicResult) and verdict.disputed_facts):
        return ""
    facts = "; ".join(map(quote_text, verdict.disputed_facts))
    if any(each.kind == "claim" for each in verdict.pending):
        return f"It is provisional until this is checked: {facts}."
    return f"Still in doubt: {facts}."


def _describe_unused(config: RoomConfig) -> str:
    """Name the parts of the question that the room did not apply."""
    unused = ", ".join(f"“{part}”" for part in config.unused)
    return f"Not taken into account: {unused}."


def explain_verdict(inputs: TallyInput, verdict: RoundResult, reason: str) -> str:
    """Explain a result from all ballots: the outcome first, then reasons and caveats.

    Args:
        inputs: What was counted.
        verdict: The result.
        reason: Why the outcome of the tally does not stand. If given, it replaces the account of the tally.
    """
    config, sentences = inputs.config, list[str]()
    if verdict.provisional and verdict.winner:
        sentences += [f"Provisional: {inputs.labels[verdict.winner.id]}.", *describe_pending(config, verdict)]
    sentences += [reason] if reason and verdict.outcome != "incomplete" else _explain_tally(inputs, verdict)
    if verdict.remedy:
        sentences.append(verdict.remedy.text)
    contested = [f"{each.label} ({each.status})" for each in verdict.members if each.contested]
    if contested:
        sentences.append(f"Contested: {', '.join(contested)}.")
    sentences += describe_checks(verdict.context)
    asked = [each.person for each in verdict.questions if each.kind in ("rating", "opinion", "unknown")]
    if asked:
        sentences.append(f"The room has asked {config.format_names(asked)}, and will recount when they answer.")
    return " ".join(sentences)


def _explain_tally(inputs: TallyInput, verdict: RoundResult) -> Iterator[str]:
    if verdict.winner:
        yield from _explain_decision(inputs, verdict, verdict.winner)
    elif verdict.outcome == "incomplete":
        yield f"{HEADLINES['incomplete']}."
        yield from describe_pending(inputs.config, verdict) or [SEARCH_STOPPED]
    elif verdict.outcome == "no_candidates":
        yield from _explain_no_candidates(inputs, verdict)
    elif verdict.outcome == "none_acceptable":
        yield f"{HEADLINES['none_acceptable']}."
    elif verdict.outcome == "all_vetoed":
        yield from _explain_all_vetoed(inputs, verdict)
    else:
        yield from _explain_no_quorum(inputs, verdict)
    yield from _describe_over_budget(inputs)
    yield from _describe_unfilled(inputs)
    yield from _describe_blank_ballots(inputs)
    yield from _describe_absences(inputs)


def _explain_decision(inputs: TallyInput, verdict: RoundResult, winner: Option) -> list[str]:
    """State the winner, the reasons for and against it, and then notes on the tally."""
    certificate, labels, sentences = verdict.certificate, inputs.labels, list[str]()
    if verdict.outcome == "tied" or not verdict.provisional:
        sentences.append(f"{_name_outcome(verdict)}: {labels[winner.id]}.")
    sentences += _describe_hours(inputs, winner)
    if certificate.tied:
        tied = "; ".join(sorted(labels[option] for option in certificate.tied))
        tied = tied if len(certificate.tied) <= _MAX_LABELS else f"{len(certificate.tied)} equal options"
        sentences.append(f"A random tie-break chose among: {tied}.")
    else:
        sentences.append(_describe_method(inputs, verdict))
    sentences += [
        *_describe_support(inputs, winner.id),
        *_describe_dissent(inputs, winner.id),
        *_describe_unknowns(inputs, winner.id),
    ]
    sentences += [*_describe_vetoes(inputs, verdict), *_describe_audit(inputs, verdict), *_describe_predictions(inputs)]
    if not inputs.exact:
        sentences.append("There were too many combinations to search all: a better one may exist.")
    return sentences


def _describe_method(inputs: TallyInput, verdict: RoundResult) -> str:
    if inputs.proposal.plan:
        return "The plan was counted item by item."
    if inputs.proposal.counting_note and not inputs.proposal.tasks:
        return inputs.proposal.counting_note
    vetoed = {each.option for each in verdict.certificate.vetoes}
    if sum(option.id not in vetoed for option in inputs.options) == 1:
        return "It was the only option without a veto." if vetoed else "It was the only option."
    return describe_win(inputs.config.rule)


def _describe_hours(inputs: TallyInput, winner: Option) -> list[str]:
    """List each person's load and the planner's limit. Limits from their own profile stay private."""
    if not any(task.hours for task in inputs.proposal.tasks):
        return []
    given = {person: f" of {hours:g}" for person, hours in inputs.proposal.hours.items()}
    taken = sum_hours(inputs.proposal, winner.choices)
    hours = ", ".join(f"{inputs.get_name(each)} {taken[each]:g}{given.get(each, '')}" for each in taken)
    unmeasured = ", ".join(task.name for task in inputs.proposal.tasks if not task.hours)
    return [f"Hours: {hours}.", *([f"No hours were given for: {unmeasured}."] if unmeasured else [])]


def _describe_audit(inputs: TallyInput, verdict: RoundResult) -> list[str]:
    struck, upheld = verdict.certificate.struck, verdict.certificate.vetoes
    findings = {
        "Vetoes without evidence did not count": struck,
        "Vetoes rest on what was learned after the room opened": [each for each in upheld if each.veto.late],
    }
    return [
        f"{text}: {inputs.config.format_names(each.person for each in some)}."
        for text, some in findings.items()
        if some
    ]


def _describe_support(inputs: TallyInput, winner: str) -> list[str]:
    """Give one reason from each of the strongest supporters."""
    supporters = [
        (ballot.person, rating)
        for ballot in inputs.ballots
        if (rating := ballot.find_rating(winner)) is not None and rating.score > NO_OPINION and rating.reasons
    ]
    supporters = [(person, rating) for person, rating in supporters if rating.reasons[0] != OWN_VOTE_REASON]
    supporters.sort(key=lambda pair: (-pair[1].score, pair[0]))
    parts = [f"{inputs.get_name(person)} {rating.reasons[0]}" for person, rating in supporters[:_MAX_REASONS]]
    return [f"In favour: {'; '.join(parts)}."] if parts else []


def _describe_unknowns(inputs: TallyInput, winner: str) -> list[str]:
    people = defaultdict[str, list[str]](list)
    for ballot in sorted(inputs.ballots, key=lambda each: each.person):
        if (rating := ballot.find_rating(winner)) is not None and rating.unknowns:
            people[rating.unknowns[0]].append(ballot.person)
    parts = [f"{inputs.config.format_names(asked)} ({unknown})" for unknown, asked in people.items()]
    return [f"Still to be asked: {', '.join(parts)}."] if parts else []


def _explain_no_candidates(inputs: TallyInput, verdict: RoundResult) -> list[str]:
    if not any(issue.candidates for issue in inputs.proposal.issues):
        return ["Nothing was decided: nobody proposed anything to decide between."]
    return [
        "Nothing was decided: every combination has a time conflict or is over budget.",
        *_describe_vetoes(inputs, verdict),
    ]


def _explain_all_vetoed(inputs: TallyInput, verdict: RoundResult) -> list[str]:
    if inputs.tasks.shortfall:
        return ["Nothing was decided.", inputs.tasks.shortfall.bottleneck, *_describe_vetoes(inputs, verdict)]
    return [
        f"{HEADLINES['all_vetoed']}.",
        *_describe_vetoes(inputs, verdict),
        "Ask again with other options, or once a constraint has changed.",
    ]


def _explain_no_quorum(inputs: TallyInput, verdict: RoundResult) -> list[str]:
    certificate = verdict.certificate
    return [
        f"Nothing was decided: {certificate.present} of {len(inputs.config.proposal.participants)} voted, "
        f"{certificate.quorum} are needed."
    ]


def _describe_vetoes(inputs: TallyInput, verdict: RoundResult | PublicResult) -> list[str]:
    """Who rules out what, and why: a sentence a person and reason, about candidates rather than whole options."""
    grouped: defaultdict[str, defaultdict[str, dict[str, str]]] = defaultdict(lambda: defaultdict(dict))
    opinions = inputs.opinions
    for record in verdict.certificate.vetoes:
        for key, label, reason in _list_vetoed_parts(inputs, opinions, record):
            grouped[record.person][reason.rstrip(".")][key] = label
    return [
        sentence for person in sorted(grouped) for sentence in _format_vetoes(inputs.get_name(person), grouped[person])
    ]


def _list_vetoed_parts(
    inputs: TallyInput, opinions: Opinions, record: VetoRecord | PublicVetoRecord
) -> list[tuple[str, str, str]]:
    """(id, label, reason) of the candidates that make the person veto the option; of the option if none does alone."""
    option = next((each for each in inputs.options if each.id == record.option), None)
    named = [
        (issue.name, each) for issue in inputs.proposal.issues for each in issue.candidates if each.id == record.option
    ]
    parts = [(choice.issue, each) for choice in option.choices for each in choice.candidates] if option else named
    tasks = {task.name for task in inputs.proposal.tasks}
    vetoed = [
        (f"{issue}/{each.id}", f"taking on “{issue}”" if issue in tasks else each.label, reason)
        for issue, each in parts
        if (reason := opinions.find_veto_reason(record.person, issue, each.id)) is not None
    ]
    return vetoed or [(record.label, record.label, record.veto.reason)]


def _format_vetoes(name: str, by_reason: Mapping[str, Mapping[str, str]]) -> list[str]:
    """One sentence a person: what they rule out, by reason."""
    ranked = sorted(by_reason.items(), key=lambda row: (-len(row[1]), row[0]))
    parts = [f"{_join_labels(items)}: {reason}" for reason, items in ranked[:_MAX_REASONS]]
    more = {key for _, items in ranked[_MAX_REASONS:] for key in items}
    others = f"; {len(more)} more for other reasons" if more else ""
    return [f"{name} rules out {'; '.join(parts)}{others}."]


def _describe_dissent(inputs: TallyInput, winner: str) -> list[str]:
    against = [
        f"{inputs.get_name(ballot.person)} ({round(rating.score, 1):g} of 5)"
        for ballot in sorted(inputs.ballots, key=lambda each: each.person)
        if (rating := ballot.find_rating(winner)) is not None and rating.score < _DISSENT_BELOW
    ]
    return [f"Dissent: {_join_people(against)}."] if against else []


def _describe_predictions(inputs: TallyInput) -> list[str]:
    predicted = [inputs.get_name(ballot.person) for ballot in inputs.ballots if ballot.predicted]
    return [f"Votes that are partly predicted: {_join_people(sorted(predicted))}."] if predicted else []


def _describe_over_budget(inputs: TallyInput) -> list[str]:
    labels = [each.label for each in inputs.config.proposal.list_over_budget()]
    return [f"Over budget: {', '.join(labels)}."] if labels else []


def _describe_unfilled(inputs: TallyInput) -> list[str]:
    names = [issue.name for issue in inputs.unfilled_issues]
    return [f"Left open, because nobody proposed anything: {', '.join(names)}."] if names and inputs.options else []


def _describe_blank_ballots(inputs: TallyInput) -> list[str]:
    blank = [ballot.person for ballot in inputs.ballots if _is_blank(ballot)]
    names = sorted(inputs.get_name(person) for person in blank if person not in inputs.config.removed)
    return [f"{_join_people(names)} had no opinion."] if names else []


def _is_blank(ballot: CountedBallot) -> bool:
    """Return whether every rating is neutral, without evidence, a veto or an unknown constraint."""
    return all(
        rating.score == NO_OPINION and not rating.evidence and rating.status == "met" for rating in ballot.ratings
    )


def _describe_absences(inputs: TallyInput) -> list[str]:
    voted = {ballot.person for ballot in inputs.ballots}
    reasons = {each.person: each.reason for each in inputs.absences if each.person not in voted}
    return [
        f"{inputs.get_name(person)} did not vote: {reason.rstrip('.')}." for person, reason in sorted(reasons.items())
    ]


def _join_people(people: list[str]) -> str:
    return f"{len(people)} people" if len(people) > MAX_NAMES else ", ".join(people)


def _pluralise(number: int, noun: str) -> str:
    return f"{number} {noun}{'' if number == 1 else 's'}"


def _join_labels(items: Mapping[str, str]) -> str:
    labels = [items[key] for key in sorted(items)]
    more = len(labels) - _MAX_LABELS
    return ", ".join(labels) if more <= 0 else f"{', '.join(labels[:_MAX_LABELS])} and {more} more"
