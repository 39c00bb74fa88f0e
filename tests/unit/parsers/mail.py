"""Write made-up mails, and read the labels of parsed ones."""

from collections.abc import Sequence

from parley.text.quotation import split_by_author

HOME = "Ana Sousa <ana@home.example>"
BEN = "Ben Hall <ben@yard.example>"


def write_mail(number: int, sender: str, body: str, *headers: str) -> str:
    """Return a mail between Ana and Ben for a mailbox. Its `number` gives its ID and its minute."""
    head = (
        "From - Thu Oct 01 09:00:00 2026",
        f"From: {sender}",
        f"To: {HOME if sender == BEN else BEN}",
        f"Date: Thu, 01 Oct 2026 09:{number:02}:00 +0000",
        f"Message-ID: <{number}@mail.example>",
        *headers,
    )
    return "\n".join([*head, "", body, "", ""])


def remove_quotations(text: str, quoted: Sequence[tuple[int, int]]) -> str:
    """Return the parts of a text outside the `quoted` byte ranges, as paragraphs."""
    return "\n\n".join(part for part, _, _, is_own in split_by_author(text, 0, quoted) if is_own)
