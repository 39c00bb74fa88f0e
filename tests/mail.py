"""A real SMTP server on 127.0.0.1 that keeps what it receives."""

import re
from email import message_from_bytes, policy
from email.message import EmailMessage
from types import SimpleNamespace
from typing import Any, Self

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import Envelope
from icalendar import Calendar

from parley.system.processes import find_free_port
from parley.testing.waiting import wait_for


class MailServer:
    """Answers with `refusals`, such as "451 Later", and then accepts. `options` go to aiosmtpd."""

    def __init__(self, **options: Any) -> None:
        self.messages: list[EmailMessage] = []
        self.refusals: list[str] = []
        port = find_free_port()
        handler = SimpleNamespace(handle_DATA=self._receive)
        self._controller = Controller(handler, "127.0.0.1", port, ready_timeout=60, server_hostname="mail", **options)
        self.settings = {
            "host": "127.0.0.1",
            "port": port,
            "security": "none",
            "sender": "parley@example.org",
        }
        self.env = {f"PARLEY_SMTP__{name.upper()}": str(value) for name, value in self.settings.items()}
        self.env["PARLEY_PAUSE_SCALE"] = "0"

    def __enter__(self) -> Self:
        self._controller.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._controller.stop()

    async def _receive(self, _server: object, _session: object, envelope: Envelope) -> str:
        if self.refusals:
            return self.refusals.pop(0)
        self.messages.append(message_from_bytes(envelope.content, policy=policy.default))
        return "250 OK"

    def wait_for(self, to: str, subject: str = "") -> EmailMessage:
        """Return the latest message to an address whose subject contains `subject`."""
        return wait_for(
            lambda: [message for message in self.messages if message["To"] == to and subject in message["Subject"]],
            f"{to} gets a message about {subject!r}",
        )[-1]


def read_text(message: EmailMessage) -> str:
    return message.get_body(("plain",)).get_content()


def find_link(message: EmailMessage, containing: str = "") -> str:
    return next(link for link in re.findall(r"https?://\S+", read_text(message)) if containing in link)


def read_calendar(message: EmailMessage) -> Calendar | None:
    parts = (part for part in message.walk() if part.get_content_type() == "text/calendar")
    return next((Calendar.from_ical(part.get_content()) for part in parts), None)
