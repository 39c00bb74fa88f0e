"""Which sentences an adopted text loses."""

import pytest
from negotiation.withdrawal.words import LOST_SENTENCE, LostWords

STANDING = ["When should the choir rehearse?", "Tuesday suits me, in the hall.", "Late starts are hard. End by nine."]
SENTENCES = ["We rehearse on Tuesdays.", "Nothing clashes with the custody handover.", "We start at nine."]


@pytest.mark.parametrize(
    ("withdrawn", "lost"),
    [
        ("I can rehearse only after six, as I have custody of my son on Tuesday.", [1]),
        ("Start at nine!", [2]),
        ("The hall is cold on Tuesday.", []),
    ],
)
def test_only_sentences_with_words_that_nobody_else_gave_go(withdrawn: str, lost: list[int]) -> None:
    words = LostWords(STANDING)
    words.lose(withdrawn)
    expected = [LOST_SENTENCE if at in lost else each for at, each in enumerate(SENTENCES)]
    assert words.remove_from(" ".join(SENTENCES), "Tuesday") == " ".join(expected)


def test_quoting_a_proposal_and_withdrawing_the_quote_leaves_its_revision_whole() -> None:
    words, proposal = LostWords(STANDING), " ".join(SENTENCES)
    words.keep(proposal)
    words.lose(proposal)
    assert words.remove_from(f"{proposal} Bring music.", "Tuesday") == f"{proposal} Bring music."
