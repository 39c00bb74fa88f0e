"""Each audience has its own types, so a new field is private until somebody publishes it."""

from collections.abc import Iterator
from functools import cache
from inspect import get_annotations
from pathlib import Path
from typing import Any, TypeAliasType, get_args

import pytest
from pydantic import BaseModel, create_model

from negotiation.view import RoomState
from parley.identity import room_address
from parley.profile.food import Allergy
from parley.rooms.debate import Source
from parley.rooms.outcomes import Question, Turnout
from parley.rooms.public import Public
from parley.rooms.verdicts import Breach, DraftToJudge, Verdict
from parley.testing import Call, Scenario
from serving.api.proposals import ProposalStatus, VoteOut
from serving.http.adapters import RoomStreamEvent, SentEvent
from serving.http.routes import list_routes
from tests.fakes.judgements import REASON, judge_all
from tests.fakes.room_people import view_openly
from tests.unit.negotiation.outing import Outing
from tests.unit.privacy.group import Group

ROOM_VIEWS = (RoomState, RoomStreamEvent, ProposalStatus)
PUBLISHED_FIELDS = Path(__file__).with_name("published_fields.txt")
MARKER = "not for readers"
SEALED_MODULES = ("parley.rooms", "parley.events")
TWIN_MODULES = ("parley.profile", "actors")


def is_sealed(model: type) -> bool:
    """Return whether a model is a sealed or twin record. A question is not: its person gets all of it."""
    is_shared = model.__module__ in (Public.__module__, "parley.rooms.public_debate", "parley.rooms.public_poll")
    is_shared = is_shared or model in (Turnout, Question, Source)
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


def test_a_check_has_no_words_but_the_reason() -> None:
    """A twin drops the reason, and its room stores all the rest."""
    assert {model.__name__: " ".join(model.model_fields) for model in (Verdict, Breach)} == {
        "Verdict": "option rating vetoes doubts supporting against misses is_skipped was_refused sure reason",
        "Breach": "evidence_id kind lines",
    }


@pytest.mark.parametrize("mode", ["poll", "debate"])
async def test_the_reason_of_a_verdict_does_not_leave_the_twin(mode: str) -> None:
    def judge(call: Call) -> object:
        return judge_all(call.data, lambda option: "violated" if "satay" in str(option["lines"]) else "met")

    group = await Group.create(ana=[Allergy(allergen="peanuts")], ben="")
    group.world.llm.play(Scenario(answers={"Judgements": judge}))
    room = await group.decide("satay", "rice", mode=mode)
    assert REASON not in str(await group.world.journal.read(room_address(room)))

    twin = group.twins["ana"]
    question = (await group.get_history(room)).get_config().question
    checks = [
        (await twin.representative.judge(question, DraftToJudge(options=question.options))).twin_verdicts,
        await twin.representative.preview_verdicts(question),
    ]
    assert all(check.verdicts[0].vetoes for check in checks)
    assert REASON not in str(checks)
    assert REASON in str(await twin.explanations.load_explanations(room))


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
