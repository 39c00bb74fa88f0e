"""The extractor's response, and its conversion to profile values. The models' docstrings are part of the prompt."""

from typing import Annotated, Literal, get_args
from zoneinfo import ZoneInfo

from pydantic import Field, JsonValue, PlainValidator, TypeAdapter

from parley.profile.conditions import TextConstraint
from parley.profile.extracted import ExtractedClaim, LenientValue
from parley.profile.values import ProfileValue, ValueClaim

_MAX_PHRASE_CHARS = 300


class Dismissal(ExtractedClaim):
    """Words like "I am allergic to X" in a <text> that are somebody else's, not meant, or ended further on."""

    kind: Literal["not_an_allergy"]


_AnyClaim = ValueClaim | Dismissal
_CLAIMS = TypeAdapter[_AnyClaim](Annotated[_AnyClaim, Field(discriminator="kind")])


_UncheckedClaim = Annotated[JsonValue, PlainValidator(lambda claim: claim, json_schema_input_type=_AnyClaim)]


class ExtractionResponse(LenientValue):
    """The statements found."""

    statements: tuple[_UncheckedClaim, ...]
    files_conflict: bool = False


def parse_value(claim: JsonValue, zone: ZoneInfo) -> ProfileValue | None:
    """Convert a claim to a typed value, or to None if it is a dismissal.

    Raises:
        ValueError: Its kind is unknown, or a field, date, interval or recurrence rule is invalid.
    """
    typed = _CLAIMS.validate_python(claim)
    return None if isinstance(typed, Dismissal) else typed.build_value(zone)


def build_text_constraint(claim: dict[str, JsonValue], words: str) -> TextConstraint | None:
    """Keep an invalid hard constraint as text, using the author's `words`; None for other kinds."""
    kind = str(claim.get("kind"))
    for claim_type in get_args(ValueClaim):
        if kind in claim_type.hard_kinds:
            topic, label = claim_type.hard_kinds[kind]
            return TextConstraint(text=f"{label}: {claim.get('object') or words}"[:_MAX_PHRASE_CHARS], topic=topic)
    return None
