"""Redis for notifications, streamed answers, short locks and Lua scripts.

Redis holds no durable data, so its failures are never raised: callers get an empty result and read the journal instead.
"""

import asyncio
import logging
import time
from collections.abc import AsyncGenerator, Callable, Coroutine
from contextlib import asynccontextmanager, suppress
from typing import Any

from redis.asyncio import Redis
from redis.asyncio.client import PubSub
from redis.asyncio.retry import Retry
from redis.backoff import NoBackoff
from redis.exceptions import RedisError

from parley.identity import new_transaction
from parley.system.concurrency import LivenessMonitor, PeerUnresponsive, SingleFlight
from parley.system.processes import ServerFailed

_RELEASE = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) else return 0 end"
_COOLDOWN_S = 2.0  # before reconnecting to an unavailable server
_COMMAND_TIMEOUT_S = 5.0  # even a healthy server may have lost our connection
_LIVENESS_TIMEOUT_S = 1.0  # short, because late notifications are of little use
_CONNECTION_ERRORS = (RedisError, OSError, TimeoutError, ServerFailed)

log = logging.getLogger(__name__)

type RedisSource = str | Callable[[], str]
"""redis://..., a unix socket's path, or a callable that starts or joins the embedded server and returns one."""


class RedisStreams:
    """A best-effort Redis client, bound to the event loop that first uses it."""

    def __init__(self, source: RedisSource) -> None:
        self._source = source if isinstance(source, str) else SingleFlight(source)
        self._address: str | None = None  # where the server was last found
        self._monitor = LivenessMonitor(
            lambda: _ping(self._address), quiet_s=_LIVENESS_TIMEOUT_S, answer_s=_LIVENESS_TIMEOUT_S
        )
        self._client: Redis | None = None
        self._retry_at = 0.0
        self._connect_lock = asyncio.Lock()

    async def close(self) -> None:
        """Close the connections."""
        client = self._client
        self._client = None
        if client is not None:
            await client.aclose()

    async def publish(self, channel: str, message: str) -> bool:
        """Send a message to a channel's current subscribers. Return False without Redis."""
        return await self._execute("PUBLISH", channel, message) is not None

    @asynccontextmanager
    async def subscribe(self, channel: str) -> AsyncGenerator[AsyncGenerator[str]]:
        """Subscribe to a channel during the block.

        Yields:
            An iterator over new messages, which ends when Redis is unavailable.
        """
        pubsub = await self._run_monitored(self._open_subscription(channel))
        try:
            yield _read_messages(pubsub)
        finally:
            if pubsub is not None:
                await pubsub.aclose()

    async def acquire(self, name: str, ttl_s: float) -> str | None:
        """Acquire a lock that expires after `ttl_s` seconds.

        Use it only to avoid duplicate work. Data is protected by lease fencing.

        Returns:
            The token for `release`, or None if the lock is taken or Redis is unavailable.
        """
        token = str(new_transaction())
        acquired = await self._execute("SET", f"lock:{name}", token, "NX", "PX", int(ttl_s * 1000))
        return token if acquired else None

    async def release(self, name: str, token: str) -> bool:
        """Release a lock. Return False if it has expired or belongs to another token."""
        return bool(await self.evaluate(_RELEASE, f"lock:{name}", token))

    async def evaluate(self, script: str, key: str, *arguments: str | float) -> Any | None:
        """Run a Lua script on one key and return its result, or None if Redis is unavailable."""
        return await self._execute("EVAL", script, 1, key, *arguments)

    async def is_alive(self) -> bool:
        """Return whether Redis answers a ping."""
        return bool(await self._execute("PING"))

    async def _execute(self, *command: Any) -> Any | None:
        """Return a command's reply, or None if Redis is still unavailable after one reconnect."""
        return await self._run_monitored(self._execute_with_retry(*command))

    async def _run_monitored[T](self, work: Coroutine[Any, Any, T | None]) -> T | None:
        """Await `work`, or return None and start a cooldown if Redis is unresponsive."""
        if time.monotonic() < self._retry_at:
            work.close()
            return None

        try:
            return await self._monitor.run(work)
        except PeerUnresponsive as cause:
            self._retry_at = time.monotonic() + _COOLDOWN_S
            log.warning("redis: unresponsive, notifications and token streams are off: %s", cause)
            return None

    async def _execute_with_retry(self, *command: Any) -> Any | None:
        """Send a command, reconnecting once if that fails. Return its reply, or None without Redis."""
        for _ in range(2):
            client = await self._ensure_client()
            if client is None:
                return None

            try:
                async with asyncio.timeout(_COMMAND_TIMEOUT_S):
                    return await client.execute_command(*command)
            except _CONNECTION_ERRORS as cause:
                log.info("redis: %s: %s", command[0], cause)
                await self._discard_client(client)
        return None

    async def _open_subscription(self, channel: str) -> PubSub | None:
        """Return a confirmed subscription, or None if Redis is unavailable."""
        for _ in range(2):
            client = await self._ensure_client()
            if client is None:
                return None

            pubsub = client.pubsub()
            try:
                await pubsub.subscribe(channel)
                # A dead connection accepts the request silently, so wait for the confirmation.
                if await pubsub.get_message(timeout=_COMMAND_TIMEOUT_S):
                    return pubsub
            except _CONNECTION_ERRORS as cause:
                log.info("redis: no subscription to %s: %s", channel, cause)
            except asyncio.CancelledError:
                await pubsub.aclose()
                raise

            await pubsub.aclose()
            await self._discard_client(client)
        return None

    async def _ensure_client(self) -> Redis | None:
        """Return the client, connecting if necessary. None if that fails, and during the cooldown that follows."""
        async with self._connect_lock:
            if self._client is None and time.monotonic() >= self._retry_at:
                started = time.monotonic()
                try:
                    self._client = _create_client(await self._find_server())
                    async with asyncio.timeout(_COMMAND_TIMEOUT_S):
                        await self._client.execute_command("PING")
                except _CONNECTION_ERRORS as cause:
                    self._client = None
                    ended = time.monotonic()  # a slow attempt gets a longer pause
                    self._retry_at = ended + max(_COOLDOWN_S, ended - started)
                    log.warning("redis: not reachable, notifications and token streams are off: %s", cause)
            return self._client

    async def _find_server(self) -> str:
        """Return and remember the server's address, starting the embedded server if necessary."""
        self._address = self._source if isinstance(self._source, str) else await self._source()
        return self._address

    async def _discard_client(self, client: Redis) -> None:
        """Close a broken client, so that the next command connects again."""
        async with self._connect_lock:
            if self._client is client:
                self._client = None
        with suppress(*_CONNECTION_ERRORS):  # On a busy machine, even closing can time out.
            await client.aclose()


async def _ping(address: str | None) -> None:
    """Ping Redis on a new connection, which raises if it is down. Do nothing for None."""
    if address is not None:
        async with _create_client(address) as client:
            await client.execute_command("PING")


def _create_client(address: str) -> Redis:
    """Create a client for a URL or the path of a Unix socket."""
    # redis-py would retry a refused connection for seconds; fail at once instead.
    options: dict[str, Any] = {
        "retry": Retry(NoBackoff(), 0),
        "socket_connect_timeout": 1,
        "socket_timeout": None,
        "decode_responses": True,
    }
    return Redis(unix_socket_path=address, **options) if address.startswith("/") else Redis.from_url(address, **options)


async def _read_messages(pubsub: PubSub | None) -> AsyncGenerator[str]:
    """Yield a subscription's messages until its connection is lost. Yield nothing for None."""
    if pubsub is None:
        return
    try:
        async for message in pubsub.listen():
            if message["type"] == "message":
                yield message["data"]
    except _CONNECTION_ERRORS as cause:
        log.info("redis: lost while listening: %s", cause)
