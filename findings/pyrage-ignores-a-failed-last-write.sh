#!/usr/bin/env bash
# pyrage 1.4.0, the Python binding of age: encrypt_io and encrypt_file report success although their last write failed.
#
# We expected an error whenever the output cannot be written, as from the `age` program. But a last piece under 8 KiB stays
# in a buffer whose failure is ignored. On a disk that fills up just then, the file is cut off and cannot be decrypted.
# An earlier failure is reported, and decrypt_io reports both.
# Takes under a minute. Needs Python 3.12 and Linux.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
python3.12 -m venv "$folder/venv"
"$folder/venv/bin/pip" install --quiet --disable-pip-version-check pyrage==1.4.0
cd "$folder"
venv/bin/python - <<'PYTHON'
from io import BytesIO
from pathlib import Path

import pyrage

key = pyrage.x25519.Identity.generate()
recipients = [key.to_public()]
Path("small").write_bytes(bytes(1_000))
Path("large").write_bytes(bytes(100_000))
encrypted = pyrage.encrypt(bytes(1_000), recipients)
full = open("/dev/full", "wb", buffering=0)  # Every write fails with "No space left on device".
calls = {
    "encrypt_io, 1 kB": lambda: pyrage.encrypt_io(BytesIO(bytes(1_000)), full, recipients),
    "encrypt_file, 1 kB": lambda: pyrage.encrypt_file("small", "/dev/full", recipients),
    "encrypt_file, 100 kB": lambda: pyrage.encrypt_file("large", "/dev/full", recipients),
    "decrypt_io, 1 kB": lambda: pyrage.decrypt_io(BytesIO(encrypted), full, [key]),
}
results = []
for name, call in calls.items():
    try:
        call()
        results.append("success")
    except (OSError, pyrage.EncryptError):
        results.append("error")
    print(f"{name}, to a full disk: {results[-1]}")
assert results == ["success", "success", "error", "error"], "it has changed"
PYTHON
