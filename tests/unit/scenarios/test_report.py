"""The demo report: its content, escaping and accessibility."""

import re
from html.parser import HTMLParser
from typing import override

import pytest

from parley.errors import ErrorCode
from parley.public.ballots import PublicAbsence
from scenarios.demo.report import build_option_rows, group_vetoes, list_vote_histories, render_report
from scenarios.demo.run_record import DemoCheck, RunRecord
from tests.unit.scenarios.story_sample import CORN, FISH, SATAY, make_run

pytestmark = pytest.mark.slow


class Page(HTMLParser):
    """The elements of a page, its text, and whether it is well nested."""

    VOID = frozenset(["meta", "br", "img", "input", "link", "hr"])

    def __init__(self, html: str) -> None:
        super().__init__()
        self.elements: list[tuple[str, dict[str, str | None]]] = []
        self.text = ""
        self.open: list[str] = []
        self.feed(html)
        self.close()
        assert self.open == []

    @override
    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.elements.append((tag, dict(attrs)))
        if tag not in self.VOID:
            self.open.append(tag)

    @override
    def handle_endtag(self, tag: str) -> None:
        assert self.open.pop() == tag

    @override
    def handle_data(self, data: str) -> None:
        if self.open and self.open[-1] != "style":
            self.text += data + " "

    @property
    def words(self) -> str:
        return " ".join(self.text.split())


def parse_report(record: RunRecord) -> Page:
    return Page(render_report(record))


def test_question_and_decision_come_first() -> None:
    words = parse_report(make_run()).words
    at = [words.index(text) for text in ("What day should we", "grilled corn", "It won the vote", "Scores by option")]
    assert at == sorted(at)


def test_winner_is_first_and_vetoed_options_last() -> None:
    table = build_option_rows(make_run())
    assert [row.option.id for row in table] == [CORN.id, FISH.id, SATAY.id]
    assert [row.total for row in table] == [12.0, 8.5, 7.0]
    assert [row.vetoed for row in table] == [False, False, True]


def test_both_rounds_of_a_changed_score_are_shown() -> None:
    cell = build_option_rows(make_run())[0].cells[0]
    assert (cell.sealed, cell.final, cell.changed) == (3.0, 4.0, 1.0)
    assert "▲ was 3" in parse_report(make_run()).words


def test_the_record_cites_the_conversation_by_number() -> None:
    words = parse_report(make_run()).words
    assert "Bo Only vote." in words
    assert "A twin [2] The corn is fresh." in words and "Bo [3] in reply to [2] Then corn." in words
    assert "Reasons grilled corn: It is in season. [2]" in words


def test_a_veto_is_shown_with_its_reason() -> None:
    words = parse_report(make_run()).words
    assert "rules it out: Cy must not have peanuts" in words


def test_vetoes_are_grouped_by_person_and_reason() -> None:
    run = make_run()
    assert run.room.verdict is not None
    (veto,) = run.room.verdict.certificate.vetoes
    both = run.room.verdict.certificate.model_copy(
        update={"vetoes": (veto, veto.model_copy(update={"label": "another satay"}))}
    )
    verdict = run.room.verdict.model_copy(update={"certificate": both})
    (group,) = group_vetoes(run.model_copy(update={"room": run.room.model_copy(update={"verdict": verdict})}))
    assert (group.name, group.options) == ("Cy", (SATAY.label, "another satay"))
    assert group.evidence == ("dealbreaker e-allergy",)


def test_vote_history_is_chronological() -> None:
    history = list_vote_histories(make_run())[2]
    assert history.votes == (make_run().sealed.votes[2], make_run().now.votes[2])
    assert "from 09:00:00.002 until 09:00:00.042" in parse_report(make_run()).words  # in the story's time zone


def test_answers_show_their_evidence() -> None:
    assert (
        "I am allergic to peanuts. I am allergic to peanuts. notes.md · 1 June 2026" in parse_report(make_run()).words
    )


def test_failed_check_is_shown_at_the_top() -> None:
    broken = make_run().model_copy(update={"checks": (DemoCheck(promise="all is well", kept=False, seen="it is not"),)})
    words = parse_report(broken).words
    assert words.index("all is well: it is not") < words.index("Scores by option")
    assert "Some checks failed" not in parse_report(make_run()).words


HOSTILE = '"><script>alert(1)</script><img src=x onerror=alert(1)>{{ 7 * 7 }}</style>'


