"""One bucket of S3 on 127.0.0.1, after Amazon's API reference. It keeps versions, and lists two keys a page."""

import threading
from urllib.parse import unquote
from uuid import uuid4

from parley.settings import S3Settings
from tests.fakes.http_server import Answer, HttpServer, Request

BUCKET = "parley"
ACCESS_KEY = "a-key"


class S3Storage:
    """`versions`: by key and id, oldest first; None is a delete marker."""

    def __init__(self) -> None:
        self.server = HttpServer(self._answer)
        self.versions: dict[str, dict[str, bytes | None]] = {}
        self._lock = threading.Lock()

    @property
    def settings(self) -> S3Settings:
        return S3Settings(bucket=BUCKET, endpoint_url=self.server.base_url, access_key=ACCESS_KEY, secret_key="secret")

    @property
    def environment(self) -> dict[str, str]:
        given = self.settings.model_dump(mode="json", exclude_unset=True)
        return {f"PARLEY_S3__{name.upper()}": value for name, value in given.items()}

    def holds(self, word: str) -> bool:
        """Return whether any version of any object contains the word."""
        with self._lock:
            return any(
                word.encode() in (data or b"") for version in self.versions.values() for data in version.values()
            )

    def _answer(self, request: Request) -> Answer:
        bucket, _, key = unquote(request.path[1:]).partition("/")
        if f"Credential={ACCESS_KEY}/" not in request.headers["authorization"]:
            return _error(403, "InvalidAccessKeyId")
        if bucket != BUCKET:
            return _error(404, "NoSuchBucket")
        with self._lock:
            return self._object(request, key) if key else Answer(body=self._bucket(request).encode())

    def _object(self, request: Request, key: str) -> Answer:
        if request.method in ("GET", "HEAD"):
            return _error(404, "NoSuchKey") if (data := self._latest(key)) is None else Answer(body=data)
        if id := request.query.get("versionId"):
            self.versions[key].pop(id, None)
        else:
            self.versions.setdefault(key, {})[uuid4().hex] = request.body if request.method == "PUT" else None
        return Answer(200 if request.method == "PUT" else 204)

    def _latest(self, key: str) -> bytes | None:
        return next(reversed(self.versions.get(key, {}).values()), None)

    def _bucket(self, request: Request) -> str:
        if "?versioning" in request.target:
            return _xml("VersioningConfiguration", Status="Enabled")
        keys = sorted(key for key in self.versions if key.startswith(request.query["prefix"]))
        if "?versions" in request.target:
            rows = (
                _xml("DeleteMarker" if data is None else "Version", Key=key, VersionId=id, IsLatest=age == 0)
                for key in keys
                for age, (id, data) in enumerate(reversed(self.versions[key].items()))
            )
            return _xml("ListVersionsResult", *rows)
        start = request.query.get("continuation-token", "")
        keys = [key for key in keys if key >= start and self._latest(key) is not None]
        more = {"IsTruncated": True, "NextContinuationToken": keys[2]} if keys[2:] else {}
        return _xml("ListBucketResult", *(_xml("Contents", Key=key) for key in keys[:2]), **more)


def _xml(tag: str, *inner: str, **fields: str | bool) -> str:
    leaves = (_xml(name, value if isinstance(value, str) else str(value).lower()) for name, value in fields.items())
    return f"<{tag}>{''.join([*inner, *leaves])}</{tag}>"


def _error(status: int, code: str) -> Answer:
    return Answer(status, _xml("Error", Code=code).encode(), "application/xml")
