"""A position that a twin drafts for its person. It is plain text, so nothing goes with it that they cannot see."""

from typing import Literal

from parley.candidates import build_candidate
from parley.errors import RequestError
from parley.messages import Source
from parley.options import MAX_PROPOSAL_LENGTH, Candidate
from parley.proposals import Proposal
from parley.records import Value
from parley.text.words import list_content_words

_SEPARATOR = " — "
_IDEA_PREFIX = "I propose"


class PositionDraft(Value):
    """What only its person may read until they send it.

    Attributes:
        text: One point per line. Empty if the twin has nothing to say.
        stated: The entries that have a line of their own, each with that line.
        cited: The IDs of the entries on which an LLM's prose and ideas rest.
        read: The IDs of all entries that it may reveal.
        absent: Why none was written: the person has discarded it, or has chosen another speaking mode.
    """

    text: str = ""
    stated: tuple[Source, ...] = ()
    cited: tuple[str, ...] = ()
    read: tuple[str, ...] = ()
    absent: Literal["discarded", "off"] | None = None


class DraftTopic(Value):
    """What one person's position is about.

    Attributes:
        proposal: The question, with the options that the person can see.
        version: How often its issues have been edited.
        idea_limits: How many options the person may add, by the name of each issue that takes any.
    """

    proposal: Proposal
    version: int
    idea_limits: dict[str, int]

    def format_prefix(self, issue: str) -> str:
        """Return the words that begin a line with an idea for the issue of this name."""
        return f"{_IDEA_PREFIX}:" if len(self.proposal.issues) == 1 else f"{_IDEA_PREFIX} ({issue}):"

    def format_idea(self, issue: str, idea: Candidate) -> str:
        """Return the line that proposes an idea for the issue of this name."""
        return _SEPARATOR.join(filter(None, (f"{self.format_prefix(issue)} {idea.label}", idea.text)))

    def parse_ideas(self, text: str) -> dict[str, tuple[Candidate, ...]]:
        """Return the ideas in a position's text, by issue name. Raises RequestError (422)."""
        ideas = {}
        for issue, limit in self.idea_limits.items():
            prefix = self.format_prefix(issue)
            lines = [line.removeprefix(prefix) for line in split_lines(text) if line.startswith(prefix)]
            if len(lines) > limit:
                raise RequestError("That is too many ideas.", 422, f"Keep up to {limit} lines with “{prefix}”.")
            if lines:
                ideas[issue] = tuple(map(_parse_idea, lines))
        return ideas


def build_idea(label: str, details: str) -> Candidate:
    """Build a candidate that holds nothing but these words. "No dogs" must not get the ID of "Dogs"."""
    idea = build_candidate(label, text=details)
    if details or len(list_content_words(label)) == len(label.split()):
        return idea
    return idea.replace(id=idea.fingerprint, label=idea.label.rstrip(".") or idea.label)


def split_lines(text: str) -> list[str]:
    """Return the lines that are not blank, with single spaces between their words."""
    return [" ".join(line.split()) for line in text.splitlines() if line.strip()]


def is_idea_line(line: str) -> bool:
    """Return whether a line of a position has the form of `DraftTopic.format_idea`."""
    return line.startswith((f"{_IDEA_PREFIX}:", f"{_IDEA_PREFIX} ("))


def _parse_idea(line: str) -> Candidate:
    label, _, details = line.partition(_SEPARATOR)
    if not label.strip(" .") or max(len(label), len(details)) > MAX_PROPOSAL_LENGTH:
        raise RequestError("An idea is empty or too long.", 422, f"Give each 1 to {MAX_PROPOSAL_LENGTH} characters.")
    if not details and build_candidate(label).label.endswith("…"):  # too long for a title
        details = label
    return build_idea(label, details)
