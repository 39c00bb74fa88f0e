"""The library in a script, in a notebook, and with a scripted LLM.

To save the notebook's output again, run `python -m tests.integration.test_library`.
"""

import json
import os
import re
import runpy
import subprocess
import sys
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any, override

import nbformat
import pytest
from nbclient import NotebookClient

from parley import Room, Twin, decide
from parley.errors import LlmError
from parley.settings import REPOSITORY
from parley.settings.model_choice import LLM_VARIABLES
from parley.testing import Move, Scenario, ScriptedEndpoint, ScriptedLlm, entry
from parley.testing.endpoint import EndpointResponse, build_completion, build_error, find_schema_name

pytestmark = pytest.mark.usefixtures("one_root", "remembered_vectors")

PAGE = (REPOSITORY / "docs/how-to/use-the-library.md").read_text()
NOTEBOOK = REPOSITORY / "examples/library.ipynb"
OFFLINE = {name: value for name, value in os.environ.items() if not name.startswith(LLM_VARIABLES)}
OFFLINE |= {"PYTHONPATH": str(REPOSITORY), "PARLEY_ENV_FILE": ""}

_AUDIT = """
import runpy, sys

def refuse(event, arguments):
    if event in ("subprocess.Popen", "os.fork", "os.posix_spawn", "socket.connect"):
        print("refused", event, arguments, file=sys.stderr)

sys.addaudithook(refuse)
runpy.run_path("ten_lines.py")
assert not {"ray", "mem0", "graphiti_core", "fastapi", "serving.composition"} & sys.modules.keys()
"""


def list_blocks(language: str) -> list[str]:
    return re.findall(rf"```{language}\n(.*?)```", PAGE, re.DOTALL)


@pytest.mark.own_process("It checks what a fresh interpreter imports and starts.")
def test_the_ten_lines_print_what_the_page_shows_without_a_process_or_a_state_folder(tmp_path: Path) -> None:
    code = list_blocks("python")[0]
    assert len(code.splitlines()) == 10
    (tmp_path / "ten_lines.py").write_text(code)
    environment = OFFLINE | {"PARLEY_STATE": str(tmp_path / "state")}
    run = subprocess.run([sys.executable, "-c", _AUDIT], cwd=tmp_path, env=environment, capture_output=True, text=True)
    assert (run.returncode, run.stderr) == (0, "")
    shown = list_blocks("text")[0].splitlines()
    assert [line for line in run.stdout.splitlines() if line in shown] == shown
    assert not re.search("peanut|allerg|vegetarian", run.stdout.partition("\n")[2])
    assert [file.name for file in tmp_path.iterdir()] == ["ten_lines.py"]


