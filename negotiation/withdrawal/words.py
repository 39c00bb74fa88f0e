"""Recognise text that repeats what was taken back, by the words that nothing else in the room accounts for."""

from collections.abc import Iterable
from functools import lru_cache
from itertools import pairwise

from parley.options import MAX_PROPOSAL_LENGTH
from parley.text.quotation import split_quotable
from parley.text.words import collect_stems, list_content_words, stem

LOST_SENTENCE = "[Sentence withdrawn]."


class LostWords:
    """The words, and pairs of words, that a debate has only from texts which are now taken back.

    It finds neither a translation nor a paraphrase without any of them.

    Args:
        standing: Texts that may still be shown.
    """

    def __init__(self, standing: Iterable[str]) -> None:
        self._lost, self._standing = set[str](), list(standing)

    def keep(self, text: str) -> None:
        """Note another text that may still be shown."""
        self._standing.append(text)

    def lose(self, text: str) -> None:
        """Note words of a person that are taken back."""
        self._add(_collect_phrases(text))

    def lose_prose(self, text: str) -> None:
        """Note an LLM's withdrawn prose. Its single words are left out, since every LLM of the room uses them."""
        self._add(_collect_pairs(text))

    def is_repeated_in(self, text: str) -> bool:
        """Return whether a text has any of the lost words."""
        return bool(self._lost) and not self._lost.isdisjoint(_collect_phrases(text))

    def remove_from(self, paragraph: str, title: str) -> str:
        """Return a paragraph with a mark for each sentence that has lost words, beyond those of its title."""
        lost = self._lost - _collect_phrases(title)
        sentences = [each for each in split_quotable(paragraph) if lost & _collect_phrases(each)]
        for sentence in sorted(sentences, key=len, reverse=True):  # one can be the end of another
            paragraph = paragraph.replace(sentence, LOST_SENTENCE)
        return paragraph[:MAX_PROPOSAL_LENGTH]

    def _add(self, phrases: frozenset[str]) -> None:
        self._lost |= phrases.difference(*map(_collect_phrases, self._standing))


@lru_cache(maxsize=2_000)
def _collect_phrases(text: str) -> frozenset[str]:
    return collect_stems(text) | _collect_pairs(text)


def _collect_pairs(text: str) -> frozenset[str]:
    return frozenset(map(" ".join, pairwise(map(stem, list_content_words(text)))))
