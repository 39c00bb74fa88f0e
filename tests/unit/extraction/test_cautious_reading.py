"""Without an LLM, what may be another person's words is not read, and what may be a secret stays private."""

from copy import replace

import pytest

from offline.extraction.extractor import OfflineExtractor
from parley.profile.extraction import Author, Extraction, SourceText
from tests.profiles import NOW
from tests.unit.parley.secret_sentences import SENSITIVE

ANA = Author(uid="ana", name="Ana Sousa", aliases=("ana_s",))
WORDS = "I am allergic to celery."
BYLINES = [
    "Deep Water\nAn essay by {name} (please be honest with me but not too honest)\n\n{words}",
    "CURRICULUM VITAE\n\n{NAME}\nMobile: +44 7700 900123\n\n{words}",
    "# {name}\nWelder, 07700 900123\n\n## Profile\n{words}",
    "Résumé of {name}\n\n{words}",
    "{name} | Welder | job@mail.example\n\n{words}",
    "Lebenslauf\n\nPersönliche Daten\nVor- und Nachname: {name}\n\n{words}",
    "| Born | 1990 |\n| --- | --- |\n| Name | {name} |\n\n{words}",
    "# Why I stopped eating out\n\n{name}, 3 May 2026\n\n{words}",
    "# What is for dinner?\n\nPosted by {name} on May 3, 2026\n\n{words}",
    "# A long year of eating at home, by {name}\n\n{words}",
    "# Food: a history\n\nGuest post by {name}\n\n{words}",
    "# Essen\n\nVon {name}\n\n{words}",
    "By {name}\n\nHi everyone,\n\n{words}",
    "Hi, my name is {name}. {words}",
    "# Food\n\n{words}\n\nAbout the author: {name} is a welder in Leeds.",
    "Par {name}\n\n{words}",
    "Titel: Essen\nVerfasser: {name}\n\n{words}",
    "---\ntags:\n  - food\ncreator: {name}\n---\n\n{words}",
    "---\ntags: food\n---\n# Food\nBy {name}\n\n{words}",
    "# Food\n\nText and photos: {name}\n\n{words}",
    "{words}\n\n\u2014 {name}",
    "{words}\n\nMit freundlichen Grüßen\n{name}",
    "{words}\n\n© 2026 {name}",
    "Dear Mia,\n\n{words}\n\nYours,\n{name}\n\nPS: Write back soon.",
]
PASTED = [
    "Got this from Ben: Hi. I love golf.",
    "Look:\n[12/06, 10:15] +49 151 2345678: Hi\nI love golf.",
    "| name | likes |\n|---|---|\n| Tom | golf |",
    "Likes:\n- [x] chess\n- [ ] golf",
    "## Xiadani Quispe\nCan I come?\n\n## Nkechi Okonjo\nI love golf.",
    "On Tue, 3 May 2026, Tom Reed <t@x.example> wrote:\n> I love golf.\n\nI love chess.",
    "I love chess.\n\nOn Tue, 3 May 2026 at 10:12, Tom Reed wrote:\n\nI love golf.",
    "I love chess.\n\nAm 3. Mai 2026 um 10:12 schrieb Tom Reed:\n\nI love golf.",
    "I love chess.\n\n-----Original Message-----\n\nI love golf.",
    "I love chess.\n\nFrom: Tom Reed\nTo: Ana Sousa\nSubject: Hello\n\nI love golf.",
    "I love chess.\n\nFrom: Tom <tom@me.example>\nTo: Ana Sousa\n\nI love golf.",
    "Ben sent me this, what should I answer?\n\nHi Ana! I love golf. See you, Ben\n\nI love chess.",
    "I love chess.\n\nDear customer,\nwe love golf.",
    "Otto wrote to me: I love golf.\n\nI love chess.",
    "Mia: I love golf.\n\nI love chess.",
    "Tom: golf?\nAna: I love chess\nTebogo: I love golf\nand more golf",
    "MODERATOR: I love golf. And you?\nSOUSA: I love chess.",
    "Q: I love golf.\nA: I love chess.",
    "AS: I love chess.\nPB: I love golf.",
    "ana_s, 3 May 2026\nI love chess.\n\ngravel_jo, 4 May 2026\nI love golf.",
    "[quote=jo]I love golf[/quote] I love chess.",
    "RT @velo: I love golf!\n\nI love chess.",
    "<!-- I love golf. -->\nI love chess.",
    "```\nI love golf.\n```\nI love chess.",
]
REQUESTS = [
    "don't tell anyone 🙏",
    "Bitte nicht weitersagen!",
    "Don't tell anyone: it's secret. :)",
    "haha anyway, don\u2019t tell the others, they would never let me live it down",
    "Ok, Friday. And keep that to yourself",
    "that's just between us two",
    "can you keep a secret?",
    "I'd appreciate it if you kept the band thing to yourself",
    "promise not to tell Cara",
    "you can't tell anyone",
    "pls dont say anything to Cara",
    "don't let the others know",
    "I don't want anyone at work to know",
    "I'd rather you didn't mention it",
    "this stays in this chat",
    "that's private btw",
    "please don't share",
    "You can't tell Ben",
    "Don't mention the karaoke to Ben",
    "Please don't say anything at work",
    "Please don't discuss this with anyone",
    "Don't repeat what I said",
    "Don't put that in the group chat",
    "Do not bring the band up at dinner",
    "Ben can't know",
    "It's still a secret",
    "Nobody knows yet",
    "Top secret!",
    "Sag Ben nichts davon",
]


