"""The network between the house and one service: a port on 127.0.0.1 that passes bytes on until it is cut."""

import socket
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from socketserver import BaseRequestHandler, ThreadingTCPServer
from typing import Self, override
from urllib.parse import urlsplit


class Relay(ThreadingTCPServer):
    """To a URL's port, or to a unix socket. `is_cut`: every connection ends at its next byte."""

    daemon_threads, request_queue_size = True, 128

    def __init__(self, target: str) -> None:
        super().__init__(("127.0.0.1", 0), BaseRequestHandler)
        self._target = target
        self._mark: bytes | None = None
        self.port, self.is_cut = self.server_address[1], False

    def url(self, scheme: str = "http") -> str:
        return f"{scheme}://127.0.0.1:{self.port}"

    def __enter__(self) -> Self:
        threading.Thread(target=self.serve_forever, args=[0.05], daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self.shutdown()
        self.server_close()

    @contextmanager
    def cut_at(self, word: str) -> Iterator[None]:
        """The service is gone from the moment this word is on the line, in either direction, until the block ends."""
        self._mark = word.encode()
        try:
            yield
            assert self.is_cut, f"{word!r} never passed"
        finally:
            self._mark, self.is_cut = None, False

    @override
    def finish_request(self, request: socket.socket, _: object) -> None:
        port = urlsplit(self._target).port
        with socket.socket(socket.AF_INET if port else socket.AF_UNIX) as service, suppress(OSError):
            service.connect(("127.0.0.1", port) if port else self._target)
            threading.Thread(target=self._pass_on, args=[service, request, True], daemon=True).start()
            self._pass_on(request, service)

    def _pass_on(self, source: socket.socket, sink: socket.socket, answers: bool = False) -> None:
        """An answer breaks off right before the word; a request that has it does not arrive whole."""
        with suppress(OSError):
            if sink.family == socket.AF_INET:
                sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while (data := source.recv(1 << 20)) and not self.is_cut:
                if (mark := self._mark) and mark in data:
                    self.is_cut = True
                    sink.sendall(data[: data.index(mark)] if answers else b"")
                    break
                sink.sendall(data)
        for end in (source, sink):
            with suppress(OSError):
                end.shutdown(socket.SHUT_RDWR)
