"""Test the configured model on a few known cases per language job. A job that it fails runs offline."""

from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import suppress

from actors.chat import ability as answering
from actors.matching import ability as matching
from actors.moves import ability as debating
from ingestion.extraction import ability as extraction
from memory.model_abilities import ModelAbilities
from negotiation.parsing import ability as parsing
from parley.errors import LlmError, LlmTruncated, LlmUnavailable
from parley.fallback import LanguageJob
from parley.ports import ChatMessage, ChatModel

type _Check = Callable[[ChatModel], Awaitable[list[str]]]

_PROBE = [ChatMessage(role="user", content="Reply with the word OK.")]
_CHECKS: dict[LanguageJob, _Check] = {
    "extract": extraction.check_ability,
    "match": matching.check_ability,
    "parse": parsing.check_ability,
    "answer": answering.check_ability,
    "debate": debating.check_ability,
}


async def check_abilities(model: ChatModel, results: ModelAbilities) -> AsyncIterator[tuple[bool, str, str]]:
    """Run and store each job's test. An outage says nothing about ability, so it keeps the earlier result.

    Yields:
        For each job: whether the test could run, its title, and the result in words.
    """
    for job, check in _CHECKS.items():
        title = f"model, {job}"
        try:
            failures = await _run_check(check, model)
        except LlmUnavailable as error:
            yield False, title, f"not tested: {error}"
            continue
        except LlmError:
            failures = ["its output was not in the requested format"]
        await results.save(job, passed=not failures)
        yield True, title, f"weak: this job stays offline. Failed: {'; '.join(failures)}" if failures else "passed"


async def _run_check(check: _Check, model: ChatModel, retries: int = 1) -> list[str]:
    """Return the cases that the model failed.

    A timeout can be an outage, or a model that is too slow or never stops writing. It counts against the model only
    if it happens twice, and the endpoint answers a trivial request after each time.

    Raises:
        LlmUnavailable: The endpoint is down, overloaded or rate-limited.
    """
    try:
        return await check(model)
    except LlmUnavailable as error:
        if error.retryable and "status" in error.context:
            raise
        with suppress(LlmTruncated):  # an overlong answer is still an answer
            await model.complete(_PROBE)
        if retries:
            return await _run_check(check, model, retries - 1)
        return [f"it answers short requests, but did not finish this test in two attempts ({error})"]
