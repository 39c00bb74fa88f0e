"""Build the events of an uploaded file, and the input for those of a chat turn."""

from ingestion.events.chat import ChatTurnInput
from ingestion.events.upload import UploadContext
from ingestion.parsers.registry import parse_file
from parley.journal import NewEvent
from parley.profile.extraction import Author
from tests.file_events import build_file_events
from tests.unit.parsers.builders import NOW, four_letter_pieces, make_parse_options

ANA = Author(uid="ana", name="Ana Sousa")


def events(name: str, data: bytes, project: str | None = None) -> list[NewEvent]:
    upload = UploadContext(person=ANA, sha256="ab" * 32, name=name, size=len(data), uploaded_at=NOW, project=project)
    return build_file_events(parse_file(name, data, make_parse_options()), upload, four_letter_pieces)


def turn(role: str, content: str, message: str = "m1") -> ChatTurnInput:
    return ChatTurnInput.model_validate(
        {"person": ANA, "session_id": "s", "message_id": message, "role": role, "sender": "x", "turn": 1,
         "content": content, "said_at": NOW}
    )  # fmt: skip
