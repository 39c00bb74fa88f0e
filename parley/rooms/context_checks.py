"""Check options against the project context of their room's question. Nothing here calls an LLM."""

from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from decimal import Decimal
from functools import partial
from itertools import islice, product
from textwrap import shorten
from zoneinfo import ZoneInfo

from parley.attributes import OptionAttributes, Price
from parley.context import (
    ContextCheck,
    ContextRule,
    ContextStatus,
    ProjectBudget,
    ProjectDecision,
    ProjectExclusion,
    ProjectFact,
    ProjectShortlist,
)
from parley.issues import Issue
from parley.issues.base import ListIssue
from parley.options import MAX_FIXED_PERIOD, Candidate, Choice, convert_price
from parley.rooms.question import RoomQuestion
from parley.text.prices import parse_prices
from parley.text.quotation import split_quotable
from parley.text.words import collect_name_stems, collect_stems

_MAX_UNREAD_SENTENCES = 5
_MAX_COMBINATIONS = 500
_MAX_EXAMPLES = 3
_MAX_QUOTE_LENGTH = 300
_UNKNOWN_COST = Decimal(0), Decimal("Infinity")

type _Part = tuple[Issue, Candidate]


def fill_shortlists(proposal: RoomQuestion) -> RoomQuestion:
    """Return the question with the latest shortlist as the candidates of each issue that lists none."""
    if not proposal.project_context.rules:
        return proposal

    issues = {issue.name: issue for issue in proposal.issues}
    for rule in proposal.project_context.rules:
        if isinstance(rule.value, ProjectShortlist | ProjectDecision):
            labels = {label.casefold()[:128]: label for label in rule.value.options}
            listed = tuple(Candidate(id=id, label=label) for id, label in labels.items())
            for issue in proposal.issues:
                if issue.name in rule.issues and issue.judges_candidates and not issue.candidates:
                    issues[issue.name] = issue.with_candidates(listed)
    return proposal.with_issues(issues.values())


def add_facts(proposal: RoomQuestion) -> RoomQuestion:
    """Return the question with the project's facts added to the candidates and plans that they are about."""
    return proposal.with_issues(issue.revise(partial(_add_facts, proposal, issue)) for issue in proposal.issues)


def apply_context(proposal: RoomQuestion) -> RoomQuestion:
    """Add facts, and drop the candidates that the context rules out. If an issue has none left, drop all."""
    if not proposal.project_context.rules:
        return proposal

    issues: list[Issue] = []
    for issue in add_facts(proposal).issues:
        allowed = (
            candidate
            for candidate in issue.candidates
            if not _is_violated(_check_candidate(proposal, issue, candidate))
        )
        issues.append(_limit_set(proposal, issue.with_candidates(allowed)))

    listed = {issue.name for issue in proposal.issues if issue.candidates}
    is_possible = all(issue.candidates for issue in issues if issue.name in listed)
    return proposal.close(issues if is_possible else ())


def _check_candidate(proposal: RoomQuestion, issue: Issue, candidate: Candidate) -> list[ContextCheck]:
    """Check one candidate, on its own, against the project's rules."""
    return _check_rules(proposal, [(issue, candidate)])


def check_choices(proposal: RoomQuestion, choices: Sequence[Choice]) -> list[ContextCheck]:
    """Check a whole option against the rules, and add the relevant context that could not be applied."""
    parts = _list_parts(proposal, choices)
    unplaced = (ContextCheck.cite(rule, "not_applied") for rule in proposal.project_context.rules if not rule.issues)
    return [*_check_rules(proposal, parts), *unplaced, *_check_unread(proposal, _list_subjects(proposal, parts))]


def has_joint_rules(proposal: RoomQuestion) -> bool:
    """Return whether the context could rule out a combination of candidates that are each allowed."""
    priced_issues = sum(
        any(subject.attributes.prices for subject in issue.list_subjects()) for issue in proposal.issues
    )
    if len(proposal.issues) < 2:
        return False

    for rule in proposal.project_context.rules:
        value = rule.value
        if isinstance(value, ProjectBudget) and priced_issues > 1:
            return True
        if isinstance(value, ProjectExclusion) and value.options and (value.first_day or value.last_day):
            return True
    return False


