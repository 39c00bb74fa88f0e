"""Print the review of an import, and ask its questions."""

from collections.abc import Iterator, Sequence
from textwrap import shorten

from typer import prompt

from parley.client import Client, models
from serving.cli.console import report

_MAX_LINES = 10
_MAX_QUESTIONS = 3
_MAX_QUOTE_LENGTH = 160


def describe_review(review: models.UploadReview) -> Iterator[str]:
    """Yield the lines of a review."""
    speakers = [group.description for group in review.authorship if not group.needs_answer]
    replaced = [_describe_replacement(each) for each in review.replacements if each.state == "replaced"]
    sections = {
        "Whose words were read": _limit(speakers),
        "Hard constraints": [_quote(entry) for entry in review.learned if entry.hard],
        "Learned": [*(_quote(entry) for entry in review.learned if not entry.hard), *review.totals],
        "The group may hear": _limit([each.text for each in review.group]),
        "The mediator may hear, in confidence": _limit([each.text for each in review.mediator]),
        "Kept to yourself, unless you import with --release": _limit([each.text for each in review.releasable]),
        "Not understood": _describe_unread(review),
        "No longer holds": _limit([_quote(entry) for entry in review.ended]),
        "Replaced": _limit(replaced),
        "Skipped": _limit(review.skipped),
        "Failed": _limit(review.failed),
        "Questions": _limit(list(_describe_questions(review)), _MAX_QUESTIONS),
    }
    for title, paragraphs in sections.items():
        if paragraphs:
            yield title
            yield from (f"  {line}" for paragraph in paragraphs for line in paragraph.splitlines())


def _describe_unread(review: models.UploadReview) -> list[str]:
    lines = [review.notice] if review.notice else []
    if review.unread:
        lines.append("These sentences may state a limit. Enter or dismiss them on the web page, under Profile:")
        lines += _limit([f"“{shorten(each.quote, 600)}”" for each in review.unread])
    return lines


def _describe_questions(review: models.UploadReview) -> Iterator[str]:
    for group in review.authorship:
        if group.needs_answer:
            yield "\n  ".join([group.description, *_limit(_list_speakers(group))])
    for replacement in review.replacements:
        if replacement.state == "asked":
            yield _describe_replacement(replacement)


def _describe_replacement(replacement: models.FileReplacement) -> str:
    label = "Removed" if replacement.state == "replaced" else "Would be removed"
    removed = _limit([f"{label}: {each}" for each in replacement.removed])
    return "\n  ".join([replacement.description, replacement.reason, *removed])


def _list_speakers(group: models.SpeakerGroup) -> list[str]:
    return [f"{each.name}: “{each.sample}”" for each in group.speakers]


def _quote(entry: models.ProfileEntryOut) -> str:
    quote = " ".join(entry.evidence.quote.split())
    ellipsis = "…" if len(quote) > _MAX_QUOTE_LENGTH else ""
    return f"{entry.description.rstrip('.')}: “{quote[:_MAX_QUOTE_LENGTH]}{ellipsis}”"


def _limit(lines: Sequence[str], limit: int = _MAX_LINES) -> list[str]:
    if len(lines) <= limit:
        return list(lines)
    return [*lines[:limit], f"… and {len(lines) - limit:,} more, which --json lists."]


def _fetch_review(client: Client, upload: str) -> models.UploadReview:
    """Wait until an upload has been read, which an answer starts again, and return its review."""
    client.wait_for_upload(upload)
    return client.review_upload(upload)


def ask_questions(client: Client, review: models.UploadReview) -> models.UploadReview:
    """Ask the open questions on the terminal, and return the review after the answers."""
    while group := next((each for each in review.authorship if each.needs_answer), None):
        names = _ask_for_names(group)
        if names is None:
            break
        client.set_speaker(review.person, group.files[0].sha256, names=names)
        review = _fetch_review(client, review.upload_id)  # One answer can settle other files too.
    while asked := next((each for each in review.replacements if each.state == "asked"), None):
        report(False, None, _describe_replacement(asked))
        answer = prompt("Replace it? (y, n, or Enter to answer later)", default="", show_default=False).strip().lower()
        if answer not in ("y", "yes", "n", "no"):
            break
        client.set_replacement(review.person, asked.newer, asked.earlier, replaces=answer.startswith("y"))
        review = _fetch_review(client, review.upload_id)
    return review


def _ask_for_names(group: models.SpeakerGroup) -> list[str] | None:
    names = {str(number): each.name for number, each in enumerate(group.speakers, 1)}
    lines = [f"  {number}. {line}" for number, line in enumerate(_list_speakers(group), 1)]
    report(False, None, group.description, *lines, "  0. None of them")
    while typed := prompt("Your number or numbers (Enter to answer later)", default="", show_default=False).strip():
        numbers = typed.replace(",", " ").split()
        if numbers == ["0"]:
            return []
        if numbers and all(number in names for number in numbers):
            return [names[number] for number in numbers]
    return None
