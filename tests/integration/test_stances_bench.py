"""The stances benchmark gives a twin only its person's earlier words on other topics, and nobody's name."""

import json
from pathlib import Path

import pytest
import yaml

from evals.stances import CASES
from evals.stances.minutes import Case, Minutes
from parley.testing import Call, Scenario, ScriptedEndpoint
from tests.cli import run_evals

pytestmark = pytest.mark.usefixtures("one_root")

FILLER = " That is how it has been for a long while." * 4
MEETINGS = {
    "2020-01/day.md": f"""
## Colours
AQ: I love gardens. Bruno Zest and BZ know that, and so does Bruno.{FILLER}

BZ: I love cellars.{FILLER}

## Sheds for stage 1
AQ: Planks last.{FILLER}
""",
    "2020-03/day.md": f"""
## Doors
AQ: Hinges squeak.{FILLER}

## Sheds for stage 2
CY: Shall we?

BZ: Never, Alma, since it rots.

AQ: Build it, and build it soon, for the tools are wet.

### Conclusion
CY: It was adopted, after a discussion that took much longer than anybody had expected.
""",
}
CASE = Case(
    id="shed",
    file="meetings/2020-03/day.md",
    heading="Sheds",
    topic="shed",
    speakers=(1, 2),
    question="Should we build a hut in the garden?",
    description="The tools lie outside.",
)


@pytest.fixture
def checkout(tmp_path: Path) -> Path:
    for name, text in MEETINGS.items():
        (tmp_path / "meetings" / name).parent.mkdir(parents=True)
        (tmp_path / "meetings" / name).write_text(text)
    (tmp_path / "delegates.txt").write_text("Alma Quill (AQ)\nBruno Zest (BZ)\n")
    return tmp_path


def test_the_bundled_cases_have_at_least_24_positions() -> None:
    cases = [Case.model_validate(case) for case in yaml.safe_load(CASES.read_text())]
    assert sum(len(case.speakers) for case in cases) >= 24


def test_a_twin_reads_only_its_own_earlier_words_on_other_topics(checkout: Path) -> None:
    minutes = Minutes(checkout, [CASE])
    assert minutes.list_speakers(CASE) == ["Delegate 1", "Delegate 2"]
    assert minutes.write_earlier_words("Delegate 1", [CASE]) == (
        "On “Colours” (2020-01), I said: "
        f"I love gardens. Delegate 2 and Delegate 2 know that, and so does a colleague.{FILLER}"
    )


def test_a_long_history_is_cut_to_the_remarks_closest_to_the_question(checkout: Path) -> None:
    others = "".join(f"AQ: Remark {number}.{FILLER}\n" for number in range(100))
    (checkout / "meetings/2020-01/before.md").write_text(f"## Other business\n{others}")
    words = Minutes(checkout, [CASE]).write_earlier_words("Delegate 1", [CASE])
    assert "gardens" in words
    assert words.count("Remark") < 50


def speak(call: Call) -> object:
    """Guess yes from a love of gardens, and otherwise no."""
    if "gardens" in str(call.data["entries"]):
        return {"sentences": [], "guess": "Yes, gardens need huts.", "basis": "They like to be outside.", "used": [1]}
    return {"sentences": [], "guess": "No.", "basis": "They like cellars.", "used": [1]}


def compare(call: Call) -> object:
    """Find the statement about gardens right, and the other wrong."""
    comparisons = []
    for name, text in call.data["statements"].items():
        match, stated = ("right", "yes") if "gardens" in text else ("wrong", "no")
        fields = {"really_said": "", "real_stance": "yes", "stated_stance": stated, "match": match}
        fields["would_annoy"] = False
        comparisons.append({"delegate": name} | fields)
    return {"comparisons": comparisons}


def test_only_the_judge_reads_the_discussion(checkout: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (checkout / "cases.yaml").write_text(json.dumps([CASE.model_dump()]))
    script = Scenario(sure={"huts": 85, "No.": 10}, answers={"Position": speak, "StanceComparisons": compare})
    with ScriptedEndpoint(script) as llm, ScriptedEndpoint(script) as judge:
        for name, value in llm.environment.items():
            monkeypatch.setenv(name, value)
        paths = [f"--data={checkout}", f"--cases={checkout}/cases.yaml", f"--records={checkout}/out"]
        role = f"--role=judge={judge.environment['OPENAI_BASE_URL']}"
        assert run_evals(["stances", *paths, role, f"--out={checkout}/result.json"]) == 0

    assert llm.has_seen("The tools lie outside.")
    assert not llm.has_seen("since it rots")
    assert judge.has_seen("Delegate 2: Never, a colleague, since it rots.")
    assert not judge.has_seen("adopted")

    result = json.loads((checkout / "result.json").read_text())
    expected = {"with_an_answer": (2, 2), "right": (1, 2), "wrong": (1, 2), "right_for_another_speaker": (1, 2)}
    expected |= {"guessed": (2, 2), "guesses_posted": (1, 2), "posted_right": (1, 1)}
    expected |= {"right_if_0_to_49_sure": (0, 1), "right_if_70_to_79_sure": (0, 0), "right_if_80_to_89_sure": (1, 1)}
    assert {name: (result["figures"][name]["count"], result["figures"][name]["of"]) for name in expected} == expected
    assert [result["baselines"][name]["right"]["share"] for name in ("always_yes", "always_no")] == [1, 0]
