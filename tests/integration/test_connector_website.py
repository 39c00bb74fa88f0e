"""The website connector against a local server, with fake DNS and no delays."""

import gzip
import ssl
from collections.abc import Iterator
from importlib.metadata import version
from pathlib import Path
from typing import Any

import pytest

from ingestion.connectors.builtin import WEBSITE, WebsiteConfig
from ingestion.parsers.base import RejectedInputError
from parley.errors import IngestionError
from parley.testing.connectors import ConnectorContract, LocalSource
from tests.certificates import write_self_signed
from tests.fakes.http_server import Answer
from tests.fakes.network import FakeNetwork
from tests.fakes.web_site import Pages, page, redirect, robots, web_site, with_etag


async def test_crawl_is_breadth_first() -> None:
    pages: Pages = {
        "/": page("Hello.", "/b", "/a", "/b#more", "mailto:ana@ana.example", "http://other.example/x"),
        "/b": page("Bees.", "/", "c"),
        "/a": page("Apples.", "/d"),
        "/c": page("Corn."),
        "/d": page("Dill."),
    }
    with web_site(pages) as server:
        net = FakeNetwork(server)
        fetched = await net.crawl()
    assert net.names(fetched) == ["/", "/b", "/a", "/c", "/d"]
    assert {(file.media_type, file.own) for file in fetched.files} == {("text/html", True)}
    assert b"Corn." in fetched.files[3].data
    assert not fetched.more
    assert set(net.resolved) == {"ana.example"}


async def test_depth_and_number_of_pages_are_limited() -> None:
    chain: Pages = {f"/{number}": page("A day.", f"/{number + 1}") for number in range(50)}
    with web_site({**chain, "/": page("Calendar.", "/0")}) as server:
        net = FakeNetwork(server)
        deep = net.names(await net.crawl(depth=2, pages=100))
        few = net.names(await net.crawl(depth=10, pages=4))
    assert (deep, few) == (["/", "/0", "/1"], ["/", "/0", "/1", "/2"])


async def test_disallowed_pages_are_not_requested() -> None:
    rules = "User-agent: *\nDisallow: /\n\nUser-agent: ParleyBot\nDisallow: /private\nAllow: /private/open\n"
    pages: Pages = {
        "/robots.txt": robots(rules),
        "/": page("Hello.", "/private/diary", "/private/open", "/public"),
        "/private/open": page("Open."),
        "/public": page("Public."),
    }
    with web_site(pages) as server:
        net = FakeNetwork(server)
        fetched = await net.crawl()
    assert net.names(fetched) == ["/", "/private/open", "/public"]
    assert net.requested == ["/", "/private/open", "/public"]
    assert {request.headers["user-agent"] for request in server.requests} == {f"ParleyBot/{version('parley')}"}


async def test_fully_disallowed_site_is_rejected() -> None:
    with web_site({"/robots.txt": robots("User-agent: *\nDisallow: /"), "/": page("Hello.")}) as server:
        net = FakeNetwork(server)
        with pytest.raises(RejectedInputError, match="disallows crawlers") as rejected:
            await net.crawl()
    assert (rejected.value.code, net.requested) == ("robots", [])


async def test_failing_robots_txt_postpones_crawl() -> None:
    with web_site({"/robots.txt": Answer(503, headers={"retry-after": "60"}), "/": page("Hello.")}) as server:
        net = FakeNetwork(server)
        with pytest.raises(IngestionError) as failed:
            await net.crawl()
    assert (failed.value.retryable, failed.value.context["retry_after_s"], net.requested) == (True, 60.0, [])


@pytest.mark.parametrize(("rules", "delay"), [("", 1.0), ("Crawl-delay: 7", 7.0), ("Crawl-delay: 0.1", 1.0)])
async def test_longer_crawl_delay_wins(rules: str, delay: float) -> None:
    pages: Pages = {"/robots.txt": robots(f"User-agent: *\n{rules}"), "/": page("Hello.", "/a", "/b")}
    with web_site({**pages, "/a": page("Apples."), "/b": page("Bees.")}) as server:
        net = FakeNetwork(server)
        await net.crawl()
    assert net.pauses == [delay, delay]


async def test_excessive_crawl_delay_is_rejected() -> None:
    pages: Pages = {"/robots.txt": robots("User-agent: *\nCrawl-delay: 86400"), "/": page("Hello.")}
    with web_site(pages) as server, pytest.raises(RejectedInputError, match="86400 seconds") as rejected:
        await FakeNetwork(server).crawl()
    assert rejected.value.code == "robots"


