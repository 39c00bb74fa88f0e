"""Build candidates from labels, and compare their names."""

from functools import lru_cache

from parley.attributes import OptionAttributes
from parley.options import Candidate
from parley.text.foods import translate_food
from parley.text.words import list_content_words, split_words, stem

_MAX_TITLE_LENGTH = 160


def build_candidate(label: str, attributes: OptionAttributes | None = None) -> Candidate:
    """Build a candidate whose ID is the same whoever proposes it, in the singular or the plural."""
    label = " ".join(label.split())
    if len(label) > _MAX_TITLE_LENGTH:
        label = f"{label[: _MAX_TITLE_LENGTH - 1]}…"
    label = label[:1].upper() + label[1:]
    return Candidate(id=derive_candidate_id(label), label=label, attributes=attributes or OptionAttributes())


@lru_cache(maxsize=4096)
def derive_candidate_id(label: str) -> str:
    """Return the stems of a label's content words, joined by hyphens."""
    return ("-".join(map(stem, list_content_words(translate_food(label)))) or label.casefold())[:128]


def names_candidate(subject: str, candidate: Candidate) -> bool:
    """Return whether the candidate's label has every word of `subject`."""
    wanted, label = (
        set(map(stem, split_words(each.removeprefix("the ")))) for each in (subject.lower(), candidate.label)
    )
    return bool(wanted) and wanted <= label