def keeps_context(proposal: RoomQuestion, choices: Sequence[Choice]) -> bool:
    """Return whether choices are possible together: their total price, and each place on the chosen day."""
    return not _is_violated(_check_rules(proposal, _list_parts(proposal, choices)))


def list_violations(proposal: RoomQuestion) -> list[ContextCheck]:
    """Return why `apply_context` drops each candidate that it drops."""
    checks: list[ContextCheck] = []
    for issue in proposal.issues:
        for candidate in issue.candidates:
            checks += _check_candidate(proposal, issue, candidate)
    return [check for check in checks if check.status == "violated"]


def list_joint_violations(proposal: RoomQuestion) -> list[ContextCheck]:
    """Return a few examples of candidates that are allowed alone, but not together."""
    if not has_joint_rules(proposal):
        return []

    parts_by_issue = [[(issue, candidate) for candidate in issue.candidates] for issue in proposal.issues]
    violations: list[ContextCheck] = []
    for parts in islice(product(*parts_by_issue), _MAX_COMBINATIONS):
        violations += (check for check in _check_rules(proposal, parts) if check.status == "violated")
    return list(dict.fromkeys(violations))[:_MAX_EXAMPLES]


def _is_violated(checks: Sequence[ContextCheck]) -> bool:
    return any(check.status == "violated" for check in checks)


def _list_parts(proposal: RoomQuestion, choices: Sequence[Choice]) -> list[_Part]:
    """Pair each chosen candidate with its issue. Choices for issues that the question lacks are left out."""
    issues = {issue.name: issue for issue in proposal.issues}
    known = [choice for choice in choices if choice.issue in issues]
    return [(issues[choice.issue], candidate) for choice in known for candidate in choice.candidates]


def _list_subjects(proposal: RoomQuestion, parts: Sequence[_Part]) -> list[_Part]:
    """Return what would happen if these candidates were chosen, each with its issue and the project's facts.

    A "yes" is replaced by the thing proposed. A "no" and whatever is given up are left out.
    """
    return [
        (issue, _add_facts(proposal, issue, issue.find_outcome(candidate)))
        for issue, candidate in parts
        if not (issue.declines(candidate) or candidate.given_up)
    ]


def _check_rules(proposal: RoomQuestion, parts: Sequence[_Part]) -> list[ContextCheck]:
    """Check a combination of candidates against each of the project's rules that applies to their issues."""
    subjects = _list_subjects(proposal, parts)
    day = next((subject for issue, subject in subjects if issue.subject_kind == "time"), None)

    checks: list[ContextCheck] = []
    for rule in proposal.project_context.rules:
        bound = [(issue, subject) for issue, subject in subjects if issue.name in rule.issues]
        if isinstance(rule.value, ProjectBudget):
            checks += _check_budget(proposal, rule, rule.value.limit, bound)
            continue

        for _, subject in bound:
            when = day if day and not subject.start and isinstance(rule.value, ProjectExclusion) else subject
            if status := _check_rule(proposal, rule, subject, when):
                label = " · ".join(dict.fromkeys((subject.label, when.label)))
                checks.append(ContextCheck.cite(rule, status, label))
    return checks


def _check_rule(
    proposal: RoomQuestion, rule: ContextRule, candidate: Candidate, when: Candidate
) -> ContextStatus | None:
    """Return whether a candidate keeps a rule at the time of `when`, or None if the rule says nothing about it."""
    judged = _find_judgement(rule, candidate)
    match rule.value:
        case ProjectShortlist() | ProjectDecision():
            own = collect_name_stems(candidate.label)
            listed = [*map(collect_name_stems, rule.value.options)]
            if own in listed:
                return "met"

            named = [own, *map(collect_name_stems, candidate.attributes.contains)]  # a plan contains its items
            is_listed = any(option <= name or own <= option for option in listed for name in named)
            return judged or ("met" if is_listed else "violated")
        case ProjectExclusion():
            found = _check_names(rule.value.options, candidate, judged), _check_days(proposal, rule.value, when)
            if "met" in found or not (rule.value.options or candidate.start):
                return None
            return "unknown" if "unknown" in found else "violated"
        case ProjectFact():
            return "met" if rule.quote in candidate.facts else None
        case _:
            return judged or "unknown"


