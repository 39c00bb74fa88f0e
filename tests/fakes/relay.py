"""A TCP proxy on 127.0.0.1 that simulates a network failure between the server and one service."""

import socket
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from socketserver import BaseRequestHandler, ThreadingTCPServer
from typing import Self, override
from urllib.parse import urlsplit


class Relay(ThreadingTCPServer):
    """Forwards to a URL's port or a Unix socket. While `is_cut` is set, connections close at their next byte."""

    daemon_threads = True
    request_queue_size = 128

    def __init__(self, target: str) -> None:
        super().__init__(("127.0.0.1", 0), BaseRequestHandler)
        self._target = target
        self._mark: bytes | None = None
        self.port = self.server_address[1]
        self.is_cut = False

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
        """Cut all connections once `word` is sent in either direction, until the block ends."""
        self._mark = word.encode()
        try:
            yield
            assert self.is_cut, f"{word!r} never passed"
        finally:
            self._mark = None
            self.is_cut = False

    @override
    def finish_request(self, request: socket.socket, _: object) -> None:
        port = urlsplit(self._target).port
        with socket.socket(socket.AF_INET if port else socket.AF_UNIX) as service, suppress(OSError):
            service.connect(("127.0.0.1", port) if port else self._target)
            threading.Thread(target=self._forward, args=[service, request, True], daemon=True).start()
            self._forward(request, service)

    def _forward(self, source: socket.socket, sink: socket.socket, is_response: bool = False) -> None:
        """Copy bytes. A response is truncated just before the marker; a request chunk that has it is dropped."""
        with suppress(OSError):
            if sink.family == socket.AF_INET:
                sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while (data := source.recv(1 << 20)) and not self.is_cut:
                if (mark := self._mark) and mark in data:
                    self.is_cut = True
                    sink.sendall(data[: data.index(mark)] if is_response else b"")
                    break
                sink.sendall(data)
        for end in (source, sink):
            with suppress(OSError):
                end.shutdown(socket.SHUT_RDWR)
