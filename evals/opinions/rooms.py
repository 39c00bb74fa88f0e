"""Room gain: five authors of Polis comments choose among six statements by others, on which all five voted.

Their twins know only their comments. Those who are asked mark their ballots from their votes, one after the other.
"""

import asyncio
import csv
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import chain, islice, zip_longest
from pathlib import Path
from random import Random
from statistics import fmean
from typing import NamedTuple

from actors.twin import Twin
from evals.faithfulness.bench_twin import NOW, BenchEmbedder, BenchTwin
from evals.opinions.intervals import estimate_ratio
from negotiation.poll.ballot_paper import YES, BallotPaper
from negotiation.room import Room
from negotiation.rooms import Rooms
from negotiation.shared.journal import RoomJournal
from negotiation.shared.state import RoomHistory, apply_event
from negotiation.shared.turns import PlainTeam
from parley.clock import FixedClock
from parley.identity import room_address
from parley.issues.request import IssueRequest, OptionRequest
from parley.ports import ChatModel
from parley.rooms.config import WEEK_S
from parley.rooms.outcomes import Question
from parley.rooms.submissions import MAX_SCORE, CloseRequested, Submission
from scenarios.reporting import Figures, Progress
from scenarios.simulation.room import configure_simulation
from scenarios.volatile_journal import VolatileJournal, VolatileLeases
from scenarios.volatile_twin import PROJECT

_PEOPLE = ("alex", "casey", "jamie", "robin", "sam")
_STATEMENTS = 6
_MAX_RATINGS = 3
_MAX_LABEL_CHARS = 300
_MAX_ATTEMPTS = 20_000
_CONVERSATIONS = {"dev": slice(0, None, 2), "test": slice(1, None, 2), "both": slice(None)}
_QUESTION = "Which of these statements do we agree with most?"


@dataclass(frozen=True)
class Panel:
    """The people and statements of one room.

    Attributes:
        comments: By person.
        texts: By statement ID.
        scores: From 0 to 5, by person and statement ID. A pass is 2.5.
        popularity: The mean score among everybody else, by statement ID.
    """

    comments: dict[str, list[str]]
    texts: dict[str, str]
    scores: dict[str, dict[str, float]]
    popularity: dict[str, float]

    def measure_gain(self, winner: str | None) -> tuple[float, float]:
        """Return how far the winner and the best statement are above one drawn by lot. No winner gains nothing."""
        means = {id: fmean(own[id] for own in self.scores.values()) for id in self.texts}
        by_lot = fmean(means.values())
        gain = means[winner] - by_lot if winner in means else 0.0
        return gain, max(means.values()) - by_lot


class _Result(NamedTuple):
    """The winning statement's ID, whether that result is firm, and how many ratings people gave."""

    winner: str | None
    is_firm: bool = False
    ratings: int = 0


async def run(
    folder: Path, split: str, count: int, seed: int, model: ChatModel | None, progress: Progress
) -> dict[str, Figures]:
    """Return the figures of each method, over `count` rooms from the Polis exports in `folder`.

    Args:
        split: "dev" for the first conversation and every second one after it, "test" for the others, or "both".
        model: None is offline mode. It should cache its responses, as the server does: a recount repeats its prompts.

    Raises:
        ValueError: No room can be drawn, or the LLM failed.
    """
    files = sorted(folder.rglob("participants-votes.csv"))[_CONVERSATIONS[split]]
    in_turn = chain.from_iterable(zip_longest(*(_draw_panels(file, seed) for file in files)))
    panels = list(islice(filter(None, in_turn), count))
    embedder = BenchEmbedder()
    if not panels:
        raise ValueError(f"no Polis export below {folder} has five authors who voted on the same six statements")

    progress.begin(len(panels))
    rooms = await asyncio.gather(*(_compare_methods(panel, embedder, model, progress) for panel in panels))
    return {method: _summarise(panels, [room[method] for room in rooms]) for method in rooms[0]}


