"""An object store in a bucket of any S3-compatible storage, through boto3."""

import time
from collections.abc import Generator
from contextlib import contextmanager, suppress
from functools import cached_property
from typing import Any

from parley.errors import SyncError
from parley.extras import require_extra
from parley.settings import S3Settings
from parley.system.concurrency import CircuitBreaker

_TIMEOUT_S = 10.0
MAX_FAILURES = 3
COOLDOWN_S = 2.0
_NOT_FOUND_CODES = ("NoSuchKey", "404")  # a HEAD response has no body, so only its status is known


class _NotFound(SyncError):
    """The key does not exist."""


class S3Store:
    """An `ObjectStore` on S3. In a versioned bucket, old versions are deleted too."""

    def __init__(self, settings: S3Settings) -> None:
        require_extra("s3")
        self._settings = settings
        self._breaker = CircuitBreaker(MAX_FAILURES, COOLDOWN_S, time.monotonic)

    def has(self, key: str) -> bool:
        """Return whether the key exists."""
        with suppress(_NotFound), self._guard_request():
            return bool(self._client.head_object(**self._locate(key)))
        return False

    def get(self, key: str) -> bytes | None:
        """Return an object's bytes, or None if the key does not exist."""
        with suppress(_NotFound), self._guard_request():
            return self._client.get_object(**self._locate(key))["Body"].read()
        return None

    def put(self, key: str, data: bytes) -> None:
        """Write an object and delete its earlier versions."""
        with self._guard_request():
            self._client.put_object(**self._locate(key), Body=data)
            self._delete_versions(key)

    def delete(self, key: str) -> None:
        """Delete an object with all its versions, if it exists."""
        with suppress(_NotFound), self._guard_request():
            self._client.delete_object(**self._locate(key))
            self._delete_versions(key)

    def list_keys(self) -> list[str]:
        """List all keys, without the configured prefix."""
        with self._guard_request():
            objects = self._paginate("list_objects_v2", "").search("Contents || `[]`")
            return [entry["Key"].removeprefix(self._settings.prefix) for entry in objects]

    def _delete_versions(self, key: str) -> None:
        """Delete all but the current version. Delete markers go last, or an old version would reappear."""
        if self._is_versioned():
            location = self._locate(key)
            pages = self._paginate("list_object_versions", key).build_full_result()
            older = [entry for entry in pages.get("Versions", ()) if not entry["IsLatest"]]
            for entry in [*older, *pages.get("DeleteMarkers", ())]:
                if entry["Key"] == location["Key"]:
                    self._client.delete_object(**location, VersionId=entry["VersionId"])

    def _is_versioned(self) -> bool:
        """Return whether versioning was ever enabled. Not cached, since that can happen at any time."""
        try:
            return "Status" in self._client.get_bucket_versioning(Bucket=self._settings.bucket)
        except self._client.exceptions.ClientError as error:
            if error.response["Error"]["Code"] != "NotImplemented":
                raise
            return False

    def _paginate(self, operation: str, start: str) -> Any:
        """Return the pages of a listing operation over our keys that begin with `start`."""
        prefix = self._settings.prefix + start
        return self._client.get_paginator(operation).paginate(Bucket=self._settings.bucket, Prefix=prefix)

    def _locate(self, key: str) -> dict[str, Any]:
        """Return the arguments by which boto3 addresses the object with this key."""
        return {"Bucket": self._settings.bucket, "Key": self._settings.prefix + key}

    @cached_property
    def _client(self) -> Any:
        from boto3 import Session  # slow to import
        from botocore.config import Config

        s3 = self._settings
        options = Config(
            connect_timeout=_TIMEOUT_S,
            read_timeout=_TIMEOUT_S,
            retries={"mode": "standard", "total_max_attempts": 2},
            # Trailing checksums are specific to AWS. Readers verify a file against its hash.
            request_checksum_calculation="when_required",
            response_checksum_validation="when_required",
        )
        secret = s3.secret_key.get_secret_value() if s3.secret_key else None
        return Session(s3.access_key, secret).client("s3", s3.region, endpoint_url=s3.endpoint_url, config=options)

    @contextmanager
    def _guard_request(self) -> Generator[None]:
        """Run the block's requests behind the circuit breaker, and raise their errors as `SyncError` or `_NotFound`."""
        from botocore.exceptions import BotoCoreError, ClientError

        if not self._breaker.allow_request():
            raise self._build_error("paused after repeated failures")

        try:
            yield
        except (BotoCoreError, ClientError) as cause:
            code = cause.response["Error"]["Code"] if isinstance(cause, ClientError) else type(cause).__name__
            if code in _NOT_FOUND_CODES:
                self._breaker.record_success()
                raise self._build_error(code, _NotFound) from cause
            self._breaker.record_failure()
            raise self._build_error(code) from cause
        self._breaker.record_success()

    def _build_error(self, reason: str, kind: type[SyncError] = SyncError) -> SyncError:
        """Build the retryable error that says that the bucket is unavailable."""
        return kind(f"The S3 bucket is unavailable ({reason}). Check it, and PARLEY_S3__*.", retryable=True)