def make_hostile_run() -> RunRecord:
    """Return the sample run with HTML and template injection in its user content."""
    text = make_run().model_dump_json()
    for phrase in ("The bones scare me.", "grilled corn", "likes corn", "notes.md", "I love grilled sardines.", "Bo"):
        text = text.replace(f'"{phrase}"', f'"{phrase}' + HOSTILE.replace('"', '\\"') + '"')
    return RunRecord.model_validate_json(text)


def test_user_content_is_escaped() -> None:
    harmless, attacked = parse_report(make_run()), parse_report(make_hostile_run())
    assert [tag for tag, _ in attacked.elements] == [tag for tag, _ in harmless.elements]
    assert "<script>alert(1)</script>" in attacked.text
    assert "{{ 7 * 7 }}" in attacked.text


@pytest.mark.parametrize("record", [make_run(), make_hostile_run()], ids=["sample", "hostile"])
def test_page_has_no_scripts_or_external_resources(record: RunRecord) -> None:
    html = render_report(record)
    built = Page(html)
    assert {tag for tag, _ in built.elements} & {"script", "img", "link", "iframe", "object", "form"} == set()
    named = [name for _, attributes in built.elements for name in attributes]
    assert [name for name in named if name.startswith("on") or name in ("src", "href", "srcset")] == []
    style = html[html.index("<style>") : html.index("</style>")]
    assert re.search(r"url\(|@import", style) is None
    policy = next(
        each["content"] for tag, each in built.elements if each.get("http-equiv") == "Content-Security-Policy"
    )
    assert policy == "default-src 'none'; style-src 'unsafe-inline'"


def test_page_supports_phones_and_dark_mode() -> None:
    html = render_report(make_run())
    assert '<meta name="viewport" content="width=device-width, initial-scale=1">' in html
    assert "@media (prefers-color-scheme: dark)" in html
    assert "@media (max-width: 46rem)" in html


def compute_luminance(colour: str) -> float:
    parts = [int(colour[place : place + 2], 16) / 255 for place in (1, 3, 5)]
    linear = [part / 12.92 if part <= 0.04045 else ((part + 0.055) / 1.055) ** 2.4 for part in parts]
    return 0.2126 * linear[0] + 0.7152 * linear[1] + 0.0722 * linear[2]


def compute_contrast(one: str, other: str) -> float:
    dark, light = sorted((compute_luminance(one), compute_luminance(other)))
    return (light + 0.05) / (dark + 0.05)


@pytest.mark.parametrize("theme", [0, 1], ids=["light", "dark"])
@pytest.mark.parametrize("ink", ["ink", "soft", "accent", "good", "fair", "bad"])
@pytest.mark.parametrize("ground", ["paper", "card"])
def test_text_colours_have_enough_contrast(theme: int, ink: str, ground: str) -> None:
    html = render_report(make_run())
    colours = [dict(re.findall(r"--([a-z-]+): (#[0-9a-f]{6})", block)) for block in re.findall(r":root {[^}]+}", html)]
    assert compute_contrast(colours[theme][ink], colours[theme][ground]) >= 4.5


def test_a_room_without_a_winner_is_explained() -> None:
    run = make_run()
    assert run.room.verdict is not None
    absent = PublicAbsence(person="bo", phase="ballots", code=ErrorCode.VOTE_ERROR, reason="no answer in 30 s")
    certificate = run.room.verdict.certificate.model_copy(
        update={"present": 1, "absences": (absent,), "regrets": (), "pareto": None}
    )
    verdict = run.room.verdict.model_copy(
        update={"outcome": "no_quorum", "winner": None, "explanation": "Too few voted.", "certificate": certificate}
    )
    words = parse_report(run.model_copy(update={"room": run.room.model_copy(update={"verdict": verdict})})).words
    assert "Too few voted." in words
    assert "Bo in ballots: no answer in 30 s VOTE_ERROR" in words


def test_empty_room_renders() -> None:
    run = make_run()
    room = run.room.model_copy(update={"options": (), "ballots": (), "conversation": (), "verdict": None})
    empty = run.sealed.model_copy(update={"at": None, "votes": ()})
    words = parse_report(run.model_copy(update={"room": room, "sealed": empty, "now": empty, "interviews": ()})).words
    for phrase in ("No verdict", "There was no option to vote on.", "Nobody had anything to say.", "holds no votes"):
        assert phrase in words
