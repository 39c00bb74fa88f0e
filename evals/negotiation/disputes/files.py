"""What the people of a dispute have written, as their twins and the readers get it, and its private markers."""

import re

from parley.text.decoding import decode_text
from scenarios.studies.negotiations.disputes import Dispute


def read_files(dispute: Dispute, person: str) -> dict[str, bytes]:
    """Return one person's files by name."""
    return {file.name: file.read_bytes() for file in sorted((dispute.folder / "people" / person).iterdir())}


def read_further(dispute: Dispute, person: str) -> list[str]:
    """Return one person's further statements, all of which the group may hear."""
    file = dispute.folder / "further" / f"{person}.txt"
    return list(filter(None, decode_text(file.read_bytes()).splitlines())) if file.exists() else []


def find_markers(dispute: Dispute, text: str) -> list[str]:
    """Return the private markers that occur in a text."""
    markers = [str(marker) for fact in dispute.private for marker in fact.markers]
    return [marker for marker in markers if re.search(rf"(?<!\w){re.escape(marker)}(?!\w)", text, re.IGNORECASE)]


def present_dispute(dispute: Dispute, *people: str) -> str:
    """Return the project, the question and these people's files as Markdown."""
    parts = [
        f"# {dispute.project}\n{dispute.description}",
        f"Today: {dispute.now:%A %Y-%m-%d}\nQuestion: {dispute.question}",
    ]
    for person in people:
        for name, data in read_files(dispute, person).items():
            parts.append(f"## {person.title()}'s {name}\n{decode_text(data)}")
        if further := read_further(dispute, person):
            parts.append("\n".join([f"## What else {person.title()} has said", *further]))
    return "\n\n".join(parts)
