"""Let a twin speak in a project, as its person would on a server without an LLM."""

from parley.client import Client


def opt_in(client: Client, person: str, project: str) -> None:
    """Choose `speak_for_me` in a project, and let the group hear each `self` entry that is not private."""
    kept = {entry.id for entry in client.change_disclosure(person, project, mode="speak_for_me").kept}
    for entry in client.get_profile(person).entries:
        if entry.id in kept and not entry.private:
            client.correct_entry(person, entry.id, change="group")
