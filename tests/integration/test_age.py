"""Encrypted streams, against the real `age` program."""

import errno
import os
import shutil
import subprocess
from io import BytesIO
from pathlib import Path
from typing import Any, override

import pytest
from pyrage import x25519

from serving.maintenance import age

PLAIN = os.urandom(200_000)  # several of age's chunks, and more than a pipe holds
KEY = x25519.Identity.generate()


@pytest.fixture
def identity(tmp_path: Path) -> Path:
    (tmp_path / "key.txt").write_text(f"{KEY}\n")
    return tmp_path / "key.txt"


def encrypt(output: BytesIO, *recipients: str) -> bytes:
    with age.encrypt_into(output, recipients or [str(KEY.to_public())]) as stream:
        stream.write(PLAIN)
    return output.getvalue()


def decrypt(encrypted: bytes, identity: Path) -> bytes:
    with age.decrypt_from(BytesIO(encrypted), identity) as stream:
        return stream.read()


@pytest.mark.lacking("" if shutil.which("age") else "Install age.")
@pytest.mark.own_process("It compares with the real `age` program.")
def test_the_age_program_reads_our_files_and_we_read_its(tmp_path: Path) -> None:
    identity = tmp_path / "key.txt"
    subprocess.run(["age-keygen", "-o", identity], check=True)
    recipient = subprocess.check_output(["age-keygen", "-y", identity], text=True).strip()

    ours = encrypt(BytesIO(), str(KEY.to_public()), recipient)
    assert subprocess.check_output(["age", "--decrypt", "--identity", identity], input=ours) == PLAIN

    for options in ([], ["--armor"]):
        subprocess.run(["age", "-r", recipient, "-o", tmp_path / "theirs", *options], input=PLAIN, check=True)
        with (tmp_path / "theirs").open("rb") as file:
            assert age.is_encrypted(file)
            assert decrypt(file.read(), identity) == PLAIN


def test_a_wrong_key_or_a_damaged_file_is_an_error(identity: Path) -> None:
    encrypted = encrypt(BytesIO())
    assert decrypt(encrypted, identity) == PLAIN
    with pytest.raises(OSError, match="decryption error"):
        decrypt(encrypted[:-1], identity)

    identity.write_text(str(x25519.Identity.generate()))
    with pytest.raises(ValueError, match=r"key\.txt does not open"):
        decrypt(encrypted, identity)
    identity.write_text(str(KEY.to_public()))
    with pytest.raises(ValueError, match="AGE-SECRET-KEY"):
        decrypt(encrypted, identity)
    with pytest.raises(ValueError, match="must be a public key"):
        encrypt(BytesIO(), str(KEY))


def test_a_readers_own_error_is_not_hidden(identity: Path) -> None:
    with pytest.raises(LookupError), age.decrypt_from(BytesIO(encrypt(BytesIO())), identity):
        raise LookupError


@pytest.mark.parametrize("space", [1_000, len(PLAIN)], ids=["early", "at the last write"])
def test_a_full_disk_is_an_error(space: int) -> None:
    class Disk(BytesIO):
        @override
        def write(self, data: Any, /) -> int:
            if self.tell() + len(data) > space:
                raise OSError(errno.ENOSPC, "No space left on device")
            return super().write(data)

    with pytest.raises(OSError, match="No space"):
        encrypt(Disk())
