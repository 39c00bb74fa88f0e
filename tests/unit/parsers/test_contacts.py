"""vCard address books."""

from tests.unit.parsers.sources import VCARD, own_words, parse

ANDROID = "VERSION:2.1\nFN;CHARSET=UTF-8;ENCODING=QUOTED-PRINTABLE:J=C3=B6=\nrg\nTEL;CELL:123\nBDAY:--0229"
APPLE = "VERSION:3.0\nN:Lee;Cleo;;;\na.X-ABDATE:1604-06-01\na.X-ABLabel:_$!<Anniversary>!$_\nPHOTO;ENCODING=b:AAA\n AA"


def test_contacts_are_searchable_but_not_the_users_words() -> None:
    document = parse("a.vcf", VCARD + "".join(f"BEGIN:VCARD\n{card}\nEND:VCARD\n" for card in (ANDROID, "?!", APPLE)))
    assert set(document.text.splitlines()) >= {
        "Ben Hall's birthday: 17 April 1988",
        "Jörg's phone number (cell): 123",
        "Jörg's birthday: 29 February",
        "Cleo Lee's date (anniversary): 1 June",
    }
    assert not own_words(document)
    assert len(document.left_out) == 2
