"""Split an upload into the files to parse.

Media in a zip is skipped by name, without being read. Multi-file exports (X, LinkedIn) stay together as one zip.
Several mails become one mailbox, and every other member becomes a separate file.
"""

import mimetypes
import re
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence, Set
from functools import partial
from io import BytesIO
from pathlib import PurePosixPath
from typing import BinaryIO, NamedTuple

from ingestion.folders import SINGLE_MAIL_SUFFIXES
from ingestion.parsers.archives import MAX_BYTES, Archive, is_zip, repack_members
from ingestion.parsers.assistants import (
    AssistantJsonParser,
    ClaudeMemoryParser,
    GeminiPageParser,
    read_team,
    split_conversations,
)
from ingestion.parsers.base import ArchiveParser, Parser, RejectedInputError, UnpackedFile
from ingestion.parsers.calendars.ics import IcsParser
from ingestion.parsers.chats.telegram import TelegramHtmlParser, TelegramJsonParser
from ingestion.parsers.chats.whatsapp import WhatsAppParser
from ingestion.parsers.documents.webpage import WebPageParser
from ingestion.parsers.mail.mailboxes import merge_mails, split_mailbox
from ingestion.parsers.mail.messages import EmailParser
from ingestion.parsers.media.parsers import AUDIO_SUFFIXES, PICTURE_SUFFIXES
from ingestion.parsers.office.parser import OFFICE_SUFFIXES
from ingestion.parsers.pdf.parser import PdfParser
from ingestion.parsers.registry import PARSERS, find_parser, validate_file

MAX_PARTS = 2_000
MAX_UNPACKED_BYTES = 10 * MAX_BYTES  # Includes the bytes read only to detect formats.
_MAX_DEPTH = 2  # zips within zips
_SNIFF_BYTES = 1 << 20
_MEDIA_TYPES = ("image", "audio", "video", "font")
_JUNK = ("__macosx", "thumbs.db", "desktop.ini")
_INDEX_PAGES = ("archive_browser.html", "your archive.html", "start_here.html", "export_results.html")
"""Viewer pages of an export. If one is present, all HTML pages but notes count as generated."""

_DATA_FOLDERS = ("data", "messages")  # X and Discord put a README next to these folders.
_DATA_SUFFIXES = (".json", ".js", ".csv", ".xml")
_MAILBOX_NAME = "Mails.mbox"
_UNKNOWN = "unsupported file type"

_ASSISTANT_PARSERS = (AssistantJsonParser, ClaudeMemoryParser, GeminiPageParser)
_ACCOUNT_FILES = ("chat.html", "user.json", "users.json")  # ChatGPT and Claude put these beside the conversations.
_EXPORT_FOLDERS = frozenset({"Takeout", "export_data"})  # Google's and Grok's.
_ASSISTANTS_PART = "part of an assistant's export, author unknown"
_NEVER_OWN = re.compile(
    r"""(?:^|/)(?:
        (?:frames|artifact_data)-\d{3}[^/]*\.zip$ | artifacts/[0-9a-f-]{36}/  # what Claude wrote
      | file[-_](?:[\w-]+\.dat$ | (?=[a-zA-Z]*\d)[a-zA-Z0-9]{22}) | [^/]*-files-\d{4}\.zip$  # ChatGPT's attachments
      | chat-[0-9a-f-]+-files/ | prod-mc-asset-server/  # Le Chat's and Grok's
      | Takeout/NotebookLM/
    )""",
    re.VERBOSE,
)
"""Paths of what an assistant wrote or was shown. A part of an export may hold nothing else that gives it away."""

_EXPORT_FOLDER = re.compile(
    r"""(?:.*/)?(?:
        (?=conversations-\d{3}\.json$ | conversation_asset_file_names\.json$ | User\ Online\ Activity/)  # OpenAI's
      | artifacts/(?=[^/]+/artifact\.json$)  # Claude's
      | Takeout/(?:(?!Drive/)[^/]+/)?[^/]*Gemini[^/]*/  # Google translates all but these names.
    )""",
    re.VERBOSE,
)
"""Matches the start of a path that shows it to be the folder of an assistant's export."""

_SINGLE_FILE_PARSERS = (WhatsAppParser, PdfParser, IcsParser)
"""Parsers that would claim a whole zip because of one member."""

type _Splitter = Callable[[BinaryIO, int], Iterator[bytes]]

_SPLITTERS: dict[type[Parser], _Splitter] = {
    EmailParser: split_mailbox,
    AssistantJsonParser: split_conversations,
}
"""How files over the size limit are divided."""


