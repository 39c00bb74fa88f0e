"""What in a file is the uploader's, and when they are asked."""

import json
from copy import replace
from io import BytesIO
from zipfile import ZipFile

import pytest

from ingestion.events.authorship import DocumentAuthorship, adapt_upload
from ingestion.events.items import DocumentItems
from ingestion.parsers.assistants import split_conversations
from ingestion.parsers.base import Item, ParsedDocument, RejectedInputError
from ingestion.parsers.office.parser import read_last_author
from ingestion.unpacking import Unpacker
from tests.unit.ingestion.authorship import ASKS, REPORTED, UPLOAD, answer, decide, list_read, parse
from tests.unit.parsers.builders import four_letter_pieces


def chat(*authors: str) -> ParsedDocument:
    items = [Item(kind="message", author=name, own=name == "Me" or None, text="Hi", start=0, end=2) for name in authors]
    return ParsedDocument(name="chat", media_type="text/plain", text="Hi", text_is_upload=True, items=tuple(items))


@pytest.mark.parametrize(
    ("authors", "own"),
    [
        (["Ana Sousa (she/her)", "Ana Sousa", "Ana"], {"Ana Sousa (she/her)", "Ana Sousa"}),
        (["Ana Sousa | Quay", "Ana Lima"], {"Ana Sousa | Quay"}),
        (["SOUSA, Aná (Guest)", "Ben"], {"SOUSA, Aná (Guest)"}),
        (["Ana S.", "Ana Lima"], {"Ana S."}),
        (["Ana S.", "Ana Silva"], ASKS),
        (["Ana", "Ana Lima"], ASKS),
        (["Ana Sousa (Sales)", "Ana Sousa (Legal)"], ASKS),
        (["Ana Sousa (@as1)", "Ana Sousa (@as2)"], ASKS),
        (["AS", "BH"], ASKS),
        (["Ben Hall"], ASKS),
        (["Speaker 1"], {"Speaker 1"}),
        (["Speaker 1", ""], ASKS),
        (["Speaker 1", "Speaker 2"], ASKS),
        (["Me", "Ana"], {"Me"}),
        (["Me", "Ana Sousa"], ASKS),
    ],
)
def test_uploader_is_found_only_on_evidence(authors: list[str], own: set[str] | None) -> None:
    assert decide(chat(*authors)) == own


@pytest.mark.parametrize(
    ("title", "writers", "own"),
    [
        ("Bank", ["Bank"], set()),
        ("Bank", ["Bank", "Storm"], ASKS),
        ("Choir", ["Storm"], ASKS),
        ("Ana Sousa", ["Ana Sousa"], {"Ana Sousa"}),
    ],
)
def test_an_unanswered_chat_brings_no_question(title: str, writers: list[str], own: set[str] | None) -> None:
    text = "".join(f"20/05/2026, 09:00 - {writer}: Hello.\n" for writer in writers)
    assert decide(parse(f"WhatsApp Chat with {title}.txt", text)) == own


def test_first_name_of_another_member_is_asked_about() -> None:
    assert decide(chat("Ana", "Ben"), members=["Ben Hall"]) == {"Ana"}
    assert decide(chat("Ana", "Ben"), members=["Ana Lima"]) is ASKS


def test_answer_outranks_a_first_name_in_later_files() -> None:
    assert decide(chat("Storm", "Ana"), answers=answer(chat("Storm", "Ben"), "Storm")) == {"Storm"}


@pytest.mark.parametrize("label", ["Speaker 1", "SPEAKER_00", "Sprecher B", "iPhone", "iPhone (2)", "Zoom user", "AS"])
def test_answer_about_a_label_holds_for_one_file(label: str) -> None:
    recording = chat(label, "Ben", "Mia")
    assert decide(recording, answers=answer(recording, label), sha256="old") == {label}
    assert decide(recording, answers=answer(recording, label)) is ASKS


def test_none_of_them_holds_until_somebody_new_speaks() -> None:
    answers = answer(chat("Ben", "Mia", "Tom"))
    assert decide(chat("Ben", "Mia"), answers=answers) == set()
    assert decide(chat("Ben", "Mia", "Storm"), answers=answers) is ASKS


def test_namesake_is_remembered_only_for_their_group() -> None:
    answers = answer(chat("Ana Sousa", "Ben"))
    assert decide(chat("Ana Sousa", "Ben"), answers=answers) == set()
    assert decide(chat("Ana Sousa", "Mia"), answers=answers) == {"Ana Sousa"}


