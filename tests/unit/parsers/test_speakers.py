"""In Zoom's chats and in captions, words belong to their speaker or to nobody."""

from pathlib import Path

import pytest

from ingestion.parsers.base import ParsedDocument, ReplyTo
from tests.unit.parsers.chats import list_messages, parse_chat
from tests.unit.parsers.sources import own_words

REPORTED = Path(__file__).parents[2] / "fixtures" / "reported"
SAILING = "I love sailing."
PEANUTS = "I am allergic to peanuts."
ZOOM_LAYOUTS = (
    "00:01:02\t{name}:\t{text}\r\n",
    "10:01:02\t From {name} : {text}\n",
    "10:01:02 From  {name}  to  Cleo Marsh(Direct Message):\n\t{text}\n",
    "2026-03-01 10:01:02 From {name} to Everyone:\n\t{text}\n\n",
    "10:01:02 Von {name} an Alle:\n\t{text}\n",
)
NAMES = ("Ben Hall | Quay Press", "ben from the other office", "Ben (he/him)", "本", "बेन", "🦊", "0xb3n", "Hall, Ben")


def write(layout: str, other: str = "Ben Hall") -> str:
    turns = [("Cleo Marsh", "Any wishes?"), ("Ana Sousa", SAILING), (other, PEANUTS), ("Cleo Marsh", "Thank you.")]
    return "".join(layout.format(name=name, text=text) for name, text in turns)


def find_author(document: ParsedDocument, words: str) -> str:
    (author,) = (item.author for item in document.items if words in item.text)
    return author


def test_zoom_chat_keeps_its_speakers() -> None:
    document = parse_chat("zoom-chat.txt", (REPORTED / "zoom-chat.txt").read_bytes())
    assert SAILING in own_words(document)
    assert find_author(document, PEANUTS).startswith("Ben Hall")


def test_zoom_chat_reply() -> None:
    reply = parse_chat("chat.txt", (REPORTED / "zoom-chat-reply.txt").read_bytes()).items[4]
    assert (reply.author, reply.text) == ("Ana Sousa", "I am allergic to celery.")
    assert reply.reply_to == ReplyTo(quote="Anything I should kn...")


@pytest.mark.parametrize(
    ("message", "typed"),
    [
        (f'Antwort auf "{PEANUTS}"\n\nGut', "Gut"),
        ('Replying to "I am "very"\nallergic"\n\t\n\tOh', "Oh"),
        ('Replying to "I am allergic..."\nOh, "that"\n\nSorry', 'Oh, "that" Sorry'),
        ('Replying to "I am allergic..." Oh', "Oh"),
        (f'Reacted to "{PEANUTS}" with 👍', ""),
        ('Reacted to I am allergic... with "👍"', ""),
        ('A réagi à "I am allergic..." avec 👍', ""),
        ('I love "Jaws" 🦈', 'I love "Jaws" 🦈'),
    ],
)
def test_what_zoom_quotes_is_not_the_senders(message: str, typed: str) -> None:
    document = parse_chat("chat.txt", f"00:01:02\tBen:\t{PEANUTS}\n00:01:09\tAna Sousa:\t{message}\n")
    assert [" ".join(item.text.split()) for item in document.items[1:]] == ([typed] if typed else [])
    assert document.skipped == ({} if typed else {"Reactions": 1})


@pytest.mark.parametrize("layout", ZOOM_LAYOUTS)
def test_name_beside_a_time_is_free_text(layout: str) -> None:
    for name in NAMES:
        assert list_messages(parse_chat("a.txt", write(layout, name)))[1:3] == [("Ana Sousa", SAILING), (name, PEANUTS)]


@pytest.mark.parametrize("name", [*NAMES, "ben of the quay press in the other office!"])
def test_caption_with_an_unusual_name_does_not_finish_anothers_sentence(name: str) -> None:
    cues = write("00:00:01.000 --> 00:00:02.000\n{name}: {text}\n\n", name).replace(SAILING, "I love")
    assert find_author(parse_chat("a.vtt", f"WEBVTT\n\n{cues}"), PEANUTS) in name


def test_colon_in_a_captions_sentence_names_no_speaker() -> None:
    lines = ("Ana Sousa: Hello.", "Well.", f"The point is: {PEANUTS}", "Right.")
    cues = "".join(f"00:00:01.000 --> 00:00:02.000\n{line}\n\n" for line in lines)
    assert find_author(parse_chat("a.vtt", f"WEBVTT\n\n{cues}"), lines[2]) == ""