async def test_recrawl_returns_only_changed_pages() -> None:
    pages: Pages = {
        "/": with_etag(page("Hello.", "/a", "/b")),
        "/a": with_etag(page("Apples.")),
        "/b": page("Bees, without a tag."),
        "/c": page("Corn."),
    }
    with web_site(pages) as server:
        net = FakeNetwork(server)
        first = await net.crawl()
        quiet = await net.crawl(first.cursor)
        pages["/a"] = with_etag(page("Apricots.", "/c"))
        changed = await net.crawl(quiet.cursor)
        del pages["/b"]
        gone = await net.crawl(changed.cursor)
    assert (net.names(first), net.names(quiet), net.names(changed)) == (["/", "/a", "/b"], [], ["/a", "/c"])
    assert sorted(address.removeprefix(net.at("")) for address in gone.cursor["pages"]) == ["/", "/a", "/c"]  # type: ignore[union-attr]


async def test_long_crawl_resumes_in_batches() -> None:
    pages: Pages = {f"/{number}": page(f"Day {number}.") for number in range(120)}
    pages["/"] = page("Hello.", *pages)
    with web_site(pages) as server:
        net = FakeNetwork(server)
        cursor: dict[str, Any] = {}
        rounds: list[list[str]] = []
        more = True
        while more:
            fetched = await net.crawl(cursor, pages=500)
            again = await net.crawl(cursor, pages=500)
            assert net.names(again) == net.names(fetched)
            cursor = fetched.cursor
            more = fetched.more
            rounds.append(net.names(fetched))
    assert [len(names) for names in rounds] == [50, 50, 21]
    assert len({name for names in rounds for name in names}) == 121
    assert "crawl" not in cursor


async def test_redirected_pages_use_final_url() -> None:
    pages: Pages = {
        "/": redirect("/home"),
        "/home": page("Hello.", "/old", "/new", "/round"),
        "/old": redirect("/new"),
        "/new": page("New."),
        "/round": redirect("/round"),
    }
    with web_site(pages) as server:
        net = FakeNetwork(server)
        fetched = await net.crawl()
    assert net.names(fetched) == ["/home", "/new"]
    assert net.requested.count("/new") == 1
    assert net.requested.count("/round") == 6


async def test_www_is_the_same_site_and_another_host_is_not() -> None:
    pages: Pages = {"/b": page("Bees.")}
    with web_site(pages) as server:
        net = FakeNetwork(server)
        pages["/"] = page("Hello.", net.at("/b", "www.ana.example"), net.at("/c", "blog.ana.example"), "/away")
        pages["/away"] = redirect(net.at("/", "mia.example"))
        fetched = await net.crawl()
    assert [file.name for file in fetched.files] == [net.at("/"), net.at("/b", "www.ana.example")]
    assert set(net.resolved) == {"ana.example", "www.ana.example"}


async def test_start_page_redirect_to_other_site_is_reported() -> None:
    pages: Pages = {}
    with web_site(pages) as server:
        net = FakeNetwork(server)
        pages["/"] = redirect(net.at("/", "mia.example"))
        with pytest.raises(RejectedInputError, match=r"redirects to http://mia\.example") as rejected:
            await net.crawl()
    assert (rejected.value.code, set(net.resolved)) == ("not_found", {"ana.example"})


def refresh(content: str) -> Answer:
    return page("Moved.", head=f'<meta http-equiv="Refresh" content="{content}">')


@pytest.mark.parametrize(
    ("start", "inside", "outside"),
    [
        ("/~ana/", "/%7Eana/cv", "/~ben/"),
        ("/~ana", "/~ana/cv", "/~anabel"),
        ("/~ana/index.html", "/~ana/cv.html", "/"),
        ("/~ana/?utm_source=card", "/~ana/cv", "/~ana/%2e%2e/~ben/"),
        ("/staff/ana.html", "/staff/ana/cv.html", "/staff/ben.html"),
        ("/ana.sousa", "/ana.sousa/cv", "/ana.lima"),
        ("/user.php?id=1", "/user.php?tab=cv&id=1", "/user.php?id=12"),
        ("/?author=1", "/?author=1&page=2", "/?author=1&author=2"),
    ],
)
async def test_crawl_stays_below_its_address(start: str, inside: str, outside: str) -> None:
    with web_site({start: page("Hello.", outside, inside), inside: page("Mine."), outside: page("His.")}) as server:
        net = FakeNetwork(server)
        await net.crawl(target=start)
    assert net.requested == [start, inside]


