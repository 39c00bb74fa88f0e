"""A mailbox keeps its envelopes and all of its words. The LLM is scripted."""

import io
from copy import replace
from pathlib import Path

import pytest

from ingestion.events.authorship import DocumentAuthorship
from ingestion.events.claims import ClaimHistory
from ingestion.events.project_copies import build_shared_events
from ingestion.events.stored_texts import rebuild_texts
from ingestion.folders import list_files, name_file
from ingestion.parsers.base import ParsedDocument
from ingestion.unpacking import Unpacker, merge_mail_folders
from memory.journal.file_queries import AnsweredFile, FileAuthors
from parley.profile.extraction import Author
from parley.testing import ScriptedLlm
from scenarios.library.in_memory.importing import GivenFile
from scenarios.library.in_memory.twin import InMemoryTwin
from tests.graph_fixtures import WordsEmbedder
from tests.unit.actors.world import ManualClock, TwinWorld
from tests.unit.ingestion.uploads import item_versions, make_upload
from tests.unit.parsers.builders import NOW
from tests.unit.parsers.chats import parse_chat
from tests.unit.parsers.mail import BEN, HOME, remove_quotations, write_mail
from tests.unit.parsers.outlook import msg
from tests.unit.parsers.sources import own_words, pack

SESAME = "Sesame makes my throat close."
ASKED = "I love golf more than any other game.\nWhat shall we do on Saturday?\nIs there anything you cannot eat?"
OPENING = write_mail(1, HOME, "I love sailing.") + write_mail(2, BEN, ASKED, "Subject: Saturday")
REPLY = ("Subject: Re: Saturday", "In-Reply-To: <2@mail.example>")
WROTE = f"On Thu, Oct 1, 2026 at 9:02 AM {BEN} wrote:"
FIELDS = f"From: {BEN}\nSent: 1 October 2026 09:02\nTo: Ana Sousa\nSubject: Saturday"
MARKED = "> " + ASKED.replace("\n", "\n> ")
SENT = "X-Gmail-Labels: Sent"


def parse_reply(body: str, headers: tuple[str, ...] = REPLY) -> str:
    """Return the text of Ana's reply to Ben, which stands first in the file."""
    return parse_chat("all.mbox", write_mail(3, HOME, body, *headers) + OPENING).items[0].text


@pytest.mark.parametrize(
    "body",
    [
        f"-----BEGIN PGP SIGNED MESSAGE-----\nHash: SHA256\n\n{SESAME}\n-----BEGIN PGP SIGNATURE-----\n\nbm90",
        f"Two things.\n\n----- Outing -----\nThe lake, please.\n\n----- Food -----\n{SESAME}",
        f"See below.\n\n{FIELDS}\n\nAny allergies? {SESAME}",
        f"{WROTE}\n\n> Is there anything you cannot eat?\n\n{SESAME}",
    ],
    ids=["signed", "sections", "within a quotation", "below a question"],
)
def test_no_layout_removes_words(body: str) -> None:
    assert parse_reply(body) == body


@pytest.mark.parametrize("headers", [REPLY, REPLY[:1], ("References: <2@mail.example> <lost@mail.example>",)])
@pytest.mark.parametrize(
    "body",
    [
        f"{SESAME}\n\n{WROTE}\n{MARKED}",
        f"{WROTE}\n{MARKED}\n\n{SESAME}",
        f"{SESAME}\n\n{FIELDS}\n\n{ASKED}",
        f"{SESAME}\n\nBen said\n" + ASKED.replace("\n", " ").replace(" do ", "\ndo "),
    ],
    ids=["above", "below", "Outlook", "unknown layout"],
)
def test_an_earlier_mail_is_kept_once(body: str, headers: tuple[str, ...]) -> None:
    text = parse_reply(body, headers)
    assert SESAME in text
    assert "golf" not in text
    assert "cannot eat" not in text