def test_telegram_accounts_with_one_name_are_asked_about() -> None:
    shared = {"type": "message", "from": "Ana Sousa", "text": "Hi", "date": "2026-05-01T10:00:00"}
    messages = [shared | {"id": number, "from_id": f"user{number}"} for number in (1, 2)]
    export = {"name": "Club", "type": "private_group", "id": 7, "messages": messages}
    assert decide(parse("result.json", json.dumps(export))) is ASKS


def test_claude_team() -> None:
    with (REPORTED / "claude-team-export.zip").open("rb") as file:
        [part] = Unpacker("export.zip", file, 100_000).iter_files()
    assert list_read(parse(part.name, part.data)) == ["I love sailing."]


@pytest.mark.parametrize("limit", [100_000, 400], ids=["whole", "one part for each user"])
def test_conversations_of_several_unnamed_accounts_are_asked_about(limit: int) -> None:
    export = [
        {"user_id": user, "chat": {"messages": [{"role": "user", "content": "Hi " * 70}]}} for user in ("u1", "u2")
    ]
    parts = Unpacker("chats.json", BytesIO(json.dumps(export).encode()), limit).iter_files()
    assert {decide(parse(part.name, part.data)) for part in parts} == {ASKS}


def test_group_chat_with_an_assistant_keeps_its_authors() -> None:
    messages = [{"role": "user", "name": name, "content": f"I am {name}"} for name in ("Ana Sousa", "Ben Hall", "")]
    assert list_read(parse("chat.json", json.dumps(messages))) == ["I am Ana Sousa"]


def test_form_sent_twice() -> None:
    first, second = list_read(parse("form-twice.csv"))
    assert first.endswith("Nothing")
    assert second == "Name: Ana Sousa\nAnything we should know? I am allergic to celery."


@pytest.mark.parametrize(
    "rows",
    [
        "Ben Hall,,Ana Sousa hates fish\nA. Sousa,,Celery",
        "Ana,,Celery\nAna,,Peanuts",
        "Ana Sousa,one@x.example,Celery\nAna Sousa,two@x.example,Peanuts",
        ",storm@x.example,Celery\n,ben@x.example,Peanuts",
    ],
)
def test_form_without_a_clear_row_is_asked_about(rows: str) -> None:
    form = parse("form.csv", f"Name,Email,Any allergies?\n{rows}\n")
    assert (decide(form), list_read(form)) == (ASKS, [])


@pytest.mark.parametrize("name", ["trello.json", "github-issues.json"])
def test_trello_and_github(name: str) -> None:
    with pytest.raises(RejectedInputError) as rejected:
        parse(name)
    assert "text file" in rejected.value.what_to_do


def test_whatsapp_member_called_me_is_not_the_uploader() -> None:
    assert decide(parse("_chat.txt", "12/05/2026, 18:03 - ~ Me: Hi\n14/05/2026, 09:00 - Ben: Hi\n")) is ASKS


@pytest.mark.parametrize(
    ("speech", "own"),
    [("I love tea.", {"Unnamed speaker"}), ("I love tea. " * 300, ASKS), ("- I love tea.\n- I do not.", set[str]())],
    ids=["memo", "long recording", "dialogue"],
)
def test_captions_without_names(speech: str, own: set[str] | None) -> None:
    assert decide(parse("talk.vtt", f"WEBVTT\n\n00:01.000 --> 00:05.000\n{speech}\n")) == own


def test_uploader_is_asked_about_a_forwarded_text_chat_or_recording() -> None:
    recording = parse("talk.vtt", "WEBVTT\n\n00:01.000 --> 00:05.000\nI love tea.\n")
    for document in (parse("notes.txt", "I love tea."), chat("Me", "Ben"), recording):
        assert not DocumentAuthorship(document, UPLOAD).speakers.needs_answer
        assert DocumentAuthorship(document, replace(UPLOAD, own=False)).speakers.needs_answer


@pytest.mark.parametrize(("name", "is_own"), [("Ana,Sousa", True), ("Ben,Hall", False)])
def test_linkedin_export_describes_only_its_owner(name: str, is_own: bool) -> None:
    export = parse("Profile.csv", f"First Name,Last Name,Headline\n{name},Baker\n")
    assert DocumentAuthorship(export, UPLOAD).owns_fields is is_own


