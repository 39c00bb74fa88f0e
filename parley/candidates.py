"""Build candidates from labels, and compare their names."""

from parley.attributes import OptionAttributes
from parley.identity import derive_id
from parley.options import MAX_PROPOSAL_LENGTH, Candidate
from parley.text.foods import translate_food
from parley.text.words import list_content_words, split_words, stem

_MAX_TITLE_LENGTH = 160


def build_candidate(label: str, attributes: OptionAttributes | None = None, text: str = "") -> Candidate:
    """Build a candidate whose ID is the same whoever proposes it, in the singular or the plural.

    With a `text`, it is a written proposal, and every change of wording gives another ID. What is too long is cut.
    """
    label, text = _fit(label, _MAX_TITLE_LENGTH), _fit(text, MAX_PROPOSAL_LENGTH)
    label = label[:1].upper() + label[1:]
    id = derive_id("proposal", label, text).hex if text else derive_candidate_id(label)
    return Candidate(id=id, label=label, text=text, attributes=attributes or OptionAttributes())


def _fit(text: str, length: int) -> str:
    line = " ".join(text.split())
    return line if len(line) <= length else f"{line[: length - 1]}…"


def derive_candidate_id(label: str) -> str:
    """Return the stems of a label's content words, joined by hyphens."""
    return ("-".join(map(stem, list_content_words(translate_food(label)))) or label.casefold())[:128]


def names_candidate(subject: str, candidate: Candidate) -> bool:
    """Return whether the candidate's label has every word of `subject`."""
    wanted, label = (
        set(map(stem, split_words(each.removeprefix("the ")))) for each in (subject.lower(), candidate.label)
    )
    return bool(wanted) and wanted <= label
