"""Detection and parsing of plain-text conversations."""

import pytest
from hypothesis import given, settings

from ingestion.parsers.base import RejectedInputError
from tests.unit.parsers.chats import assert_parsed_or_rejected, format_time, list_messages, mutations, parse_chat
from tests.unit.parsers.samples.transcript import PLAIN

STAMPED = (
    "2024-05-01\n"
    "[23:58] Ana: who wants to climb tomorrow?\n"
    "[23:59] Ben: me! I love bouldering\n"
    "bring shoes: yes\n"
    "\n"
    "2024-05-02\n"
    "[10:32] Ana: see you at six\n"
)
COPIED = (
    "Ana — 01/05/2024 10:32\n"
    "I love bouldering\n"
    "\n"
    "really: every day\n"
    "Ben — 13/05/2024 22:33\n"
    "I prefer the rope\n"
    "Ana — 14/05/2024 08:00\n"
    "ok\n"
)


def test_turns_become_items() -> None:
    document = parse_chat("chat.txt", PLAIN)
    assert (document.source, document.text_is_upload, document.text) == ("transcript", True, PLAIN)
    assert list_messages(document) == [
        ("Ana", "hi all, what do we eat on Saturday?"),
        ("Ben", "I want sushi."),
        ("", "one thing: no wasabi for me\nBudget: 20 each"),
        ("Ana", "I'd love ramen, I can't stand raw fish"),
        ("Ben", "ok, ramen it is"),
    ]
    assert {item.at for item in document.items} == {None}


def test_three_turns_under_full_names_are_a_conversation() -> None:
    text = "Ben Hall:\nI hate boats, really.\n\nAna Sousa:\nI love hiking\n\nBen Hall:\nok\n"
    assert list_messages(parse_chat("talk.txt", text))[0] == ("Ben Hall", "I hate boats, really.")


def test_times_are_dated_by_the_line_with_a_date_above_them() -> None:
    document = parse_chat("chat.txt", STAMPED)
    assert [(item.author, format_time(item)) for item in document.items] == [
        ("Ana", "2024-05-01 22:58"), ("Ben", "2024-05-01 22:59"), ("Ana", "2024-05-02 09:32"),
    ]  # fmt: skip
    assert document.items[1].text == "me! I love bouldering\nbring shoes: yes"


def test_copied_message_runs_to_next_header() -> None:
    document = parse_chat("copied.md", COPIED)
    assert list_messages(document) == [
        ("Ana", "I love bouldering\n\nreally: every day"),
        ("Ben", "I prefer the rope"),
        ("Ana", "ok"),
    ]
    assert [format_time(item) for item in document.items] == [
        "2024-05-01 09:32",
        "2024-05-13 21:33",
        "2024-05-14 07:00",
    ]


@pytest.mark.parametrize(
    "form",
    [
        "{name}: {text}", "**{name}:** {text}", "**{name}**: {text}", "[10:32] {name}: {text}", "10:32 {name}: {text}",
        "10:32 - {name}: {text}", "{name} (10:32): {text}", "{name} [10:32 AM]: {text}", "2024-05-01 {name}: {text}",
        "2024-05-01 10:32 {name}: {text}", "[2024-05-01T10:32:00] {name}: {text}", "(01.05.2024 10:32) {name}: {text}",
        "[10:32] <{name}> {text}", "{name} — 01/05/2024 10:32\n{text}", "{name} — Today at 10:32 AM\n{text}",
        "{name}  10:32 AM\n{text}", "{name}, 01.05.2024 10:32\n{text}",
        "[10:32, 31/12/2023] {name}: {text}", "[9:41 PM, 12/31/2023] {name}: {text}",
        "{name}, [01.05.2024 10:32]\n{text}",
    ],
)  # fmt: skip
@pytest.mark.parametrize("names", [("Ana", "Ben"), ("ana", "ben99"), ("Ana Sousa", "João P."), ("Ana 🌸", "Ben")])
def test_common_transcript_formats(form: str, names: tuple[str, str]) -> None:
    turns = [(names[0], "what do you want?"), (names[1], "I want sushi"), (names[0], "me too"), (names[1], "great!")]
    text = "\n".join(form.format(name=name, text=text) for name, text in turns)
    assert list_messages(parse_chat("chat.txt", text)) == turns


