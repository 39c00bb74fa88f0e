"""Follow whom a text is about, so that "Ana loves jazz. She is vegan. Hates golf." is read as Ana's own words."""

import re

from offline.extraction.clauses import put_in_first_person, split_clauses
from offline.extraction.people import refers_to_author
from offline.extraction.remarks import changes_subject
from offline.extraction.segments import LayoutSegment
from offline.extraction.values import Reading
from parley.profile.extraction import Author, SourceText

_GENERAL_TITLE = re.compile(
    r"(?:.*about )?me|about|(?:my )?(?:bio|profile|job|role|food|restrictions|(?:food )?preferences)"
)


class SubjectTracker:
    """Knows whether the author is the subject, as the segments of one text are read in order."""

    def __init__(self, source: SourceText, author: Author) -> None:
        self._author = author
        self._is_description = source.is_description
        self._is_on_author = True
        self._is_third_person = False

    def restate(self, segment: LayoutSegment) -> LayoutSegment:
        """Return a segment with "I" for the author's name and, in their description, without a label like "Bio"."""
        if self._is_description and _GENERAL_TITLE.fullmatch(segment.label.lower()):
            segment = segment._replace(label="")

        names = sorted(self._author.names, key=len, reverse=True)
        if self._is_third_person and self.allows_short_forms(segment):
            names += ["she", "he"]

        text = segment.text
        for name in names:
            predicate = text[len(name) + 1 :]
            if text.lower().startswith(f"{name} ") and text[0].isupper() and predicate[:1].islower():
                self._is_third_person = True
                return segment._replace(text=put_in_first_person(predicate))
        return segment

    def allows_short_forms(self, segment: LayoutSegment) -> bool:
        """Check whether a segment is in the author's description, and no heading or sentence has changed the topic."""
        if not (self._is_description and self._is_on_author):
            return False
        heading = segment.heading
        is_general = not heading or _GENERAL_TITLE.fullmatch(heading.lower()) is not None
        return is_general or refers_to_author(heading, self._author)

    def advance(self, segment: LayoutSegment, reading: Reading) -> None:
        """Note whom a segment that has been read leaves as the subject."""
        if not self._is_description:
            return
        for clause in split_clauses(segment.text):
            if reading.is_whole or clause.has(*self._author.names):
                self._is_on_author = True
            elif changes_subject(clause):
                self._is_on_author = False
            elif clause.opening == "i":
                self._is_on_author = True
