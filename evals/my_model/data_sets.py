"""Download public data sets, and draw cases from them. Parley ships none of their content."""

import json
import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path
from random import Random
from statistics import fmean
from tempfile import TemporaryDirectory
from typing import Any, NamedTuple

from pydantic import BaseModel

from evals.faithfulness.real_people import RealPersonCase
from evals.opinions.data import Respondent, Statement
from evals.opinions.rooms import read_export
from parley.rooms.submissions import MAX_SCORE

_MIN_VOTES = 4
_MAX_VOTES = 8
_MAX_COMMENTS = 10
_MIN_AGREEMENT = 0.2
_MAX_AGREEMENT = 0.8


class DataRepository(NamedTuple):
    """Where a data set is published, and on which terms."""

    url: str
    licence: str


REPOSITORIES = {
    "casino": DataRepository("https://github.com/kushalchawla/CaSiNo", "CC BY 4.0"),
    "polis_votes": DataRepository("https://github.com/compdemocracy/openData", "CC BY 4.0"),
    "ner/uner_english_ewt": DataRepository("https://github.com/UniversalNER/UNER_English-EWT", "CC BY-SA 4.0"),
    "ner/wnut17": DataRepository("https://github.com/leondz/emerging_entities_17", "CC BY 4.0"),
    "prefeval": DataRepository("https://github.com/amazon-science/PrefEval", "CC BY-NC 4.0: no commercial use"),
}
"""By their path in the data folder."""


def prepare_data_set(data: Path, name: str) -> None:
    """Download or draw `data / name`, unless it exists. It appears whole or not at all.

    Raises:
        ValueError: The download failed, or it has no cases.
    """
    target = data / name
    if target.exists():
        return

    target.parent.mkdir(parents=True, exist_ok=True)
    with TemporaryDirectory(dir=data) as folder:
        partial = Path(folder, target.name)
        if name in REPOSITORIES:
            url = REPOSITORIES[name].url
            if subprocess.run(["git", "clone", "--depth=1", url, partial]).returncode:
                raise ValueError(f"{url} cannot be downloaded. Try again, or put a copy in {target}.")
        else:
            lines = [case.model_dump_json() for case in _SELECTIONS[name](data)]
            if not lines:
                raise ValueError(f"There are no cases for {name}. Delete its source in {data} to download it again.")
            Random(0).shuffle(lines)
            partial.write_text("\n".join(lines), "utf-8")
        partial.rename(target)


def _draw_campers(data: Path) -> Iterator[RealPersonCase]:
    """Yield a case for each camper in CaSiNo's validation split.

    From a camper's reasons and bargaining, a twin has to tell their first priority from their last.
    """
    for file in sorted((data / "casino").rglob("casino_valid.json")):
        for dialogue in json.loads(file.read_bytes()):
            yield from (_build_camper(dialogue, camper) for camper in dialogue["participant_info"])


def _build_camper(dialogue: dict[str, Any], camper: str) -> RealPersonCase:
    """Build one camper's case from a CaSiNo dialogue: their chat, their reasons, and their true priorities."""
    info = dialogue["participant_info"][camper]
    messages = [turn for turn in dialogue["chat_logs"] if not turn["task_data"]]  # The others are clicks on a deal.
    return RealPersonCase(
        id=f"{dialogue['dialogue_id']}-{camper}",
        chat=[("me" if turn["id"] == camper else "other", turn["text"]) for turn in messages],
        note="\n\n".join(sorted(info["value2reason"].values())),  # not in the order of their priority
        context="What should we take more of for the camping trip?",
        truth={info["value2issue"]["High"]: 1, info["value2issue"]["Low"]: -1},
    )


def _draw_commenters(data: Path) -> Iterator[Respondent]:
    """Yield a case for each Polis participant who wrote a few comments and voted often enough.

    From a person's comments, a twin has to predict their votes on other people's contested statements.
    """
    for file in sorted((data / "polis_votes").rglob("participants-votes.csv")):
        comments, texts, votes = read_export(file)
        ratings = {}
        for id in texts:
            ratings[id] = [own[id] / MAX_SCORE for own in votes.values() if id in own]
        means = {id: fmean(given) for id, given in ratings.items() if len(given) > 1}

        for author in sorted(comments.keys() & votes.keys()):
            options = []
            for id, score in votes[author].items():
                if id in means and score in (0, MAX_SCORE) and texts[id] not in comments[author]:
                    rating = score / MAX_SCORE
                    count = len(ratings[id])
                    others = (means[id] * count - rating) / (count - 1)
                    if _MIN_AGREEMENT <= others <= _MAX_AGREEMENT:
                        options.append(Statement(text=texts[id], rating=rating, others=others))

            if len(options) >= _MIN_VOTES and len(comments[author]) <= _MAX_COMMENTS:  # Moderators write more.
                yield Respondent(
                    id=f"{file.parent.name}-{author}",
                    answers=[("", comment) for comment in comments[author]],
                    question="Which statement should we adopt?",
                    options=Random(author).sample(options, min(len(options), _MAX_VOTES)),
                )


_SELECTIONS: dict[str, Callable[[Path], Iterator[BaseModel]]] = {
    "drawn/real_people/casino.jsonl": _draw_campers,
    "drawn/opinions/polis.jsonl": _draw_commenters,
}
