"""Statements that reach into the JSON of events, which no type checker follows."""

from copy import replace
from datetime import UTC, datetime
from functools import partial

from actors.representing.judging.answers import record_answer
from memory.erasure.export import export_shared_events
from memory.journal.events import PostgresJournal
from memory.journal.feedback import FeedbackStore
from memory.postgres import Postgres
from parley.events.room import ResultReached, Submitted
from parley.events.twin import ChoiceMade
from parley.identity import parse_owner
from parley.options import make_option
from parley.rooms.outcomes import Question
from parley.rooms.submissions import Left
from tests.contracts.journal_events import event_of, new_stream
from tests.contracts.sample_events import list_room_events


async def test_an_export_has_own_room_events_but_no_questions_to_others(
    journal: PostgresJournal, postgres: Postgres
) -> None:
    questions = [Question(id=uid, person=uid, kind="private", text=f"Advice for {uid}") for uid in ("ana", "ben")]
    samples = await list_room_events()
    result = next(sample.result for sample in samples if isinstance(sample, ResultReached))
    asking = ResultReached(result=replace(result, questions=questions))
    stream = new_stream("room")
    events = [*samples, asking, Submitted(submission=Left(person="ana"))]
    await journal.append([event_of(stream, str(n), event) for n, event in enumerate(events)], "t")

    exported = [x for uid in ("ana", "ben") for x in (await postgres.run(partial(export_shared_events, uid)))[0]]

    kinds = {stored.event.kind for stored in exported if stored.stream == stream}
    assert kinds == {"position", "reply", "submission", "action", "note_extended", "verdicts", "person_asked"}


async def test_accuracy_rests_on_the_latest_choices(journal: PostgresJournal, postgres: Postgres) -> None:
    stream = new_stream()
    option = make_option("Up")
    choice = ChoiceMade(decision=record_answer(option, ["limit"], datetime.now(UTC), possible=True))
    await journal.append([event_of(stream, str(n), choice) for n in range(205)], "t")

    feedback = await FeedbackStore(postgres).list_feedback(parse_owner(stream))

    assert [stored.version for stored in feedback] == list(range(6, 206))
