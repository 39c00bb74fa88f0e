"""Answer a few forms of English question from the typed profile.

Each form must match the whole question.
"""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass

from actors.chatting.interface import AnswerRequest, Reply
from actors.knowing.profile.citations import cite_entries
from offline.chat.availability import answer_availability
from offline.text.labels import categorise_terms, read_label
from offline.text.tables import load_tables
from parley.iterables import take_turns
from parley.profile.claims import is_outdated
from parley.profile.conditions import TextLimit
from parley.profile.entries import ProfileEntry
from parley.profile.food import Allergy, Diet
from parley.profile.lines import describe_entry
from parley.profile.tastes import Preference
from parley.profile.values import ProfileValue
from parley.text.words import collect_stems, fold_text

_LIKE = r"(?:like|love|enjoy|prefer|want)"
_DISLIKE = r"(?:do i (?:dislike|hate|not like)|don'?t i like|can'?t i stand|i (?:dislike|hate|don'?t like))"
_CANNOT = r"(?:(?:can'?t|cannot|don'?t) i|(?:can|do|must) i not|i (?:can'?t|cannot|don'?t|must not))"
_WHAT = r"(?:what|which|is there (?:anything|an?))(?: (?:kinds?|sorts?) of)?(?P<topic>(?: \w+){0,2}?)"
_MY = r"(?:what(?:'?s| is| are) my|do i have(?: any| an?)?)"
_FORMS = {
    "portrait": r"(?:what do i know|tell me(?: everything)?) about (?:me|myself)|(?:describe|introduce) (?:me|myself)"
    r"|who am i|what am i like",
    "time": r"(?:when |(?:which|what) days? )?(?:am i|will i be) (?:free|available|busy|away)\b.*|do i have time\b.*"
    r"|what(?: am i doing|'s on my calendar| is on my calendar) .*"
    rf"|(?:which|what) (?:day|time)s? (?:suits? (?:me|i)|works? (?:best )?for me|do i {_LIKE})(?: best)?",
    "allergies": rf"{_MY}(?: food)? allerg(?:y|ies)|what am i allergic to|am i allergic(?: to anything)?",
    "food_limits": rf"{_WHAT} {_CANNOT} (?:eat|drink)|{_MY} diet(?:ary \w+)?",
    "limits": rf"{_WHAT} {_CANNOT} do|what is out of the question(?: for me)?"
    rf"|{_MY} (?:dealbreakers|constraints|limits)",
    "budget": rf"(?:{_MY} (?:budget|price limit)|how much (?:can|will|would) i (?:spend|pay|afford))"
    r"(?: (?:for|on|in) .+)?",
    "skills": rf"what am i good at|{_MY} skills",
    "dislikes": rf"{_WHAT} {_DISLIKE}(?P<more>.*)",
    "likes": rf"{_WHAT} (?:do )?i {_LIKE}(?P<more>(?! about)(?: \w+){{0,5}})|{_MY} favou?rite (?P<kind>\w+)",
    "taste": rf"do i (?:still )?{_LIKE} (?P<topic>.+)",
    "food": r"(?:do|would|can) i (?:still )?(?:eat|drink) (?P<topic>.+)",
    "entry": r"(?:(?:what|how) do i (?:think|feel) (?:of|about)|am i(?: still)?|where do i) (?P<topic>.+)",
}
_PATTERNS = {name: re.compile(form) for name, form in _FORMS.items()}
_DECISION_FORM = re.compile(
    r"what (?:did we|have we|was|has been) (?:decided?|agreed?)(?P<topic>.*)"
    r"|what(?:'s| is| was) (?:the|our) (?:last|latest) decision"
)
_LISTS: dict[str, Callable[[ProfileValue], bool]] = {
    "time": lambda value: value.type == "availability",
    "allergies": lambda value: value.type == "allergy" or _is_food_limit(value),
    "food_limits": lambda value: value.type in ("allergy", "diet") or _is_food_limit(value),
    "limits": lambda value: value.is_hard,
    "budget": lambda value: value.type == "price_limit",
    "skills": lambda value: value.type == "skill" and value.level != "none",
}
_MAX_TASTES = 5
_MAX_PORTRAIT = 12
_MAX_LISTED = 40
_MAX_COMPARED = 500
_MAX_QUOTE_CHARS = 160
_CATEGORIES = {"eat": "food", "food": "food", "dish": "food", "place": "place", "drink": "drink"}


