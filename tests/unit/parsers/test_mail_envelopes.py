"""Headers which show that a mail is not, or no longer, its sender's word."""

import pytest

from tests.unit.parsers.sources import OTHER, OWN, own_words, parse
from tests.unit.wording import Containing


def write_mailbox(header: str) -> str:
    start = "From ana Mon Jun  1 10:00:00 2026\nFrom: Ana Sousa <ana@mail.example>\nMessage-ID: "
    return f"{start}<1@x>\n\n{OWN}\n\n{start}<2@x>\n{header}\n\n{OTHER}\n"


@pytest.mark.parametrize(
    "header", ["X-Gmail-Labels: Trash,Sent", "X-Gmail-Labels: Drafts", "X-Mozilla-Status: 0009", "X-Status: AD"]
)
def test_drafts_and_deleted_mails_are_reported_and_left_out(header: str) -> None:
    document = parse("all.mbox", write_mailbox(header))
    assert own_words(document) == OWN
    assert Containing("Drafts", ": 1.") in document.left_out


def test_mail_sent_on_the_users_behalf_is_not_theirs() -> None:
    assert own_words(parse("all.mbox", write_mailbox("Sender: Ben Hall <ben@mail.example>"))) == OWN


@pytest.mark.parametrize("header", ["X-Mozilla-Status: 0001", "Sender: Club <club@lists.example>\nList-Id: <club>"])
def test_read_mail_and_mail_through_a_list_stay_theirs(header: str) -> None:
    assert OTHER in own_words(parse("all.mbox", write_mailbox(header)))
