"""Each test fails once its workaround in `parley.system.compat` is unnecessary. Delete both when that happens."""

import inspect
from io import BytesIO
from unittest.mock import Mock

import pyrage
import pytest

from parley.system import compat


def test_ray_still_replaces_a_loopback_node_address(monkeypatch: pytest.MonkeyPatch) -> None:
    from ray._private import ray_constants, services

    monkeypatch.setattr(services, "get_node_ip_address", lambda: "192.0.2.1")
    assert services.resolve_ip_for_localhost("127.0.0.1") == "192.0.2.1"
    assert ray_constants.ENABLE_RAY_CLUSTERS_ENV_VAR in compat.RAY_LOOPBACK_ENVIRONMENT


def test_serve_replicas_still_bind_all_interfaces() -> None:
    from ray.serve._private import replica

    assert 'add_port_to_grpc_server(self._server, "[::]:0")' in inspect.getsource(replica)


def test_pyrage_still_ignores_a_failed_last_write() -> None:
    full = Mock(write=Mock(side_effect=OSError))
    pyrage.encrypt_io(BytesIO(b"short"), full, [pyrage.x25519.Identity.generate().to_public()])
    assert full.write.called


def test_nio_still_ignores_that_no_one_time_key_is_left() -> None:
    from nio.client import base_client

    assert "if response.device_key_count.signed_curve25519:" in inspect.getsource(base_client)


def test_nio_still_marks_a_room_as_busy_outside_of_the_block_that_frees_it() -> None:
    from nio import AsyncClient

    marked = inspect.getsource(AsyncClient.share_group_session).partition("= AsyncioEvent()")[2]
    assert "await" in marked.partition("try:")[0]


def test_nio_still_lets_errors_of_its_decryption_through() -> None:
    from nio.crypto import Olm

    assert "except (vodozemac.OlmDecryptionException, vodozemac.DecodeException)" in inspect.getsource(Olm.decrypt)


def test_any_failure_of_nios_decryption_leaves_an_event_encrypted() -> None:
    client = Mock()
    client.olm.handle_to_device_event.side_effect = client.olm.decrypt_megolm_event.side_effect = RuntimeError
    compat.contain_nio_errors(client, LookupError)

    assert client.olm.handle_to_device_event("event") is None
    with pytest.raises(LookupError):
        client.olm.decrypt_megolm_event("event")


def test_mem0_still_downloads_a_spacy_model(monkeypatch: pytest.MonkeyPatch) -> None:
    from mem0.utils import lemmatization, spacy_models

    downloads: list[str] = []
    monkeypatch.setattr("spacy.util.is_package", set[str]().__contains__)
    monkeypatch.setattr("spacy.cli.download", downloads.append)
    monkeypatch.setattr(spacy_models, "_nlp_lemma", None)
    compat.disable_mem0_spacy()
    assert spacy_models.get_nlp_full() is spacy_models.get_nlp_lemma() is None
    assert downloads == []

    monkeypatch.setattr(spacy_models, "_load_failed_lemma", False)
    lemmatization.lemmatize_for_bm25("hello")
    assert downloads == ["en_core_web_sm"]


def test_mem0_still_has_no_switch_for_its_history() -> None:
    from mem0.configs.base import MemoryConfig

    options = {name: field.annotation for name, field in MemoryConfig.model_fields.items() if "history" in name}
    assert options == {"history_db_path": str}
