"""Pages that only a sitemap names."""

from tests.fakes.http_server import Answer
from tests.fakes.network import FakeNetwork
from tests.fakes.web_site import Pages, page, robots, web_site, with_etag


async def test_sitemap_only_pages_are_crawled() -> None:
    pages: Pages = {}
    with web_site(pages) as server:
        net = FakeNetwork(server)
        names = [net.at("/hidden"), net.at("/", "mia.example")]
        urls = "".join(f"<url><loc>{name}</loc></url>" for name in names)
        pages |= {
            "/robots.txt": robots(f"Sitemap: {net.at('/index.xml')}\nSitemap: {net.at('/entities.xml')}"),
            "/index.xml": Answer(
                body=f"<sitemapindex><sitemap><loc>{net.at('/pages.xml')}</loc></sitemap></sitemapindex>".encode()
            ),
            "/pages.xml": Answer(
                body=f'<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">{urls}</urlset>'.encode()
            ),
            "/entities.xml": Answer(body=b'<!DOCTYPE x [<!ENTITY a "b">]><urlset><url><loc>/&a;</loc></url></urlset>'),
            "/": page("Hello.", "/a"),
            "/a": page("Apples."),
            "/hidden": page("Herbs."),
        }
        found = net.names(await net.crawl())
    assert found == ["/", "/a", "/hidden"]


async def test_new_sitemap_entry_is_found_when_start_page_is_unchanged() -> None:
    pages: Pages = {"/": with_etag(page("Hello.")), "/new": page("New.")}
    with web_site(pages) as server:
        net = FakeNetwork(server)
        pages["/robots.txt"] = robots(f"Sitemap: {net.at('/pages.xml')}")
        pages["/pages.xml"] = Answer(body=b"<urlset></urlset>")
        first = await net.crawl()
        pages["/pages.xml"] = Answer(body=f"<urlset><url><loc>{net.at('/new')}</loc></url></urlset>".encode())
        second = await net.crawl(first.cursor)
    assert (net.names(first), net.names(second)) == (["/"], ["/new"])
