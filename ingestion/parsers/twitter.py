"""Parse X's archive, one of its tweets.js files, or saved responses of its API v2. All give identical items."""

import codecs
import html
import json
import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from copy import replace
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import Any, override

from ingestion.parsers.archives import Archive, is_zip, list_members
from ingestion.parsers.base import (
    Item,
    ParsedDocument,
    ParseOptions,
    Parser,
    RejectedInputError,
    ReplyTo,
    SkipReason,
    TextBuilder,
    clean_line,
    clean_text,
    text_limit_error,
)
from ingestion.parsers.chats.messages import parse_utc_timestamp
from ingestion.parsers.json_fields import as_list, as_records, get_nested, get_str, try_parse_json
from parley.events.imports import ItemKind

_EPOCH = datetime(2010, 11, 4, 1, 42, 54, 657000, tzinfo=UTC)
"""The epoch of Snowflake IDs. Earlier IDs were sequential and encode no time."""
_LAST_SEQUENTIAL_ID = 29_700_859_247
_ID = re.compile(r"[0-9]{1,19}")
_SHORT_LINK = re.compile(r"https?://t\.co/\w{1,30}")
_MEDIA_LINK = re.compile(r"/status/\d+/(?:photo|video)/\d+$")
_HOST = re.compile(r"^https?://(?:www\.|mobile\.)?(?:twitter|x)\.com/", re.IGNORECASE)
_RETWEET = re.compile(r"RT @\w{1,20}: ")
_MAX_LINK_LENGTH = 2_000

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
_MIN_TRUNCATED = 100  # A long tweet is cut after about 275 characters, of which each link counts as 23.
_MAX_TRUNCATED = 4_000
_LEADING_MENTIONS = re.compile(r"(?:@\w{1,20} +)+")
_TRUNCATION_SUFFIX = re.compile(r"\s*…?(?:\s+https?://\S+)?$")
_TRUNCATED = re.compile(r"…(?:\s+https?://\S+)?$")
_LINK_PATHS = (("entities", "urls"), ("entities", "media"), ("extended_entities", "media"))
_DECODE = json.JSONDecoder().raw_decode

Notes = dict[datetime, list[str]]
"""Full texts of long tweets, by creation time to the second."""

_API_FIELDS = re.compile(rb'"(?:edit_history_tweet_ids|result_count)"\s{0,8}:')
"""Matches keys only: inside a string value, the quotes would be escaped."""
_API_LINK_PATHS = (("entities", "urls"), ("note_tweet", "entities", "urls"))


@dataclass(frozen=True, slots=True)
class Tweet:
    """One version of a tweet. Editing gives it a new `id` and keeps `original_id`. It replies to `parent`."""

    id: int
    original_id: int
    kind: ItemKind
    author: str
    own: bool | None
    text: str
    at: datetime | None
    parent: int | None = None

    @property
    def key(self) -> str:
        """The item key, which is stable across edits."""
        return f"twitter:{self.original_id}"


def _parse_tweet_id(value: object) -> int | None:
    """Parse an ID given as a string or number; None if invalid."""
    return int(value) if isinstance(value, str | int) and _ID.fullmatch(str(value)) else None


def _decode_id_time(number: int) -> datetime | None:
    """Return the creation time encoded in a tweet ID; None for IDs from before November 2010."""
    if not _LAST_SEQUENTIAL_ID < number < 1 << 63:
        return None
    return _EPOCH + timedelta(milliseconds=number >> 22)


def _clean_tweet_text(text: str, links: Mapping[str, str]) -> str:
    """Unescape HTML entities, expand t.co links using `links`, and drop links to attached media."""
    return clean_text(_SHORT_LINK.sub(lambda short: _expand_link(short[0], links), html.unescape(text)))


def _expand_link(short: str, links: Mapping[str, str]) -> str:
    """Return a short link's target, the link itself if that is unknown, or "" if it leads to attached media."""
    target = links.get(short, short)
    return "" if _MEDIA_LINK.search(target) else target


