"""Ask whether an uploaded note replaces the earlier one of its name. `ingestion.replacements` acts on the answer."""

from collections.abc import Iterator, Mapping

from parley.events.imports import FilesLinked
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.lines import describe_entry
from parley.profile.withheld import fingerprint_statements
from parley.rooms.outcomes import Question

REPLACE = "replace it"
KEEP_BOTH = "keep both"

_MAX_LISTED = 10


def ask_about_replacements(profile: Profile, open_links: Mapping[str, FilesLinked]) -> list[Question]:
    """List a question for each of the `open_links`, which are given by journal ID."""
    return [
        Question(
            id=f"twin:replacement:{id}",
            person=profile.person,
            kind="replacement",
            title=link.name,
            text="\n".join(_write_lines(profile, link)),
            answers=(REPLACE, KEEP_BOTH),
        )
        for id, link in open_links.items()
    ]


def _write_lines(profile: Profile, link: FilesLinked) -> Iterator[str]:
    """Yield the question, and the entries that are at stake."""
    sentences = "1 sentence" if len(link.lacks) == 1 else f"{len(link.lacks):,} sentences"
    yield f"Does your new {link.name} replace the earlier one? It leaves out {sentences}. Until you answer, both count."

    lost = _list_lost_entries(profile, link)
    if lost:
        yield "Only the earlier one says:"
    for entry in lost[:_MAX_LISTED]:
        yield f"• {describe_entry(entry, profile)}"
    if len(lost) > _MAX_LISTED:
        yield f"and {len(lost) - _MAX_LISTED:,} more."
    if any(entry.value.is_hard or entry.status == "confirmed" for entry in lost):
        yield "You will be asked again before a hard limit or a confirmed entry ends."


def _list_lost_entries(profile: Profile, link: FilesLinked) -> list[ProfileEntry]:
    """List the current entries that rest on the sentences that the newer note lacks, hard limits first."""
    lacking = set(link.lacks)
    of_note = [entry for entry in profile.current if entry.file == link.earlier or entry.source_file == link.name]
    lost = [entry for entry in of_note if not lacking.isdisjoint(fingerprint_statements([entry]))]
    return sorted(lost, key=lambda entry: not entry.value.is_hard)
