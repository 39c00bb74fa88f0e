"""Judge what a remark, which is a clause that was not understood, could do to the plain statements beside it.

Most remarks do nothing: "I'm vegan, it's been years". Only their form and their function words tell which ones could
negate a statement, narrow it or make it somebody else's.
"""

from offline.extraction.clauses import CAUSES, CONTRASTS, PAST_VERBS, PREPOSITIONS, Clause, make_word_set
from offline.extraction.people import is_about_others, is_person_name
from offline.extraction.values import SEVERITIES, ExtractionContext, Finding
from offline.text.labels import read_label
from offline.text.numerals import digitise_counts
from offline.text.prices import parse_prices
from offline.text.tables import INGREDIENT_SECTIONS, find_section, load_tables
from parley.profile.food import Allergy, Diet
from parley.profile.tastes import Opinion
from parley.profile.time import Availability
from parley.text.words import split_words

_PRETENCE = make_word_set(
    """kidding joking joke joked jk sarcasm lie lied lying untrue false imagine suppose pretend pretending assume
    hypothetically dream dreamt dreamed character roleplay translate quote"""
)
_SPEECH = make_word_set(
    "say says said tell tells told wrote writes texted replied reads think thinks thought asked goes claims according"
)
_CONDITIONS = make_word_set("if unless when whenever while once provided except apart until or")
_HEDGES = make_word_set(
    "not no maybe perhaps probably possibly apparently supposedly allegedly almost nearly ish sort kind of i guess wish"
)
_EXCEPTIONS = make_word_set(
    """sometimes occasionally occasional mostly usually normally seldom exception exceptions cheat flexible strict
    formerly previously outgrew outgrown grew"""
)
_DEGREES = SEVERITIES | make_word_set(
    """very super extremely highly severely seriously deathly terribly badly strongly mildly slightly too quite
    particularly especially strict strictly fully completely totally kinda basically"""
)
_LAUGHTER = make_word_set("haha hahaha hehe lol lmao")
_PASSING = make_word_set("today tonight tomorrow week month")
_OTHER_SUBJECTS = make_word_set("my our your the this that there it we you he she they")


def disowns_sentence(remark: Clause) -> bool:
    """Check whether a remark makes its whole sentence a joke, a supposition or a quotation: "..., she said"."""
    is_attribution = remark.link not in ("", "and", *CAUSES, *CONTRASTS) and remark.has(*_SPEECH)
    return is_attribution or remark.has(*_PRETENCE)


def governs_rest(remark: Clause, link: str, context: ExtractionContext) -> bool:
    """Check whether all that follows a remark, after the word `link`, may hold only within it.

    For example: "If we go, ...", "At home, ...", "Tom said, ...", "People believe I'm fussy and ...".
    """
    is_unfinished = remark.tokens[-1].word in ("not", "that") and link == "because"  # "It's not because ..."
    if remark.opening in _CONDITIONS or is_unfinished:
        return True
    if link in CONTRASTS or link in CAUSES:
        return False
    if remark.has(*_SPEECH) or remark.normalized.endswith(" like") or " i " in remark.normalized:
        return True
    if remark.opening in PREPOSITIONS - {"as", "from"} and not remark.has("reasons", "record", "honest"):
        return True
    return _is_hedge(remark) or (remark.is_phrase and _names_time(remark, context))


def qualifies(remark: Clause, stated: Clause, context: ExtractionContext) -> bool:
    """Check whether a remark belongs to the clause `stated` just before it: "..., if it's dry", "... (my son)"."""
    if _is_hedge(remark) or remark.normalized.endswith(("i was", "used to", "used to be")):
        return True
    if remark.link in CAUSES:
        return False
    if remark.opening in _CONDITIONS:
        return remark.link != "and" and not remark.normalized.startswith("if that")  # "if that helps"
    if not remark.is_phrase:
        return False

    shares_negation = stated.has("not", "never") and (remark.link == "and" or remark.has("and", "or"))
    is_narrowing = remark.has("only", "?") or remark.normalized.removeprefix("not ").partition(" ")[0] in PREPOSITIONS
    is_owner = remark.link in ("(", "-") and _mentions_somebody(remark)
    return shares_negation or is_narrowing or is_owner or _names_time(remark, context)


