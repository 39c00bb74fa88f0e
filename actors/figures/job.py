"""Read a person's figures for a room, and seal them."""

from collections.abc import Iterable

from actors.figures.llm import read_figures
from actors.figures.offline import look_up_figures
from parley.arguments import Source
from parley.figures import Figure, to_quantity
from parley.llm.job import Job
from parley.text.quantities import is_written

READ_FIGURES = Job("match", llm=read_figures, offline=look_up_figures)


def seal_figures(figures: Iterable[Figure], sources: Iterable[Source]) -> tuple[Figure, ...]:
    """Round every figure that is not written in its own source, among those that the twin may repeat in the room."""
    words, sealed = {each.id: each.text for each in sources}, []
    for figure in figures:
        is_public = False
        if figure.amount is not None and figure.evidence_id in words:
            is_public = is_written(to_quantity(figure.amount, figure.unit), figure.unit, words[figure.evidence_id])
        sealed.append(figure.replace(is_public=is_public).seal())
    return tuple(sealed)
