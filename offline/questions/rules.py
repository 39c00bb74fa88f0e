"""Take the rules out of a question: its budget, limits on work, and who is optional."""

import re
from dataclasses import dataclass, field

from negotiation.shared.parsing.interface import Budget, ParseRequest
from offline.questions.lists import remove, search, split
from offline.text.durations import parse_minutes, remove_durations
from offline.text.numerals import parse_count
from offline.text.prices import parse_prices, remove_prices
from parley.attributes import RoomRules
from parley.text.words import split_words

_EVERYBODY = r"\b(?:each|every(?:body|one)|per (?:person|head)|nobody|no.one)\b"
_AT_MOST = (
    r"\b(?:at most|max(?:imum)?|up to|only|tops|(?:no|not|nobody|nothing|can't|cannot)\b.*\b(?:more than|over))\b"
)
_BUDGET = rf"{_AT_MOST}|\b(?:budget|limit|to spend|afford|under|below)\b"
_WELCOME = (
    r"^(?:any )?(?:other|more|further) (?:ideas|options|suggestions)(?: are)?(?: also)?(?: welcome)?(?: too)?$"
    r"|^(?:or )?(?:some|any)(?:thing|where) else$|^open to (?:other )?(?:ideas|suggestions)$"
)
_MARKED_OPTIONAL = re.compile(r"\b(?P<name>(?:\w+ )?(?P<last>\w+)) \(optional\)", re.IGNORECASE)
_RULE_WORDS = frozenset(
    split_words("""a afford all an and at be below budget but can can't cannot do does each every everybody everyone
    exactly
    get gets give got has have head in is it keep least limit max maximum may month more most must night no nobody not
    nothing of on one only our over per person please pp should spare spend stay take takes than the to tops total
    under up us we with work task tasks job jobs chore chores role roles shift shifts""")
)


@dataclass
class RuleReader:
    """Collects rules.

    A clause counts only if every word of it is understood; any other stays in the question.
    """

    request: ParseRequest
    rules: RoomRules = field(default_factory=RoomRules)
    hours: dict[str, float] = field(default_factory=dict[str, float])
    budget: Budget | None = None
    optional: list[str] = field(default_factory=list[str])

    def take_rules(self, sentence: str) -> str:
        """Record the rules in a sentence, and return it without them."""
        if self._take_attendance(sentence) or self._take(sentence.strip(".?!() ")):
            return ""

        sentence = _MARKED_OPTIONAL.sub(self._take_optional, sentence)
        clauses = split(r"[,;:]| - | (?=(?:and|but|with|or) )", sentence.rstrip(".?!"))
        for clause in clauses:
            bracket = search(r"\(([^()]*)\)$", clause)
            is_option_price = parse_prices(clause) and clause != clauses[0] and not search("budget|spend", clause)
            if not is_option_price and self._take(clause):
                before, _, after = sentence.partition(clause)
                sentence = before.rstrip(",; -") + after
            elif bracket and (not is_option_price or search("budget", bracket[1])) and self._take(bracket[1]):
                sentence = sentence.replace(bracket[0], "")
        return sentence.lstrip(",;:.?! ")

    def _take_attendance(self, sentence: str) -> bool:
        """Record who is optional if a sentence says only who must attend, and return whether it does.

        The forms are "Ana and Ben are required, Cleo is optional" and "Optional: Cleo, Dev".
        """
        parts = re.split(r"(?i)\b(?:is |are )?(optional|required)\b", sentence)
        lists = []
        for part in parts[::2]:
            pieces = re.split(r"[,;:.!()]|\band\b", part)
            lists.append([piece.strip() for piece in pieces if piece.strip()])

        people = [list(map(self.request.find_participant, names)) for names in lists if names]
        if "?" in sentence or (lists[0] and lists[-1]) or len(people) != len(lists) - 1 or not all(map(all, people)):
            return False

        for role, uids in zip(parts[1::2], people, strict=True):
            if role.lower() == "optional":
                self.optional += filter(None, uids)
        return True

    def _take_optional(self, match: re.Match[str]) -> str:
        """Record the participant in "Cleo (optional)", as calendars list guests, and return the text to leave."""
        uid = self.request.find_participant(match["name"]) or self.request.find_participant(match["last"])
        if not uid:
            return match[0]
        self.optional.append(uid)
        return match["name"]

    def _take(self, clause: str) -> bool:
        """Record a clause that is wholly a rule on options, budget, hours or tasks, and return whether it is."""
        if search(_WELCOME, remove("^(?:and|but) ", clause)):
            self.rules = self.rules.replace(other_options_welcome=True)
            return True
        if len(split(r"[,;]| and ", clause)) > 1:
            return False

        others = [word for word in split_words(remove_durations(remove_prices(clause))) if word not in _RULE_WORDS]
        if prices := parse_prices(clause):
            if others or len(prices) > 1 or self.budget or not search(_BUDGET, clause):
                return False
            self.budget = Budget(limit=prices[0], quote=clause)
            return True
        if minutes := parse_minutes(clause):
            return not search("least|month", clause) and self._take_hours(clause, others, minutes / 60)
        return all(map(parse_count, others)) and self._take_task_count(clause)

    def _take_hours(self, clause: str, others: list[str], hours: float) -> bool:
        """Record a limit on one person's or everybody's hours, and return whether the clause states one.

        `others` are its words that belong to no rule, which may be a name.
        """
        if uid := self.request.find_participant(" ".join(others)):
            self.hours[uid] = hours
            return True
        if others or not (search(_EVERYBODY, clause) and search(rf"{_AT_MOST}|\bhas\b", clause)):
            return False
        self.hours = dict.fromkeys(self.request.participants, hours) | self.hours
        return True

    def _take_task_count(self, clause: str) -> bool:
        """Record a limit on the number of tasks per person, and return whether the clause states one."""
        counts = list(filter(None, map(parse_count, split_words(remove(r"\bno.one\b|\bone person\b", clause)))))
        if len(counts) != 1 or not search(_EVERYBODY, clause):
            return False
        if search(r"\b(?:no|not|nobody)\b", clause) and not search(_AT_MOST, clause):
            return False

        if search("least", clause):
            bounds = ["min"]
        elif search("exactly", clause):
            bounds = ["min", "max"]
        else:
            bounds = ["max"]
        self.rules = self.rules.replace(**{f"{bound}_tasks_each": counts[0] for bound in bounds})
        return True
