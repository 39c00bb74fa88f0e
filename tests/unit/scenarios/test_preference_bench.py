"""How `evals preferences` counts."""

from evals.preferences.labels import Label, read_cases
from evals.preferences.scoring import LABELS, compute_figures, count_matches
from ingestion.extraction.offline.extractor import OfflineExtractor
from parley.profile.extraction import Author, SourceText


def test_a_wrong_sign_is_a_miss_and_a_false_alarm_and_an_optional_label_is_neither() -> None:
    jazz, golf, chess = (Label(kind="interest", polarity=1, about=(name,)) for name in ("jazz", "golf", "chess"))
    case = read_cases(LABELS, "open")[0].model_copy(update={"expect": (jazz, golf), "may": (chess,)})
    source = SourceText(text="I love live jazz. I hate golf. I like chess.", written_at=case.said_at)
    found = OfflineExtractor().extract_sync([source], Author(uid="ana", name="Ana")).statements
    figures = compute_figures(count_matches(case, [each.statement for each in found]))
    assert figures == {"labels": 2, "precision": 0.5, "recall": 0.5, "unread": 0}


def test_splits_share_no_text() -> None:
    development, test = read_cases(LABELS, "open"), read_cases(LABELS, "sealed")
    assert development and test
    assert {case.text for case in development}.isdisjoint(case.text for case in test)
