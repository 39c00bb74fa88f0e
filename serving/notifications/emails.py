"""Builds notification e-mails and their calendar invitations (iTIP, RFC 5546, over iMIP, RFC 6047)."""

from copy import replace
from email.message import EmailMessage

from memory.notifications.addresses import EmailSettings
from memory.notifications.outbox import FormerAddress
from serving.notifications.calendar_events import FeedEvent, build_icalendar
from serving.notifications.content import NotificationContent
from serving.notifications.mailer import Mailer

_MAX_SUBJECT_LENGTH = 120
_BODY = """{content.title}

{content.text}

Open it in Parley:
{base_url}/{content.link}
"""
_FOOTER = """
Choose what you receive: {base_url}/#/inbox
Unsubscribe: {unsubscribe_url}
"""
_HOW_TO_REVIEW = "In Parley, you can answer each with “Fine”, “Ask me about such things” or “Object”."
_ADDRESS_CHANGE = """The e-mail address of your Parley account ({person}) was {change}.
This address gets no more notifications, and can no longer be used to sign in.

If that was not you, somebody else can read your twin.
Choose "Sign out everywhere else" on your account page, and enter your address again:
{base_url}/#/account

If you cannot sign in, ask the operator of that server.
"""


def compose_address_change(mailer: Mailer, former: FormerAddress, base_url: str) -> EmailMessage:
    """Build the warning to an account's former address. It holds nothing that an intruder could have written."""
    change = "changed" if former.is_replaced else "removed"
    body = _ADDRESS_CHANGE.format(person=former.person, change=change, base_url=base_url)
    return mailer.compose(former.address, f"Your e-mail address for Parley was {change}", body)


def compose_account_notification(
    mailer: Mailer, content: NotificationContent, address: str, base_url: str
) -> EmailMessage:
    """Build a message about the account. It cannot be muted, so it offers no unsubscription."""
    return mailer.compose(address, f"Parley: {content.title}", _BODY.format(content=content, base_url=base_url))


def compose_notification(
    mailer: Mailer, content: NotificationContent, recipient: EmailSettings, base_url: str
) -> EmailMessage:
    """Build the message to a person with a confirmed address, with one-click unsubscription (RFC 8058)."""
    assert recipient.address is not None
    unsubscribe_url = f"{base_url}/email/unsubscribe/{recipient.unsubscribe_token}"
    subject = f"{content.heading}: {content.title}"
    if len(subject) > _MAX_SUBJECT_LENGTH:
        subject = f"{subject[:_MAX_SUBJECT_LENGTH]}..."
    if content.settled:
        listed = [f"{each.title} ({each.project_title})\n{each.fate}\n{each.text}" for each in content.settled]
        content = replace(content, text="\n\n".join([*listed, content.text, _HOW_TO_REVIEW]))
    body = (_BODY + _FOOTER).format(content=content, base_url=base_url, unsubscribe_url=unsubscribe_url)

    message = mailer.compose(recipient.address, subject, body)
    message.set_raw("List-Unsubscribe", f"<{unsubscribe_url}>")  # Folding would turn a long URL into encoded words.
    message["List-Unsubscribe-Post"] = "List-Unsubscribe=One-Click"
    return message


def attach_invitation(message: EmailMessage, event: FeedEvent) -> None:
    """Add a REQUEST or CANCEL for an event. The recipient is its only attendee, so no address is disclosed."""
    method = "CANCEL" if event.status == "CANCELLED" else "REQUEST"
    calendar = build_icalendar([event])
    calendar.add("method", method)
    [component] = calendar.events
    [sender] = message["From"].addresses
    component.add("organizer", f"mailto:{sender.addr_spec}", {"CN": sender.display_name})
    component.add("attendee", f"mailto:{message['To']}", {"PARTSTAT": "NEEDS-ACTION", "RSVP": "FALSE"})
    message.add_alternative(calendar.to_ical().decode(), "calendar", params={"method": method})
