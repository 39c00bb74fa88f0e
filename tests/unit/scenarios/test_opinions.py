"""The opinions benchmark grades as documented, and keeps a person's ratings from their twin."""

import io
from pathlib import Path

import pytest

from evals.bench import Bench
from evals.opinions import runner
from evals.opinions.data import Respondent, Statement, read_respondents
from evals.opinions.intervals import estimate_ratio
from evals.opinions.people import convert_probabilities
from evals.opinions.scoring import Trial, grade_calibration, grade_confidence, grade_order
from scenarios.reporting import Progress


def build_person(**ratings: float | None) -> Respondent:
    """Build a respondent with these ratings. Later options are more popular with the others."""
    options = [
        Statement(text=text, rating=rating, others=0.3 + place / 20)
        for place, (text, rating) in enumerate(ratings.items())
    ]
    answers = [("What do you do for fun?", "I love hiking. I hate karaoke.")]
    return Respondent(id="one", answers=answers, question="What shall we do?", options=options)


def run_benchmark(folder: Path, person: Respondent, part: str) -> dict:
    (folder / "opinions").mkdir()
    (folder / "opinions" / "club.jsonl").write_text(person.model_dump_json())
    options = {"split": "dev", "only": [part], "with_model": False, "concurrency": 1, "details": None}
    return dict(runner.run(Bench("opinions", folder, options=options), Progress(io.StringIO()))[0])


def test_order_counts_choices_and_unequal_ratings_and_a_tie_is_half() -> None:
    person = build_person(a=1, b=0, c=0, d=None).model_copy(update={"pairs": [(3, 0)]})
    twin = convert_probabilities({"a": 0.8, "b": 0.1, "c": 0.1, "d": 0.9})
    other = convert_probabilities({"a": 0.6, "b": 0.1, "c": 0.6, "d": 0.2})
    figures = grade_order([Trial(person, {"twin": twin, "other": other})], "other", "twin")
    assert [figures[name] for name in ("pairs", "order", "lead", "against_popularity")] == [3, 50, 50, 75]


def test_confidence_ignores_passes_and_unrated_options() -> None:
    person = build_person(a=1, b=1, c=0, d=0, e=0.5, f=None)
    twin = convert_probabilities({"a": 0.9, "b": 0.1, "c": 0.1, "d": 0.6, "e": 0.9, "f": 0.9})
    figures = grade_confidence([Trial(person, {"twin": twin})], "twin")
    assert [figures[name] for name in ("ratings", "right", "coverage")] == [4, 66.7, 75]


@pytest.mark.parametrize(("confidence", "slope"), [(0.75, 1), (0.9, 0.5)])
def test_calibration_slope_shows_overconfidence(confidence: float, slope: float) -> None:
    trial = Trial(build_person(a=1, b=1, c=1, d=0), {"twin": convert_probabilities(dict.fromkeys("abcd", confidence))})
    assert grade_calibration([trial], "twin", "inferred")["slope"] == slope


def test_interval_resamples_people_and_not_their_pairs() -> None:
    assert estimate_ratio("x", [(500, 500), (0, 500)]) == {"x": 50, "x_low": 0, "x_high": 100}


def test_splits_share_nobody(tmp_path: Path) -> None:
    people = [build_person(a=1).model_copy(update={"id": id}) for id in "wxyz"]
    (tmp_path / "club.jsonl").write_text("\n".join(person.model_dump_json() for person in people))
    assert [person.id for person in read_respondents(tmp_path, "dev", None)["club"]] == ["w", "y"]
    assert [person.id for person in read_respondents(tmp_path, "test", None)["club"]] == ["x", "z"]


def test_missing_data_says_what_to_do(tmp_path: Path) -> None:
    with pytest.raises(ValueError, match="--data"):
        read_respondents(tmp_path, "dev", None)


def test_twin_follows_its_persons_words_against_the_majority(tmp_path: Path) -> None:
    figures = run_benchmark(tmp_path, build_person(hiking=1, karaoke=0), "words")
    rows = (runner.TWIN, "empty twin", runner.POPULARITY)
    assert [figures[f"order, all: {row}"]["order"] for row in rows] == [100, 50, 0]


def test_given_ratings_are_not_graded(tmp_path: Path) -> None:
    figures = run_benchmark(tmp_path, build_person(red=0, green=0.2, blue=0.4, pink=0.8, grey=1), "ratings")
    assert figures["order, all: twin"]["pairs"] == 10
    assert figures["order of the rest after three ratings: twin"]["pairs"] == 1
