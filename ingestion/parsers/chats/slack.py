"""Parse a Slack workspace export: a zip with users.json and one file per channel and day."""

import re
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime
from pathlib import PurePosixPath
from typing import override

from ingestion.parsers.archives import Archive, is_zip, list_members
from ingestion.parsers.base import ParsedDocument, ParseOptions, RejectedInputError, ReplyTo, SkipReason
from ingestion.parsers.chats.messages import (
    ChatParser,
    ExportedMessage,
    MessageCollector,
    build_chat_document,
    clean_name,
    format_author,
    format_quote,
    from_unix_time,
)
from ingestion.parsers.json_fields import (
    Record,
    as_records,
    get_record,
    get_str,
    iter_records,
    parse_records,
    try_parse_json,
)

SIGNATURE = re.compile(rb"(?:\xef\xbb\xbf)?\s*\[\s*\{")
TIMESTAMP_FIELD = re.compile(rb'"ts"\s*:\s*"\d{10}\.\d{6}"')
USER_SUBTYPES = frozenset({"", "thread_broadcast", "me_message", "file_share"})
DAY_FILE = re.compile(r"(?:.*/)?(?P<channel>[^/]+)/\d{4}-\d\d-\d\d\.json")
MARKUP = re.compile(r"<(?P<kind>[@#!]?)(?P<what>[^<>|]{1,2000})(?:\|(?P<shown>[^<>]{0,500}))?>")
UserNames = Mapping[str, str]


class SlackParser(ChatParser):
    """Parser for a Slack zip or one of its daily files."""

    @override
    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file is a zip with users.json and daily files, or a JSON list with Slack's timestamps."""
        if is_zip(data):
            return bool(self.select_members(list_members(name, data)))
        return SIGNATURE.match(data) is not None and TIMESTAMP_FIELD.search(data) is not None

    @override
    def select_members(self, members: Sequence[str]) -> Sequence[str]:
        """Return all members if there are daily files and a users.json."""
        has_users = any(member.lower().endswith("users.json") for member in members)
        return members if has_users and any(map(DAY_FILE.fullmatch, members)) else ()

    @override
    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Parse user messages.

        Raises:
            RejectedInputError: With code `malformed` for a daily file without user profiles.
        """
        collector = MessageCollector()
        if is_zip(data):
            archive = Archive(name, data)
            users_file = min(archive.find("users.json"), key=len)
            names = _index_users(as_records(try_parse_json(archive.read(users_file))))
            for member in sorted(archive.names()):
                if day := DAY_FILE.fullmatch(member):
                    _collect_messages(collector, parse_records(archive.read(member)), names, day["channel"])
        else:
            messages = parse_records(data)
            profiles = (get_record(message, "user_profile") | {"id": message.get("user")} for message in messages)
            names = _index_users(profiles)
            if any(messages) and not names:
                raise RejectedInputError(
                    "malformed",
                    f"{name!r} does not say who wrote: Slack keeps the names in users.json.",
                    "Upload the export's whole zip.",
                )
            _collect_messages(collector, messages, names, PurePosixPath(name.replace("\\", "/")).parent.name)

        return build_chat_document(name, "application/json", "slack", collector, options)


def _index_users(users: Iterator[Record] | list[Record]) -> dict[str, str]:
    """Map user IDs to "Ben Hall (@ben)", from users.json or from profiles embedded in messages."""
    names: dict[str, str] = {}
    for user in users:
        profile = get_record(user, "profile") | user
        real_name = clean_name(get_str(profile, "real_name"))
        handle = clean_name(get_str(profile, "display_name")) or clean_name(get_str(profile, "name"))
        if author := format_author(real_name, handle):
            names[get_str(user, "id")] = author
    return names


def _collect_messages(collector: MessageCollector, messages: list[Record], names: UserNames, channel: str) -> None:
    """Add a channel's user messages to `collector`, and count notices and unreadable records as skipped."""
    for message in messages:
        user = get_str(message, "user")
        text = get_str(message, "text")
        is_notice = get_str(message, "subtype") not in USER_SUBTYPES or text.startswith((f"<@{user}> ", f"<@{user}|"))
        if get_str(message, "type") == "message" and user and not is_notice:
            collector.add(_parse_message(message, names, clean_name(channel)))
        else:
            collector.skip(SkipReason.SYSTEM if message else SkipReason.UNREADABLE)


def _parse_message(message: Record, names: UserNames, channel: str) -> ExportedMessage | None:
    """Convert a message, with those that it shares as quotations. Return None if its timestamp is invalid."""
    user = get_str(message, "user")
    ts = get_str(message, "ts")
    at = _parse_time(ts)
    if at is None:
        return None

    revised = _parse_time(get_str(get_record(message, "edited"), "ts"))
    root = get_str(message, "thread_ts")
    is_reply = root not in ("", ts)
    text = get_str(message, "text")
    for attachment in filter(None, iter_records(message, "attachments")):
        if attachment.get("is_share") or attachment.get("is_msg_unfurl"):
            text += format_quote(f"{get_str(attachment, 'author_name') or 'somebody'}: {get_str(attachment, 'text')}")

    return ExportedMessage(
        author=names.get(user, user),
        text=_resolve_markup(text, names),
        at=at,
        key=f"slack:{user}:{ts}",
        kind="reply" if is_reply else "message",
        revised_at=revised,
        thread=f"#{channel}" if channel else "",
        label=f"{channel}/{ts}",
        reply_to=ReplyTo(root=f"{channel}/{root}") if is_reply else None,
    )


def _parse_time(ts: str) -> datetime | None:
    """Parse a Slack timestamp such as "1714559520.000100", or return None."""
    return from_unix_time(float(ts)) if re.fullmatch(r"\d{1,12}\.\d{1,9}", ts, re.ASCII) else None


def _resolve_markup(text: str, names: UserNames) -> str:
    """Replace mention and link markup with display text, and undo Slack's escaping."""
    plain = MARKUP.sub(lambda match: _format_reference(match, names), text)
    return plain.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&")


def _format_reference(match: re.Match[str], names: UserNames) -> str:
    """Return the text that Slack shows for a `MARKUP` match: "@name", "#channel" or a link's label."""
    if match["kind"] == "@":
        return f"@{names.get(match['what'], match['shown'] or 'somebody').partition(' (@')[0]}"
    return {"#": "#", "!": "@"}.get(match["kind"], "") + (match["shown"] or match["what"])
