"""Parley's chat bot in Slack, through Slack's own SDK in Socket Mode. `SLACK` is the plug-in."""

from collections.abc import AsyncGenerator
from contextlib import aclosing, asynccontextmanager
from pathlib import Path

from pydantic import BaseModel, Field, SecretStr

from parley_slack.api import build_client, check_bot_token, request_socket_url
from parley_slack.inbox import SlackInbox
from parley_slack.listener import SlackListener
from parley_slack.messenger import SlackMessenger
from serving.bot.messenger import ChatService, Messenger


class SlackSettings(BaseModel):
    """What PARLEY_BOT__SLACK__<FIELD> sets."""

    bot_token: SecretStr = Field(description="The Bot User OAuth Token, which begins with xoxb-")
    app_token: SecretStr = Field(description="An app-level token with connections:write, which begins with xapp-")
    url: str = Field("https://slack.com/api/", description="Where the Web API is")


@asynccontextmanager
async def connect(settings: SlackSettings, folder: Path) -> AsyncGenerator[Messenger]:
    """Check both tokens, and yield a messenger.

    Only its `receive` opens a WebSocket. Slack gives each event to just one of an app's sockets, so that of
    `parley doctor` would take events from the running bot.
    """
    client = build_client(settings.url, settings.bot_token.get_secret_value())
    bot = await check_bot_token(client)
    app_token = settings.app_token.get_secret_value()
    first_url = await request_socket_url(client, app_token)

    inbox = SlackInbox(folder / f"slack-{bot.user}.db")
    async with aclosing(SlackListener(client, app_token, first_url, inbox)) as listener:
        yield SlackMessenger(client, bot, listener, inbox)


SLACK = ChatService(title="Slack", settings=SlackSettings, connect=connect)
