"""Read a project's context for one question or plan: typed entries always, free text with an LLM."""

import json
from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal
from functools import partial
from zoneinfo import ZoneInfo

from negotiation.context.prompts import QUESTION_CONTEXT_PROMPT
from negotiation.context.supersession import find_precedents, judge_answers
from negotiation.parsing.context_output import ContextOutput, RuleOutput, write_sources
from negotiation.parsing.llm import check_citations
from parley.attributes import OptionAttributes, Price
from parley.context import (
    UNCHECKED_DECISIONS,
    ContextCitation,
    ContextRule,
    ContextSource,
    ContextValue,
    DecisionSource,
    Precedent,
    ProjectBudget,
    ProjectContext,
    ProjectDecision,
    ProjectExclusion,
    ProjectFact,
    ProjectShortlist,
    RuleJudgement,
)
from parley.errors import LlmError, LlmTooLarge
from parley.identity import derive_id
from parley.issues import Issue
from parley.iterables import take_fitting
from parley.llm.answers import ask_and_read, compose_prompt, get_numbered
from parley.llm.job import Job
from parley.llm.quotes import copy_quote
from parley.options import Candidate
from parley.ports import ChatModel
from parley.rooms.question import RoomQuestion
from parley.text.numerals import digitise_numbers
from parley.text.prices import parse_prices
from parley.text.words import COMPOUND, collect_name_stems, fold_text, split_words

_MAX_PROMPT_CHARACTERS = 24_000
"""The most context that the LLM is given. Notes beyond it are treated as they are offline."""


@dataclass(frozen=True)
class ContextReader:
    """Finds the project's rules and decisions that bear on a question.

    Each method makes one LLM call, or several if that is too large. A failure is reported in the result, not raised.
    """

    model: ChatModel | None = None

    async def read(self, proposal: RoomQuestion, sources: Sequence[ContextSource]) -> ProjectContext:
        """Return the rules and earlier decisions in `sources` (oldest first) that bear on a question.

        If the LLM fails, they are read without it, and `llm_failure` is set.
        """
        if self.model is None or not fit_prompt(sources):
            return build_context(proposal, sources, None)
        try:
            return build_context(proposal, sources, await READ_CONTEXT.run(self.model, proposal, fit_prompt(sources)))
        except LlmError as error:
            return build_context(proposal, sources, None).replace(llm_failure=error.failure)

    async def judge_new_options(self, proposal: RoomQuestion) -> ProjectContext:
        """Return the proposal's context with judgements on the options that were added since it was read."""
        context = proposal.project_context
        new = {label: key for label, key in _hash_labels(proposal).items() if key not in (context.judged or ())}
        asked = [rule for rule in context.rules if _needs_judgement(rule, proposal, set(new))]
        asked += [precedent for precedent in context.precedents if precedent.judgements and new]
        if self.model is None or context.judged is None or not asked:
            return context

        judged = (*context.judged, *new.values())
        try:
            outputs = await READ_CONTEXT.run(self.model, proposal, asked)
        except LlmError as error:
            return context.replace(llm_failure=error.failure)

        def add_judgements(rule: ContextRule) -> ContextRule:
            """Return the rule with the LLM's judgements on the new options appended."""
            judge = judge_answers if isinstance(rule, Precedent) else _list_judgements
            added: list[RuleJudgement] = []
            for output in outputs:
                if rule in asked and output.source == asked.index(rule) + 1:
                    added += [judgement for judgement in judge(output, proposal) if judgement.label in new]
            return rule.replace(judgements=(*rule.judgements, *added))

        rules = tuple(map(add_judgements, context.rules))
        precedents = tuple(map(add_judgements, context.precedents))
        return context.replace(judged=judged, rules=rules, precedents=precedents)


async def _read_with_llm(
    model: ChatModel, proposal: RoomQuestion, sources: Sequence[ContextSource]
) -> Sequence[RuleOutput]:
    """Ask the model for the rules in the sources, judged against all of the question's options."""
    return await _request_in_parts(model, proposal, sources, list(_hash_labels(proposal)))


