"""No name, redirect, robots.txt or sitemap leads the scraper into the private network."""

import pytest

from ingestion.connectors.builtin import WebsiteConfig, WebsiteSettings
from ingestion.connectors.web.crawl import CrawlLimits
from ingestion.connectors.website import WebsiteConnector
from ingestion.parsers.base import RejectedInputError
from tests.fakes.connectors import make_host
from tests.fakes.http_server import Answer, Request
from tests.fakes.network import FakeNetwork
from tests.fakes.web_site import Pages, page, redirect, robots, web_site

pytestmark = pytest.mark.core


@pytest.mark.parametrize(
    "addresses", [["127.0.0.1"], ["10.0.0.7"], ["93.184.215.14", "192.168.1.1"], ["::ffff:127.0.0.1"], ["fe80::1"]]
)
async def test_private_host_is_never_contacted(addresses: list[str]) -> None:
    with web_site({"/": page("Hello.")}) as server:
        net = FakeNetwork(server, ana=addresses)
        with pytest.raises(RejectedInputError) as rejected:
            await net.crawl(networks="")
    assert (rejected.value.code, server.requests) == ("forbidden_address", [])


async def test_redirect_to_private_network_is_skipped() -> None:
    with web_site({"/secret": page("Secret.")}) as inside:
        pages: Pages = {"/": page("Hello.", "/in", "/by-name", "/a"), "/a": page("Apples.")}
        with web_site(pages) as server:
            net = FakeNetwork(server, www=["127.0.0.2"])
            ports = f"{server.port},{inside.port}"
            pages["/in"] = redirect(f"http://127.0.0.2:{inside.port}/secret")
            pages["/by-name"] = redirect(f"http://www.ana.example:{inside.port}/secret")
            fetched = await net.crawl(networks="127.0.0.1/32", ports=ports)
    assert (net.names(fetched), fetched.more, inside.requests) == (["/", "/a"], False, [])


async def test_start_page_redirect_to_private_network_is_rejected() -> None:
    with web_site({"/secret": page("Secret.")}) as inside:
        pages: Pages = {"/a": page("Apples.")}
        with web_site(pages) as server:
            pages["/"] = redirect(f"http://www.ana.example:{inside.port}/secret")
            net = FakeNetwork(server, www=["127.0.0.2"])
            with pytest.raises(RejectedInputError) as rejected:
                await net.crawl(networks="127.0.0.1/32", ports=f"{server.port},{inside.port}")
    assert (rejected.value.code, inside.requests) == ("forbidden_address", [])


async def test_private_robots_txt_and_sitemap_are_skipped() -> None:
    with web_site({"/robots.txt": robots("")}) as inside:
        pages: Pages = {"/": page("Hello.", "/a"), "/a": page("Apples.")}
        with web_site(pages) as server:
            net = FakeNetwork(server, www=["127.0.0.2"])
            pages["/robots.txt"] = robots(f"Sitemap: http://www.ana.example:{server.port}/sitemap.xml")
            pages["/"] = page("Hello.", f"http://www.ana.example:{inside.port}/b", "/a")
            fetched = await net.crawl(networks="127.0.0.1/32", ports=f"{server.port},{inside.port}")
    assert (net.names(fetched), inside.requests, net.requested) == (["/", "/a"], [], ["/", "/a"])


async def test_sitemap_dns_rebinding_is_blocked() -> None:
    www = iter([["127.0.0.1"], ["127.0.0.2"]])

    async def rebound(host: str, port: int) -> list[str]:
        return next(www) if host.startswith("www.") else ["127.0.0.1"]

    def rules(request: Request) -> Answer:
        text = f"Sitemap: http://www.{request.headers['host'].removeprefix('www.')}/sitemap.xml"
        return Answer(body=text.encode(), media_type="text/plain", headers={"connection": "close"})

    pages: Pages = {"/robots.txt": rules, "/": page("Hello.", "/a"), "/a": page("Apples.")}
    with web_site(pages) as server:
        net = FakeNetwork(server)
        settings = WebsiteSettings.model_validate({"networks": "127.0.0.1/32", "ports": str(server.port)})
        connector = WebsiteConnector(settings, make_host("website"), CrawlLimits(), rebound, net.pause)
        fetched = await connector.fetch(WebsiteConfig(address=net.at()), {})
    assert (net.names(fetched), net.requested, next(www, None)) == (["/", "/a"], ["/", "/a"], None)


async def test_address_is_checked_on_every_connection() -> None:
    def closing(request: Request) -> Answer:
        return Answer(body=page("Hello.", "/a").body, media_type="text/html", headers={"connection": "close"})

    with web_site({"/": closing, "/robots.txt": robots("")}) as server:
        net = FakeNetwork(server)
        answers = iter([["127.0.0.1"], ["127.0.0.2"]])

        async def rebound(host: str, port: int) -> list[str]:
            return next(answers)

        settings = WebsiteSettings.model_validate({"networks": "127.0.0.1/32", "ports": str(server.port)})
        connector = WebsiteConnector(settings, make_host("website"), CrawlLimits(), rebound, net.pause)
        fetched = await connector.fetch(WebsiteConfig(address=net.at()), {})
    assert (net.names(fetched), net.requested, next(answers, None)) == (["/"], ["/"], None)


async def test_unlisted_port_is_rejected() -> None:
    with web_site({"/": page("Hello.")}) as server:
        net = FakeNetwork(server)
        with pytest.raises(RejectedInputError) as rejected:
            await net.crawl(ports="80,443")
    assert (rejected.value.code, server.requests) == ("bad_connection", [])


@pytest.mark.parametrize(
    "address", ["http://u:p@ana.example/", "ftp://ana.example/", "localhost", "file:///etc/passwd"]
)
async def test_invalid_url_is_rejected(address: str) -> None:
    with pytest.raises(RejectedInputError) as rejected:
        WebsiteConnector(WebsiteSettings(), make_host("website")).validate(WebsiteConfig(address=address))
    assert rejected.value.code == "bad_connection"


@pytest.mark.parametrize("address", ["http://169.254.169.254/latest", "10.0.0.7", "http://127.1/"])
async def test_private_address_is_rejected_at_once(address: str) -> None:
    with pytest.raises(RejectedInputError) as rejected:
        WebsiteConnector(WebsiteSettings(), make_host("website")).validate(WebsiteConfig(address=address))
    assert rejected.value.code == "forbidden_address"
