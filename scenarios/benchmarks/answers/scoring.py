"""`python -m scenarios bench answers`: invented people ask their own notes, and are answered without a model.

Only finding and telling are measured: everything a person wrote is at hand as evidence, and no card.
The cascade was fitted on the open half: only the sealed one says how well it does.
"""

import asyncio
from collections import Counter
from collections.abc import Mapping
from datetime import UTC, datetime
from pathlib import Path

from actors.chat.question_context import Asked, Reply
from actors.chat.reply import read_and_compose
from actors.matching.similarity import Meaning
from memory.encoders.embedding import ShippedEmbedder
from memory.encoders.reader import ShippedReader
from memory.recall.keyword_index import KeywordIndex
from memory.recall.query import first_person
from memory.recall.ranking import stretched
from parley.language.words import words
from parley.ports import Reader
from parley.preferences import PreferenceCard
from parley.records import Evidence
from scenarios.benchmarks.answers.people import Person, Question, read_people
from scenarios.benchmarks.table import Bench, Figures, Progress, ratio

PEOPLE = Path(__file__).with_name("people")
NOW = datetime(2026, 12, 1, tzinfo=UTC)


def run(bench: Bench, progress: Progress) -> tuple[dict[str, Figures], dict[str, Mapping[str, Figures]]]:
    """Figures by half. `limit`: people of each style. Raises ValueError for a file that cannot be read."""
    halves = ("open", "sealed") if bench.options["half"] == "both" else (bench.options["half"],)
    styles = {half: sorted((bench.data / half).glob("*.txt")) for half in halves}
    progress.begin(sum(map(len, styles.values())))
    meaning = Meaning(ShippedEmbedder())
    found: dict[str, Figures] = {}
    for half, files in styles.items():
        outcomes, unread = Counter[str](), Counter[str]()
        for file in files:
            people = read_people(file)[: bench.limit]
            outcomes.update(asyncio.run(_asked(people, meaning, ShippedReader())))
            unread.update(asyncio.run(_asked(people, meaning, None)))
            progress.step(file.stem)
        found |= {half: figures(outcomes), f"{half}, without the reader": figures(unread)}
    return found, {}


def figures(outcomes: Counter[str]) -> Figures:
    """`wrong`: of all questions, those that were answered with something that does not answer them."""
    answerable = outcomes["right"] + outcomes["shown"] + outcomes["missed"] + outcomes["mistaken"]
    return {
        "answered": ratio(outcomes["right"], answerable),
        "answered or shown": ratio(outcomes["right"] + outcomes["shown"], answerable),
        "unanswerable, said so": ratio(outcomes["silent"], outcomes["silent"] + outcomes["made up"]),
        "wrong": ratio(outcomes["mistaken"] + outcomes["made up"], outcomes.total()),
    }


async def _asked(people: list[Person], meaning: Meaning, reader: Reader | None) -> Counter[str]:
    outcomes = Counter[str]()
    for person in people:
        for question in person.questions:
            reply = await read_and_compose(await put_to(person, question, meaning), meaning, reader)
            outcomes[judged(person, question, reply)] += 1
    return outcomes


async def put_to(person: Person, question: Question, meaning: Meaning) -> Asked:
    """Each note is a list of its sentences; the notes come in the order of recall's two legs."""
    notes = {f"n{at}": "\n".join(f"- {each}" for each in note.values()) for at, note in enumerate(person.notes)}
    asked, index = first_person(question.text, [person.name]), KeywordIndex()
    for id, text in notes.items():
        index.add(id, text)
    vectors = await meaning.vectors([asked, *notes.values()])
    dense = stretched({id: float(vectors[asked] @ vectors[text]) for id, text in notes.items()})
    keyword = stretched(index.search(asked), floor=0.0)
    ranked = sorted(notes, key=lambda id: -dense[id] - keyword.get(id, 0.0))
    evidence = [Evidence(id=id, source="document", whose="own", quote=notes[id]) for id in ranked]
    card = PreferenceCard(person="me", name=person.name, timezone="UTC", position=0)
    return Asked(question.text, card, NOW, evidence, asker="me")


def judged(person: Person, question: Question, reply: Reply) -> str:
    """Right: one of the sentences that answer is told; shown: it is, by a twin that says that it is not sure."""
    told = _bare(reply.answer)
    holds = any(_bare(person.sentences[number]) in told for number in question.answers | question.doubtful)
    if not question.answers:
        return "made up" if reply.known and not holds else "silent"
    if reply.known:
        return "right" if holds else "mistaken"
    return "shown" if holds else "missed"


def _bare(text: str) -> str:
    return f" {' '.join(words(text))} "
