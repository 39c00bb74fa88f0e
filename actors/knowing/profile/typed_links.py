"""Tell from two statements' keys, scopes and periods what one would do to the other.

This is how code finds links, and how it checks those of an LLM. `actors.knowing.profile.validity` applies them.
"""

from parley.profile.claims import identify_claim
from parley.profile.entries import Statement
from parley.profile.facts import Knowledge, PersonalFact
from parley.profile.food import Diet
from parley.profile.money import PriceLimit
from parley.profile.time import Availability
from parley.profile.work import Capacity


def list_subjects(statement: Statement) -> set[str]:
    """Return names for what a statement is about. Code links two statements only if they have one in common."""
    value = statement.value
    subjects = {value.key, statement.key, *statement.supersedes}
    if isinstance(value, PriceLimit | Capacity) or (isinstance(value, Availability) and value.state == "only"):
        subjects.add(value.type)
    return subjects


def share_subject(later: Statement, earlier: Statement) -> bool:
    """Whether two statements are about the same thing, so that the later could replace or stand in for the other."""
    match later.value, earlier.value:
        case Availability(state="available"), Availability(state="only"):  # That says nothing about the other times.
            return False
        case Availability(state="only") as new, Availability(state="only") as old:
            return new.routine == old.routine
        case PriceLimit() as new, PriceLimit() as old:
            is_within = old.category in (None, new.category) or bool(later.scope.occasion and not new.category)
            return new.per == old.per and is_within
        case Capacity(per="total") as new, Capacity() as old if later.is_temporary:  # "30 hours in that week"
            return new.unit == old.unit and old.per != "day"
        case new, old:
            return new.key == old.key


def would_end(later: Statement, earlier: Statement) -> bool:
    """Whether code sees that a later statement takes an earlier one's place: it names its key, or has the same."""
    if earlier.key in later.supersedes and not (earlier.value.is_hard and share_text(later, earlier)):
        return can_end(later, earlier)
    if later.key != earlier.key or not share_subject(later, earlier) or _hold_together(later, earlier):
        return False
    if later.is_ending:
        return _ends_value(later, earlier)
    if later.is_temporary or earlier.is_temporary:
        return have_same_reach(later, earlier)
    return not is_still_ahead(earlier, later)


def can_end(later: Statement, earlier: Statement) -> bool:
    """Whether a statement reaches far enough to end an earlier one that it opposes, and is no mere exception."""
    if not later.scope.covers(earlier.scope) or _is_for_one_category(later, earlier):
        return False
    if later.is_temporary and not earlier.is_temporary:
        return later.value == earlier.value and not earlier.is_vital  # "My Tuesday course ends in March."
    return True


def can_be_exception(exception: Statement, rule: Statement) -> bool:
    """Whether `exception` has a narrower scope than `rule`, or is temporary (and newer, if both are).

    A vital limit has no exceptions, and a hard one has no soft ones.
    """
    if rule.is_vital or exception.softens(rule) or not rule.scope.covers(exception.scope):
        return False
    if rule.is_temporary and not exception.is_temporary:
        return False

    is_narrower = not exception.scope.covers(rule.scope) or _is_for_one_category(exception, rule)
    is_shorter = exception.is_temporary and (not rule.is_temporary or exception.stated_at > rule.stated_at)
    return is_narrower or is_shorter


def can_repeat(first: Statement, second: Statement) -> bool:
    """Whether two different claims can say the same. With one key they cannot: one replaces the other."""
    is_same_kind = first.value.is_hard == second.value.is_hard and first.is_ending == second.is_ending
    return first.key != second.key and is_same_kind and have_same_reach(first, second)


def contradicts(later: Statement, earlier: Statement) -> bool:
    """Whether `later` would end `earlier`, and says something else."""
    return would_end(later, earlier) and identify_claim(later) != identify_claim(earlier)


def have_same_reach(first: Statement, second: Statement) -> bool:
    """Whether two statements were made for the same scope and period."""
    return _describe_reach(first) == _describe_reach(second)


def _describe_reach(statement: Statement) -> tuple[object, ...]:
    """Return a statement's scope, and the start and the end that it announced."""
    start = statement.valid_from if statement.begins_later else None
    end = statement.valid_until if statement.is_temporary else None
    return statement.scope.conditions, start, end


def is_still_ahead(change: Statement, present: Statement) -> bool:
    """Whether a change was announced and had not begun: "I live in Porto" does not call off a move in June."""
    return change.stated_at < present.stated_at < change.valid_from and not present.begins_later


def share_text(first: Statement, second: Statement) -> bool:
    """Whether two statements were made at the same time, in the same message, form or file."""
    is_same_kind = (first.origin == "form") == (second.origin == "form")
    is_same_source = first.file == second.file and first.source_file == second.source_file
    return first.stated_at == second.stated_at and is_same_kind and is_same_source


def get_category(statement: Statement) -> str | None:
    """Return the category of purchases to which a price limit is confined, or None for any other statement."""
    return statement.value.category if statement.value.type == "price_limit" else None


def _is_for_one_category(narrow: Statement, wide: Statement) -> bool:
    """Whether only the first of two statements is confined to a category of purchases."""
    return bool(get_category(narrow)) and not get_category(wide)


def _hold_together(later: Statement, earlier: Statement) -> bool:
    """Whether two statements with one key both hold.

    A form can have a soft limit beside a hard one. An LLM lists only a text's final state, so two prices of a place
    both hold. So do opposite views for two audiences: "I am glad to do it" can hide "I want to stop".
    """
    if later.origin == "form" and later.softens(earlier):
        return True
    if not share_text(later, earlier):
        return False
    if earlier.value.is_hard:
        return later.is_ending or not later.value.is_hard

    may_hide = later.audience != earlier.audience or later.private or earlier.private
    is_other_view = may_hide or isinstance(later.value, Knowledge | PersonalFact)
    return (
        later.origin == earlier.origin == "llm" and is_other_view and identify_claim(later) != identify_claim(earlier)
    )


def _ends_value(ending: Statement, earlier: Statement) -> bool:
    """Whether a statement that something has ended applies to an earlier one with the same key.

    Somebody who is no longer vegan may still be vegetarian, and a past stay in Oslo ends no home in Porto.
    """
    is_one_of_several = isinstance(ending.value, Diet) and ending.value.name is not None
    is_past_period = ending.valid_from != ending.valid_until
    return ending.value == earlier.value or not (is_one_of_several or is_past_period)
