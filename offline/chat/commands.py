"""Read a plain English command, and select its targets by their words."""

from collections.abc import Sequence
from copy import replace

from actors.chatting.interface import CommandTarget, Selection
from offline.text.commands import parse_command
from offline.text.sentence_types import is_question_sentence
from parley.commands import Command
from parley.text.quotation import split_quotable
from parley.text.words import collect_stems

_TYPE_WORDS = {"price_limit": "budget", "access_need": "access"}


def read_command(text: str) -> Command | None:
    """Return the command in the owner's own words, with any question that comes with it."""
    command = parse_command(text)
    if command is None:
        return None
    others = split_quotable(text.replace(command.quote, "").strip())
    return replace(command, question=" ".join(filter(is_question_sentence, others)))


def match_targets(command: Command, candidates: Sequence[CommandTarget]) -> Selection:
    """Select what has every word of the topic. Without a topic, select what was just talked about.

    Only what is named is certain, and a hard limit never is, unless it is to be kept private.
    """
    is_secrecy = command.action == "keep_private"
    if not command.topic:
        recent = [target for target in candidates if target.recent]
        return Selection(recent, certain=is_secrecy)

    named = _match_topic(command, candidates)
    has_limit = any(target.entry and target.entry.value.is_hard for target in named)
    return Selection(named, certain=is_secrecy or not has_limit)


def _match_topic(command: Command, candidates: Sequence[CommandTarget]) -> list[CommandTarget]:
    """List the candidates whose text has every word of the command's topic, then the entries whose quote has."""
    topic = collect_stems(command.topic)
    named = [target for target in candidates if topic <= _list_stems(target)]
    explained = {key for target in named if target.entry for key in target.sentences}

    quoted = []
    for target in candidates:
        entry = target.entry
        if not (entry and explained.isdisjoint(target.sentences) and topic <= collect_stems(entry.quote)):
            continue
        # If only the quote has the topic ("I'm coeliac, like my sister"), a hard limit was probably not meant.
        if command.action == "keep_private" or not entry.value.is_hard or topic & _list_stems(target):
            quoted.append(target)
    return named + quoted


def _list_stems(target: CommandTarget) -> frozenset[str]:
    """Return the stems by which a target can be named: those of its text and, for an entry, of its type."""
    entry = target.entry
    if entry is None:
        return collect_stems(target.text)
    return collect_stems(f"{target.text} {_TYPE_WORDS.get(entry.value.type, entry.value.type)}")