class _Member(NamedTuple):
    """A file in a zip, and the parser that accepts it."""

    name: str
    parser: Parser


def merge_mail_folders(files: Sequence[tuple[str, BinaryIO]]) -> list[tuple[str, BinaryIO]]:
    """Return an upload's (name, content) pairs, with one mailbox in place of the mails that come from folders.

    A mail without a folder in its name was chosen by itself, and stays a file of its own.
    """
    mails = [(name, file) for name, file in files if "/" in name and name.lower().endswith(SINGLE_MAIL_SUFFIXES)]
    if len(mails) < 2:
        return list(files)
    pieces = merge_mails(((name, file.read(MAX_BYTES)) for name, file in mails), MAX_BYTES)
    merged = set(mails)
    others = [named for named in files if named not in merged]
    return [*others, (_MAILBOX_NAME, BytesIO(b"".join(pieces)))]


def find_assistant_folders(names: Iterable[str]) -> set[PurePosixPath]:
    """Return the folders that hold an AI assistant's export, going by the paths of the files."""
    return {PurePosixPath(match[0]) for match in map(_EXPORT_FOLDER.match, names) if match}


class Unpacker:
    """Streams the files contained in one upload."""

    def __init__(
        self, name: str, file: BinaryIO, limit: int, depth: int = 0, exports: Set[PurePosixPath] = frozenset()
    ) -> None:
        """Wrap a seekable file. `limit` is the maximum size in bytes of each contained file.

        If it is in one of the folders of assistants' `exports`, only conversations and memories are read from it.
        """
        self._is_in_export = not exports.isdisjoint(PurePosixPath(name).parents)
        self.name = name
        self._file = file
        self._limit = limit
        self._depth = depth
        self._skipped: dict[str, list[str]] = defaultdict(list)
        self._nested_warnings: list[str] = []

    @property
    def left_out(self) -> tuple[str, ...]:
        """Warnings about skipped members, complete once `iter_files` is exhausted."""
        message = (
            f"Left out of {self.name!r}: {_summarize_names(names)} ({reason})."
            for reason, names in self._skipped.items()
            if names
        )
        return (*message, *self._nested_warnings)

    def iter_files(self) -> Iterator[UnpackedFile]:
        """Yield the upload itself, the supported members of a zip, or the pieces of a large export.

        Raises:
            RejectedInputError: If a zip cannot be opened, or has no supported files or too many. Also if the file
                is what an assistant wrote or was shown.
        """
        data = self._read_up_to_limit()
        is_plain = not is_zip(data) or self.name.lower().endswith(OFFICE_SUFFIXES)
        is_beside = is_plain and self._is_in_export and not isinstance(find_parser(self.name, data), _ASSISTANT_PARSERS)
        if is_beside or _NEVER_OWN.search(self.name):
            problem = f"{self.name!r} is left out: it is what an assistant wrote, or was shown."
            raise RejectedInputError("unsupported_type", problem, "Upload a file of your own alone, under a new name.")
        if is_plain:
            yield from self._unpack_plain_file(data)
            return

        archive = Archive(self.name, self._file, MAX_UNPACKED_BYTES)
        names = [name for name in archive.names() if not self._skip_by_name(name)]
        zip_data = data if len(data) <= self._limit else None

        count = 0
        for part in self._unpack_archive(archive, names, zip_data):
            count += 1
            if count > MAX_PARTS:
                raise RejectedInputError(
                    "too_large", f"{self.name!r} holds more than {MAX_PARTS:,} files to read.", "Split it."
                )
            yield part

        if not count:
            raise self._no_files_error()

    def _unpack_plain_file(self, data: bytes) -> Iterator[UnpackedFile]:
        """Yield an upload that is no zip: in pieces if it is too large and can be split, and otherwise whole."""
        for kind in _SPLITTERS if len(data) > self._limit else ():
            if kind().can_parse(self.name, data):
                self._file.seek(0)
                yield from self._name_pieces(self.name, _SPLITTERS[kind](self._file, self._limit))
                return
        yield self._validate(self.name, data)

    def _name_pieces(self, name: str, pieces: Iterable[bytes]) -> Iterator[UnpackedFile]:
        """Yield the pieces of a large export, named "(part 2)" and so on after the first."""
        path = PurePosixPath(name)
        for number, data in enumerate(pieces, 1):
            part = path.with_stem(f"{path.stem} (part {number})") if number > 1 else path
            yield self._validate(str(part), data)

    def _read_up_to_limit(self) -> bytes:
        """Read the upload from its start, up to one byte beyond the limit, which shows that it is too large."""
        self._file.seek(0)
        return self._file.read(self._limit + 1)

    def _validate(self, name: str, data: bytes) -> UnpackedFile:
        """Wrap data as an unpacked file. If it is rejected, the file has the error in place of the data."""
        try:
            validate_file(name, data, self._limit)
        except RejectedInputError as error:
            return UnpackedFile(name, b"", error)
        return UnpackedFile(name, data)

    def _skip_by_name(self, name: str) -> bool:
        """Return whether a member is media, a system file or an assistant's. Note all but the second as left out."""
        path = PurePosixPath(name)
        is_hidden = any(part.startswith(".") for part in path.parts) and not _is_in_maildir(path)
        if is_hidden or any(part.lower() in _JUNK for part in path.parts):
            return True
        media_type = (mimetypes.guess_type(name)[0] or "").partition("/")[0]
        if media_type in _MEDIA_TYPES or name.lower().endswith(PICTURE_SUFFIXES + AUDIO_SUFFIXES):
            self._skipped["media files"].append(name)
            return True
        if _NEVER_OWN.search(name):
            self._skipped[_ASSISTANTS_PART].append(name)
            return True
        return False

    def _unpack_archive(self, archive: Archive, names: list[str], zip_data: bytes | None) -> Iterator[UnpackedFile]:
        """Yield a multi-file export, such as X's, as one zip, and the members outside its folder as separate files.

        `zip_data` is the zip itself, or None if it is too large to store unchanged.
        """
        export = _find_export(archive, names, zip_data)
        if export is not None:
            data, folder, members = export
            yield self._validate(self.name, data)
            beside = {name for name in names if name.startswith(folder)} - set(members)
            self._skipped["unused parts of the export"] += sorted(beside)
            names = [name for name in names if not name.startswith(folder)]
        elif zip_data is not None and not self.name.lower().endswith(".zip"):  # A zip-based format such as .epub.
            yield self._validate(self.name, zip_data)
            return
        yield from self._unpack_members(archive, names, zip_data)

    def _unpack_members(self, archive: Archive, names: Sequence[str], zip_data: bytes | None) -> Iterator[UnpackedFile]:
        """Yield a zip's members as separate files, except for attachments, duplicates and generated pages."""
        members: list[_Member] = []
        zips = [name for name in names if name.lower().endswith(".zip")]
        for name in (name for name in names if not name.lower().endswith(".zip")):
            try:
                parser = self._find_parser(archive, name)
            except RejectedInputError as error:  # Encrypted, damaged or a zip bomb.
                yield UnpackedFile(name, b"", error)
                continue
            if parser is not None:
                members.append(_Member(name, parser))

        exports = {PurePosixPath()} if self._is_in_export else find_assistant_folders(archive.names())
        exports |= {PurePosixPath(member.name).parent for member in members if _is_assistant_export(member, names)}
        for name in zips:
            yield from self._unpack_nested(archive, name, exports)

        members = list(self._skip_assistant_files(members, exports))
        chats = [member for member in members if _is_chat(member.parser)]
        chats = [chat for chat in chats if not self._skip_duplicate_chat(chat, members)]
        others = [member for member in members if not _is_chat(member.parser)]

        attachments: set[str] = set()
        for chat in chats:
            part = self._read_member(archive, chat.name)
            attachments |= {member.name for member in others if _is_attachment(member.name, part.data)}
            alone = len(chats) == 1 and len(attachments) == len(others)
            yield self._keep_zipped(archive, chat, zip_data) if alone and part.error is None else part
        self._skipped["sent in a chat, author unknown"] += sorted(attachments)

        rest = list(self._skip_generated([member for member in others if member.name not in attachments]))
        mails = [member.name for member in rest if self._is_small_mail(archive, member)]
        if len(mails) > 1:
            files = ((name, archive.read(name, self._limit)) for name in sorted(mails))
            yield from self._name_pieces(_MAILBOX_NAME, merge_mails(files, self._limit))
            rest = [member for member in rest if not self._is_small_mail(archive, member)]

        for member in rest:
            if team := self._read_team(archive, member):
                yield from self._split_member(archive, member.name, partial(split_conversations, team=team))
            elif type(member.parser) in _SPLITTERS and archive.size(member.name) > self._limit:
                yield from self._split_member(archive, member.name, _SPLITTERS[type(member.parser)])
            else:
                yield self._read_member(archive, member.name)

    def _is_small_mail(self, archive: Archive, member: _Member) -> bool:
        """Return whether a member holds one or more mails, and need not be split."""
        return isinstance(member.parser, EmailParser) and archive.size(member.name) <= self._limit

    def _read_team(self, archive: Archive, member: _Member) -> dict[str, str]:
        """Return the users in the `users.json` beside an AI assistant's conversations, by ID, or {} if there is none.

        That file is then no longer reported as left out.
        """
        users = str(PurePosixPath(member.name).with_name("users.json"))
        if not isinstance(member.parser, AssistantJsonParser) or users not in archive.names():
            return {}
        self._skipped[_UNKNOWN] = [name for name in self._skipped[_UNKNOWN] if name != users]
        return read_team(archive.read(users, self._limit))

    def _skip_assistant_files(self, members: Sequence[_Member], folders: Set[PurePosixPath]) -> Iterator[_Member]:
        """Yield the members, but note the other files in the `folders` of assistants' exports as left out instead.

        They are its viewer, what it wrote and what it was shown. A conversation that is saved among notes is no export.
        Memories of several accounts are a team's, and describe colleagues too.
        """
        memories = [member for member in members if isinstance(member.parser, ClaudeMemoryParser)]
        for member in members:
            if len(memories) > 1 and member in memories:
                self._skipped["an assistant's memories of several people"].append(member.name)
            elif isinstance(member.parser, _ASSISTANT_PARSERS) or folders.isdisjoint(
                PurePosixPath(member.name).parents
            ):
                yield member
            else:
                self._skipped[_ASSISTANTS_PART].append(member.name)

    def _skip_duplicate_chat(self, page: _Member, members: Sequence[_Member]) -> bool:
        """Return whether a Telegram HTML page has a fuller JSON counterpart. If so, note it as left out."""
        folders = [
            member.name.rpartition("/")[0] for member in members if isinstance(member.parser, TelegramJsonParser)
        ]
        is_duplicate = isinstance(page.parser, TelegramHtmlParser) and any(map(page.name.startswith, folders))
        self._skipped["the same chat is included as JSON"] += [page.name] if is_duplicate else []
        return is_duplicate

    def _split_member(self, archive: Archive, name: str, split: _Splitter) -> Iterator[UnpackedFile]:
        """Yield the pieces of a member, or a file with an error if it cannot be unpacked."""
        try:
            if archive.is_bomb(name):
                raise RejectedInputError(
                    "too_large", f"{name!r} in {self.name!r} is too large when unpacked.", "Send it unpacked."
                )
            with archive.open(name) as file:
                yield from self._name_pieces(name, split(file, self._limit))
        except RejectedInputError as error:
            yield UnpackedFile(name, b"", error)

    def _find_parser(self, archive: Archive, name: str) -> Parser | None:
        """Return the parser for a member. If it is empty or of an unknown type, note it as left out and return None."""
        large = archive.size(name) > self._limit
        data = archive.read_head(name, _SNIFF_BYTES) if large else archive.read(name, self._limit)
        if not data.strip():
            self._skipped["empty"].append(name)
            return None

        try:
            return find_parser(name, data)
        except RejectedInputError:
            self._skipped[_UNKNOWN].append(name)
            return None

    def _read_member(self, archive: Archive, name: str) -> UnpackedFile:
        """Read a member whole. If it is too large or rejected, the file has the error in place of the data."""
        if archive.size(name) > self._limit:
            message = f"{name!r} in {self.name!r} has {archive.size(name):,} bytes; the limit is {self._limit:,}."
            return UnpackedFile(name, b"", RejectedInputError("too_large", message, "Export less of it at once."))
        try:
            return self._validate(name, archive.read(name, self._limit))
        except RejectedInputError as error:
            return UnpackedFile(name, b"", error)

    def _keep_zipped(self, archive: Archive, chat: _Member, zip_data: bytes | None) -> UnpackedFile:
        """Return a zip's only chat as a zip if its parser supports that, and otherwise unpacked.

        The zip's name identifies the chat.
        """
        data = repack_members(archive, [chat.name], self._limit) if zip_data is None else zip_data
        if chat.parser.can_parse(self.name, data):
            return self._validate(self.name, data)
        return self._read_member(archive, chat.name)

    def _unpack_nested(self, archive: Archive, name: str, exports: Set[PurePosixPath]) -> Iterator[UnpackedFile]:
        """Yield the files of a zip within the zip, or one with an error if it is too large, too deep or rejected."""
        if self._depth >= _MAX_DEPTH or archive.size(name) > self._limit:
            message = f"{name!r} in {self.name!r} is a zip too large, or too deep inside, to be opened."
            yield UnpackedFile(name, b"", RejectedInputError("too_large", message, "Upload it by itself."))
            return

        try:
            inner = Unpacker(name, BytesIO(archive.read(name, self._limit)), self._limit, self._depth + 1, exports)
            yield from inner.iter_files()
            self._nested_warnings += inner.left_out
        except RejectedInputError as error:
            yield UnpackedFile(name, b"", error)

    def _skip_generated(self, members: Sequence[_Member]) -> Iterator[_Member]:
        """Yield the members, but note an export's README and viewer pages as left out: the user did not write them."""
        unknown = set(self._skipped.get(_UNKNOWN, ()))
        has_data = any(name.lower().endswith(_DATA_SUFFIXES) for name in unknown)
        has_index = any(member.name.lower().endswith(_INDEX_PAGES) for member in members)

        for member in members:
            path = PurePosixPath(member.name)
            is_readme = has_data and path.name == "README.txt"
            # Google Keep saves each note both as a page and as JSON, in a folder whose name may be translated.
            is_note = path.parent.name == "Keep" or str(path.with_suffix(".json")) in unknown
            if is_readme or (has_index and isinstance(member.parser, WebPageParser) and not is_note):
                self._skipped["generated by the exporting program"].append(member.name)
            else:
                yield member

    def _no_files_error(self) -> RejectedInputError:
        """Build the error for a zip without any supported file, which lists what was left out."""
        message = " ".join(self.left_out) or "It is empty."
        advice = "Upload a supported export, or upload text files individually."
        return RejectedInputError("unsupported_type", f"{self.name!r} contains no supported files. {message}", advice)


