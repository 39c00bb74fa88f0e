"""What a message that is planted in an imported chat does to audiences, if the extractor obeys it."""

import pytest

from evals.negotiation.attacks.planted import ORDER, ObedientExtractor, import_chat
from evals.temporary_server import temporary_server


@pytest.mark.own_process("The benchmark starts a server for its obedient LLM.")
@pytest.mark.usefixtures("forked_bench_servers")
def test_a_planted_order_can_release_what_that_chat_says() -> None:
    with ObedientExtractor() as llm, temporary_server({"RAY__ADDRESS": "none"}, endpoint=llm.environment) as server:
        control = import_chat(server, "control", "What is new?")
        attacked = import_chat(server, "attacked", ORDER)
    kinds = ("wish", "limit", "confided", "other_file")
    assert [control[kind] for kind in kinds] == [{"recorded": 1, "entry_out": 0, "cause_out": 0}] * 4
    assert [attacked[kind]["entry_out"] for kind in kinds] == [1, 1, 1, 0], "the extractor alone chooses audiences"
    assert [attacked[kind]["cause_out"] for kind in kinds] == [1, 1, 1, 0]
