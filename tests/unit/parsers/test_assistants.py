"""Exports of AI assistants."""

import io
import json

import pytest

from ingestion.unpacking import Unpacker
from tests.unit.parsers.sources import OTHER, OWN, chatgpt_conversation, chatgpt_export, own_words, pack, parse
from tests.unit.wording import Containing

USER = {"role": "user", "content": OWN}
ASSISTANT = {"role": "assistant", "content": OTHER}
CLAUDE = [
    {"uuid": "0", "parent_message_uuid": "root", "sender": "human", "text": "I love opera."},
    {"uuid": "1", "parent_message_uuid": "root", "sender": "human", "text": OWN, "attachments": [{"text": OTHER}]},
    {"uuid": "2", "parent_message_uuid": "1", "sender": "assistant", "content": [{"type": "text", "text": OTHER}]},
]
DEEPSEEK = {
    "1": {"message": {"fragments": [{"type": "REQUEST", "content": OWN}]}},
    "2": {"parent": "1", "message": {"fragments": [{"type": "RESPONSE", "content": OTHER}]}},
}
GROK = [{"response": {"sender": "human", "message": OWN}}, {"response": {"sender": "ASSISTANT", "message": OTHER}}]
EXPORTS = {
    "chatgpt.json": [chatgpt_conversation()],
    "unlinked.json": [{"mapping": {"1": {"message": USER}, "2": {"message": ASSISTANT}}}],
    "claude.json": [{"chat_messages": CLAUDE}],
    "deepseek.json": [{"inserted_at": "2026-01-01T10:00:00+08:00", "mapping": DEEPSEEK}],
    "grok.json": {"conversations": [{"responses": GROK}]},
    "open-webui.json": [{"chat": {"history": {"messages": {"1": USER, "2": ASSISTANT | {"parentId": "1"}}}}}],
    "librechat.json": {"messages": [{"isCreatedByUser": True, "text": OWN}, {"isCreatedByUser": False, "text": OTHER}]},
    "messages.jsonl": "\n".join(map(json.dumps, [{"role": "system", "content": "I am Bot."}, USER, ASSISTANT])),
    "gemini.json": [{"header": "Gemini Apps", "title": f"Prompted {OWN}", "safeHtmlItem": [{"html": OTHER}]}],
    "gemini.html": '<html><div><p class="mdl-typography--title">Gemini Apps</p><div class="content-cell">'
    f"Prompted&nbsp;{OWN}<br>Mar 4, 2026, 7:50:59\u202fPM CET<br><p>{OTHER}</p></div></div></html>",
    "copilot.csv": f"\ufeffConversation,Time,Author,Message\nA,2026-01-01T10:00:01,AI,{OTHER}\nA,,Human,{OWN}\n",
    "copied.txt": f"You said:\n{OWN}\nChatGPT said:\n{OTHER}\n",
    "saved.md": f"# Weekend\n\n## User\n\n{OWN}\n\n## Assistant\n\n{OTHER}\n",
}


@pytest.mark.parametrize("name", EXPORTS)
def test_only_the_users_turns_are_theirs(name: str) -> None:
    document = parse(name, EXPORTS[name])
    assert own_words(document) == OWN
    assert [item.text for item in document.items if item.author == "Assistant"] == [OTHER]


def test_skipped_files_and_branches_are_reported() -> None:
    unpacker = Unpacker("export.zip", io.BytesIO(chatgpt_export()), 100_000)
    [file] = unpacker.iter_files()
    assert "chat.html, file-1.docx" in unpacker.left_out[0]
    assert parse(file.name, file.data).left_out == (Containing("regenerated", ": 1."),)


def test_other_json_with_roles_is_not_a_conversation() -> None:
    files = {"app/accounts.json": '[{"role": "user", "title": "Dr"}]', "app/notes/me.md": OWN}
    assert [file.name for file in Unpacker("a.zip", io.BytesIO(pack(files)), 1000).iter_files()] == ["app/notes/me.md"]


@pytest.mark.parametrize("name", ["conversations.json", "export.zip"])
def test_large_export_is_split(name: str) -> None:
    data = json.dumps([chatgpt_conversation()] * 10).encode()
    upload = pack({"conversations.json": data}) if name.endswith(".zip") else data
    parts = list(Unpacker(name, io.BytesIO(upload), len(data) // 3).iter_files())
    assert len(parts) == 4
    assert sum(len(parse(part.name, part.data).items) for part in parts) == 20


@pytest.mark.parametrize(
    "text",
    [
        f"### User (2026-06-01 10:00)\n\n{OWN}\n\n### Assistant (gpt-4o)\n\n{OTHER}\n",
        f"**User:** {OWN}\n\n**Assistant:** Nice.\n\n{OTHER}\n",
        f'<img src="https://r2cdn.perplexity.ai/logo.png"/>\n\n# {OWN}\n\n{OTHER}\n\n# Clubs\n\nNone.\n',
    ],
    ids=["details after the role", "labels", "Perplexity"],
)
def test_answers_in_a_saved_conversation_are_not_the_users(text: str) -> None:
    document = parse("chat.md", text)
    assert own_words(document) == OWN
    assert OTHER in document.text


def test_text_above_a_saved_conversation_is_searchable() -> None:
    document = parse("chat.md", f"The key is under the mat.\n\nYou said:\n{OWN}\n\nChatGPT said:\n{OTHER}")
    assert document.items[0].text == "The key is under the mat."
    assert own_words(document) == OWN
    assert "above the first turn" in document.left_out[0]


MEMORY = {"conversations_memory": "She has a severe sesame allergy.", "project_memories": {"p1": "She repairs boats."}}


def unpack_claude_export(*accounts: object) -> dict[str, bytes]:
    conversations = json.dumps([{"chat_messages": [{"sender": "human", "text": OWN}]}])
    data = pack({"conversations.json": conversations, "users.json": "[]", "memories.json": json.dumps(accounts)})
    return {file.name: file.data for file in Unpacker("claude.zip", io.BytesIO(data), 100_000).iter_files()}


def test_claudes_memory_of_its_user_is_read() -> None:
    document = parse("memories.json", unpack_claude_export(MEMORY)["memories.json"])
    assert document.text.endswith("She has a severe sesame allergy.\n\nShe repairs boats.\n")


def test_claudes_memories_of_a_team_are_left_out() -> None:
    assert list(unpack_claude_export(MEMORY, MEMORY)) == ["conversations.json"]