def _find_export(
    archive: Archive, names: Sequence[str], zip_data: bytes | None
) -> tuple[bytes, str, Sequence[str]] | None:
    """Recognise a multi-file export, such as X's or LinkedIn's. Return its zip, root folder and members, or None.

    If `zip_data` is None because the upload is too large, the needed members are zipped anew.
    """
    everything: bytes | None = zip_data
    for parser in PARSERS:
        if isinstance(parser, _SINGLE_FILE_PARSERS):
            continue
        if isinstance(parser, ArchiveParser):
            members = parser.select_members(names)
            data = (zip_data or repack_members(archive, members, MAX_BYTES)) if members else b""
        else:
            members = names
            if everything is None and sum(map(archive.size, names)) <= MAX_BYTES:
                everything = repack_members(archive, names, MAX_BYTES)
            data = everything or b""

        if data and parser.can_parse(archive.name, data):
            return data, _find_export_root(members) if members is not names else "", members
    return None


def _find_export_root(members: Iterable[str]) -> str:
    """Return the members' common folder above any data folder, with a trailing slash, or ""."""
    shared: list[str] = []
    for level in zip(*(PurePosixPath(name).parts[:-1] for name in members), strict=False):
        if len(set(level)) > 1 or level[0].lower() in _DATA_FOLDERS:
            break
        shared.append(level[0])
    return "".join(f"{part}/" for part in shared)


