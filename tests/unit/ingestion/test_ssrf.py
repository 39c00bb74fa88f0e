"""The SSRF guard, URL normalisation and link extraction."""

import pytest

from ingestion.connectors.web.links import extract_links
from ingestion.connectors.web.robots import parse_sitemap
from ingestion.connectors.web.ssrf import AddressGuard, WebAddress

HERE = WebAddress.parse("http://ana.example/dir/page")
INSIDE = [
    *("0.0.0.0", "10.1.2.3", "100.64.0.1", "127.0.0.1", "127.8.8.8", "169.254.169.254", "172.16.0.1", "172.31.255.255"),
    *("192.0.0.192", "192.0.2.1", "192.88.99.1", "192.168.0.1", "198.18.0.1", "198.51.100.1", "203.0.113.1"),
    *("224.0.0.1", "239.255.255.255", "240.0.0.1", "255.255.255.255", "168.63.129.16"),
    *("::", "::1", "::127.0.0.1", "::ffff:10.0.0.1", "::ffff:0:127.0.0.1", "fc00::1", "fd00:ec2::254", "fe80::1"),
    *("fe80::1%eth0", "fec0::1", "ff02::1", "ff0e::1", "100::1", "64:ff9b::a00:1", "64:ff9b:1::1", "2001:db8::1"),
    *("2002:7f00:1::1", "2001:0:53aa:64c::1", "2001:10::1", "3fff::1", "5f00::1", "2606:4700::5efe:a00:1"),
    *("not an address", "", "127.1", "0x7f000001"),
]
PUBLIC = [
    *("93.184.215.14", "1.1.1.1", "172.32.0.1", "192.167.255.255", "100.128.0.1", "223.255.255.254"),
    *("2606:4700::1111", "2a00:1450:4001::8a", "::ffff:1.1.1.1", "64:ff9b::101:101", "2606:4700::5efe:101:101"),
]


@pytest.mark.parametrize("address", INSIDE)
def test_non_public_address_is_blocked(address: str) -> None:
    assert not AddressGuard().allows(address)


@pytest.mark.parametrize("address", PUBLIC)
def test_public_address_is_allowed(address: str) -> None:
    assert AddressGuard().allows(address)


def test_private_network_needs_allowlist() -> None:
    guard = AddressGuard.from_networks("10.1.0.0/16, fd00::/8")
    admitted = [
        address
        for address in ("10.1.9.9", "::ffff:10.1.9.9", "fd00::1", "10.2.0.1", "127.0.0.1")
        if guard.allows(address)
    ]
    assert admitted == ["10.1.9.9", "::ffff:10.1.9.9", "fd00::1"]
    with pytest.raises(ValueError):
        AddressGuard.from_networks("10.1.0.0/99")


@pytest.mark.parametrize(
    ("text", "read"),
    [
        ("HTTP://Ana.Example:80/a/../b#part", "http://ana.example/b"),
        ("https://ana.example.:443", "https://ana.example/"),
        ("../up?q=ö x", "http://ana.example/up?q=%C3%B6%20x"),
        ("//mia.example/x", "http://mia.example/x"),
        ("http://bücher.example/", "http://xn--bcher-kva.example/"),
        ("http://[::1]:8080/", "http://[::1]:8080/"),
        (" ?q=1 ", "http://ana.example/dir/page?q=1"),
        ("http://u:p@ana.example/", None),
        ("http://a\\@b.example/", None),
        ("http://ana.example:99999/", None),
        ("http://-a-/", None),
        ("http://a b/", None),
        ("javascript:alert(1)", None),
        ("file:///etc/passwd", None),
        ("http://ana.example/" + "a" * 300, None),
    ],
)
def test_url_is_normalised_or_rejected(text: str, read: str | None) -> None:
    found = WebAddress.parse(text, HERE)
    assert (None if found is None else str(found)) == read


def test_base_tag_applies_to_links() -> None:
    assert HERE is not None
    body = b"<base href='/other/'><a href='x'>x</a><a href='x#y'>x</a><a name='z'>z</a>"
    assert [str(link) for link in extract_links(body, "", HERE, "", "ParleyBot").links] == [
        "http://ana.example/other/x"
    ]


@pytest.mark.parametrize(
    ("header", "keep", "follow"),
    [
        ("", True, True),
        ("noindex", False, True),
        ("otherbot: none", True, True),
        ("otherbot: noindex, parleybot: nofollow", True, False),
        ("unavailable_after: 25 Jun 2036 15:00:00 PST, none", False, False),
    ],
)
def test_robots_header_applies_per_agent(header: str, keep: bool, follow: bool) -> None:
    assert HERE is not None
    found = extract_links(b"<p>Hello.", "", HERE, header, "ParleyBot")
    assert (found.may_index, found.may_follow) == (keep, follow)


@pytest.mark.parametrize(
    "body",
    [
        b"",
        b"\x00" * 1000,
        b"<div>" * 300_000 + b"<a href='/x'>",
        b"<a href='" * 200_000,
        b"<!--" * 300_000,
        b"<a href='/" + b"x" * 1_000_000,
        "<a href='/ä'>".encode("utf-16"),
    ],
    ids=["empty", "zeros", "deep", "quotes", "comments", "long", "utf-16"],
)
def test_broken_page_yields_only_valid_links(body: bytes) -> None:
    assert HERE is not None
    links = extract_links(b"<a href='/ok'></a>" + body, "no-such-charset", HERE, "", "ParleyBot").links
    assert {link.host for link in links} == {"ana.example"}
    assert all(link.host == HERE.host for link in extract_links(body, "no-such-charset", HERE, "", "ParleyBot").links)


@pytest.mark.parametrize(
    "body", [b"", b"<urlset>", b"<a>" * 500_000, b"<!DOCTYPE x [<!ENTITY a 'b'>]><urlset><loc>&a;</loc></urlset>"]
)
def test_broken_sitemap_names_no_pages(body: bytes) -> None:
    assert parse_sitemap(body) == (False, [])
