"""Parse emails (.eml, .emlx, .msg) and mailboxes (.mbox).

Only the sender's new text is kept, without quoted or forwarded emails. Attachments are listed but not opened.
"""

import re
import unicodedata
from collections.abc import Iterator
from datetime import datetime
from email import message_from_bytes
from email.errors import HeaderParseError
from email.header import decode_header, make_header
from email.message import Message as Mail
from email.policy import Compat32
from email.utils import getaddresses, parseaddr, parsedate_to_datetime
from pathlib import PurePosixPath
from typing import NamedTuple, cast, override
from zoneinfo import ZoneInfo

from ingestion.parsers.base import (
    Item,
    ParsedDocument,
    ParseOptions,
    RejectedInputError,
    ReplyTo,
    SkipReason,
    TextBuilder,
    clean_line,
    clean_text,
)
from ingestion.parsers.chats.messages import format_author, local_to_utc, no_messages_error
from ingestion.parsers.documents.text import decode_text, get_suffix
from ingestion.parsers.mail.html_body import html_to_text
from ingestion.parsers.mail.mailboxes import ENVELOPE, TRUNCATED_HEADER
from ingestion.parsers.mail.outlook import is_outlook, parse_outlook_message
from ingestion.parsers.mail.quotes import QUOTE_PREFIX, EmailContext, find_quoted_mail, strip_quoted_text

_EMAIL_SUFFIXES = frozenset({".eml", ".emlx", ".mbox", ".mbx"})
_EMLX_LENGTH = re.compile(rb"\A(\d{1,10}) *\r?\n(?=[!-9;-~]{1,60}:)")
"""The byte count that starts an Apple Mail .emlx file. Apple's metadata follows the message."""
_HEADER_BLOCK = re.compile(
    rb"^(?:>?From [^\r\n]{0,300}\r?\n)?((?:[!-9;-~]{1,60}:[^\r\n]{0,2000}\r?\n(?:[ \t][^\r\n]{0,2000}\r?\n)*){2,})"
)
_TRANSPORT_HEADER = re.compile(
    rb"^(?:message-id|mime-version|return-path|received|dkim-signature|x-mailer):", re.I | re.MULTILINE
)
ADDRESS = r"(?!~)[!#-'*+./-9=?A-Z^-~-]{1,64}@[A-Za-z0-9._-]{1,190}"
"""ASCII only, because name matching treats look-alike letters as equal."""
SENDER = re.compile(
    rf'(?P<shown>(?:"(?:[^"\\]|\\.)*"|[^"<>])*)<\s*(?P<in>{ADDRESS})\s*>\s*(?:\([^()]*\))?|(?P<bare>{ADDRESS})'
)
_NAME_IN_COMMENT = re.compile(r"(?P<address>[^\s<>()]*(?: ?@| at )[^<>()]+) \((?P<name>[^<>]+)\)")
"""The older form "address (name)". Pipermail writes it, with " at " for "@" or with a scrambled address."""
_ESCAPED_FROM = re.compile(rb"^>(?=>*From )", re.MULTILINE)
SNIFF_BYTES = 65_536
_CHARSET_SUPERSETS = {
    "iso-8859-1": "cp1252",
    "us-ascii": "utf-8",
    "gb2312": "gb18030",
    "ks_c_5601-1987": "cp949",
    "shift_jis": "cp932",
}
"""The charset that clients really use when they declare a narrower one."""
_MOZILLA_EXPUNGED = 0x8
_MAX_MAILS = 20_000
MAX_PARTS = 100  # MIME parts per email, including nested ones.
_MAX_HEADER_BYTES = 262_144
_MAX_FIELD_LENGTH = 2_000
_MAX_RECIPIENTS = 500  # Per file.
_MAX_ATTACHMENTS = 20  # names of attachments that are listed


