"""Outline a position without an LLM: the person's own sentences that bear on the question."""

from actors.drafting.interface import DraftMaterial, Outline
from actors.matching.offline.matcher import OfflineMatcher
from actors.moves.offline import is_alternative
from parley.candidates import build_candidate
from parley.matching import MatchOption, MatchRequest
from parley.messages import Source
from parley.moves import names_candidate
from parley.options import Candidate
from parley.profile.conditions import Conditional, Offer
from parley.profile.entries import ProfileEntry
from parley.profile.facts import Knowledge
from parley.profile.tastes import Opinion
from parley.text.words import collect_stems

_MAX_SENTENCES = 12


async def outline_offline(material: DraftMaterial) -> Outline:
    """Select what the person likes that would answer the question, and their sentences."""
    matcher, request = OfflineMatcher(), material.request
    related = _list_opinions(request)
    request = request.replace(sources=[Source(id=entry.id, text=_word_view(entry)) for entry in related])
    ideas, options = {}, list(request.options)
    for issue, limit in material.idea_limits.items():
        ideas[issue] = await _list_ideas(matcher, request, issue, limit)
        options += [MatchOption(issue=issue, candidate=each) for each in ideas[issue]]
    request = request.replace(options=options)

    reasons = await _list_reasons(matcher, request)
    distinct = {entry.id: entry for entry in (*_list_terms(request), *reasons, *related)}
    kept = list(distinct)[:_MAX_SENTENCES]
    stated = [entry for entry in request.profile.current if entry.id in kept]
    return Outline(stated=stated, ideas=ideas, read=[*stated, *reasons])


async def _list_ideas(matcher: OfflineMatcher, request: MatchRequest, issue: str, limit: int) -> list[Candidate]:
    options = [each for each in request.options if each.issue == issue]
    found = await matcher.suggest(request.replace(options=options), issue, limit)
    listed = [each.candidate for each in options]
    views = [build_candidate(each.text).label for each in request.sources]  # may look like variants of their opposites
    return [
        idea
        for idea in found.candidates
        if idea.text or idea.label in views or is_alternative(idea, listed, request.profile.current)
    ]


def _word_view(entry: ProfileEntry) -> str:
    """An option holds the view itself, without "I think" and without the reason."""
    if isinstance(entry.value, Opinion) and not entry.value.condition:
        return entry.value.statement
    return entry.quote


def _list_terms(request: MatchRequest) -> list[ProfileEntry]:
    """Return the facts, conditions and offers that name an option."""
    terms = []
    for entry in request.profile.current:
        if not isinstance(entry.value, Knowledge | Conditional | Offer) or not entry.value.subject:
            continue
        subject = entry.value.subject
        if any(names_candidate(subject, each.candidate) for each in request.options):
            terms.append(entry)
    return terms


async def _list_reasons(matcher: OfflineMatcher, request: MatchRequest) -> list[ProfileEntry]:
    """Return the entries that speak for or against an option."""
    cited = set[str]()
    for assessment in (await matcher.match(request)).assessments:
        cited.update(check.evidence_id for check in assessment.checks if check.status == "violated")
        if assessment.estimate:
            cited.update(assessment.estimate.evidence)
    return [entry for entry in request.profile.current if entry.id in cited]


def _list_opinions(request: MatchRequest) -> list[ProfileEntry]:
    """Return the opinions that have a word of the question. The person reads a draft before anybody else does."""
    asked = collect_stems(request.question or request.plan_title)
    opinions = [entry for entry in request.profile.current if isinstance(entry.value, Opinion)]
    return [entry for entry in opinions if asked & collect_stems(entry.quote)]
