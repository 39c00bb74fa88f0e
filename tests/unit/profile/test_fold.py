"""The fold: retractions, expiry, writing style, confidentiality and snapshots."""

from datetime import UTC, datetime, timedelta
from random import Random
from typing import Any
from uuid import uuid4

import pytest

from actors.profile.disclosure import DisclosurePolicy
from actors.profile.fold import FoldState, ProfileFold
from parley.events.twin import PreferenceStated, Retracted, TwinEvent, ValuesWritten, VerdictRemembered
from parley.journal import Episode
from tests.fakes.events import make_chat_turn, make_imported_item

AT = datetime(2026, 5, 3, 12, tzinfo=UTC)


def make_event(number: int, event: TwinEvent) -> Episode:
    return Episode(
        stream="twin/ana",
        key=f"{event.kind}:{number}",
        occurred_at=AT,
        event=event,
        version=number,
        recorded_at=AT + timedelta(hours=number),
        transaction_id="t",
    )


def make_preference(number: int, about: str, project: str | None = None, **changes: Any) -> Episode:
    stated = {
        "value": {"type": "preference", "subject": about, "score": 0.7},
        "origin": "offline",
        "audience": "group",
        "stated_at": changes.get("valid_from", AT.isoformat()),
        "quote": f"I like {about}.",
        "valid_from": AT.isoformat(),
        "dated_by": "message",
    }
    return make_event(number, PreferenceStated(statement=stated | changes, project=project))


def fold(*episodes: Episode) -> ProfileFold:
    folded = ProfileFold("ana", "Ana", "UTC")
    folded.read(episodes)
    return folded


def list_current(folded: ProfileFold) -> list[str]:
    return [each.value.to_edge().object for each in folded.profile.current]


def test_retraction_applies_to_profile_and_snapshot() -> None:
    sushi, tea = make_preference(1, "sushi"), make_preference(2, "tea")
    folded = fold(sushi, tea, make_event(3, Retracted(ids=[str(sushi.id), str(uuid4())])))
    assert list_current(folded) == ["tea"]
    again = ProfileFold("ana", "Ana", "UTC")
    again.restore(FoldState.model_validate_json(folded.state.model_dump_json()))
    assert list_current(again) == ["tea"]


def test_retraction_restores_superseded_statement() -> None:
    early = make_preference(1, "sushi", valid_from=(AT - timedelta(days=9)).isoformat())
    late = make_preference(2, "sushi", value={"type": "preference", "subject": "sushi", "score": -1})
    assert [each.value.to_edge().kind for each in fold(early, late).profile.current] == ["dislike"]
    retraction = make_event(3, Retracted(ids=[str(late.id)]))
    assert [each.value.to_edge().kind for each in fold(early, late, retraction).profile.current] == ["like"]


def test_expired_entries_are_not_current() -> None:
    over = make_preference(1, "baking", valid_until=AT.isoformat())
    still = make_preference(2, "teaching", valid_until=(AT + timedelta(days=400)).isoformat())
    folded = fold(over, still)
    assert list_current(folded) == ["teaching"]
    (ended,) = [each for each in folded.profile.entries if each.value.to_edge().object == "baking"]
    assert ended.superseded_at == AT


def test_style_counts_each_own_sentence_once() -> None:
    span = {"document": "ab", "start": 0, "end": 9, "page": None}
    folded = fold(
        make_event(1, make_chat_turn("Hello there, twin.", "person")),
        make_event(2, make_chat_turn("Not mine. Not mine either.", "twin")),
        make_event(3, make_imported_item("I walk a lot.", own=True)),
        make_event(4, make_imported_item("I walk a lot.", own=False)),
        make_event(5, make_imported_item("I walk a lot.", own=True, item_kind="repost")),
        make_preference(6, "sushi", span=span, quote="I like sushi and tea."),
        make_preference(7, "tea", span=span, quote="I like sushi and tea."),
    )
    assert folded.state.style.sentences == 3
    again = ProfileFold("ana", "Ana", "UTC")
    again.restore(FoldState.model_validate_json(folded.state.model_dump_json()))
    again.read([make_preference(8, "more", span=span, quote="I like sushi and tea.")])
    assert again.state.style.sentences == 3


def make_message(number: int, session: str = "s", **fields: Any) -> Episode:
    event = make_event(number, make_chat_turn("...", session_id=session, **fields))
    return event.model_copy(update={"transaction_id": f"t{number}"})


def make_extracted(number: int, about: str) -> Episode:
    """Build a preference in the transaction of the preceding message."""
    return make_preference(number, about).model_copy(update={"transaction_id": f"t{number - 1}"})


def list_said_in_rooms(*episodes: Episode) -> list[str]:
    return [each.value.to_edge().object for each in DisclosurePolicy(fold(*episodes), "p").list_entries("group")]


