"""Export a decision record as Markdown."""

from collections.abc import Mapping
from string import digits

from parley.public.record import DecisionRecord, RecordPoint
from parley.text.sentences import split_sentences

_ESCAPES = str.maketrans({mark: f"\\{mark}" for mark in "\\`*_[]<>#|~&"})


def format_record(record: DecisionRecord, *, with_sources: bool = False) -> str:
    """Return a record as CommonMark. Nobody's text can add a heading, a list, a link, an image or HTML.

    Args:
        with_sources: Number each point's remarks as the room's page does, and quote them at the end.
    """
    sources = dict(enumerate(record.sources, 1)) if with_sources else {}
    numbers = {source.remark: number for number, source in sources.items()}
    blocks = [f"# {_escape(record.question)}", _escape(record.byline)]
    for section in record.sections:
        lines = [_format_point(point, numbers) for point in section.points]
        blocks.append(f"## {section.title}")
        if section.name in ("decision", "vote"):
            blocks += lines
        else:
            blocks.append("\n".join(f"- {line}" for line in lines))
    if sources:
        lines = [f"{number}. {_escape(each.label)}: {_escape(each.excerpt)}" for number, each in sources.items()]
        blocks += ["## Sources", "\n".join(lines)]
    if record.sources:
        authorship = "Summed up by an LLM. " if record.is_summarised else ""
        blocks.append(f"{authorship}The room's page links each point to its sources.")
    return "\n\n".join(blocks) + "\n"


def _format_point(point: RecordPoint, numbers: Mapping[str, int]) -> str:
    line = _escape(point.text)
    if point.is_wording and not point.subject:
        sentences = split_sentences(point.text, 0, len(point.text))
        line = "\n".join(f"- {_escape(point.text[start:end])}" for start, end in sentences)
    if point.subject:
        line = f"**{_escape(point.subject)}:** {line}"
    if point.remarks and numbers:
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
    """Keep code spans, in which markup has no effect, if every backtick belongs to one.

    On GitHub a bare URL swallows the backtick after it, so no span is trusted to disarm a tag or a link.
    """
    parts = line.split("`")
    if len(parts) % 2 == 0 or not all(parts[1:-1]) or "<" in line or "](" in line:
        return line.translate(_ESCAPES)
    parts[::2] = [prose.translate(_ESCAPES) for prose in parts[::2]]
    return "`".join(parts)
