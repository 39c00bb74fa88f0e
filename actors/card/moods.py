"""Wishes that are a mood of the hour: "I'm tired and don't want to go out" is said tonight, and never was a taste."""

from collections.abc import Iterable

from actors.matching.similarity import Meaning
from actors.matching.words import vocabulary
from parley.language.words import words
from parley.preferences import PreferenceKind
from parley.records import Draft, Episode, EpisodeKind

_TASTES = frozenset({PreferenceKind.LIKE, PreferenceKind.DISLIKE, PreferenceKind.INTEREST, PreferenceKind.DEALBREAKER})


async def passed(episodes: Iterable[Episode], meaning: Meaning, *, of_files: bool = True) -> list[Draft]:
    """What takes back the wishes that were a mood; the words stay, with their date. Raises RetrievalError.

    Not `of_files` where a model reads those: it has left the moods out.
    """
    wishes = [each for each in episodes if _may_pass(each) and (of_files or not each.payload.get("span"))]
    judgements = await meaning.judgements() if wishes else None
    if judgements is None:
        return []
    vectors = await meaning.vectors(str(wish.payload["quote"]) for wish in wishes)
    return [
        Draft(
            stream=wish.stream,
            kind=EpisodeKind.RETRACTED,
            key=f"retracted:mood:{wish.id}",
            occurred_at=wish.occurred_at,
            payload={"item": f"mood:{wish.id}", "ids": [str(wish.id)]},
        )
        for wish in wishes
        if judgements.passing(vectors[str(wish.payload["quote"])]) > 0 and _is_of_the_hour(wish)
    ]


def _is_of_the_hour(wish: Episode) -> bool:
    """The judgement never read a chat with others, which is all exclamations: there a word has to say so too.

    A bare "now" does not: it tells of a change as often.
    """
    quote = str(wish.payload["quote"]).lower()
    tied = "right now" in quote or not vocabulary("tells of the hour").isdisjoint(words(quote))
    return tied or not wish.payload.get("span")


def _may_pass(episode: Episode) -> bool:
    """Tastes that stand in messages. Allergies, diets and budgets have their own slots, and never pass by themselves;
    nor does a limit that somebody wrote to other people."""
    if episode.kind is not EpisodeKind.PREFERENCE:
        return False
    said = episode.payload
    if said["kind"] == PreferenceKind.DEALBREAKER and (said.get("span") or said["slot"] == "budget"):
        return False
    return said["kind"] in _TASTES and said["dated_by"] == "message" and ":" not in said["slot"]
