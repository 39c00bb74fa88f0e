"""What a need is about: a limit for lunch says nothing of a holiday, nor "dark mode" of a hotel (pure).

In doubt a need applies: a veto too many is seen and can be corrected, one too few is found out at the table.
"""

import re
from collections.abc import Sequence

from actors.matching.concepts import match
from actors.matching.domains import Domain, meant_for, occasions, purpose_of
from actors.matching.phrases import words_of
from actors.matching.preference_match import Offer, Similarity
from actors.matching.words import content_words, overlap, vocabulary
from parley.language.amounts import amounts, limit_of, price_like
from parley.preferences import Preference

_OF_DOMAIN = {Domain.FOOD: {"meals"}, Domain.VENUE: {"meals", "outings"}}
_OF_MEASURE = vocabulary("measuring")
_PAY = vocabulary("paid to somebody")
_EXTENTS = ("hours", "distance")
_RUNNING = re.compile(r"(?i)(?:\b(?:a|per|im|pro) |/ ?)(?:month|year|monat|jahr)\b|\bmonthly\b|\bmonatlich\b")
_ALIKE = 0.45
_SCALE = 3


def is_about(preference: Preference, offer: Offer, similarity: Similarity) -> bool:
    """False for a limit of money, hours or distance that was set for something else than what is on offer."""
    limit = limit_of(preference.object, wanted=preference.polarity > 0)
    if limit is not None and limit.amount.is_money:
        return _is_spent_on(preference, offer) if limit.side == "at most" else _is_a_price_to_get(offer)
    return limit is None or limit.amount.unit not in _EXTENTS or _is_measured(preference, offer, similarity)


def is_of_another_scale(preference: Preference, offers: Sequence[str], people: int, *, plain: bool = True) -> bool:
    """Whether a limit of money is so far below every price that it seems set for another occasion.

    One that names its occasion seems so only where the room's own is not `plain`, and then at any distance.
    """
    limit = limit_of(preference.object, wanted=preference.polarity > 0)
    if limit is None or not limit.amount.is_money or limit.side != "at most":
        return False
    if (meant := meant_for(preference)) and plain:
        return False
    priced = [each for each in offers if any(map(limit.amount.compares, amounts(each)))]
    prices = [price_like(limit.amount, preference.object, each, people).value for each in priced]
    return len(prices) == len(offers) > 1 and min(prices) > (1 if meant else _SCALE) * limit.amount.value


def is_for_another_purchase(preference: Preference, asked: str) -> bool:
    """Whether a limit of money names a thing of which the room does not speak: only a model can tell if it holds."""
    return bool(purpose := purpose_of(preference)) and not overlap(purpose, asked)


def _is_a_price_to_get(offer: Offer) -> bool:
    """Who takes no less than 150 euros has nothing against a cheap hotel."""
    is_a_sum = all(amounts(f"1 {word}") for word in _measured(offer.text).split())
    return is_a_sum or "a sale" in occasions(offer.asked) or bool(words_of(offer.issue) & _PAY)


def _is_spent_on(preference: Preference, offer: Offer) -> bool:
    meant = meant_for(preference)
    question = offer.asked.partition("?")[0]  # before the options: a hotel "with breakfast" is no meal
    asked = (occasions(question) or occasions(f"{offer.asked} {offer.text}")) | _OF_DOMAIN.get(offer.domain, set[str]())
    if not asked and _RUNNING.search(offer.text):
        asked = {"living"}
    if not (asked or words_of(question) & vocabulary("buying")):
        asked = {"travel", "outings", *(["meals"] if offer.domain is Domain.PLACE else [])}
    return not meant or bool(meant & asked) or ("outings" in meant and "meals" in asked)


def _is_measured(preference: Preference, offer: Offer, similarity: Similarity) -> bool:
    """ "flights longer than 4 hours" is about "flight 5 hours", not about "5 hours by car" or a long workshop."""
    limited = _measured(preference.object)
    parts = [part for part in re.split(r", |[;()]", offer.text) if any(a.unit in _EXTENTS for a in amounts(part))]
    if not limited or not parts:
        return True
    stated = _measured(" ".join(parts))
    if offer.domain is Domain.PLACE and (not stated or words_of(limited) & {"travel", "journey", "trip"}):
        return True
    things = [stated or offer.text, offer.issue if offer.domain is not Domain.PLACE else ""]
    return any(overlap(limited, x) or match(x, limited) or similarity(limited, x) >= _ALIKE for x in things if x)


def _measured(text: str) -> str:
    return " ".join(word for word in content_words(text) if word.isalpha() and word not in _OF_MEASURE)
