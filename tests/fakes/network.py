"""A stand-in for the name resolution and the delays of the website crawler."""

from typing import Any

from ingestion.connectors.base import FetchResult
from ingestion.connectors.builtin import WebsiteConfig, WebsiteSettings
from ingestion.connectors.web.crawl import CrawlLimits
from ingestion.connectors.website import WebsiteConnector
from tests.fakes.connectors import make_host
from tests.fakes.http_server import HttpServer


class FakeNetwork:
    """Resolves hosts to 127.0.0.1 unless overridden, and records lookups and delays."""

    def __init__(self, server: HttpServer, **elsewhere: list[str]) -> None:
        self.server = server
        self.elsewhere = elsewhere
        self.resolved: list[str] = []
        self.pauses: list[float] = []

    async def resolve(self, host: str, port: int) -> list[str]:
        self.resolved.append(host)
        return self.elsewhere.get(host.split(".")[0], ["127.0.0.1"])

    async def pause(self, seconds: float) -> None:
        self.pauses.append(seconds)

    def website(self, networks: str = "127.0.0.0/8", ports: str = "", **limits: Any) -> WebsiteConnector:
        settings = WebsiteSettings(networks=networks, ports=ports or str(self.server.port))
        return WebsiteConnector(settings, make_host("website"), CrawlLimits(**limits), self.resolve, self.pause)

    def at(self, target: str = "/", host: str = "ana.example") -> str:
        return f"http://{host}:{self.server.port}{target}"

    async def crawl(self, cursor: dict[str, Any] | None = None, target: str = "/", **settings: Any) -> FetchResult:
        return await self.website(**settings).fetch(WebsiteConfig(address=self.at(target)), cursor or {})

    def names(self, fetched: FetchResult) -> list[str]:
        return [file.name.removeprefix(self.at("")) for file in fetched.files]

    @property
    def requested(self) -> list[str]:
        return [request.target for request in self.server.requests if request.target != "/robots.txt"]
