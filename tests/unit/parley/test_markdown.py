"""In Markdown, another person's text has only the markup that the page would show."""

from string import punctuation

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from markdown_it import MarkdownIt
from markdown_it.tree import SyntaxTreeNode

from negotiation.records import format_markdown
from parley.rooms.public import DecisionRecord, RecordSection
from parley.text.markdown import disarm_markdown, escape_markdown

PARSER = MarkdownIt("commonmark").enable(["table", "strikethrough"])
LIVE = {"html_block", "html_inline", "image", "link", "s"}
PICTURES = "Fix the logo. <img src=x onerror=alert(1)> ![logo](https://tracker.example/pixel.png)"
PIECES = [
    *("<img src=x>", "<!--", "![a](b)", "[a](b)", "[a]: b", "[a]", "<https://a.example>", "&#x202e;", "\x1b", "\u202e"),
    *("`", "``", "```", "\n```\n", "~~~", "~~", "\\", "|", "\n|-|-|\n", "\n", "\n\n", "\r", " ", "    ", "\t"),
    *("- ", "> ", "1.", "# ", "=", "*", "a"),
]
any_markup = given(st.lists(st.sampled_from(PIECES), max_size=14).map("".join))


def list_kinds(markdown: str) -> set[str]:
    return {node.type for node in SyntaxTreeNode(PARSER.parse(markdown)).walk()}


def test_a_planners_text_is_no_html_in_the_record() -> None:
    text = f"{PICTURES}\x1b[2J\x9b\u202e"
    section = RecordSection(name="decision", title=text, lines=(text,))
    record = DecisionRecord(
        title=text, question=text, status="open", byline="", headline=text, text=text, sections=(section,)
    )
    markdown = format_markdown(record)
    assert list_kinds(markdown) & LIVE == set()
    assert markdown.replace("\n", "").isprintable()
    assert PARSER.render(markdown).count("![logo](https://tracker.example/pixel.png)") == 5


@pytest.mark.parametrize(
    "markdown",
    [
        "## Menu\n\n- **Soup** & _bread_\n\n1. ~5 euros\n\n> Fine.\n\n| Who | What |\n|---|---|\n| Ana | Soup |",
        "Return `list[int]`, not (`<b>`).\n\n```html\n<img src=x>\n```",
        r"Delete \_\_init\_\_.py and \<b\>. See https://a.example/?x=1&y=2",
    ],
)
def test_what_the_page_shows_stays(markdown: str) -> None:
    assert disarm_markdown(markdown) == markdown


def test_an_open_block_of_code_does_not_swallow_the_rest_of_a_record() -> None:
    assert "fence" not in list_kinds(disarm_markdown("```\nSoup") + "\n\n## Objections")


@settings(max_examples=400, deadline=None, derandomize=True)
@any_markup
def test_no_markdown_keeps_html_pictures_or_links(markdown: str) -> None:
    disarmed = disarm_markdown(markdown)
    assert list_kinds(disarmed) & LIVE == set()
    assert not {"\x1b", "\u202e"} & set(PARSER.render(disarmed))


@settings(max_examples=400, deadline=None, derandomize=True)
@any_markup
def test_plain_text_has_no_markup(text: str) -> None:
    assert list_kinds(f"Before\n{escape_markdown(text)}") == {"root", "paragraph", "inline", "text"} | (
        {"softbreak"} if escape_markdown(text) else set()
    )


@pytest.mark.parametrize("text", [punctuation, "3.", "1.5 litres", "می\u200cشود"])
def test_plain_text_is_shown_as_it_is(text: str) -> None:
    [inline] = [token for token in PARSER.parse(escape_markdown(text)) if token.type == "inline"]
    assert "".join(token.content for token in inline.children or ()) == text
