# ruff: noqa: E501, RUF001  pages are as wide as they are, and have three kinds of dash
"""Three layouts of a saved LinkedIn profile, with arbitrary CSS classes."""

from datetime import date

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from ingestion.parsers.base import ParsedDocument, RejectedInputError, StructuredFact
from ingestion.parsers.profiles.linkedin_page import LinkedInPageParser
from ingestion.parsers.registry import find_parser, parse_file
from tests.unit.parsers.builders import get_title, make_parse_options
from tests.unit.parsers.fuzzing import check_ranges, mutate
from tests.unit.parsers.samples.linkedin_page import MEMBER

PUBLIC = """<!doctype html><html><head><link rel="canonical" href="https://pt.linkedin.com/in/ana-c">
<meta property="og:title" content="Ana Costa - Rail &amp; Co | LinkedIn">
<script type="application/ld+json">{"@context": "http://schema.org", "@graph": [{"@type": "Person", "name": "Ana Costa",
 "description": "I love long train rides.<br><br>I hate fog."}]}</script></head><body><main>
<section class="top"><h1 class="t">Ana Costa</h1><h2 class="s">Product manager for night trains</h2><h4>500 connections</h4></section>
<section data-section="experience"><h2>Experience</h2><ul>
<li class="c"><h3>Product Manager</h3><h4><a href="/c">Rail &amp; Co</a></h4><p><span><time>Mar 2019</time> - <time>Present</time> <span>7 years</span></span></p></li>
<li><h4>Acme</h4><p>3 years</p><ul><li><h3>Lead Analyst</h3><p><time>Jan 2018</time> - <time>Feb 2019</time></p></li>
<li><h3>Analyst</h3><p><time>Jan 2016</time> - <time>Dec 2017</time></p></li></ul></li></ul></section>
<section data-section="educationsDetails"><h2>Education</h2><ul><li><h3>University of Porto</h3><h4><span>BSc, Informatics</span></h4><p><time>2009</time> - <time>2013</time></p></li></ul></section>
</main></body></html>"""

GERMAN = """<html><head><meta property="og:url" content="https://de.linkedin.com/in/ana-c"></head><body><main>
<div><h1>Ana Costa</h1><div>Produktmanagerin für Nachtzüge</div></div>
<div><h2>Info</h2><p>Ich liebe lange Zugfahrten.</p></div>
<div><h2>Berufserfahrung</h2><div><div>Produktmanagerin</div><div>Rail GmbH · Vollzeit</div><div>März 2019 – Heute · 7 Jahre</div></div></div>
<div><h2>Kenntnisse</h2><ul><li><p>Python</p></li></ul></div></main></body></html>"""


def parse_profile(page: str) -> ParsedDocument:
    return check_ranges(parse_file("profile.html", page.encode(), make_parse_options()))


def roles(document: ParsedDocument) -> dict[str, tuple[date | None, date | None]]:
    facts: list[StructuredFact] = [fact for fact in document.stated if fact.slot.startswith("fact:role:")]
    return {get_title(fact): (fact.since, fact.until) for fact in facts}


ROLES = {
    "Product Manager at Rail & Co": (date(2019, 3, 1), None),
    "Lead Analyst at Acme": (date(2018, 1, 1), date(2019, 3, 1)),
    "Analyst at Acme": (date(2016, 1, 1), date(2018, 1, 1)),
}


@pytest.mark.parametrize("page", [MEMBER, PUBLIC], ids=["member", "public"])
def test_roles_include_grouped_positions(page: str) -> None:
    assert roles(parse_profile(page)) == ROLES


def test_undated_role_is_rendered() -> None:
    assert "Volunteer at Undated Club" in parse_profile(MEMBER).text


@pytest.mark.parametrize("page", [MEMBER, PUBLIC], ids=["member", "public"])
def test_headline_and_summary_form_one_item(page: str) -> None:
    document = parse_profile(page)
    (item,) = document.items
    assert (item.author, item.own, item.kind, item.key) == ("Ana Costa", None, "page", "linkedin:about:ana costa")
    assert " ".join(item.text.split()) == "Product manager for night trains I love long train rides. I hate fog."
    assert (document.source, document.media_type) == ("linkedin", "text/html")


def test_education_skills_and_languages_skip_endorsements() -> None:
    document = parse_profile(MEMBER)
    schools = {get_title(fact): fact.until for fact in document.stated if fact.slot.startswith("fact:education:")}
    assert schools == {"BSc, Informatics at University of Porto": date(2014, 1, 1), "Music School": None}
    skills = {get_title(fact): fact.value.level for fact in document.stated if fact.value.type == "skill"}
    assert skills == {"Python": "competent", "Project Management": "competent", "German": "beginner"}


def test_other_people_are_excluded() -> None:
    text = parse_profile(MEMBER).text
    assert "Ana Costa" in text
    assert not any(word in text for word in ("spreadsheets", "Mia", "Tom Berg", "Not Me"))


def test_german_page_without_sections_or_lists_is_read_by_its_headings() -> None:
    document = parse_profile(GERMAN)
    assert roles(document) == {"Produktmanagerin at Rail GmbH": (date(2019, 3, 1), None)}
    assert document.items[0].text == "Produktmanagerin für Nachtzüge\n\nIch liebe lange Zugfahrten."
    assert [get_title(fact) for fact in document.stated if fact.value.type == "skill"] == ["Python"]


def test_profile_is_detected_by_own_url_only() -> None:
    for page in (MEMBER, PUBLIC, GERMAN):
        assert isinstance(find_parser("x", page.encode()), LinkedInPageParser)
    linked = '<html><body><a href="https://www.linkedin.com/in/ana-c">me on LinkedIn</a></body></html>'
    assert not LinkedInPageParser().can_parse("about.html", linked.encode())
    assert LinkedInPageParser().can_parse("https://www.linkedin.com/in/ana-c", linked.encode())


def test_nameless_profile_is_rejected() -> None:
    page = '<html><head><link rel="canonical" href="https://www.linkedin.com/in/x"></head><body>Hello</body></html>'
    with pytest.raises(RejectedInputError) as rejection:
        parse_file("x.html", page.encode(), make_parse_options())
    assert rejection.value.code == "malformed"


def test_empty_profile_has_author_item() -> None:
    page = '<html><head><link rel="canonical" href="https://www.linkedin.com/in/x"></head><body><h1>Ana Costa</h1></body></html>'
    assert [(item.author, item.text) for item in parse_profile(page).items] == [("Ana Costa", "Ana Costa")]


@settings(max_examples=150, deadline=None, derandomize=True, suppress_health_check=list(HealthCheck))
@given(data=st.data(), page=st.sampled_from([MEMBER, PUBLIC, GERMAN]))
def test_mutated_page_is_parsed_or_rejected(data: st.DataObject, page: str) -> None:
    try:
        LinkedInPageParser().parse("mutated", mutate(data, page.encode()), make_parse_options())
    except RejectedInputError as rejection:
        assert str(rejection)