@dataclass(frozen=True)
class ProfileLookup:
    """Looks questions up in the profile that the asker may see."""

    request: AnswerRequest

    def answer(self, question: str) -> Reply | None:
        """Answer a question in the first person. Return None for an unknown form, or if no entry answers it."""
        plain = simplify_question(question)
        for form, pattern in _PATTERNS.items():
            if match := pattern.fullmatch(plain):
                topic = " ".join(filter(None, match.groupdict().values())).strip()
                return self._answer_form(form, topic, plain)
        return None

    def _answer_form(self, form: str, topic: str, question: str) -> Reply | None:
        """Answer a question that matched the named pattern of `_FORMS`. Return None if no entry answers it."""
        profile = self.request.profile

        match form:
            case "portrait":
                return self._summarise_profile()
            case "time" if reply := answer_availability(question, self.request):
                return reply
            case "likes" | "dislikes":
                return self._list_tastes(topic, 1 if form == "likes" else -1)
            case "food" if limits := _find_food_conflicts(profile.limits, topic):
                return self._build_reply(limits, _MAX_LISTED)
            case "taste" | "entry" | "food":
                return self._find_entries(topic)
            case _:
                return self._build_reply([entry for entry in profile.current if _LISTS[form](entry.value)], _MAX_LISTED)

    def _summarise_profile(self) -> Reply | None:
        """Answer "What do you know about me?" with a few entries.

        List the newest entries of each type first. Private entries need a direct question.
        """
        newest_first = [entry for entry in reversed(self.request.profile.current) if not entry.private]
        return self._build_reply(take_turns(newest_first, lambda entry: entry.value.type), _MAX_PORTRAIT)

    def _list_tastes(self, topic: str, sign: int) -> Reply | None:
        """Reply with the likes (`sign` 1) or dislikes (-1) that the tables place under a topic, or return None."""
        tastes = [
            (entry, entry.value)
            for entry in reversed(self.request.profile.current)
            if isinstance(entry.value, Preference) and entry.value.score * sign > 0
        ]
        tastes.sort(key=lambda pair: -abs(pair[1].score))

        certain = [entry for entry, taste in tastes[:_MAX_COMPARED] if _belongs_to(taste, topic)]
        return self._build_reply(certain, _MAX_TASTES)

    def _find_entries(self, topic: str) -> Reply | None:
        """Reply with the entries whose description has every word of the topic, or return None if there are none."""
        profile = self.request.profile
        wanted = collect_stems(topic)
        named = [
            entry for entry in profile.entries if wanted and wanted <= collect_stems(describe_entry(entry, profile))
        ]
        current = [entry for entry in named if entry in profile.current]
        return self._build_reply(current or [entry for entry in named[-1:] if entry.is_ending], _MAX_TASTES)

    def _build_reply(self, entries: Sequence[ProfileEntry], limit: int) -> Reply | None:
        """Word and cite up to `limit` entries, each after its exceptions. Return None without entries."""
        if not entries:
            return None

        phrases: dict[ProfileEntry, str] = {}
        for entry in sorted(entries[:limit], key=lambda entry: entry.is_narrow):
            prefix = ""
            for exception in entry.find_exceptions(self.request.profile.by_id):
                if exception in entries or not (exception.private or exception.scope.occasion):
                    phrases[exception] = self._phrase_entry(exception)
                    prefix = "Otherwise: "
            phrases[entry] = prefix + self._phrase_entry(entry)

        text = " ".join(dict.fromkeys(phrases.values()))
        more = f" The profile has {len(entries) - limit} more." if len(entries) > limit else ""
        return Reply(kind="profile", text=text + more, evidence=cite_entries(phrases))

    def _phrase_entry(self, entry: ProfileEntry) -> str:
        """Word an entry as a sentence: the person's own, or else its description.

        Their own is used if it is short, has no dates or scope, and is still true as a whole.
        """
        profile = self.request.profile
        quote = " ".join(entry.quote.split())
        siblings = (other for other in profile.entries if other.quote == entry.quote and not other.is_ending)
        is_intact = not any(is_outdated(other, profile) or other.private != entry.private for other in siblings)

        has_dates = entry.value.type == "availability" and entry.value.intervals
        description = self.request.describe(entry)
        is_plain = not has_dates and description == entry.value.describe(profile.timezone).rstrip(".")
        text = quote if _stands_alone(quote) and is_intact and is_plain else description
        return text if text.endswith((".", "!")) else f"{text}."


def has_form(question: str, *forms: str) -> bool:
    """Return whether a question in the first person has one of these forms, such as "portrait"."""
    return any(_PATTERNS[form].fullmatch(simplify_question(question)) for form in forms)


def find_decision_topic(question: str) -> str | None:
    """Return the words after "What did we decide", or None if the question has another form."""
    match = _DECISION_FORM.fullmatch(simplify_question(question))
    if match is None:
        return None
    return match["topic"] or ""


def simplify_question(question: str) -> str:
    """Fold a question's case and spaces, and drop its closing mark."""
    return " ".join(fold_text(question).split()).rstrip("?!. ")


def _stands_alone(quote: str) -> bool:
    """Return whether a quote needs no context: it is short, and starts with "I" or "my"."""
    return fold_text(quote).startswith(("i ", "i'", "my ")) and len(quote) <= _MAX_QUOTE_CHARS


def _belongs_to(taste: Preference, topic: str) -> bool:
    """Whether the taste has the topic's words, is of its category ("to eat"), or is a kind of it ("fish")."""
    if collect_stems(topic) <= collect_stems(taste.subject):
        return True
    if category := _CATEGORIES.get(" ".join(collect_stems(topic))):
        return category in {taste.category, *categorise_terms(read_label(taste.subject).terms)}
    return not _expand_terms(taste.subject).isdisjoint(read_label(topic).terms)


def _expand_terms(text: str) -> frozenset[str]:
    """Return what the tables say that a thing is or contains."""
    return frozenset(implied for term in read_label(text).terms for implied in load_tables().expand(term).certain)


def _list_excluded_foods(value: ProfileValue) -> frozenset[str]:
    """Return the foods of the tables that an allergy or a diet rules out. Other values rule out none."""
    match value:
        case Allergy():
            return frozenset(filter(load_tables().is_food, read_label(value.allergen).terms))
        case Diet():
            by_name = load_tables().diets[value.name].excludes if value.name else ()
            return frozenset([*by_name, *(term for food in value.excludes for term in read_label(food).terms)])
        case _:
            return frozenset()


def _find_food_conflicts(limits: Sequence[ProfileEntry], food: str) -> list[ProfileEntry]:
    """List the allergies and diets that exclude something that a food may contain."""
    return [limit for limit in limits if _list_excluded_foods(limit.value) & read_label(food).contents.possible]


def _is_food_limit(value: ProfileValue) -> bool:
    """Return whether a value is a limit in free text that is about food."""
    return isinstance(value, TextLimit) and value.topic == "food"
