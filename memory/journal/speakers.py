"""The authors that were found in a person's files, and the person's answers about which of them they are."""

from typing import Literal

from parley.records import Value

type NameMatch = Literal["certain", "likely", "unknown", "excluded"]

SELF = "Me"
"""The name of an author whom a file shows to be its owner, without naming them."""
UNNAMED = "Unnamed speaker"
"""The name of whoever speaks in captions without labels, or in a layout that cannot be split into turns."""


class FileVoice(Value):
    """One author in a file.

    Attributes:
        match: What the file itself shows about whether this is the uploader.
        is_label: The name means somebody else in another file, like "Speaker 1".
        sample: The item ID of one of their messages. Empty for a continuous text.
        is_own: Their words were read as the uploader's.
    """

    name: str
    messages: int
    match: NameMatch
    is_label: bool = False
    sample: str = ""
    is_own: bool = False


class FileVoices(Value):
    """Whose words are in a file. It holds none of their text.

    Attributes:
        unattributed: The number of items without an author.
        is_received: The file shows that the uploader need not be among its authors.
        needs_answer: It is unclear which of them the uploader is.
        is_answered: An answer, about this file or another, has changed how it is read.
        sketch: The smallest short hashes of its sentences (MinHash), by which a newer version is recognised.
    """

    voices: tuple[FileVoice, ...] = ()
    unattributed: int = 0
    is_received: bool = False
    needs_answer: bool = False
    is_answered: bool = False
    sketch: tuple[str, ...] = ()

    @property
    def names(self) -> set[str]:
        """The names of all authors."""
        return {voice.name for voice in self.voices}

    @property
    def lasting_names(self) -> set[str]:
        """The names that identify the same people in other files."""
        return {voice.name for voice in self.voices if not voice.is_label and voice.match != "excluded"}

    @property
    def own_names(self) -> set[str]:
        """The names that were read as the uploader's."""
        return {voice.name for voice in self.voices if voice.is_own}


class AnsweredFile(Value):
    """The `names` among a file's `speakers` that its uploader has said are theirs."""

    sha256: str
    speakers: FileVoices
    names: frozenset[str]
