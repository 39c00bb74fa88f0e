"""Let a twin speak in a project, as its person would on a server without an LLM."""

from parley.client import Client


def opt_in(client: Client, person: str, project: str) -> None:
    """Let a person's twin speak for them in a project, and let the group hear the entries that it kept to itself.

    Entries that are marked as private stay hidden.
    """
    kept = {entry.id for entry in client.change_disclosure(person, project, mode="speak_for_me").kept}
    for entry in client.get_profile(person).entries:
        if entry.id in kept and not entry.private:
            client.correct_entry(person, entry.id, change="group")
    release_all(client, person, project)


def release_all(client: Client, person: str, project: str) -> None:
    """Release all the sources that a person's twin has read so far to a project."""
    for release in client.list_releases(person, limit=200):
        if project not in release.released_to:
            client.change_release(person, release.source, projects={project: True})