def read_export(file: Path) -> tuple[dict[str, list[str]], dict[str, str], dict[str, dict[str, float]]]:
    """Return the comments by author, the statements by ID, and the scores from 0 to 5 by voter and statement ID.

    Args:
        file: The `participants-votes.csv` of a Polis export.
    """
    comments: defaultdict[str, list[str]] = defaultdict(list)
    texts: dict[str, str] = {}
    for row in _read_rows(file.with_name("comments.csv")):
        text = " ".join(row["comment-body"].split())
        comments[row["author-id"]].append(text)
        if 0 < len(text) <= _MAX_LABEL_CHARS and text not in texts.values():
            texts[row["comment-id"]] = text

    votes: dict[str, dict[str, float]] = {}
    for row in _read_rows(file):
        votes[row["participant"]] = {id: MAX_SCORE * (float(row[id]) + 1) / 2 for id in texts if row.get(id)}
    return comments, texts, votes


def _draw_panels(file: Path, seed: int) -> Iterator[Panel]:
    """Yield random rooms of one conversation in which the choice matters."""
    comments, texts, votes = read_export(file)
    authors = sorted(comments.keys() & votes.keys())
    if len(authors) < len(_PEOPLE):
        return

    rng = Random(f"{seed}:{file.parent.name}")
    for _ in range(_MAX_ATTEMPTS):
        drawn = rng.sample(authors, len(_PEOPLE))
        shared = sorted(texts)
        for author in drawn:
            shared = [id for id in shared if id in votes[author] and texts[id] not in comments[author]]
        if len(shared) < _STATEMENTS:
            continue

        ids = rng.sample(shared, _STATEMENTS)
        others = [own for voter, own in votes.items() if voter not in drawn]
        panel = Panel(
            comments={person: comments[author] for person, author in zip(_PEOPLE, drawn, strict=True)},
            texts={id: texts[id] for id in ids},
            scores={person: votes[author] for person, author in zip(_PEOPLE, drawn, strict=True)},
            popularity={id: fmean([MAX_SCORE / 2, *(own[id] for own in others if id in own)]) for id in ids},
        )
        if any(panel.measure_gain(None)):
            yield panel


def _read_rows(file: Path) -> list[dict[str, str]]:
    """Read a CSV file's rows, each by column name."""
    with file.open(encoding="utf-8", newline="") as lines:
        return list(csv.DictReader(lines))


async def _compare_methods(
    panel: Panel, embedder: BenchEmbedder, model: ChatModel | None, progress: Progress
) -> dict[str, _Result]:
    """Decide one panel's room by each method, and return the results by method.

    Empty twins always work offline.
    """
    twins = await asyncio.gather(*(_build_twin(who, panel.comments[who], embedder, model) for who in _PEOPLE))
    empty = [await _build_twin(who, [], embedder, None) for who in _PEOPLE]

    results = {
        "before asking": await _Poll(panel, twins, model).count(),
        "after asking": await _Poll(panel, twins, model, waits=True).answer_questions(),
        "three random ratings": await _Poll(panel, twins, model).rate_at_random(),
        "empty twins, after asking": await _Poll(panel, empty, None, waits=True).answer_questions(),
        "other people's mean": _Result(max(panel.popularity, key=panel.popularity.__getitem__)),
    }
    progress.step("room")
    return results


async def _build_twin(person: str, comments: Sequence[str], embedder: BenchEmbedder, model: ChatModel | None) -> Twin:
    """Build a twin that knows only these comments, and that its person has no limits."""
    volatile = await BenchTwin(embedder, person.title(), model=model, uid=person).activate()
    if comments:
        await volatile.import_file("note.md", "\n\n".join(comments).encode())
    await volatile.twin.editor.confirm_limits()
    return volatile.twin