def _build_link_map(*lists: object) -> dict[str, str]:
    """Map short links to their targets, given lists of {"url", "expanded_url"} entities.

    Links to twitter.com are rewritten to x.com, so that old and new exports give the same text.
    """
    links: dict[str, str] = {}
    for entities in lists:
        for entity in as_records(entities):
            short = entity.get("url") or entity.get("shortUrl")
            target = entity.get("expanded_url") or entity.get("expandedUrl")
            if isinstance(short, str) and isinstance(target, str) and 0 < len(target) <= _MAX_LINK_LENGTH:
                links[short] = _HOST.sub("https://x.com/", target)
    return links


def _classify_tweet(text: str, *, retweeted: bool, replied: bool) -> ItemKind:
    """Classify a tweet as a repost, reply or post. Quote tweets are posts."""
    if retweeted or _RETWEET.match(text):
        return "repost"
    return "reply" if replied or text.startswith("@") else "post"


def _build_tweet_document(
    name: str, media_type: str, title: str, tweets: Iterable[Tweet | None], options: ParseOptions
) -> ParsedDocument:
    """Render the latest version of each tweet, oldest first. None counts as an unreadable tweet.

    Args:
        name: The name of the uploaded file.
        title: The heading on the document's first line.

    Raises:
        RejectedInputError: If there are no tweets or too much text.
    """
    newest, skipped = _select_latest_versions(name, tweets, options)
    if not newest:
        raise RejectedInputError(
            "no_text", f"{name!r} holds no tweets.", "Request the archive again, or send another part of it."
        )

    builder = TextBuilder(name, options)
    builder.add_line(f"# {title}")
    items = [_render_tweet(tweet, builder) for _, tweet in sorted(newest.items())]
    return ParsedDocument(
        name=name,
        media_type=media_type,
        text=builder.text,
        text_is_upload=False,
        source="twitter",
        items=tuple(items),
    ).with_skipped(skipped)


def _select_latest_versions(
    name: str, tweets: Iterable[Tweet | None], options: ParseOptions
) -> tuple[dict[int, Tweet], Counter[str]]:
    """Return each tweet's latest version by original ID, and counts of the older, empty and unreadable ones.

    Raises `RejectedInputError` as soon as their text exceeds `options.limit_chars`.
    """
    newest: dict[int, Tweet] = {}
    chars = 0
    skipped: Counter[str] = Counter()
    for tweet in tweets:
        if tweet is None or not tweet.text:
            skipped[SkipReason.NO_TEXT if tweet else SkipReason.UNREADABLE] += 1
            continue

        known = newest.get(tweet.original_id)
        skipped[SkipReason.DUPLICATE] += known is not None
        if known is None or tweet.id > known.id:
            chars += len(tweet.text) - (len(known.text) if known else 0)
            if chars > options.limit_chars:
                raise text_limit_error(name, options)
            newest[tweet.original_id] = tweet
    return newest, skipped


def _render_tweet(tweet: Tweet, builder: TextBuilder) -> Item:
    """Append a tweet with a header line to `builder`, and return its item.

    An edited or undated tweet is dated by its original ID, whose time without the fraction equals `created_at`.
    """
    edited = tweet.id != tweet.original_id
    at = tweet.at
    if at is None or edited:
        id_time = _decode_id_time(tweet.original_id)
        at = id_time.replace(microsecond=0) if id_time else None

    when = f"{at:%Y-%m-%d %H:%M} UTC" if at else "undated"
    builder.add(f"\n[{when}] {tweet.author} {tweet.kind}\n")
    start, end = builder.add_line(tweet.text)
    return Item(
        key=tweet.key,
        kind=tweet.kind,
        author=tweet.author,
        own=tweet.own,
        text=tweet.text,
        start=start,
        end=end,
        at=at,
        revised_at=_decode_id_time(tweet.id) if edited else None,
        reply_to=ReplyTo(parent=f"twitter:{tweet.parent}") if tweet.parent else None,
    )