class EmailParser:
    """Parser for emails, detected by transport headers, or by any headers plus an email extension."""

    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file is an Outlook message, or starts with an email's headers.

        Unless it has an email extension, one of them must be a transport header such as Message-ID.
        """
        if is_outlook(name, data):
            return True
        head = _unwrap_emlx(data[:SNIFF_BYTES]).lstrip(b"\xef\xbb\xbf \t\r\n")
        fields = _HEADER_BLOCK.match(head)
        if fields is None:
            return False
        named = get_suffix(name) in _EMAIL_SUFFIXES
        return named or _TRANSPORT_HEADER.search(fields[1]) is not None

    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Parse one item per email, skipping spam, drafts and deleted mail.

        Raises:
            RejectedInputError: If no email has new text, or there are too many.
        """
        builder = TextBuilder(name, options)
        items: list[Item] = []
        recipients: dict[str, None] = {}
        unreadable = 0
        empty = 0
        spam = 0
        discarded = 0
        attachments = 0
        quoting = 0

        for number, email in enumerate(_iter_emails(name, data)):
            if number >= _MAX_MAILS:
                raise RejectedInputError(
                    "too_large", f"{name!r} has more than {_MAX_MAILS:,} mails.", "Export a folder or a label of them."
                )
            if email is None:
                unreadable += 1
            elif email.is_spam:
                spam += 1
            elif email.is_discarded:
                discarded += 1
            elif email.text:
                items.append(_render_email(builder, email))
                attachments += len(email.attachments)
                quoting += email.is_shortened
                recipients |= dict.fromkeys(email.recipients)
            elif options.has_llm and email.is_subject_own:
                items.append(_render_email(builder, email._replace(text=email.subject)))
            else:
                empty += 1

        skipped = {
            SkipReason.UNREADABLE: unreadable,
            "Mails marked as spam": spam,
            "Drafts and deleted mails": discarded,
            "Automatic mails and mails without new text": empty,
            "Quoted or forwarded parts and signatures of mails": quoting,
            "Attachments": attachments,
            "Ends of very long mails": data.count(f"\n{TRUNCATED_HEADER}:".encode()),
        }
        if not items and spam:
            raise RejectedInputError(
                "empty", f"{name!r} holds only mails that are marked as spam.", "Export another folder."
            )
        if not items:
            raise no_messages_error(name, skipped)

        if empty:
            builder.add_line(f"({empty:,} mails hold no new words: they only quote, pass on or report.)")
        if unreadable:
            builder.add_line(f"({unreadable:,} mails could not be read.)")
        return ParsedDocument(
            name=name,
            media_type="message/rfc822",
            text=builder.text,
            text_is_upload=False,
            source="mail",
            addressed=tuple(recipients)[:_MAX_RECIPIENTS],
            items=tuple(items),
        ).with_skipped(skipped)


class _Email(NamedTuple):
    """A parsed email. `text` is the sender's new text, and `is_shortened` says whether the body had more."""

    author: str
    recipients: tuple[str, ...]
    subject: str
    at: datetime | None
    key: str
    message_id: str
    reply_to: ReplyTo
    text: str
    attachments: tuple[str, ...]
    is_spam: bool
    is_discarded: bool
    is_shortened: bool
    is_sender_doubtful: bool
    is_subject_own: bool


def _render_email(builder: TextBuilder, email: _Email) -> Item:
    """Append an email's subject, sender, text and attachment names to `builder`, and return its item."""
    builder.add_line(f"# {email.subject or 'Mail'}\n")
    stamp = f"{email.at:%Y-%m-%d %H:%M} UTC, " if email.at is not None else ""
    builder.add_line(f"{stamp}{email.author or 'somebody'}:")
    start, end = builder.add_line(email.text)
    if email.attachments:
        builder.add_line(f"(attached: {', '.join(email.attachments[:_MAX_ATTACHMENTS])})")
    builder.add_line()

    return Item(
        key=email.key,
        kind="message",
        author=email.author,
        own=False if email.is_sender_doubtful else None,
        text=email.text,
        start=start,
        end=end,
        at=email.at,
        thread=email.subject,
        label=email.message_id,
        reply_to=email.reply_to,
    )


