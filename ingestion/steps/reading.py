"""Find what the uploader states in a file, as far as that is not left to the text queue."""

from collections.abc import Sequence
from dataclasses import dataclass

from ingestion.events.claims import ClaimHistory
from ingestion.events.facts import build_fact_versions
from ingestion.events.statements import is_understood, read_offline
from ingestion.steps.parsing import ParsedFile
from ingestion.steps.planning import ImportPlan
from ingestion.steps.stores import IngestionStores
from parley.events.twin import PreferenceStated
from parley.journal import select_events
from parley.profile.extraction import ExtractedStatement, Extraction, SourceText

type StatementsByText = dict[SourceText, list[ExtractedStatement]]


@dataclass(frozen=True)
class Findings:
    """The `statements` in a file's new texts, and the uploader's earlier `claims`, whose corrections they follow.

    The file `is_understood` if it was read without an LLM, and nothing of the uploader's was left unread.
    """

    statements: StatementsByText
    claims: ClaimHistory
    is_understood: bool


async def find_statements(stores: IngestionStores, file: ParsedFile, plan: ImportPlan) -> Findings:
    """Read the uploader's new texts without an LLM, and apply the corrections that they have made before.

    If extraction is deferred, the only statements are those that corrected sentences gave in an earlier file.
    """
    texts = plan.list_new_texts()
    read = [] if plan.is_deferred else texts
    extraction = await _extract_offline(stores, file, read) if read else Extraction()
    found: StatementsByText = {}
    for extracted in extraction.statements:
        found.setdefault(read[extracted.source], []).append(extracted)

    claims = await _load_related_claims(stores, file, texts, found)
    statements = {text: claims.settle(text, found.get(text, ())) for text in texts}
    is_all_new = not plan.known_items
    return Findings(statements, claims, is_all_new and is_understood(file.document, range(len(read)), extraction))


async def _extract_offline(stores: IngestionStores, file: ParsedFile, texts: Sequence[SourceText]) -> Extraction:
    """Run the offline extractor on the texts, and report its cautions to the uploader."""
    prepared = await _prepare_texts(stores, file, texts)
    projects = await stores.registry.list_person_projects(file.job.person)
    author = file.upload.writer.replace(projects=[(project.id, project.title) for project in projects])

    extraction = await read_offline(prepared, author, stores.open_history(file.job.person), stores.fold_entries)
    await stores.documents.report_cautions(file.job, extraction.cautions)
    return extraction


async def _prepare_texts(stores: IngestionStores, file: ParsedFile, texts: Sequence[SourceText]) -> list[SourceText]:
    """Return the texts as the extractor gets them: with their project, and with forgotten sentences blanked."""
    job = file.job
    events = await stores.open_history(job.person).read_claims()
    claims = ClaimHistory(file.upload.writer, events)
    is_ahead = await stores.open_queue(job.person).has_waiting()

    prepared: list[SourceText] = []
    for source in texts:
        blanked = claims.blank_text(source.text, source.written_at, source.dated_by)
        prepared.append(source.replace(text=blanked, ahead_of_history=is_ahead, project=job.project))
    return prepared


async def _load_related_claims(
    stores: IngestionStores, file: ParsedFile, texts: Sequence[SourceText], found: StatementsByText
) -> ClaimHistory:
    """Load the earlier statements and corrections that bear on a file's texts, statements and structured facts."""
    statements = [extracted.statement for of_text in found.values() for extracted in of_text]
    for version in build_fact_versions(file.document, file.upload):
        statements += [stated.statement for stated in select_events(version.events, PreferenceStated)]

    events = await stores.open_history(file.job.person).read_claims(statements, texts)
    return ClaimHistory(file.upload.writer, events)
