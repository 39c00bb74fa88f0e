"""Extract allergies and diets from non-English text, using the lexicons of `parley.text.foods`."""

import re
from collections.abc import Iterator, Sequence
from itertools import takewhile

from ingestion.extraction.offline.clauses import AUXILIARIES, make_word_set, tokenize
from ingestion.extraction.offline.values import MAX_PHRASE_CHARS, ExtractionContext, Finding, read_conditions
from parley.profile.conditions import TextConstraint
from parley.profile.food import Allergy, Diet
from parley.text.foods import (
    ALLERGIC,
    BUT,
    DIET,
    ENGLISH,
    FOOD,
    LIST,
    ME,
    MY,
    NOT,
    OTHERS,
    REFUSE,
    SMALL,
    STOP,
    UNKNOWN,
    WITH,
    FoodToken,
    Lexicon,
    detect_restriction_languages,
    load_lexicons,
)
from parley.text.words import fold_text

_CLAUSE = re.compile(f"(?:[^{STOP}{BUT}{LIST}]|{LIST}(?![{ME}{MY}{OTHERS}{NOT}]))+")
_OWN_DIET = re.compile(f"{ME}[{SMALL}{WITH}{NOT}]*{DIET}")
_ENGLISH_WORDS = (AUXILIARIES - {"am", "do", "was", "will"}) | make_word_set("the and with my allergic allergy you")


def read_other_languages(sentence: str, context: ExtractionContext) -> list[Finding]:
    """Read allergies and diets from a non-English sentence such as "Soy alérgica a los cacahuetes".

    An allergy whose owner or time is unclear becomes a text constraint.
    """
    plain = fold_text(sentence)
    if any(token.word in _ENGLISH_WORDS for token in tokenize(plain)):
        return []
    # Close relatives such as Spanish and Portuguese can know equally many of the words.
    candidates = [
        (load_lexicons()[code], load_lexicons()[code].tokenise(plain))
        for code in takewhile(ENGLISH.__ne__, detect_restriction_languages(plain))
    ]
    unknown = [sum(token.role == UNKNOWN for token in tokens) for _, tokens in candidates]
    best = (candidate for candidate, count in zip(candidates, unknown, strict=True) if count == min(unknown))
    return next(
        filter(None, (list(_read_tokens(*candidate, sentence, context)) for candidate in best)), list[Finding]()
    )


def _read_tokens(
    lexicon: Lexicon, tokens: Sequence[FoodToken], sentence: str, context: ExtractionContext
) -> Iterator[Finding]:
    plain = fold_text(sentence)
    if any(phrase in plain for phrase in lexicon.once) and not any(phrase in plain for phrase in lexicon.still):
        return
    roles = "".join(token.role for token in tokens)
    has_exception = not lexicon.instead.isdisjoint(plain.split())
    for clause in _CLAUSE.finditer(roles.rpartition(LIST)[0] if plain.endswith("?") else roles):
        yield from _read_clause(tokens[slice(*clause.span())], sentence, context, has_exception=has_exception)


def _read_clause(
    tokens: Sequence[FoodToken], sentence: str, context: ExtractionContext, *, has_exception: bool
) -> Iterator[Finding]:
    roles = "".join(token.role for token in tokens)
    is_own = ME in roles or any(token.own for token in tokens)
    if OTHERS in roles.partition(ME)[0] or (MY + UNKNOWN in roles and not is_own):
        return
    foods = [token.names[0] for token in tokens if token.role == FOOD]
    is_denied = NOT in roles
    if ALLERGIC in roles and foods:
        is_unclear = OTHERS in roles or (is_denied and (has_exception or LIST in roles))
        is_unclear |= not is_denied and f"{SMALL}{UNKNOWN}{WITH}{FOOD}" in roles  # "I have a son with a nut allergy"
        if is_denied and not is_unclear and UNKNOWN in roles:
            return  # only a denial that is understood word for word may end an allergy
        if is_unclear or not (
            is_own or UNKNOWN not in roles or sentence[0] > "\u0900"
        ):  # most Asian languages omit "I"
            yield Finding(TextConstraint(text=sentence[:MAX_PHRASE_CHARS], topic="food"))
        else:
            yield from (Finding(Allergy(allergen=food), is_denied) for food in foods)
    elif REFUSE in roles and is_own:
        yield from (Finding(Diet(excludes=(food,))) for food in foods)
    for token in tokens:
        if token.role == DIET and (token.own or _OWN_DIET.search(roles)):
            yield from (
                Finding(found.value, NOT in roles.partition(DIET)[0])
                for found in read_conditions(token.names[0], context)
            )