def _find_original_id(current_id: int, versions: object, initial: object = None) -> int:
    """Return a tweet's ID before any edit: the smallest of `current_id`, `initial` and `versions`."""
    known = [number for value in (initial, *as_list(versions)) if (number := _parse_tweet_id(value)) is not None]
    return min([current_id, *known])


class TwitterArchiveParser(Parser):
    """Parser for X archives, detected by `window.YTD` or member names. All tweets are the user's."""

    @override
    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file is a zip with a tweets file, or starts like a script from X's archive."""
        if is_zip(data):
            return any(map(_TWEETS.search, list_members(name, data)))
        return _match_signature(data) is not None

    @override
    def select_members(self, members: Sequence[str]) -> Sequence[str]:
        """Return the tweet, note and account files, or none if there are no tweets."""
        if not any(map(_TWEETS.search, members)):
            return ()
        return [member for member in members if any(kind.search(member) for kind in (_TWEETS, _NOTES, _ACCOUNT))]

    @override
    def validate(self, name: str, data: bytes) -> None:
        """Reject a single archive file that does not hold tweets."""
        if (match := _match_signature(data)) and match["what"] not in _STANDALONE_KINDS:
            raise RejectedInputError(
                "unsupported_type",
                f"{name!r} is a part of X's archive that cannot be imported on its own.",
                "Upload the whole zip.",
            )

    @override
    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Parse posts, replies and reposts, skipping deleted tweets, likes and direct messages."""
        upload = _Upload(name, data)
        handle, display_name = _load_account(upload)
        notes = _load_notes(upload, options)
        tweets = (_parse_tweet(entry, handle, notes) for entry in upload.iter_entries(_TWEETS))

        media_type = "application/zip" if is_zip(data) else "text/javascript"
        title = f"Tweets by {display_name} ({handle})" if handle else "Tweets"
        document = replace(_build_tweet_document(name, media_type, title, tweets, options), saved_by=display_name)
        if is_zip(data):
            return document

        truncated = sum(_TRUNCATED.search(item.text, _MIN_TRUNCATED) is not None for item in document.items)
        warning = f"{truncated:,} long tweets are truncated. Upload the archive's zip for their full text."
        return replace(document, warnings=(warning,)) if truncated else document


def _match_signature(data: bytes) -> re.Match[bytes] | None:
    """Match the JavaScript assignment with which each file of an archive starts."""
    return _SIGNATURE.match(data[:200].removeprefix(codecs.BOM_UTF8))


class _Upload:
    """A single tweets file, or a zip that is opened once so that its limits cover all reads."""

    def __init__(self, name: str, data: bytes) -> None:
        self.name = name
        self._data = data
        self._archive = Archive(name, data) if is_zip(data) else None

    def iter_entries(self, pattern: re.Pattern[str]) -> Iterator[dict[str, Any]]:
        """Yield the objects in the members whose names match. Raise `RejectedInputError` beyond `_MAX_ENTRIES`."""
        for count, entry in enumerate(self._iter_members(pattern), 1):
            if count > _MAX_ENTRIES:
                raise _entry_limit_error(self.name)
            yield entry

    def _iter_members(self, pattern: re.Pattern[str]) -> Iterator[dict[str, Any]]:
        """Yield the objects in the members whose names match. A single uploaded file counts as a tweets file."""
        if self._archive is not None:
            for member in sorted(member for member in self._archive.names() if pattern.search(member)):
                yield from _stream_objects(f"{member} in {self.name}", self._archive.read(member, _MAX_BYTES))
        elif pattern is _TWEETS:
            yield from _stream_objects(self.name, self._data)


def _entry_limit_error(name: str) -> RejectedInputError:
    return RejectedInputError("too_large", f"{name!r} holds more than {_MAX_ENTRIES:,} entries.", "Send it in parts.")


def _stream_objects(name: str, raw: bytes) -> Iterator[dict[str, Any]]:
    """Yield the objects in `window.YTD.x.part0 = [...]`, decoding it incrementally to bound memory use.

    Raises `RejectedInputError` if the list is damaged or too long.
    """
    decoder = codecs.getincrementaldecoder("utf-8-sig")("replace")
    rest = ""
    count = 0
    begun = False
    for offset in range(0, len(raw), _WINDOW):
        rest += decoder.decode(raw[offset : offset + _WINDOW], offset + _WINDOW >= len(raw))
        if not begun:
            if (assigned := _ASSIGNMENT.match(rest)) is None:
                break
            begun = True
            rest = rest[assigned.end() :]

        values, used = _decode_values(rest)
        yield from as_records(values)
        rest = rest[used:]
        count += len(values)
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
        except ValueError, RecursionError:  # Incomplete or invalid; the caller decides which.
            return values, position
        values.append(value)


def _load_account(upload: _Upload) -> tuple[str, str]:
    """Return the owner's ("@handle", display name), or empty strings if unknown."""
    for entry in upload.iter_entries(_ACCOUNT):
        if handle := clean_line(get_str(entry, "account", "username"), 40).lstrip("@"):
            return f"@{handle}", clean_line(get_str(entry, "account", "accountDisplayName"), 80) or handle
    return "", ""


