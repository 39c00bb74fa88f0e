"""How much options resemble what a person wants rather than what they do not, beside each other (pure).

Nearness alone picks what was ruled out, since that is what a dislike speaks of: every likeness here has a sign.
Results are logits of a choice among the options. Their weights were set on PrefEval's development topics.
"""

from collections.abc import Sequence
from statistics import fmean

from actors.matching.preference_match import Similarity
from actors.matching.words import content_words, stems
from actors.prediction.polarity import Leanings, members, offered, restriction
from parley.ballots import NO_OPINION
from parley.language.stemming import stem
from parley.preferences import Decision

_WORDS = 24  # of a text, that are compared one by one


def by_wording(said: Leanings, question: str, labels: Sequence[str], similarity: Similarity) -> list[float]:
    """One logit a label, 0 on average."""
    unwanted = (*said.unwanted, *(lacking for phrase in said.wanted for lacking in offered(phrase).lacks))
    return _centred(
        [
            _named(said.wanted, question, label, similarity) - _named(unwanted, question, label, similarity)
            for label in labels
        ]
    )


def by_example(decision: Decision, labels: Sequence[str], similarity: Similarity) -> list[float]:
    """One logit a label, 0 on average: likeness to what was chosen less likeness to what was not (Rocchio)."""
    chosen = [each.label for each in decision.options if each.score > NO_OPINION]
    rejected = [each.label for each in decision.options if each.score < NO_OPINION]
    return _centred(
        [
            _resembles(chosen, rejected, label, similarity) - _resembles(rejected, chosen, label, similarity)
            for label in labels
        ]
    )


def _named(phrases: Sequence[str], question: str, label: str, similarity: Similarity) -> float:
    """How far the label is what the phrases name: by what marks those things, not by being of their kind."""
    if not phrases:
        return 0.0
    has, lacks = offered(label)
    marks = [restriction(phrase) for phrase in phrases]
    kinds = [phrase.removesuffix(mark).strip() or question for phrase, mark in zip(phrases, marks, strict=True)]
    lacked = (similarity(thing, lacking) for mark in marks for thing in members(mark) for lacking in lacks)
    return (
        5.0 * similarity(_telling(phrases, question), has)
        + 6.0 * max(similarity(thing, has) for phrase in phrases for thing in members(phrase))
        + 7.5 * _word_by_word(_telling(marks, question), has, similarity)
        - 5.3 * fmean(similarity(kind, has) for kind in kinds)
        - 5.4 * max(lacked, default=0.0)
    )


def _telling(phrases: Sequence[str], question: str) -> str:
    """What the question names too holds of every option."""
    whole = " ".join(phrases)
    return " ".join(word for word in content_words(whole) if stem(word) not in stems(question)) or whole


def _resembles(examples: Sequence[str], others: Sequence[str], label: str, similarity: Similarity) -> float:
    if not examples:
        return 0.0
    has = offered(label).has
    own = stems(has).difference(*(stems(offered(other).has) for other in others))
    shared = sum(len(own & stems(offered(example).has)) for example in examples)
    near = fmean(11.0 * similarity(each, label) + 6.0 * _word_by_word(each, has, similarity) for each in examples)
    return near + shared**0.5


def _word_by_word(sought: str, text: str, similarity: Similarity) -> float:
    """The mean cosine of each sought word to its nearest in the text (late interaction)."""
    wanted, there = (content_words(each)[:_WORDS] or [each] for each in (sought, text))
    return fmean(max(similarity(word, other) for other in there) for word in wanted)


def _centred(logits: Sequence[float]) -> list[float]:
    return [each - fmean(logits) for each in logits]