def _find_judgement(rule: ContextRule, candidate: Candidate) -> ContextStatus | None:
    """Return how the LLM judged the candidate under this rule, or None if it has not."""
    return next((judgement.status for judgement in rule.judgements if judgement.label == candidate.label), None)


def _check_names(excluded: Sequence[str], candidate: Candidate, judged: ContextStatus | None) -> ContextStatus:
    """Return "violated" if the candidate is or contains an excluded name, or if the exclusion has no names.

    An option's text may mislead the LLM, so a contained name that it `judged` fine is "unknown". Without such a match,
    its judgement holds; lacking one, a partial match is "unknown", and none is "met".
    """
    own = collect_name_stems(candidate.label)
    names = [*map(collect_name_stems, excluded)]
    if not names or own in names:
        return "violated"

    texts = (candidate.label, *candidate.attributes.contains)
    if any(name <= collect_name_stems(text) for name in names for text in texts):
        return "unknown" if judged == "met" else "violated"
    if judged:
        return judged

    described = collect_name_stems(candidate.description)
    return "unknown" if any(own <= name or name <= described for name in names) else "met"


def _check_days(proposal: RoomQuestion, exclusion: ProjectExclusion, when: Candidate) -> ContextStatus:
    """Check a candidate's days against an exclusion's. A long or undated span that partly overlaps is unknown."""
    first = exclusion.first_day or date.min
    last = exclusion.last_day or date.max
    zone = ZoneInfo(proposal.timezone)

    if when.start and when.end:
        start = when.start.astimezone(zone).date()
        end = (when.end - timedelta(seconds=1)).astimezone(zone).date()
    else:
        start = proposal.asked_at.astimezone(zone).date()
        end = date.max

    if end < first or last < start:
        return "met"
    return "violated" if end - start <= MAX_FIXED_PERIOD or first <= start <= end <= last else "unknown"


def _check_budget(
    proposal: RoomQuestion, rule: ContextRule, limit: Price, parts: Sequence[_Part]
) -> Iterator[ContextCheck]:
    """Yield at most one check of the parts' total price against a budget.

    A missing price is unknown only in an issue whose other candidates have one.
    """
    priced = [
        candidate
        for issue, candidate in parts
        if candidate.attributes.prices or any(other.attributes.prices for other in issue.candidates)
    ]
    priced = [candidate for candidate in priced if candidate.ceiling is None] or priced
    if not priced:
        if any(issue.subject_kind != "time" for issue, _ in parts):
            yield ContextCheck.cite(rule, "not_applied")
        return

    costs = [_estimate_cost(proposal, candidate, limit) for candidate in priced]
    lowest = sum(low for low, _ in costs)
    highest = sum(high for _, high in costs)
    if lowest > limit.amount:
        status = "violated"
    elif highest <= limit.amount:
        status = "met"
    else:
        status = "unknown"
    yield ContextCheck.cite(rule, status, " · ".join(candidate.label for candidate in priced))


def _estimate_cost(proposal: RoomQuestion, candidate: Candidate, limit: Price) -> tuple[Decimal, Decimal]:
    """Return a candidate's lowest and highest cost in the limit's unit.

    They are 0 and infinity if its price is missing, disputed or in another currency.
    """
    unit = limit.per or "group"
    people = proposal.project_context.group_size
    prices = candidate.attributes.prices
    comparable = [price for price in prices if len({price.currency, limit.currency} - {None}) < 2 or not price.amount]
    if not comparable or any(price.disputed for price in prices):
        return _UNKNOWN_COST

    comparable = [price for price in comparable if price.per == unit] or comparable
    lows, highs = zip(*(convert_price(price, unit, candidate, people) for price in comparable), strict=True)
    return min(lows), max(highs)


