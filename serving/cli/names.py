"""Find the person or the project that a command names."""

import shlex
from collections.abc import Mapping
from difflib import get_close_matches
from typing import TYPE_CHECKING
from unicodedata import normalize

if TYPE_CHECKING:
    from parley.client import Client

type Names = Mapping[str, str]
"""People's names, or projects' titles, by ID."""

_MAX_LISTED = 8


def find_person(client: Client, typed: str) -> str:
    """Return the ID of the person with this name or ID. Raises ValueError unless the caller knows exactly one."""
    me = client.get_me()
    if me.people is not None:
        everybody = {person.uid: person.name for person in me.people}
        return choose_person(typed, everybody, f"Add them with `parley people add {shlex.quote(typed)}`.")

    known = load_own_name(client)
    for project in me.projects:
        known |= client.get_project(project).names
    if me.operator and is_id(typed) and not _match_people(typed, known):  # They also manage strangers' jobs.
        return typed
    return choose_person(typed, known, "You can name yourself and the members of your projects.")


def load_own_name(client: Client) -> dict[str, str]:
    """Return the signed-in person's name by their ID. It is empty for any other caller."""
    me = client.get_me()
    return {me.person: client.get_person(me.person).name} if me.person and me.registered else {}


def find_project(client: Client, typed: str) -> str:
    """Return the ID of the project with this title or ID. Raises ValueError unless the caller has exactly one."""
    projects = client.get_me().projects
    if typed in projects:
        return typed

    titles = {project: client.get_project(project).title for project in projects}
    if matches := match_names(typed, titles):
        return require_one(typed, matches, titles)
    raise ValueError(f"You have no project called {typed!r}. {_suggest(typed, titles)}Create one on the web page.")


def choose_person(typed: str, people: Names, advice: str) -> str:
    """Return the ID of the one person who is meant. Raises ValueError, which ends in `advice` if nobody is."""
    if matches := _match_people(typed, people):
        return require_one(typed, matches, people)
    raise ValueError(f"Nobody here is called {typed!r}. {_suggest(typed, people)}{advice}")


def match_names(typed: str, names: Names) -> list[str]:
    """Return the exact ID if it exists, or else the IDs of all whose whole name this is, in any case."""
    if typed in names:
        return [typed]
    return [id for id, name in names.items() if _split_name(name) == _split_name(typed)]


def require_one(typed: str, matches: list[str], names: Names) -> str:
    """Return the only match. Raises ValueError, with their names and IDs, if there are several."""
    if len(matches) > 1:
        choices = " or ".join(f"{names[id]} ({id})" for id in matches[:_MAX_LISTED])
        raise ValueError(f"{typed!r} could be {choices}. Give the ID in brackets.")
    return matches[0]


def is_id(typed: str) -> bool:
    """Return whether a text has the form of an ID."""
    from parley.identity import is_uid

    return is_uid(typed)


def _match_people(typed: str, people: Names) -> list[str]:
    """Match an ID or a whole name, or else a first name. A sample's people never hide a real namesake."""
    from parley.identity import is_sample

    real = {uid: name for uid, name in people.items() if not is_sample(uid)}
    for group in (real, people):
        first_names = {uid: name.split()[0] for uid, name in group.items()}
        if matches := match_names(typed, group) or match_names(typed, first_names):
            return matches
    return []


def _split_name(name: str) -> list[str]:
    return normalize("NFKC", name).casefold().split()


def _suggest(typed: str, names: Names) -> str:
    """Return a sentence and a space, with the closest names or, if there are few, all of them. Otherwise ""."""
    known = sorted(set(names.values()))
    if closest := get_close_matches(typed.title(), known):
        return f"Did you mean {' or '.join(closest)}? "
    return f"You can choose from: {'; '.join(known)}. " if 0 < len(known) <= _MAX_LISTED else ""
