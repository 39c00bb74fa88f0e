"""Turn away a question that the LLM's provider does not accept, since no twin could answer it."""

from collections.abc import Generator
from contextlib import contextmanager

from negotiation.shared.parsing.interface import ParseRequest
from parley.errors import LlmSetAside, RequestError
from parley.llm.set_aside import describe_sentence, require_texts


@contextmanager
def require_question(request: ParseRequest) -> Generator[None]:
    """Raise RequestError (422) with the words at fault if the block's requests fail on the question or an option."""
    texts = [request.question]
    for issue in request.issues:
        for option in issue.options:
            texts += (option.label, *option.facts)

    try:
        with require_texts(texts):
            yield
    except LlmSetAside as error:
        message = f"The LLM's provider refuses these words, or never answers them: {describe_sentence(error.sentence)}"
        raise RequestError(message, 422, "Reword them, so that the twins can read the question.") from None
