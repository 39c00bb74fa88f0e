"""The library that the web page uses, from its makers' npm package. Downloading it needs no Node.js."""

import hashlib
import io
import sys
import tarfile
from dataclasses import dataclass
from pathlib import Path

import httpx

from parley.errors import DownloadError
from parley.system.downloads import install_once

_REGISTRY = "https://registry.example"
_TIMEOUT_S = 60


@dataclass(frozen=True)
class NpmModule:
    """A JavaScript module that imports nothing, so that a browser can load it as it is.

    Attributes:
        sha256: The checksum of the package's archive.
        path: The module's path in the package.
    """

    package: str
    version: str
    sha256: str
    path: str

    def fetch(self) -> Path:
        """Return the module's file, after downloading its package if necessary. Raises `DownloadError`."""
        return install_once(f"{self.package}-{self.version}", self._install) / "package" / self.path

    def _install(self, folder: Path) -> None:
        """Download the package, verify it, and unpack it into a folder. Raises `DownloadError`."""
        print(f"Downloading {self.package} {self.version} from npm", file=sys.stderr)
        url = f"{_REGISTRY}/{self.package}/-/{self.package}-{self.version}.tgz"
        advice = f"Check the network, or copy {folder} from a machine on which `parley download` has run."
        try:
            response = httpx.get(url, follow_redirects=True, timeout=_TIMEOUT_S).raise_for_status()
        except httpx.HTTPError as cause:
            raise DownloadError(f"Cannot download {self.package} from npm ({cause}). {advice}") from cause

        if hashlib.sha256(response.content).hexdigest() != self.sha256:
            raise DownloadError(f"The download of {self.package} does not match its checksum. {advice}")
        with tarfile.open(fileobj=io.BytesIO(response.content)) as archive:
            archive.extractall(folder, filter="data")


MARKDOWN_IT = NpmModule(
    package="markdown-it",
    version="15.2.2",
    sha256="92d558d598622172ea012e7990227dc59199742d0a9dfaed97786ca28b62adfa",
    path="dist/browser/markdown-it.esm.min.mjs",
)
