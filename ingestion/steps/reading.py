"""Carry the uploader's corrections over to the new texts of a file, before those are read."""

from dataclasses import dataclass

from ingestion.events.claims import ClaimHistory
from ingestion.events.facts import build_fact_versions
from ingestion.steps.new_content import NewContent
from ingestion.steps.parsing import ParsedFile
from ingestion.steps.stores import IngestionStores
from parley.events.twin import PreferenceStated
from parley.journal import select_events
from parley.profile.entries import Statement
from parley.profile.extraction import ExtractedStatement, SourceText


@dataclass(frozen=True)
class Findings:
    """The `statements` that a file's corrected sentences gave in earlier files, and the uploader's earlier `claims`."""

    statements: dict[SourceText, list[ExtractedStatement]]
    claims: ClaimHistory


async def find_statements(stores: IngestionStores, file: ParsedFile, content: NewContent) -> Findings:
    """Load the earlier statements and corrections that bear on a file's new texts and structured facts."""
    texts = content.list_new_texts()
    facts: list[Statement] = []
    for version in build_fact_versions(file.document, file.upload):
        facts += [stated.statement for stated in select_events(version.events, PreferenceStated)]

    events = await stores.open_history(file.job.person).read_claims(facts, texts)
    claims = ClaimHistory(file.upload.person, events)
    return Findings({text: claims.apply_to_text(text, ()) for text in texts}, claims)
