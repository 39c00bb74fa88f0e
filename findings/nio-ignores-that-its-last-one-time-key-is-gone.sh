#!/usr/bin/env bash
# matrix-nio 0.26.0: a client replaces its one-time keys if a sync says that one is left, but not if none is.
#
# A sync's count of 0 is treated like a missing count, so should_upload_keys stays False, and sync_forever publishes no
# new keys. nio publishes no fallback key either, so another device finds no key with which to start a session.
# Seen: "1 left: uploads more" and "0 left: uploads none". The responses are written by hand, after the specification.
# Needs Python 3.12.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
python3.12 -m venv "$folder/venv"
"$folder/venv/bin/pip" install --quiet --disable-pip-version-check 'matrix-nio[e2e]==0.26.0' vodozemac==0.10.0
"$folder/venv/bin/python" - <<'PYTHON'
import asyncio

import nio
from nio.store import SqliteMemoryStore


async def uploads_more(left: int) -> bool:
    client = nio.AsyncClient("http://127.0.0.1", config=nio.AsyncClientConfig(store=SqliteMemoryStore))
    client.restore_login("@bot:example.org", "DEVICE", "not-a-token")
    await client.receive_response(nio.KeysUploadResponse(0, client.olm.account.max_one_time_keys))
    assert not client.should_upload_keys

    sync = nio.SyncResponse.from_dict({"next_batch": "s1", "device_one_time_keys_count": {"signed_curve25519": left}})
    assert sync.device_key_count.signed_curve25519 == left
    await client.receive_response(sync)
    print(left, "left: uploads", "more" if client.should_upload_keys else "none")
    return client.should_upload_keys


assert asyncio.run(uploads_more(1))
assert not asyncio.run(uploads_more(0)), "it has changed"
PYTHON
