"""What somebody does together with another is not cut in two."""

from actors.chat.reported_speech import own_parts


def test_a_joint_subject_is_not_parted_from_its_verb() -> None:
    parts = own_parts("Mama and I are booking the same place, but Tom hates it.", "Leonie")
    assert parts == ["Mama and I are booking the same place"]
    assert own_parts("My wife can't swim, and I can", "Leonie") == ["I can"]
