"""Read a twin's events as an export or a saved twin of 0.5.0 has them. A database is upgraded by its migrations."""

from typing import Any

from pydantic_core import to_json

from parley.journal import StoredEvent


def upgrade_event(stored: dict[str, Any]) -> StoredEvent:
    """Return an event without the fields that are gone. The twin's advice and explanations are left out as erased.

    Raises:
        ValueError, LookupError, TypeError, AttributeError: It is malformed, or older than 0.5.0.
    """
    event = stored["event"]
    match event["kind"]:
        case "recommended" | "explained":
            event = {"kind": "erased"}
        case "extraction_finished":
            event["unread"] = event.get("unread") or ()
        case "document_imported":
            event["hides_limit"] |= not (event["deferred"] or event["is_understood"])
        case "preference_stated" if "is_legacy" not in event:
            raise ValueError("it is older than 0.5.0")
    return StoredEvent.model_validate_json(to_json(stored | {"event": event}), extra="ignore")
