"""The browser sessions of built-in sign-in, and who operates the server."""

from memory.journal.registry import Person
from memory.postgres import SQL, Connection, Postgres, parse_row
from parley.errors import RequestError
from parley.identity import new_transaction
from parley.records import Value


class BrowserSession(Value):
    """Whether a session has ended, and whether its person operates the server."""

    ended: bool
    operator: bool


class SessionStore:
    """All methods raise `SyncError` if Postgres fails."""

    def __init__(self, postgres: Postgres) -> None:
        self._postgres = postgres

    async def start(self, id: str, person: Person, *, is_new: bool = False, operator: bool = False) -> None:
        """Start a session, in one transaction with creating a person who `is_new` and making them an `operator`.

        Raises:
            RequestError: The session ID, or the UID of a new person, is taken (409).
        """
        values = person.model_dump() | {"id": id, "transaction_id": new_transaction()}

        async def work(connection: Connection) -> None:
            if is_new and not (await connection.execute(SQL["add_person"], values)).rowcount:
                raise RequestError("The account could not be created.", 409, "Try again.")
            if not (await connection.execute(SQL["use_session_id"], values)).rowcount:
                raise RequestError("This sign-in link has been used.", 409, "Ask for a new one.")
            await connection.execute(SQL["start_browser_session"], values)
            if operator:
                await connection.execute(SQL["add_operator"], values)

        await self._postgres.run(work)

    async def find(self, id: str) -> BrowserSession | None:
        """Return a session, or None if it never started or its person was erased."""
        row = await self._postgres.fetch_one("browser_session", id=id)
        return parse_row(BrowserSession, row) if row else None

    async def was_started(self, id: str) -> bool:
        """Return whether a session ever had this ID, even if its person was erased since."""
        return await self._postgres.fetch_one("used_session_id", id=id) is not None

    async def end(self, person: str, id: str, *, others: bool = False) -> None:
        """End one of a person's sessions or, with `others`, all except that one."""
        await self._postgres.execute("end_browser_sessions", person=person, id=id, others=others)

    async def list_operators(self) -> list[str]:
        """Return the UIDs of those who became operators through a set-up link."""
        return [person for (person,) in await self._postgres.fetch_all("operators")]

    async def remove_operator(self, person: str) -> bool:
        """Withdraw the operator role from all of a person's sessions. Return whether they had it."""
        return bool(await self._postgres.execute("drop_operator", person=person))
