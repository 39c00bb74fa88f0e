"""How a move names an option."""

import pytest
from parley.headlines import name_candidate

from parley.options import Candidate


@pytest.mark.parametrize("title", ["An early start", "We rehearse at the monastery"])
def test_the_title_of_a_written_proposal_is_quoted_once(title: str) -> None:
    assert name_candidate(Candidate(id="a", label=title, text="Book it."))[1:-1] == title
