"""Redaction of room events, sentences and logs."""

from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from parley.journal import Episode
from serving.erasure.logs import erase_from_logs
from serving.erasure.redaction import RoomRedaction
from serving.erasure.sentences import SentenceRedactor

NOW = datetime(2026, 6, 1, tzinfo=UTC)


def make_event(kind: Any, **payload: Any) -> Episode:
    times = {"occurred_at": NOW, "recorded_at": NOW}
    return Episode(stream="room/r", kind=kind, key=kind, payload=payload, version=1, transaction_id="t", **times)


def test_redaction_spares_codes_dates_and_namesakes() -> None:
    day = {"id": "2026-06-13", "label": "13 June", "start": "2026-06-13T00:00:00Z"}
    proposal = {"participants": ["star", "lima"], "issues": [{"name": "day", "candidates": [day]}]}
    room = [
        make_event("charter", rule="star", proposal=proposal, names={"star": "June Star", "lima": "June Lima"}),
        *(
            make_event("ballot", person=uid, stances=[{"score": 5, "reasons": ["likes Saturdays"]}])
            for uid in ("star", "lima")
        ),
        make_event("verdict", explanation="Decided: 13 June. June Star likes Saturdays; June Lima likes Saturdays."),
    ]
    config, hers, others, verdict = map(RoomRedaction(room, "star", lambda _: False, "former").redact_payload, room)
    assert (config["rule"], config["names"]) == ("star", {"former": "A former member", "lima": "June Lima"})
    assert (hers, others) == (
        {"person": "former", "stances": [{"score": 5, "reasons": []}], "secret": True},
        room[2].payload,
    )
    assert verdict["explanation"] == "Decided: 13 June. A former member (erased); June Lima likes Saturdays."


def test_timed_option_is_redacted_or_withdrawn() -> None:
    timed = {"start": "2026-06-13T19:00:00Z"}
    listed, proposed = {"id": "a", "label": "At Ana's place", **timed}, {"id": "b", "label": "Karaoke", **timed}
    proposal = {"participants": ["ana"], "issues": [{"name": "place", "candidates": [listed]}]}
    room = [
        make_event("charter", proposal=proposal, names={"ana": "Ana"}),
        make_event("position", person="ana", candidates={"place": [proposed]}),
    ]
    config, position = map(RoomRedaction(room, "ana", lambda _: False, "former").redact_payload, room)
    assert config["proposal"]["issues"][0]["candidates"][0]["label"] == "At A former member's place"
    assert position["candidates"]["place"][0]["label"] == "Withdrawn option 1"


def test_sentence_is_blanked_bytewise_and_only_when_complete() -> None:
    sentences, text = SentenceRedactor(["I like thé"]), "Ça va. I like\nthé, a lot. I like thé cakes."
    assert sentences.redact({"text": text}, near=False) == {"text": f"Ça va. {' ' * 11}, a lot. I like thé cakes."}
    assert sentences.find_spans(text.encode(), near=False) == [(8, 19)]


def test_only_the_exact_uid_is_erased_from_logs(tmp_path: Path) -> None:
    (log := tmp_path / "parley.log").write_text('{"twin": "ana"} {"twin": "ana-b"} twin/ana banana\'s twin')
    assert erase_from_logs(tmp_path, "ana") == 2
    assert log.read_text() == '{"twin": "***"} {"twin": "ana-b"} twin/*** banana\'s twin'


def test_nested_and_rotated_logs_are_erased(tmp_path: Path) -> None:
    logs = [tmp_path / name for name in ("graph/falkordb.log", "store.logs/old/server.log.1")]
    for log in logs:
        log.parent.mkdir(parents=True)
        log.write_text("Created 0 virtual keys for graph person-ana\n")
    (tmp_path / "empty.log").touch()
    assert erase_from_logs(tmp_path, "ana") == 2
    assert {log.read_text() for log in logs} == {"Created 0 virtual keys for graph person-***\n"}
