"""Project context: what a project has settled, and how it applies to one question."""

from collections import defaultdict
from collections.abc import Iterable
from datetime import date
from typing import Annotated, Literal, Self

from pydantic import Field, model_validator

from parley.attributes import LimitStatus, OptionAttributes, Phrase, Price
from parley.decisions import LogEntry
from parley.errors import LlmFailure
from parley.identity import derive_id
from parley.records import Value


class ProjectBudget(Value):
    """The most that one decision may cost: for the whole group, unless `limit.per` says otherwise."""

    type: Literal["budget"] = "budget"
    limit: Price
    topic: Phrase | None = Field(default=None, description='What it is for, such as "hotel". Null means everything.')


class ProjectShortlist(Value):
    """The only options for a topic. They also become the options of an open question about it."""

    type: Literal["shortlist"] = "shortlist"
    options: tuple[Phrase, ...] = Field(min_length=1, max_length=32)
    topic: Phrase | None = Field(default=None, description='What is being chosen, such as "destination".')


class ProjectDecision(Value):
    """A choice that has been made. It rules out every other option for its topic."""

    type: Literal["decision"] = "decision"
    topic: Phrase
    choice: Phrase

    @property
    def options(self) -> tuple[str, ...]:
        """The decision as a shortlist of one."""
        return (self.choice,)


class ProjectExclusion(Value):
    """Options that are not possible, always or on certain days. Without options, the days are ruled out."""

    type: Literal["exclusion"] = "exclusion"
    options: tuple[Phrase, ...] = Field(default=(), max_length=32)
    first_day: date | None = None
    last_day: date | None = Field(default=None, description="Inclusive.")

    @model_validator(mode="after")
    def _check(self) -> Self:
        """Require options or days, and the days in order."""
        if not (self.options or self.first_day or self.last_day):
            raise ValueError("give the options or the days that are ruled out")
        if (self.first_day or date.min) > (self.last_day or date.max):
            raise ValueError("last_day is before first_day")
        return self


class ProjectFact(Value):
    """Something known about an option. Twins judge the option with the entry's text and these attributes."""

    type: Literal["fact"] = "fact"
    option: Phrase
    attributes: OptionAttributes = OptionAttributes()


ContextValue = Annotated[
    ProjectBudget | ProjectShortlist | ProjectDecision | ProjectExclusion | ProjectFact, Field(discriminator="type")
]


class ContextCitation(Value):
    """Words from a project's context.

    Attributes:
        source: The journal ID of the entry, document passage or earlier result.
        origin: Which of these it is.
        source_file: The name of the document.
    """

    source: str
    quote: str
    origin: Literal["entry", "document", "result"] = "entry"
    source_file: str | None = None


class ContextSource(ContextCitation):
    """A piece of context. `value` is None for free text."""

    value: ContextValue | None = None

    def to_citation(self) -> ContextCitation:
        """Return only its words, and where they are from."""
        return ContextCitation(source=self.source, quote=self.quote, origin=self.origin, source_file=self.source_file)


UNCHECKED_DECISIONS = ContextSource(
    source=str(derive_id("unchecked decisions")),
    origin="result",
    quote="Earlier decisions were not checked, because the decision log was unavailable.",
)
"""Stands in for a project's decisions while the graph is down."""


class DecisionSource(ContextSource):
    """A standing decision, or its `item` with this position. Rooms store only its citation.

    Attributes:
        is_protected: Some of the members who made it have no vote in the room that reads it.
    """

    entry: LogEntry
    item: int | None = None
    is_protected: bool = False


class RuleJudgement(Value):
    """The LLM's finding on whether the option with this label keeps a rule."""

    label: str
    status: LimitStatus


class ContextRule(ContextSource):
    """Context that binds one question. Without a `value`, only the LLM can judge it.

    Attributes:
        issues: The names of the issues that it binds. Empty if that could not be determined.
    """

    issues: tuple[str, ...]
    judgements: tuple[RuleJudgement, ...] = ()


class Precedent(ContextRule):
    """A standing decision, or its `item` with this position, that a question may overturn. It rules nothing out.

    Without `judgements`, any result replaces it.

    Attributes:
        decision: Its ID. Unlike `source`, this stays when the quote is erased.
        room: The room that made it.
        predecessors: The decisions that it replaced, which stay replaced if its room is deleted.
        is_revisited: Whether the question asks it again. None if they only seem related.
        is_confirmed: The organiser has said whether it does.
        is_protected: Some of the members who made it have no vote here.
        is_by_few: Fewer than half of its voters had an opinion.
        is_binding: False for a draw, a guess or a provisional result, which any result can replace.
    """

    decision: str
    item: int | None = None
    room: str | None = None
    predecessors: tuple[str, ...] = ()
    is_revisited: bool | None = True
    is_confirmed: bool = False
    is_protected: bool = False
    is_by_few: bool = False
    is_binding: bool = True

    def covers(self, source: ContextSource) -> bool:
        """Return whether a source is this decision, or a part of it."""
        return (
            isinstance(source, DecisionSource) and source.source == self.decision and self.item in (None, source.item)
        )