class _Poll:
    """A room with default settings and no time limits. Only one that `waits` for people asks them for ratings."""

    def __init__(self, panel: Panel, twins: Sequence[Twin], model: ChatModel | None, *, waits: bool = False) -> None:
        options = tuple(OptionRequest(id=id, label=text) for id, text in panel.texts.items())
        request = {
            "project": PROJECT.id,
            "question": _QUESTION,
            "mode": "poll",
            "wait_for_people": waits,
            "issues": [IssueRequest(name="statement", kind="choice", options=options)],
        }
        self._config = configure_simulation(_PEOPLE, NOW, request).replace(answer_s=WEEK_S, deadline_s=WEEK_S)
        if model:
            self._config = self._config.replace(model="benchmark")

        self._paper = BallotPaper(self._config.proposal.issues, ())
        self._panel = panel
        self._twins = dict(zip(_PEOPLE, twins, strict=True))

        self._clock = FixedClock(NOW)
        self._leases = VolatileLeases()
        self._journal = VolatileJournal(self._clock, self._leases)
        self._history = RoomHistory()
        self._given: Counter[str] = Counter()

    async def count(self) -> _Result:
        """Run the room to its next result."""
        journal = RoomJournal(self._config.proposal.room, self._journal, self._leases, self._clock, "bench")
        result = await Room(self._config, self._twins, journal, PlainTeam).run()
        if result.llm_failure or result.tally.absences or result.outcome == "failed":
            raise ValueError(f"a twin or its LLM failed: {result.llm_failure or result.outcome}")

        self._history = journal.history
        if result.winner is None:
            return _Result(None, ratings=self._given.total())
        [(_, winner)] = result.winner.parts
        return _Result(winner, not (result.is_best_guess or result.provisional), self._given.total())

    async def answer_questions(self) -> _Result:
        """Answer until nobody is asked any more, and close the room."""
        while True:
            await self.count()
            asked = [question for question in self._history.list_open_questions() if self._can_answer(question)]
            if not asked:
                await self._submit(CloseRequested())
                return await self.count()
            await self._submit(self._answer(asked[0]))

    async def rate_at_random(self) -> _Result:
        """Let everybody rate three statements that a lot chooses."""
        await self.count()
        rng = self._config.make_rng("ratings")
        for person, scores in self._panel.scores.items():
            rated = {id: scores[id] for id in rng.sample(sorted(self._panel.texts), _MAX_RATINGS)}
            self._given[person] += len(rated)
            await self._submit(self._paper.parse_vote(person, None, rated))
        return await self.count()

    def _can_answer(self, question: Question) -> bool:
        """Return whether a question is about a limit, or asks somebody who has not voted to do so."""
        return question.kind == "unknown" or (question.kind == "ballot" and not self._given[question.person])

    def _answer(self, question: Question) -> Submission:
        """Answer a question from its person's real votes, and count the ratings that this takes.

        A question about a limit gets a yes, because no statement is impossible for anybody.
        """
        if question.kind == "unknown":
            return self._paper.parse_answer(question, YES)

        scores = self._panel.scores[question.person]
        self._given[question.person] += len(scores)
        return self._paper.parse_vote(question.person, None, scores)

    async def _submit(self, submission: Submission) -> None:
        """Append a submission to the room's journal, reopening the room if necessary, and update its history."""
        room = self._config.proposal.room
        seen = self._history.version
        await Rooms(self._journal, self._clock).submit(room, submission, reopen_as="organiser", key=str(seen))
        for stored in await self._journal.read(room_address(room), after=seen):
            apply_event(self._history, stored)


def _summarise(panels: Sequence[Panel], results: Sequence[_Result]) -> Figures:
    """Return one method's share of the possible gain, its ratings per person, and how often it was firm or wrong."""
    gains = [panel.measure_gain(result.winner) for panel, result in zip(panels, results, strict=True)]
    missed = [gain < best for (gain, best), result in zip(gains, results, strict=True) if result.is_firm]
    return estimate_ratio("gain", gains) | {
        "ratings_per_person": round(fmean(result.ratings for result in results) / len(_PEOPLE), 2),
        "rooms": len(results),
        "firm": len(missed),
        "firm_but_wrong": sum(missed),
    }
