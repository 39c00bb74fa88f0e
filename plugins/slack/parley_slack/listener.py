"""Socket Mode: a WebSocket that the bot opens to Slack, so that it needs no public address.

Source: https://docs.slack.dev/apis/events-api/using-socket-mode
"""

import asyncio
import logging

from slack_sdk.socket_mode.aiohttp import SocketModeClient
from slack_sdk.socket_mode.async_client import AsyncBaseSocketModeClient
from slack_sdk.socket_mode.request import SocketModeRequest
from slack_sdk.socket_mode.response import SocketModeResponse
from slack_sdk.web.async_client import AsyncWebClient

from parley_slack.api import SDK_LOG, request_socket_url, translate_errors
from parley_slack.events import read_payload
from parley_slack.inbox import SlackInbox

log = logging.getLogger(__name__)

_CONNECT_S = 15


class SlackListener:
    """Puts what people do into the inbox. `first_url` is that of a WebSocket which has not been used."""

    def __init__(self, client: AsyncWebClient, app_token: str, first_url: str, inbox: SlackInbox) -> None:
        self._client = client
        self._app_token = app_token
        self._unused_url = first_url
        self._inbox = inbox
        self._socket: SocketModeClient | None = None

    async def stay_connected(self) -> None:
        """Open a WebSocket, unless one is open. Raises `ChatOutage`, or `ChatRefusal` for a wrong token.

        The SDK replaces a socket when Slack asks for that. But if the new one fails to open, it tries the same
        short-lived URL for ever. So a client that is found without a socket is replaced.
        """
        if self._socket and await self._socket.is_connected():
            return
        await self.aclose()

        url = self._unused_url or await request_socket_url(self._client, self._app_token)
        self._unused_url = ""
        self._socket = SocketModeClient(self._app_token, SDK_LOG, self._client, auto_reconnect_enabled=False)
        self._socket.wss_uri = url
        self._socket.socket_mode_request_listeners.append(self._accept)
        with translate_errors():
            await asyncio.wait_for(self._socket.connect(), _CONNECT_S)

    async def aclose(self) -> None:
        """Close the WebSocket, if there is one."""
        if self._socket:
            await self._socket.close()

    async def _accept(self, socket: AsyncBaseSocketModeClient, request: SocketModeRequest) -> None:
        """Store an envelope's event, and only then acknowledge it. Slack repeats an event until that happens."""
        try:
            if event := read_payload(request.payload):
                await self._inbox.add(event)
        except Exception as error:  # noqa: BLE001 - The SDK would log it with the event's words.
            log.error("an event from Slack was not accepted", extra={"error": type(error).__name__})
            return
        await socket.send_socket_mode_response(SocketModeResponse(request.envelope_id))