def _limit_set(proposal: RoomQuestion, issue: Issue) -> Issue:
    """Give a subset issue the tightest of its budgets, so that its members are selected within it."""
    if not (isinstance(issue, ListIssue) and issue.picks_several):
        return issue

    for rule in proposal.project_context.rules:
        if isinstance(rule.value, ProjectBudget) and issue.name in rule.issues:
            budget = float(rule.value.limit.amount)
            costs = [float(_estimate_cost(proposal, candidate, rule.value.limit)[0]) for candidate in issue.candidates]
            total = sum(candidate.price or 0 for candidate in issue.candidates)
            if any(costs) and (issue.budget is None or budget * total < issue.budget * sum(costs)):
                pairs = zip(issue.candidates, costs, strict=True)
                priced = (candidate.replace(price=cost) for candidate, cost in pairs)
                issue = issue.replace(candidates=tuple(priced), budget=budget)
    return issue


def _add_facts(proposal: RoomQuestion, issue: Issue, candidate: Candidate) -> Candidate:
    """Return the candidate with the project's facts about it.

    A fact's price replaces the candidate's. Other attributes are merged.
    """
    if candidate.given_up:
        return candidate

    for rule in proposal.project_context.rules:
        if not isinstance(rule.value, ProjectFact) or issue.name not in rule.issues or rule.quote in candidate.facts:
            continue
        is_named = collect_name_stems(rule.value.option) <= collect_name_stems(candidate.label)
        if is_named or _find_judgement(rule, candidate) == "met":
            attributes = _merge_attributes(candidate.attributes, rule.value.attributes, keep_prices=False)
            candidate = candidate.replace(facts=(*candidate.facts, rule.quote), attributes=attributes)
    return candidate


def _merge_attributes(old: OptionAttributes, new: OptionAttributes, *, keep_prices: bool) -> OptionAttributes:
    """Combine attributes, with `new` taking precedence. With `keep_prices`, the old prices stay."""
    return OptionAttributes(
        prices=old.prices if keep_prices else new.prices or old.prices,
        recurrence=new.recurrence or old.recurrence,
        categories=new.categories or old.categories,
        contains=(*new.contains, *old.contains)[:50],
        free_from=tuple(food for food in (*new.free_from, *old.free_from) if food not in new.contains)[:50],
        diets=old.diets | new.diets,
        access=old.access | new.access,
    )


def _check_unread(proposal: RoomQuestion, chosen: Sequence[_Part]) -> list[ContextCheck]:
    """Return up to five checks that cite context which no LLM has read, found by words and prices alone.

    First come sentences that may rule out a `chosen` candidate ("unknown"), then related ones ("not_applied").
    """
    options: list[Candidate] = []
    for issue in proposal.issues:
        options += issue.candidates
        options += map(issue.find_subject, issue.candidates)
    asked = collect_stems(" ".join([proposal.question, *(option.label for option in options)]))
    has_prices = any(option.attributes.prices for option in options)

    doubts: list[ContextCheck] = []
    related: list[ContextCheck] = []
    for note in reversed(proposal.project_context.unread):
        if note.origin == "result":
            related.append(ContextCheck.cite(note, "not_applied"))
            continue
        for sentence in split_quotable(note.quote):
            cited = note.replace(quote=shorten(sentence, _MAX_QUOTE_LENGTH, placeholder="…"))
            amounts = parse_prices(sentence) if has_prices else []
            labels = [subject.label for issue, subject in chosen if _may_rule_out(sentence, amounts, issue, subject)]
            if labels:
                doubts += (ContextCheck.cite(cited, "unknown", label) for label in labels)
            elif amounts or asked & collect_stems(sentence):
                related.append(ContextCheck.cite(cited, "not_applied"))

    related.sort(key=lambda check: -len(asked & collect_stems(check.quote)))
    return [*doubts, *related][:_MAX_UNREAD_SENTENCES]


def _may_rule_out(sentence: str, amounts: Sequence[Price], issue: Issue, candidate: Candidate) -> bool:
    """Return whether a sentence has half of the candidate's distinctive words, or `amounts` below its price."""
    own = collect_stems(candidate.label)
    others = (collect_stems(other.label) for other in issue.candidates if other.id != candidate.id)
    own = own.difference(*others) or own
    is_named = issue.subject_kind != "task" and 2 * len(own & collect_stems(sentence)) >= len(own) > 0
    return is_named or any(limit.amount < price.amount for limit in amounts for price in candidate.attributes.prices)
