"""What a statement is about: everything, one project, or one kind of occasion."""

from collections.abc import Mapping
from typing import Literal

from pydantic import Field

from parley.attributes import Phrase
from parley.records import Value
from parley.text.words import collect_stems, list_content_words

type Fit = Literal["yes", "no", "unclear"]
type Fits = Mapping[str, Mapping[str, Fit]]
"""Whether a question is about an occasion: by occasion, and then by a subject's ID or `QUESTION`."""

QUESTION = "?"
"""In place of a subject's ID: the question as a whole, and any option that is added to it later."""

_CATEGORY_NAMES = {"food": "food", "meal": "food", "drink": "drink", "hotel": "lodging", "accommodation": "lodging"}


class Scope(Value):
    """Where a statement holds. Without either field, it holds everywhere."""

    project: str | None = Field(default=None, description="The ID of the only project in which it holds.")
    occasion: Phrase | None = Field(default=None, description="The kind of occasion that it is for, such as `lunch`.")

    @property
    def conditions(self) -> frozenset[str]:
        """Tags for where it applies: "in:" with its project, and "for:" with each word stem of its occasion.

        "A gift" and "gifts" have the same; "wedding gifts" has one more.
        """
        found: set[str] = set()
        if self.project:
            found.add(f"in:{self.project}")
        if self.occasion:
            found.update(f"for:{stem}" for stem in collect_stems(self.occasion) or [self.occasion.casefold()])
        return frozenset(found)

    def covers(self, other: Scope) -> bool:
        """Whether it applies wherever the other does."""
        return self.conditions <= other.conditions

    def describe(self, titles: Mapping[str, str] | None = None) -> str:
        """Return words such as "for lunch, in Choir", given projects' `titles` by ID. They are empty for everywhere."""
        parts: list[str] = []
        if self.occasion:
            parts.append(f"for {self.occasion}")
        if self.project:
            parts.append(f"in {(titles or {}).get(self.project, self.project)}")
        return ", ".join(parts)

    def qualify(self, text: str) -> str:
        """Add the occasion to a text that does not name it."""
        return f"{text} (for {self.occasion})" if self.occasion and self.occasion not in text else text


def name_category(purpose: str) -> str | None:
    """Return the category for which a budget's purpose is just another name, or None.

    "Hotels" gives "lodging", but "lunch" is only a part of "food", and gives None.
    """
    return _CATEGORY_NAMES.get(" ".join(list_content_words(purpose)).removesuffix("s"))