def test_inline_answers_keep_their_questions() -> None:
    quoted = ASKED.replace("Saturday?", "Saturday?\nGolf")
    assert parse_reply(f"{FIELDS}\n\n{quoted} {SESAME}").endswith(
        f"Saturday?\nGolf\nIs there anything you cannot eat? {SESAME}"
    )


def test_saying_the_same_as_the_other_is_no_repeat() -> None:
    text = parse_reply(f"I love golf more than any other game.\n\n{WROTE}\n{MARKED}")
    assert text == f"I love golf more than any other game.\n\n{WROTE}\n> […]"


def answer(asked: str, body: str) -> str:
    """Return the text of Ana's reply to a mail in which Ben has `asked` something."""
    mailbox = write_mail(2, BEN, asked, "Subject: Saturday") + write_mail(3, HOME, body, *REPLY)
    return parse_chat("all.mbox", mailbox).items[1].text


@pytest.mark.parametrize("choice", [SESAME, f"{SESAME} Please keep it off my plate, and out of all the sauces too."])
@pytest.mark.parametrize(
    "layout", ["{wrote}\n{marked}\n\n{0}", "{0}\n\n{wrote}\n{marked}", "{fields}\n\n{asked}\n\n{0}"]
)
def test_a_choice_that_is_copied_from_the_question_stays(choice: str, layout: str) -> None:
    asked = f"Please send back the line that fits.\nI eat everything on the menu.\n{choice}"
    marked = "> " + asked.replace("\n", "\n> ")
    text = answer(asked, layout.format(choice, wrote=WROTE, fields=FIELDS, asked=asked, marked=marked))
    assert choice in text.split("\n")
    assert "I eat everything" not in text


@pytest.mark.parametrize("head", ["", f"{FIELDS}\n\n"])
@pytest.mark.parametrize(("old", "new"), [("☐ I am", "☑ I am"), ("not ", "")])
def test_a_line_with_a_small_change_stays(head: str, old: str, new: str) -> None:
    asked = (
        "Please tick what applies and send this back by Friday.\n☐ It turns out that I am not allergic to sesame at all"
    )
    asked += "\n☐ I am a vegan"
    changed = asked.replace(old, new)
    [line] = set(changed.split("\n")) - set(asked.split("\n"))
    assert line in answer(asked, head + changed)


def test_quoted_words_are_searchable_but_neither_theirs_nor_shared() -> None:
    head = "Lähettäjä: Ben Hall\nLähetetty: 1. lokakuuta 2026 9.02\nAihe: Saturday"
    document = parse_chat("a.eml", write_mail(3, HOME, f"The lake, please.\n\n{head}\n\n{ASKED}", *REPLY))
    [version] = item_versions(document, make_upload())
    passages = version.events[0].event.passages

    assert [passage.own for passage in passages if "golf" in passage.text] == [False]
    assert [passage.text for passage in passages if passage.own] == ["The lake, please."]
    assert [new.event.text for new in build_shared_events("trip", "ana", version.events)] == ["The lake, please."]


def find_speakers(mailbox: str, *aliases: str, answers: tuple[AnsweredFile, ...] = ()) -> FileAuthors:
    upload = replace(make_upload(), person=Author(uid="ana", name="Ana Sousa", aliases=aliases), answers=answers)
    return DocumentAuthorship(parse_chat("all.mbox", mailbox), upload).speakers


