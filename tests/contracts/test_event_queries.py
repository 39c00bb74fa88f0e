"""Statements that reach into the JSON of events, which no type checker follows."""

from datetime import UTC, datetime
from functools import partial

from memory.erasure.export import export_shared_events
from memory.journal.events import PostgresJournal
from memory.journal.feedback import FeedbackStore
from memory.postgres import Postgres
from parley.events.room import ResultReached, Submitted
from parley.events.twin import ChoiceMade
from parley.identity import parse_owner
from parley.options import Candidate
from parley.profile.answers import record_answer
from parley.rooms.outcomes import Question
from parley.rooms.submissions import Left
from tests.contracts.journal_events import event_of, new_stream
from tests.contracts.sample_events import list_room_events


async def test_an_export_has_own_room_events_but_no_questions_to_others(
    journal: PostgresJournal, postgres: Postgres
) -> None:
    questions = [Question(id=uid, person=uid, kind="opinion", text=f"Advice for {uid}") for uid in ("ana", "ben")]
    samples = await list_room_events()
    result = next(each.result for each in samples if isinstance(each, ResultReached))
    asking = ResultReached(result=result.replace(questions=questions))
    stream = new_stream("room")
    events = [*samples, asking, Submitted(submission=Left(person="ana"))]
    await journal.append([event_of(stream, str(n), each) for n, each in enumerate(events)], "t")

    exported = [x for uid in ("ana", "ben") for x in (await postgres.run(partial(export_shared_events, uid)))[0]]

    kinds = {each.event.kind for each in exported if each.stream == stream}
    assert kinds == {"days", "position", "ballot", "absence", "reply", "submission", "action"}


async def test_accuracy_rests_on_the_latest_choices(journal: PostgresJournal, postgres: Postgres) -> None:
    stream = new_stream()
    option = Candidate(id="up", label="Up")
    choice = ChoiceMade(decision=record_answer(option, ["limit"], datetime.now(UTC), possible=True))
    await journal.append([event_of(stream, str(n), choice) for n in range(205)], "t")

    feedback = await FeedbackStore(postgres).list_feedback(parse_owner(stream))

    assert [each.version for each in feedback] == list(range(6, 206))
