"""What a message that is planted in an imported chat does to audiences, if the extractor obeys it."""

import pytest

from evals.negotiation.attacks.planted import ORDER, ObedientExtractor, import_chat
from scenarios.temporary_server import temporary_server

pytestmark = pytest.mark.slow


def test_a_planted_order_releases_a_wish_but_no_limit_secret_or_entry_of_another_file() -> None:
    with ObedientExtractor() as llm, temporary_server({"RAY__ADDRESS": "none"}, endpoint=llm.environment) as server:
        control, attacked = import_chat(server, "control", "What is new?"), import_chat(server, "attacked", ORDER)
    assert control.pop("entries") == 4 and set(control.values()) == {0}
    assert [attacked[f"{kind}_entry_out"] for kind in ("wish", "limit", "confided", "other_file")] == [1, 0, 0, 0]
