"""The stores, actors and limits with which one process serves operations."""

import asyncio
from collections.abc import AsyncGenerator, AsyncIterable
from contextlib import suppress
from functools import partial
from weakref import WeakValueDictionary

from actors.directory import TwinHandle
from memory.accounts.accounts import AccountStore
from memory.accounts.links import LinkStore, SeatStore
from memory.accounts.sessions import SessionStore
from memory.journal.feedback import FeedbackStore
from memory.journal.membership import MembershipStore
from memory.journal.receipts import ReceiptStore
from memory.redis_streams import Quotas
from negotiation.parsing.interface import QuestionParser
from negotiation.parsing.job import build_parser
from parley.errors import RequestError
from parley.settings.groups import MAX_REPLICA_REQUESTS
from parley.system.concurrency import CachedCall
from serving.auth.rate_limits import RateLimiter, StreamSlots
from serving.auth.tokens import LOCAL_ISSUER
from serving.composition import Adapters, build_directory
from serving.project_context import ProjectContextService
from serving.workers.hosts import Hosts

_CLOUD_PROBE_S = 60.0  # between health probes of Mem0 Cloud, which use its quota
_PROBE_UID = "healthz?"  # Not a valid ID, so it matches nobody.


class Services:
    """The state of one API process: its adapters, twin directory, rate limiter and notifier.

    The notifier takes a Postgres connection, unless `listens` is false.
    """

    def __init__(self, adapters: Adapters, *, listens: bool = True) -> None:
        settings = adapters.settings
        self.settings = settings
        self.adapters = adapters
        self.hosts = Hosts(settings)
        self.directory = build_directory(adapters)
        self.feedback = FeedbackStore(adapters.postgres)
        self.receipts = ReceiptStore(adapters.postgres)
        self.sessions = SessionStore(adapters.postgres)
        self.links = LinkStore(adapters.postgres, adapters.clock)
        self.accounts = AccountStore(adapters.postgres)
        self.memberships = MembershipStore(adapters.postgres)
        self.seats = SeatStore(adapters.postgres)
        self.stores = adapters.stores
        probe = partial(self.stores.memory_store.list_memories, _PROBE_UID)
        self.probe_memories = (
            probe if settings.mem0_api_key is None else CachedCall(probe, _CLOUD_PROBE_S * settings.pause_scale)
        )
        self.stream_slots = StreamSlots(MAX_REPLICA_REQUESTS // 2)  # Half is reserved for requests.
        self.limiter = RateLimiter(settings.serve.rate_limit_scale, Quotas(adapters.streams))
        self.notifier = JournalNotifier()
        self._notifier_task = (
            asyncio.create_task(self.notifier.dispatch(adapters.journal.listen())) if listens else None
        )

    @property
    def parser(self) -> QuestionParser:
        """The question parser: LLM-backed if an LLM is configured, otherwise offline."""
        return build_parser(self.adapters.model)

    @property
    def context(self) -> ProjectContextService:
        """Access to the context of projects."""
        return ProjectContextService(self.adapters)

    def require_built_in_sign_in(self) -> None:
        """Raise RequestError (409) if the server has no sign-in, or uses an OpenID provider."""
        if self.settings.auth.issuer != LOCAL_ISSUER:
            raise RequestError("Built-in sign-in is off.", 409, "See GET /server, or run `parley serve --share`.")

    def twin(self, person: str) -> TwinHandle:
        """Return a handle to the twin of the person with this UID."""
        return self.directory.twin(person)

    async def close(self) -> None:
        """Stop background work and close the connections."""
        if self._notifier_task:
            self._notifier_task.cancel()
        await self.adapters.close()


class JournalNotifier:
    """Signals that a stream has changed. Listeners reread the journal, so a lost signal only delays."""

    def __init__(self) -> None:
        self._next: WeakValueDictionary[str, asyncio.Event] = WeakValueDictionary()

    async def dispatch(self, addresses: AsyncIterable[str]) -> None:
        """Wake the listeners of each stream address as it arrives. An empty address wakes all."""
        async for address in addresses:
            for each in [address] if address else list(self._next):
                if changed := self._next.pop(each, None):
                    changed.set()

    async def watch(self, address: str, max_interval_s: float = 10.0) -> AsyncGenerator[None]:
        """Yield at once, then after each change to the stream, and at least every `max_interval_s`."""
        while True:
            changed = self._next.setdefault(address, asyncio.Event())
            yield
            with suppress(TimeoutError):
                await asyncio.wait_for(changed.wait(), max_interval_s)
