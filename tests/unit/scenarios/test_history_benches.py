"""The questions, histories and scoring of `evals peers` and `evals lifetime`."""

import json
import random
from datetime import UTC, datetime
from itertools import islice
from pathlib import Path

from evals.history.data import Question, load_realtalk, score_results, splice_messages
from evals.history.imports import Message
from evals.history.llm import Call, count_in_sequence
from evals.history.server import list_passages


def test_only_evidence_within_the_budget_counts() -> None:
    questions = [Question("Pets?", ["a cat", "a dog"]), Question("Home?", ["in Porto"])]
    results = [["I have a\ncat", "and a dog"], ["a dog"]]

    assert score_results(questions, results)["recall"] == 0.5
    assert score_results(questions, results, budget=15) == {"recall": 0.25, "characters": 10}


def test_a_question_names_the_owner_and_needs_evidence_that_can_be_recognised(tmp_path: Path) -> None:
    texts = {"D1:1": "Yes", "D1:2": "Yes, I have a cat"}
    sent = {"speaker": "Ana", "date_time": "29.12.2023, 22:42:04"}
    chat = {
        "name": {"speaker_1": "Ana"},
        "session_1": [{"dia_id": id, "clean_text": text, **sent} for id, text in texts.items()],
        "qa": [{"question": "Ana's pet?", "evidence": ids} for ids in (["D1:2"], ["D1:1"], ["D1:2", "D9:9"], [])],
    }
    (tmp_path / "Chat_1.json").write_text(json.dumps(chat))

    _, questions = load_realtalk(tmp_path)

    assert questions == [Question("Robin Hale's pet?", ["Yes, I have a cat"])]


def test_a_history_that_is_longer_than_its_source_repeats_no_message() -> None:
    at = datetime(2024, 1, 1, tzinfo=UTC)
    chat = [Message("Ana", f"start{number} end{number}", at, str(number)) for number in range(30)]

    history = islice(splice_messages(chat, set(), random.Random(0)), 300)

    assert len({message.text for message in history}) == 300


def test_calls_in_sequence_are_the_longest_chain_without_overlap() -> None:
    times = [(0, 9), (1, 3), (2, 4), (3, 5), (6, 8)]

    assert count_in_sequence(Call(started, ended, None, []) for started, ended in times) == 3


def test_the_passages_of_a_prompt_exclude_its_entries_headings_and_notes() -> None:
    lines = [
        "# Your profile",
        '[1] you: "an entry"',
        "# Monday",
        r'[2] you: "a \"cat\"" | now: "a dog"',
        '[3] "Sam: Jr": "a fish"',
        '[4] unknown: "a bird"',
    ]

    assert list_passages("\n".join(lines)) == ['a "cat"', "a fish", "a bird"]
