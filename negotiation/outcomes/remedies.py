"""Remedies for rooms in which no option suits everybody."""

from collections.abc import Callable

from negotiation.options.opinions import Opinions
from negotiation.outcomes.winner import TallyInput
from parley.ballots import Veto
from parley.options import Option
from parley.outcomes import Remedy
from parley.proposals import format_option
from parley.questions.assignment import PERIOD_QUESTION
from parley.rooms.config import RoomConfig
from parley.rooms.pool import Shortfall

_LIMIT = "a limit"
_CONCESSIONS = {"not free at that time": "free that time", _LIMIT: "go beyond a limit"}
"""By veto reason. Any other veto may be an allergy, so nobody is asked to waive it."""


def find_remedy(inputs: TallyInput) -> Remedy | None:
    """Find the smallest change that makes an option feasible, or None if there is nothing to suggest.

    Options whose vetoes can be waived come first, then fewer vetoes, appointments before dealbreakers, a lower price
    and a higher score.
    """
    shortfall = inputs.tasks.shortfall
    if shortfall:  # A figure that somebody can take back is only put into words when it is read.
        has_named_limit = any(each.named_limits for each in inputs.positions.values())
        return None if has_named_limit else describe_shortfall(shortfall, inputs.config, lambda _: True)
    opinions, format_names = inputs.opinions, inputs.config.format_names

    def distance(option: Option) -> tuple[bool, int, int, float, float, str]:
        own_vetoes = [veto for vetoes in _collect_vetoes(inputs, opinions, option).values() for veto in vetoes]
        total = sum(rating.score for ballot in inputs.ballots if (rating := ballot.find_rating(option.id)) is not None)
        dealbreakers = sum(veto.kind == "dealbreaker" for veto in own_vetoes)
        price = _sum_prices(option) if any(veto.reason == _LIMIT for veto in own_vetoes) else 0
        return (
            not all(map(_describe_concession, own_vetoes)),
            len(own_vetoes),
            dealbreakers,
            price,
            -round(total, 9),
            option.id,
        )

    nearest = min(inputs.eligibility.options, key=distance)
    if not (vetoes := _collect_vetoes(inputs, opinions, nearest)):
        return None
    label = format_option(nearest, inputs.proposal.issues)
    if not all(_describe_concession(veto) for own in vetoes.values() for veto in own):
        text = f"It takes another option: the nearest, {label}, is possible only without {format_names(vetoes)}."
        return Remedy(label=label, people=tuple(vetoes), text=text)
    changes = " and ".join(
        f"{format_names([who])} could {_describe_concession(veto)}" for who, own in vetoes.items() for veto in own
    )
    without = f", or without {format_names(vetoes)}" if len(inputs.ballots) - len(vetoes) > 1 else ""
    text = f"The smallest change: {label} would be possible if {changes}{without}."
    return Remedy(label=label, people=tuple(vetoes), text=text)


def _sum_prices(option: Option) -> float:
    """The room does not know anybody's price limit, but the cheapest option is closest to it."""
    parts = (each for choice in option.choices for each in choice.candidates)
    return sum(float(each.attributes.prices[0].amount) if each.attributes.prices else each.price or 0 for each in parts)


def _describe_concession(veto: Veto) -> str | None:
    return "free that time" if veto.kind == "calendar" else _CONCESSIONS.get(veto.reason)


def _collect_vetoes(inputs: TallyInput, opinions: Opinions, option: Option) -> dict[str, list[Veto]]:
    """Return each person's vetoes against the parts of an option. A ballot shows only the first."""
    found: dict[str, list[Veto]] = {}
    for ballot in sorted(inputs.ballots, key=lambda each: each.person):
        if (rating := ballot.find_rating(option.id)) is not None and rating.veto is not None:
            parts = [
                opinions.find_rating(ballot.person, c.issue, each.id) for c in option.choices for each in c.candidates
            ]
            found[ballot.person] = [part.veto for part in parts if part and part.veto] or [rating.veto]
    return found


def describe_shortfall(shortfall: Shortfall, config: RoomConfig, may_name: Callable[[str], bool]) -> Remedy | None:
    """Say what would make tasks fit, or return None if no single change was found."""
    if shortfall.lacks_period:
        return Remedy(label="The tasks", people=(), text=PERIOD_QUESTION)
    changes, people, who = list(shortfall.changes), (), "everybody"
    if len(shortfall.helpers) == 1:
        people = tuple(filter(may_name, shortfall.helpers))
        who = config.format_names(people) if people else "one particular person"
    if shortfall.extra_hours:
        changes.insert(0, f"{who} had {shortfall.extra_hours} h more in all")
    if not changes:
        return None
    return Remedy(label="The tasks", people=people, text=f"The tasks would fit if {'; or if '.join(changes)}.")
