"""Read allergies and diets in languages other than English, from the roles that a lexicon gives to their words."""

import re
from collections.abc import Iterator, Sequence
from itertools import takewhile

from offline.extraction.clauses import AUXILIARIES, make_word_set, tokenize
from offline.extraction.values import ExtractionContext, Finding, join_readings, read_conditions
from offline.text.foods import (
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
from parley.profile.food import Allergy, Diet
from parley.text.words import fold_text

_CLAUSE = re.compile(f"(?:[^{STOP}{BUT}{LIST}]|{LIST}(?![{ME}{MY}{OTHERS}{NOT}]))+")
_OWN_DIET = re.compile(f"{ME}[{SMALL}{WITH}{NOT}]*{DIET}")
_ENGLISH_WORDS = (AUXILIARIES - {"am", "do", "was", "will"}) | make_word_set("the and with my allergic allergy you")


def read_other_languages(sentence: str, context: ExtractionContext, *, whole: bool = True) -> list[Finding]:
    """Read allergies and diets from a non-English sentence such as "Soy alérgica a los cacahuetes".

    Args:
        whole: Read it only if the lexicon knows every word, and every clause states something.
    """
    plain = fold_text(sentence)
    if any(token.word in _ENGLISH_WORDS for token in tokenize(plain)):
        return []

    # Close relatives such as Spanish and Portuguese can know equally many of the words.
    codes = takewhile(lambda code: code != ENGLISH, detect_restriction_languages(plain))
    lexicons = [load_lexicons()[code] for code in codes]
    candidates = [(lexicon, lexicon.tokenise(plain)) for lexicon in lexicons]
    unknown = [sum(token.role == UNKNOWN for token in tokens) for _, tokens in candidates]

    for (lexicon, tokens), count in zip(candidates, unknown, strict=True):
        if count == (0 if whole else min(unknown)):
            clauses = _read_clauses(lexicon, tokens, sentence, context)
            findings = join_readings(clauses) if whole else [finding for clause in clauses for finding in clause]
            if findings:
                return findings
    return []


def _read_clauses(
    lexicon: Lexicon, tokens: Sequence[FoodToken], sentence: str, context: ExtractionContext
) -> list[list[Finding]]:
    """Return the allergies and diets in each clause of a non-English sentence. Questions and the past give none."""
    plain = fold_text(sentence)
    if any(phrase in plain for phrase in lexicon.once) and not any(phrase in plain for phrase in lexicon.still):
        return []

    roles = "".join(token.role for token in tokens)
    has_exception = not lexicon.instead.isdisjoint(plain.split())
    return [
        list(_read_clause(tokens[slice(*clause.span())], sentence, context, has_exception=has_exception))
        for clause in _CLAUSE.finditer(roles.rpartition(LIST)[0] if plain.endswith("?") else roles)
    ]


def _read_clause(
    tokens: Sequence[FoodToken], sentence: str, context: ExtractionContext, *, has_exception: bool
) -> Iterator[Finding]:
    """Yield the allergies and diets that a non-English clause states or denies about its author.

    If the sentence `has_exception` ("not nuts, just eggs"), a denied allergy is too unclear to yield.
    """
    roles = "".join(token.role for token in tokens)
    is_own = ME in roles or any(token.own for token in tokens)
    if OTHERS in roles.partition(ME)[0] or (MY + UNKNOWN in roles and not is_own):
        return

    foods = [token.names[0] for token in tokens if token.role == FOOD]
    is_denied = NOT in roles
    if ALLERGIC in roles and foods:
        is_unclear = OTHERS in roles or (is_denied and (has_exception or LIST in roles))
        is_unclear |= not is_denied and f"{SMALL}{UNKNOWN}{WITH}{FOOD}" in roles  # "I have a son with a nut allergy"
        omits_subject = UNKNOWN not in roles or sentence[0] > "\u0900"  # most Asian languages omit "I"
        if not is_unclear and (is_own or omits_subject):
            yield from (Finding(Allergy(allergen=food), is_denied) for food in foods)
    elif REFUSE in roles and is_own:
        yield from (Finding(Diet(excludes=(food,))) for food in foods)

    for token in tokens:
        if token.role == DIET and (token.own or _OWN_DIET.search(roles)):
            is_diet_denied = NOT in roles.partition(DIET)[0]
            for found in read_conditions(token.names[0], context):
                yield Finding(found.value, is_diet_denied)
