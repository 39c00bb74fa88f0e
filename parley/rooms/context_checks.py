"""Check options against the project context of their proposal. Nothing here calls an LLM."""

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
from parley.issues.plan import Plan, PlanIssue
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
    """Return the proposal with the latest shortlist as the candidates of each issue that lists none."""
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
    """Return the proposal with the project's facts added to the candidates and plans that they are about."""
    return proposal.with_issues(issue.revise(partial(_add_facts, proposal, issue)) for issue in proposal.issues)


def apply_context(proposal: RoomQuestion) -> RoomQuestion:
    """Add facts, and drop the candidates that the context rules out. If an issue has none left, drop all."""
    if not proposal.project_context.rules:
        return proposal
    issues: list[Issue] = []
    for issue in add_facts(proposal).issues:
        allowed = (each for each in issue.candidates if not _is_violated(_check_candidate(proposal, issue, each)))
        issues.append(_limit_set(proposal, issue.with_candidates(allowed)))
    listed = {each.name for each in proposal.issues if each.without_mediated().candidates}
    return proposal.close(issues if all(each.candidates for each in issues if each.name in listed) else ())


def _check_candidate(proposal: RoomQuestion, issue: Issue, candidate: Candidate) -> list[ContextCheck]:
    return _check_rules(proposal, [(issue, candidate)])


def check_choices(proposal: RoomQuestion, choices: Sequence[Choice]) -> list[ContextCheck]:
    """Check a whole option against the rules, and add the relevant context that could not be applied."""
    parts = _list_parts(proposal, choices)
    if proposal.plan and _list_subjects(proposal, parts):
        return [*_check_rules(proposal, parts), *_doubt_items(proposal, proposal.plan)]
    unplaced = (ContextCheck.cite(rule, "not_applied") for rule in proposal.project_context.rules if not rule.issues)
    return [*_check_rules(proposal, parts), *unplaced, *_check_unread(proposal, _list_subjects(proposal, parts))]


def has_joint_rules(proposal: RoomQuestion) -> bool:
    """Return whether the context could rule out a combination of candidates that are each allowed."""
    priced = sum(any(each.attributes.prices for each in issue.list_subjects()) for issue in proposal.issues)
    return len(proposal.issues) > 1 and any(
        (isinstance(value, ProjectBudget) and priced > 1)
        or (isinstance(value, ProjectExclusion) and value.options and (value.first_day or value.last_day))
        for value in (rule.value for rule in proposal.project_context.rules)
    )


def keeps_context(proposal: RoomQuestion, choices: Sequence[Choice]) -> bool:
    """Return whether choices are possible together: their total price, and each place on the chosen day."""
    return not _is_violated(_check_rules(proposal, _list_parts(proposal, choices)))


def list_violations(proposal: RoomQuestion) -> list[ContextCheck]:
    """Return why `apply_context` drops each candidate that it drops."""
    checks = (_check_candidate(proposal, issue, each) for issue in proposal.issues for each in issue.candidates)
    return [check for each in checks for check in each if check.status == "violated"]


def list_joint_violations(proposal: RoomQuestion) -> list[ContextCheck]:
    """Return a few examples of candidates that are allowed alone, but not together."""
    if not has_joint_rules(proposal):
        return []
    combined = islice(product(*([(one, x) for x in one.candidates] for one in proposal.issues)), _MAX_COMBINATIONS)
    checks = (check for parts in combined for check in _check_rules(proposal, parts) if check.status == "violated")
    return list(dict.fromkeys(checks))[:_MAX_EXAMPLES]


def _is_violated(checks: Sequence[ContextCheck]) -> bool:
    return any(each.status == "violated" for each in checks)


def _list_parts(proposal: RoomQuestion, choices: Sequence[Choice]) -> list[_Part]:
    issues = {issue.name: issue for issue in proposal.issues}
    return [(issues[one.issue], each) for one in choices if one.issue in issues for each in one.candidates]


def _list_subjects(proposal: RoomQuestion, parts: Sequence[_Part]) -> list[_Part]:
    """Replace a "yes" with its plan, leave out a "no" and what is given up, and add facts."""
    return [
        (issue, _add_facts(proposal, issue, issue.find_outcome(each)))
        for issue, each in parts
        if not (issue.declines(each) or each.given_up)
    ]


def _check_rules(proposal: RoomQuestion, parts: Sequence[_Part]) -> list[ContextCheck]:
    subjects = _list_subjects(proposal, parts)
    checks = list[ContextCheck]()
    day = next((each for issue, each in subjects if issue.subject_kind == "time"), None)
    for rule in proposal.project_context.rules:
        bound = [(issue, each) for issue, each in subjects if issue.name in rule.issues]
        if proposal.plan and bound:
            checks += _check_plan(proposal, proposal.plan, rule, bound[0])
            continue
        if isinstance(rule.value, ProjectBudget):
            checks += _check_budget(proposal, rule, rule.value.limit, bound)
            continue
        for _, each in bound:
            when = day if day and not each.start and isinstance(rule.value, ProjectExclusion) else each
            if status := _check_rule(proposal, rule, each, when):
                checks.append(ContextCheck.cite(rule, status, " · ".join(dict.fromkeys((each.label, when.label)))))
    return checks


