"""Parse a saved LinkedIn profile by its structure, since its CSS classes change every few months."""

import re
from collections.abc import Iterator
from typing import Any, override

from ingestion.parsers.base import (
    ParsedDocument,
    ParseOptions,
    Parser,
    RejectedInputError,
    TextBuilder,
    clean_line,
    clean_text,
)
from ingestion.parsers.documents.markup import drop_media, get_meta, is_html, iter_json_ld, parse_html
from ingestion.parsers.json_fields import get_str
from ingestion.parsers.profiles.careers import (
    CareerBuilder,
    CareerEntry,
    CareerPeriod,
    parse_range,
    parse_single_period,
)

_MAX_ELEMENTS = 30_000  # a long profile has about 10,000
_PROFILE = re.compile(rb"https?://(?:[a-z]{2,3}\.)?linkedin\.com/(?:mwlite/)?in/[^\s\"'<>/]", re.IGNORECASE)
_METADATA_TAG = re.compile(rb"<(?:link|meta)\b[^<>]{0,1000}>|<!-- saved from url=[^\n<>]{0,1000}-->", re.IGNORECASE)
_OWN_URL_MARKER = re.compile(rb"canonical|og:url|saved from url", re.IGNORECASE)

SECTIONS: dict[str, tuple[str, ...]] = {
    "about": ("about", "summary", "info", "zusammenfassung", "über mich"),
    "experience": ("experience", "experience-section", "work experience", "berufserfahrung", "erfahrung"),
    "education": ("education", "educationsdetails", "education-section", "ausbildung"),
    "skills": ("skills", "skills-section", "kenntnisse", "kenntnisse und fähigkeiten", "kenntnisse & fähigkeiten"),
    "languages": ("languages", "languages-section", "sprachen"),
}
"""The anchors and headings of each section, in English and German."""

_BLOCKS = frozenset(
    ["div", "p", "li", "ul", "ol", "section", "article", "main", "header", "br", "dt", "dd", "hr", "td", "tr"]
    + [f"h{level}" for level in range(1, 7)]
)
_IGNORED_TAGS = frozenset(["button", "script", "style", "code", "nav", "form", "img", "footer", "select", "noscript"])
_EXPAND_BUTTON = re.compile(
    r"…?\s*(?:see|show|read)? ?(?:more|less)|show all.*|\W*mehr(?: anzeigen)?|weniger anzeigen|alle .{0,40}anzeigen",
    re.IGNORECASE,
)
_ENDORSED = re.compile(r"\d+\+? (?:endorse|bestätig|experience)|endorsed|bestätigt|passed linkedin", re.IGNORECASE)
_NAME_BADGE = re.compile(
    r"\W*(?:(?:she|he|they|sie|er)(?:/\w{2,10}){1,2}\W*|(?:1st|2nd|3rd|\d\.)\W*(?:degree.*|\+?|grad.*|kontakt.*)|verified.*|"
    r"\d{1,3}|.{0,30}(?:followers?|connections?|kontakte|follower:innen))",
    re.IGNORECASE,
)
_TITLE = re.compile(r"^(?:\(\d+\+?\) )?(?P<name>[^|–-]{2,100}?)(?: [|–-] |$)")  # noqa: RUF001


