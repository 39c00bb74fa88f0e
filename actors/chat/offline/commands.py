"""Read a plain English command, and select the entries and sentences that it names."""

from collections.abc import Sequence

from actors.chat.interface import CommandTarget, Selection
from actors.profile.sentence_types import is_question_sentence
from parley.commands import Command, parse_command
from parley.text.foods import translate_food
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
        return Selection(recent, certain=is_secrecy and all(each.entry and each.entry.confidential for each in recent))
    named = _match_topic(command, candidates)
    has_limit = any(target.entry and target.entry.value.is_hard for target in named)
    return Selection(named, certain=is_secrecy or not has_limit)


def _match_topic(command: Command, candidates: Sequence[CommandTarget]) -> list[CommandTarget]:
    topics = [topic for text in (command.topic, translate_food(command.topic)) if (topic := collect_stems(text))]
    named = [target for target in candidates if any(topic <= _list_stems(target) for topic in topics)]
    explained = {key for target in named if target.entry for key in target.sentences}
    # If only the quote has the topic ("I'm coeliac, like my sister"), a hard constraint was probably not meant.
    return named + [
        target
        for target in candidates
        if (entry := target.entry) and explained.isdisjoint(target.sentences)
        if any(topic <= collect_stems(entry.quote) for topic in topics)
        if command.action == "keep_private" or not entry.value.is_hard or topics[0] & _list_stems(target)
    ]


def _list_stems(target: CommandTarget) -> frozenset[str]:
    if (entry := target.entry) is None:
        return collect_stems(target.text)
    return collect_stems(f"{target.text} {_TYPE_WORDS.get(entry.value.type, entry.value.type)}")