async def _request_in_parts(
    model: ChatModel, proposal: RoomQuestion, sources: Sequence[ContextSource], labels: Sequence[str]
) -> Sequence[RuleOutput]:
    """Ask the model for the rules in the sources, in as many calls as it takes.

    A request that is too large is halved by its sources or by its options, whichever take more space.
    """
    ask = partial(_request_in_parts, model, proposal)
    try:
        return await _request_rules(model, proposal, sources, labels)
    except LlmTooLarge:
        if len(sources) == 1 and len(labels) <= 1:
            raise

    is_mostly_options = len(_write_input(proposal, (), labels)) > len(_write_input(proposal, sources, ()))
    if len(sources) == 1 or (is_mostly_options and len(labels) > 1):
        half = len(labels) // 2
        return _join_judgements([*await ask(sources, labels[:half]), *await ask(sources, labels[half:])])

    half = len(sources) // 2
    earlier = await ask(sources[:half], labels)
    later = await ask(sources[half:], labels)
    return [*earlier, *(output.replace(source=output.source + half) for output in later)]


def _join_judgements(outputs: Sequence[RuleOutput]) -> list[RuleOutput]:
    """Merge the outputs for a rule that were written about different options."""
    joined: dict[RuleOutput, RuleOutput] = {}
    for output in outputs:
        rule = output.replace(violated=(), met=())
        known = joined.get(rule, rule)
        joined[rule] = rule.replace(violated=known.violated + output.violated, met=known.met + output.met)
    return list(joined.values())


async def _request_rules(
    model: ChatModel, proposal: RoomQuestion, sources: Sequence[ContextSource], labels: Sequence[str]
) -> Sequence[RuleOutput]:
    """Ask the model, in one request, for the rules in the sources and how the options with these labels fare."""
    prompt = QUESTION_CONTEXT_PROMPT
    messages = compose_prompt(prompt, _write_input(proposal, sources, labels))

    def read(output: ContextOutput) -> Sequence[RuleOutput]:
        """Return the answer's rules. Raises ValueError for a wrong citation, or an item that the plan lacks."""
        check_citations(output.context, sources, len(proposal.issues))
        return output.context

    return await ask_and_read(model, messages, ContextOutput, read)


READ_CONTEXT = Job("parse", llm=_read_with_llm, cached=False)


def fit_prompt(sources: Sequence[ContextSource]) -> tuple[ContextSource, ...]:
    """Return the newest sources that fit into `_MAX_PROMPT_CHARACTERS`, in their original order."""
    newest_first = (source for source in reversed(sources) if source != UNCHECKED_DECISIONS)
    kept = take_fitting(newest_first, lambda source: len(source.quote), _MAX_PROMPT_CHARACTERS)
    return tuple(reversed(kept))


def build_context(
    proposal: RoomQuestion, sources: Sequence[ContextSource], outputs: Sequence[RuleOutput] | None
) -> ProjectContext:
    """Combine typed entries with the LLM's verified rules. Text whose rule fails verification counts as unread.

    Args:
        proposal: The question and its issues.
        sources: The context, oldest first.
        outputs: What the LLM found in `fit_prompt(sources)`, or None if none has read it.
    """
    given = () if outputs is None else fit_prompt(sources)

    def find_outputs(source: ContextSource) -> list[RuleOutput] | None:
        """Return what the LLM found in a source, or None if it has not read it."""
        if outputs is None or source not in given:
            return None
        number = given.index(source) + 1
        return [output for output in outputs if output.source == number]

    readings = {source: find_outputs(source) for source in sources if isinstance(source, DecisionSource)}
    precedents = find_precedents(proposal, readings)

    rules: list[ContextRule] = []
    unread: list[ContextCitation] = []
    for source in sources:
        is_unsettled = isinstance(source, DecisionSource) and not source.entry.decision.binding
        if is_unsettled or any(precedent.covers(source) for precedent in precedents):
            continue

        own = find_outputs(source)
        found: list[ContextRule] = []
        is_unread = own is None and _is_worth_showing(source, proposal)
        for output in own or ():
            try:
                found.append(_verify_rule(output, source, proposal))
            except ValueError:
                is_unread = True

        if source.value and (not found or _binds_everything(source.value)):
            judgements = tuple(judgement for rule in found for judgement in rule.judgements)
            issues = _find_issues(source.value, proposal)
            rules.append(ContextRule(**dict(source), issues=issues, judgements=judgements))
            continue
        rules += (rule for rule in found if rule.issues)
        if is_unread:
            unread.append(source.to_citation())

    context = ProjectContext(
        supersedes=proposal.project_context.supersedes,
        checked=list_decision_ids(sources),
        digest=compute_digest(proposal, sources),
    )
    if not (rules or unread or precedents):
        return context
    return context.replace(
        rules=tuple(rules),
        unread=tuple(unread),
        precedents=tuple(precedents),
        judged=None if outputs is None else tuple(_hash_labels(proposal).values()),
        group_size=len(proposal.participants),
    )