class LinkedInPageParser(Parser):
    """Parser for profile pages, detected by a linkedin.com/in/ name or canonical URL."""

    @override
    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file is an HTML page whose own URL is under linkedin.com/in/."""
        if not is_html(name, data):
            return False
        url_tags = [tag[0] for tag in _METADATA_TAG.finditer(data[:2_000_000]) if _OWN_URL_MARKER.search(tag[0])]
        return any(_PROFILE.search(tag) for tag in [name.encode("utf-8", "replace"), *url_tags])

    @override
    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Parse the headline and summary as one item, and jobs, education, skills and languages as facts.

        Raises `RejectedInputError` if the page has too many elements or names nobody.
        """
        tree = drop_media(parse_html(name, data))
        if sum(1 for _ in tree.iter()) > _MAX_ELEMENTS:
            raise RejectedInputError(
                "too_large", f"{name!r} has more than {_MAX_ELEMENTS:,} elements.", "Export your data."
            )

        person = next((record for record in iter_json_ld(tree) if get_str(record, "@type") == "Person"), {})
        author = _find_name(tree, person)
        if not author:
            raise RejectedInputError(
                "malformed", f"{name!r} names nobody.", "Save the profile's page again, or export your data."
            )

        builder = TextBuilder(name, options)
        career = CareerBuilder(builder, author, own=None)
        sections = dict(_find_sections(tree))
        about = "\n".join(_iter_summary_lines(sections)) or _strip_tags(get_str(person, "description"))
        career.add_summary(_find_headline(tree, author), about)
        career.add_roles(_parse_roles(sections.get("experience")))
        career.add_education(_parse_education(sections.get("education")))
        career.add_skills(lines[0] for lines in _iter_entries(sections.get("skills")) if _is_skill_name(lines[0]))
        career.add_languages((lines[0], " ".join(lines[1:2])) for lines in _iter_entries(sections.get("languages")))

        return ParsedDocument(
            name=name,
            media_type="text/html",
            text=builder.text,
            text_is_upload=False,
            source="linkedin",
            items=tuple(career.items),
            stated=tuple(career.facts),
        )


def _find_name(tree: Any, person: dict[str, Any]) -> str:
    """Return the profile owner's name from the heading, the JSON-LD record `person` or the title, or else ""."""
    for heading in tree.iter("h1"):
        if name := clean_line(" ".join(_extract_lines(heading)), 120):
            return name
    if name := get_str(person, "name"):
        return clean_line(name, 120)

    title = get_meta(tree, "og:title") or next((element.text or "" for element in tree.iter("title")), "")
    match = _TITLE.match(clean_line(title))
    return match["name"].strip() if match else ""


def _find_headline(tree: Any, author: str) -> str:
    """Return the first line below the name that is not a pronoun, connection degree or count."""
    ancestor = next(tree.iter("h1"), None)
    for _ in range(6):
        ancestor = ancestor.getparent() if ancestor is not None else None
        if ancestor is None or ancestor.tag in ("body", "html"):
            return ""
        lines = [line for line in _extract_lines(ancestor) if not _NAME_BADGE.fullmatch(line)]
        below = lines[lines.index(author) + 1 :] if author in lines else []
        if below:
            return below[0] if below[0].lower() not in SECTIONS["about"] else ""
    return ""


def _find_sections(tree: Any) -> Iterator[tuple[str, Any]]:
    """Yield the name, such as "experience", and the element of each of `SECTIONS` that the page has.

    A section is known by its ID, its data attribute or its heading.
    """
    section_by_label = {word: section for section, words in SECTIONS.items() for word in words}
    seen: set[str] = set()
    for element in tree.iter("div", "section", "h2", "h3", "span", "a"):
        heading = " ".join(_extract_lines(element)) if element.tag in ("h2", "h3") else None
        labels = [label.lower() for label in (element.get("id"), element.get("data-section"), heading) if label]
        section = next((section_by_label[label] for label in labels if label in section_by_label), None)
        if section is None or section in seen:
            continue

        container = _find_container(element)
        if container is not None:
            seen.add(section)
            yield section, container


def _find_container(element: Any) -> Any:
    """Return the `section` around a heading, or else a near ancestor with more than one line of text, or None."""
    ancestors = [element, *element.iterancestors()]
    for ancestor in ancestors:
        if ancestor.tag == "section":
            return ancestor
    for ancestor in ancestors[:5]:
        if ancestor.tag not in ("body", "html") and len(_extract_lines(ancestor)) > 1:
            return ancestor
    return None


def _iter_summary_lines(sections: dict[str, Any]) -> Iterator[str]:
    """Yield the lines of the "About" section, without its heading, its buttons and the "Top skills" of newer pages."""
    if "about" not in sections:
        return
    for line in _extract_lines(sections["about"]):
        if line.lower() in ("top skills", "top-kenntnisse"):
            return
        if line.lower() not in SECTIONS["about"] and not _EXPAND_BUTTON.fullmatch(line):
            yield line


