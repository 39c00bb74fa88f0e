"""Unknown chat pages never make other people's words the user's."""

import pytest

from ingestion.parsers.base import RejectedInputError
from ingestion.parsers.registry import find_parser, parse_file
from tests.unit.parsers.builders import make_parse_options


@pytest.mark.parametrize(
    ("name", "part"),
    [
        (
            "your_posts_1.html",
            '<div class="pam _a6-g"><h2 class="_a6-h">Ben</h2><div class="_a6-p">I hate boats</div></div>',
        ),
        (
            "Ben.html",
            '<div class="message"><div class="received"><span class="sender">Ben</span>I hate boats</div></div>',
        ),
        ("index.html", "<div class=msg><span class=sender>Ben</span><span class=body>I hate boats</span></div>"),
        ("messages.html", "<p>I hate boats</p>"),
    ],
)
def test_unknown_html_chat_is_rejected(name: str, part: str) -> None:
    with pytest.raises(RejectedInputError) as rejection:
        parse_file(name, f"<!DOCTYPE html><html><body>{part * 5}</body></html>".encode(), make_parse_options())
    assert (rejection.value.code, "as JSON" in rejection.value.what_to_do) == ("unsupported_type", True)


def test_page_with_a_message_or_two_is_still_a_page() -> None:
    page = '<!DOCTYPE html><html><body><div class="message">We use cookies</div><p>I love jazz.</p></body></html>'
    assert type(find_parser("about.html", page.encode())).__name__ == "WebPageParser"