def _iter_emails(name: str, data: bytes) -> Iterator[_Email | None]:
    """Yield each parsed email, or None for an unreadable one."""
    if is_outlook(name, data):
        yield _parse_email(name, parse_outlook_message(name, data))
        return
    for raw in _split_messages(data):
        head = re.split(rb"\r?\n\r?\n", raw[: _MAX_HEADER_BYTES + 4], maxsplit=1)[0]
        is_bomb = len(head) > _MAX_HEADER_BYTES or raw.lower().count(b"boundary=") > MAX_PARTS
        yield None if is_bomb else _parse_email(name, raw)


def _split_messages(data: bytes) -> Iterator[bytes]:
    """Yield each raw message of an mbox file without its envelope line, or the one message of another file."""
    data = _unwrap_emlx(data).lstrip(b"\xef\xbb\xbf \t\r\n")
    envelopes = list(ENVELOPE.finditer(data))
    if not envelopes or envelopes[0].start() > 0:
        yield re.sub(rb"\A>?From [^\r\n]*\r?\n", b"", data)
        return
    for number, envelope in enumerate(envelopes):
        end = envelopes[number + 1].start() if number + 1 < len(envelopes) else len(data)
        yield _ESCAPED_FROM.sub(b"", data[envelope.end() : end])


def _unwrap_emlx(data: bytes) -> bytes:
    """Return the message inside an Apple Mail .emlx file. Other data is returned unchanged."""
    match = _EMLX_LENGTH.match(data)
    return data if match is None else data[match.end() : match.end() + int(match[1])]


class _RawHeaders(Compat32):
    """A policy that keeps raw UTF-8 headers (RFC 6532), which `compat32` would replace."""

    @override
    def header_fetch_parse(self, name: str, value: str) -> str:
        """Return a header's value with its raw bytes decoded as UTF-8."""
        return value.encode("utf-8", "surrogateescape").decode("utf-8", "replace")


def _parse_email(name: str, raw: bytes | Mail) -> _Email | None:
    """Parse one email's headers and new text, or return None if it cannot be read."""
    try:
        mail = message_from_bytes(raw, policy=_RawHeaders()) if isinstance(raw, bytes) else raw
        parts = list(_iter_leaf_parts(mail))
        body = "" if _is_automated(mail, parts) else clean_text(_extract_body(name, parts))
        text = body and strip_quoted_text(body, _build_context(mail))
        author, address = _parse_sender(mail)
        message_id = clean_line(_get_header(mail, "Message-ID").strip(" <>"), 250)

        return _Email(
            author=author,
            recipients=tuple(
                format_author(clean_line(display_name, 120), address.lower())
                for display_name, address in _parse_recipients(mail)
            ),
            subject=clean_line(_get_header(mail, "Subject"), 200),
            at=_parse_date(_get_header(mail, "Date")),
            key=f"mail:{address}:{message_id}" if message_id else "",
            message_id=message_id,
            reply_to=_parse_reply(mail, body, text),
            text=text,
            attachments=tuple(filter(None, map(_get_attachment_name, parts))),
            is_spam=_is_spam(name, mail),
            is_discarded=_is_discarded(name, mail),
            is_shortened=len(text.split()) < len(body.split()),
            is_sender_doubtful=_is_sender_doubtful(mail),
            is_subject_own=_is_subject_own(mail) and not _is_automated(mail, parts),
        )
    except (ValueError, LookupError, TypeError, AttributeError, RecursionError, RejectedInputError):
        return None


def _is_subject_own(mail: Mail) -> bool:
    """Return whether the sender wrote a subject, rather than taking it from a mail that they answer or forward."""
    context = _build_context(mail).normalize()
    return bool(context.subject) and not context.is_reply


