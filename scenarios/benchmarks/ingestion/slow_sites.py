"""Measure how crawling slow websites scales from one worker to two."""

import threading
import time
from collections.abc import Generator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import override

from parley.client.models import IngestionOut
from scenarios.benchmarks.ingestion.prose import ProseGenerator
from scenarios.benchmarks.server import bench_server, wait_until
from scenarios.benchmarks.table import Figures

SITES, PAGES, LATENCY_S = 10, 6, 1.0


def measure(seed: int) -> Figures:
    """Return the seconds to ingest all sites with one worker and with two, and the speed-up."""
    seconds = {workers: _time_crawl(seed, workers) for workers in (1, 2)}
    return {
        "two_over_one": seconds[1] / seconds[2],
        "seconds_by_one": seconds[1],
        "seconds_by_two": seconds[2],
        "sites": SITES,
        "pages": SITES * PAGES,
        "page_latency_s": LATENCY_S,
    }


def _time_crawl(seed: int, workers: int) -> float:
    with _serve_sites(seed) as port:
        settings = {
            "INGESTION__WORKERS": str(workers),
            "WEBSITE__NETWORKS": "127.0.0.0/8",
            "WEBSITE__PORTS": str(port),
            "WEBSITE__DELAY_S": "0",
            "WEBSITE__SITEMAP": "false",
        }
        with bench_server(settings) as server:
            person = server.create_person("reader")
            server.wait_for_upload(server.upload(person, {"warm-up.md": b"I love rowing.\n"}))
            warm_up = f"http://127.0.0.1:{port}/warm-up"
            server.api.connect(person, "website", warm_up)
            wait_until(lambda: _count_ingested(server.api.get_ingestion_status(person)) > 1 or None, "it is warm", 0.1)
            started = time.monotonic()
            for site in range(SITES):
                server.api.connect(person, "website", f"http://127.0.0.1:{port}/{site}/0")
            wanted = 2 + SITES * PAGES
            wait_until(
                lambda: _count_ingested(server.api.get_ingestion_status(person)) >= wanted or None,
                "all is read",
                0.1,
            )
            return time.monotonic() - started


def _count_ingested(progress: IngestionOut) -> int:
    return sum(each.ingested for each in progress.sources.values())


@contextmanager
def _serve_sites(seed: int) -> Generator[int]:
    """Serve /<site>/<page> and yield the port. Each site's first page links to its others."""
    prose = ProseGenerator(seed)
    lock = threading.Lock()

    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"
        wbufsize = 1 << 16

        @override
        def log_message(self, format: str, *args: object) -> None:
            """Suppress request logs."""

        def do_GET(self) -> None:
            time.sleep(LATENCY_S)
            with lock:
                body = _generate_page(prose, self.path)
            self.send_response(200 if body else 404)
            self.send_header("content-type", "text/html; charset=utf-8")
            self.send_header("content-length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.daemon_threads = True
        thread = threading.Thread(target=server.serve_forever, daemon=True)
        thread.start()
        yield server.server_port
        server.shutdown()
        thread.join()


def _generate_page(prose: ProseGenerator, target: str) -> bytes:
    site, _, number = target.strip("/").partition("/")
    if site == "robots.txt":
        return b""
    links = "".join(f'<a href="/{site}/{page}">on</a>' for page in range(1, PAGES) if number == "0")
    words = " ".join(prose.make_sentence() for _ in range(6))
    content = f"<p>{words}</p><p>{prose.make_preference()}</p>{links}"
    return f"<!doctype html><html><body><main>{content}</main></body></html>".encode()
