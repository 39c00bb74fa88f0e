"""Office files, exports, transcripts, scans, contacts and ratings, from the upload to answers and decisions."""

import pytest

from tests.e2e.server import ApiClient, get_winner, make_options
from tests.unit.parsers import sources

FILES = {
    "docx": sources.edited_docx(),
    "zip": sources.chatgpt_export(),
    "vtt": sources.TEAMS_VTT,
    "pdf": sources.scan("PDF"),
}


@pytest.mark.parametrize("suffix", ["docx", "zip", "vtt", pytest.param("pdf", marks=sources.needs_tesseract)])
def test_only_own_words_reach_the_profile(client: ApiClient, suffix: str) -> None:
    uid = client.create_person(f"ana-{suffix}", "Ana Sousa")
    client.upload(uid, {f"file.{suffix}": FILES[suffix]})
    profile = str(client.profile(uid))
    assert "sailing" in profile
    assert "celery" in profile
    assert "golf" not in profile


def test_twin_answers_from_contacts(client: ApiClient) -> None:
    uid = client.create_person("ana-contacts")
    client.upload(uid, {"contacts.vcf": sources.VCARD})
    assert "17 April" in client.ask(uid, "When is Ben Hall's birthday?")["answer"]


def test_ratings_decide_rooms_and_a_later_export_replaces_them(client: ApiClient) -> None:
    uid = client.create_person("ana-ratings")
    members = [uid, client.create_person("ben-ratings")]
    project = client.create_project("ratings", *members)

    def choose(*labels: str) -> str | None:
        issues = [{"name": "choice", "options": make_options(*labels)}]
        return get_winner(client.decide(project, "Which one?", members, issues=issues))

    def make_takeout(lumen: int, gull: int) -> bytes:
        places = sources.maps_places({"Casa Lumen": lumen, "The Copper Gull": gull})
        return sources.pack({"Takeout/Maps (your places)/Reviews.json": places})

    client.upload(uid, {"goodreads.csv": sources.GOODREADS, "takeout.zip": make_takeout(5, 1)})
    assert "The Salt Orchard" in client.ask(uid, "Which book did I rate highest?")["answer"]
    assert choose("Winter Ledger", "The Salt Orchard") == "The Salt Orchard"
    assert choose("The Copper Gull", "Casa Lumen") == "Casa Lumen"
    client.upload(uid, {"takeout.zip": make_takeout(4, 5)})
    assert choose("The Copper Gull", "Casa Lumen") == "The Copper Gull"
