"""Weigh facts and offers without an LLM: only typed ones, and only for the option that they were said about."""

from collections.abc import Awaitable, Callable, Collection, Sequence

from parley.moves import add_facts

from parley.estimates import NOTHING_KNOWN
from parley.matching import MatchRequest, ScoredOption
from parley.profile.assessment import Assessment, Shift
from parley.profile.entries import Profile
from parley.profile.tastes import Leaning

type Assess = Callable[[MatchRequest], Awaitable[Sequence[Assessment]]]


async def weigh_news(assess: Assess, request: MatchRequest, scored: ScoredOption) -> Shift | None:
    """Assess an option again, with the facts in its description and without the conditions that were promised.

    Returns:
        The difference, or None unless it brings other evidence of the person to bear or meets their condition.
    """
    option, before = scored.option, scored.assessment
    news = [each for each in request.news if each.is_about(option) and (each.fact or each.promised_for)]
    if not news:
        return None
    promised = {id for each in news for id in each.promised_for}
    informed = option.replace(candidate=add_facts(option.candidate, [each.fact for each in news if each.fact]))
    (after,) = await assess(request.replace(profile=_drop_conditions(request.profile, promised), options=[informed]))

    cited_before, cited = (set((each.estimate or NOTHING_KNOWN).evidence) for each in (before, after))
    answered = (cited ^ cited_before) | (cited & promised)
    statuses = {check.evidence_id: check.status for check in before.checks}
    checks = [check for check in after.checks if check.status != statuses.get(check.evidence_id)]
    if not (answered or checks):
        return None
    return Shift(
        terms=tuple(each.key for each in news),
        reasons=tuple(sorted(answered.union(check.evidence_id for check in checks))),
        estimate=after.estimate if answered else None,
        checks=tuple(checks),
    )


def _drop_conditions(profile: Profile, ids: Collection[str]) -> Profile:
    entries = list(profile.entries)
    for at, entry in enumerate(entries):
        if entry.id in ids and isinstance(entry.value, Leaning):
            entries[at] = entry.replace(value=entry.value.replace(condition=None))
    return profile.replace(entries=entries)
