"""What a person's own sentences say of the things they mention, where the reader made no wish of them (pure).

A reader has to find the wish among all words. Here the thing is given, and only the side is in question.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence

from actors.matching.offers import offered
from actors.matching.taxonomy import Kinds
from actors.matching.times import patterns
from actors.matching.words import STOP_WORDS, stems, vocabulary
from actors.voting.cues.remarks import Remark
from actors.voting.cues.sentiment import SentimentTarget, sentiment, tokens
from actors.voting.cues.subjects import Subject
from memory.recall.word_vectors import content
from parley.language.amounts import amounts
from parley.language.stemming import stem
from parley.language.words import words
from parley.preferences import Cue

_RARE = 0.45  # see `Word.rarity`: commoner words name nothing by themselves
_CLEAR = 0.25  # by which one side has to be likelier than the other
_LISTED = 3  # options from which a sentence only lists them
_LATEST = 6  # mentions of one option that are judged
_UNTRIED = re.compile(r"\b(?:never (?:been|tried|had|seen|done)|noch nie)\b", re.IGNORECASE)
_EMPTY = STOP_WORDS | vocabulary("empty heads") | vocabulary("around times") | vocabulary("around options")


def telling_stems(subjects: Sequence[Subject]) -> list[dict[str, float]]:
    """For each subject the stems that tell it from the others of its issue, and how much each is the thing itself."""
    named = [_stems(each) for each in subjects]
    shared = Counter((each.key[0], name) for each, own in zip(subjects, named, strict=True) for name in own)
    rivals = Counter(each.key[0] for each in subjects)
    return [
        {name: share for name, share in own.items() if shared[each.key[0], name] < max(2, rivals[each.key[0]])}
        for each, own in zip(subjects, named, strict=True)
    ]


def _stems(subject: Subject) -> dict[str, float]:
    kinds, found = Kinds.shipped(), dict[str, float]()
    for word in words(offered(subject.text)):
        if len(word) < 3 or not word.isalpha() or word in _EMPTY or amounts(f"1 {word}"):
            continue
        if not patterns(f"1 {word}", subject.today) and any(each.rarity >= _RARE for each in content(word)):
            above = {stem(kind): 0.6 for kind in kinds.above(kinds.term(word)) - _EMPTY - vocabulary("too broad")}
            found = above | found | {stem(word): 1.0 if word in words(subject.parts[0]) else 0.7}
    return found


def mentioned(subjects: Sequence[Subject], remarks: Sequence[Remark]) -> list[list[Cue]]:
    """For each subject, oldest first."""
    return [[cue for each in found[-_LATEST:] for cue in _judged(*each)] for found in mentions_of(subjects, remarks)]


def mentions_of(subjects: Sequence[Subject], remarks: Sequence[Remark]) -> list[list[tuple[Remark, dict[str, float]]]]:
    """For each subject the remarks that are not private and have one of its telling stems, with those."""
    said = [(each, stems(each.text)) for each in remarks if not each.private]
    telling = telling_stems(subjects)
    named = [(each, [not has.isdisjoint(own) for own in telling]) for each, has in said]
    apart = [(each, hits) for each, hits in named if sum(hits) < max(_LISTED, len(hits) / 2)]
    return [[(each, own) for each, hits in apart if hits[at]] for at, own in enumerate(telling)]


def _judged(remark: Remark, telling: dict[str, float]) -> Iterator[Cue]:
    said = tokens(remark.text)
    shares = [telling.get(stem(word.removesuffix("'s")), 0.0) for word in said]
    start = shares.index(max(shares))
    end = next((at for at in range(start, len(said)) if not shares[at]), len(said))
    felt = sentiment(
        SentimentTarget([*tokens(remark.before), *said[:start]], [*said[end:], *tokens(remark.after)], "thing")
    )
    if abs(side := felt.wanted - felt.against) >= _CLEAR and not _UNTRIED.search(remark.text):
        yield Cue(evidence=remark.evidence, weight=side * shares[start], said_at=remark.at)
