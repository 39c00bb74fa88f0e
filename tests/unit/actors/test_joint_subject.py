"""What somebody does together with another is not cut in two."""

from actors.chat.answers.card_sentences import Statements
from actors.chat.reported_speech import own_parts
from tests.unit.actors.cards import card, said


def test_a_joint_subject_is_not_parted_from_its_verb() -> None:
    parts = own_parts("Mama and I are booking the same place, but Tom hates it.", "Leonie")
    assert parts == ["Mama and I are booking the same place"]
    assert own_parts("My wife can't swim, and I can", "Leonie") == ["I can"]


def test_an_entry_is_not_told_by_half_of_its_subject() -> None:
    known = card(said("like", "sailing", 1, 0.9, quote="Papa and I are mad about sailing."))
    assert Statements(known).told(known.preferences) == "I like sailing."
