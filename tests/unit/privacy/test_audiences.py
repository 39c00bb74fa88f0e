"""Each audience has its own types, so a new field is private until somebody publishes it."""

from collections.abc import Iterator
from functools import cache
from inspect import get_annotations
from pathlib import Path
from typing import Any, TypeAliasType, get_args

import pytest
from pydantic import BaseModel, create_model

from parley.ballots import CountedBallot, Objection, PrivateRating, Veto
from parley.disclosure import Permissions, anonymise_move, seal_objection, seal_rating
from parley.estimates import Ground
from parley.outcomes import Question, QuestionPart, Turnout
from parley.proposals import Proposal
from parley.public.base import Public
from parley.public.frames import RoomFrame
from serving.integrations.operations import RoomReport
from serving.routes.table import ROUTES
from serving.schemas.rooms import ProposalStatus, RoomState
from tests.fakes.room_people import issue, view_openly
from tests.unit.negotiation.test_debate import CLOSED, OUTING, Negotiation, lake_fans, make_twin, museum_fans
from tests.unit.rating.fixtures import PEANUT

ROOM_VIEWS = (RoomState, RoomFrame, ProposalStatus, RoomReport)
PUBLISHED_FIELDS = Path(__file__).with_name("published_fields.txt")
MARKER = "not for readers"
SEALED_MODULES = (
    "parley.ballots",
    "parley.results",
    "parley.outcomes",
    "parley.terms",
    "parley.rooms",
    "parley.events",
)
TWIN_MODULES = ("parley.profile", "parley.estimates", "parley.matching", "actors")
STANCE = PrivateRating(
    option="satay",
    score=0,
    confidence=1,
    reasons=("avoids peanuts",),
    grounds=(Ground(text="avoids peanuts", evidence_id="e1"),),
    veto=Veto(kind="dealbreaker", evidence_id="e1", reason="peanuts"),
)


def is_sealed(model: type) -> bool:
    return model is Proposal or (model.__module__.startswith(SEALED_MODULES) and model is not Turnout)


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
    fields = {name: add_field(each) for name, each in value}
    if is_private(type(value)):
        return extend(type(value)).model_construct(**fields, new_field=MARKER)
    return value.model_construct(**fields)


def has_marker(*values: object) -> bool:
    return MARKER in repr(values)


@pytest.mark.parametrize("response", ROOM_VIEWS)
def test_views_of_a_room_hold_no_sealed_or_twin_type(response: Any) -> None:
    models = set(find_models(response))
    assert Public in models
    assert not set(filter(is_private, models))


def list_published_fields() -> list[str]:
    """Return a line for each type outside `parley.public` that a view of a room can contain."""
    lines = []
    for model in {each for view in ROOM_VIEWS for each in find_models(view)}:
        assert issubclass(model, BaseModel) or not get_annotations(model), "Only the fields of models are checked."
        if issubclass(model, BaseModel) and model.model_fields and not model.__module__.startswith("parley.public."):
            fields = sorted([*model.model_fields, *model.model_computed_fields])
            lines.append(f"{model.__name__}: {' '.join(fields)}")
    return sorted(lines)


def test_a_new_field_of_a_shared_type_must_be_declared_public() -> None:
    assert list_published_fields() == PUBLISHED_FIELDS.read_text().splitlines(), (
        f"Readers of a room get every field of these types. If they may, update {PUBLISHED_FIELDS.name}."
    )


def test_no_response_holds_a_sealed_type_except_own_questions() -> None:
    found = {}
    for routes in ROUTES.values():
        for route in routes:
            models = set(find_models(route.operation.signature.return_annotation))
            if any(map(is_sealed, models)):
                found[route.operation.name] = set(filter(is_sealed, models))
    assert found == {"list_room_questions": {Question, QuestionPart}}


def test_a_ballot_refuses_a_rating_that_was_not_sealed() -> None:
    with pytest.raises(ValueError, match="Rating"):
        CountedBallot(person="ana", ratings=(STANCE,))


def test_a_new_field_does_not_leave_the_twin() -> None:
    everything = Permissions(open_ballot=True, named=frozenset({"e1"}))
    rating, objection = add_field((STANCE, Objection(candidate="satay", evidence_id="e1", kind="violated")))
    assert has_marker(rating.veto) and has_marker(rating.grounds) and has_marker(objection)
    assert seal_rating(rating, everything).reasons == STANCE.reasons
    assert not has_marker(seal_rating(rating, everything), seal_objection(objection, everything))


ROOMS = {
    "claim": lambda: Negotiation(museum_fans(CLOSED), OUTING),
    "commitment": lambda: Negotiation(lake_fans(), OUTING),
    "veto": lambda: Negotiation([make_twin("ana", PEANUT), make_twin("ben")], issue("dinner", "Peanut curry", "Rice")),
}


@pytest.mark.parametrize("reader", [None, "ana", "ben"])
@pytest.mark.parametrize("content", ROOMS)
async def test_a_new_field_reaches_no_reader_even_if_everything_is_allowed(content: str, reader: str | None) -> None:
    room = ROOMS[content]()
    await room.run()
    view = view_openly(add_field(await room.events()), reader)
    state = view.build_state()
    assert has_marker(view.history.current.verdict) and f'"{content}":{{' in state.model_dump_json()
    assert not has_marker(state, *map(view.publish_event, view.episodes))


async def test_a_new_field_of_a_secret_move_reaches_no_other_twin() -> None:
    room = ROOMS["commitment"]()
    await room.run()
    moves = add_field((await room.history()).current.moves)
    assert has_marker(moves) and not has_marker(*map(anonymise_move, moves))
