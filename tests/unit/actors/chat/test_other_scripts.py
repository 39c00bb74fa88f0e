"""Forgetting takes one sentence in any script, and a paragraph that was hidden stays hidden."""

import pytest

from parley.profile.withheld import fingerprint_sentence, locate_sentences, remove_withheld
from parley.text.quotation import split_quotable
from parley.text.sentences import split_sentences
from tests.unit.actors.chat.support import ScriptedModel, make_world, script_command, send, state

NOTES = [
    ("我喜欢唱卡拉OK。渡轮晚点了。我的柜子是718号。", "卡拉"),
    ("カラオケが好き\uff01船が遅れた。ロッカーは718番です。", "カラオケ"),
    ("मुझे कराओके पसंद है। नाव देर से आई। मेरा लॉकर 718 है।", "कराओके"),
]
TEXTS = [text for text, _ in NOTES]


@pytest.mark.parametrize("source", ["file", "chat"])
@pytest.mark.parametrize(("text", "topic"), NOTES)
async def test_forgetting_a_sentence_leaves_its_paragraph(text: str, topic: str, source: str) -> None:
    model = ScriptedModel("[statement]")
    world = make_world(model)
    await state(world, text, source)
    model.script = [*script_command("forget", f"忘掉{topic}", topic), "好。[chat]"]
    await send(world, f"忘掉{topic}", "Which locker is mine?")

    assert "718" in model.prompts[-1]
    assert topic not in model.prompts[-1]


@pytest.mark.parametrize("text", [*TEXTS, "他说「好。」真的吗\uff1f\uff01是的。"])
def test_reading_and_forgetting_find_the_same_sentences(text: str) -> None:
    sentences = [text[start:end] for start, end in split_sentences(text, 0, len(text))]
    assert len(sentences) == 3
    assert list(split_quotable(text)) == sentences


@pytest.mark.parametrize("label", ["", "Ana: "])
@pytest.mark.parametrize("text", TEXTS)
def test_the_stored_fingerprint_of_a_paragraph_still_hides_it(text: str, label: str) -> None:
    assert remove_withheld(f"{label}{text}\nThe rest.", {fingerprint_sentence(text)}) == "The rest."


@pytest.mark.parametrize("text", TEXTS)
def test_an_import_recognises_the_stored_fingerprint_of_a_paragraph(text: str) -> None:
    stored = [fingerprint_sentence(text)]
    assert [sentence.fingerprint for sentence in locate_sentences(text, stored)] == stored


def test_a_sentence_without_spaces_is_long_enough_to_be_kept_out_of_an_import() -> None:
    [sentence] = locate_sentences("渡轮晚点了。", ())
    assert sentence.words == 5
