"""In free text with several voices, words belong to their speaker or to nobody."""

from pathlib import Path

import pytest

from ingestion.parsers.base import ParsedDocument, ReplyTo
from tests.unit.parsers.builders import pdf
from tests.unit.parsers.chats import list_messages, parse_chat
from tests.unit.parsers.sources import docx, own_words

REPORTED = Path(__file__).parents[2] / "fixtures" / "reported"
SAILING = "I love sailing."
PEANUTS = "I am allergic to peanuts."
TIMED_LAYOUTS = (
    "00:01:02\t{name}:\t{text}\r\n",
    "10:01:02\t From {name} : {text}\n",
    "10:01:02 From  {name}  to  Cleo Marsh(Direct Message):\n\t{text}\n",
    "2026-03-01 10:01:02 From {name} to Everyone:\n\t{text}\n\n",
    "10:01:02 Von {name} an Alle:\n\t{text}\n",
    "From {name} to Everyone 10:01 AM\n{text}\n",
    "**{name}** [1:10](https://video.example/?t=70s): {text}\n\n",
    "from {name} to everyone:    10:01 AM\n{text}\n",
    "March 4, 2026    10:01 AM    from {name} to everyone: {text}\n",
    "<10:01:02 AM> {name}: {text}\n",
    "{name}  0:03\n{text}\n\n",
    "[10:01] {name}: {text}\n",
    "{name} (01:02):\n{text}\n\n",
)
UNTIMED_LAYOUTS = (
    "{name}: {text}\n",
    "{name}:{text}\n",
    "00:00:01.000,00:00:04.000\n{name}: {text}\n\n",
    "* [{name}] {text}\n",
    "**{name}**\n* {text}\n\n",
    "**{name}** - {text}\n",
    "- **{name}:** {text}\n",
    "### {name}\n\n{text}\n\n",
    "{name}\n{text}\n\n",
    "({name}) {text}\n",
    "{name} >> {text}\n",
    "{name} - {text}\n",
    "| {name} | {text}\n",
    "{name}\t{text}\n",
)
NAMES = ("Ben Hall | Quay Press", "ben from the other office", "Ben (he/him)", "本", "बेन", "🦊", "0xb3n", "Hall, Ben")


def write(layout: str, other: str = "Ben Hall") -> str:
    turns = [("Cleo Marsh", "Any wishes?"), ("Ana Sousa", SAILING), (other, PEANUTS), ("Cleo Marsh", "Thank you.")]
    return "".join(layout.format(name=name, text=text) for name, text in turns)


def find_author(document: ParsedDocument, words: str) -> str:
    (author,) = (item.author for item in document.items if words in item.text)
    return author


@pytest.mark.parametrize(
    "name", ["zoom-chat.txt", "minutes.md", "meet-notes.md"], ids=["zoom_chat_speaker", "minutes", "meet_notes"]
)
def test_reported_file_keeps_its_speakers(name: str) -> None:
    document = parse_chat(name, (REPORTED / name).read_bytes())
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


@pytest.mark.parametrize("layout", TIMED_LAYOUTS)
def test_name_beside_a_time_is_free_text(layout: str) -> None:
    for name in NAMES:
        assert list_messages(parse_chat("a.txt", write(layout, name)))[1:3] == [("Ana Sousa", SAILING), (name, PEANUTS)]


@pytest.mark.parametrize("layout", UNTIMED_LAYOUTS)
def test_unusual_name_never_continues_the_previous_turn(layout: str) -> None:
    for name in (*NAMES, "??"):
        document = parse_chat("a.md", write(layout, name))
        assert find_author(document, SAILING) == "Ana Sousa", name
        assert find_author(document, PEANUTS) in name


@pytest.mark.parametrize(
    "gap",
    [
        "\n\n",
        "\n",
        "\n## Summary\n",
        "\n[inaudible] ",
        "\n**tebogo** ",
        "\nTebogo - ",
        " Ben Hall: ",
        "\n[0:12] ",
        "\n>> ",
        "\n: ",
    ],
)
def test_text_without_a_clear_speaker_is_kept_and_reported(gap: str) -> None:
    document = parse_chat("a.md", write("{name}: {text}\n").replace("\nBen Hall: ", gap))
    assert find_author(document, PEANUTS) == ""
    assert "without a named speaker" in document.warnings[0]


@pytest.mark.parametrize(
    "layout",
    [
        "{text} ({name})\n",
        "{text}\n  -- {name}\n\n",
        "who={name};said={text}\n",
        "{name}: {text} ",
        "== {name} ==\n{text}\n",
    ],
)
def test_unknown_layout_is_not_the_uploaders(layout: str) -> None:
    assert find_author(parse_chat("a.txt", write(layout)), PEANUTS) == ""


@pytest.mark.parametrize("gap", ["\nAction items\n", "\nKey points:\n", "[crosstalk]\n", "\n[crosstalk] "])
def test_heading_or_cue_ends_a_turn_below_its_label(gap: str) -> None:
    text = write("{name}  0:03\n{text}\n\n").replace("\nBen Hall  0:03\n", gap)
    assert find_author(parse_chat("a.txt", text), PEANUTS) == ""


def test_short_message_above_a_time_is_no_name() -> None:
    document = parse_chat("a.txt", f"Ben Hall 10:02 AM\n{PEANUTS}\nAna Sousa 10:03 AM\nYes\n10:04\nGood\n")
    assert find_author(document, "Yes") == "Ana Sousa"


def test_every_kind_of_file_is_split_alike() -> None:
    lines = write("{name}: {text}\n").splitlines()
    page = f"<!DOCTYPE html><html><body><article>{write('<p><b>{name}:</b> {text}</p>')}</article></body></html>"
    for name, data in {"a.pdf": pdf(lines), "a.docx": docx(*lines), "a.html": page}.items():
        assert [": ".join(turn) for turn in list_messages(parse_chat(name, data))] == lines, name


@pytest.mark.parametrize("name", [*NAMES, "ben of the quay press in the other office!"])
def test_caption_with_an_unusual_name_does_not_finish_anothers_sentence(name: str) -> None:
    cues = write("00:00:01.000 --> 00:00:02.000\n{name}: {text}\n\n", name).replace(SAILING, "I love")
    assert find_author(parse_chat("a.vtt", f"WEBVTT\n\n{cues}"), PEANUTS) in name


def test_colon_in_a_captions_sentence_names_no_speaker() -> None:
    lines = ("Ana Sousa: Hello.", "Well.", f"The point is: {PEANUTS}", "Right.")
    cues = "".join(f"00:00:01.000 --> 00:00:02.000\n{line}\n\n" for line in lines)
    assert find_author(parse_chat("a.vtt", f"WEBVTT\n\n{cues}"), lines[2]) == ""


def test_short_minutes_with_initials_are_a_conversation() -> None:
    minutes = f"CM: Is lunch settled?\n\nBH: {PEANUTS}\n\nDK: The canteen is closed that day.\n"
    assert find_author(parse_chat("a.md", minutes), PEANUTS) == "BH"