def test_secrecy_request_covers_only_previous_message_of_session() -> None:
    events = [make_message(1), make_extracted(2, "fado"), make_message(3), make_extracted(4, "karaoke")]
    assert list_said_in_rooms(
        *events, make_message(5, requests_secrecy=True), make_message(6), make_extracted(7, "tea")
    ) == [
        "fado",
        "tea",
    ]
    assert list_said_in_rooms(*events, make_message(5, "another", requests_secrecy=True)) == ["fado", "karaoke"]


def test_opening_secrecy_request_covers_next_message() -> None:
    assert list_said_in_rooms(
        make_message(1, requests_secrecy=True),
        make_message(2),
        make_extracted(3, "karaoke"),
        make_message(4),
        make_extracted(5, "tea"),
    ) == ["tea"]


def test_secrecy_request_works_across_snapshot() -> None:
    early = fold(make_message(1), make_extracted(2, "karaoke"))
    late = ProfileFold("ana", "Ana", "UTC")
    late.restore(FoldState.model_validate_json(early.state.model_dump_json()))
    late.read([make_message(3, requests_secrecy=True)])
    assert (DisclosurePolicy(late, "p").list_entries("group"), list_current(late)) == ([], ["karaoke"])


def test_secrecy_request_covers_late_extraction() -> None:
    late = make_preference(3, "karaoke").model_copy(update={"transaction_id": "t1"})
    assert list_said_in_rooms(make_message(1), make_message(2), late) == ["karaoke"]
    assert list_said_in_rooms(make_message(1), make_message(2, requests_secrecy=True), late) == []


def test_ballots_use_all_private_entries() -> None:
    absence = {"type": "availability", "recurrences": [{"rrule": "FREQ=WEEKLY;BYDAY=MO"}]}
    events = [
        make_preference(1, "therapy", private=True),
        make_preference(2, "", value={"type": "allergy", "allergen": "egg"}, private=True),
        make_preference(3, "", value={"type": "allergy", "allergen": "mussel"}, private=True, confidential=True),
        make_preference(4, "", value=absence, private=True, confidential=True),
    ]
    assert {each.id for each in DisclosurePolicy(fold(*events), "p").profile.current} == {str(x.id) for x in events}


def test_a_request_for_secrecy_takes_back_the_values_that_an_llm_wrote() -> None:
    value = {"id": "v:0", "text": "I want to leave my job.", "origin": "llm"}
    folded = fold(make_message(1), make_event(2, ValuesWritten(statements=[value], seen=(), epoch=0, evidence_count=0)))
    assert folded.profile.account
    folded.read([make_message(3, requests_secrecy=True)])
    assert not folded.profile.account


def test_guests_see_only_what_was_shared_and_is_not_private() -> None:
    shared = make_preference(1, "tea", project="trip"), make_preference(2, "therapy", project="trip", private=True)
    profile = fold(*shared, make_preference(3, "jazz")).build_shared_profile(frozenset({"trip"}))
    assert [entry.quote for entry in profile.entries] == ["I like tea."]


def test_rooms_leave_the_state_and_the_profile_as_they_are_until_an_entry_expires() -> None:
    result = VerdictRemembered(project="p", room="r", text="Tea won.")
    folded = fold(make_preference(1, "tea", "p", valid_until=(AT + timedelta(hours=9)).isoformat()))
    profile, size = folded.profile, len(folded.state.model_dump_json())
    folded.read(make_event(hour, result) for hour in range(2, 9))
    assert folded.profile is profile and len(folded.state.model_dump_json()) == size
    folded.read([make_event(9, result)])
    assert list_current(folded) == []


@pytest.mark.parametrize("seed", range(20))
def test_a_profile_that_follows_each_event_equals_one_built_at_once(seed: int) -> None:
    random, events, following = Random(seed), list[Episode](), fold()
    for number in range(1, 25):
        said = AT + timedelta(hours=random.randrange(20))
        event = make_preference(
            number,
            random.choice("abcdef"),
            random.choice(["p", None]),
            stated_at=said,
            valid_from=said + timedelta(hours=random.choice([0, 0, 5])),
            valid_until=random.choice([None, None, said + timedelta(hours=8)]),
            supersedes=[f"preference:{random.choice('abcdef')}"] * (random.random() < 0.2),
            status=random.choice(["suggested", "confirmed"]),
            dated_by=random.choice(["message", "upload"]),
        )
        events.append(event if number % 4 else make_event(number, Retracted(ids=[str(random.choice(events).id)])))
        following.read(events)
        assert following.profile == fold(*events).profile
        if number % 5 == 0:
            assert following.build_shared_profile(frozenset("p")) == fold(*events).build_shared_profile(frozenset("p"))
