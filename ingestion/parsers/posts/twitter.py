"""Parse X's "Download an archive of your data" zip, or one of its tweets.js files."""

import codecs
import json
import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import UTC, datetime, timedelta
from typing import Any

from ingestion.parsers.archives import Archive, is_zip, list_members
from ingestion.parsers.base import ParsedDocument, ParseOptions, RejectedInputError
from ingestion.parsers.chats.messages import parse_utc_timestamp
from ingestion.parsers.json_fields import as_records, get_nested, get_str
from ingestion.parsers.posts.tweets import (
    Tweet,
    build_link_map,
    build_tweet_document,
    classify_tweet,
    clean_tweet_text,
    find_original_id,
    parse_tweet_id,
)
from ingestion.parsers.text_builder import clean_line, text_limit_error

_TWEETS = re.compile(
    r"(?:^|/)(?:(?:tweets?|community-tweet)(?:-part\d+)?|data/js/tweets/\d{4}_\d\d)\.js$", re.IGNORECASE
)
"""Until 2018 there was one file per month."""
_NOTES = re.compile(r"(?:^|/)note-tweet(?:-part\d+)?\.js$", re.IGNORECASE)
_ACCOUNT = re.compile(r"(?:^|/)account\.js$", re.IGNORECASE)
_ASSIGNMENT = re.compile(r"\s*(?:window\.YTD\.\w{1,60}\.part\d{1,6}|Grailbird\.data\.tweets_\d{4}_\d\d)\s*=\s*\[")
_SEPARATOR = re.compile(r"[\s,]*")
_SIGNATURE = re.compile(rb"\s*(?:window\.YTD\.(?P<what>\w{1,60})\.part\d|Grailbird\.data\.tweets_\d)")
_STANDALONE_KINDS = (None, b"tweet", b"tweets", b"community_tweet")
_MAX_BYTES = 100 * 1024 * 1024  # of one member: about 80,000 tweets
_MAX_ENTRIES = 500_000
_WINDOW = 2 * 1024 * 1024  # Characters decoded at a time, and the maximum length of an entry.
_MAX_NOTE_SKEW = 5  # seconds
_MIN_TRUNCATED, _MAX_TRUNCATED = 100, 4_000  # a long tweet is cut after about 275 characters, links count as 23
_LEADING_MENTIONS = re.compile(r"(?:@\w{1,20} +)+")
_TRUNCATION_SUFFIX = re.compile(r"\s*…?(?:\s+https?://\S+)?$")
_TRUNCATED = re.compile(r"…(?:\s+https?://\S+)?$")
_LINK_PATHS = (("entities", "urls"), ("entities", "media"), ("extended_entities", "media"))
_DECODE = json.JSONDecoder().raw_decode

Notes = dict[datetime, list[str]]
"""Full texts of long tweets, by creation time to the second."""


class TwitterArchiveParser:
    """Parser for X archives, detected by `window.YTD` or member names. All tweets are the user's."""

    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file is in this format."""
        return (
            any(map(_TWEETS.search, list_members(name, data))) if is_zip(data) else _match_signature(data) is not None
        )

    def select_members(self, members: Sequence[str]) -> Sequence[str]:
        """Return the tweet, note and account files, or none if there are no tweets."""
        if not any(map(_TWEETS.search, members)):
            return ()
        return [member for member in members if any(kind.search(member) for kind in (_TWEETS, _NOTES, _ACCOUNT))]

    def validate(self, name: str, data: bytes) -> None:
        """Reject a single archive file that does not hold tweets."""
        if (match := _match_signature(data)) and match["what"] not in _STANDALONE_KINDS:
            raise RejectedInputError(
                "unsupported_type",
                f"{name!r} is a part of X's archive that cannot be imported on its own.",
                "Upload the whole zip.",
            )

    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Parse posts, replies and reposts, skipping deleted tweets, likes and direct messages."""
        upload = _Upload(name, data)
        handle, display_name = _load_account(upload)
        notes = _load_notes(upload, options)
        tweets = (_parse_tweet(entry, handle, notes) for entry in upload.iter_entries(_TWEETS))
        media_type = "application/zip" if is_zip(data) else "text/javascript"
        title = f"Tweets by {display_name} ({handle})" if handle else "Tweets"
        document = build_tweet_document(name, media_type, title, tweets, options).replace(saved_by=display_name)
        truncated = (
            0
            if is_zip(data)
            else sum(_TRUNCATED.search(item.text, _MIN_TRUNCATED) is not None for item in document.items)
        )
        warning = f"{truncated:,} long tweets are truncated. Upload the archive's zip for their full text."
        return document.replace(warnings=(warning,)) if truncated else document


def _match_signature(data: bytes) -> re.Match[bytes] | None:
    return _SIGNATURE.match(data[:200].removeprefix(codecs.BOM_UTF8))


class _Upload:
    """A single tweets file, or a zip that is opened once so that its limits cover all reads."""

    def __init__(self, name: str, data: bytes) -> None:
        self.name, self._data = name, data
        self._archive = Archive(name, data) if is_zip(data) else None

    def iter_entries(self, pattern: re.Pattern[str]) -> Iterator[dict[str, Any]]:
        """Yield the objects of all matching members, enforcing the total entry limit."""
        for count, entry in enumerate(self._iter_members(pattern), 1):
            if count > _MAX_ENTRIES:
                raise _entry_limit_error(self.name)
            yield entry

    def _iter_members(self, pattern: re.Pattern[str]) -> Iterator[dict[str, Any]]:
        if self._archive is not None:
            for member in sorted(member for member in self._archive.names() if pattern.search(member)):
                yield from _stream_objects(f"{member} in {self.name}", self._archive.read(member, _MAX_BYTES))
        elif pattern is _TWEETS:
            yield from _stream_objects(self.name, self._data)


