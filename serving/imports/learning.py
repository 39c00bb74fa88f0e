"""What some files have changed in a profile, found by comparing it with the profile without them."""

from collections.abc import Iterable, Set
from dataclasses import dataclass

from parley.profile.access import AccessNeed
from parley.profile.claims import identify_claim
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.food import Allergy, Diet

_MAX_HARD, _MAX_SOFT = 25, 5


@dataclass(frozen=True)
class ProfileDifference:
    """The effect of some files on a profile.

    Attributes:
        learned: The most important entries. A hard constraint is listed even if another source states it too.
        totals: Sentences that count everything else.
        ended: The entries that would hold without the files.
    """

    learned: list[ProfileEntry]
    totals: list[str]
    ended: list[ProfileEntry]


def list_file_entries(profile: Profile, files: Set[str]) -> list[ProfileEntry]:
    """Return the current and superseded entries that quote one of the files with these SHA-256 hashes."""
    return [entry for entry in profile.entries if entry.span and entry.span.document in files]


def compare_profiles(before: Profile, after: Profile, files: Set[str]) -> ProfileDifference:
    """Compare a profile without (`before`) and with (`after`) the entries of these files. A repetition counts once."""
    known = set(map(identify_claim, before.current))
    holding = set(map(identify_claim, after.current))
    stated = {identify_claim(entry): entry for entry in list_file_entries(after, files) if not entry.is_ending}
    current = _sort_by_importance(entry for claim, entry in stated.items() if claim in holding)
    hard = [entry for entry in current if entry.value.is_hard]
    soft = [entry for entry in current if not entry.value.is_hard and identify_claim(entry) not in known]
    counts = {
        "More hard constraints in your profile": len(hard[_MAX_HARD:]),
        "More preferences, ratings and facts in your profile": len(soft[_MAX_SOFT:]),
        "Busy times": sum(each.busy.span.document in files for each in after.busy if each.busy.span),
        "Statements that your twin also knows from elsewhere": len(current) - len(hard) - len(soft),
        "Statements that have expired, or that newer ones replace": len(stated) - len(current),
    }
    ended = [entry for entry in before.current if identify_claim(entry) not in holding]
    return ProfileDifference(
        learned=hard[:_MAX_HARD] + soft[:_MAX_SOFT],
        totals=[f"{label}: {count:,}." for label, count in counts.items() if count],
        ended=_sort_by_importance(ended),
    )


def _sort_by_importance(entries: Iterable[ProfileEntry]) -> list[ProfileEntry]:
    """Put hard constraints first, among them those on food and access, and then the latest."""

    def rank(entry: ProfileEntry) -> tuple[bool, bool, float]:
        return entry.value.is_hard, isinstance(entry.value, Allergy | AccessNeed | Diet), entry.stated_at.timestamp()

    return sorted(entries, key=rank, reverse=True)
