"""Originals in a folder and in a bucket. To try a storage of your own: PARLEY_TEST_S3='{"bucket": ...}'."""

import os
from collections.abc import Iterator
from copy import replace
from pathlib import Path
from uuid import uuid4

import pytest

from memory.files import bucket
from memory.files.bucket import S3Store
from memory.files.originals import FolderStore, ObjectStore, OriginalStore, iter_originals
from parley.errors import RequestError, SyncError
from parley.settings import S3Settings, Settings
from serving.composition import move_originals
from tests.fakes.s3_storage import S3Storage


@pytest.fixture
def storage() -> Iterator[S3Storage]:
    with (storage := S3Storage()).server:
        yield storage


@pytest.fixture(params=["folder", "bucket"])
def store(request: pytest.FixtureRequest, storage: S3Storage, tmp_path: Path) -> ObjectStore:
    s3 = S3Settings.model_validate_json(own) if (own := os.environ.get("PARLEY_TEST_S3")) else storage.settings
    return FolderStore(tmp_path) if request.param == "folder" else S3Store(replace(s3, prefix=f"{uuid4()}/"))


async def test_put_read_list_and_remove(store: ObjectStore) -> None:
    originals = OriginalStore(store)
    files = [b"", b"one", b"two" * 500_000]
    hashes = [await originals.put(data) for data in files * 2]
    assert [await originals.read(content_hash) for content_hash in hashes] == files * 2
    store.put("ab/tmp-half-written", b"on")
    assert sorted(data for _, data in iter_originals(store)) == files
    for content_hash in hashes:
        await originals.remove(content_hash)
    store.delete("ab/tmp-half-written")
    assert store.list_keys() == []
    with pytest.raises(RequestError, match="no such document"):
        await originals.read_text(hashes[1])


async def test_redaction_purges_all_versions(store: ObjectStore, storage: S3Storage) -> None:
    originals = OriginalStore(store)
    pdf = await originals.put(b"%PDF gout")
    await originals.put_text(pdf, "I have gout.")
    for _ in range(2):
        await originals.redact(pdf, [(7, 11)])
        assert await originals.read_variants(pdf) == {".txt": b"I have     ."}
    assert not storage.holds("gout")


@pytest.mark.parametrize(("wrong", "error_code"), [("bucket", "NoSuchBucket"), ("access_key", "InvalidAccessKeyId")])
def test_misconfiguration_fails_and_opens_breaker(
    storage: S3Storage, monkeypatch: pytest.MonkeyPatch, wrong: str, error_code: str
) -> None:
    monkeypatch.setattr(bucket, "COOLDOWN_S", 3600)
    store = S3Store(storage.settings.model_copy(update={wrong: "other"}))
    for message in [error_code] * bucket.MAX_FAILURES + ["paused"]:
        with pytest.raises(SyncError, match=f"{message}.*PARLEY_S3"):
            store.get("ab/c")
    assert len(storage.server.requests) == bucket.MAX_FAILURES


async def test_local_files_move_to_new_bucket(storage: S3Storage, tmp_path: Path) -> None:
    folder = FolderStore(tmp_path / "originals")
    sha256 = await OriginalStore(folder).put(b"old")
    move_originals(Settings(state=tmp_path, s3=storage.settings))
    assert (await OriginalStore(S3Store(storage.settings)).read(sha256), folder.list_keys()) == (b"old", [])
