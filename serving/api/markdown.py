"""Parses Markdown for the web page, which has no libraries and builds its elements from the tokens."""

import asyncio
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import cache
from typing import Self, override

from linkify_it import LinkifyIt
from linkify_it.main import Match
from markdown_it import MarkdownIt
from markdown_it.rules_block import StateBlock
from markdown_it.token import Token
from pydantic import ConfigDict, Field, model_validator

from serving.api.operation import operation, route
from serving.api.schema import FreeText, Schema
from serving.auth.access import Access
from serving.auth.rules import SIGNED_IN
from serving.services import Services

# The limits of a batch, which serving/web/lib/markdown-tokens.js repeats.
MAX_TEXTS = 200
MAX_CHARACTERS = 20_000

_TOKENS_PER_CELL = 3
_PARSER_THREAD = ThreadPoolExecutor(1, "markdown")
"""Only one, because the link finder keeps state between calls."""


class MarkdownText(Schema):
    """A text to parse."""

    text: FreeText


class MarkdownIn(Schema):
    """A batch of texts to parse."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"texts": [{"text": "Bring **gloves**."}]}]})
    texts: list[MarkdownText] = Field(max_length=MAX_TEXTS, description=f"Up to {MAX_CHARACTERS} characters in all.")

    @model_validator(mode="after")
    def _check_length(self) -> Self:
        """Reject a batch that would occupy the parser for long."""
        if sum(len(source.text) for source in self.texts) > MAX_CHARACTERS:
            raise ValueError(f"Send at most {MAX_CHARACTERS} characters at once.")
        return self


class MarkdownToken(Schema):
    """The start of an element, its end, or a piece of its content."""

    type: str = Field(description="As markdown-it names it, such as `text` or `link_open`.")
    tag: str
    nesting: int = Field(description="1 starts an element, -1 ends it, and 0 is content.")
    content: str = Field(description="Plain text, never HTML.")
    attributes: dict[str, str]


class MarkdownOut(Schema):
    """The tokens of each text, in the order of the request."""

    tokens: list[list[MarkdownToken]]


@route("POST /markdown", streams=True)
@operation(SIGNED_IN)
async def parse_markdown(services: Services, access: Access, body: MarkdownIn) -> MarkdownOut:
    """Parse texts as the web page shows them: HTML stays text, and links are http, https or mailto."""
    return await parse_in_thread(body)


async def parse_in_thread(batch: MarkdownIn) -> MarkdownOut:
    """Parse on the parser's thread. The operation cannot name that, because Ray pickles it with its globals."""
    return await asyncio.get_running_loop().run_in_executor(_PARSER_THREAD, parse_batch, batch)


def parse_batch(batch: MarkdownIn) -> MarkdownOut:
    """Parse each text by itself. This is not thread-safe."""
    parser = _get_parser()
    return MarkdownOut(tokens=[list(_flatten_tokens(parser.parse(source.text))) for source in batch.texts])


def _flatten_tokens(tokens: Sequence[Token]) -> Iterator[MarkdownToken]:
    """Yield the tokens of blocks and of the text within them, in reading order."""
    for token in tokens:
        if token.type == "inline":
            yield from _flatten_tokens(token.children or [])
            continue
        attributes = {name: str(value) for name, value in token.attrs.items()}
        yield MarkdownToken(
            type=token.type, tag=token.tag, nesting=token.nesting, content=token.content, attributes=attributes
        )


class _MessageParser(MarkdownIt):
    """A parser whose links can neither run a script nor be relative to the page."""

    @override
    def validateLink(self, url: str) -> bool:
        """Return whether a URL may become a link."""
        return url.lower().startswith(("http://", "https://", "mailto:"))


class _LinkFinder(LinkifyIt):
    """Finds URLs, mail addresses and names that start with "www.". It guesses no others: notes.md is a file."""

    def __init__(self) -> None:
        super().__init__({"www.": "//"}, {"fuzzy_link": False})

    @override
    def normalize(self, match: Match) -> None:
        """Give a link the scheme that its writer left out."""
        super().normalize(match)
        if match.schema == "www.":
            match.url = f"https://{match.url}"


@cache
def _get_parser() -> MarkdownIt:
    """Return the parser, which is built on first use."""
    parser = _MessageParser("js-default", {"html": False, "linkify": True, "maxNesting": 20})
    parser.linkify = _LinkFinder()
    parser.disable(["code", "entity", "lheading", "reference"])  # They would change or hide what was meant as text.
    parser.block.ruler.before("paragraph", "ends_list", _ends_list, {"alt": ["paragraph"]})
    parser.block.ruler.before("paragraph", "ends_table", _ends_table, {"alt": ["blockquote"]})  # Tables use these too.
    return parser


def _ends_list(state: StateBlock, line: int, _end: int, is_looking_ahead: bool) -> bool:
    """End a list at a line that is not indented, as a message's writer expects. CommonMark continues the last item."""
    return is_looking_ahead and state.sCount[line] < state.blkIndent


def _ends_table(state: StateBlock, _line: int, _end: int, is_looking_ahead: bool) -> bool:
    """End a table once it has more cells than the text has characters.

    Short rows are padded, so a message could otherwise make tens of thousands of cells.
    """
    return is_looking_ahead and len(state.tokens) > _TOKENS_PER_CELL * len(state.src)
