"""Parse conversations with an assistant that are saved as text, as a table or as Google's activity page."""

import re
from contextlib import suppress

from dateutil import parser as date_parser
from lxml import html

from ingestion.parsers.assistants.turns import AssistantTurns
from ingestion.parsers.base import ParsedDocument, ParseOptions
from ingestion.parsers.documents.csv_tables import find_header_row, iter_csv_rows
from ingestion.parsers.documents.text import MARKDOWN_SUFFIXES, TEXT_SUFFIXES, decode_head, decode_text, get_suffix

GEMINI_PRODUCT = r"[\w ]{0,20}\b(?:Gemini|Bard)\b"
_GEMINI_PAGE = re.compile(rf'class="mdl-typography--title">\s*{GEMINI_PRODUCT}')
_GEMINI_PROMPT = re.compile(r"(?:Prompted|Asked|Said|[^:\n]{0,20}[Pp]rompt\s?:)\s")
_GEMINI_TIME = re.compile(r"^(.{0,20}\d{4}.{1,12}\d:\d\d:\d\d(?:\s[AP]M)?) \S+$", re.MULTILINE)
_LINE_END = re.compile(r"<br\s?/?>|</(?:p|li|h\d|tr)>")
_COPILOT_COLUMNS = ("Conversation", "Time", "Author", "Message")
_SNIFF_BYTES = 1 << 19  # Google's page starts with 140 kB of styles.
_ROLE_HEADING = re.compile(
    r"^[^\w\n>-]{0,8}(?:(?P<user>You|User|Human|Me|Prompt)|Assistant|ChatGPT|Claude|Gemini|Copilot|Grok|DeepSeek|Response)"
    r"(?: said| asked)?[:*_ ]{0,6}"
    r"(?:\([^()\n]{1,60}\)|\[[^\]\n]{1,60}\]|[-\u2013\u2014\u00b7|] \d[\w ,:./-]{3,30})?[:*_ \r]{0,6}$",
    re.MULTILINE | re.IGNORECASE,
)
_ROLE_LABEL = re.compile(r"^\*\*(?:(?P<user>User|Human)|Assistant|ChatGPT|AI)(?::\*\*|\*\*:)", re.MULTILINE)
_PERPLEXITY_LOGO = re.compile(r'\s*<img src="https://[\w.]*perplexity\.ai/[^>]*>')
_PERPLEXITY_QUESTION = re.compile(r"(?:\A|^---)\s*^# (.*)", re.MULTILINE)


class AssistantTextParser:
    """Parser for text with a line such as "You said:" or "## Assistant" above each turn."""

    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file is in this format."""
        head = decode_head(data, _SNIFF_BYTES) if get_suffix(name) in MARKDOWN_SUFFIXES | TEXT_SUFFIXES else ""
        return bool(_find_role_pattern(head) or _PERPLEXITY_LOGO.match(head))

    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Parse one item per turn."""
        turns, content = AssistantTurns(options), decode_text(name, data)[0]
        logo = _PERPLEXITY_LOGO.match(content)  # There, each question is a heading above its answer.
        pattern = _PERPLEXITY_QUESTION if logo else _find_role_pattern(content) or _ROLE_HEADING
        preamble, *parts = pattern.split(content[logo.end() if logo else 0 :])
        turns.skipped["Lines above the first turn"] = sum(bool(line.strip()) for line in preamble.splitlines())
        for user, text in zip(parts[::2], parts[1::2], strict=True):
            if logo:
                turns.add("user", user)
            turns.add("user" if user and not logo else "assistant", text)
        return turns.build_document(name, "text/plain")


def _find_role_pattern(text: str) -> re.Pattern[str] | None:
    """Return the pattern that finds turns of both the user and the assistant."""
    patterns = (_ROLE_HEADING, _ROLE_LABEL)
    return next((each for each in patterns if len({bool(match["user"]) for match in each.finditer(text)}) == 2), None)


class CopilotParser:
    """Parser for the activity history from Microsoft's privacy dashboard."""

    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file is in this format."""
        head = decode_head(data, 200).removeprefix("\ufeff")
        return get_suffix(name) == ".csv" and find_header_row(head, _COPILOT_COLUMNS) == 0

    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Parse one item per row."""
        turns = AssistantTurns(options)
        for row in iter_csv_rows(name, data, _COPILOT_COLUMNS):
            turns.title, time, role, text = (row.get(column, "") for column in _COPILOT_COLUMNS)
            turns.add(role, text, time)
        return turns.build_document(name, "text/csv")


class GeminiPageParser:
    """Parser for Gemini's "My Activity" page in Google Takeout."""

    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file is in this format."""
        return get_suffix(name) == ".html" and _GEMINI_PAGE.search(decode_head(data, _SNIFF_BYTES)) is not None

    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Parse each entry: a prompt, a line with its time, and the answer."""
        turns = AssistantTurns(options)
        page = html.fromstring(_mark_line_ends(decode_text(name, data)[0]))
        for cell in page.xpath("//div[contains(@class, 'content-cell')][1]"):
            parts = _GEMINI_TIME.split(cell.text_content().strip(), maxsplit=1)
            if len(parts) == 1:
                turns.skipped["Entries with no boundary between prompt and answer"] += 1
                continue
            prompt, time, answer = parts
            with suppress(ValueError, OverflowError):
                time = date_parser.parse(time, dayfirst="." in time or "/" in time[:3]).isoformat()
            add_gemini_activity(turns, prompt, answer, time)
        return turns.build_document(name, "text/html")


def add_gemini_activity(turns: AssistantTurns, title: str, answer: str, time: object) -> None:
    """Add an entry of Google's activity log if its `title` is a prompt, and not feedback or a generated document.

    Args:
        turns: The conversation to add the prompt and the answer to.
        answer: Gemini's response, as plain text.
        time: ISO 8601, or Unix time in seconds or milliseconds.
    """
    if prefix := _GEMINI_PROMPT.match(title):
        turns.title = f"Gemini, {time}"  # The log does not say which prompts belong together.
        turns.add("user", title[prefix.end() :], time)
        turns.add("assistant", answer, time)
    else:
        turns.skipped["Activities that are not marked as prompts"] += 1


def html_to_text(markup: str) -> str:
    """Return the text of an HTML fragment, with its line breaks."""
    return str(html.fromstring(f"<div>{_mark_line_ends(markup)}</div>").text_content())


def _mark_line_ends(markup: str) -> str:
    return _LINE_END.sub("\\g<0>\n", markup)