def _parse_reply(mail: Mail, body: str, new_text: str) -> ReplyTo:
    """Return the ID and the quoted text of the email that this one answers. Both may be empty.

    It is never None, so that a mail is not read as an answer to its neighbour in the mailbox. An inline reply has its
    quotations in its own text.
    """
    is_inline = any(line.lstrip().startswith(QUOTE_PREFIX) for line in new_text.splitlines())
    quote = "" if is_inline else find_quoted_mail(body, new_text, _build_context(mail))
    parents = re.findall(r"<([^<>]+)>", _get_header(mail, "In-Reply-To") or _get_header(mail, "References"))
    return ReplyTo(parent=parents[-1] if parents else "", quote=quote)


def _parse_sender(mail: Mail) -> tuple[str, str]:
    """Return "Ana Sousa (@ana@mail.example)" and the address, which is "" unless there is exactly one.

    To prevent spoofing, the address is matched before decoding, and a display name that looks like an address is
    dropped.
    """
    fields = [" ".join(str(field)[:_MAX_FIELD_LENGTH].split()) for field in mail.get_all("From", [])]
    if fields and (older := _NAME_IN_COMMENT.fullmatch(fields[0])):
        fields[0] = f"{older['name']} <{older['address'].replace(' at ', '@')}>"
    match = SENDER.fullmatch(fields[0]) if len(fields) == 1 else None
    address = (match["in"] or match["bare"]).lower() if match else ""

    named = (match["shown"] or "") if match else next(iter(fields), "").partition("<")[0]
    display_name = clean_line(_decode_field(re.sub(r'\\(.)|"', r"\1", named)), 120)
    if "@" in unicodedata.normalize("NFKC", display_name):
        display_name = ""
    return format_author(display_name, address), address


def _parse_recipients(mail: Mail) -> list[tuple[str, str]]:
    """Return the (display name, address) of everybody in To and Cc."""
    fields = [str(value)[:_MAX_FIELD_LENGTH] for field in ("To", "Cc") for value in mail.get_all(field, [])]
    return [(_decode_field(display_name), address) for display_name, address in getaddresses(fields)]


def _build_context(mail: Mail) -> EmailContext:
    """Collect the people, subject and date from an email's headers, which help to recognise its quotations."""
    fields = [str(value)[:_MAX_FIELD_LENGTH] for field in ("From", "To", "Cc") for value in mail.get_all(field, [])]
    found = getaddresses(fields)
    sent = _parse_date(_get_header(mail, "Date"))
    return EmailContext(
        people=tuple(_decode_field(display_name) for display_name, _ in found),
        subject=_get_header(mail, "Subject"),
        is_reply="In-Reply-To" in mail or "References" in mail,
        addresses=tuple(address for _, address in found if "@" in address),
        sent=sent and sent.date(),
    )


def _iter_leaf_parts(mail: Mail) -> Iterator[Mail]:
    """Yield leaf MIME parts in order. An embedded email counts as one leaf."""
    stack: list[Mail] = [mail]
    seen = 0
    while stack and seen < MAX_PARTS:
        part = stack.pop()
        seen += 1
        payload = part.get_payload()
        if part.get_content_maintype() == "multipart" and isinstance(payload, list):
            stack += reversed(cast("list[Mail]", payload))
        else:
            yield part


def _extract_body(name: str, parts: list[Mail]) -> str:
    """Return the plain text body, falling back to the HTML one."""
    inline = [part for part in parts if part.get_content_disposition() != "attachment" and not part.get_filename()]
    plain = [_decode_part(part) for part in inline if part.get_content_type() == "text/plain"]
    if any(text.strip() for text in plain):
        return "\n".join(plain)
    return "\n\n".join(
        html_to_text(name, _decode_part(part)) for part in inline if part.get_content_type() == "text/html"
    )


def _decode_part(part: Mail) -> str:
    """Decode with the declared charset, falling back to detection."""
    payload = part.get_payload(decode=True)
    data = payload if isinstance(payload, bytes) else b""
    charset = (part.get_content_charset() or "utf-8").lower()
    try:
        return data.decode(_CHARSET_SUPERSETS.get(charset, charset), "strict")
    except (LookupError, UnicodeDecodeError):
        return decode_text("a mail", data)[0] if data else ""


