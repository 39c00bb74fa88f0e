"""What a member reads in a chat if their words are refused."""

from unittest.mock import AsyncMock, Mock

import pytest

from parley.errors import RequestError
from serving.bot import conversation, router


@pytest.mark.parametrize(
    ("error", "cause"),
    [
        (RequestError("This is restricted to: a guest of the room.", 403, "Use a token."), "may no longer take part"),
        (RequestError("This room has closed.", 409, "Reopen it."), "This room has closed."),
    ],
)
async def test_the_twin_keeps_refused_words_and_no_access_rule_is_quoted(
    error: RequestError, cause: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    confide = AsyncMock()
    monkeypatch.setattr(conversation, "confide", confide)
    monkeypatch.setitem(router._ACTIONS, "answer", AsyncMock(side_effect=error))
    await router._send_or_confide(Mock(), Mock(), "answer")
    assert cause in confide.call_args.kwargs["cause"]
