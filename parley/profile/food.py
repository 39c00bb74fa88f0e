"""Allergies and diets."""

from typing import ClassVar, Literal, Self, override
from zoneinfo import ZoneInfo

from pydantic import Field, model_validator

from parley.attributes import DietName, Phrase
from parley.description import capitalise, join_phrases
from parley.profile.base import Edge, ExtractedClaim, HardOrSoftLimit, label_choices, make_key

_MUTUALLY_EXCLUSIVE_DIETS = ("vegetarian", "vegan", "pescatarian")
_DIETS_OF_CONVICTION = (*_MUTUALLY_EXCLUSIVE_DIETS, "halal", "kosher", "alcohol_free")
_DIET_LABELS = {
    None: "No named diet",
    "vegetarian": "Vegetarian",
    "vegan": "Vegan",
    "pescatarian": "Pescatarian",
    "halal": "Halal",
    "kosher": "Kosher",
    "gluten_free": "Gluten-free",
    "dairy_free": "Dairy-free",
    "alcohol_free": "No alcohol",
}


class Allergy(HardOrSoftLimit):
    """An allergy or medical intolerance to one substance, such as "peanut", "gluten" or "cat"."""

    _disclosure: ClassVar = "food"

    type: Literal["allergy"] = "allergy"
    allergen: Phrase = Field(title="Allergic to")

    @property
    @override
    def key(self) -> str:
        """The key under which a later entry replaces this one: there is one per allergen."""
        return make_key(self.type, self.allergen)

    @override
    def describe(self, timezone: str = "UTC") -> str:
        """Describe it as "Allergic to peanut" or, if it is soft, "Mildly intolerant of peanut"."""
        if self.soft:
            return f"Mildly intolerant of {self.allergen}"
        return f"Allergic to {self.allergen}"

    @override
    def to_edge(self, timezone: str = "UTC") -> Edge:
        """Return a dealbreaker edge for the graph against the allergen, or a neutral fact if it is soft."""
        return self._build_edge(self.allergen, -1)


class Diet(HardOrSoftLimit):
    """A named diet, foods that the person does not eat (`excludes`), or both."""

    _disclosure: ClassVar = "food"

    type: Literal["diet"] = "diet"
    name: DietName | None = Field(default=None, title="Diet", json_schema_extra=label_choices(_DIET_LABELS))
    excludes: tuple[Phrase, ...] = Field(default=(), max_length=50, title="Foods I do not eat")

    @model_validator(mode="after")
    def _check_not_empty(self) -> Self:
        """Raise ValueError unless it names a diet or excludes a food."""
        if self.name is None and not self.excludes:
            raise ValueError("give the diet's `name` or the foods that it `excludes`")
        return self

    @property
    @override
    def key(self) -> str:
        """The key under which a later entry replaces this one: the diet's name and the excluded foods.

        Vegetarian, vegan and pescatarian count as one name, so they replace each other.
        """
        name = "animal_products" if self.name in _MUTUALLY_EXCLUSIVE_DIETS else self.name
        return make_key(self.type, name, *sorted(self.excludes))

    @property
    def is_conviction(self) -> bool:
        """Whether it is a diet of belief, such as vegan or halal, with no further excluded foods.

        The person can then sit beside a dish that breaks it, and eat something else.
        """
        return self.name in _DIETS_OF_CONVICTION and not self.excludes

    @override
    def describe(self, timezone: str = "UTC") -> str:
        """Describe it, as in "Vegan, no soy", with "Preferably" in front if it is soft."""
        parts: list[str] = []
        if self.name:
            parts.append(self.name.replace("_", "-"))
        if self.excludes:
            parts.append(f"no {join_phrases(self.excludes, 'or')}")
        text = ", ".join(parts)
        return f"Preferably {text}" if self.soft else capitalise(text)

    @override
    def to_edge(self, timezone: str = "UTC") -> Edge:
        """Return a dealbreaker edge for the named diet, or else against the excluded foods. A soft diet is a fact."""
        if self.name:
            return self._build_edge(self.describe().lower(), 1)
        return self._build_edge(", ".join(self.excludes), -1)


class Food(ExtractedClaim):
    """One food. Coeliac: gluten."""

    kind: Literal["allergy", "not_eaten"]
    object: str

    def build_value(self, _: ZoneInfo) -> Allergy | Diet:
        """Convert this claim to a profile value, given the author's time zone."""
        if self.kind == "allergy":
            return Allergy(allergen=self.object, soft=self.more.soft)
        return Diet(excludes=(self.object,), soft=self.more.soft)


class NamedDiet(ExtractedClaim):
    """A diet."""

    kind: Literal["diet"]
    object: DietName

    def build_value(self, _: ZoneInfo) -> Diet:
        """Convert this claim to a profile value, given the author's time zone."""
        return Diet(name=self.object, soft=self.more.soft)
