"""Each audience has its own types, so a new field is private until somebody publishes it."""

from collections.abc import Iterator
from functools import cache
from inspect import get_annotations
from pathlib import Path
from typing import Any, TypeAliasType, get_args

import pytest
from pydantic import BaseModel, create_model

from actors.rating.ballot import _seal_rating
from negotiation.view import RoomState
from parley.rooms.ballots import CountedBallot, PrivateRating, Veto
from parley.rooms.debate import Source
from parley.rooms.outcomes import Question, QuestionPart, Turnout
from parley.rooms.public import Public
from serving.api.proposals import ProposalStatus, VoteOut
from serving.http.adapters import RoomStreamEvent, SentEvent
from serving.http.routes import list_routes
from tests.fakes.room_people import view_openly
from tests.unit.negotiation.outing import Outing

ROOM_VIEWS = (RoomState, RoomStreamEvent, ProposalStatus)
PUBLISHED_FIELDS = Path(__file__).with_name("published_fields.txt")
MARKER = "not for readers"
SEALED_MODULES = ("parley.rooms", "parley.events")
TWIN_MODULES = ("parley.profile", "actors")
RATING = PrivateRating(
    option="satay",
    score=0,
    confidence=1,
    reasons=("avoids peanuts",),
    veto=Veto(kind="dealbreaker", evidence_id="e1"),
)


def is_sealed(model: type) -> bool:
    """Return whether a model is a sealed or twin record. A question is not: its person gets all of it."""
    is_shared = model.__module__ in (Public.__module__, "parley.rooms.public_debate", "parley.rooms.facts")
    is_shared = is_shared or model in (Turnout, Question, QuestionPart, Source)
    return model.__module__.startswith(SEALED_MODULES) and not is_shared


def is_private(model: type) -> bool:
    return is_sealed(model) or model.__module__.startswith(TWIN_MODULES)


def find_models(annotation: Any) -> Iterator[type]:
    """Yield every model that a value of this type can contain, and the models from which they inherit fields."""
    if isinstance(annotation, TypeAliasType):
        yield from find_models(annotation.__value__)
    elif isinstance(annotation, type) and issubclass(annotation, BaseModel):
        yield from annotation.__mro__
        for field in annotation.model_fields.values():
            if annotation not in get_args(field.annotation):  # a model may contain itself
                yield from find_models(field.annotation)
    elif isinstance(annotation, type) and get_annotations(annotation):  # such as a dataclass
        yield annotation
    for argument in get_args(annotation):
        yield from find_models(argument)


@cache
def extend(model: type[BaseModel]) -> type[BaseModel]:
    return create_model(model.__name__, __base__=model, new_field=(str, ""))


def add_field(value: Any) -> Any:
    """Return a copy in which every sealed or twin record, at any depth, has a new field that holds `MARKER`."""
    if isinstance(value, tuple | list):
        return type(value)(map(add_field, value))
    if not isinstance(value, BaseModel):
        return value
    fields = {name: add_field(field) for name, field in value}
    if is_private(type(value)):
        return extend(type(value)).model_construct(**fields, new_field=MARKER)
    return value.model_construct(**fields)


def has_marker(*values: object) -> bool:
    return MARKER in repr(values)


@pytest.mark.parametrize("response", ROOM_VIEWS)
def test_views_of_a_room_hold_no_sealed_or_twin_type(response: Any) -> None:
    models = set(find_models(response))
    assert models & {Public, VoteOut}, "Nested types are found."
    assert not set(filter(is_private, models))


def list_published_fields() -> list[str]:
    """Return a line for each type that a view of a room can contain, other than the `Public` ones."""
    lines = []
    for model in {nested for view in ROOM_VIEWS for nested in find_models(view)}:
        assert issubclass(model, BaseModel) or not get_annotations(model), "Only the fields of models are checked."
        if issubclass(model, BaseModel) and model.model_fields and not issubclass(model, Public | SentEvent):
            fields = sorted([*model.model_fields, *model.model_computed_fields])
            lines.append(f"{model.__name__}: {' '.join(fields)}")
    return sorted(lines)


def test_a_new_field_of_a_shared_type_must_be_declared_public() -> None:
    assert list_published_fields() == PUBLISHED_FIELDS.read_text().splitlines(), (
        f"Readers of a room get every field of these types. If they may, update {PUBLISHED_FIELDS.name}."
    )


def test_no_response_holds_a_sealed_type() -> None:
    found = {}
    for _, operation in list_routes():
        models = set(find_models(operation.signature.return_annotation))
        if any(map(is_sealed, models)):
            found[operation.name] = set(filter(is_sealed, models))
    assert not found


def test_a_ballot_refuses_a_rating_that_was_not_sealed() -> None:
    with pytest.raises(ValueError, match="Rating"):
        CountedBallot(person="ana", ratings=(RATING,))


def test_a_new_field_does_not_leave_the_twin() -> None:
    rating = add_field(RATING)
    assert has_marker(rating.veto)
    assert not has_marker(_seal_rating(rating))
    assert "peanuts" not in repr(_seal_rating(rating))


@pytest.mark.parametrize("reader", [None, "ana", "cara"])
async def test_a_new_field_reaches_no_reader(reader: str | None) -> None:
    room = Outing()
    room.ana.rules_out = frozenset({"hill"})
    room.cara.note = "No deep water."
    await room.run()
    view = view_openly(add_field(await room.events()), reader)
    state = view.build_state()
    assert has_marker(view._history.current.result)
    assert state.result.ruled_out
    assert state.conversation
    assert not has_marker(state, *map(view.publish_event, view._events))
