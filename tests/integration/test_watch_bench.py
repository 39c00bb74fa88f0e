"""The watch benchmark counts the notices of a tiny month. The LLM is scripted."""

import json
from pathlib import Path

import pytest

from parley.testing import Scenario, ScriptedEndpoint
from tests.cli import run_evals
from tests.fakes.watching import notice_words

pytestmark = pytest.mark.usefixtures("one_root")

FILES = {
    "month": {
        "project": "A choir.",
        "plan": ["1. Ana: fetch the chairs."],
        "people": {"Ana": ["The chairs are in the cellar."], "Ben": []},
        "days": [{"date": "2027-01-05", "posts": ["Ben: The cellar is shut."]}],
    },
    "key": [{"date": "2027-01-05", "person": "Ana", "needs": ["in the cellar", "I like owls", "never said"]}],
    "extra": {"Ana": ["I like owls."]},
}


def test_it_counts_hits_and_keeps_the_notices(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for name, content in FILES.items():
        (tmp_path / f"{name}.json").write_text(json.dumps(content))
    with ScriptedEndpoint(Scenario(answers={"WatchAnswer": notice_words("cellar")})) as llm:
        for name, value in llm.environment.items():
            monkeypatch.setenv(name, value)
        paths = [f"--data={tmp_path}", f"--extra={tmp_path}/extra.json", f"--records={tmp_path}"]
        assert run_evals(["watch", *paths, "--with-model"]) == 0

    result = json.loads((tmp_path / "notices.json").read_text())
    assert result["counts"].items() >= {"calls": 1, "hits": 1, "needed": 3, "shown": 2}.items()
    [notice] = result["notices"]
    assert (notice["draft"], notice["ends"]) == ("Shall we move it?", ["Ana: fetch the chairs."])