def test_the_examples_of_the_page_print_what_their_comments_say(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("PARLEY_ENV_FILE", "")
    monkeypatch.chdir(tmp_path)
    code = "\n".join(block for block in list_blocks("python") if "# With an LLM" not in block)
    checked, checks = re.subn(r"print\((.*)\)  # (\w+).*", r"assert str(\1) == '\2'", code)
    assert checks
    exec(checked, {})


def test_the_examples_that_need_an_llm_run_with_a_scripted_one(monkeypatch: pytest.MonkeyPatch) -> None:
    first, *others = list_blocks("python")
    blocks = [block for block in others if "# With an LLM" in block]
    assert blocks
    model = ScriptedLlm(Scenario(moves=[Move(ask_people={"Ana": "Could you drive?"})]))
    monkeypatch.setenv("PARLEY_ENV_FILE", "")
    monkeypatch.setenv("OPENAI_API_KEY", "none")
    monkeypatch.setattr("scenarios.library.runtime._load_provider", lambda _: model)
    exec("\n".join([first, "from parley import Room", *blocks]), {"input": lambda _: "Gladly."})
    assert model.has_seen("Gladly.")


def run_notebook() -> nbformat.NotebookNode:
    client = NotebookClient(nbformat.read(NOTEBOOK, as_version=4), timeout=None, record_timing=False)
    return client.execute(cwd=NOTEBOOK.parent, env=OFFLINE)


@pytest.mark.own_process("A notebook runs in a kernel.")
def test_the_notebook_gives_its_saved_output_in_a_real_kernel() -> None:
    saved = [cell.get("outputs") for cell in nbformat.read(NOTEBOOK, as_version=4).cells]
    assert any(saved)
    assert [cell.get("outputs") for cell in run_notebook().cells] == saved


POSITION = "I want something simple."
REFUSED = "I gave evidence about the assault."
SIMPLICITY = entry("like", "simplicity", wording=POSITION)
PLAIN_LIVES = Scenario(
    sentences={"I keep things plain these days.": SIMPLICITY, "I never want any fuss.": SIMPLICITY},
    replies={"What do I want?": "Something simple [1]. [no statement]", "Hello": "Good morning. [chat] [no statement]"},
)


class CountingEndpoint(ScriptedEndpoint):
    """Counts its prompts, and is down for the schemas in `failing`. Chat has the schema None."""

    def __init__(self) -> None:
        super().__init__(PLAIN_LIVES)
        self.prompts = Counter[tuple[str | None, str]]()
        self.failing = set[str | None]()

    @override
    def respond(self, request: Mapping[str, Any]) -> EndpointResponse:
        self.prompts[find_schema_name(request), json.dumps(request["messages"])] += 1
        return build_error(503, "no") if find_schema_name(request) in self.failing else super().respond(request)

    def join_prompts(self, *schemas: str | None) -> str:
        return " ".join(prompt for schema, prompt in self.prompts if schema in schemas)


@pytest.fixture
def llm(monkeypatch: pytest.MonkeyPatch) -> Iterator[CountingEndpoint]:
    with CountingEndpoint() as endpoint:
        for name, value in (endpoint.environment | {"PARLEY_ENV_FILE": "", "PARLEY_PAUSE_SCALE": "0"}).items():
            monkeypatch.setenv(name, value)
        yield endpoint


def test_a_twin_is_read_although_its_request_waits_in_the_queue(
    llm: CountingEndpoint, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("parley.llm.limiter._RECHECK_AFTER_S", -1)
    assert POSITION in str(Twin("Ben", "I never want any fuss."))


def test_a_decision_has_the_cost_of_its_own_calls(llm: CountingEndpoint) -> None:
    twins = [Twin("Ana", "I keep things plain these days."), Twin("Ben", "I never want any fuss.")]
    llm.prompts.clear()
    cost = decide("How do we celebrate?", twins).cost
    assert cost.calls == llm.prompts.total()
    assert cost.tokens_read == sum(len(prompt) // 4 for _, prompt in llm.prompts.elements())
    assert cost.dollars is None  # No price is listed for the script.


def test_the_configured_llm_extracts_answers_debates_and_mediates(llm: CountingEndpoint, tmp_path: Path) -> None:
    (diary := tmp_path / "diary.md").write_text("I keep things plain these days. The boiler broke again.")
    ana = Twin("Ana", diary)
    ben = Twin("Ben", "I never want any fuss.")
    assert "in the file diary.md" in llm.join_prompts("ExtractionResponse")
    assert str(ana) == f"Ana's twin\n  The group may hear:\n    {POSITION}"

    answer = ana.ask("What do I want?")
    assert (str(answer), [evidence.source_file for evidence in answer.evidence]) == ("Something simple.", ["diary.md"])

    decision = decide("How do we celebrate?", [ana, ben], context="We share a flat.")
    said = [f"Ana's twin: {POSITION}", f"Ben's twin: {POSITION}", "The mediator: The middle way"]
    assert sorted(decision.debate.splitlines()) == said
    assert decision.winner == "The middle way"
    assert "We go with this" in decision.record
    public = llm.join_prompts("Position", "DebateReply", "MediatorText")
    assert "We share a flat." in public
    assert "boiler" not in public


def test_a_refused_sentence_harms_only_itself(llm: CountingEndpoint) -> None:
    llm.refused = "the assault"
    with pytest.warns(UserWarning, match="unread"):
        ana = Twin("Ana", f"I never want any fuss. {REFUSED}")
    with pytest.raises(LlmError, match="other words"):
        ana.ask("How do I talk about the assault?")
    assert ana.unread == [f"I never want any fuss. {REFUSED}", "How do I talk about the assault?"]

    assert ana.ask("Hello").text == "Good morning."
    assert decide("How do we celebrate?", [ana]).winner == "The middle way"


def test_a_room_asks_nothing_twice_and_the_next_asks_afresh(llm: CountingEndpoint) -> None:
    twins = [Twin(name, "I never want any fuss. I am allergic to peanuts.") for name in ("Ana", "Ben")]
    for rooms in (1, 2):
        decide("Dinner?", twins, options=["satay", "pizza"], mode="poll")
        assert {count for (schema, _), count in llm.prompts.items() if schema == "Judgements"} == {rooms}


def test_a_failed_import_is_resumed_and_a_repeated_one_costs_nothing(llm: CountingEndpoint, tmp_path: Path) -> None:
    (diary := tmp_path / "diary.md").write_text("I keep things plain these days.")
    ana = Twin("Ana")
    llm.failing = {"ExtractionResponse"}
    with pytest.raises(LlmError):
        ana.learn(diary)
    ana.save(tmp_path / "ana.twin")

    llm.failing = set()
    ana = Twin.load(tmp_path / "ana.twin")
    ana.learn(diary)
    requests = llm.prompts.total()
    ana.learn(diary)
    assert (len(ana.profile.current), llm.prompts.total()) == (1, requests)


@pytest.mark.parametrize("schema", [None, "QuestionOutput", "Position", "Chances", "MediatorText"])
def test_an_unavailable_llm_is_an_error_and_not_a_worse_result(llm: CountingEndpoint, schema: str | None) -> None:
    ana = Twin("Ana", "I never want any fuss.")
    llm.failing = {schema}
    with pytest.raises(LlmError):
        decide("How do we celebrate?", [ana]) if schema else ana.ask("What do I want?")


@pytest.mark.own_process("A saved twin must not depend on the process that saved it.")
def test_another_process_loads_a_twin_and_its_file_again_without_a_call(llm: CountingEndpoint, tmp_path: Path) -> None:
    diary = tmp_path / "diary.md"
    diary.write_text("I keep things plain these days.")
    ana = Twin("Ana", diary)
    ana.save(tmp_path / "ana.twin")
    llm.prompts.clear()

    code = "import parley, pathlib; ana = parley.Twin.load('ana.twin'); ana.learn(pathlib.Path('diary.md')); print(ana)"
    environment = OFFLINE | llm.environment
    printed = subprocess.check_output([sys.executable, "-c", code], cwd=tmp_path, env=environment, text=True)

    assert POSITION in printed
    assert not llm.prompts


class GroupChatEndpoint(CountingEndpoint):
    """A scripted planner, which only numbers its messages, and scripted twins. It shows the wiring, and no quality."""

    @override
    def respond(self, request: Mapping[str, Any]) -> EndpointResponse:
        response = super().respond(request)
        if find_schema_name(request):
            return response
        number = 1 + sum(message["role"] == "assistant" for message in request["messages"])
        return build_completion(request, f"[scripted] Message {number}.")


@pytest.mark.filterwarnings("ignore:Resolved model mismatch")  # The endpoint calls its model "scripted".
def test_three_twins_answer_the_planner_of_the_example(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    example = str(REPOSITORY / "examples/group_chat.py")
    monkeypatch.setenv("PARLEY_ENV_FILE", "")
    with pytest.raises(SystemExit, match="Set OPENAI_API_KEY"):
        runpy.run_path(example, run_name="__main__")

    with GroupChatEndpoint() as llm:
        for name, value in llm.environment.items():
            monkeypatch.setenv(name, value)
        runpy.run_path(example, run_name="__main__")

    printed = capsys.readouterr().out
    speakers = re.findall(r"\((\w+)\) -+\n(?:\[scripted]|I (?:love|like|dislike))", printed)
    assert speakers == ["planner", "Ana", "Ben", "Zoe"] * 2 + ["planner"]
    assert "I like street food." in llm.join_prompts(None)
    assert "Message 2." in llm.join_prompts("Speech")
    assert "Message 3." in llm.join_prompts("Judgements")
    assert "The organiser: Our day out" in printed
    assert not re.search("peanut|boats", llm.join_prompts(None, "Speech"))


if __name__ == "__main__":
    nbformat.write(run_notebook(), NOTEBOOK)


def test_the_library_stops_at_the_monthly_cap(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("parley.llm.provider.price_request", lambda *_: 0.5)
    monkeypatch.setattr("scenarios.library.runtime._DOLLARS_BY_MONTH", defaultdict(float))
    with ScriptedEndpoint() as llm:
        twins = [Twin(name, "I love pizza.", settings=llm.settings) for name in ("Ana", "Ben")]
        cost = decide("Pizza or sushi?", twins).cost
        assert cost.dollars == cost.calls / 2

        room = Room("Pizza or salad?", twins)
        monkeypatch.setattr("parley.llm.provider.price_request", lambda *_: 50.0)
        with pytest.raises(LlmError, match="cap"):  # Reading takes two calls.
            Twin("Cem", "I love jazz. I love tea.", settings=llm.settings)
        calls = len(llm.calls)
        for work in (
            lambda: decide("Tea or coffee?", twins),
            lambda: room.object(twins[0], "Too greasy."),
            lambda: twins[1].ask("What do I like?"),
            lambda: twins[1].learn("I love figs."),
        ):
            with pytest.raises(LlmError, match="PARLEY_MODEL__DOLLARS_PER_MONTH"):
                work()
        assert len(llm.calls) == calls
