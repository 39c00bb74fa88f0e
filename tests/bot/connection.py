"""Connects to a local chat service as the server does, from the `settings` of its `ChatNetwork`."""

from contextlib import AbstractAsyncContextManager
from pathlib import Path

from parley.settings import Settings
from serving.bot.messenger import Messenger, open_messenger


def configure_bot(values: dict[str, str], state: Path = Path(".parley")) -> tuple[str, Settings]:
    """Return the name of a network's service, and the settings of a server with a bot on it."""
    fields = dict(values)
    service = fields.pop("service")
    return service, Settings(bot={service: fields}, state=state)


def open_bot(values: dict[str, str], state: Path = Path(".parley")) -> AbstractAsyncContextManager[Messenger]:
    return open_messenger(*configure_bot(values, state))
