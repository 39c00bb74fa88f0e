"""Identifiers: stream addresses, graph groups and IDs derived from natural keys.

A derived ID depends only on its key, so repeated input and rebuilt projections get the same IDs.
"""

import re
from collections.abc import Iterable
from functools import lru_cache
from typing import Annotated, NewType
from unicodedata import category, normalize
from urllib.parse import quote
from uuid import NAMESPACE_URL, UUID, uuid4, uuid5

from pydantic import AfterValidator, StringConstraints

MAX_MEMBERS = 2000
"""The most people in a project."""

UID_PATTERN = r"^[a-z0-9_-]{1,64}$"

PersonId = Annotated[str, StringConstraints(pattern=UID_PATTERN)]
ProjectId = Annotated[str, StringConstraints(pattern=UID_PATTERN)]
RoomId = Annotated[str, StringConstraints(pattern=UID_PATTERN)]
ProposalId = Annotated[str, StringConstraints(pattern=UID_PATTERN)]
SessionId = Annotated[str, StringConstraints(pattern=r"^[^\x00-\x1f\x7f]{1,128}$")]
"""A session or message ID chosen by the client: any printable text."""
TransactionId = NewType("TransactionId", str)

_INVISIBLE_CATEGORIES = ("Cc", "Cf", "Cs", "Zl", "Zp")  # control, format, surrogate and line break characters
_JOINERS = "\u200c\u200d"  # invisible, but needed in Persian and Indic names and in emoji


def _is_printable(char: str) -> bool:
    """Return whether a character may be in a title: it is no control, format or line break, or it is a joiner."""
    return category(char) not in _INVISIBLE_CATEGORIES or char in _JOINERS


def _validate_title(text: str) -> str:
    """Return a title with single spaces. Raises ValueError unless it is one printable line with visible text."""
    if not (text.isprintable() or all(map(_is_printable, text))):
        raise ValueError("write it on one line, without control or direction characters")
    if not any(category(char)[0] in "LNPS" for char in text):
        raise ValueError("write at least one letter")
    return " ".join(text.split())


Title = Annotated[str, StringConstraints(strip_whitespace=True, min_length=1), AfterValidator(_validate_title)]
"""A display name. It is inserted into sentences, so it must be one printable line."""


def fit_title(text: str, max_length: int) -> str:
    """Cut any text down to a valid `Title`. If nothing visible is left, return "?"."""
    line = "".join(filter(_is_printable, " ".join(text.split())))
    return sanitize_title(line[:max_length], "?")


def sanitize_title(title: str, default: str) -> str:
    """Return a text as one printable line with single spaces, or `default` if nothing visible remains."""
    if not title.isprintable():
        title = "".join(char if _is_printable(char) else " " for char in title)
    try:
        return _validate_title(title)
    except ValueError:
        return default


Address = Annotated[str, StringConstraints(pattern=r"^(twin|project|room)/[a-z0-9_-]{1,64}$")]
"""A stream of the journal, and the actor that owns it: `twin/ana`, `project/bbq`, `room/4f2a`."""

_NAMESPACE = uuid5(NAMESPACE_URL, "urn:parley")
_SAMPLE_PREFIX = "_sample-"  # No name or title gives an ID with an underscore.


def twin_address(person: str) -> str:
    """Return the address of a person's journal stream and twin, such as `twin/ana`."""
    return f"twin/{person}"


def project_address(project: str) -> str:
    """Return the address of a project's journal stream, such as `project/bbq`."""
    return f"project/{project}"


def room_address(room: str) -> str:
    """Return the address of a room's journal stream and actor, such as `room/4f2a`."""
    return f"room/{room}"


def parse_owner(address: str) -> str:
    """Return the ID part of an address: `ana` for `twin/ana`."""
    return address.split("/", 1)[1]


SELF_SUFFIX = ":self"
"""Under /v1, the model `ana:self` speaks to Ana's twin as Ana."""
GUEST_SUFFIX = ":guest"
"""Under /v1, the model `ana:guest` lets Ana see what her twin answers a guest."""


def make_planner_id(projects: Iterable[str]) -> str:
    """Build the sender ID of a planner of these projects: `planner:bbq,trip`, never a valid person ID."""
    return "planner:" + ",".join(sorted(projects))


def is_planner_id(sender: str) -> bool:
    """Return whether a sender ID comes from `make_planner_id`, even with no projects."""
    return sender.startswith("planner:")


def parse_planner_projects(sender: str) -> frozenset[str]:
    """Return the project IDs in a sender ID from `make_planner_id`; empty if the sender is a person."""
    return frozenset(sender.partition("planner:")[2].split(",")) - {""}


def new_pseudonym() -> str:
    """Generate a random ID to replace an erased person in one room. It cannot be linked to other rooms."""
    return f"former-{uuid4().hex[:12]}"


def is_pseudonym(person: str) -> bool:
    """Return whether the ID stands for an erased person."""
    return re.fullmatch("former-[0-9a-f]{12}", person) is not None


def derive_sample_id(person: str) -> str:
    """Return the ID of a person's sample project. The IDs of its people continue it after a hyphen."""
    return _SAMPLE_PREFIX + derive_id("sample", person).hex[:16]


def is_uid(text: str) -> bool:
    """Return whether a text has the form of the ID of a person, project or room."""
    return re.fullmatch(UID_PATTERN, text) is not None


def is_sample(id: str) -> bool:
    """Return whether an ID is that of a sample project, or of one of its invented people."""
    return id.startswith(_SAMPLE_PREFIX)


def derive_uid_stem(name: str) -> str:
    """Return the readable start of an ID for a name: `zoe-lee` for "Zoë Lee"."""
    ascii_name = normalize("NFKD", name).encode("ascii", "ignore").decode()
    words = re.findall("[a-z0-9]+", ascii_name.lower())
    return "-".join(words)[:40] or "person"


def person_group(person: str) -> str:
    """Return the ID of the graph partition that only this person's twin reads."""
    return f"person-{person}"


def project_group(project: str) -> str:
    """Return the ID of the graph partition that the twins of all project members read."""
    return f"project-{project}"


def make_message_key(session_id: str, message_id: str) -> str:
    """Join a session and a message ID with a colon, percent-encoding both so that the key is unambiguous."""
    return ":".join(quote(name, safe=" ") for name in (session_id, message_id))


def make_chat_key(session_id: str, message_id: str, role: str) -> str:
    """Build the journal key of a chat turn. Long IDs are hashed to fit the limit of 512 characters.

    Args:
        role: Who speaks: "person" (the twin's owner), "guest" or "twin".
    """
    key = make_message_key(session_id, message_id)
    if len(key) > 480:
        key = derive_id("chat", session_id, message_id).hex
    return f"chat:{key}:{role}"


def derive_id(kind: str, *key: object) -> UUID:
    """Derive a deterministic UUID (version 5) from a namespace such as "event" and the parts of a key."""
    return uuid5(_NAMESPACE, "\x1f".join([kind, *(str(part) for part in key)]))


@lru_cache(maxsize=32_768)  # Each step of an import or a save asks for it again.
def derive_event_id(stream: str, key: str) -> UUID:
    """Return the journal ID of the event with this key in this stream."""
    return derive_id("episode", stream, key)  # Exports hold these IDs, so the word cannot change.


def new_transaction() -> TransactionId:
    """Generate the ID that links all events and log lines of one request, task or phase."""
    return TransactionId(uuid4().hex)


def label_agent(name: str) -> str:
    """Return what people read for an agent. It may have chosen its own name, and must not pass for a member."""
    return f"{name} (an agent)"