def list_decision_ids(sources: Sequence[ContextSource]) -> tuple[str, ...]:
    """Return the IDs of the decisions among these sources."""
    return tuple(dict.fromkeys(source.source for source in sources if source.origin == "result"))


def compute_digest(proposal: RoomQuestion, sources: Sequence[ContextSource]) -> str:
    """Hash the sources, issue names and option labels, to tell when the context has to be read again.

    Of decisions it notes only whether there are any. Without sources it is "".
    """
    texts = [f"{source.source} {source.quote}" for source in sources if source.origin != "result"]
    names = (issue.name for issue in proposal.issues)
    return derive_id("context", *texts, *names, *_hash_labels(proposal)).hex if sources else ""


def _is_worth_showing(source: ContextSource, proposal: RoomQuestion) -> bool:
    """Return whether people should be shown a source that no LLM has read.

    That holds for notes, and for a decision against the very option that a plan has as an item.
    """
    return source.origin == "entry"


def _needs_judgement(rule: ContextRule, proposal: RoomQuestion, new: set[str]) -> bool:
    """Return whether the LLM has to judge any of the `new` labels against a rule.

    Code alone decides on prices, and on the options that a rule names exactly.
    """
    issues = [issue for issue in proposal.issues if issue.name in rule.issues]
    bound = {option.label for issue in issues for option in list_options(proposal, issue)}
    unnamed = (bound & new).difference(getattr(rule.value, "options", ()))
    return bool(unnamed) and not isinstance(rule.value, ProjectBudget)


def _hash_labels(proposal: RoomQuestion) -> dict[str, str]:
    """Return a short hash for the label of each option that the LLM judges, by label."""
    labels = (option.label for issue in proposal.issues for option in list_options(proposal, issue))
    return {label: derive_id("label", label).hex[:12] for label in labels}


def _write_input(proposal: RoomQuestion, sources: Sequence[ContextSource], labels: Sequence[str]) -> str:
    """Write the model's input as JSON: the question, its options with these labels, and the sources."""
    issues = []
    for issue in proposal.issues:
        options = []
        for option in list_options(proposal, issue):
            if option.label in labels:
                named = option.replace(owner=option.owner and proposal.get_name(option.owner))
                options.append(named.model_dump(mode="json", exclude={"id"}, exclude_defaults=True))
        issues.append({**issue.model_dump(include={"name", "unit"}), "options": options})

    today = f"{proposal.asked_at.astimezone(ZoneInfo(proposal.timezone)):%A %Y-%m-%d}"
    content = {"today": today, "question": proposal.question, "issues": issues, "context": write_sources(sources)}
    return json.dumps(content, ensure_ascii=False)


def _binds_everything(value: ContextValue) -> bool:
    """Return whether an entry applies to every question: an exclusion, a fact, or a budget without a topic."""
    return isinstance(value, ProjectExclusion | ProjectFact) or (isinstance(value, ProjectBudget) and not value.topic)


def _find_issues(value: ContextValue, proposal: RoomQuestion) -> tuple[str, ...]:
    """Return the names of the issues to which a project's entry applies, by matching its topic and options.

    One that applies to every question gets all issues but tasks. What an LLM finds takes precedence.
    """
    issues = proposal.shared_issues
    if isinstance(value, ProjectExclusion | ProjectFact) or _binds_everything(value):
        return tuple(issue.name for issue in issues)

    topic = collect_name_stems(value.topic or value.type)
    question = collect_name_stems(proposal.question)
    named = [issue for issue in issues if topic <= collect_name_stems(issue.name)]
    if isinstance(value, ProjectBudget):
        return tuple(issue.name for issue in named or (issues if topic <= question else ()))

    listed = set(map(collect_name_stems, value.options))
    found = named or [
        issue for issue in issues if any(collect_name_stems(option.label) in listed for option in issue.candidates)
    ]
    if not found and not isinstance(value, ProjectDecision) and {value.type, *topic} <= question:
        found = [issue for issue in issues if issue.subject_kind != "time"][:1]
    return tuple(issue.name for issue in found if issue.judges_candidates)


