"""The review of an import, and the person's answers to its two questions."""

from typing import Literal

from pydantic import ConfigDict, Field

from parley.identity import PersonId
from parley.messages import Source
from parley.profile.unread import UnreadSentence
from serving.schemas.base import Schema
from serving.schemas.profiles import ProfileEntryOut

ReplacementState = Literal["asked", "replaced", "kept"]


class FileSpeaker(Schema):
    """One of the people whose words are in a file."""

    name: str
    messages: int
    sample: str = Field(description="The beginning of one of their messages.")
    is_person: bool = Field(description="Whether these were read as the uploader's own words.")


class FileAuthorship(Schema):
    """Whose words are in a file."""

    speakers: list[FileSpeaker] = Field(description="The uploader first, then by number of messages.")
    unattributed: int = Field(description="Passages without a recognised speaker. They are only searchable.")
    needs_answer: bool = Field(description="It is unclear which speaker the uploader is, so the file is only context.")


class FileReplacement(Schema):
    """An earlier calendar or note of which a file is, or may be, a newer version."""

    newer: str = Field(description="The SHA-256 of the newer file: the reviewed one, unless that is an older export.")
    earlier: str = Field(description="The SHA-256 of the earlier file.")
    name: str = Field(description="Its name.")
    state: ReplacementState = Field(description="Both files count unless it is `replaced`.")
    description: str = Field(description="A sentence that states it or asks about it.")
    reason: str = Field(description="What shows or suggests that this is a newer version.")
    removed: list[str] = Field(description="The appointments or statements that replacing it removes.")


class SpeakerAnswer(Schema):
    """Which of a file's speakers the uploader is."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"names": ["Ana S."]}]})
    names: list[str] = Field(max_length=20, description="Empty if they are none of them.")


class ReplacementAnswer(Schema):
    """Whether a file replaces an earlier one."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"replaces": False}]})
    replaces: bool = Field(description="False keeps both, and restores what was removed.")


class ReviewedFile(Schema):
    """A file of an upload, with the names of its speakers."""

    name: str
    sha256: str
    speakers: list[str]


class SpeakerGroup(FileAuthorship):
    """Files with the same open question, or in which the uploader has the same name.

    Answer for the first file, and fetch the review again: the others follow if their names mean the same people.
    """

    files: list[ReviewedFile]
    description: str


class UploadReview(Schema):
    """What an upload means for the twin now. Until it is `done`, this covers only its finished files."""

    upload_id: str
    person: PersonId
    done: bool
    authorship: list[SpeakerGroup] = Field(description="Whose words were read. Open questions come first.")
    learned: list[ProfileEntryOut] = Field(description="The most important entries, hard constraints first.")
    group: list[Source] = Field(description="All that the group may hear from these files, by entry ID.")
    mediator: list[Source] = Field(description="All that the mediator may be told in confidence.")
    releasable: list[Source] = Field(description="Plain views that no LLM has judged. `release_upload` releases them.")
    unread: list[UnreadSentence] = Field(description="Enter those that state a limit, and then dismiss them.")
    notice: str = Field(description="What reading without an LLM leaves out. Empty if an LLM read all files.")
    totals: list[str] = Field(description="Sentences about what `learned` does not list, such as busy times.")
    ended: list[ProfileEntryOut] = Field(description="Entries that would hold without this upload.")
    replacements: list[FileReplacement]
    failed: list[str] = Field(description="The files that could not be read, and what to do.")
    skipped: list[str] = Field(description="What was not learned from, and why.")
