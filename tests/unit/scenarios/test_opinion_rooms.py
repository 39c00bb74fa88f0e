"""The benchmark of room gain, on an invented conversation."""

from io import StringIO
from pathlib import Path

from evals.opinions import rooms
from scenarios.reporting import Progress


async def test_asking_finds_the_favourite_within_three_ratings(tmp_path: Path) -> None:
    statements = [f"{id},9,Build a {thing}" for id, thing in enumerate(["pool", "park", "road", "mall", "dam", "zoo"])]
    comments = [f"{6 + author},{author},Hello from house {author}" for author in range(5)]
    votes = [f"{author},-1,-1,-1,-1,1,-1" for author in range(5)]
    (tmp_path / "comments.csv").write_text("\n".join(["comment-id,author-id,comment-body", *statements, *comments]))
    (tmp_path / "participants-votes.csv").write_text("\n".join(["participant,0,1,2,3,4,5", *votes]))
    figures = await rooms.run(tmp_path, "dev", 1, 0, None, Progress(StringIO()))
    before = figures["before asking"]
    after = figures["after asking"]
    assert (before["firm"], after["firm"], after["gain"]) == (0, 1, 100)
    assert 0 < after["ratings_per_person"] <= 6
