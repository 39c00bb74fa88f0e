"""Turn the LLM's draft rules into typed ones, if their quotes, names and amounts are in the source."""

from decimal import Decimal

from negotiation.parsing.context_draft import DraftRule
from parley.attributes import OptionAttributes, Price
from parley.context import (
    ContextRule,
    ContextSource,
    ContextValue,
    ProjectBudget,
    ProjectExclusion,
    ProjectFact,
    ProjectShortlist,
    RuleJudgement,
)
from parley.llm.answers import get_numbered
from parley.llm.quotes import copy_quote
from parley.options import Candidate
from parley.proposals import Proposal
from parley.questions import Issue
from parley.text.numerals import digitise_numbers
from parley.text.prices import parse_prices
from parley.text.words import COMPOUND, fold_text, split_words


def verify_rule(draft: DraftRule, source: ContextSource, proposal: Proposal) -> ContextRule:
    """Convert a draft. A typed entry keeps its own value and text.

    Raises:
        ValueError: The draft is incomplete, or its source does not say it.
    """
    if source.value is None:
        quote = " ".join(copy_quote(draft.quote, source.quote).split())
        source = source.replace(quote=quote, value=_convert_value(draft.replace(quote=quote), source.quote))
    issues = tuple(get_numbered(proposal.issues, number, "issue").name for number in draft.issues)
    return ContextRule(
        **dict(source.to_citation()),
        value=source.value,
        issues=issues,
        judgements=list_judgements(draft, proposal),
    )


def list_options(proposal: Proposal, issue: Issue) -> tuple[Candidate, ...]:
    """Return what the LLM judges of an issue: its candidates, a plan's items, or the subject of a yes/no issue."""
    if proposal.plan:
        return proposal.plan.items
    return tuple(dict.fromkeys(map(issue.find_outcome, issue.candidates)))


def list_judgements(draft: DraftRule, proposal: Proposal) -> tuple[RuleJudgement, ...]:
    """Return the draft's findings on options that exist."""
    violated, met = ([split_words(label) for label in labels] for labels in (draft.violated, draft.met))
    return tuple(
        RuleJudgement(label=each.label, status="violated" if words in violated else "met")
        for issue in proposal.issues
        for each in list_options(proposal, issue)
        if (words := split_words(each.label)) in violated + met
    )


def _convert_value(draft: DraftRule, text: str) -> ContextValue | None:
    if draft.type in ("requirement", "revisited"):
        return None
    if not all(word in fold_text(text) for name in draft.names for word in split_words(name)):
        raise ValueError("a name is not in its source")
    match draft.type:
        case "budget":
            return ProjectBudget(limit=_convert_price(draft))
        case "shortlist":
            return ProjectShortlist(options=draft.names)
        case "exclusion":
            return ProjectExclusion(options=draft.names, first_day=draft.first_day, last_day=draft.last_day)
        case "fact":
            (name,) = draft.names
            prices = () if draft.amount is None else (_convert_price(draft),)
            return ProjectFact(option=name, attributes=OptionAttributes(prices=prices))


def _convert_price(draft: DraftRule) -> Price:
    """An amount is taken on trust only if the quote has no number that code can read."""
    if draft.amount is None:
        raise ValueError("the amount is missing")
    amount = Decimal(f"{draft.amount:.15g}")
    numbers = (f"€{word}" for word in COMPOUND.findall(digitise_numbers(draft.quote.lower())))
    written = {price.amount for text in (draft.quote, *numbers) for price in parse_prices(text)}
    if written and amount not in written:
        raise ValueError("the amount is not in the quote")
    return Price(amount=amount, currency=draft.currency.upper() if draft.currency else None, per=draft.per)
