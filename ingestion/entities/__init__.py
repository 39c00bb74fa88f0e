"""Named entity recognition with the 18 OntoNotes types.

    extractor = EntityExtractor(select_backends(settings))
    for extraction in await extractor.extract(["Ana Brandt moved to Porto in May."]):
        extraction.mentions     # Mention(type="PERSON", text="Ana Brandt", start=0, end=10), ...
        extraction.extractor    # "gemini" or "spacy"; "none" if all failed

Gemini comes first if its key or base URL is set, and spaCy is the fallback. Without Gemini, an LLM lists the names
in a person's own text while it extracts their entries.
"""

from ingestion.entities.kinds import TYPES, EntityBackend, EntityExtraction, EntityType, Mention
from ingestion.entities.spacy_fallback import EntityExtractor, select_backends

__all__ = ["TYPES", "EntityBackend", "EntityExtraction", "EntityExtractor", "EntityType", "Mention", "select_backends"]
