"""`parley bench answers`: how well offline search finds the sentence that answers a question.

Invented people ask their own notes. They have no profile, so the twin can only search or say that it does not know.
A search hit is not an answer, and is never reported as one. The search threshold was chosen on the dev split.
"""

import asyncio
from collections import Counter
from collections.abc import Mapping
from datetime import UTC, datetime
from pathlib import Path

from actors.chat.evidence import contains_words
from actors.chat.interface import AnswerRequest, ChatPassage, Reply, discard_text
from actors.chat.offline.generator import OfflineAnswerGenerator
from actors.matching.similarity import SimilarityService
from memory.encoders.embedding import LocalEmbedder
from memory.retrieval.keyword_index import KeywordIndex
from memory.retrieval.query import to_first_person
from memory.retrieval.ranking import normalise_scores
from parley.ports import Embedder
from parley.profile.entries import Profile
from parley.records import Evidence
from scenarios.benchmarks.answers.people import Person, Question, read_people
from scenarios.benchmarks.table import Bench, Figures, Progress, compute_ratio

PEOPLE = Path(__file__).with_name("people")
NOW = datetime(2026, 12, 1, tzinfo=UTC)


def run(bench: Bench, progress: Progress) -> tuple[dict[str, Figures], dict[str, Mapping[str, Figures]]]:
    """Return figures by split, for `limit` people of each style.

    Raises `ValueError` for an unreadable file.
    """
    styles = {split: sorted((bench.data / name).glob("*.txt")) for split, name in bench.splits.items()}
    progress.begin(sum(map(len, styles.values())))
    embedder, found = LocalEmbedder(), dict[str, Figures]()
    for split, files in styles.items():
        outcomes = Counter[str]()
        for file in files:
            outcomes += asyncio.run(_ask_people(read_people(file)[: bench.limit], embedder))
            progress.step(file.stem)
        found[split] = _compute_figures(outcomes)
    return found, {}


def _compute_figures(outcomes: Counter[str]) -> Figures:
    answerable = outcomes["hit"] + outcomes["miss"] + outcomes["no results"]
    return {
        "search hit": compute_ratio(outcomes["hit"], answerable),
        "only other results": compute_ratio(outcomes["miss"], answerable),
        "unanswerable, no results": compute_ratio(outcomes["abstained"], outcomes["abstained"] + outcomes["noise"]),
    }


async def _ask_people(people: list[Person], embedder: Embedder) -> Counter[str]:
    generator, similarity, outcomes = OfflineAnswerGenerator(embedder), SimilarityService(embedder), Counter[str]()
    for person in people:
        for question in person.questions:
            reply = await generator.answer(await _build_request(person, question, similarity), discard_text)
            outcomes[_judge_reply(person, question, reply)] += 1
    return outcomes


async def _build_request(person: Person, question: Question, similarity: SimilarityService) -> AnswerRequest:
    """Offer all notes, ranked by embedding and keywords as retrieval ranks them."""
    notes = {f"n{at}": "\n".join(f"- {each}" for each in note.values()) for at, note in enumerate(person.notes)}
    query, index = to_first_person(question.text, [person.name]), KeywordIndex()
    for key, text in notes.items():
        index.add(key, text)
    vectors = await similarity.embed_texts([query, *notes.values()])
    dense = normalise_scores({key: float(vectors[query] @ vectors[text]) for key, text in notes.items()})
    keyword = normalise_scores(index.search(query), floor=0.0)
    ranked = sorted(notes, key=lambda key: -dense[key] - keyword.get(key, 0.0))
    passages = [ChatPassage(Evidence(id=key, source="document", whose="own", quote=notes[key])) for key in ranked]
    return AnswerRequest(question.text, "me", Profile(person="me", name=person.name), NOW, passages)


def _judge_reply(person: Person, question: Question, reply: Reply) -> str:
    if not question.answers:
        return "noise" if reply.evidence else "abstained"
    if reply.kind != "search":
        return "no results"
    return "hit" if any(contains_words(reply.text, person.sentences[each]) for each in question.answers) else "miss"
