"""The tokens from which the page builds answers, messages and records."""

import pytest
from pydantic import ValidationError

from serving.api.markdown import MAX_CHARACTERS, MAX_TEXTS, MarkdownIn, MarkdownText, MarkdownToken, parse_batch


def parse(text: str) -> list[MarkdownToken]:
    [tokens] = parse_batch(MarkdownIn(texts=[MarkdownText(text=text)])).tokens
    return tokens


def outline(tokens: list[MarkdownToken]) -> str:
    return "".join({1: f"{token.tag}(", 0: token.content, -1: ")"}[token.nesting] for token in tokens)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Bring **gloves**", "p(Bring strong(gloves))"),
        ("- spade\n- twine\nThat is all", "ul(li(p(spade))li(p(twine)))p(That is all)"),
        ("a|b\n-|-\n1|2\n3|", "table(thead(tr(th(a)th(b)))tbody(tr(td(1)td(2))tr(td(3)td())))"),
        ("", ""),
    ],
)
def test_markup_becomes_elements(text: str, expected: str) -> None:
    assert outline(parse(text)) == expected


@pytest.mark.parametrize(
    "text",
    [
        "<img src=x> &copy;",
        "[run](javascript:alert(1))",
        "[go](#/account)",
        "![plan](data:image/png;base64,AAAA)",
        "ftp://example.org and //example.org",
        "See notes.md, awww.so.cute",
    ],
)
def test_html_and_other_addresses_stay_text(text: str) -> None:
    assert outline(parse(text)) == f"p({text})"


@pytest.mark.parametrize(
    ("text", "url"),
    [
        ("See https://example.org/list.", "https://example.org/list"),
        ("See (www.example.garden/list).", "https://www.example.garden/list"),
        ("Ask ana@example.org", "mailto:ana@example.org"),
        ("[list](http://example.org)", "http://example.org"),
    ],
)
def test_web_and_mail_addresses_become_links(text: str, url: str) -> None:
    assert [token.attributes["href"] for token in parse(text) if token.type == "link_open"] == [url]


def test_a_short_text_cannot_make_a_huge_table() -> None:
    text = "a|" * 200 + "\n" + "-|" * 200 + "\nb" * 200
    assert sum(token.type == "td_open" for token in parse(text)) < len(text)


@pytest.mark.parametrize("texts", [["a" * MAX_CHARACTERS, "b"], ["a"] * (MAX_TEXTS + 1)])
def test_a_batch_is_bounded(texts: list[str]) -> None:
    with pytest.raises(ValidationError, match="at most"):
        MarkdownIn(texts=[MarkdownText(text=text) for text in texts])
