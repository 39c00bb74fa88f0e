"""What a user waits for and pays: the LLM's calls, how many follow one another, and the tokens that they read.

Each call takes a fixed time, so that those which do not depend on each other overlap.
"""

from collections.abc import Sequence

from evals.history.data import CHOICE
from evals.history.imports import OWNER_ID
from evals.history.llm import Call, count_in_sequence
from evals.history.server import ScriptedServer
from evals.reliability.script import QUESTION, list_people, write_diary

_CALL_S = 4  # longer than a large twin lags behind the small ones
_PROJECT = "team"
_SMALL_TWINS = list_people(3)
_DIARY_SENTENCES = 40
_LOOK_UP = "Which restaurants have I liked?"
_ADVICE = f"{CHOICE} something to do on Saturday."


def summarise_calls(name: str, calls: Sequence[Call]) -> dict[str, float]:
    """Return the costs of some calls, as figures that start with `name`."""
    calls = [call for call in calls if call.schema != "WrittenValues"]  # A timer starts it, amid whatever else runs.
    return {
        f"{name}_calls": len(calls),
        f"{name}_in_sequence": count_in_sequence(calls),
        f"{name}_tokens": sum(call.count_tokens() for call in calls),
    }


def count_costs(scripted: ScriptedServer) -> dict[str, float]:
    """Count the costs of chats, of advice without options, and of a first proposal. The owner's twin is large."""
    _form_team(scripted)
    with scripted.llm.slow_down(_CALL_S):
        return {
            **_count_chat("small_chat", scripted, next(iter(_SMALL_TWINS))),
            **_count_chat("large_chat", scripted, OWNER_ID),
            **summarise_calls("advice", _ask_for_advice(scripted)),
            **summarise_calls("proposal", _debate(scripted)),
        }


def _form_team(scripted: ScriptedServer) -> None:
    """Put the owner and the small twins into a project, to which they release all their files."""
    api = scripted.server.api
    for uid, name in _SMALL_TWINS.items():
        api.put_person(uid, name=name)
        upload = scripted.server.upload(uid, {"diary.md": write_diary(uid, _DIARY_SENTENCES)})
        scripted.server.wait_for_upload(upload)

    members = [OWNER_ID, *_SMALL_TWINS]
    api.put_project(_PROJECT, title="Team", members=members)
    for uid in members:
        api.change_disclosure(uid, _PROJECT, mode="speak_for_me")
        for source in api.list_releases(uid):
            api.change_release(uid, source.source, projects={_PROJECT: True})
    scripted.wait_until_idle()


def _count_chat(name: str, scripted: ScriptedServer, person: str) -> dict[str, float]:
    """Count the calls of a question that needs only one answer."""
    scripted.wait_until_idle()
    chat = scripted.chat(person, _LOOK_UP)
    return {f"{name}_calls_to_first_word": len(chat.calls_to_first_word), **summarise_calls(name, chat.calls)}


def _ask_for_advice(scripted: ScriptedServer) -> list[Call]:
    """Return the calls until the owner has advice. Raises `ValueError` if it has no option."""
    scripted.wait_until_idle()
    with scripted.llm.record() as calls:
        advice = scripted.server.api.recommend(person=OWNER_ID, context=_ADVICE)
    if not advice.recommendations:
        raise ValueError(f"the script no longer fits advice: {advice.summary}")
    return calls


def _debate(scripted: ScriptedServer) -> list[Call]:
    """Return the calls until a new room has a checked proposal. Raises `ValueError` if it gets none."""
    api = scripted.server.api
    scripted.wait_until_idle()
    with scripted.llm.record() as calls:
        room = api.open_room(project=_PROJECT, question=QUESTION, wait_for_people=True)
        debate = api.wait_for_result(room.room_id).debate
    if not (debate and debate.proposal) or debate.proposal.is_provisional:
        raise ValueError("the script no longer fits the debate's prompts")
    return calls
