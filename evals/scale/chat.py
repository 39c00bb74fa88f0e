"""Chat questions for measurements of speed."""

from collections.abc import Iterator

from evals.prose import ProseGenerator


def generate_questions(prose: ProseGenerator) -> Iterator[str]:
    """Yield questions about tastes and events. None is repeated, so no cache can answer them."""
    seen: set[str] = set()
    while True:
        question = prose.make_question()
        if question not in seen:
            seen.add(question)
            yield question
