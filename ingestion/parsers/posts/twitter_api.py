"""Parse saved timeline responses of the X API v2."""

import re
from typing import Any

from ingestion.parsers.base import ParsedDocument, ParseOptions, RejectedInputError
from ingestion.parsers.chats.messages import parse_utc_timestamp
from ingestion.parsers.json_fields import as_records, get_nested, get_str, try_parse_json
from ingestion.parsers.posts.tweets import (
    Tweet,
    build_link_map,
    build_tweet_document,
    classify_tweet,
    clean_tweet_text,
    find_original_id,
    parse_tweet_id,
)
from ingestion.parsers.text_builder import clean_line

_API_FIELDS = re.compile(rb'"(?:edit_history_tweet_ids|result_count)"\s{0,8}:')
"""Matches keys only: inside a string value, the quotes would be escaped."""
_LINK_PATHS = (("entities", "urls"), ("note_tweet", "entities", "urls"))


class TwitterApiParser:
    """Parser for one response page or a list of them, detected by fields unique to this API."""

    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file is in this format."""
        head = data[:64].removeprefix(b"\xef\xbb\xbf").lstrip()
        return head.startswith((b"{", b"[")) and _API_FIELDS.search(data) is not None

    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Parse tweets with the same keys, kinds and texts as in the archive.

        `own` stays None, because only the caller knows whether the handle is the user's.
        """
        payload = try_parse_json(data)
        pages = as_records(payload) or as_records([payload])
        if not pages:
            raise RejectedInputError("malformed", f"{name!r} is damaged: it cannot be read as JSON.", "Fetch it again.")
        handles = _index_handles(pages)
        tweets = (_parse_tweet(raw, handles) for page in pages for raw in as_records(page.get("data")))
        title = f"Tweets by {', '.join(sorted(handles.values())[:3])}" if len(handles) == 1 else "Tweets"
        return build_tweet_document(name, "application/json", title, tweets, options)


def _index_handles(pages: list[dict[str, Any]]) -> dict[str, str]:
    """Map the tweets' author IDs to "@handle", ignoring other included users."""
    authors = {get_str(raw, "author_id") for page in pages for raw in as_records(page.get("data"))}
    users = (user for page in pages for user in as_records(get_nested(page, "includes", "users")))
    named = ((get_str(user, "id"), clean_line(get_str(user, "username"), 40).lstrip("@")) for user in users)
    return {number: f"@{handle}" for number, handle in named if handle and number in authors}


def _parse_tweet(raw: dict[str, Any], handles: dict[str, str]) -> Tweet | None:
    number = parse_tweet_id(raw.get("id"))
    if number is None:
        return None
    links = build_link_map(*(get_nested(raw, *path) for path in _LINK_PATHS))
    short = clean_tweet_text(get_str(raw, "text"), links)
    referred = {get_str(each, "type"): each.get("id") for each in as_records(raw.get("referenced_tweets"))}
    kind = classify_tweet(short, retweeted="retweeted" in referred, replied="replied_to" in referred)
    text = short if kind == "repost" else clean_tweet_text(get_str(raw, "note_tweet", "text"), links) or short
    return Tweet(
        id=number,
        original_id=find_original_id(number, raw.get("edit_history_tweet_ids")),
        kind=kind,
        author=handles.get(get_str(raw, "author_id"), ""),
        own=None,
        text=text,
        at=parse_utc_timestamp(get_str(raw, "created_at")),
        parent=parse_tweet_id(referred.get("replied_to")),
    )
