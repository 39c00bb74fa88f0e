"""A tweet model shared by the archive and API parsers, so that both produce identical items."""

import html
import re
from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from ingestion.parsers.base import Item, ParsedDocument, ParseOptions, RejectedInputError, ReplyTo, SkipReason
from ingestion.parsers.json_fields import as_list, as_records
from ingestion.parsers.text_builder import TextBuilder, clean_text, text_limit_error
from parley.events.imports import ItemKind

_EPOCH = datetime(2010, 11, 4, 1, 42, 54, 657000, tzinfo=UTC)
"""The epoch of Snowflake IDs. Earlier IDs were sequential and encode no time."""
_LAST_SEQUENTIAL_ID = 29_700_859_247
_ID = re.compile(r"\d{1,19}")
_SHORT_LINK = re.compile(r"https?://t\.co/\w{1,30}")
_MEDIA_LINK = re.compile(r"/status/\d+/(?:photo|video)/\d+$")
_HOST = re.compile(r"^https?://(?:www\.|mobile\.)?(?:twitter|x)\.com/", re.IGNORECASE)
_RETWEET = re.compile(r"RT @\w{1,20}: ")
_MAX_LINK_LENGTH = 2_000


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


def parse_tweet_id(value: object) -> int | None:
    """Parse an ID given as a string or number; None if invalid."""
    if isinstance(value, bool) or not isinstance(value, (str, int)):
        return None
    text = value if isinstance(value, str) else str(value) if 0 <= value < 1 << 63 else ""
    return int(text) if _ID.fullmatch(text) and text.isascii() else None


def decode_id_time(number: int) -> datetime | None:
    """Return the creation time encoded in a tweet ID; None for IDs from before November 2010."""
    if not _LAST_SEQUENTIAL_ID < number < 1 << 63:
        return None
    return _EPOCH + timedelta(milliseconds=number >> 22)


def clean_tweet_text(text: str, links: Mapping[str, str]) -> str:
    """Unescape HTML entities, expand t.co links using `links`, and drop links to attached media."""
    return clean_text(_SHORT_LINK.sub(lambda short: _expand_link(short[0], links), html.unescape(text)))


def _expand_link(short: str, links: Mapping[str, str]) -> str:
    target = links.get(short, short)
    return "" if _MEDIA_LINK.search(target) else target


def build_link_map(*lists: object) -> dict[str, str]:
    """Map short links to their targets, given lists of {"url", "expanded_url"} entities.

    Links to twitter.com are rewritten to x.com, so that old and new exports give the same text.
    """
    links: dict[str, str] = {}
    for entry in (entry for entities in lists for entry in as_records(entities)):
        short = entry.get("url") or entry.get("shortUrl")
        long = entry.get("expanded_url") or entry.get("expandedUrl")
        if isinstance(short, str) and isinstance(long, str) and 0 < len(long) <= _MAX_LINK_LENGTH:
            links[short] = _HOST.sub("https://x.com/", long)
    return links


def classify_tweet(text: str, *, retweeted: bool, replied: bool) -> ItemKind:
    """Classify a tweet as a repost, reply or post. Quote tweets are posts."""
    if retweeted or _RETWEET.match(text):
        return "repost"
    return "reply" if replied or text.startswith("@") else "post"


def build_tweet_document(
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
    """Index the latest versions by original ID and count the rest, enforcing the text limit while streaming."""
    newest: dict[int, Tweet] = {}
    chars, skipped = 0, Counter[str]()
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
    """Append a header and the text. `created_at` equals the ID's time without the fraction."""
    edited = tweet.id != tweet.original_id
    id_time = decode_id_time(tweet.original_id)
    at = tweet.at if tweet.at is not None and not edited else id_time.replace(microsecond=0) if id_time else None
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
        revised_at=decode_id_time(tweet.id) if edited else None,
        reply_to=ReplyTo(parent=f"twitter:{tweet.parent}") if tweet.parent else None,
    )


def find_original_id(current_id: int, versions: object, initial: object = None) -> int:
    """Return a tweet's ID before any edit: the smallest of `current_id`, `initial` and `versions`."""
    known = [number for value in (initial, *as_list(versions)) if (number := parse_tweet_id(value)) is not None]
    return min([current_id, *known])
