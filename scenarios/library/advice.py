"""A twin's advice to its own person, and the choice from which it learns."""

from typing import override

from actors.advising.choices import record_choice
from actors.advising.text import describe_advice, summarise_advice
from parley.rooms.recommendations import RecommendationRecord
from parley.text.controls import strip_control_characters
from scenarios.library.in_memory.twin import InMemoryTwin
from scenarios.library.problems import explain_bad_input
from scenarios.library.runtime import run_blocking


class Recommendation:
    """What a twin advises. It prints with its reasons, which are for its person alone.

    Attributes:
        best: The recommended option. None if the twin does not know, or if everything is ruled out.
        scores: By option, best first: a score from 0 to 5, or None if the twin does not know. A veto is 0.
        record: The same in full, with the twin's verdict on each option.
    """

    def __init__(self, twin: InMemoryTwin, record: RecommendationRecord) -> None:
        self._twin = twin
        self.record = record
        self.best = record.recommended.option.label if record.recommended else None
        self.scores = {advice.option.label: advice.verdict.expected_score for advice in record.advice}

    def choose(self, option: str, *, why: str = "") -> None:
        """Tell the twin which option its person took, and why, so that it learns. Choosing again replaces that.

        Raises:
            ValueError: The option is not among `scores`.
            LlmError: The choice counts, but the LLM could not read the reason. Repeat the call.
        """
        labels = {label.casefold(): label for label in self.scores}
        label = labels.get(str(option).strip().casefold())
        if label is None:
            raise ValueError(f"{option!r} is not one of {list(self.scores)}. To choose it, ask with it in `options`.")

        with explain_bad_input():
            run_blocking(self._twin.learn_choice(record_choice(self.record, label, why, self._twin.tick())))

    @override
    def __repr__(self) -> str:
        return strip_control_characters(
            "\n".join([summarise_advice(self.record), *map(describe_advice, self.record.advice)])
        )
