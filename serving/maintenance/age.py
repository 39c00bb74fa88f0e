"""Streams in the format of age (age-encryption.org/v1), so that the `age` program can read and write them too."""

import os
from collections.abc import Generator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from io import BufferedIOBase, BufferedReader, BufferedWriter
from pathlib import Path
from typing import IO

import pyrage

from parley.system.compat import WatchedWriter

_HEADERS = (b"age-encryption.org/", b"-----BEGIN AGE ENCRYPTED FILE-----")
_SECRET_KEY_PREFIX = "AGE-SECRET-KEY-1"


@contextmanager
def encrypt_into(output: IO[bytes], recipients: Sequence[str]) -> Generator[IO[bytes]]:
    """Yield a stream whose bytes reach `output` encrypted for each of these public keys.

    Raises:
        ValueError: A recipient is not a public key of age.
        OSError: `output` cannot be written.
    """
    try:
        keys = [pyrage.x25519.Recipient.from_str(recipient) for recipient in recipients]
    except pyrage.RecipientError as cause:  # It is not quoted, because it may be the secret key.
        raise ValueError("A recipient must be a public key from `age-keygen`, which begins with age1.") from cause

    plain, sink = _open_pipe()

    def encrypt() -> None:
        with plain, WatchedWriter(output) as watched:
            pyrage.encrypt_io(plain, watched, keys)

    with ThreadPoolExecutor(1) as pool:
        encryption = pool.submit(encrypt)
        with suppress(BrokenPipeError), sink:  # The pipe breaks if the encryption fails, which tells why.
            yield sink
        encryption.result()


def is_encrypted(file: BufferedReader) -> bool:
    """Return whether a file that has just been opened is in age's binary or armored format."""
    return file.peek().startswith(_HEADERS)


@contextmanager
def decrypt_from(file: BufferedIOBase, identity: Path) -> Generator[IO[bytes]]:
    """Yield the plain bytes of an encrypted file. Read them to their end, or damage may go unnoticed.

    Args:
        identity: A file with secret keys, as `age-keygen` writes it.

    Raises:
        ValueError: `identity` has no key, or none that opens the file.
        OSError: The file is damaged.
    """
    keys = _read_secret_keys(identity)
    plain, sink = _open_pipe()

    def decrypt() -> None:
        try:
            with suppress(BrokenPipeError), sink:  # The pipe breaks if its reader fails, which tells why.
                pyrage.decrypt_io(file, sink, keys)
        except pyrage.DecryptError as cause:
            advice = "Use the secret key of one of its recipients."
            raise ValueError(f"The key in {identity} does not open this file ({cause}). {advice}") from cause

    with ThreadPoolExecutor(1) as pool:
        decryption = pool.submit(decrypt)
        try:
            with plain:
                yield plain
        finally:
            decryption.result()  # If it has failed, the reader has only seen the stream end early.


def _read_secret_keys(identity: Path) -> list[pyrage.x25519.Identity]:
    """Return the keys in a file of `age-keygen`. Raises ValueError if it cannot be read, or has none."""
    try:
        words = identity.read_text(errors="replace").split()
        keys = [pyrage.x25519.Identity.from_str(word) for word in words if word.startswith(_SECRET_KEY_PREFIX)]
    except (OSError, pyrage.IdentityError) as cause:
        raise ValueError(f"The secret key in {identity} cannot be read: {cause}") from cause
    if not keys:
        raise ValueError(f"{identity} has no line that begins with {_SECRET_KEY_PREFIX}. Use the file of `age-keygen`.")
    return keys


def _open_pipe() -> tuple[BufferedReader, BufferedWriter]:
    """Return the reading and the writing end of a new pipe. pyrage needs one, because it copies a stream at once."""
    reading, writing = os.pipe()
    return os.fdopen(reading, "rb"), os.fdopen(writing, "wb")