class ProjectContext(Value):
    """A project's context as it was read for one question.

    Attributes:
        unread: Free text that no LLM has read.
        supersedes: The IDs of the decisions that the opener named as being replaced.
        checked: The IDs of the decisions that it was checked against.
        judged: The options that the LLM has seen, as hashes of their labels. None if no LLM was used.
        group_size: How many people share a group's budget.
        digest: A hash of the context and the issues. They are read again when it changes.
        llm_failure: Why only the typed entries were applied.
    """

    rules: tuple[ContextRule, ...] = ()
    unread: tuple[ContextCitation, ...] = ()
    precedents: tuple[Precedent, ...] = ()
    supersedes: tuple[str, ...] = ()
    checked: tuple[str, ...] = ()
    judged: tuple[str, ...] | None = None
    group_size: int = 1
    digest: str = ""
    llm_failure: LlmFailure | None = None

    @property
    def lacks_decisions(self) -> bool:
        """Whether the decision log was unavailable."""
        return UNCHECKED_DECISIONS.source in self.checked

    def confirm(self, decision: str, item: int | None, *, replaces: bool) -> Self:
        """Return the context with the organiser's answer to whether the question replaces an earlier decision.

        `item` is the position of one of that decision's items, or None for all of it.
        """
        precedents = list(self.precedents)
        for position, precedent in enumerate(precedents):
            if (precedent.decision, precedent.item) == (decision, item):
                precedents[position] = precedent.replace(is_revisited=replaces, is_confirmed=True)
        return self.replace(precedents=precedents)


ContextStatus = Literal["violated", "unknown", "met", "not_applied"]


class ContextCheck(ContextCitation):
    """What a piece of context means for the option `label`.

    `unknown`: it may rule the option out. `not_applied`: it seems relevant, but had no effect; there is no label.
    """

    status: ContextStatus
    label: str = ""

    @classmethod
    def cite(cls, citation: ContextCitation, status: ContextStatus, label: str = "") -> Self:
        """Record what a cited rule or note means for the option named `label`, or for none if that is empty."""
        return cls(**citation.model_dump(include=set(ContextCitation.model_fields)), status=status, label=label)


_SENTENCES: dict[ContextStatus, str] = {
    "unknown": "Check {labels} against the project's context: {quotes}.",
    "violated": "The project's context rules out {labels}: {quotes}.",
    "met": "Project context applied: {quotes}.",
    "not_applied": "Project context that could not be applied: {quotes}.",
}


def describe_checks(checks: Iterable[ContextCheck]) -> list[str]:
    """Return sentences that quote what the project's context means for the options.

    Possible conflicts come first, then options ruled out, context that was applied, and context that was not.
    """
    checks = list(checks)
    sentences: list[str] = []
    cited: set[str] = set()
    for status, template in _SENTENCES.items():
        quotes_by_label: dict[str, dict[str, None]] = defaultdict(dict)  # the values are ordered sets
        for check in checks:
            if check.status != status:
                continue
            quote = f"“{check.quote}”" + (f" ({check.source_file})" if check.source_file else "")
            if "{labels}" in template:
                quotes_by_label[check.label][quote] = None
            elif quote not in cited:
                quotes_by_label[""][quote] = None
            cited.add(quote)

        labels_by_quotes: dict[str, list[str]] = defaultdict(list)
        for label, quotes in quotes_by_label.items():
            labels_by_quotes[" and ".join(quotes)].append(label)

        for joined_quotes, labels in labels_by_quotes.items():
            sentence = template.format(labels=", ".join(labels), quotes=joined_quotes)
            sentences.append(sentence.removesuffix(".") if sentence.endswith(".”.") else sentence)
    return sentences


def describe_context_value(value: ContextValue) -> str:
    """Put a project's budget, shortlist, decision, exclusion or fact into words.

    For example: "Budget for hotel: at most 90 EUR per night".
    """
    match value:
        case ProjectBudget():
            topic = f" for {value.topic}" if value.topic else ""
            return f"Budget{topic}: at most {_describe_price(value.limit)}"
        case ProjectShortlist():
            topic = f" for {value.topic}" if value.topic else ""
            return f"Shortlist{topic}: {', '.join(value.options)}"
        case ProjectDecision():
            return f"Decided on {value.topic}: {value.choice}"
        case ProjectExclusion():
            start = f" from {value.first_day}" if value.first_day else ""
            end = f" until {value.last_day}" if value.last_day else ""
            return f"Not possible: {', '.join(value.options) or 'anything'}{start}{end}"
        case ProjectFact():
            known = value.attributes
            parts = [*map(_describe_price, known.prices), *known.contains, *(f"no {name}" for name in known.free_from)]
            parts += (name if holds else f"not {name}" for name, holds in (*known.diets.items(), *known.access.items()))
            return f"{value.option}: {', '.join(parts).replace('_', '-')}"


def _describe_price(price: Price) -> str:
    """Write a price such as "90 EUR per night" or "500 EUR in total"."""
    unit = "in total" if price.per == "group" else price.per and f"per {price.per}"
    return " ".join(filter(None, (f"{price.amount.normalize():f}", price.currency, unit)))
