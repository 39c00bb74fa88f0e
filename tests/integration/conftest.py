"""What integration tests may ask for."""

import pytest

from tests.certificates import write_self_signed


@pytest.fixture
def one_root(tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> None:
    """Trust only one root certificate, to save time.

    For clients of plain HTTP: each new one would parse all the world's root certificates, and use none.
    """
    monkeypatch.setenv("SSL_CERT_FILE", str(write_self_signed(tmp_path_factory.mktemp("root"), "nobody.example")))