async def test_no_sitemap_redirect_or_canonical_link_leads_to_a_neighbour() -> None:
    listed = "".join(f"<url><loc>{path}</loc></url>" for path in [*(f"/ben/{n}" for n in range(200)), "/ana/cv"])
    pages: Pages = {
        "/robots.txt": robots("Sitemap: /map.xml"),
        "/map.xml": Answer(body=f"<urlset>{listed}</urlset>".encode()),
        "/ana/": page("Hello.", "moved", "refreshed", head='<link rel="canonical" href="/ben/">'),
        "/ana/moved": redirect("/ben/"),
        "/ana/refreshed": refresh("0; url=../ben/"),
        "/ana/cv": page("Mine."),
        "/ben/": page("His."),
    }
    with web_site(pages) as server:
        net = FakeNetwork(server)
        assert net.names(await net.crawl(target="/ana/")) == ["/ana/", "/ana/cv"]


@pytest.mark.parametrize(
    ("content", "read"),
    [("0; url=/en/", "/en/"), ("5;URL='en/'", "/en/"), ("10", "/"), ("5; url=/", "/"), ("900; url=/en/", "/")],
)
async def test_prompt_refresh_is_a_redirect(content: str, read: str) -> None:
    with web_site({"/": refresh(content), "/en/": page("Hello.")}) as server:
        net = FakeNetwork(server)
        first = await net.crawl()
        assert (net.names(first), net.names(await net.crawl(first.cursor))) == ([read], [])


@pytest.mark.parametrize(
    ("answer", "reason"),
    [
        (redirect("/staff/"), "/staff/, which is not a page below"),
        (refresh("0; url=/staff/"), "/staff/, which is not a page below"),
        (refresh("0; url=gone"), "There is no page"),
        (page("Hello.", head='<meta name="robots" content="noindex">'), "No text"),
        (Answer(body=b"<title>App</title><script>start()</script>", media_type="text/html"), "No text"),
    ],
)
async def test_crawl_that_reads_nothing_says_why(answer: Answer, reason: str) -> None:
    with web_site({"/ana/": answer}) as server, pytest.raises(RejectedInputError, match=reason):
        await FakeNetwork(server).crawl(target="/ana/")


async def test_nofollow_is_respected() -> None:
    pages: Pages = {
        "/": page("Hello.", '/ad" rel="sponsored nofollow', "/tag", "/header", "/none"),
        "/tag": page("Kept, links not.", "/x", head='<meta name="robots" content="noarchive, NoFollow">'),
        "/header": page("Kept, links not.", "/y", **{"x-robots-tag": "nofollow"}),
        "/none": page("Not kept, links are.", "/z", head='<meta name="ParleyBot" content="noindex">'),
        "/z": page("Zebras."),
    }
    with web_site(pages) as server:
        net = FakeNetwork(server)
        fetched = await net.crawl()
    assert net.names(fetched) == ["/", "/tag", "/header", "/z"]
    assert net.requested == ["/", "/tag", "/header", "/none", "/z"]


async def test_duplicate_is_fetched_once_at_canonical_url() -> None:
    def canonical(target: str) -> str:
        return f'<link rel="canonical" href="{target}">'

    pages: Pages = {
        "/": page("Hello.", "/print?of=a", "/b1", "/b2", "/cross", head=canonical("http://www.ana.example/")),
        "/print?of=a": page("Apples.", head=canonical("/a")),
        "/a": page("Apples.", head=canonical("/a")),
        "/b1": page("Each names the other.", head=canonical("/b2")),
        "/b2": page("Each names the other.", head=canonical("/b1")),
        "/cross": page("Also on another site.", head=canonical("https://magazine.example/ana")),
    }
    with web_site(pages) as server:
        net = FakeNetwork(server)
        fetched = await net.crawl()
    assert net.names(fetched) == ["/", "/a", "/b2", "/cross"]


