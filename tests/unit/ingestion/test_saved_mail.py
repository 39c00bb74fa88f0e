"""What a scripted LLM may take from a mail that the person has received."""

import json
from collections.abc import Sequence
from typing import Any

from parley.ports import ChatMessage
from parley.profile.entries import ProfileEntry
from parley.profile.extraction import Author
from parley.profile.facts import Knowledge
from scenarios.library.in_memory.importing import GivenFile
from scenarios.library.in_memory.twin import InMemoryTwin
from tests.graph_fixtures import WordsEmbedder
from tests.unit.actors.world import ManualClock
from tests.unit.parsers.builders import NOW

MAIL = b"""\
From: Ben Hall <ben@example.org>
To: Ana <ana@example.org>
Date: Mon, 04 May 2026 09:00:00 +0000
Subject: The pool

The pool is shut until June. I love the lake. I am allergic to peanuts.
"""
NEWS = "Ben tells me that the pool is shut until June."
CLAIMS = [
    {"kind": "knowledge", "object": "Pool", "detail": "is shut", "available": False, "quote": "pool is shut"},
    {"kind": "like", "object": "the lake", "quote": "love the lake"},
]


class CarelessModel:
    """Takes the sender's taste for the person's."""

    async def complete(self, messages: Sequence[ChatMessage], *, schema: Any = None) -> str:
        return json.dumps({"statements": [claim | {"audience": "group", "wording": NEWS} for claim in CLAIMS]})


async def import_file(name: str, data: bytes) -> Sequence[ProfileEntry]:
    ana = InMemoryTwin(Author(uid="ana", name="Ana"), WordsEmbedder(), ManualClock(NOW), CarelessModel())
    await ana.activate()
    await ana.import_files([GivenFile(name, data)])
    return ana.twin.memory.fold.profile.entries


async def test_a_saved_mail_gives_only_facts_which_veto_nothing() -> None:
    [entry] = await import_file("pool.eml", MAIL)
    assert entry.value == Knowledge(subject="Pool", text="is shut")
    assert entry.wording == NEWS


async def test_the_received_mails_of_a_mailbox_give_nothing() -> None:
    assert not await import_file("inbox.mbox", b"From ben@example.org Mon May  4 09:00:00 2026\n" + MAIL)