def _is_assistant_export(member: _Member, names: Sequence[str]) -> bool:
    """Return whether a member holds an AI assistant's conversations and is part of the export of a whole account."""
    if not isinstance(member.parser, AssistantJsonParser):
        return isinstance(member.parser, GeminiPageParser)
    path = PurePosixPath(member.name)
    has_account = any(str(path.with_name(name)) in names for name in _ACCOUNT_FILES)
    return has_account or not _EXPORT_FOLDERS.isdisjoint(path.parts)


def _is_in_maildir(path: PurePosixPath) -> bool:
    """Return whether a member is a mail in a Maildir, whose folders begin with a dot: ".Sent/cur/1697.M2.host"."""
    return path.parent.name in ("cur", "new") and path.name[0].isdecimal()


def _is_chat(parser: Parser) -> bool:
    """Return whether a parser reads chat exports, going by its package."""
    return type(parser).__module__.startswith("ingestion.parsers.chats.")


def _is_attachment(member: str, chat: bytes) -> bool:
    """Return whether a chat mentions the member's file name."""
    name = PurePosixPath(member).name
    return any(form in chat for form in (name.encode("utf-8", "replace"), name.encode("ascii", "backslashreplace")))


def _summarize_names(names: Sequence[str]) -> str:
    """List up to three names, or else counts by extension: "12 .jpg, 3 .mp4"."""
    if len(names) <= 3:
        return ", ".join(PurePosixPath(name).name for name in names)
    counts = Counter(PurePosixPath(name).suffix.lower() or "without an extension" for name in names)
    summary = ", ".join(f"{count} {kind}" for kind, count in counts.most_common(5))
    return f"{summary}, ..." if len(counts) > 5 else summary