def _is_automated(mail: Mail, parts: list[Mail]) -> bool:
    """Return whether the email is a delivery report or a reply to an invitation."""
    answers = (part.get_param("method", "") for part in parts if part.get_content_type() == "text/calendar")
    return mail.get_content_type() == "multipart/report" or any(str(value).upper() == "REPLY" for value in answers)


def _list_labels(name: str, mail: Mail) -> set[str]:
    """Return the mail's folders, labels and keywords in lower case."""
    folders = [part.removesuffix(".mbox") for part in PurePosixPath(name).parts]
    labels = [*folders, *_get_header(mail, "X-Gmail-Labels").split(",")]
    labels += _get_header(mail, "X-Keywords").replace(",", " ").split()
    return {label.strip(" $").lower() for label in labels}


def _is_discarded(name: str, mail: Mail) -> bool:
    """Return whether the mail was never sent, or was deleted. Thunderbird and mutt only flag a deletion."""
    if _list_labels(name, mail) & {"trash", "bin", "deleted items", "deleted messages", "draft", "drafts"}:
        return True
    if "D" in _get_header(mail, "X-Status"):
        return True
    flags = _get_header(mail, "X-Mozilla-Status")
    return bool(re.fullmatch("[0-9a-fA-F]{4}", flags) and int(flags, 16) & _MOZILLA_EXPUNGED)


def _is_spam(name: str, mail: Mail) -> bool:
    """Return whether a folder, label or filter marks the mail as spam.

    Spam often forges its recipient as the sender.
    """
    verdicts = (_get_header(mail, header).lower() for header in ("X-Spam", "X-Spam-Flag", "X-Spam-Status"))
    return (
        not _list_labels(name, mail).isdisjoint(("spam", "junk", "junk email"))
        or any(verdict.startswith("yes") for verdict in verdicts)
        or _get_header(mail, "X-MS-Exchange-Organization-SCL") in ("5", "6", "7", "8", "9")
    )


def _is_sender_doubtful(mail: Mail) -> bool:
    """Return whether a program wrote the mail (RFC 3834), somebody sent it on another's behalf, or DMARC failed."""
    agent_name, agent_address = parseaddr(_get_header(mail, "Sender"))
    author_name, author_address = parseaddr(_get_header(mail, "From"))
    has_agent = bool(agent_name) and agent_name != author_name and agent_address != author_address
    is_delegated = has_agent and "List-Id" not in mail
    is_generated = _get_header(mail, "Auto-Submitted").lower().startswith("auto-generated")
    return is_generated or is_delegated or "dmarc=fail" in _get_header(mail, "Authentication-Results").lower()


def _get_attachment_name(part: Mail) -> str:
    """Return a part's file name, "a mail" for an unnamed embedded email, or "" if it is no attachment."""
    named = part.get_filename()
    if part.get_content_maintype() == "message":
        named = named or "a mail"
    return clean_line(_decode_field(named), 120) if named else ""


def _get_header(mail: Mail, key: str) -> str:
    """Return a header's decoded value, or "" if it is missing."""
    return _decode_field(str(mail.get(key, "")))


def _decode_field(value: str) -> str:
    """Unfold and decode a header, leaving invalid encoded words as they are."""
    value = " ".join(value[:_MAX_FIELD_LENGTH].split())
    try:
        return str(make_header(decode_header(value)))
    except (ValueError, LookupError, HeaderParseError):
        return value


def _parse_date(text: str) -> datetime | None:
    """Parse a Date header to UTC, or return None if it is invalid or implausible."""
    try:
        return local_to_utc(parsedate_to_datetime(text), ZoneInfo("UTC"))
    except (ValueError, TypeError, IndexError, OverflowError):
        return None
