"""What the group may hear of the entries whose audience no LLM has judged."""

from copy import replace

from parley.profile.entries import Statement
from parley.profile.tastes import Leaning, Preference
from parley.profile.work import Skill
from parley.text.locale import load_locales
from parley.text.words import load_given_names, split_words


def widen_plain_view(statement: Statement) -> Statement:
    """Give the audience "group" to a statement that nobody else may hear yet, if it is harmless enough.

    That is a skill, or a taste or opinion with no condition and about no person, unless it is private or an LLM chose
    its audience.
    """
    if statement.origin == "llm" or statement.audience != "self" or statement.private:
        return statement
    value = statement.value
    is_plain = isinstance(value, Leaning) and not (value.condition or _may_concern_person(value))
    return replace(statement, audience="group") if is_plain or isinstance(value, Skill) else statement


def _may_concern_person(view: Leaning) -> bool:
    """Return whether a view may be about somebody: it has a given name, or a subject such as "my boss"."""
    if isinstance(view, Preference):
        head = view.subject.rpartition(" ")[2].casefold()
        if any(head in locale.people for locale in load_locales()):
            return True
    capitalised = " ".join(word.removesuffix("'s") for word in view.describe().split() if word[0].isupper())
    return not load_given_names().isdisjoint(split_words(capitalised))
