"""What an LLM has written for a decision record, as the journal stores it."""

from parley.records import Value


class Note(Value):
    """A view from a room's conversation, in an LLM's words.

    Attributes:
        people: The IDs of those who hold it. Each is the author of one of `remarks`.
        remarks: The IDs of the moves and comments that it sums up.
        options: The issue's name and the candidate's ID of each option that it is about.
        is_suggestion: The LLM says that it is its own idea, to which the remarks only led.
    """

    title: str = ""
    text: str
    people: tuple[str, ...]
    remarks: tuple[str, ...]
    options: tuple[tuple[str, str], ...] = ()
    is_suggestion: bool = False


class Minutes(Value):
    """Notes for each section of a record but the decision, which only code words.

    Attributes:
        fingerprints: A hash of each thing that the LLM read. A reader who may not see all of these gets no notes.
    """

    fingerprints: tuple[str, ...]
    reasons: tuple[Note, ...]
    alternatives: tuple[Note, ...]
    dissent: tuple[Note, ...]
    open_points: tuple[Note, ...]
