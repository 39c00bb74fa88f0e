"""Tables that people keep: each row a line that is understood by itself."""

import pytest

from ingestion.events.drafts import Upload
from ingestion.events.normalise import said_in
from ingestion.sources import Refused, read
from ingestion.statements.grammar.speakers import Speaker
from tests.unit.sources.readings import NOW, intake


@pytest.mark.parametrize("border", [",", ";", "\t"])
def test_each_cell_is_told_under_its_columns_name(border: str) -> None:
    table = "Item|In|Out\nStrings||31.40\nGig|200|\n".replace("|", border)
    assert read("pot.csv", table.encode(), intake()).text.split("\n")[:2] == [
        "Item: Strings, Out: 31.40",
        "Item: Gig, In: 200",
    ]


def test_nobodys_wishes_are_looked_for_in_a_table() -> None:
    reading = read("guests.csv", b"Guest,Remark\nTom,I am vegan\n", intake())
    about = Upload(person=Speaker(uid="ana", name="Ana"), sha256="ab" * 32, name="guests.csv", size=1, uploaded_at=NOW)
    assert said_in(reading, about) is None


def test_a_table_of_nothing_but_its_head_is_refused() -> None:
    with pytest.raises(Refused, match="no rows"):
        read("pot.csv", b"Item,In,Out\n", intake())
