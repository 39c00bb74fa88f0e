"""Read what a server reports about itself: metrics, outages and the state of connections."""

from typing import Any

from prometheus_client.parser import text_string_to_metric_families

from parley.testing.waiting import wait_for
from tests.e2e.server import ApiClient


def get_connection(client: ApiClient, uid: str) -> dict[str, Any]:
    [result] = client.http.get(f"/people/{uid}/ingestion").raise_for_status().json()["connections"]
    return result


def wait_for_outage(client: ApiClient, *stores: str) -> None:
    """Wait until exactly these stores are reported as unavailable. A slow one may be listed briefly too."""

    def look() -> bool:
        status = client.http.get("/healthz").json().get("stores", {})
        return {name for name, is_up in status.items() if not is_up} == set(stores)

    wait_for(look, f"{stores} are unavailable")


def read_metric(client: ApiClient, name: str, **labels: str) -> float:
    samples = [
        sample for family in text_string_to_metric_families(client.api.get_metrics()) for sample in family.samples
    ]
    return sum(sample.value for sample in samples if sample.name == f"parley_{name}" and sample.labels == labels)