def makes_exception(remark: Clause, finding: Finding, context: ExtractionContext) -> bool:
    """Check whether a later remark may take back part of a finding: "I work Saturdays but I have 9 January off"."""
    is_contrast = remark.link in CONTRASTS
    if not (is_contrast or remark.has(*_EXCEPTIONS)) or is_about_others(remark.text):
        return False

    value = finding.value
    if finding.denied or isinstance(value, Opinion) or remark.has("anymore", "outgrew", "outgrown"):
        return True
    if not value.is_hard:
        return False
    if is_contrast and remark.has("only", "anyway", "still", *_EXCEPTIONS, *PAST_VERBS):
        return True
    if isinstance(value, Diet):
        return names_excluded_food(remark, value)
    if isinstance(value, Availability):
        return _names_time(remark, context)
    if value.disclosure in ("money", "work"):
        return bool(parse_prices(remark.text)) or remark.has("more", "can", "could")
    return value.disclosure == "access" and remark.has("can") and not remark.has("not")


def has_degree(denial: Clause) -> bool:
    """Check whether a clause may deny only the degree of a limit: "I'm not severely allergic to nuts"."""
    return denial.has(*_DEGREES)


def has_laughter(sentence: str) -> bool:
    """Check whether a sentence has a word such as "haha"."""
    return not _LAUGHTER.isdisjoint(split_words(sentence))


def may_be_joke(allergy: Allergy, sentence: str) -> bool:
    """Check whether an allergy is laughed about and is not to an ingredient. People laugh about real ones too."""
    return has_laughter(sentence) and find_section(allergy.allergen) not in INGREDIENT_SECTIONS


def is_passing_cause(remark: Clause) -> bool:
    """Check whether a reason holds only for a while, as in "I'm driving tonight, so I can't drink"."""
    return remark.has(*_PASSING) and not remark.has(*PAST_VERBS)


def names_excluded_food(clause: Clause, diet: Diet) -> bool:
    """Check whether a clause names something that a diet rules out."""
    excluded = {term for food in diet.excludes for term in read_label(food).terms}
    if diet.name:
        excluded |= load_tables().diets[diet.name].excludes
    return not excluded.isdisjoint(read_label(clause.text).contents.certain)


def changes_subject(remark: Clause) -> bool:
    """Check whether what follows a remark without a subject may be about the past, or somebody or something else."""
    if remark.normalized.startswith("i am ") and len(remark.core) == 3:  # "I'm Ana"
        return False
    if remark.has(*PAST_VERBS, "?") or _mentions_somebody(remark):
        return True
    if remark.opening == "i":
        return remark.has("a", "an", "this") and not remark.has("am", "work", "live")  # "I have a dog"
    return remark.has_subject or remark.opening in _OTHER_SUBJECTS


def _mentions_somebody(remark: Clause) -> bool:
    """Check whether a remark brings in another person. A count, as in "mother of two", describes the author."""
    names = [word for word in remark.text.split() if word.istitle()]
    is_count = any(word.isdecimal() and word != "1" for word in digitise_counts(remark.text).split())
    return any(map(is_person_name, names)) or (is_about_others(remark.text) and not is_count)


def _is_hedge(remark: Clause) -> bool:
    """Check whether a remark is nothing but doubt or denial: "sort of", "not really", "mostly"."""
    return all(token.word in _HEDGES or token.word in _EXCEPTIONS for token in remark.core)


def _names_time(remark: Clause, context: ExtractionContext) -> bool:
    """Check whether a remark has a date, a weekday or an hour."""
    times = context.parse_times(remark.text)
    return bool(times.intervals or times.recurrences) or remark.has("ago", "then")
