"""The few words that code puts around the mediator's text. The mediator translates them, and code fills them in."""

from collections.abc import Mapping, Sequence
from string import Template

from parley.rooms.public import SectionName

TITLES: dict[SectionName, str] = {
    "decision": "Decision",
    "reasons": "Reasons",
    "alternatives": "Rejected alternatives",
    "dissent": "Dissent",
    "positions": "What was said",
    "open_points": "Open points",
    "next_steps": "Suggested next steps",
    "notes": "Notes",
}
OPEN_TITLES = TITLES | {"decision": "Proposal", "alternatives": "Other options"}

ASKED = "Asked on $day. Participants: $names."
CLOSED = "Closed on $day. Participants: $names."

STILL_OPEN = "The vote is still open."
UNDECIDED = "Nothing was decided."
PROVISIONAL = "Provisional: some details are still to be confirmed."
BEST_GUESS = "Best guess: people's own votes could change it."
TIED = "Chosen at random after a tie."
BY_FEW = "Decided by fewer than half."
RED_LINE = "This crosses a red line for $names."

ANSWERED = "$answered of $total answered in person."
SOME_ANSWERED = "$answered of $total answered in person, and AI twins stood in for $others."
NONE_ANSWERED = "AI twins stood in for all $total participants, who have not answered in person."
VOTED_AGAINST = "$names voted against it, or a part of it."

PHRASES = (
    *dict.fromkeys([*TITLES.values(), *OPEN_TITLES.values()]),
    *(ASKED, CLOSED),
    *(STILL_OPEN, UNDECIDED, PROVISIONAL, BEST_GUESS, TIED, BY_FEW, RED_LINE),
    *(ANSWERED, SOME_ANSWERED, NONE_ANSWERED, VOTED_AGAINST),
)

_MAX_LENGTH = 200


def pair_translations(translated: Sequence[str]) -> dict[str, str]:
    """Return the translations of `PHRASES` by their English.

    A faulty one is left out, as an English heading is no reason to lose a record.
    """
    if len(translated) != len(PHRASES):
        return {}

    translations = {}
    for phrase, translation in zip(PHRASES, translated, strict=True):
        text = " ".join(translation.split())
        keeps_placeholders = set(Template(text).get_identifiers()) == set(Template(phrase).get_identifiers())
        if keeps_placeholders and text != phrase and 0 < len(text) <= _MAX_LENGTH:
            translations[phrase] = text
    return translations


def fill_phrase(phrase: str, translations: Mapping[str, str], **values: object) -> str:
    """Return a phrase, translated if possible, with these values for its placeholders."""
    return Template(translations.get(phrase, phrase)).safe_substitute(values)
