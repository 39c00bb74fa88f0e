"""The extractor's response. The models' docstrings are part of the prompt."""

from typing import Annotated, Literal

from pydantic import Field

from parley.profile.extracted import ExtractedClaim
from parley.profile.values import ValueClaim
from parley.records import Value


class Dismissal(ExtractedClaim):
    """Words like "I am allergic to X" in a <text> that are somebody else's, not meant, or ended further on."""

    kind: Literal["not_an_allergy"]


class ExtractionResponse(Value):
    """The statements found."""

    statements: tuple[Annotated[ValueClaim | Dismissal, Field(discriminator="kind")], ...]
    files_conflict: bool = Field(default=False, description="Texts on different sides of a <file/> disagree")