def _check_plan(proposal: RoomQuestion, plan: Plan, rule: ContextRule, whole: _Part) -> list[ContextCheck]:
    """Check a budget against the total, and any other rule against each item. Most rules concern few of them."""
    issue, subject = whole
    if isinstance(rule.value, ProjectBudget):
        return list(_check_budget(proposal, rule, rule.value.limit, [(issue, plan.total or subject)]))
    statuses: dict[str, ContextStatus | None] = {each.label: each.status for each in rule.judgements}
    if isinstance(rule.value, ProjectExclusion):
        statuses |= {x.label: _check_rule(proposal, rule, x, x if x.start else subject) for x in plan.items}
    return [ContextCheck.cite(rule, status, label) for label, status in statuses.items() if status]


def _doubt_items(proposal: RoomQuestion, plan: Plan) -> Iterator[ContextCheck]:
    """Ask about the items to which an unread decision or note may apply."""
    context = proposal.project_context
    (issue,) = proposal.issues
    decisions = [each for each in context.unread if each.origin == "result"]
    if context.judged is None:
        decisions += [each for each in context.rules if not each.issues]
    for decision in decisions:
        words = collect_stems(decision.quote)
        shared = [(len(words & collect_stems(each.description)), each.label) for each in plan.contents]
        most = max((count for count, _ in shared), default=0)
        labels = [label for count, label in shared if count == most > 0]
        if decision.origin == "result" and not labels:
            labels = [issue.name]
        yield from (ContextCheck.cite(decision, "unknown", label) for label in labels)
    notes = _check_unread(proposal, [(issue, each) for each in plan.items])
    yield from (each for each in notes if each.origin != "result")


def _check_rule(
    proposal: RoomQuestion, rule: ContextRule, candidate: Candidate, when: Candidate
) -> ContextStatus | None:
    """Return None if the rule says nothing about the candidate."""
    judged = _find_judgement(rule, candidate)
    match rule.value:
        case ProjectShortlist() | ProjectDecision():
            own = collect_name_stems(candidate.label)
            listed = [*map(collect_name_stems, rule.value.options)]
            named = [own, *map(collect_name_stems, candidate.attributes.contains)]  # a plan contains its items
            is_listed = any(each <= name or own <= each for each in listed for name in named)
            return "met" if own in listed else judged or ("met" if is_listed else "violated")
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
    return next((each.status for each in rule.judgements if each.label == candidate.label), None)


def _check_names(excluded: Sequence[str], candidate: Candidate, judged: ContextStatus | None) -> ContextStatus:
    """No option text can talk the LLM out of a name in the label: if it disagrees, the result is unknown."""
    own = collect_name_stems(candidate.label)
    names = [*map(collect_name_stems, excluded)]
    if not names or own in names:
        return "violated"
    if any(name <= collect_name_stems(x) for name in names for x in (candidate.label, *candidate.attributes.contains)):
        return "unknown" if judged == "met" else "violated"
    described = collect_name_stems(candidate.description)
    return judged or ("unknown" if any(own <= name or name <= described for name in names) else "met")


def _check_days(proposal: RoomQuestion, exclusion: ProjectExclusion, when: Candidate) -> ContextStatus:
    first = exclusion.first_day or date.min
    last = exclusion.last_day or date.max
    zone = ZoneInfo(proposal.timezone)
    if when.start and when.end:
        start, end = (at.astimezone(zone).date() for at in (when.start, when.end - timedelta(seconds=1)))
    else:
        start = proposal.asked_at.astimezone(zone).date()
        end = date.max
    if end < first or last < start:
        return "met"
    return "violated" if end - start <= MAX_FIXED_PERIOD or first <= start <= end <= last else "unknown"


def _check_budget(
    proposal: RoomQuestion, rule: ContextRule, limit: Price, parts: Sequence[_Part]
) -> Iterator[ContextCheck]:
    """Add up the parts. A missing price is unknown only in an issue whose other candidates have one."""
    priced = [
        each
        for issue, each in parts
        if each.attributes.prices or any(other.attributes.prices for other in issue.candidates)
    ]
    if priced := [each for each in priced if each.ceiling is None] or priced:
        costs = [_estimate_cost(proposal, each, limit) for each in priced]
        lowest = sum(low for low, _ in costs)
        highest = sum(high for _, high in costs)
        status = "violated" if lowest > limit.amount else "met" if highest <= limit.amount else "unknown"
        yield ContextCheck.cite(rule, status, " · ".join(each.label for each in priced))
    elif any(issue.subject_kind != "time" for issue, _ in parts):
        yield ContextCheck.cite(rule, "not_applied")


