"""What in a file is the uploader's, and when they are asked."""

import json
from io import BytesIO
from zipfile import ZipFile

import pytest

from ingestion.events.authorship import DocumentAuthorship
from ingestion.events.items import DocumentItems
from ingestion.events.normalise import build_document_events, summarize_contents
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


def test_jira() -> None:
    table = parse("Jira.csv")
    events = build_document_events(table, UPLOAD, four_letter_pieces)
    contents = summarize_contents(table, UPLOAD, DocumentItems(table, UPLOAD, four_letter_pieces), events)
    assert (contents.found, contents.owned) == (1, 0)
    assert contents.warning
    assert "upload them as a text file" in contents.left_out[0]


@pytest.mark.parametrize("name", ["trello.json", "github-issues.json"])
def test_trello_and_github(name: str) -> None:
    with pytest.raises(RejectedInputError) as rejected:
        parse(name)
    assert "copy what you wrote into a text file" in rejected.value.what_to_do


def test_whatsapp_member_called_me_is_not_the_uploader() -> None:
    assert decide(parse("_chat.txt", "12/05/2026, 18:03 - ~ Me: Hi\n14/05/2026, 09:00 - Ben: Hi\n")) is ASKS


@pytest.mark.parametrize(
    ("head", "own"),
    [
        ("By the way", {"Me"}),
        ("By Ana Sousa", {"Ana Sousa"}),
        ("---\nauthor:\ntags: food\n---", {"Me"}),
        ("---\nauthor: ana\n---", {"ana"}),
        ("---\nauthor: bhall\n---", ASKS),
        ('---\nauthor:\n  - "[[Ben Hall]]"\n---', ASKS),
        ("# Food\n\n*By Ana Lima, 3 May 2026*", ASKS),
        ("#+AUTHOR: Ben Hall", ASKS),
    ],
)
def test_note_is_own_unless_it_names_another_author(head: str, own: set[str] | None) -> None:
    assert decide(parse("note.md", f"{head}\n\nI am allergic to celery.\n")) == own


@pytest.mark.parametrize(
    ("speech", "own"),
    [("I love tea.", {"Unnamed speaker"}), ("I love tea. " * 300, ASKS), ("- I love tea.\n- I do not.", set[str]())],
    ids=["memo", "long recording", "dialogue"],
)
def test_captions_without_names(speech: str, own: set[str] | None) -> None:
    assert decide(parse("talk.vtt", f"WEBVTT\n\n00:01.000 --> 00:05.000\n{speech}\n")) == own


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
    assert decide(parse("form.txt", text).replace(saved_by=read_last_author("form.docx", data.getvalue()))) == own


@pytest.mark.parametrize("layout", ["{} - {}\n", "## {}\n{}\n\n", "{}: {}\n"])
def test_uploaders_name_shows_that_labels_are_speakers(layout: str) -> None:
    text = layout.format("Ana Sousa", "I love sailing.") + layout.format("Nkechi Obi", "I hate boats.")
    assert list_read(parse("a.md", text)) == ["I love sailing."]


@pytest.mark.parametrize("layout", ["{}\n{}\n\n", "## {}\n{}\n\n", "| {} | {} |\n", "{1} ({0})\n"])
def test_strangers_with_rare_names_are_not_the_uploader(layout: str) -> None:
    text = layout.format("Xiadani Quispe", "Can I come?") + layout.format("Nkechi Obi", "I hate boats.")
    assert decide(parse("a.md", text * 2)) is ASKS


@pytest.mark.parametrize("head", ["Name: {}", "# {}\nana@quay.example", "Interview with {}\nQ: Well?\nA: Yes."])
def test_form_cv_or_interview_is_its_subjects(head: str) -> None:
    for name, own in (("Ana Lima", ASKS), ("Ana Maria Sousa", {"Me"})):
        assert decide(parse("a.md", f"{head.format(name)}\n\nI love sailing.")) == own


def test_text_that_only_resembles_a_conversation_can_be_claimed() -> None:
    jobs = "Experience\n\nMorgan Stanley\nI led a team.\n\nJohn Lewis\nI built the shop.\n"
    assert decide(parse("cv.txt", f"Ana Sousa\n\n{jobs}")) == {"Me"}
    untitled = parse("cv.txt", jobs)
    assert decide(untitled) is ASKS
    assert decide(untitled, sha256="old", answers=answer(untitled, "Unnamed speaker")) == {"Unnamed speaker"}


def test_prompts_of_a_journal_do_not_become_the_uploaders_names() -> None:
    answers = answer(chat("Rose", "Thorn"), "Rose", "Thorn")
    assert decide(chat("Rose", "Thorn"), answers=answers) == {"Rose", "Thorn"}
    assert decide(chat("Rose", "Ben"), answers=answers) is ASKS


def test_guest_on_the_uploaders_own_site_is_not_the_uploader() -> None:
    assert decide(parse("minutes.md"), own=True) == {"Ana Sousa"}


@pytest.mark.parametrize("note", ["(Direct Message)", " (privat) "])
def test_direct_message_is_not_shared(note: str) -> None:
    text = f"10:01:02 From Ana Sousa (Quay) to Everyone:\n\tHi\n10:01:09 From Ben to Ana Sousa{note}:\n\tI quit.\n"
    document = parse("chat.txt", text)
    items = DocumentItems(document, UPLOAD.replace(project="yard"), four_letter_pieces)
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


@pytest.mark.parametrize(
    "head",
    [
        "## Ana\nI live in Porto.\n\n## Outdoors",
        "Ana: buy the bread.\nTadhg: bring chairs.",
        "Age: 31\nContact\nName: Ben Hall",
    ],
)
def test_note_that_only_mentions_names_stays_the_uploaders(head: str) -> None:
    assert decide(parse("a.md", f"{head}\n\nI love sailing.")) == {"Me"}
