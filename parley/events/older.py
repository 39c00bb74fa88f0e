"""Convert an event of up to 0.4.0, as an export or a saved twin has it, in the way of migrations 0022 and 0023."""

from typing import Any

_REMOVED_FIELDS = {
    "document_imported": "items",
    "item_imported": "is_bulk",
    "files_linked": "replaces",
    "files_repeated": "is_continuation",
}


def convert_file_event(event: dict[str, Any]) -> dict[str, Any]:
    """Return an event without what served the questions about newer files, and without an unread statement."""
    if event["kind"] == "unread_dismissed":
        return {"kind": "limits_confirmed", "sources": []}
    if event["kind"] == "preference_stated" and event["statement"]["value"]["type"] == "unread":
        return mark_unread(event["statement"])
    if event["kind"] == "preference_stated":
        return {"is_legacy": True} | event  # A later version writes that field.
    return {name: value for name, value in event.items() if name != _REMOVED_FIELDS.get(event["kind"])}


def mark_unread(statement: dict[str, Any]) -> dict[str, Any]:
    """Return the event that stands for a sentence which was not understood: that of its file, or of all messages."""
    if span := statement.get("span"):
        return {"kind": "file_unread", "sha256": span["document"], "name": statement.get("source_file") or ""}
    return {"kind": "message_unread"}
