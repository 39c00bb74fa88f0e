"""A made-up conversation in the format of a Polis export."""

from pathlib import Path

_COMMENTS = """\
comment-id,moderated,comment-body
0,1,Widen the road.
1,1,Build a cycle lane.
2,0,"Plant trees,
and water them."
3,-1,Buy my book.
4,1,widen the road
5,1,Repair the bridge.
6,1,Close the library.
7,1,Raise parking fees.
8,1,Build a car park.
"""


def write_polis_export(folder: Path) -> Path:
    """Write 15 drivers, 11 cyclists and one visitor who did not vote. Two drivers did not see the trees."""
    votes = [
        *["0,1,-1,,1,1,0,-1,-1,1"] * 2,
        *["0,1,-1,1,1,,0,-1,-1,1"] * 13,
        *["1,-1,1,1,,,0,-1,1,-1"] * 11,
        ",,,,,,,,,",
    ]
    rows = ["participant,group-id,0,1,2,3,4,5,6,7,8", *(f"{at},{row}" for at, row in enumerate(votes))]
    (folder / "participants-votes.csv").write_text("\n".join(rows))
    (folder / "comments.csv").write_text(_COMMENTS)
    (folder / "summary.csv").write_text("topic,What should the town do?\nvoters,26\n")
    return folder
