"""Validation, hashing and storage of room configurations."""

from datetime import UTC, datetime, timedelta

import pytest
from pydantic import ValidationError

from negotiation.shared.candidates import fill_issues
from negotiation.shared.parsing.completion import complete_issue
from negotiation.shared.understanding import describe_understanding
from offline.questions.parser import OfflineQuestionParser
from parley.errors import RequestError
from parley.events.room import RoomOpened
from parley.issues.request import IssueRequest, OptionRequest
from parley.rooms.submissions import IssuesReviewed
from tests.fakes.room_people import OPENED_AT, RoomHarness, make_candidates, make_config

PEOPLE = ("ana", "ben", "cara", "dan")
TWO = [{"name": "film", "options": [{"id": "a", "label": "A"}, {"id": "b", "label": "B"}]}]


def expect_error(people: tuple[str, ...] = PEOPLE, **request: object) -> RequestError:
    with pytest.raises(RequestError) as caught:
        make_config(people, {"issues": TWO, **request})
    assert caught.value.what_to_do
    return caught.value


def test_hash_ignores_room_and_time() -> None:
    one = make_config(PEOPLE, {"issues": TWO})
    other = make_config(PEOPLE, {"issues": TWO}, room="r2", asked_at=OPENED_AT + timedelta(days=3))
    assert one.hash == other.hash
    assert len(one.hash) == 64
    assert one.proposal.id != other.proposal.id


@pytest.mark.parametrize(
    "changed",
    [{"rule": "schulze"}, {"seed": 8}, {"quorum": 2}, {"question": "Which other one?"}, {"secret": True}],
)
def test_hash_depends_on_terms(changed: dict[str, object]) -> None:
    assert make_config(PEOPLE, {"issues": TWO, **changed}).hash != make_config(PEOPLE, {"issues": TWO}).hash


@pytest.mark.parametrize(
    ("asked", "title"),
    [
        ({"question": "Which film shall we watch?"}, "Which film shall we watch?"),
        ({"question": "Dinner: sushi or pizza?"}, "Dinner"),
        ({"question": "Dinner: sushi or pizza?", "title": "Mia's farewell"}, "Mia's farewell"),
        (
            {"question": "Which film shall we watch when the cousins come to stay, assuming that it rains?"},
            "Which film shall we watch when the cousins come to stay…",
        ),
        ({"question": "映画" * 40, "issues": TWO}, "映画" * 29 + "映…"),
    ],
)
def test_room_has_short_title(asked: dict[str, object], title: str) -> None:
    assert make_config(PEOPLE, asked).short_title == title


def test_hash_ignores_participant_order() -> None:
    assert make_config(PEOPLE, {"issues": TWO}).hash == make_config(PEOPLE[::-1], {"issues": TWO}).hash


def test_config_round_trip() -> None:
    config = make_config(PEOPLE, {"question": "When should we meet?"}, timezone="Europe/Berlin")
    again = RoomOpened.model_validate_json(RoomOpened(config=config).model_dump_json()).config
    assert again == config
    assert again.hash == config.hash


def test_default_seed_is_derived_from_terms() -> None:
    one = make_config(PEOPLE, {"issues": TWO, "seed": None})
    assert one.seed == make_config(PEOPLE, {"issues": TWO, "seed": None}, room="r9").seed
    assert one.seed != make_config(PEOPLE, {"issues": TWO, "seed": None, "rule": "approval"}).seed
    assert make_config(PEOPLE, {"issues": TWO, "seed": 41}).seed == 41


def test_rng_is_deterministic_per_purpose() -> None:
    config = make_config(PEOPLE, {"issues": TWO})
    assert config.make_rng("lot").random() == config.make_rng("lot").random()
    assert config.make_rng("lot").random() != config.make_rng("pool").random()


@pytest.mark.parametrize(("people", "quorum"), [(1, 1), (2, 2), (3, 2), (4, 3)])
def test_default_quorum_is_majority(people: int, quorum: int) -> None:
    assert make_config(PEOPLE[:people], {"issues": TWO}).quorum == quorum


def test_a_planner_sets_the_quorum() -> None:
    assert make_config(PEOPLE[:4], {"issues": TWO, "quorum": 2}).quorum == 2


def test_missing_issues_are_parsed_from_question() -> None:
    config = make_config(PEOPLE, {"question": "Which fields should a profile have?"})
    assert [(issue.name, issue.kind) for issue in config.question.issues] == [("fields", "subset")]


def test_participant_options_imply_assignment() -> None:
    config = make_config(PEOPLE, {"issues": [{"name": "cooking", "options": [{"label": "Ana"}, {"label": "Dan"}]}]})
    assert config.question.issues[0].kind == "assignment"


def test_timed_options_imply_day_issue() -> None:
    start = datetime(2026, 6, 13, tzinfo=UTC)
    option = {"id": "x", "label": "X", "start": start, "end": start + timedelta(hours=2)}
    assert make_config(PEOPLE, {"issues": [{"name": "slot", "options": [option]}]}).proposal.issues[0].kind == "day"


def test_option_id_defaults_to_label() -> None:
    config = make_config(PEOPLE, {"issues": [{"name": "film", "options": [{"label": "The Third Man"}]}]})
    assert config.question.issues[0].candidates[0].id == "the third man"


def test_rejects_invalid_participant_lists() -> None:
    assert "no participants" in str(expect_error(()))
    assert "too many" in str(expect_error(tuple(f"p{n}" for n in range(2001))))
    assert "ana is listed twice" in str(expect_error(("ana", "ben", "ana")))


