"""Outlook's .msg files, built byte by byte: a compound file of small streams ([MS-CFB])."""

import struct
from datetime import UTC, datetime, timedelta

_FREE = 0xFFFFFFFF
_END = 0xFFFFFFFE
_FAT = 0xFFFFFFFD
_SECTOR = 512
_SMALL = 64


def msg(fields: dict[str, str | bytes], sent: datetime | None = None) -> bytes:
    """Build an Outlook .msg file from fields by their tags: "1000" is the body, "0C1A" the sender."""
    streams = {
        f"__substg1.0_{tag}{'001F' if isinstance(value, str) else '0102'}": value.encode("utf-16-le")
        if isinstance(value, str)
        else value
        for tag, value in fields.items()
    }
    ticks = (sent - datetime(1601, 1, 1, tzinfo=UTC)) // timedelta(microseconds=1) * 10 if sent else 0
    streams["__properties_version1.0"] = bytes(32) + (struct.pack("<IIQ", 0x00390040, 6, ticks) if sent else b"")
    return _compound(streams)


def msg_without_unicode(body: bytes, code_page: int) -> bytes:
    properties = bytes(32) + struct.pack("<IIQ", 0x3FDE0003, 6, code_page)
    return _compound({"__substg1.0_1000001E": body, "__properties_version1.0": properties})


def _compound(streams: dict[str, bytes]) -> bytes:
    """Pack the streams into a compound file.

    One table of sectors first, then the directory, the table of small sectors, and the small sectors.
    """
    small = b""
    chains = list[int]()
    entries = list[bytes]()
    for number, (name, content) in enumerate(streams.items(), 1):
        count = -(-len(content) // _SMALL)
        start = len(chains) if count else _END
        chains += [*range(len(chains) + 1, len(chains) + count), _END][:count] if count else []
        small += content.ljust(count * _SMALL, b"\x00")
        following = number + 1 if number < len(streams) else _FREE
        entries.append(_entry(name, 2, following, _FREE, start, len(content)))
    parts = [b"", _pad_to_sector(struct.pack(f"<{len(chains)}I", *chains), b"\xff"), _pad_to_sector(small, b"\x00")]
    directory = -(-(len(entries) + 1) * 128 // _SECTOR)
    begins = 1 + directory + len(parts[1]) // _SECTOR
    parts[0] = _pad_to_sector(_entry("Root Entry", 5, _FREE, 1, begins, len(small)) + b"".join(entries), b"\x00")
    table = [_FAT]
    for part in parts:
        table += [*range(len(table) + 1, len(table) + len(part) // _SECTOR), _END]
    head = struct.pack("<8s16xHHHHH6xIII4xIIIII", _MAGIC, 62, 3, 0xFFFE, 9, 6, 0, 1, 1, 4096, 1 + directory, 1, _END, 0)
    head += struct.pack("<I", 0).ljust(436, b"\xff")
    return head + _pad_to_sector(struct.pack(f"<{len(table)}I", *table), b"\xff") + b"".join(parts)


_MAGIC = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"


def _entry(name: str, kind: int, right: int, child: int, start: int, size: int) -> bytes:
    written = (name + "\x00").encode("utf-16-le")
    return struct.pack("<64sHBBIII36xIQ", written, len(written), kind, 1, _FREE, right, child, start, size)


def _pad_to_sector(content: bytes, with_: bytes) -> bytes:
    return content + with_ * (-len(content) % _SECTOR)