@pytest.mark.parametrize("aliases", [(), ("ana@old.example",)])
@pytest.mark.parametrize(
    ("sender", "headers", "outcome"),
    [
        ("Ana M. Sousa <ana@home.example>", (), "own"),
        ("A. S. <ANA@home.example>", (), "own"),
        ("ana@home.example", (), "own"),
        ("Mum <ana@home.example>", (SENT,), "own"),
        ("Ana Sousa <a.sousa@quay.example>", (SENT,), "own"),
        ('"Sousa, A." <a.sousa@quay.example>', ("X-Gmail-Labels: =?UTF-8?Q?Messages_envoy=C3=A9s?=",), "own"),
        ("Rui Sousa <ana@home.example>", (), "asked"),
        ("Ana Sousa <a.sousa@quay.example>", (), "asked"),
        ("Quay Office <office@quay.example>", (SENT,), "asked"),
        ("Rui Sousa <rui@home.example>", (), "other"),
    ],
)
def test_a_person_is_known_by_their_addresses(
    sender: str, headers: tuple[str, ...], outcome: str, aliases: tuple[str, ...]
) -> None:
    speakers = find_speakers(OPENING + write_mail(3, sender, SESAME, *headers), *aliases)
    assert [author.is_own for author in speakers.authors] == [True, False, outcome == "own"]
    assert speakers.needs_answer == (outcome == "asked")


@pytest.mark.parametrize("count", [1, 2])
def test_an_answer_about_an_address_holds_for_the_next_mailbox(count: int) -> None:
    mailbox = OPENING + write_mail(3, "Ana Sousa <a.sousa@quay.example>", SESAME)
    asked = find_speakers(mailbox)
    names = frozenset(["Ana Sousa (@ana@home.example)", "Ana Sousa (@a.sousa@quay.example)"][:count])

    speakers = find_speakers(mailbox, answers=(AnsweredFile(sha256="earlier", speakers=asked, names=names),))
    assert (speakers.own_names, speakers.needs_answer) == (names, False)


@pytest.mark.parametrize("label", ["Brouillons", "Geöffnet,Entwürfe", "=?UTF-8?B?5LiL5pu444GN?=", "Corbeille"])
def test_translated_labels_leave_out_drafts(label: str) -> None:
    document = parse_chat("all.mbox", OPENING + write_mail(3, HOME, "I hate Mondays.", f"X-Gmail-Labels: {label}"))
    assert own_words(document) == "I love sailing."


FOLDER = {
    "Mail/Drafts/1.eml": write_mail(1, HOME, "I hate Mondays.").encode(),
    "Mail/Inbox/1.eml": b"From: Shop <news@shop.example>\nTo: all@lists.example\n\nAll is cheaper.\nFrom -\nTo: you",
    "Mail/Inbox/2.eml": write_mail(2, BEN, ASKED).encode(),
    "Mail/Sent/1.eml": write_mail(3, HOME, f"{SESAME}\n\n{MARKED}", *REPLY).encode(),
    "Mail/Sent/2.msg": msg(
        {"001A": "IPM.Note", "0C1A": "Ana Sousá", "5D01": "a@quay.example", "1000": "I love crêpes."}
    ),
}


def check_mailbox(document: ParsedDocument) -> None:
    assert len(document.items) == 4
    assert own_words(document) == f"{SESAME} > […] I love crêpes."
    assert not DocumentAuthorship(document, make_upload()).speakers.needs_answer


def test_a_zip_of_mails_is_a_mailbox() -> None:
    archive = io.BytesIO(pack({**FOLDER, "note.md": "I love tea."}))
    mailbox, note = Unpacker("mail.zip", archive, 1_000_000).iter_files()
    assert note.name == "note.md"
    check_mailbox(parse_chat(mailbox.name, mailbox.data))


@pytest.mark.parametrize("prefix", [".", ".INBOX."])
def test_the_folders_of_a_zipped_maildir_are_not_hidden(prefix: str) -> None:
    members = {
        "Maildir/cur/1696.M1.host:2,S": write_mail(1, BEN, ASKED),
        f"Maildir/{prefix}Sent/cur/1697.M2.host:2,S": write_mail(2, HOME, SESAME),
        f"Maildir/{prefix}Drafts/cur/1698.M3.host:2,DS": write_mail(3, HOME, "I hate Mondays."),
        ".trash/new/note.md": "I love tea.",
    }
    [mailbox] = Unpacker("mail.zip", io.BytesIO(pack(members)), 1_000_000).iter_files()
    assert own_words(parse_chat(mailbox.name, mailbox.data)) == SESAME


