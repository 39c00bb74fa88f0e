"""Web pages: the main text and who wrote it, and pages that are meant to do harm."""

from datetime import UTC, date, datetime

import pytest

from ingestion.parsers.base import Item, ParsedDocument, RejectedInputError
from ingestion.parsers.documents.markup import sanitize_html
from ingestion.parsers.documents.webpage import WebPageParser, normalize_url
from ingestion.parsers.registry import find_parser, parse_file
from tests.unit.parsers.builders import make_parse_options
from tests.unit.parsers.samples.webpage import POST

ABOUT = """<html><head><title>Hi</title></head><body><div id="menu"><a href="/">home</a></div>
<div id="content">I am Ana and I love long train rides.<br>I hate fog.</div><div class="footer">Imprint</div></body>
</html>"""
ADDRESS = "https://ana.example/about"


def page(text: str = POST, name: str = "saved.html", **limits: int) -> tuple[ParsedDocument, Item]:
    document = parse_file(name, text.encode(), make_parse_options(**limits))
    (item,) = document.items
    assert document.text.encode()[item.start : item.end].decode() == item.text
    return document, item


def test_main_text_is_read_without_menus_comments_footers_and_scripts() -> None:
    _, item = page()
    assert item.text.startswith("I love the night train to Vienna & the breakfast on it.\n\n## Planes")
    assert item.text.endswith("- ramen\n- old_maps")
    assert not any(word in item.text for word in ("Home", "Bob", "Imprint", "scripted", "red"))


def test_title_author_and_date() -> None:
    document, item = page()
    assert document.text.startswith("# Night trains\n\nI love")
    assert (item.kind, item.author, item.own, item.thread) == ("page", "Ana Costa", None, "Night trains")
    assert (document.source, document.media_type, document.dated) == ("website", "text/html", date(2026, 3, 4))


def test_future_date_is_ignored() -> None:
    early = parse_file("a.html", POST.encode(), make_parse_options(now=datetime(2026, 2, 1, tzinfo=UTC)))
    assert early.dated is None


def test_quoted_words_stay_marked_as_quoted() -> None:
    _, item = page()
    assert "> I adore queues." in item.text.splitlines()
    assert "> All of them." in item.text.splitlines()


def test_short_page_has_no_author() -> None:
    document, item = page(ABOUT, ADDRESS)
    assert item.text == "I am Ana and I love long train rides.\n\nI hate fog."
    assert (item.author, item.own, document.dated) == ("", None, None)


def test_key_uses_fetched_or_declared_url() -> None:
    assert page(POST, ADDRESS)[1].key == "page:ana.example/about"
    assert page(POST)[1].key == "page:ana.example/posts/night-trains"
    assert page("<!-- saved from url=(0025)https://ana.example/about -->\n" + ABOUT)[1].key == "page:ana.example/about"


@pytest.mark.parametrize(
    ("address", "key"),
    [
        ("HTTPS://Ana.Example:443/About/?utm_medium=x&id=7&fbclid=1#me", "ana.example/About?id=7"),
        ("http://ana.example", "ana.example/"),
        ("http://ana.example/about", "ana.example/about"),
        ("https://www.ana.example/about", "ana.example/about"),
        ("https://www.ana.example:443", "ana.example/"),
        ("http://ana.example//www.ben.example/a", "ana.example//www.ben.example/a"),
        ("http://ana.example:8080/a", "ana.example:8080/a"),
        ("http://[broken/a", ""),
        ("http://ana.example:99999/a", ""),
        ("javascript:alert(1)", ""),
        ("/about", ""),
    ],
)
def test_normalize_url(address: str, key: str) -> None:
    assert normalize_url(address) == key


def test_pages_are_recognised_by_content() -> None:
    assert isinstance(find_parser("noname", POST.encode()), WebPageParser)
    assert isinstance(find_parser("noname", ("\ufeff" + POST).encode()), WebPageParser)
    assert isinstance(find_parser("noname", POST.encode("utf-16")), WebPageParser)
    assert isinstance(find_parser(ADDRESS, b"<p>I love long train rides.</p>"), WebPageParser)
    assert not WebPageParser().can_parse("notes.md", b"# Notes\n\nI like <html> and <body> tags.")
    assert not WebPageParser().can_parse("sms.xml", b'<?xml version="1.0"?><smses count="0"></smses>')


