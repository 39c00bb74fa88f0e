"""Reading the manifest of an export."""

from unittest.mock import Mock

from serving.portability.export import Manifest
from serving.portability.older_exports import find_text_state


def test_the_unread_messages_of_an_older_export_wait_again() -> None:
    backlog = {"1": "llm", "2": "offline", "3": "skipped", "4": "likely"}
    person = {"uid": "ana", "name": "Ana"}
    manifest = Manifest.model_validate({"at": "2026-06-01T08:00Z", "person": person, "uploads": [], "backlog": backlog})
    message = Mock(is_own_writing=True, deferred=True)
    states = [find_text_state(message, manifest.backlog.get(version)) for version in range(1, 6)]
    assert states == [None, "offline", "waiting", "waiting", "waiting"]
