"""The LinkedIn connector against a local fake site."""

import json
from collections.abc import Iterator
from copy import replace
from functools import partial
from importlib.metadata import version

import pytest

from ingestion.connectors.base import ConnectorSettings
from ingestion.connectors.builtin import LINKEDIN, LinkedInConfig
from ingestion.connectors.linkedin import LinkedInConnector
from ingestion.parsers.base import RejectedInputError
from parley.errors import IngestionError
from parley.testing.connectors import ConnectorContract, LocalSource
from tests.fakes.connectors import make_host
from tests.fakes.http_server import Answer, HttpServer
from tests.fakes.web_site import Pages, page, redirect, robots, web_site

ANA = LinkedInConfig(address="https://pt.linkedin.com/in/ana-sousa/?trk=share")
CANONICAL = '<link rel="canonical" href="https://pt.linkedin.com/in/ana">'
PROFILE = page("Ana Sousa", head=CANONICAL)


def make_connector(site: HttpServer) -> LinkedInConnector:
    return LinkedInConnector(ConnectorSettings(networks="127.0.0.0/8"), make_host("linkedin"), site.base_url)


async def test_public_profile_is_fetched_with_own_user_agent() -> None:
    with web_site({"/in/ana-sousa": redirect("/in/ana"), "/in/ana": PROFILE}) as site:
        first = await make_connector(site).fetch(ANA, {})
    [file] = first.files
    assert (file.name, file.data, file.own) == ("https://www.linkedin.com/in/ana-sousa", PROFILE.body, None)
    assert {request.headers["user-agent"] for request in site.requests} == {f"ParleyBot/{version('parley')}"}


@pytest.mark.parametrize(
    ("rules", "answer", "reason", "asked"),
    [
        ("User-agent: *\nDisallow: /", PROFILE, r"robots\.txt", []),
        ("", Answer(999), "signed in", ["/in/ana-sousa"]),
        ("", redirect("/authwall?trk=x", 302), "signed in", ["/in/ana-sousa"]),
        ("", page("Join LinkedIn"), "signed in", ["/in/ana-sousa"]),
        ("", Answer(404), "no public profile", ["/in/ana-sousa"]),
    ],
)
async def test_blocked_profile_advises_export(rules: str, answer: Answer, reason: str, asked: list[str]) -> None:
    with web_site({"/robots.txt": robots(rules), "/in/ana-sousa": answer}) as site:
        with pytest.raises(RejectedInputError, match=reason) as rejection:
            await make_connector(site).fetch(ANA, {})
        assert "copy of your data" in rejection.value.what_to_do
    assert [request.target for request in site.requests] == ["/robots.txt", *asked]


@pytest.mark.parametrize("target", ["/robots.txt", "/in/ana-sousa"])
async def test_retry_after_is_reported(target: str) -> None:
    with web_site({target: Answer(429, headers={"retry-after": "90"})}) as site:
        with pytest.raises(IngestionError, match="export") as error:
            await make_connector(site).fetch(ANA, {})
        assert error.value.context["retry_after_s"] == 90


@pytest.mark.parametrize("address", ["https://evil.example/in/ana", "linkedin.com/company/acme", "in/../feed"])
def test_only_a_profile_can_be_connected(address: str) -> None:
    with pytest.raises(RejectedInputError, match="not a LinkedIn profile URL"):
        LinkedInConnector(ConnectorSettings(), make_host("linkedin")).validate(LinkedInConfig(address=address))


class TestLinkedIn(ConnectorContract):
    @pytest.fixture
    def source(self) -> Iterator[LocalSource]:
        pages: Pages = {}

        def publish(words: str) -> None:
            person = json.dumps({"@type": "Person", "name": "Ana Sousa", "description": words})
            script = f'<script type="application/ld+json">{person}</script>'
            pages["/in/ana"] = page("Ana Sousa", head=CANONICAL + script)

        with web_site(pages) as site:
            yield LocalSource(
                kind=replace(LINKEDIN, connector=partial(LinkedInConnector, base_url=site.base_url)),
                values={"address": "ana"},
                publish=publish,
                revoke=lambda: pages.update({"/in/ana": Answer(999)}),
                disrupt=lambda: pages.update({"/in/ana": Answer(503)}),
            )
