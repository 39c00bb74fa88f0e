"""What each mode lets a twin say, with and without an LLM."""

import json
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

import pytest

from actors.profile.sensitivity import judge_sensitivity
from negotiation.visibility import Reader
from parley.errors import LlmError
from parley.events.project import NoteAdded
from parley.events.twin import PreferenceStated
from parley.journal import Draft
from parley.ports import ChatMessage
from parley.profile.access import AccessNeed
from parley.profile.entries import Statement
from parley.profile.food import Allergy, Diet
from parley.profile.money import PriceLimit
from parley.profile.values import ProfileValue
from serving.views.room_view import RoomView
from tests.unit.actors.world import PROJECT
from tests.unit.parsers.builders import NOW
from tests.unit.privacy.group import Group, find_scores

VIEW = "I think that we should rehearse outdoors, because the hall echoes."
DIARY = f"""\
I love sushi.

I like pizza, because it reminds me of the summer in the old flat.

{VIEW}

I can't stand Ben.

I think that we should replace Tunde.

I think Kowalski is lazy.

I hate my boss.

I am allergic to peanuts.

I can pay at most 30 euros.

Between us, I hate karaoke.
"""
REHEARSAL = ("Rehearse outdoors", "Rehearse in the hall")


class ScriptedReviewer:
    """A scripted model that judges each item by a word in it, and fails every other job."""

    def __init__(self) -> None:
        self.prompts, self.unrelated, self.is_down = list[dict[str, Any]](), "sushi", False

    async def complete(self, messages: Sequence[ChatMessage], *, schema: Any = None) -> str:
        if schema.__name__ not in ("ScreenedItems", "UnrelatedItems"):
            raise LlmError("not scripted")
        self.prompts.append(data := json.loads(messages[-1].content))
        if self.is_down:
            raise LlmError("down")

        def find(*words: str) -> list[int]:
            return [int(at) for at, item in data["items"].items() if any(each in item["words"] for each in words)]

        if "project" in data:
            return json.dumps({"unrelated": find(self.unrelated)})
        return json.dumps(
            {
                "sensitive": find("Ben", "Tunde", "Kowalski", "boss"),
                "sensitive_wording": find("flat"),
                "harmless": find(""),
            }
        )


async def connect_model(group: Group) -> ScriptedReviewer:
    model = ScriptedReviewer()
    group.world.dependencies = replace(group.world.dependencies, model=model)
    group.twins["ana"] = await group.world.twin("ana")
    return model


async def list_words(group: Group) -> set[str]:
    return {each.words for each in (await group.twins["ana"].get_disclosure(PROJECT)).entries if each.listed}


async def read_brief(group: Group, project: str = PROJECT) -> set[str]:
    brief = await group.twins["ana"].brief(project, "the weekend")
    return {each.words for each in (*brief.needs, *brief.wants)}


async def test_the_list_is_shown_before_the_choice_and_is_what_a_planner_then_gets() -> None:
    group = await Group.create(ana=DIARY)
    shown = await list_words(group)
    assert shown == {"I love sushi.", "Likes pizza"} and not await read_brief(group)
    await group.allow("ana", mode="speak_for_me")
    assert await read_brief(group) == shown and not await read_brief(group, "another")
    await group.allow("ana", mode="only_vote")
    assert not await read_brief(group)


async def test_one_step_releases_what_is_unknown_but_no_health_money_or_people() -> None:
    group = await Group.create(ana=DIARY)
    unknown = (await group.twins["ana"].get_disclosure(PROJECT, ["Tunde Bello"])).unknown
    offered = {each.text for each in unknown}
    assert offered == {VIEW, "I like pizza, because it reminds me of the summer in the old flat."}
    await group.allow("ana", mode="speak_for_me", entries={each.id: "quoted" for each in unknown})
    assert await read_brief(group) == offered | {"I love sushi."}


@pytest.mark.parametrize(
    "value", [Allergy(allergen="egg"), AccessNeed(need="step_free"), PriceLimit(amount=9), Diet(name="kosher")]
)
def test_no_llm_makes_health_money_or_faith_harmless(value: ProfileValue) -> None:
    statement = Statement(value=value, quote="", origin="llm", stated_at=NOW, valid_from=NOW, about_person=False)
    assert judge_sensitivity(statement, "harmless") == "sensitive"


async def test_private_entries_cost_neither_the_public_ballot_nor_the_voice() -> None:
    group = await Group.create(ana=DIARY, ben="I love karaoke.\n\nI hate sushi.")
    await group.allow("ana", mode="speak_for_me")
    room = await group.decide("Sushi", "Karaoke", "Peanut curry")
    assert find_scores(await group.read(room, "ben"), "ana")["Sushi"] > 4
    seen = await group.read_everything(room, "ben")
    assert "i love sushi." in seen and "allergic" not in seen and "hate karaoke" not in seen


async def seat_speakers() -> Group:
    group = await Group.create(ana="I love sushi because it is light.", ben="I like pizza.")
    for person in group.twins:
        await group.allow_everything(person)
    return group


@pytest.mark.parametrize("remark", ["Between us, I hate sushi.", "I love sushi because it helps with my depression."])
async def test_a_private_remark_on_the_topic_changes_nothing_that_others_read(remark: str) -> None:
    group = await seat_speakers()
    before = await group.read(await group.decide("Sushi", "Pizza"), "ben")
    await group.world.upload("ana", "later.md", remark, shared=False)
    after = await group.read(await group.decide("Sushi", "Pizza"), "ben")
    assert find_scores(after, "ana") == find_scores(before, "ana")
    assert after.verdict.summary == before.verdict.summary
    assert "it is light" in str(after.conversation)


