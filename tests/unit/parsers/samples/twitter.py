"""The same tweets in an archive and in a page of the API."""

import io
import json
import zipfile
from datetime import UTC, datetime
from typing import Any

from ingestion.parsers.base import Item, ParsedDocument

EDITED_AT = datetime(2026, 11, 25, 16, 40, 30, 250000, tzinfo=UTC)
EPOCH = datetime(2010, 11, 4, 1, 42, 54, 657000, tzinfo=UTC)


def snowflake(at: datetime, sequence: int = 7) -> str:
    """An id as Twitter gives it at that time."""
    return str((int((at - EPOCH).total_seconds() * 1000 + 0.5) << 22) + sequence)


POSTED = datetime(2026, 11, 25, 16, 28, 7, tzinfo=UTC)
PLAIN, REPLY, REPOST, QUOTE, FIRST = (snowflake(POSTED, number) for number in range(1, 6))
SECOND = snowflake(EDITED_AT)
LONG = snowflake(POSTED, 9)
NOTE = "I have been thinking about trains again. " * 12 + "Night trains &amp; ferries beat planes: https://t.co/llll"
CUT = NOTE[:274].rstrip() + "… https://t.co/self"
LINKS = [{"url": "https://t.co/aaaa", "expanded_url": "https://ana.example/ramen?a=1&lt=2", "indices": ["5", "28"]}]
QUOTED = [{"url": "https://t.co/qqqq", "expanded_url": "https://twitter.com/mia/status/77", "indices": ["5", "28"]}]
PICTURE = {"url": "https://t.co/pppp", "expanded_url": f"https://twitter.com/ana_c/status/{PLAIN}/photo/1"}
LONG_LINKS = [{"url": "https://t.co/llll", "expanded_url": "https://trains.example/"}]


def tweet(number: str, text: str, **fields: Any) -> dict[str, Any]:
    """One entry of tweets.js, with the fields that every one of them has."""
    base: dict[str, Any] = {
        "edit_info": {"initial": {"editTweetIds": [number], "editableUntil": "2026-11-25T17:28:07.000Z"}},
        "retweeted": False,
        "source": '<a href="https://mobile.example" rel="nofollow">Web</a>',
        "entities": {"user_mentions": [], "urls": [], "symbols": [], "hashtags": []},
        "id_str": number,
        "id": number,
        "created_at": "Wed Nov 25 16:28:07 +0000 2026",
        "full_text": text,
        "lang": "en",
    }
    return {"tweet": base | fields}


def edited() -> dict[str, Any]:
    control = {"initialTweetId": FIRST, "editControlInitial": {"editTweetIds": [FIRST, SECOND]}}
    return tweet(
        SECOND,
        "I moved to Braga",
        edit_info={"edit": control},
        created_at="Wed Nov 25 16:40:30 +0000 2026",
    )


ENTITIES: dict[str, Any] = {"urls": LINKS, "media": [PICTURE]}
TWEETS = [
    tweet(PLAIN, "Ramen &amp; maps: https://t.co/aaaa https://t.co/pppp", entities=ENTITIES),
    tweet(
        REPLY,
        "@mia I hate fog",
        in_reply_to_status_id_str="5",
        in_reply_to_status_id="5",
        in_reply_to_screen_name="mia",
        in_reply_to_user_id_str="6",
    ),
    tweet(REPOST, "RT @mia: I love fog"),
    tweet(QUOTE, "So true https://t.co/qqqq", entities={"urls": QUOTED}),
    tweet(FIRST, "I moved to Porto", edit_info={"initial": {"editTweetIds": [FIRST, SECOND]}}),
    edited(),
    tweet(LONG, CUT, entities={"urls": [{"url": "https://t.co/self", "expanded_url": "https://twitter.com/i/web/1"}]}),
]
NOTES = [
    {
        "noteTweet": {
            "noteTweetId": snowflake(POSTED, 8),
            "createdAt": "2026-11-25T16:28:06.000Z",
            "core": {
                "text": NOTE,
                "urls": [{"shortUrl": "https://t.co/llll", "expandedUrl": "https://trains.example/"}],
            },
        }
    }
]
ACCOUNT = [{"account": {"username": "ana_c", "accountId": "42", "accountDisplayName": "Ana Costa", "email": "a@b.c"}}]


def script(what: str, entries: object) -> str:
    return f"window.YTD.{what}.part0 = {json.dumps(entries, ensure_ascii=False)}"


def archive(**more: str) -> bytes:
    files = {
        "data/account.js": script("account", ACCOUNT),
        "data/tweets.js": script("tweets", TWEETS),
        "data/note-tweet.js": script("note_tweet", NOTES),
        "data/deleted-tweets.js": script("deleted_tweets", [tweet("99", "I regret this")]),
        "data/like.js": script("like", [{"like": {"tweetId": "8", "fullText": "I love spam"}}]),
        "Your archive.html": "<html></html>",
    }
    return make_zip(files | more)


def make_zip(files: dict[str, str]) -> bytes:
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as packed:
        for name, text in files.items():
            packed.writestr(name, text)
    return out.getvalue()


def api_tweet(number: str, text: str, **fields: Any) -> dict[str, Any]:
    base = {"id": number, "text": text, "author_id": "42", "created_at": "2026-11-25T16:28:07.000Z"}
    return base | {"edit_history_tweet_ids": [number]} | fields


API_TWEETS = [
    api_tweet(PLAIN, "Ramen &amp; maps: https://t.co/aaaa https://t.co/pppp", entities={"urls": [*LINKS, PICTURE]}),
    api_tweet(REPLY, "@mia I hate fog", referenced_tweets=[{"type": "replied_to", "id": "5"}]),
    api_tweet(REPOST, "RT @mia: I love fog", referenced_tweets=[{"type": "retweeted", "id": "4"}]),
    api_tweet(
        QUOTE,
        "So true https://t.co/qqqq",
        referenced_tweets=[{"type": "quoted", "id": "77"}],
        entities={"urls": QUOTED},
    ),
    api_tweet(
        SECOND,
        "I moved to Braga",
        created_at="2026-11-25T16:40:30.000Z",
        edit_history_tweet_ids=[FIRST, SECOND],
    ),
    api_tweet(LONG, CUT, note_tweet={"text": NOTE, "entities": {"urls": LONG_LINKS}}),
]
USERS = [{"id": "42", "username": "ana_c", "name": "Ana Costa"}, {"id": "6", "username": "mia", "name": "Mia"}]


def page(tweets: object = API_TWEETS) -> bytes:
    return json.dumps({"data": tweets, "includes": {"users": USERS}, "meta": {"result_count": 6}}).encode()


def items(document: ParsedDocument) -> dict[str, Item]:
    data = document.text.encode()
    assert all(data[item.start : item.end].decode() == item.text for item in document.items)
    return {item.key.removeprefix("twitter:"): item for item in document.items}
