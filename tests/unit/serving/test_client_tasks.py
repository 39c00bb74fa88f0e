"""Chat clients' automatic requests, and streamed completions."""

import pytest

from serving.api.completions import CompletionMessage, answer_client_task, find_unsent, strip_client_context

HISTORY = "\n<chat_history>\nUSER: I love sailing.\nASSISTANT: Noted.\n</chat_history>"
TITLE = "Provide a concise, 5-word-or-less title for the conversation."


def make_messages(*lines: str) -> list[CompletionMessage]:
    return [CompletionMessage(role=role, content=text) for role, text in (line.split(" ", 1) for line in lines)]


@pytest.mark.parametrize(
    ("lines", "header", "answer"),
    [
        ([f"user ### Task:\nGenerate 1-3 broad tags.{HISTORY}"], "", '{"tags": ["Sailing"]}'),
        ([f"user ### Task:\nSuggest 3-5 follow-up questions.{HISTORY}"], "", '{"follow_ups": []}'),
        ([f"user {TITLE}\n\nConversation:\nUser: I love sailing.\nAI: Noted."], "", "I love sailing"),
        ([f"system {TITLE}", "user I love sailing."], "", "I love sailing"),
        (["user I love sailing.", "assistant Noted.", "user Give this chat a short title."], "", "I love sailing"),
        ([f"user Finde eine Überschrift, als JSON.{HISTORY}"], "title_generation", '{"title": "I love sailing"}'),
        (["user What is my job title?"], "", None),
        (["user Suggest a title for my novel. I love sailing."], "", None),
        (["user Give me the name of the place from the group chat"], "", None),
        (["system Do not give your name during the conversation.", "user I love sailing."], "", None),
    ],
)
def test_client_tasks_are_distinguished_from_user_messages(lines: list[str], header: str, answer: str | None) -> None:
    assert answer_client_task(make_messages(*lines), header) == answer


def test_prepended_documents_are_stripped() -> None:
    text = "### Task:\nRespond to the user query.\n<context>\nI love liver.\n</context>\n\nWho wrote this?"
    assert (strip_client_context(text), answer_client_task(make_messages(f"user {text}"), "")) == (
        "Who wrote this?",
        None,
    )


@pytest.mark.parametrize(
    ("committed", "rest"), [("Sushi. Always! And tea", " And tea"), ("I like sushi.", "\n\nI like sushi.")]
)
def test_the_committed_answer_completes_or_follows_what_was_streamed(committed: str, rest: str) -> None:
    assert find_unsent(committed, "Sushi. Always!") == rest