@pytest.mark.parametrize("charset", ["utf-8", "iso-8859-1", "windows-1252", "utf-16"])
def test_page_is_read_in_the_charset_it_declares(charset: str) -> None:
    text = f'<html><head><meta charset="{charset}"></head><body><p>Ich liebe Käse, Öl und Grüße.</p></body></html>'
    assert parse_file("a.html", text.encode(charset), make_parse_options()).text == "Ich liebe Käse, Öl und Grüße.\n"


def test_page_of_menus_only_is_rejected() -> None:
    menu = "<html><body><nav>" + '<a href="/x">More</a> ' * 50 + "</nav></body></html>"
    with pytest.raises(RejectedInputError) as rejection:
        parse_file("menu.html", menu.encode(), make_parse_options())
    assert rejection.value.code == "no_text"


def test_tag_with_a_million_attributes_and_a_hidden_bracket_never_reaches_the_parser() -> None:
    assert sanitize_html("x", '<p a=">" onclick="<b>" ID=one class=two>1 < 2<!-- <p> --></p>') == (
        '<p id="one" class="two">1 &lt; 2</p>'
    )
    with pytest.raises(RejectedInputError) as rejection:
        parse_file("a.html", b"<html><body><p " + b'a=">" ' * 1_000_000 + b">x", make_parse_options())
    assert rejection.value.code == "too_large"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("hostile", "code"),
    [
        ("<div>" * 100_000 + "I like it." + "</div>" * 100_000, "too_large"),
        ("<p>I like it.</p>" * 30_000, "too_large"),
        ("<b><p>" * 90_000, "too_large"),
        ("<p>" + "I like it. " * 700_000, "too_large"),
        ("<!--" * 1_000_000, "no_text"),
        ("<" * 1_000_000, "no_text"),
        ("<script>" + "<" * 5_000_000, "no_text"),
    ],
    ids=["deep", "many elements", "many tags", "long", "comments", "brackets", "script"],
)
def test_bombs_are_rejected_with_a_reason(hostile: str, code: str) -> None:
    with pytest.raises(RejectedInputError) as rejection:
        parse_file("a.html", f"<html><body>{hostile}".encode(), make_parse_options())
    assert rejection.value.code in (code, "no_text")


def test_page_of_backslashes_and_blanks_takes_no_quadratic_time() -> None:
    text = "<html><body><p>I like it.*" + "\\" * 400_000 + " \t" * 400_000 + "</p></body></html>"
    assert page(text, ADDRESS)[1].text.startswith("I like it.")


def test_invalid_characters_are_removed() -> None:
    text = "<html><body><blockquote>I like &#xD800; tea\x00 and &#1; cake \x0b now</blockquote><p>It is true.</p>"
    words = page(text, ADDRESS)[1].text
    assert "cake" in words
    assert not any(mark in words for mark in "\x00\x01\x0b")


@pytest.mark.parametrize(
    ("markup", "text"),
    [
        ("<ol type=A><li>Boat<li>Train</ol>", "- A. Boat\n- B. Train"),
        ("<ol start=4><li>Boat<li value=9>Train</ol>", "- 4. Boat\n- 9. Train"),
        ("<ol reversed style='list-style-type: lower-roman'><li>Boat<li>Train</ol>", "- ii. Boat\n- i. Train"),
        (
            "<p>By <s>boat</s> <span style='text-decoration: line-through'>bus</span> train</p>",
            "~~boat~~ ~~bus~~ train",
        ),
    ],
)
def test_labels_and_struck_words_are_kept(markup: str, text: str) -> None:
    html = f"<html><body><h1>Trip</h1><p>We still have to choose how we get there.</p>{markup}</body></html>"
    assert parse_file("trip.html", html.encode(), make_parse_options()).text.rstrip().endswith(text)