def _entry_limit_error(name: str) -> RejectedInputError:
    return RejectedInputError("too_large", f"{name!r} holds more than {_MAX_ENTRIES:,} entries.", "Send it in parts.")


def _stream_objects(name: str, raw: bytes) -> Iterator[dict[str, Any]]:
    """Decode `window.YTD.x.part0 = [...]` incrementally, to bound memory use."""
    decoder = codecs.getincrementaldecoder("utf-8-sig")("replace")
    rest, count, begun = "", 0, False
    for offset in range(0, len(raw), _WINDOW):
        rest += decoder.decode(raw[offset : offset + _WINDOW], offset + _WINDOW >= len(raw))
        if not begun:
            if (assigned := _ASSIGNMENT.match(rest)) is None:
                break
            begun, rest = True, rest[assigned.end() :]
        values, used = _decode_values(rest)
        yield from as_records(values)
        rest, count = rest[used:], count + len(values)
        if rest.startswith("]"):
            return
        if count > _MAX_ENTRIES:
            raise _entry_limit_error(name)
        if len(rest) > _WINDOW:
            break
    raise RejectedInputError(
        "malformed", f"{name!r} is damaged: its list cannot be read.", "Download the archive again."
    )


def _decode_values(text: str) -> tuple[list[object], int]:
    """Return the complete JSON values at the start of the text, and the offset after them."""
    values: list[object] = []
    position = 0
    while True:
        between = _SEPARATOR.match(text, position)
        position = between.end() if between else position
        if len(values) > _MAX_ENTRIES or text[position : position + 1] in ("", "]"):
            return values, position
        try:
            value, position = _DECODE(text, position)
        except (ValueError, RecursionError):  # Incomplete or invalid; the caller decides which.
            return values, position
        values.append(value)


def _load_account(upload: _Upload) -> tuple[str, str]:
    """Return the owner's ("@handle", display name), or empty strings if unknown."""
    for entry in upload.iter_entries(_ACCOUNT):
        if handle := clean_line(get_str(entry, "account", "username"), 40).lstrip("@"):
            return f"@{handle}", clean_line(get_str(entry, "account", "accountDisplayName"), 80) or handle
    return "", ""


def _load_notes(upload: _Upload, options: ParseOptions) -> Notes:
    notes: Notes = defaultdict(list)
    chars = 0
    for entry in upload.iter_entries(_NOTES):
        core = get_nested(entry, "noteTweet", "core")
        at = parse_utc_timestamp(get_str(entry, "noteTweet", "createdAt"))
        if at is not None:
            notes[at].append(note := clean_tweet_text(get_str(core, "text"), build_link_map(get_nested(core, "urls"))))
            chars += len(note)
            if chars > options.limit_chars:
                raise text_limit_error(upload.name, options)
    return notes


def _parse_tweet(entry: dict[str, Any], author: str, notes: Notes) -> Tweet | None:
    """Parse an entry; None if it is not a tweet. Before 2019 there was no `tweet` wrapper."""
    raw = get_nested(entry, "tweet") or entry
    number = parse_tweet_id(get_nested(raw, "id_str")) or parse_tweet_id(get_nested(raw, "id"))
    if number is None:
        return None
    links = build_link_map(*(get_nested(raw, *path) for path in _LINK_PATHS))
    text = clean_tweet_text(get_str(raw, "full_text") or get_str(raw, "text"), links)
    at = _parse_created_at(get_str(raw, "created_at"))
    parent = parse_tweet_id(get_nested(raw, "in_reply_to_status_id_str") or get_nested(raw, "in_reply_to_status_id"))
    kind = classify_tweet(text, retweeted=get_nested(raw, "retweeted_status") is not None, replied=parent is not None)
    full_text = text if kind == "repost" else _restore_full_text(text, at, notes)
    original = _read_original_id(number, get_nested(raw, "edit_info"))
    return Tweet(number, original, kind, author, own=True, text=full_text, at=at, parent=parent)


def _read_original_id(number: int, info: object) -> int:
    """Read `edit_info`, which has `initial` for a first version and `edit` for later ones."""
    if (later := get_nested(info, "edit")) is not None:
        return find_original_id(
            number, get_nested(later, "editControlInitial", "editTweetIds"), get_nested(later, "initialTweetId")
        )
    return find_original_id(number, get_nested(info, "initial", "editTweetIds"))


def _restore_full_text(text: str, at: datetime | None, notes: Notes) -> str:
    """Match a truncated tweet to note-tweet.js by time and prefix, since they share no ID.

    Only tweets.js has a reply's leading mentions.
    """
    if at is None or not notes or not _MIN_TRUNCATED <= len(text) <= _MAX_TRUNCATED:
        return text
    match = _LEADING_MENTIONS.match(text)
    mentions = match[0] if match else ""
    stem = _TRUNCATION_SUFFIX.sub("", text.removeprefix(mentions))
    near = (at + timedelta(seconds=shift) for shift in sorted(range(-_MAX_NOTE_SKEW, _MAX_NOTE_SKEW + 1), key=abs))
    for note in (note for second in near for note in notes.get(second, ())):
        if len(note) > len(stem) >= _MIN_TRUNCATED and note.startswith(stem):
            return mentions + note
    return text


def _parse_created_at(text: str) -> datetime | None:
    """Parse "Wed Nov 25 16:28:07 +0000 2026", or the ISO format of old archives."""
    try:
        return datetime.strptime(text, "%a %b %d %H:%M:%S +0000 %Y").replace(tzinfo=UTC)
    except ValueError:
        return parse_utc_timestamp(text)
