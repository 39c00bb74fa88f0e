"""Preloading: tables and patterns that are loaded lazily, before the first request waits for them."""

from datetime import UTC, datetime
from functools import cache

from actors.chat.question_context import Asked
from actors.chat.reply import compose
from actors.voting.cues.troubles import troubles
from parley.preferences import PreferenceCard
from parley.records import Evidence


@cache
def warm_up() -> None:
    """Answer two questions of nobody's: a third of a second. Connects to nothing and starts no thread."""
    troubles()
    card = PreferenceCard(person="nobody", name="Nobody", timezone="UTC", position=0)
    note = Evidence(id="note", source="document", quote="I made soup on 3 May.", whose="own")
    for question in ("Do I like red soup?", "Who made the soup on Monday?"):
        compose(Asked(question, card, datetime(2000, 1, 1, tzinfo=UTC), [note], asker=card.person), lambda _, __: 0.0)
