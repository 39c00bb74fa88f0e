"""Tweets: the official archive and the API's pages, and that both make the same items of the same tweets."""

import json
from datetime import UTC, datetime

import pytest

from ingestion.parsers.base import RejectedInputError
from ingestion.parsers.registry import find_parser, parse_file
from ingestion.parsers.twitter import TwitterApiParser, TwitterArchiveParser
from tests.unit.parsers.builders import make_parse_options
from tests.unit.parsers.samples.twitter import (
    API_TWEETS,
    CUT,
    EDITED_AT,
    FIRST,
    LONG,
    NOTE,
    NOTES,
    PLAIN,
    POSTED,
    QUOTE,
    REPLY,
    REPOST,
    SECOND,
    archive,
    items,
    make_zip,
    page,
    script,
    tweet,
)


def test_tweet_kinds() -> None:
    document = parse_file("twitter-2026.zip", archive(), make_parse_options())
    found = items(document)
    assert {key: found[key].kind for key in (PLAIN, REPLY, REPOST, QUOTE)} == {
        PLAIN: "post",
        REPLY: "reply",
        REPOST: "repost",
        QUOTE: "post",
    }
    assert {(item.author, item.own) for item in document.items} == {("@ana_c", True)}
    assert found[PLAIN].at == POSTED
    assert (document.source, document.media_type) == ("twitter", "application/zip")


def test_links_and_entities_are_expanded() -> None:
    found = items(parse_file("a.zip", archive(), make_parse_options()))
    assert found[PLAIN].text == "Ramen & maps: https://ana.example/ramen?a=1&lt=2"
    assert found[QUOTE].text == "So true https://x.com/mia/status/77"


def test_edited_tweet_keeps_original_id() -> None:
    found = items(parse_file("a.zip", archive(), make_parse_options()))
    assert SECOND not in found
    assert found[FIRST].text == "I moved to Braga"
    assert (found[FIRST].at, found[FIRST].revised_at) == (POSTED, EDITED_AT)
    assert found[PLAIN].revised_at is None


def test_long_tweet_is_restored() -> None:
    text = items(parse_file("a.zip", archive(), make_parse_options()))[LONG].text
    assert text == NOTE.replace("&amp;", "&").replace("https://t.co/llll", "https://trains.example/")


def test_deleted_tweets_and_likes_are_skipped() -> None:
    text = parse_file("a.zip", archive(), make_parse_options()).text
    assert "regret" not in text
    assert "spam" not in text


def test_archive_and_api_give_same_items() -> None:
    by_archive = items(parse_file("a.zip", archive(), make_parse_options()))
    by_api = items(parse_file("x.com/ana_c.json", page(), make_parse_options()))
    assert by_api.keys() == by_archive.keys()
    for key, item in by_api.items():
        assert item.model_dump(exclude={"own", "start", "end"}) == by_archive[key].model_dump(
            exclude={"own", "start", "end"}
        )
        assert item.own is None


def test_several_pages_are_read_as_one() -> None:
    pages = b"[" + page(API_TWEETS[:2]) + b"," + page(API_TWEETS[2:]) + b"]"
    assert (
        items(parse_file("pages.json", pages, make_parse_options())).keys()
        == items(parse_file("one.json", page(), make_parse_options())).keys()
    )


def test_parts_old_names_and_single_files_are_read() -> None:
    parts = {
        "twitter-x/data/tweets.js": script("tweets", [tweet("1", "one")]),
        "twitter-x/data/tweets-part1.js": script("tweets", [tweet("2", "two")]),
        "twitter-x/data/community-tweet.js": script("community_tweet", [tweet("3", "three")]),
    }
    assert [item.text for item in parse_file("a.zip", make_zip(parts), make_parse_options()).items] == [
        "one",
        "two",
        "three",
    ]
    old = make_zip({"tweet.js": script("tweet", [{"id_str": "4", "full_text": "four"}])})
    assert [item.text for item in parse_file("old.zip", old, make_parse_options()).items] == ["four"]
    loose = script("tweets", [tweet("5", "five")]).encode()
    assert [item.text for item in parse_file("tweets.js", loose, make_parse_options()).items] == ["five"]


def test_sources_are_recognised_by_content() -> None:
    assert isinstance(find_parser("anything", archive()), TwitterArchiveParser)
    assert isinstance(find_parser("anything.json", page()), TwitterApiParser)
    chat = json.dumps({"messages": [{"text": '{"edit_history_tweet_ids": []} "result_count": 1'}]}).encode()
    assert not TwitterApiParser().can_parse("chat.json", chat)
    assert not TwitterArchiveParser().can_parse("other.zip", make_zip({"data/notes.txt": "tweets.js"}))


def test_archive_without_tweets_is_rejected_with_a_reason() -> None:
    with pytest.raises(RejectedInputError) as rejection:
        parse_file("a.zip", make_zip({"data/tweets.js": script("tweets", [])}), make_parse_options())
    assert rejection.value.code == "no_text"


def test_old_monthly_archive() -> None:
    entry = {"id_str": "345000000000000001", "text": "I love hiking", "created_at": "2013-06-13 19:25:10 +0000"}
    month = f"Grailbird.data.tweets_2013_06 = \n {json.dumps([entry])}"
    for document in (
        parse_file("a.zip", make_zip({"data/js/tweets/2013_06.js": month}), make_parse_options()),
        parse_file("2013_06.js", month.encode(), make_parse_options()),
    ):
        [item] = document.items
        assert (item.own, item.text, item.at) == (True, "I love hiking", datetime(2013, 6, 13, 19, 25, 10, tzinfo=UTC))


def test_partial_archive_advises_full_zip() -> None:
    with pytest.raises(RejectedInputError) as rejected:
        parse_file("note-tweet.js", script("note_tweet", []).encode(), make_parse_options())
    assert rejected.value.what_to_do == "Upload the whole zip."
    long = tweet("1934000000000000001", "I love hiking " * 19 + "… https://t.co/x")
    [warning] = parse_file("tweets.js", script("tweets", [long]).encode(), make_parse_options()).left_out
    assert warning.startswith("1 long tweets are truncated")


def test_long_reply_keeps_leading_mentions() -> None:
    def parse_text(text: str) -> str:
        tweets = script("tweets", [tweet(LONG, text)])
        [item] = parse_file(
            "a.zip",
            make_zip({"data/tweets.js": tweets, "data/note-tweet.js": script("note_tweet", NOTES)}),
            make_parse_options(),
        ).items
        return item.text

    assert len(parse_text(CUT)) > len(CUT)
    assert parse_text(f"@ben_hall {CUT}") == f"@ben_hall {parse_text(CUT)}"
