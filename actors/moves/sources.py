"""Select the sources that a twin brings to a debate, and find those that bear on its question."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from actors.matching.similarity import SimilarityService
from parley.ballots import Rating
from parley.messages import Source
from parley.proposals import Proposal
from parley.text.words import collect_stems, measure_overlap

type Target = tuple[str, str]
"""An issue's name and a candidate's ID."""

MAX_SOURCE_CHARS = 12_000
MIN_COSINE = 0.35
_MIN_NAMING_OVERLAP = 0.6


@dataclass(frozen=True)
class Material:
    """What a twin may say under its person's name.

    Attributes:
        sources: All of it. A comment is split into lines, which share its ID.
        selected: As much as fits a prompt, the most relevant first.
        relevant: Those of them that bear on the question, each with the candidates that it is about, if any.
    """

    sources: Sequence[Source] = ()
    selected: Sequence[Source] = ()
    relevant: Mapping[Source, Sequence[Target]] = field(default_factory=dict)


async def gather_material(
    allowed: Iterable[Source],
    proposal: Proposal,
    ratings: Mapping[Target, Rating],
    similarity: SimilarityService | None,
) -> Material:
    """Sort out a person's sources for one version of a proposal. Raises RetrievalError.

    Args:
        ratings: Their open ratings. Pass none of a secret ballot, which the choice of quotes would give away.
        similarity: Finds sources that name no candidate and that no rating cites, for an LLM to judge.
    """
    sources = list(_split_comments(allowed, proposal))
    essential = {id for rating in ratings.values() for id in rating.evidence}
    essential.update(each.id for each in proposal.comments)
    selected = select_sources(sources, proposal, essential)
    close = set[Source]()
    if similarity:
        cosines = await similarity.compare([each.text for each in selected], _list_topics(proposal))
        close = {each for each, row in zip(selected, cosines, strict=True) if row.max() >= MIN_COSINE}
    relevant = dict[Source, Sequence[Target]]()
    for source in selected:
        targets = _list_named(source, proposal)
        targets = targets or [key for key, rating in ratings.items() if source.id in rating.evidence]
        if targets or source.id in essential or source in close:
            relevant[source] = targets
    return Material(sources, selected, relevant)


def select_sources(sources: Iterable[Source], proposal: Proposal, essential: Collection[str]) -> list[Source]:
    """Fill a prompt's budget: first those with `essential` IDs, then those that share most words with the question."""
    stems = collect_stems(" ".join(_list_topics(proposal)))

    def rank(source: Source) -> tuple[bool, int, str]:
        return source.id not in essential, -len(stems & collect_stems(source.text)), source.text

    return fit_sources(sorted(sources, key=rank))


def fit_sources(ranked: Iterable[Source]) -> list[Source]:
    """Return as many sources as fit a prompt, preferring the first."""
    selected, space = list[Source](), MAX_SOURCE_CHARS
    for source in ranked:
        if len(source.text) <= space:
            selected.append(source)
            space -= len(source.text)
    return selected


def find_echoed(read: Iterable[Source], written: Iterable[str], known: Iterable[str]) -> tuple[Source, ...]:
    """Return the sources that share a word with what an LLM has `written`, unless the `known` texts have it too."""
    stems = collect_stems(" ".join(written)) - collect_stems(" ".join(known))
    return tuple(each for each in read if stems & collect_stems(each.text))


def _list_topics(proposal: Proposal) -> list[str]:
    return [proposal.question, *(each.label for issue in proposal.issues for each in issue.list_subjects())]


def _split_comments(sources: Iterable[Source], proposal: Proposal) -> Iterator[Source]:
    comments = {each.id for each in proposal.comments}
    for source in sources:
        if source.id in comments:
            yield from (source.replace(text=line) for line in source.text.splitlines() if line.strip())
        else:
            yield source


def _list_named(source: Source, proposal: Proposal) -> list[Target]:
    named = list[Target]()
    for issue in proposal.shared_issues:
        for candidate in issue.candidates:
            label = issue.find_subject(candidate).original.label  # for "yes", what the question proposes
            if not issue.declines(candidate) and measure_overlap(label, source.text) >= _MIN_NAMING_OVERLAP:
                named.append((issue.name, candidate.id))
    return named
