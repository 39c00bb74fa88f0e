"""Read a plain English command, and select its targets by their words."""

from collections.abc import Sequence

from actors.chat.interface import CommandTarget, Selection
from actors.profile.sentence_types import is_question_sentence
from offline.text.foods import translate_food
from parley.commands import Command, parse_command
from parley.text.quotation import split_quotable
from parley.text.words import collect_stems

_TYPE_WORDS = {"price_limit": "budget", "access_need": "access"}


def read_command(text: str) -> Command | None:
    """Return the command in the owner's own words, with any question that comes with it."""
    command = parse_command(text)
    if command is None:
        return None
    others = split_quotable(text.replace(command.quote, "").strip())
    return command.replace(question=" ".join(filter(is_question_sentence, others)))


def match_targets(command: Command, candidates: Sequence[CommandTarget]) -> Selection:
    """Select what has every word of the topic. Without a topic, select what was just talked about.

    Only what is named is certain, and a hard limit never is, unless it is to be kept private. "That" is certain where
    the privacy filter has already applied the request.
    """
    is_secrecy = command.action == "keep_private"
    if not command.topic:
        recent = [target for target in candidates if target.recent]
        is_applied = all(target.entry and target.entry.confidential for target in recent)
        return Selection(recent, certain=is_secrecy and is_applied)

    named = _match_topic(command, candidates)
    has_limit = any(target.entry and target.entry.value.is_hard for target in named)
    return Selection(named, certain=is_secrecy or not has_limit)


def _match_topic(command: Command, candidates: Sequence[CommandTarget]) -> list[CommandTarget]:
    """List the candidates whose text has every word of the command's topic, then the entries whose quote has."""
    spellings = (command.topic, translate_food(command.topic))
    topics = [stems for stems in map(collect_stems, spellings) if stems]
    named = [target for target in candidates if any(topic <= _list_stems(target) for topic in topics)]
    explained = {key for target in named if target.entry for key in target.sentences}

    quoted = []
    for target in candidates:
        entry = target.entry
        if entry is None or not explained.isdisjoint(target.sentences):
            continue
        if not any(topic <= collect_stems(entry.quote) for topic in topics):
            continue
        # If only the quote has the topic ("I'm coeliac, like my sister"), a hard limit was probably not meant.
        if command.action == "keep_private" or not entry.value.is_hard or topics[0] & _list_stems(target):
            quoted.append(target)
    return named + quoted


def _list_stems(target: CommandTarget) -> frozenset[str]:
    """Return the stems by which a target can be named: those of its text and, for an entry, of its type."""
    entry = target.entry
    if entry is None:
        return collect_stems(target.text)
    return collect_stems(f"{target.text} {_TYPE_WORDS.get(entry.value.type, entry.value.type)}")