async def test_oversized_and_non_html_responses_are_skipped() -> None:
    bomb = gzip.compress(b"<p>" + b"0" * 50_000_000)
    pages: Pages = {
        "/": page("Hello.", "/photo.jpg", "/data", "/huge", "/bomb", "/packed", "/cut", "/liar", "/broken"),
        "/data": Answer(body=b"{}", media_type="application/json"),
        "/huge": page("0" * 300_000),
        "/bomb": Answer(body=bomb, media_type="text/html", headers={"content-encoding": "gzip"}),
        "/packed": Answer(
            body=gzip.compress(b"<p>Packed."), media_type="text/html", headers={"content-encoding": "gzip"}
        ),
        "/cut": Answer(body=bomb[:100], media_type="text/html", headers={"content-encoding": "gzip"}),
        "/liar": Answer(body=b"<p>", media_type="text/html", announced=9, headers={"connection": "close"}),
        "/broken": Answer(body=b"<p>", media_type="text/html", headers={"content-encoding": "br"}),
    }
    with web_site(pages) as server:
        net = FakeNetwork(server)
        fetched = await net.crawl(page_bytes=200_000, timeout_s=2)
    assert net.names(fetched) == ["/", "/packed"]
    assert fetched.files[1].data == b"<p>Packed."
    assert "/photo.jpg" not in net.requested


async def test_header_charset_is_preserved() -> None:
    body = "<p>Grüße aus Köln".encode("cp1252")
    with web_site({"/": Answer(body=body, media_type="text/html; charset=windows-1252")}) as server:
        fetched = await FakeNetwork(server).crawl()
    assert fetched.files[0].data.decode("utf-8-sig") == "<p>Grüße aus Köln"


async def test_rate_limited_redirect_target_is_retried() -> None:
    pages: Pages = {"/": page("Hello.", "/old"), "/old": redirect("/new"), "/new": Answer(429)}
    with web_site(pages) as server:
        net = FakeNetwork(server)
        first = await net.crawl()
        pages["/new"] = page("New.")
        second = await net.crawl(first.cursor)
    assert (net.names(first), net.names(second)) == (["/"], ["/new"])


async def test_rate_limit_keeps_partial_batch() -> None:
    busy = Answer(429, headers={"retry-after": "120"})
    pages: Pages = {"/": page("Hello.", "/a"), "/a": busy}
    with web_site(pages) as server:
        net = FakeNetwork(server)
        first = await net.crawl()
        with pytest.raises(IngestionError) as failed:
            await net.crawl(first.cursor)
        pages["/a"] = page("Apples.")
        rest = await net.crawl(first.cursor)
    assert (net.names(first), first.more) == (["/"], True)
    assert failed.value.context["retry_after_s"] == 120.0
    assert (net.names(rest), rest.more) == (["/a"], False)


@pytest.mark.parametrize(
    ("answer", "code"),
    [(Answer(404), "not_found"), (Answer(403), "access_denied"), (Answer(body=b"%PDF-"), "unsupported_type")],
)
async def test_start_page_error_is_reported(answer: Answer, code: str) -> None:
    with web_site({"/": answer}) as server, pytest.raises(RejectedInputError) as rejected:
        await FakeNetwork(server).crawl()
    assert rejected.value.code == code


async def test_other_page_errors_are_skipped() -> None:
    pages: Pages = {"/": page("Hello.", "/gone", "/closed", "/ill", "/a"), "/closed": Answer(403), "/ill": Answer(500)}
    with web_site({**pages, "/a": page("Apples.")}) as server:
        net = FakeNetwork(server)
        assert net.names(await net.crawl()) == ["/", "/a"]


async def test_tls_verifies_host_name(tmp_path: Path) -> None:
    names: list[str | None] = []
    with web_site({"/": page("Hello.")}) as server:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(write_self_signed(tmp_path, "ana.example"))
        context.sni_callback = lambda _socket, name, _context: names.append(name)
        server.wrap(context)
        net = FakeNetwork(server)
        with pytest.raises(IngestionError) as failed:  # nobody vouches for its certificate
            await net.website().fetch(WebsiteConfig(address=f"https://ana.example:{server.port}/"), {})
    assert (names, failed.value.retryable, server.requests) == (["ana.example"], True, [])


async def test_unresponsive_server_times_out() -> None:
    with web_site({}) as server:
        net = FakeNetwork(server)
        server.deaf = True
        with pytest.raises(IngestionError) as failed:
            await net.crawl(timeout_s=0.2)
    assert failed.value.retryable


class TestWebsite(ConnectorContract):
    @pytest.fixture
    def source(self) -> Iterator[LocalSource]:
        pages: Pages = {}
        with web_site(pages) as site:
            yield LocalSource(
                kind=WEBSITE,
                values={"address": site.base_url},
                settings={"ports": str(site.port)},
                publish=lambda words: pages.update({"/": page(f"{words}, and I say so on my own page.")}),
                revoke=lambda: pages.update({"/": Answer(403)}),
                disrupt=lambda: pages.update({"/": Answer(503)}),
            )
