"""A typed client for Parley's HTTP API, in sync and async versions.

    with Client("http://127.0.0.1:8000", token=token) as parley:
        room = parley.open_room(project="bbq", question="Which day?", participants=["ana", "ben"])
        print(parley.wait_for_result(room.room_id).winner)

`make client` generates `operations.py` and `models.py` from the OpenAPI document.
"""

from parley.client.calls import ClientError, Problem, ServerEvent
from parley.client.operations import Operations
from parley.client.transports import AsyncTransport, SyncTransport, Timeouts

__all__ = ["AsyncClient", "Client", "ClientError", "Problem", "ServerEvent", "Timeouts"]


class _Methods(Operations):
    wait_for_upload = Operations.get_upload.until(lambda upload: upload.done)
    """Poll an upload until each of its files has been ingested or has failed."""

    wait_for_result = Operations.get_room_details.until(lambda room: room.phase == "done")
    """Poll a room until its result includes all submitted votes and answers. It is final if `status` is closed."""

    wait_for_room = Operations.get_room_details.until(lambda room: room.phase == "done" or room.status == "draft")
    """Poll a room until it has nothing to count. It may be a draft, or open for more answers."""


class Client(_Methods, SyncTransport):
    """A blocking client with one method per API route.

    Methods raise `Problem` for an error response, and its base class `ClientError` for any other failure.
    """


class AsyncClient(_Methods, AsyncTransport):
    """The asyncio version of `Client`. Await its methods, and read event streams with `async for`."""