@pytest.mark.parametrize("flags", ["DS", "ST"])
def test_a_maildirs_flags_leave_out_drafts_and_deleted_mail(flags: str) -> None:
    members = {
        "Maildir/cur/1697.M2.DESKTOP:2,RS": write_mail(1, HOME, SESAME),
        f"Maildir/cur/1698.M3.DESKTOP:2,{flags}": write_mail(2, HOME, "I hate Mondays."),
    }
    [mailbox] = Unpacker("mail.zip", io.BytesIO(pack(members)), 1_000_000).iter_files()
    assert own_words(parse_chat(mailbox.name, mailbox.data)) == SESAME


def test_a_folder_of_mails_is_a_mailbox_but_a_saved_mail_is_not_in_it() -> None:
    files = [(name, io.BytesIO(data)) for name, data in {**FOLDER, "quote.eml": b""}.items()]
    (saved, _), (name, mailbox) = merge_mail_folders(files)
    assert saved == "quote.eml"
    check_mailbox(parse_chat(name, mailbox.read()))


def test_only_a_mail_is_named_with_the_imported_folder(tmp_path: Path) -> None:
    folder = tmp_path / "Sent"
    assert [name_file(folder / name, folder) for name in ("1.eml", "note.md")] == ["Sent/1.eml", "note.md"]


async def test_recipients_reach_the_search_and_the_extractor() -> None:
    world = TwinWorld({"ana": "Ana Sousa"}, llm := ScriptedLlm())
    await world.upload("ana", "sent.mbox", write_mail(1, HOME, "The spare key is in the shed."), shared=False)
    await world.ask("ana", "Whom did I tell where the spare key is?", "m1", "ana")
    assert llm.has_seen("a mail to Ben Hall")

    events = await world.journal.read("twin/ana")
    [text] = rebuild_texts(events, {str(stored.id) for stored in events}, ClaimHistory(make_upload().person, events))
    assert "to Ben Hall" in text.source.kind


@pytest.mark.parametrize(
    ("headers", "is_learned"),
    [
        ("Subject: {}", True),
        ("Subject: Lunch: a request. {}", True),
        ("Subject: Re: A request. {}", False),
        ("Subject: [club] AW: A request. {}", False),
        ("Subject: Fwd: A request. {}", False),
        ("Subject: {}\nIn-Reply-To: <2@mail.example>", False),
    ],
)
async def test_an_allergy_is_learned_from_ones_own_subject(headers: str, is_learned: bool) -> None:
    mail = write_mail(1, HOME, "I love sailing.", headers.format("I am allergic to sesame."))
    ana = InMemoryTwin(Author(uid="ana", name="Ana Sousa"), WordsEmbedder(), ManualClock(NOW), ScriptedLlm())
    await ana.activate()
    await ana.import_files([GivenFile("sent.mbox", mail.encode())])
    entries = ana.twin.memory.fold.profile.entries
    assert sorted(entry.value.is_hard for entry in entries) == ([False, True] if is_learned else [False])


def test_a_subject_does_not_move_the_label_of_a_quotation() -> None:
    [item] = parse_chat("sent.mbox", write_mail(1, HOME, f"{MARKED}\n\n{SESAME}", "Subject: Grüße")).items
    assert remove_quotations(item.text, item.quoted) == f"Grüße\n\n{SESAME}"


def test_of_hidden_folders_only_a_maildirs_are_listed(tmp_path: Path) -> None:
    for name in (".Sent/cur/1697.M2.host", ".git/config"):
        (tmp_path / name).parent.mkdir(parents=True)
        (tmp_path / name).touch()
    assert [path.name for path, _ in list_files(tmp_path, print)] == ["1697.M2.host"]