def _load_notes(upload: _Upload, options: ParseOptions) -> Notes:
    """Return the full texts of long tweets from note-tweet.js, by their time of creation.

    Raises `RejectedInputError` if they exceed `options.limit_chars`.
    """
    notes: Notes = defaultdict(list)
    chars = 0
    for entry in upload.iter_entries(_NOTES):
        core = get_nested(entry, "noteTweet", "core")
        at = parse_utc_timestamp(get_str(entry, "noteTweet", "createdAt"))
        if at is not None:
            links = _build_link_map(get_nested(core, "urls"))
            note = _clean_tweet_text(get_str(core, "text"), links)
            notes[at].append(note)
            chars += len(note)
            if chars > options.limit_chars:
                raise text_limit_error(upload.name, options)
    return notes


def _parse_tweet(entry: dict[str, Any], author: str, notes: Notes) -> Tweet | None:
    """Convert an archive's record to a tweet of the user's, or return None if it has no valid ID.

    A truncated tweet gets its full text from `notes`. Before 2019 there was no `tweet` wrapper.
    """
    raw = get_nested(entry, "tweet") or entry
    number = _parse_tweet_id(get_nested(raw, "id_str")) or _parse_tweet_id(get_nested(raw, "id"))
    if number is None:
        return None

    links = _build_link_map(*(get_nested(raw, *path) for path in _LINK_PATHS))
    text = _clean_tweet_text(get_str(raw, "full_text") or get_str(raw, "text"), links)
    at = _parse_created_at(get_str(raw, "created_at"))
    parent = _parse_tweet_id(get_nested(raw, "in_reply_to_status_id_str") or get_nested(raw, "in_reply_to_status_id"))
    kind = _classify_tweet(text, retweeted=get_nested(raw, "retweeted_status") is not None, replied=parent is not None)
    full_text = text if kind == "repost" else _restore_full_text(text, at, notes)
    original = _read_original_id(number, get_nested(raw, "edit_info"))
    return Tweet(number, original, kind, author, own=True, text=full_text, at=at, parent=parent)


def _read_original_id(number: int, info: object) -> int:
    """Return a tweet's ID before any edit, given its current ID and its `edit_info`.

    That has the key `initial` for a first version, and `edit` for later ones.
    """
    if (later := get_nested(info, "edit")) is not None:
        versions = get_nested(later, "editControlInitial", "editTweetIds")
        return _find_original_id(number, versions, get_nested(later, "initialTweetId"))
    return _find_original_id(number, get_nested(info, "initial", "editTweetIds"))