def _verify_rule(output: RuleOutput, source: ContextSource, proposal: RoomQuestion) -> ContextRule:
    """Build a rule from the LLM's output, checked against its source. A source with a `value` keeps that and its text.

    Raises:
        ValueError: The output is incomplete, or its source does not say it.
    """
    if source.value is None:
        quote = " ".join(copy_quote(output.quote, source.quote).split())
        source = source.replace(quote=quote, value=_convert_value(output.replace(quote=quote), source.quote))

    issues = tuple(get_numbered(proposal.issues, number, "issue").name for number in output.issues)
    return ContextRule(
        **dict(source.to_citation()),
        value=source.value,
        issues=issues,
        judgements=_list_judgements(output, proposal),
    )


def list_options(proposal: RoomQuestion, issue: Issue) -> tuple[Candidate, ...]:
    """Return what the LLM judges of an issue: its candidates, a plan's items, or the subject of a yes/no issue."""
    return tuple(dict.fromkeys(map(issue.find_outcome, issue.candidates)))


def _list_judgements(output: RuleOutput, proposal: RoomQuestion) -> tuple[RuleJudgement, ...]:
    """Return "violated" or "met" for each option of the question that the LLM's output lists as such."""
    violated = [split_words(label) for label in output.violated]
    met = [split_words(label) for label in output.met]

    judgements = []
    for issue in proposal.issues:
        for option in list_options(proposal, issue):
            words = split_words(option.label)
            if words in violated:
                judgements.append(RuleJudgement(label=option.label, status="violated"))
            elif words in met:
                judgements.append(RuleJudgement(label=option.label, status="met"))
    return tuple(judgements)


def _convert_value(output: RuleOutput, text: str) -> ContextValue | None:
    """Return a rule's typed value, or None if its type has none. Raises ValueError if `text` does not back it."""
    if output.type in ("requirement", "revisited"):
        return None
    if not all(word in fold_text(text) for name in output.names for word in split_words(name)):
        raise ValueError("a name is not in its source")

    match output.type:
        case "budget":
            return ProjectBudget(limit=_convert_price(output))
        case "shortlist":
            return ProjectShortlist(options=output.names)
        case "exclusion":
            return ProjectExclusion(options=output.names, first_day=output.first_day, last_day=output.last_day)
        case "fact":
            (name,) = output.names
            prices = () if output.amount is None else (_convert_price(output),)
            return ProjectFact(option=name, attributes=OptionAttributes(prices=prices))


def _convert_price(output: RuleOutput) -> Price:
    """Return the price in a rule. Raises ValueError if its amount is missing or is not in the quote.

    An amount is taken on trust only if the quote has no number that code can read.
    """
    if output.amount is None:
        raise ValueError("the amount is missing")

    amount = Decimal(f"{output.amount:.15g}")
    numbers = (f"€{word}" for word in COMPOUND.findall(digitise_numbers(output.quote.lower())))
    written = {price.amount for text in (output.quote, *numbers) for price in parse_prices(text)}
    if written and amount not in written:
        raise ValueError("the amount is not in the quote")
    return Price(amount=amount, currency=output.currency.upper() if output.currency else None, per=output.per)


def _merge_rules(rules: Sequence[ContextRule]) -> list[ContextRule]:
    """Join rules that differ only in their judgements and issues, keeping all judgements."""
    merged: dict[str, ContextRule] = {}
    for rule in rules:
        key = rule.model_dump_json(exclude={"judgements", "issues"})
        first = merged.get(key, rule.replace(judgements=()))
        merged[key] = rule.replace(judgements=first.judgements + rule.judgements, issues=first.issues or rule.issues)
    return list(merged.values())
