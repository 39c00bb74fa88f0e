"""What Google's consent flow refuses, against a local server that implements its protocol."""

import httpx

from tests.e2e.server import ApiClient, assert_problem
from tests.fakes.google_api import REFRESH


def test_a_code_works_once_and_only_with_its_own_ticket(client: ApiClient) -> None:
    own, foreign = (f"/people/{client.create_person(uid)}" for uid in ("consenting", "intruding"))

    def consent() -> dict[str, str]:
        started = client.api.start_source_consent(
            "consenting", "google_calendar", redirect_uri="https://parley.example/"
        )
        location = httpx.get(started.url, trust_env=False).headers["location"]
        return {"ticket": started.ticket, **httpx.URL(location).params}

    def connect(person: str, consent: dict[str, str]) -> httpx.Response:
        return client.http.put(f"{person}/sources/google_calendar/primary", json={"consent": consent})

    first = consent()
    second = consent()
    assert_problem(connect(foreign, first), 409)
    assert_problem(client.http.put(f"{own}/sources/website/a.example", json={"consent": first}), 409)
    assert_problem(connect(own, first | {"state": second["state"]}), 409)
    assert_problem(connect(own, first | {"ticket": "forged"}), 409)
    assert_problem(connect(own, first | {"code": second["code"]}), 422)  # PKCE
    assert REFRESH not in connect(own, first).raise_for_status().text
    assert_problem(connect(own, first), 422)
    client.http.delete("/people/consenting/sources/google_calendar/primary").raise_for_status()
