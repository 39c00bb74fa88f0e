"""Find the likings that would misrepresent their person in a debate, although no statement has replaced them."""

from collections.abc import Iterator, Mapping, Sequence

from parley.moves import names_candidate

from parley.ballots import Rating
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.food import Diet
from parley.profile.tastes import Preference
from parley.proposals import Proposal
from parley.text.labels import read_label
from parley.text.tables import load_tables, normalise


def find_given_up(profile: Profile) -> set[str]:
    """Return the IDs of likings for food that a later diet excludes. Silence must not give away a private diet."""
    found = set[str]()
    for diet in profile.constraints:
        if not isinstance(diet.value, Diet) or diet.private or diet.begins_later:
            continue
        excluded = _collect_excluded(diet.value)
        for entry, subject in _list_likings(profile.entries):
            if entry.stated_at < diet.stated_at and excluded & read_label(subject).contents.certain:
                found.add(entry.id)
    return found


def find_ruled_out(profile: Profile, proposal: Proposal, ratings: Mapping[tuple[str, str], Rating]) -> set[str]:
    """Return the IDs of likings whose options the `ratings`, by issue name and candidate ID, all veto or score 0."""
    refused, possible = [], []
    for target, rating in ratings.items():
        candidate = proposal.find_candidate(*target)
        if candidate and (rating.veto or rating.score == 0):
            refused.append(candidate)
        elif candidate:
            possible.append(candidate)
    found = set[str]()
    for entry, subject in _list_likings(profile.entries):
        is_refused = any(names_candidate(subject, each) for each in refused)
        if is_refused and not any(names_candidate(subject, each) for each in possible):
            found.add(entry.id)
    return found


def _list_likings(entries: Sequence[ProfileEntry]) -> Iterator[tuple[ProfileEntry, str]]:
    """Yield each with its subject. One with a condition is left out, because it may explain the refusal."""
    for entry in entries:
        if isinstance(entry.value, Preference) and entry.value.score > 0 and not entry.value.condition:
            yield entry, entry.value.subject


def _collect_excluded(diet: Diet) -> set[str]:
    tables = load_tables()
    excluded = {tables.terms.get(normalise(food), food) for food in diet.excludes}
    if diet.name:
        excluded |= tables.diets[diet.name].excludes
    return excluded
