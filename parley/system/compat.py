"""Workarounds for dependencies that offer no public alternative.

This is the only product module that may rely on a vendor's internals. Each workaround states its reason and has a
test in `tests/unit/test_compat.py` that fails once it is unnecessary. Vendors are imported inside the functions.
"""

from contextlib import suppress
from io import BufferedIOBase
from typing import IO, Any, override

RAY_LOOPBACK_ENVIRONMENT = {"RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER": "0"}
"""Makes Ray bind to 127.0.0.1. It must be set before Ray is imported.

On Linux, Ray replaces `--node-ip-address=127.0.0.1` with the machine's network address and then listens on every
interface. Only this variable, which is meant for other platforms, turns that off.
"""


def bind_serve_replica_to_loopback() -> None:
    """Keep a Serve replica's internal gRPC server off the network. Call it while the replica is constructed.

    Serve binds that server to all interfaces, whatever the node's address is, and has no option for it.
    """
    from ray.serve._private import replica

    add_port = replica.add_port_to_grpc_server
    replica.add_port_to_grpc_server = lambda server, address: add_port(server, address.replace("[::]", "127.0.0.1"))


def disable_mem0_spacy() -> None:
    """Make Mem0 behave as it does without its optional spaCy support.

    Whenever spaCy can be imported, Mem0's first `add` or `search` runs `spacy download`, which installs a package from
    GitHub into the running environment. There is no setting for this.
    """
    from mem0.utils import spacy_models

    spacy_models._load_failed_full = True
    spacy_models._load_failed_lemma = True


def disable_mem0_history(client: Any) -> None:
    """Stop a new `mem0.Memory` from copying every added and deleted text to its SQLite history.

    Erased text would stay there. The Python SDK can neither turn the history off nor delete from it.
    """
    client.db.connection.execute("CREATE TRIGGER discard BEFORE INSERT ON history BEGIN SELECT RAISE(IGNORE); END")


class WatchedWriter(BufferedIOBase):
    """A writer for `pyrage.encrypt_io`. Leaving its `with` block raises the error of any write that has failed.

    pyrage ignores a failure of its last writes, so a full disk would leave a file that is cut off, without an error.
    """

    def __init__(self, output: IO[bytes]) -> None:
        self._output = output
        self._error: OSError | None = None

    @override
    def write(self, data: Any, /) -> int:
        """Write to the output, and return the number of bytes. Raises OSError."""
        try:
            return self._output.write(data)
        except OSError as error:
            self._error = error
            raise

    @override
    def __exit__(self, exc_type: object, exc_val: object, exc_tb: object) -> None:
        if self._error:
            raise self._error


def count_nio_keys(client: Any, sync: Any) -> None:
    """Tell a `nio.AsyncClient` if a sync says that its one-time keys are used up.

    nio ignores a count of 0, so it would publish no more, and no new device could send it a key.
    """
    if sync.device_key_count.signed_curve25519 == 0:
        client.olm.uploaded_key_count = 0


def drop_nio_room_key(client: Any, room: str) -> None:
    """Make a `nio.AsyncClient` share a new key before it next writes in a room.

    nio 0.26.0 can leave a room marked as busy, and its next message then waits for ever.
    """
    client.sharing_session.pop(room, None)
    client.invalidate_outbound_session(room)


def contain_nio_errors(client: Any, encryption_error: type[Exception]) -> None:
    """Make a `nio.AsyncClient` leave an event encrypted if it fails on it, in whatever way.

    In nio 0.26.0, one such event fails each sync, for all rooms.
    """
    read_key, read_message = client.olm.handle_to_device_event, client.olm.decrypt_megolm_event

    def handle_to_device_event(event: Any) -> Any:
        with suppress(Exception):
            return read_key(event)

    def decrypt_megolm_event(*args: Any) -> Any:
        with suppress(Exception):
            if hasattr(event := read_message(*args), "event_id"):
                return event
        raise encryption_error

    client.olm.handle_to_device_event = handle_to_device_event
    client.olm.decrypt_megolm_event = decrypt_megolm_event
