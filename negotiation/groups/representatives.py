"""Choose the few twins that debate for a large room."""

from collections.abc import Mapping, Sequence
from math import dist
from typing import NamedTuple

from parley.rooms.groups import Cluster

_PER_GROUP = 2
_MIN_REPRESENTATIVES = 4
_MAX_WITH_NEWS = 4


class Nominee(NamedTuple):
    """What a twin could do in the debate.

    Attributes:
        may_negotiate: Its mandate lets it propose, trade and accept.
        is_secret: Its ballot is secret, so it states no opinion.
        has_news: It has a fact or an unmet condition, and has not had a turn in this round.
    """

    may_negotiate: bool
    is_secret: bool
    has_news: bool


def select_representatives(clusters: Sequence[Cluster], nominees: Mapping[str, Nominee]) -> tuple[str, ...]:
    """Choose two twins for each group, whatever its size, and up to four more that have news.

    Within a group, those that may say most come first, and then those nearest to its centre.

    Args:
        clusters: The opinion groups. With fewer than two, other nominees fill four seats.
        nominees: The twins that can be called, by person ID. Their order breaks ties.

    Returns:
        Person IDs, sorted so that their order says nothing about their groups.
    """
    chosen = [person for cluster in clusters for person in _rank_members(cluster, nominees)[:_PER_GROUP]]
    chosen += [person for person, each in nominees.items() if each.has_news and person not in chosen][:_MAX_WITH_NEWS]
    chosen += [person for person in nominees if person not in chosen][: max(0, _MIN_REPRESENTATIVES - len(chosen))]
    return tuple(sorted(chosen))


def _rank_members(cluster: Cluster, nominees: Mapping[str, Nominee]) -> list[str]:
    centre = cluster.centre
    distances = {each.person: dist((each.x, each.y), centre) for each in cluster.members}
    members = (person for person in nominees if person in distances)
    return sorted(members, key=lambda who: (not nominees[who].may_negotiate, nominees[who].is_secret, distances[who]))
