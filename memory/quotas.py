"""The rate limits and concurrency limits that all replicas share, in Redis."""

from memory.redis_streams import RedisStreams
from parley.identity import derive_id

SLOT_TTL_S = 15.0
"""A slot expires unless it is renewed, which frees those of a dead replica."""

_PRELUDE = """
redis.set_repl(redis.REPL_NONE)
local key, time = KEYS[1], redis.call('time')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
"""
# GCRA, in milliseconds. A debt above one period means that the clock was set back.
_SPEND = """
local cost, period = tonumber(ARGV[1]), tonumber(ARGV[2])
local owed = (redis.call('get', key) or now) - now
if owed < 0 or owed > period + 1 then owed = 0 end
owed = owed + cost
if owed > period + 1 then return math.ceil(owed - period) end
redis.call('set', key, now + owed, 'px', math.ceil(owed))
return 0
"""
_ACQUIRE = """
local holder, most, held = ARGV[1], tonumber(ARGV[2]), tonumber(ARGV[3])
redis.call('zremrangebyscore', key, '-inf', now - held)
redis.call('zremrangebyscore', key, now + held, '+inf')
if not redis.call('zscore', key, holder) and redis.call('zcard', key) >= most then return 0 end
redis.call('zadd', key, now, holder)
return redis.call('pexpire', key, held)
"""
_RELEASE_SLOT = "return redis.call('zrem', key, ARGV[1])"


class Quotas:
    """Token buckets and concurrency slots. Methods return None instead of raising if Redis is unavailable."""

    def __init__(self, redis: RedisStreams) -> None:
        self._redis = redis

    async def spend(self, name: str, cost_s: float, period_s: float) -> float | None:
        """Take from a token bucket, using the generic cell rate algorithm.

        Args:
            name: The bucket.
            cost_s: The amount to take, as seconds of refill time.
            period_s: The time in which an empty bucket fills.

        Returns:
            0 on success, otherwise the seconds to wait; None if Redis is unavailable.
        """
        wait_ms = await self._run_script(_SPEND, name, cost_s * 1000, period_s * 1000)
        return None if wait_ms is None else wait_ms / 1000

    async def acquire_slot(self, name: str, holder: str, limit: int) -> bool | None:
        """Acquire or renew one of `limit` slots. Return False if all are taken, None without Redis.

        Args:
            name: Identifies the quota whose slots are counted.
            holder: Identifies the slot's user. Calling again with the same holder renews its slot.
        """
        acquired = await self._run_script(_ACQUIRE, name, holder, limit, int(SLOT_TTL_S * 1000))
        return None if acquired is None else bool(acquired)

    async def release_slot(self, name: str, holder: str) -> None:
        """Release the holder's slot, if it has one."""
        await self._run_script(_RELEASE_SLOT, name, holder)

    async def _run_script(self, script: str, name: str, *arguments: str | float) -> int | None:
        """Run a Lua script on the key of the quota `name`. Return its result, or None without Redis."""
        return await self._redis.evaluate(_PRELUDE + script, f"quota:{derive_id('quota', name).hex}", *arguments)
