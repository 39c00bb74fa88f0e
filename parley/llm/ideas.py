"""The form in which the LLMs of twins and of the mediator put an option forward."""

from pydantic import Field

from parley.attributes import Category, OptionAttributes
from parley.candidates import build_candidate
from parley.options import Candidate
from parley.records import Value

WORDING_RULES = """\
Write in the language of the question. A thing (a dish, a named destination, a gift, one item of a set) has only its \
common name as `label`, and no `text`. A course of action (a policy, a design, a plan) has a `label` that states the \
decision in at most twenty words, and a `text` that says what will be done, so that somebody who reads nothing else \
could carry it out. Neither gives reasons, names a participant, or says who agrees or has promised anything. Invent no \
fact and no local venue: name its kind. Never name a food that it avoids, because code would take it to be included."""

_MAX_CONTENTS, _MAX_CONTENT_CHARS = 10, 80


class Idea(Value):
    """One proposed option."""

    label: str = Field(description="The name of a thing, or a title that states the decision")
    text: str = Field(default="", description="Only for a course of action: what will be done. It names no participant")
    categories: tuple[Category, ...] = ()
    contains: tuple[str, ...] = Field(
        default=(), description="Allergens, meats or demands that it certainly has, in English"
    )

    def to_candidate(self) -> Candidate:
        """Convert the idea. Raises ValueError if its label is blank."""
        if not self.label.strip():
            raise ValueError("each idea needs a `label`")
        contains = [each for each in self.contains if 0 < len(each.strip()) <= _MAX_CONTENT_CHARS]
        attributes = OptionAttributes(categories=self.categories, contains=tuple(contains[:_MAX_CONTENTS]))
        return build_candidate(self.label, attributes, self.text)


class Ideas(Value):
    """Proposed options, best first."""

    ideas: tuple[Idea, ...] = ()

    def list_candidates(self) -> list[Candidate]:
        """Convert the ideas. Raises ValueError if a label is blank."""
        return [idea.to_candidate() for idea in self.ideas]