def _estimate_cost(proposal: RoomQuestion, candidate: Candidate, limit: Price) -> tuple[Decimal, Decimal]:
    """Return the lowest and the highest cost in the limit's unit."""
    unit = limit.per or "group"
    people = proposal.project_context.group_size
    prices = candidate.attributes.prices
    comparable = [each for each in prices if len({each.currency, limit.currency} - {None}) < 2 or not each.amount]
    if not comparable or any(each.disputed for each in prices):
        return _UNKNOWN_COST
    comparable = [each for each in comparable if each.per == unit] or comparable
    lows, highs = zip(*(convert_price(each, unit, candidate, people) for each in comparable), strict=True)
    return min(lows), max(highs)


def _limit_set(proposal: RoomQuestion, issue: Issue) -> Issue:
    """Give a subset issue the tightest of its budgets, so that its members are selected within it."""
    if not (isinstance(issue, ListIssue) and issue.picks_several):
        return issue
    for rule in proposal.project_context.rules:
        if isinstance(rule.value, ProjectBudget) and issue.name in rule.issues:
            budget = float(rule.value.limit.amount)
            costs = [float(_estimate_cost(proposal, each, rule.value.limit)[0]) for each in issue.candidates]
            total = sum(each.price or 0 for each in issue.candidates)
            if any(costs) and (issue.budget is None or budget * total < issue.budget * sum(costs)):
                priced = (x.replace(price=cost) for x, cost in zip(issue.candidates, costs, strict=True))
                issue = issue.replace(candidates=tuple(priced), budget=budget)
    return issue


def _add_facts(proposal: RoomQuestion, issue: Issue, candidate: Candidate) -> Candidate:
    """A fact's price replaces the candidate's. Other attributes are merged."""
    if candidate.given_up:
        return candidate
    is_plan = isinstance(issue, PlanIssue) and candidate == issue.subject  # its total is not the price of one item
    for rule in proposal.project_context.rules:
        if not isinstance(rule.value, ProjectFact) or issue.name not in rule.issues or rule.quote in candidate.facts:
            continue
        is_named = collect_name_stems(rule.value.option) <= collect_name_stems(candidate.label)
        if is_named or _find_judgement(rule, candidate) == "met":
            attributes = _merge_attributes(candidate.attributes, rule.value.attributes, keep_prices=is_plan)
            candidate = candidate.replace(facts=(*candidate.facts, rule.quote), attributes=attributes)
    return candidate


def _merge_attributes(old: OptionAttributes, new: OptionAttributes, *, keep_prices: bool) -> OptionAttributes:
    return OptionAttributes(
        prices=old.prices if keep_prices else new.prices or old.prices,
        recurrence=new.recurrence or old.recurrence,
        categories=new.categories or old.categories,
        contains=(*new.contains, *old.contains)[:50],
        free_from=tuple(each for each in (*new.free_from, *old.free_from) if each not in new.contains)[:50],
        diets=old.diets | new.diets,
        access=old.access | new.access,
    )


def _check_unread(proposal: RoomQuestion, chosen: Sequence[_Part]) -> list[ContextCheck]:
    """Search unread notes for the question's words and for prices, without interpreting them."""
    options = [
        each for issue in proposal.issues for each in (*issue.candidates, *map(issue.find_subject, issue.candidates))
    ]
    asked = collect_stems(" ".join([proposal.question, *(each.label for each in options)]))
    has_prices = any(each.attributes.prices for each in options)
    doubts = list[ContextCheck]()
    related = list[ContextCheck]()
    for note in reversed(proposal.project_context.unread):
        if note.origin == "result":
            related.append(ContextCheck.cite(note, "not_applied"))
            continue
        for sentence in split_quotable(note.quote):
            cited = note.replace(quote=shorten(sentence, _MAX_QUOTE_LENGTH, placeholder="…"))
            amounts = parse_prices(sentence) if has_prices else []
            if labels := [each.label for issue, each in chosen if _may_rule_out(sentence, amounts, issue, each)]:
                doubts += (ContextCheck.cite(cited, "unknown", label) for label in labels)
            elif amounts or asked & collect_stems(sentence):
                related.append(ContextCheck.cite(cited, "not_applied"))
    related.sort(key=lambda each: -len(asked & collect_stems(each.quote)))
    return [*doubts, *related][:_MAX_UNREAD_SENTENCES]


def _may_rule_out(sentence: str, amounts: Sequence[Price], issue: Issue, candidate: Candidate) -> bool:
    """Whether a sentence has a lower price, or at least half of the words that set the candidate apart."""
    own = collect_stems(candidate.label)
    own = own.difference(*(collect_stems(each.label) for each in issue.candidates if each.id != candidate.id)) or own
    is_named = issue.subject_kind != "task" and 2 * len(own & collect_stems(sentence)) >= len(own) > 0
    return is_named or any(each.amount < price.amount for each in amounts for price in candidate.attributes.prices)