DOCUMENTS = {
    "list": "Likes: sushi, ramen\nDislikes: olives\nBudget: 300\nHobbies: chess\n",
    "notes": "# Ana\n\nBudget: 300 a month, please\nFood: I love ramen\nMusic: no techno\nFood: no olives, thanks\n",
    "form": "Name: Ana\nAge: 30\nCity: Lisbon\n\nName: Ben\nAge: 31\nCity: Porto\n",
    "cards": "Dish: I love ramen a lot\nChef: Mia who is great\nPlace: in Rua 1 here\n" * 3,
    "interview": "Q: What do you like?\nA: I like tea.\nQ: And what do you hate?\nA: I hate rain.\n",
    "questions": "Frage: Was magst du?\nAntwort: Ich mag Tee.\nFrage: Und sonst?\nAntwort: Ich mag Kaffee.\n",
    "diary": "2024-05-01 Rome: I love it here\n2024-05-02 Florence: I was tired\n2024-05-03 Siena: too hot for me\n",
    "agenda": "10:00 Standup: all of us, please be there\n11:00 Review: bring your notes\n12:00 Lunch: who is in?\n",
    "jobs": "Acme Corp — 01/05/2020\nI built tools.\nBeta Ltd — 01/06/2022\nI led the team.\n",
    "recipe": "Ingredients: rice, nori\nSteps: wash the rice\nTip: I love it cold\nServes: 4\n",
    "prices": "Ramen: 12\nSushi: 18\nRamen: 13\nSushi: 17\nRamen: 11\n",
    "prose": "Remember: I love jazz.\nI said it before: no olives.\nBut then: who knows?\nSo: yes.\n",
    "letter": "Dear Ana,\n\nI hope: you are well. We said: come.\n\nYours,\nBen\n",
    "quoting": "I talked to Mia about dinner.\nMia: I hate fish\nMe: fine\nWe then went home and I cooked for all.\n",
    "gifts": "I am vegan.\n\n- Ben: a book\n- Mia: socks\n- Tom: tea\n",
    "debts": "I am allergic to nuts, and I must not forget what I owe.\n\nBen: I owe him 20\nMia: 15\n",
    "rota": "Monday: Ben\nTuesday: Mia\nFriday: Ben\nI cannot do Sundays.\n",
    "bold form": "**Diet:** I am vegan\n\n**Seating:** I need an aisle\n\n**Parking:** Do I pay?\n",
    "cv": "Ana Sousa\n\nQuay Press | 2020 - 2024\nI led the team.\n\nMorgan Stanley | 2018 - 2020\nI built tools.\n",
    "retrospective": "**Went well**\nI ran on three days.\n\n**To improve**\nI sleep too little.\n\n" * 3,
    "journal": "Mood: I feel fine today\nSleep: I slept for eight hours\n\n" * 3,
    "trip": "## Florence\nI loved the food.\n\n## Sofia\nI hated the hotel.\n",
    "runs": "Berlin Marathon 3:45:10\nI loved it.\n\nPorto Half 1:44:02\nI hate hills.\n",
    "memo": "00:00:03 I am allergic to nuts.\n00:00:09 I love sailing.\n",
    "timed diary": "2026-05-01 21:10:03 Home\nI love tea.\n\n2026-05-02 08:00:41 Home\nI hate fog.\n",
    "one": "Ana: I love tea, do you?\nAna: I hate coffee\nAna: I like milk\nAna: ok\n",
}


def test_whatsapp_web_timestamps() -> None:
    text = "[9:41 PM, 12/31/2023] Ana: hi\n[9:42 PM, 12/31/2023] Ben: hey you\n[0:10, 1/1/2024] Ana: happy new year!\n"
    assert [format_time(item) for item in parse_chat("chat.txt", text).items] == [
        "2023-12-31 21:41", "2023-12-31 21:42", "2024-01-01 00:10",
    ]  # fmt: skip


def test_me_is_user() -> None:
    document = parse_chat("chat.txt", PLAIN.replace("Ana:", "Me:"))
    assert {(item.author, item.own) for item in document.items} == {("Me", True), ("Ben", None), ("", None)}


@pytest.mark.parametrize("kind", DOCUMENTS)
def test_non_conversation_stays_document(kind: str) -> None:
    assert parse_chat("notes.md", DOCUMENTS[kind]).source == "text"


@settings(max_examples=150, deadline=None, derandomize=True)
@given(data=mutations((PLAIN + STAMPED + COPIED).encode()))
def test_mutated_conversation_is_parsed_or_rejected(data: bytes) -> None:
    assert_parsed_or_rejected("chat.txt", data)


def test_too_many_messages_are_rejected(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("ingestion.parsers.chats.messages.MAX_MESSAGES", 3)
    with pytest.raises(RejectedInputError) as rejection:
        parse_chat("chat.txt", PLAIN)
    assert rejection.value.code == "too_large"