def extract(*texts: str, **fields: object) -> Extraction:
    sources = [replace(SourceText(text=text, written_at=NOW), **fields) for text in texts]
    return OfflineExtractor().extract_sync(sources, ANA)


def list_open(extraction: Extraction) -> list[str]:
    return [found.statement.quote for found in extraction.statements if not found.statement.private]


@pytest.mark.parametrize("layout", BYLINES)
def test_a_text_under_another_name_is_unread_until_it_is_claimed(layout: str) -> None:
    text = layout.format(name="Ben Hall", NAME="BEN HALL", words=WORDS)
    unclaimed = extract(text)
    assert (unclaimed.statements, list(unclaimed.unread), unclaimed.cautions) == ((), [0], {"unclear_author"})
    assert list_open(extract(text, is_claimed=True)) == [WORDS]


@pytest.mark.parametrize("text", PASTED)
def test_pasted_words_are_not_the_authors(text: str) -> None:
    extraction = extract(text)
    assert "golf" not in " ".join(found.statement.quote for found in extraction.statements)
    assert extraction.unread


@pytest.mark.parametrize(
    "note",
    [
        "# Ana Sousa\n\n{}",
        "# Summer Plans\n\n{}",
        "Lisbon, 3 May 2026\n\n{}",
        "{} Ben knows that.",
        "{}\n\n> I love golf.",
        "{}\n\nBest,\nAna",
    ],
)
def test_a_plain_note_is_read(note: str) -> None:
    assert list_open(extract(note.format(WORDS))) == [WORDS]


@pytest.mark.parametrize("wording", REQUESTS)
def test_a_request_covers_the_messages_around_it(wording: str) -> None:
    extraction = extract("I love tea.", "Hi.", "Well.", "I hate touring.", wording, "I hate karaoke.")
    assert list_open(extraction) == ["I love tea."]
    assert [found.statement.confidential for found in extraction.statements] == [False, True, True]
    assert extraction.private.keys() == {2, 3, 4, 5}


def test_a_question_on_a_form_labels_its_answer() -> None:
    [found] = extract("Name: Ana Sousa\nAny allergies? Celery").statements
    assert found.statement.value.key == "allergy:celery"


def test_a_friends_request_covers_the_answer() -> None:
    [found] = extract("I hate touring.", question="Between us, will you stay?").statements
    assert found.statement.confidential


@pytest.mark.parametrize(
    ("text", "spoken"),
    [
        ("I love tea.\n\nI hate golf.\n\nPlease don't tell anyone.\n\nI hate jazz.", ["I love tea."]),
        ("I love tea.\n\nIt rained.\n\n# Private\n\nI hate golf.", ["I love tea."]),
        ("I love tea.\n\nI hate golf.\n\nAll of this is confidential.", []),
        ("I love tea. I hate chemotherapy. I love private beaches.", ["I love tea.", "I love private beaches."]),
    ],
)
def test_what_is_private_in_a_note(text: str, spoken: list[str]) -> None:
    assert list_open(extract(text, dated_by="header")) == spoken


def test_common_words_for_legal_trouble_are_sensitive() -> None:
    assert [text for text in SENSITIVE if not extract(text).private] == []


def test_a_part_is_read_alone_but_under_an_earlier_request() -> None:
    text = "Olá, keep this to yourself.\n\nI hate golf.\n\nI hate jazz."
    extraction = extract(text, part=(text.index("I hate jazz"), len(text)), dated_by="header")
    [found] = extraction.statements
    assert (text.encode()[found.start : found.end], found.statement.confidential) == (b"I hate jazz.", True)
    assert extraction.private == {0: ((found.start, found.end),)}
