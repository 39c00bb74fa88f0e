"""Export a decision record as Markdown."""

from collections.abc import Mapping
from string import digits

from parley.public.record import DecisionRecord, RecordPoint
from parley.text.sentences import split_sentences

_ESCAPES = str.maketrans({mark: f"\\{mark}" for mark in "\\`*_[]<>#|~&"})
_AUTHORSHIP = "An LLM summed up these remarks. The decision and the votes are taken from the ballots."


def format_record(record: DecisionRecord) -> str:
    """Return a record as CommonMark. Nobody's text can add a heading, a list, a link, an image or HTML."""
    numbers = {source.remark: number for number, source in enumerate(record.sources, 1)}
    blocks = [f"# {_escape(record.question)}", _escape(record.byline)]
    for section in record.sections:
        lines = [_format_point(point, numbers) for point in section.points]
        blocks.append(f"## {section.title}")
        if section.name in ("decision", "vote"):
            blocks += lines
        else:
            blocks.append("\n".join(f"- {line}" for line in lines))
    if record.sources:
        blocks += ["---", _format_sources(record)]
    if record.is_summarised:
        blocks.append(_AUTHORSHIP)
    return "\n\n".join(blocks) + "\n"


def _format_sources(record: DecisionRecord) -> str:
    """The room's page has the same numbers, each with a link to its remark."""
    numbers: dict[str, list[str]] = {}
    for number, source in enumerate(record.sources, 1):
        numbers.setdefault(source.label, []).append(str(number))
    speakers = "; ".join(f"{_escape(label)} [{', '.join(cited)}]" for label, cited in numbers.items())
    return f"Sources, linked on the room's page: {speakers}."


def _format_point(point: RecordPoint, numbers: Mapping[str, int]) -> str:
    line = _escape(point.text)
    if point.is_wording and not point.subject:
        sentences = split_sentences(point.text, 0, len(point.text))
        line = "\n".join(f"- {_escape(point.text[start:end])}" for start, end in sentences)
    if point.subject:
        line = f"**{_escape(point.subject)}:** {line}"
    if point.remarks:
        line += f" [{', '.join(map(str, sorted(numbers[id] for id in point.remarks)))}]"
    return line


def _escape(text: str) -> str:
    """Put text on one line, and disarm its inline markup and any list marker at its start."""
    line = " ".join(text.split())
    line = _escape_inline("".join(each for each in line if each >= " "))  # a terminal would obey control characters
    rest = line.lstrip(digits)
    if line.startswith(("-", "+")) or rest.startswith((". ", ") ")):
        return f"{line.removesuffix(rest)}\\{rest}"
    return line


def _escape_inline(line: str) -> str:
    """Keep code spans, in which markup has no effect, if every backtick belongs to one."""
    parts = line.split("`")
    if len(parts) % 2 == 0 or not all(parts[1:-1]) or "<" in line:
        return line.translate(_ESCAPES)
    parts[::2] = [prose.translate(_ESCAPES) for prose in parts[::2]]
    return "`".join(parts)