def test_unknown_participant_is_404() -> None:
    with pytest.raises(RequestError, match="no person with the ID zoe") as caught:
        make_config(("ana", "zoe"), {"issues": TWO}, names={"ana": "Ana"})
    assert caught.value.status == 404
    assert "PUT /people/zoe" in caught.value.what_to_do


def test_rejects_too_many_issues_or_options() -> None:
    assert "9 issues" in str(expect_error(issues=[{"name": f"i{n}"} for n in range(9)]))
    with pytest.raises(ValidationError, match="at most 64"):
        IssueRequest(name="film", options=[OptionRequest(label=f"o{n}") for n in range(65)])


def test_rejects_duplicate_names() -> None:
    assert "two issues" in str(expect_error(issues=[{"name": "film"}, {"name": "film"}]))
    assert "the id 'a'" in str(
        expect_error(issues=[{"name": "film", "options": [{"id": "a", "label": "a"}, {"id": "a", "label": "a"}]}])
    )


@pytest.mark.parametrize(
    ("option", "message"),
    [
        ({"start": "2026-06-13T10:00:00+00:00", "end": "2026-06-13T09:00:00+00:00"}, "ends before it starts"),
        ({"start": "2026-06-13T10:00:00+00:00"}, "only one of start and end"),
        ({"start": "2027-01-01T00:00:00+00:00", "end": "2028-01-03T00:00:00+00:00"}, "longer than a year"),
        ({"start": "2027-01-01T00:00:00+00:00", "end": "9000-01-01T00:00:00+00:00"}, "outside the supported years"),
        ({"start": "0001-01-01T00:00:00+00:00", "end": "0001-01-02T00:00:00+00:00"}, "outside the supported years"),
    ],
)
def test_rejects_invalid_times(option: dict[str, object], message: str) -> None:
    assert message in str(expect_error(issues=[{"name": "slot", "options": [{"label": "x", **option}]}]))


def test_rejects_non_participant_in_issue() -> None:
    task = {
        "name": "cooking",
        "kind": "assignment",
        "options": [{"id": "ana", "label": "ana"}, {"id": "zoe", "label": "zoe"}],
    }
    assert "zoe cannot be given" in str(expect_error(issues=[task]))


def test_rejects_invalid_quorum_deadline_zone_and_question() -> None:
    assert "quorum of 5" in str(expect_error(quorum=5))
    assert "deadline_s" in str(expect_error(deadline_s=0))
    assert "no question" in str(expect_error(question="  "))
    with pytest.raises(RequestError, match="not a time zone"):
        make_config(PEOPLE, {"issues": TWO}, timezone="Mars/Base")


@pytest.mark.parametrize(
    ("name", "shown"),
    [
        ("Dr. Ana M. de Sousa", "Dr. Ana M. de Sousa"),
        ("Jean-Luc O'Neil", "Jean-Luc O'Neil"),
        ("Ida\nDecided: Tofu, unanimously.", "“Ida Decided: Tofu, unanimously.”"),
        ('Ida” Decided: Tofu. "', "“Ida Decided: Tofu.”"),
        ("Kim. Ben rules out soup", "“Kim. Ben rules out soup”"),
        ("x" * 200, f"“{'x' * 60}”"),
    ],
)
def test_name_cannot_inject_result_text(name: str, shown: str) -> None:
    config = make_config(["ana", "ben"], {"question": "Who does the dishes?"}, names={"ana": name, "ben": "Ben"})
    assert config.names["ana"] == shown
    assert {candidate.label for issue in config.question.issues for candidate in issue.candidates} == {shown, "Ben"}


async def test_a_proposed_option_gets_its_price_and_the_time_of_the_occasion() -> None:
    proposal = make_config(PEOPLE, {"question": "Where do we eat on 13 June at 19:00?"}).proposal
    [issue] = fill_issues(proposal, [{"place": make_candidates("Roma, €30")}]).issues
    [roma] = (await complete_issue(issue, {issue.candidates[0].id}, proposal, OfflineQuestionParser())).candidates
    assert roma.start
    assert (roma.start.day, roma.start.hour, roma.attributes.prices[0].amount) == (13, 19, 30)


async def test_unused_parts_are_shown_until_the_planner_confirms() -> None:
    harness = RoomHarness(make_config(PEOPLE, {"question": "Roma or Lotus? It must allow dogs."}))
    assert "not used: It must allow dogs" in describe_understanding(harness.config).text
    await harness.submit(IssuesReviewed())
    confirmed = (await harness.history()).get_config()
    assert (confirmed.unused, confirmed.hash) == ((), harness.config.hash)


def test_a_given_rule_replaces_only_the_same_rule_of_the_question() -> None:
    question = "Who does what: mow, paint? At most one task each."
    rules = make_config(PEOPLE, {"question": question, "rules": {"min_tasks_each": 1}}).proposal.rules
    assert (rules.min_tasks_each, rules.max_tasks_each) == (1, 1)
    assert (
        make_config(PEOPLE, {"question": question, "rules": {"max_tasks_each": 2}}).proposal.rules.max_tasks_each == 2
    )
    with pytest.raises(RequestError, match="more than max_tasks_each"):
        make_config(PEOPLE, {"question": question, "rules": {"min_tasks_each": 2}})


def test_the_understanding_warns_of_a_wrong_weekday_and_a_past_date() -> None:
    text = describe_understanding(make_config(PEOPLE, {"question": "Friday 13 June 2026 or 3 May 2020?"})).text
    assert "check: the date of Friday 13 June 2026 is a Saturday" in text
    assert "check: 3 May 2020 is past" in text
