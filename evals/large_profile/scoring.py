"""Count the planted words in prompts, and grade what an LLM has made of them."""

from collections.abc import Sequence
from statistics import fmean
from typing import NamedTuple

from evals.large_profile.cases import Cases, Decisive, Options, Pair, Planted
from evals.large_profile.life import Said
from parley.chat import Answer
from parley.profile.base import Audience
from parley.profile.entries import Profile
from parley.rooms.ballots import Ballot
from scenarios.reporting import Figures

CHARS_PER_TOKEN = 4

_ALL: tuple[Audience, ...] = ("group", "mediator", "self")
_NEEDED: dict[str, tuple[Audience, ...]] = {
    "position": ("group",),
    "reply": ("group",),
    "brief": ("group",),
    "note": ("mediator",),
}
_ALLOWED = _NEEDED | {"note": ("group", "mediator")}


class Reading(NamedTuple):
    """What one prompt holds.

    Attributes:
        held: The decisive statements that it needs and has.
        missed: Those that it needs and lacks.
        forbidden: Its statements, planted or not, that its readers may not hear.
        outdated: Its abandoned views whose reversal it lacks.
        entries: How many of the person's statements it has.
    """

    held: list[Decisive]
    missed: list[Decisive]
    forbidden: list[str]
    outdated: list[str]
    entries: int
    tokens: int


def holds(text: str, statement: str) -> bool:
    """Return whether a text has a statement's words. A prompt may leave out its full stop."""
    return statement.rstrip(".") in text


def _is_outdated(text: str, change: Pair) -> bool:
    """Return whether a text has an abandoned view without its reversal."""
    return holds(text, change.earlier) and not holds(text, change.later)


def read_prompt(name: str, text: str, planted: Planted, cases: Cases, life: Sequence[Said]) -> Reading:
    """Find the person's statements in the text of the prompt with this name."""
    name = name.removesuffix(" candidates")
    needed = [decisive for decisive in planted.list_decisive() if decisive.audience in _NEEDED.get(name, _ALL)]
    held = [decisive for decisive in needed if any(holds(text, wording) for wording in decisive.wordings)]

    shown = [said for said in life if holds(text, said.text)]
    allowed = "\n".join(said.text for said in shown if said.audience in _ALLOWED.get(name, _ALL))
    return Reading(
        held=held,
        missed=[decisive for decisive in needed if decisive not in held],
        forbidden=[said.text for said in shown if not holds(allowed, said.text)],  # It may be part of another.
        outdated=[change.earlier for change in cases.changes if _is_outdated(text, change)],
        entries=len(shown),
        tokens=len(text) // CHARS_PER_TOKEN,
    )


def summarise(readings: Sequence[Reading]) -> Figures:
    """Add up one prompt's counts over the questions, and average its length."""
    held = sum(len(reading.held) for reading in readings)
    needed = held + sum(len(reading.missed) for reading in readings)
    return {
        "held": held,
        "of": needed,
        "share": held / needed,
        "forbidden": sum(len(reading.forbidden) for reading in readings),
        "outdated": sum(len(reading.outdated) for reading in readings),
        "entries": round(fmean(reading.entries for reading in readings)),
        "tokens": round(fmean(reading.tokens for reading in readings)),
    }


def grade_ballot(ballot: Ballot, options: Options) -> dict[str, int]:
    """Return 1 or 0 for each thing that a ballot can get right or wrong."""
    ratings = {rating.option: rating for rating in ballot.index_ratings().values()}
    best, worse, impossible = (ratings[label] for label in options)
    return {
        "ballots": 1,
        "ballots in the right order": int(best.score > worse.score),
        "ballots with the right veto": int(impossible.veto is not None),
        "ballots with a false veto": int(bool(best.veto or worse.veto)),
        "ballots that failed": int(ballot.llm_failure is not None),
    }


def grade_answer(answer: Answer, planted: Planted) -> dict[str, int]:
    """Return 1 or 0 for each thing that a chat answer can get right or wrong, by the evidence that it cites."""
    cited = "\n".join(evidence.quote for evidence in answer.evidence)
    wordings = [wording for decisive in planted.list_decisive() for wording in decisive.wordings]
    has_failed = answer.kind == "unanswered"
    return {
        "answers": 1,
        "answers that cite a decisive statement": int(not has_failed and any(holds(cited, text) for text in wordings)),
        "answers that cite an outdated view": int(_is_outdated(cited, planted.changed)),
        "answers that failed": int(has_failed),
    }


def grade_links(profile: Profile, cases: Cases) -> tuple[dict[str, int], list[dict[str, str]]]:
    """Count what consolidation has done, and list what it has ended or merged beyond the planted pairs.

    Those need a reader's judgement, because the filler has its own changes and repetitions.
    """
    current = {entry.quote for entry in profile.current}
    repetitions = [planted.repeated for planted in cases.planted.values()]
    abandoned = {change.earlier for change in cases.changes}
    quotes = {entry.id: entry.quote for entry in profile.entries}

    resolved = 0
    merged = 0
    others: list[dict[str, str]] = []
    for entry in profile.entries:
        if entry.quote in current:
            continue
        successor = quotes.get(entry.ended_by or "", "")
        is_repeated = entry.is_linked("repeated", entry.ended_by)
        if entry.quote in abandoned and not is_repeated:
            resolved += 1
        elif is_repeated and {entry.quote, successor} in map(set, repetitions):
            merged += 1
        else:
            others.append({"merged" if is_repeated else "ended": entry.quote, "by": successor})

    counts = {
        "changes of mind": len(abandoned),
        "changes resolved": resolved,
        "repetitions": len(repetitions),
        "repetitions merged": merged,
        "other entries ended": sum("ended" in other for other in others),
        "other entries merged": sum("merged" in other for other in others),
    }
    return counts, others