def _restore_full_text(text: str, at: datetime | None, notes: Notes) -> str:
    """Return the full text of a truncated tweet from `notes`, or else `text` itself.

    They are matched by time and prefix, since they share no ID. Only tweets.js has a reply's leading mentions.
    """
    if at is None or not notes or not _MIN_TRUNCATED <= len(text) <= _MAX_TRUNCATED:
        return text

    match = _LEADING_MENTIONS.match(text)
    mentions = match[0] if match else ""
    stem = _TRUNCATION_SUFFIX.sub("", text.removeprefix(mentions))

    for shift in sorted(range(-_MAX_NOTE_SKEW, _MAX_NOTE_SKEW + 1), key=abs):
        for note in notes.get(at + timedelta(seconds=shift), ()):
            if len(note) > len(stem) >= _MIN_TRUNCATED and note.startswith(stem):
                return mentions + note
    return text


def _parse_created_at(text: str) -> datetime | None:
    """Parse "Wed Nov 25 16:28:07 +0000 2026", or the ISO format of old archives."""
    try:
        return datetime.strptime(text, "%a %b %d %H:%M:%S +0000 %Y").replace(tzinfo=UTC)
    except ValueError:
        return parse_utc_timestamp(text)


class TwitterApiParser(Parser):
    """Parser for one response page or a list of them, detected by fields unique to this API."""

    @override
    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file is JSON with the key "edit_history_tweet_ids" or "result_count"."""
        head = data[:64].removeprefix(b"\xef\xbb\xbf").lstrip()
        return head.startswith((b"{", b"[")) and _API_FIELDS.search(data) is not None

    @override
    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Parse tweets with the same keys, kinds and texts as in the archive.

        `own` stays None, because only the caller knows whether the handle is the user's.
        """
        payload = try_parse_json(data)
        pages = as_records(payload) or as_records([payload])
        if not pages:
            raise RejectedInputError("malformed", f"{name!r} is damaged: it cannot be read as JSON.", "Fetch it again.")

        handles = _index_handles(pages)
        tweets = (_parse_api_tweet(raw, handles) for page in pages for raw in as_records(page.get("data")))
        title = f"Tweets by {', '.join(sorted(handles.values())[:3])}" if len(handles) == 1 else "Tweets"
        return _build_tweet_document(name, "application/json", title, tweets, options)


def _index_handles(pages: list[dict[str, Any]]) -> dict[str, str]:
    """Map the tweets' author IDs to "@handle", ignoring other included users."""
    authors = {get_str(raw, "author_id") for page in pages for raw in as_records(page.get("data"))}
    users = (user for page in pages for user in as_records(get_nested(page, "includes", "users")))
    named = ((get_str(user, "id"), clean_line(get_str(user, "username"), 40).lstrip("@")) for user in users)
    return {number: f"@{handle}" for number, handle in named if handle and number in authors}


def _parse_api_tweet(raw: dict[str, Any], handles: dict[str, str]) -> Tweet | None:
    """Convert a tweet of the API, or return None if its ID is invalid. `handles` are by author ID."""
    number = _parse_tweet_id(raw.get("id"))
    if number is None:
        return None

    links = _build_link_map(*(get_nested(raw, *path) for path in _API_LINK_PATHS))
    short = _clean_tweet_text(get_str(raw, "text"), links)
    references = as_records(raw.get("referenced_tweets"))
    referred = {get_str(reference, "type"): reference.get("id") for reference in references}
    kind = _classify_tweet(short, retweeted="retweeted" in referred, replied="replied_to" in referred)
    text = short if kind == "repost" else _clean_tweet_text(get_str(raw, "note_tweet", "text"), links) or short
    return Tweet(
        id=number,
        original_id=_find_original_id(number, raw.get("edit_history_tweet_ids")),
        kind=kind,
        author=handles.get(get_str(raw, "author_id"), ""),
        own=None,
        text=text,
        at=parse_utc_timestamp(get_str(raw, "created_at")),
        parent=_parse_tweet_id(referred.get("replied_to")),
    )
