"""Find the messages that a message answers, and show them to the extractor.

The links are found once and journaled with each message, so a later reading has the same context as the first.
"""

from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from copy import replace
from itertools import groupby
from typing import NamedTuple

from ingestion.parsers.base import Item, ReplyTo
from parley.events.imports import ReplyLinks
from parley.posts import CONTEXT_MESSAGES
from parley.profile.extraction import SourceText
from parley.text.sentences import has_question_mark

_CONTEXT_CHARS = 300
_ANSWERED_CHARS = 1_000
_MAX_LOOKBACK = 300  # messages


class EarlierMessage(NamedTuple):
    """A message that is read as context. It is `own` if the person who replies wrote it.

    One of their own `is_shown` if the same request has it as a text. Otherwise it stays in the context, because it may
    ask to keep the next one secret.
    """

    author: str
    text: str
    own: bool
    is_shown: bool = True


def link_replies(items: Sequence[Item], identify: Callable[[Item], str]) -> dict[int, ReplyLinks]:
    """Find what each message answers: what the file records, or else the message before it.

    Args:
        items: A document's items, in text order.
        identify: Returns an item's ID in the journal.

    Returns:
        The links by `Item.start`. Posts and pages that answer nothing have none.
    """
    labelled = {item.label or item.key: item for item in items if item.label or item.key}
    ids = {item.start: identify(item) for item in items}

    links: dict[int, ReplyLinks] = {}
    for _, conversation in groupby(items, key=lambda item: item.thread):
        threads: defaultdict[str, list[Item]] = defaultdict(list)  # by root, which is "" for the conversation itself
        for item in order_oldest_first(list(conversation)):
            reply = item.reply_to or ReplyTo()
            thread = threads[reply.root]
            if not thread and reply.root in labelled:
                thread.append(labelled[reply.root])

            if item.reply_to or item.kind == "message":
                earlier, answered = _find_context(item, thread, labelled)
                links[item.start] = ReplyLinks(
                    earlier=tuple(ids[message.start] for message in earlier),
                    answers=ids[answered.start] if answered else "",
                    quote="" if answered else _shorten(reply.quote),
                    is_recorded=item.reply_to is not None,
                )
            thread.append(item)
    return links


def add_context(source: SourceText, links: ReplyLinks, messages: Mapping[str, EarlierMessage]) -> SourceText:
    """Add what a text answers and what came before it. Nothing stands in for a message that is missing.

    Args:
        messages: The messages that can still be read, by item ID.
    """
    earlier = [messages[id] for id in links.earlier if id in messages]
    answered = messages.get(links.answers)
    question = links.quote
    if answered and not answered.own:
        question = _shorten(answered.text) if links.is_recorded else answered.text[-_CONTEXT_CHARS:]
        if earlier[-1] is answered:
            earlier.pop()

    lines: list[str] = []
    for message in earlier:
        if message.own and message.is_shown and not links.is_recorded:
            lines.clear()  # They were shown with that message.
        else:
            lines.append(f"{message.author or 'Somebody'}: {_shorten(message.text, _CONTEXT_CHARS)}")
    context = "\n".join([source.context, *lines]).strip()
    return replace(source, question=question, context=context, is_reply=links.is_recorded)


def order_oldest_first(items: Sequence[Item]) -> Sequence[Item]:
    """Reverse a conversation that was exported newest first."""
    first = items[0].at
    last = items[-1].at
    return items[::-1] if first and last and first > last else items


def _find_context(item: Item, thread: list[Item], labelled: Mapping[str, Item]) -> tuple[list[Item], Item | None]:
    """Return the messages to read before an item, oldest first, and the one that it answers, or None.

    They are a direct reply's chain of parents, found in `labelled` by their ID in the file. Otherwise they are the
    latest of `thread`, with a reply thread's opening and open question.
    """
    reply = item.reply_to
    recent = thread[-CONTEXT_MESSAGES:]
    if reply is None:
        return recent, recent[-1] if recent else None

    if reply.root and thread:
        question = _find_open_question(item, thread)
        distant = [message for message in dict.fromkeys([thread[0], question]) if message not in recent]
        return distant + recent, question

    parent = labelled.get(reply.parent) or _find_quoted(reply.quote, thread)
    ancestors: list[Item] = []
    ancestor = parent
    while ancestor and len(ancestors) < CONTEXT_MESSAGES:
        ancestors.insert(0, ancestor)
        ancestor = labelled.get(ancestor.reply_to.parent) if ancestor.reply_to else None
    return ancestors, parent


def _find_open_question(item: Item, thread: Sequence[Item]) -> Item:
    """Return the message that a reply in a thread most likely answers.

    Look past other people's answers to the latest question, or the latest word of whoever began the thread. Failing
    that, it is the last message.
    """
    for earlier in reversed(thread[-_MAX_LOOKBACK:]):
        if earlier.author == item.author:
            break
        if earlier.author == thread[0].author or has_question_mark(earlier.text):
            return earlier
    return thread[-1]


def _find_quoted(quote: str, thread: Sequence[Item]) -> Item | None:
    """Find the latest message that begins with a quotation. None if messages with different texts do."""
    words = quote.removesuffix("...").removesuffix("…").split()
    if not words:
        return None

    candidates = [message for message in thread[-_MAX_LOOKBACK:] if message.text.startswith(words[0])]
    matches = [message for message in candidates if " ".join(message.text.split()).startswith(" ".join(words))]
    return matches[-1] if len({message.text for message in matches}) == 1 else None


def _shorten(text: str, limit: int = _ANSWERED_CHARS) -> str:
    """Leave out the middle of a long text, because its question may be at either end."""
    return text if len(text) <= limit else f"{text[: limit // 2]} … {text[-(limit // 2) + 3 :]}"
