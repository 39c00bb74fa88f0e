"""Read a project's context for the items of a plan. A revision keeps what was found about its unchanged items."""

from collections.abc import Iterator, Sequence

from negotiation.context.reader import ContextReader, compute_digest, fit_prompt, list_decision_ids
from parley.context import ContextRule, ContextSource, DecisionSource, ProjectContext, RuleJudgement
from parley.identity import derive_id
from parley.options import Candidate
from parley.proposals import Proposal
from parley.questions.plan import Plan
from parley.text.words import fold_text, split_words


def inherit_context(revision: Proposal, previous: Proposal) -> Proposal:
    """Start a revision from the context of the `previous` version, under a digest that makes its room read again."""
    return revision.with_context(previous.project_context.replace(digest="inherited"))


async def read_plan_context(
    reader: ContextReader, proposal: Proposal, sources: Sequence[ContextSource]
) -> ProjectContext:
    """Judge the items that the proposal's own context has not seen, or all of them if a source is new.

    The result's `judged` has a hash of each item and source, if an LLM has read them all.
    """
    (issue,), plan, earlier = proposal.issues, proposal.plan or Plan(), proposal.project_context
    seen = set(earlier.judged or ())
    if not seen.issuperset(map(_hash_source, sources)):
        seen.clear()
    changed = [each for each in plan.items if _hash_item(each) not in seen]
    context = ProjectContext(checked=list_decision_ids(sources))
    if changed or not seen:
        context = await reader.read(proposal.with_issues([issue.replace(plan=Plan(items=tuple(changed)))]), sources)

    unchanged = {each.label for each in plan.items if each not in changed}
    kept = []
    for rule in earlier.rules:
        if seen and _is_standing(rule, sources):
            judgements = [each for each in rule.judgements if each.label in unchanged]
            kept.append(rule.replace(judgements=judgements, issues=rule.issues and (issue.name,)))
    judged = None
    if reader.model and not (context.llm_failure or context.unread):
        judged = (*map(_hash_item, plan.items), *map(_hash_source, fit_prompt(sources)))
    answered = [] if judged else list(_match_questions(plan, issue.name, sources))
    return context.replace(
        unread=[each for each in context.unread if all(each != rule.to_citation() for rule in answered)],
        rules=_merge_rules([*kept, *context.rules, *answered]),
        judged=judged if sources else None,
        digest=compute_digest(proposal, sources),
        group_size=len(proposal.participants),
    )


def _match_questions(plan: Plan, issue: str, sources: Sequence[ContextSource]) -> Iterator[ContextRule]:
    """Without an LLM, "no" to "Should we X?", with any one word for "we", rules out an item that is exactly X."""
    labels = {tuple(split_words(f"Should {each.description}")): each.label for each in plan.contents}
    for source in sources:
        if isinstance(source, DecisionSource) and source.entry.decision.result == "no":
            words = split_words(source.entry.decision.question)
            label = labels.get((*words[:1], *words[2:]))
            if label:
                judgement = RuleJudgement(label=label, status="violated")
                yield ContextRule(**dict(source.to_citation()), issues=(issue,), judgements=(judgement,))


def _is_standing(rule: ContextRule, sources: Sequence[ContextSource]) -> bool:
    texts = " ".join(each.quote for each in sources if each.source == rule.source)
    return fold_text("".join(rule.quote.split())) in fold_text("".join(texts.split()))


def _merge_rules(rules: Sequence[ContextRule]) -> list[ContextRule]:
    merged = dict[str, ContextRule]()
    for rule in rules:
        key = rule.model_dump_json(exclude={"judgements", "issues"})
        first = merged.get(key, rule.replace(judgements=()))
        merged[key] = rule.replace(judgements=first.judgements + rule.judgements, issues=first.issues or rule.issues)
    return list(merged.values())


def _hash_item(item: Candidate) -> str:
    return derive_id("item", item.model_dump_json()).hex[:12]


def _hash_source(source: ContextSource) -> str:
    return derive_id("source", source.source, source.quote).hex[:12]