async def test_a_private_soft_limit_lowers_a_score_on_a_ballot_that_stays_open() -> None:
    group, options = await seat_speakers(), ("Sushi (€35 each)", "Pizza (€12 each)")
    before = find_scores(await group.read(await group.decide(*options), "ben"), "ana")
    now, limit = group.world.clock.now(), PriceLimit(amount=27, soft=True)
    stated = Statement(value=limit, quote="Money is tight.", origin="form", stated_at=now, valid_from=now, private=True)
    draft = Draft(stream="twin/ana", key="limit", occurred_at=now, event=PreferenceStated(statement=stated))
    await group.world.journal.append([draft], "test")
    room = await group.decide(*options)
    state, shown = await group.read(room, "ben"), await group.read_everything(room, "ben")
    assert find_scores(state, "ana")[options[0]] < before[options[0]]
    assert "it is light" in str(state.conversation)
    assert not [each for each in ("tight", "€27", "27 eur", "undisclosed") if each in shown]


async def test_a_guest_hears_a_twin_whose_ballot_has_to_be_secret() -> None:
    group = await seat_speakers()
    await group.world.upload("ana", "later.md", "I don't like Zorba.", shared=False)
    episodes = (await group.view(await group.decide("Sushi", "Pizza at Zorba"), "ben")).episodes
    view = await RoomView.load(episodes, Reader("ben", insider=True, is_guest=True), group.twins.__getitem__)
    assert not find_scores(view.build_state(), "ana")
    assert "it is light" in str(view.list_remarks())


async def test_unticking_half_of_a_sentence_takes_the_sentence_back() -> None:
    group = await Group.create(ana="I love sushi and I hate opera.", ben="I hate sushi.\n\nI love pizza.")
    await group.allow_everything("ana")
    room = await group.decide("Sushi", "Pizza")
    assert "hate opera" in await group.read_everything(room, "ben")
    (opera,) = (each for each in (await group.twins["ana"].profile()).current if "opera" in each.value.key)
    await group.allow("ana", entries={opera.id: "counts"})
    assert await list_words(group) == {"Loves sushi"}
    assert "hate opera" not in await group.read_everything(room, "ben")


@pytest.mark.parametrize("where", ["file", "note", "chat"])
async def test_only_what_was_posted_to_all_members_is_quoted_without_a_choice(where: str) -> None:
    group = await Group.create(ana="", ben="I hate rehearsing outdoors.")
    if where == "file":
        await group.world.upload("ana", "thoughts.md", f"{VIEW}\n\nI love rehearsing. I can't stand Ben.")
    elif where == "note":
        note = Draft(stream=f"project/{PROJECT}", key="note", occurred_at=NOW, event=NoteAdded(text=VIEW, by="ana"))
        await group.world.journal.append([note], "t")
    else:
        await group.world.chat("ana", VIEW)
        group.twins["ana"] = await group.world.twin("ana")
    seen = await group.read_everything(await group.decide(*REHEARSAL, question="Where do we rehearse?"), "ben")
    assert ("the hall echoes" in seen) is (where != "chat")
    assert "stand ben" not in seen


async def test_a_reply_says_what_it_added_to_which_list() -> None:
    group = await Group.create(ana="")
    await group.allow("ana", mode="speak_for_me")
    taste, view, allergy = await group.world.chat("ana", "I love sushi.", VIEW, "I am allergic to eggs.")
    assert "for you in “Trip”: “I love sushi.”" in taste
    assert "One sentence waits" in view and "Trip" not in allergy


async def test_an_llm_judges_each_entry_once_and_the_project_cannot_sway_what_is_sensitive() -> None:
    group = await Group.create(ana=DIARY, ben="")
    model = await connect_model(group)
    await group.allow("ana", mode="speak_for_me")
    group.twins["ana"] = await group.world.twin("ana")
    await group.decide(*REHEARSAL)
    assert await read_brief(group) == {VIEW, "Likes pizza"}
    assert [each.get("project") for each in model.prompts] == [None, "Trip"]
    assert "karaoke" not in str(model.prompts)


async def test_a_new_title_lengthens_the_list_only_once_the_person_chooses_again() -> None:
    group = await Group.create(ana="I love sushi.")
    model = await connect_model(group)
    await group.allow("ana", mode="speak_for_me")
    group.world.project, model.unrelated = group.world.project.replace(title="Everything"), "nothing"
    await group.twins["ana"].refresh_lists()
    assert not await read_brief(group)
    await group.allow("ana", mode="speak_for_me")
    assert await read_brief(group) == {"I love sushi."}


@pytest.mark.parametrize("is_down", [False, True])
async def test_a_room_right_after_an_import_waits_once_for_the_review(is_down: bool) -> None:
    group = await Group.create(ana="", ben="I hate rehearsing outdoors.")
    model = await connect_model(group)
    await group.allow("ana", mode="speak_for_me")
    model.is_down = is_down
    await group.world.upload("ana", "diary.md", VIEW, shared=False)
    seen = await group.read_everything(await group.decide(*REHEARSAL, question="Where do we rehearse?"), "ben")
    assert ("the hall echoes" in seen) is not is_down
    assert len(model.prompts) == 2