def _parse_roles(section: Any) -> Iterator[CareerEntry]:
    """Yield the jobs in the experience section.

    An entry has a title, a company and dates, or a company with several dated titles below it.
    """
    for entry in _find_outer_list_items(section):
        lines = _extract_entry_lines(entry)
        nested = [_extract_entry_lines(inner) for inner in entry.iter("li") if inner is not entry]
        roles = [role for role in nested if any(map(parse_range, role))]
        if roles and lines:
            for role in roles:
                period = next(filter(None, map(parse_range, role)))
                yield CareerEntry(role[0], _parse_company(lines[0]), period)
            continue

        dated = next((number for number, line in enumerate(lines) if parse_range(line)), None)
        above = lines[:dated]
        if dated != 0 and above:
            company = _parse_company(above[1]) if len(above) > 1 else ""
            yield CareerEntry(above[0], company, parse_range(lines[dated]) if dated is not None else None)

    if section is not None and next(section.iter("li"), None) is None:
        yield from _parse_unlisted_roles(_extract_lines(section))


def _parse_unlisted_roles(lines: list[str]) -> Iterator[CareerEntry]:
    """Yield a job for each date range, with the two lines above it as title and company. For pages without lists."""
    for number, line in enumerate(lines):
        period = parse_range(line)
        if period is not None and number >= 2 and not parse_range(lines[number - 1]):
            yield CareerEntry(lines[number - 2], _parse_company(lines[number - 1]), period)


def _parse_education(section: Any) -> Iterator[CareerEntry]:
    """Parse schools with optional degrees and dates."""
    for lines in _iter_entries(section):
        dates = [(parse_range(line) or parse_single_period(line)) for line in lines]
        degree = lines[1] if len(lines) > 1 and dates[1] is None else ""
        yield CareerEntry(degree, lines[0], next((period for period in dates if period is not None), CareerPeriod()))


def _iter_entries(section: Any) -> Iterator[list[str]]:
    """Yield the visible lines of each outermost list item in a section, skipping empty ones."""
    return (lines for entry in _find_outer_list_items(section) if (lines := _extract_entry_lines(entry)))


def _find_outer_list_items(section: Any) -> list[Any]:
    """Return a section's `li` elements, without those that are nested in another of them."""
    if section is None:
        return []
    depth = section.xpath("count(ancestor-or-self::li)")
    return section.xpath(".//li[count(ancestor::li) = $depth]", depth=depth)


def _extract_entry_lines(entry: Any) -> list[str]:
    """Return an entry's visible lines, without buttons such as "see more"."""
    return [line for line in _extract_lines(entry) if not _EXPAND_BUTTON.fullmatch(line)]


def _parse_company(line: str) -> str:
    """Extract "Acme" from "Acme · Full-time"."""
    return line.split(" · ")[0].strip()


def _is_skill_name(line: str) -> bool:
    """Return whether a line in the skills section is anything but a remark such as "12 endorsements"."""
    return _ENDORSED.match(line) is None


def _strip_tags(text: str) -> str:
    """Convert the tags in a JSON-LD description to line breaks."""
    return clean_text(re.sub(r"<[^<>]{0,100}>", "\n", text))


def _extract_lines(element: Any) -> list[str]:
    """Return the visible lines, without the duplicates meant for screen readers."""
    parts: list[list[str]] = [[]]
    _collect_lines(element, parts)
    lines: list[str] = []
    for line in (clean_line("".join(words), 4_000) for words in parts):
        if line and line not in lines[-1:]:
            lines.append(line)
    return lines


def _collect_lines(node: Any, parts: list[list[str]]) -> None:
    """Append the visible text below `node` to `parts`, which holds a list of fragments for each line."""
    is_block = node.tag in _BLOCKS or node.get("aria-hidden") == "true"
    if is_block:
        parts.append([])
    parts[-1].append(node.text or "")

    has_copy_next = False  # An aria-hidden span is followed by its copy for screen readers.
    for child in node:
        is_copy = has_copy_next and child.tag == "span"
        if isinstance(child.tag, str) and child.tag not in _IGNORED_TAGS and not is_copy:
            _collect_lines(child, parts)
        has_copy_next = child.tag == "span" and child.get("aria-hidden") == "true"
        parts[-1].append(child.tail or "")

    if is_block:
        parts.append([])
