"""Stores the sentences that the LLM's provider does not accept, with who wrote them. See `parley.llm.set_aside`."""

from memory.postgres import Postgres
from parley.identity import new_transaction
from parley.records import Value
from parley.system.log import current_scope


class SetAsideSentence(Value):
    """A sentence of a person's, and the `stream` in which it stands. A later one has a higher `number`."""

    number: int
    stream: str
    sentence: str


class SetAsideSentences:
    """The `SetAsideStore` in Postgres. All methods raise `SyncError`.

    A sentence is set aside where it stands: in a twin, a project or a room. It changes only the prompts that can draw
    on that place, so nobody can remove words from a stranger's.
    """

    def __init__(self, postgres: Postgres) -> None:
        self._postgres = postgres

    async def list_sentences(self) -> list[str]:
        """Return those that the prompts of the current twin, room or project must leave out, longest first."""
        rows = await self._postgres.fetch_all("set_aside_in_scope", **current_scope()._asdict())
        return [sentence for (sentence,) in rows]

    async def add(self, sentence: str, age_s: float) -> None:
        """Set a sentence aside wherever the current prompt, which is `age_s` seconds old, can have got it."""
        values = {"sentence": sentence, "age_s": age_s, "transaction_id": new_transaction()}
        await self._postgres.execute("set_sentence_aside", **current_scope()._asdict(), **values)

    async def remove(self, sentence: str) -> None:
        """Let a sentence into all prompts again."""
        await self._postgres.execute("lift_set_aside", sentence=sentence)

    async def list_notices(self, person: str) -> list[SetAsideSentence]:
        """List a person's sentences of which they have not dismissed the notice, oldest first."""
        return await self._postgres.fetch_records(SetAsideSentence, "set_aside_notices", person=person)

    async def dismiss(self, person: str, number: int) -> None:
        """Stop showing a person their sentences up to this number. They stay set aside."""
        await self._postgres.execute("dismiss_set_aside", person=person, number=number)
