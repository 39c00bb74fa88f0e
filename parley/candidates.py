"""Build the candidates that twins and the mediator propose."""

from parley.attributes import OptionAttributes
from parley.options import Candidate
from parley.text.foods import translate_food
from parley.text.words import list_content_words, stem


def build_candidate(label: str, attributes: OptionAttributes | None = None) -> Candidate:
    """Build a candidate whose ID is the same whoever proposes it, in the singular or the plural."""
    label = " ".join(label.split())
    return Candidate(
        id=derive_candidate_id(label), label=label[:1].upper() + label[1:], attributes=attributes or OptionAttributes()
    )


def derive_candidate_id(label: str) -> str:
    """Return the stems of a label's content words, joined by hyphens."""
    return ("-".join(map(stem, list_content_words(translate_food(label)))) or label.casefold())[:128]
