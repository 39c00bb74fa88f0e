"""Combine what a file shows about its authors with what the uploader has answered."""

from collections.abc import Sequence

from memory.journal.speakers import AnsweredFile, FileVoices


def apply_answers(speakers: FileVoices, sha256: str, answers: Sequence[AnsweredFile]) -> FileVoices:
    """Mark which speakers of the file `sha256` are the uploader, or that the uploader must be asked.

    Args:
        answers: All of the uploader's answers, oldest first. One about this very file is final.
    """
    direct = [answer for answer in answers if answer.sha256 == sha256]
    own, needs_answer = (set(direct[-1].names), False) if direct else _infer(speakers, answers)
    return speakers.replace(
        voices=[voice.replace(is_own=voice.name in own) for voice in speakers.voices],
        needs_answer=needs_answer,
        is_answered=(own, needs_answer) != _infer(speakers, ()),
    )


def _infer(speakers: FileVoices, answers: Sequence[AnsweredFile]) -> tuple[set[str], bool]:
    """Return the uploader's names, and whether to ask because of a name that they have not been asked about."""
    certain = {voice.name for voice in speakers.voices if voice.match == "certain"}
    likely = {voice.name for voice in speakers.voices if voice.match == "likely"}
    unasked = {voice.name for voice in speakers.voices if voice.match != "excluded"}
    lasting, remembered = speakers.lasting_names, set[str]()
    for answer in answers:
        if not answer.names and 2 * len({*answer.speakers.sketch} & {*speakers.sketch}) > len(answer.speakers.sketch):
            return set(), bool(certain or likely)  # It repeats most of a document that they have disowned.
        is_sole_writer = len(answer.names) > 1 and answer.names == answer.speakers.names
        if is_sole_writer and not speakers.names <= answer.names:  # "Rose" and "Thorn" were the prompts of a journal.
            continue
        common = lasting & {voice.name for voice in answer.speakers.voices if not voice.is_label}
        chosen, declined = common & answer.names, common - answer.names
        remembered |= chosen
        unasked -= declined
        is_same_group = len(common) > 1 and 2 * len(common) >= len(lasting)
        if is_same_group:  # A namesake in one group says nothing about that name elsewhere.
            certain = (certain | chosen) - declined
            remembered -= declined
            likely -= declined
    own = certain or remembered or likely
    return own, bool(unasked) and not own and not speakers.is_received
