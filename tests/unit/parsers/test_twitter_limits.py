"""Archives of tweets that are huge, damaged or hostile."""

import json
from typing import Any

import pytest

from ingestion.parsers import archives, twitter
from ingestion.parsers.base import RejectedInputError
from ingestion.parsers.registry import parse_file
from tests.unit.parsers.builders import make_parse_options
from tests.unit.parsers.samples.twitter import API_TWEETS, NOTE, TWEETS, api_tweet, items, make_zip, page, script, tweet


@pytest.mark.slow
def test_twenty_thousand_tweets_with_emoji_across_windows_are_all_read() -> None:
    many = [tweet(str(number), f"tweet {number} 🍜 ü") for number in range(1, 20_001)]
    document = parse_file("a.zip", make_zip({"data/tweets.js": script("tweets", many)}), make_parse_options())
    assert len(document.items) == 20_000
    assert document.items[-1].text == "tweet 20000 🍜 ü"


@pytest.mark.parametrize(
    "hostile",
    [
        "window.YTD.tweets.part0 = [" + "[" * 200_000,
        'window.YTD.tweets.part0 = [{"tweet": {"id": ' + "9" * 100_000 + "}}]",
        "window.YTD.tweets.part0 = [" + '{"a":0},' * 600_000 + "]",
        'window.YTD.tweets.part0 = [{"tweet": {"id_str": "' + "1" * 5_000_000,
        "window.YTD.tweets.part0 = " + " " * 100_000,
        'window.YTD.tweets.part0 = [{"tweet": {"id_str": "1", "full_text": "cut',
    ],
    ids=["nested", "huge number", "too many", "one huge entry", "no list", "cut"],
)
def test_bombs_are_rejected_with_a_reason(hostile: str) -> None:
    with pytest.raises(RejectedInputError) as rejection:
        parse_file("a.zip", make_zip({"data/tweets.js": hostile}), make_parse_options(limit_bytes=10_000_000))
    assert rejection.value.code in ("malformed", "too_large")


def parts(count: int, entries: list[dict[str, Any]], kind: str = "tweets") -> bytes:
    member = {"tweets": "tweets", "note_tweet": "note-tweet"}[kind]
    first = {"data/tweets.js": script("tweets", TWEETS)}
    return make_zip(first | {f"data/{member}-part{number}.js": script(kind, entries) for number in range(count)})


def test_size_limit_applies_across_members(monkeypatch: pytest.MonkeyPatch) -> None:
    bomb = parts(8, [tweet("1", "a" * 100_000)])
    assert parse_file("a.zip", bomb, make_parse_options()).items
    monkeypatch.setattr(archives, "MAX_BYTES", 400_000)
    with pytest.raises(RejectedInputError, match="too large when unpacked") as rejection:
        parse_file("a.zip", bomb, make_parse_options())
    assert rejection.value.code == "too_large"


def test_entry_limit_applies_across_members(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(twitter, "_MAX_ENTRIES", 50)
    many = parts(3, [tweet(str(number), "hi") for number in range(1, 31)])
    with pytest.raises(RejectedInputError, match="more than 50 entries"):
        parse_file("a.zip", many, make_parse_options())


def test_too_much_text_is_rejected_before_the_rest_is_unpacked(monkeypatch: pytest.MonkeyPatch) -> None:
    unpacked: list[str] = []
    read_one = archives.Archive.read

    def record_read(self: archives.Archive, member: str, limit: int) -> bytes:
        unpacked.append(member)
        return read_one(self, member, limit)

    monkeypatch.setattr(archives.Archive, "read", record_read)
    many = parts(8, [tweet(str(number), "a" * 1_000) for number in range(1, 31)])
    notes = parts(8, [{"noteTweet": {"createdAt": "2026-11-25T16:28:07.000Z", "core": {"text": NOTE}}}], "note_tweet")
    for hostile, wanted in ((many, "data/tweets-part0.js"), (notes, "data/note-tweet-part1.js")):
        unpacked.clear()
        with pytest.raises(RejectedInputError, match="more than 800 characters") as rejection:
            parse_file("a.zip", hostile, make_parse_options(limit_chars=800))
        assert (rejection.value.code, unpacked[-1]) == ("too_large", wanted)


@pytest.mark.parametrize("odd", [None, 3, "x", [], [None], {"a": 1}, [[1]], True, 1e300, "\ud800\x00"])
def test_wrongly_typed_fields_are_skipped(odd: object) -> None:
    """The tweet with the odd field is read for what is left of it; the one after it is read whole."""
    for field in tweet("1", "")["tweet"]:
        entries = [tweet("1", "one", **{field: odd}), tweet("2", "two")]
        found = parse_file(
            "a.zip",
            make_zip({"data/tweets.js": "window.YTD.tweets.part0 = " + json.dumps(entries)}),
            make_parse_options(),
        )
        assert items(found)["2"].text == "two"
    for field in API_TWEETS[-1]:
        found = parse_file("a.json", page([API_TWEETS[-1] | {field: odd}, api_tweet("2", "two")]), make_parse_options())
        assert items(found)["2"].text == "two"


def test_lone_surrogates_and_nuls_are_replaced() -> None:
    raw = b'{"data": [{"id": "1", "text": "a\\ud800b\\u0000c", "edit_history_tweet_ids": ["1"]}]}'
    assert items(parse_file("a.json", raw, make_parse_options()))["1"].text == "a\ufffdb\ufffdc"