@pytest.mark.parametrize(
    ("creator", "editor", "text", "own"),
    [
        ("Ben Hall", "", "No celery.", ASKS),
        ("Ana Sousa", "Hall, Ben", "No celery.", ASKS),
        ("Ben Hall", "Ana Sousa", "No celery.", {"Me"}),
        ("Ben Hall", "Microsoft Office User", "No celery.", {"Me"}),
        ("Ben Hall", "Ben Hall", "Name: Ana Sousa\nAllergies: celery", {"Me"}),
    ],
)
def test_author_in_metadata(creator: str, editor: str, text: str, own: set[str] | None) -> None:
    data = BytesIO()
    properties = f"<dc:creator>{creator}</dc:creator><cp:lastModifiedBy>{editor}</cp:lastModifiedBy>"
    with ZipFile(data, "w") as package:
        package.writestr("docProps/core.xml", properties)
    assert decide(replace(parse("form.txt", text), saved_by=read_last_author("form.docx", data.getvalue()))) == own


def test_prompts_of_a_journal_do_not_become_the_uploaders_names() -> None:
    answers = answer(chat("Rose", "Thorn"), "Rose", "Thorn")
    assert decide(chat("Rose", "Thorn"), answers=answers) == {"Rose", "Thorn"}
    assert decide(chat("Rose", "Ben"), answers=answers) is ASKS


@pytest.mark.parametrize("note", ["(Direct Message)", " (privat) "])
def test_direct_message_is_not_shared(note: str) -> None:
    text = f"10:01:02 From Ana Sousa (Quay) to Everyone:\n\tHi\n10:01:09 From Ben to Ana Sousa{note}:\n\tI quit.\n"
    document = parse("chat.txt", text)
    items = DocumentItems(document, replace(UPLOAD, project="yard"), four_letter_pieces)
    events = [items.build_version(item, []).events[0].event.model_dump() for item in document.items]
    assert [(event["project"], event["private"]) for event in events] == [("yard", False), (None, True)]


@pytest.mark.parametrize(("owner", "asks"), [("Ben Hall", True), ("Ana S.", False), ("Sail Away", False)])
def test_export_of_somebody_elses_account_is_asked_about(owner: str, asks: bool) -> None:
    prompts = json.dumps([{"chat_messages": [{"sender": "human", "text": "I love sailing."}]}])
    [part] = split_conversations(BytesIO(prompts.encode()), 1000, {"id": f"{owner} (@office@sousa.example)"})
    tweet = {"id_str": "5", "full_text": "I love sailing.", "created_at": "Sat Oct 10 20:19:24 +0000 2026"}
    files = {"account": {"account": {"username": "zq9", "accountDisplayName": owner}}, "tweets": {"tweet": tweet}}
    with ZipFile(data := BytesIO(), "w") as archive:
        for name, entry in files.items():
            archive.writestr(f"data/{name}.js", f"window.YTD.{name}.part0 = {json.dumps([entry])}")
    for document in (parse("conversations.json", part), parse("x.zip", data.getvalue())):
        assert (decide(document) is ASKS) == asks


@pytest.mark.parametrize("head", ["By Ben Hall", "Ben: Noodles?\nAna: Yes.\nBen: Good."])
def test_no_layout_decides_whose_a_text_is(head: str) -> None:
    document = parse("a.md", f"{head}\n\nI love sailing.")
    assert (document.items, decide(document)) == ((), {"Me"})


def test_an_answer_about_the_speakers_of_an_earlier_version_still_holds() -> None:
    earlier = chat("Storm", "Ben")  # 0.4.0 split a pasted chat into turns.
    upload = replace(
        UPLOAD,
        sha256="old",
        candidates=DocumentAuthorship(earlier, UPLOAD).speakers.authors,
        answers=answer(earlier, "Storm"),
    )
    adapted = adapt_upload(parse("a.md", "Storm: I love sailing.\nBen: I hate boats."), upload)
    assert (adapted.speaks_as, adapted.claimed) == (("Storm",), ())


@pytest.mark.parametrize(
    ("head", "own"), [("", ASKS), ("Ben Hall", ASKS), ("Ana Sousa", {"Ana Sousa"})], ids=["nobody", "Ben", "Ana"]
)
def test_a_page_from_the_web_is_its_declared_authors(head: str, own: set[str] | None) -> None:
    page = f'<html><head><meta name="author" content="{head}"></head><body><p>I love sailing.</p></body></html>'
    assert decide(parse("https://blog.example/sailing", page)) == own


@pytest.mark.parametrize("mark", ['id="comments"', 'class="box comment"', 'itemprop="comment"', 'class="h-cite"'])
def test_a_visitors_comment_is_no_part_of_a_page(mark: str) -> None:
    body = f"<main><p>I love sailing, and write about it here.</p><article {mark}><p>No celery.</p></article></main>"
    text = parse("https://blog.example/sailing", f"<html><body>{body}</body></html>").text
    assert ("sailing" in text, "celery" in text) == (True, False)
