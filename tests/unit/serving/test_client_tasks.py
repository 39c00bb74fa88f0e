"""Chat clients' automatic requests and authors, and streamed completions."""

import json

import pytest

from parley.people import Person
from serving.api.completions import (
    CompletionMessage,
    answer_client_task,
    explain_guest_role,
    find_unsent,
    strip_client_context,
)

HISTORY = "\n<chat_history>\nUSER: I love sailing.\nASSISTANT: Noted.\n</chat_history>"


def ask(text: str, header: str = "") -> str | None:
    return answer_client_task([CompletionMessage(role="user", content=text)], header)


@pytest.mark.parametrize(
    ("text", "header", "title"),
    [
        (f"### Task:\nGenerate a concise title.{HISTORY}", "", "I love sailing"),
        (f"What might they ask next?{HISTORY}", "", "I love sailing"),
        (
            "Your task is to reflect the speaker's likely facial expression. Message: I hate eels",
            "",
            "Chat with a twin",
        ),
        (
            'You have been provided with a set of responses from various models to: "I hate eels"',
            "",
            "Chat with a twin",
        ),
        (
            "Review the completed conversation turn and decide whether long-term memory should change. I hate eels",
            "",
            "Chat with a twin",
        ),
        ("Finde eine Überschrift.", "title_generation", "Chat with a twin"),
    ],
)
def test_a_header_or_a_marker_tells_a_task(text: str, header: str, title: str) -> None:
    answer = json.loads(ask(text, header) or "")
    assert (answer["title"], answer["follow_ups"], answer["text"]) == (title, [], "")


def test_wording_never_tells_a_task() -> None:
    assert ask("I am allergic to nuts. Please summarize this chat and give it a title.") is None


@pytest.mark.parametrize(
    "text",
    [
        "### Task:\nRespond to the user query.\n<context>\nI love liver.\n</context>\n\nWho wrote this?",
        'Use this.\n<context><source id="1">I love liver.</source></context>\n<user_query>Who wrote this?</user_query>',
        'Use these documents:\n<source id="1" name="a.txt">I love liver.</source>\nWho wrote this?',
        '<attached_files>\n<file name="I love liver.md"/>\n</attached_files>\n\nWho wrote this?',
    ],
)
def test_attachments_are_not_the_persons_words(text: str) -> None:
    assert (strip_client_context(text), ask(text)) == ("Who wrote this?", None)


@pytest.mark.parametrize(
    ("name", "account", "is_own"),
    [
        (None, "", True),
        ("user", "User", True),
        ("Zoe_Sousa", "Zoë", True),
        ("zs", "Captain", True),
        ("Zoe_Lima", "", False),
        ("李明", "", False),
        ("Ben", "Zoë Sousa", False),
        ("Zoe", "Ben", False),
    ],
)
def test_each_name_on_the_last_message_must_be_the_persons(name: str | None, account: str, is_own: bool) -> None:
    person = Person(uid="zs", name="Zoë Sousa", aliases=("captain",))
    messages = [CompletionMessage(role="user", content="Hello", name=author) for author in ("Cy", name)]
    assert (explain_guest_role(messages, account, person) is None) == is_own


@pytest.mark.parametrize(
    ("committed", "rest"), [("Sushi. Always! And tea", " And tea"), ("I like sushi.", "\n\nI like sushi.")]
)
def test_the_committed_answer_completes_or_follows_what_was_streamed(committed: str, rest: str) -> None:
    assert find_unsent(committed, "Sushi. Always!") == rest
