"""Find what a question asks for by its question words, and pair that with the lists in it."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import date
from itertools import groupby
from typing import Literal

from offline.questions.lists import OR, ListItem, has_alternatives, remove, search, split, split_items
from offline.questions.times import is_length, is_time, read_time, share_month
from offline.text.numerals import parse_count
from offline.text.prices import parse_prices
from offline.text.times import TimePattern
from parley.text.locale import MONTH, WEEKDAY
from parley.text.words import STOP_WORDS

type TopicKind = Literal["one", "some", "time", "task", "tasks", "budget", "yes_no"]

UNNAMED = "choice"
_WH = r"(?:(?:on|at|in) )?(?:what|which|when|where|who|how)\b"
_MODAL = r"(?:should|shall|could|can|would|will|do|does|is|are|may)\b"
_FILLER = r"^(?:(?:and|so|then|also|ok|okay|please|let's|help us)\b,? )+"
_REQUEST = (
    r"(?:find(?: us)?|pick|rank|choose(?! between| from)|suggest|decide on|agree on"
    r"|(?:any )?(?:ideas|suggestions) for)\b"
)
_SEGMENT_END = rf":| [-\u2013\u2014] |(?:;|,? and|,(?! which (?:is|has|costs)))(?= {_WH})|, and(?= {_MODAL} we)"
_SPLITS_WORK = (
    r"\bwho\b.{1,25}\b(?:what|which)\b|\b(?:split|divide|share|assign|distribute)\b.{0,25}"
    r"\b(?:tasks|work|chores|jobs|roles|among us)\b"
    r"|\b(?:tasks|chores|jobs)\b.{0,15}\beach of us"
    r"|^(?:the )?(?:tasks|chores|jobs)(?: for .*)?$|\b(?:split|divide) up\b|^split(?:$| (?:over|by|within) )"
)
_LIST_LEAD = (
    r"^(?:(?:the |our )?(?:options|choices|candidates|tasks|jobs)(?: are| include)|(?:we|they) (?:need|have)(?: to)?"
    r"|we (?:could|can)|.*\b(?:choose|decide|torn) (?:between|from))\b"
)
_PLAN_LEAD = rf"^{_MODAL} (?:we|i|you)(?: want to| want| prefer| rather)? "
_LIGHT_VERB = r"^(?:go|have|eat|get|do|take|meet|order|book|buy|rent|watch|play|use|visit)(?: to| for| on| at)? "
_NOUN_END = (
    rf"[,(].*|(?:^| )(?:{_MODAL}|we|to|for|in|on|at|of|this|next|between|before|after|from|until|every|that"
    r"|works?|suits?|go(?:es)?|belongs?)\b.*"
)
_TIME_NOUN = rf"\b(?:when|hour|minute|day|date|evening|night|afternoon|morning|slot|time|week(?:end|day)?|{WEEKDAY})s?$"
_PURPOSE_OR_PLACE = r"^for |^(?:at|in) (?:the |my |our |(?-i:[A-Z]))"
_SET_NOUN = r"(?:menu|list|agenda|programme|food|information|profile|\w\w[^\Wsui]s)$"


@dataclass
class TopicOutline:
    """One thing that the question asks for, the items listed for it, and the text of that list.

    Attributes:
        question: The words that ask for it, if any.
        needs_list: They mean nothing without listed options: "Who's in?".
    """

    name: str
    kind: TopicKind
    seats: int | None = None
    items: list[ListItem] = field(default_factory=list[ListItem])
    source: str = ""
    question: str = ""
    needs_list: bool = False


@dataclass
class QuestionOutline:
    """The structure of a question.

    Attributes:
        topics: In the order in which they are asked.
        headings: The text that asks for the topics or introduces their lists.
        background: Other text before the first topic.
        remarks: Other text after the first topic.
        unclear: Lists that read like prose, so their items may be wrong, and questions that were not understood.
        title: The words before a list of times, or else the opening heading.
    """

    topics: list[TopicOutline] = field(default_factory=list[TopicOutline])
    headings: list[str] = field(default_factory=list[str])
    background: list[str] = field(default_factory=list[str])
    remarks: list[str] = field(default_factory=list[str])
    unclear: list[str] = field(default_factory=list[str])
    title: str = ""


def build_outline(sentences: Sequence[str], today: date) -> QuestionOutline:
    """Sort a question's sentences into topics, their listed items and the remaining text."""
    reader = _Reader(today)
    for sentence in sentences:
        segments = [sentence] if "•" in sentence else split(_SEGMENT_END, sentence.rstrip(".?! "))
        for index, segment in enumerate(segments):
            for part in _split_lists(segment):
                reader.read(remove(_FILLER, part), is_introduced=index > 0, is_heading=index + 1 < len(segments))

    topics = reader.outline.topics
    for topic in topics:
        if topic.kind == "some" and not topic.seats and _is_joined_by_or(topic):
            topic.kind = "one"
    reader.outline.unclear += _list_lost_questions(topics)

    has_prices = any(parse_prices(item.text) for topic in topics for item in topic.items)
    asked = (topic for topic in topics if topic.items or not (topic.kind == "budget" and has_prices))
    topics[:] = [topic for topic in asked if topic.items or topic.name != UNNAMED] or topics[:1]
    return reader.outline


def _is_joined_by_or(topic: TopicOutline) -> bool:
    """Return whether an "or" stands between the listed items, and not within one of them."""
    return has_alternatives(topic.source) and not any(has_alternatives(item.text) for item in topic.items)


def _list_lost_questions(topics: Sequence[TopicOutline]) -> list[str]:
    """Return the questions that name nothing to decide, and have no list to refer to."""
    if any(topic.items or topic.kind == "yes_no" for topic in topics):
        return []
    unnamed = [topic for topic in topics if topic.name == UNNAMED]
    if len(unnamed) == len(topics):  # the first stays, as an open question
        return [topic.question for topic in unnamed[:1] if topic.needs_list]
    return [topic.question for topic in unnamed if not topic.needs_list]


def _split_lists(text: str) -> list[str]:
    """Split "pottery, climbing; Tuesday or Thursday" into two lists."""
    parts = split(";|, and ", text)
    are_lists = bool(parts) and has_alternatives(parts[-1]) and all(len(split_items(part)) > 1 for part in parts)
    return parts if are_lists else [text]


def name_topic(phrase: str) -> TopicOutline:
    """Outline the topic that a noun phrase names: "evening" is a time, and "two games" is a set with two seats."""
    lead = r"^(?:(?:is|are|would be|the|an?|our|best|top|good|kinds?|of|these|them|following|one)\b ?)+"
    phrase = remove(lead, phrase.lower())
    seats = parse_count(phrase.partition(" ")[0])
    name = remove(_NOUN_END, phrase.partition(" ")[2] if seats else phrase)[:80] or UNNAMED

    if search(_TIME_NOUN, name):
        return TopicOutline("day" if name in ("date", "dates", "days") else name, "time", seats)
    if search(r"\b(?:budget|cost)$", name):
        return TopicOutline(name, "budget")
    return TopicOutline(name, "some" if seats or search(_SET_NOUN, _find_head(name)) else "one", seats)


def _find_head(phrase: str) -> str:
    """Return the first run of content words, which gives a noun phrase its number: "hotel" in "hotel with views"."""
    runs = groupby(phrase.split(), key=lambda word: word == "and" or word not in STOP_WORDS)
    return next((" ".join(words) for is_content, words in runs if is_content), phrase)


class _Reader:
    """Builds a question's outline from its segments, which are read in order."""

    def __init__(self, today: date) -> None:
        self.outline = QuestionOutline()
        self._today = today

    def read(self, text: str, *, is_introduced: bool, is_heading: bool) -> None:
        """Add a segment to the outline as a question, a list, a heading or other text.

        Args:
            is_introduced: Another segment of its sentence comes before it.
            is_heading: Another comes after it.
        """
        outline = self.outline
        expects_list = any(not topic.items and topic.kind != "yes_no" for topic in outline.topics)
        items = split_items(text)
        looks_listed = search(_LIST_LEAD, text) or len(items) > 2 or all(item.facts for item in items)
        is_list = len(items) > 1 and (is_introduced or "•" in text or (expects_list and looks_listed))

        if "•" not in text and search(rf"^(?:{_WH}|{_REQUEST})|{_SPLITS_WORK}", text):
            self._read_question(text)
        elif has_alternatives(text):
            self._read_list(text)
        elif search(rf"^{_MODAL} ", text) and not is_heading:
            outline.topics.append(TopicOutline(remove(rf"{_PLAN_LEAD}| or not$", text) or text, "yes_no"))
        elif is_list and not is_heading:
            self._read_list(text)
        elif text and is_heading:
            if not outline.topics:
                outline.title = self._split_off_time(text)[0]
            outline.headings.append(text)
        elif text and outline.topics:
            outline.remarks.append(text)
        elif text:
            outline.background.append(text)

    def _read_question(self, text: str) -> None:
        """Add the topic that a question asks for, or name the earlier one that it means, and read any list in it."""
        head, *listed = split(",", text, 1) if has_alternatives(text) else [text]
        topic = _classify_question(head)
        topics = self.outline.topics
        topic.question = head

        if topic.kind != "task":
            self.outline.headings.append(head)
        elif has_alternatives(head):
            self.outline.unclear.append(text)
        if topic.kind != "task" and search(OR, remove(rf"\bin {MONTH} or {MONTH}\b", head)):
            self.outline.unclear.append(text)

        earlier = next((known for known in topics if _is_same_topic(known, topic)), None)
        if earlier is None or listed:
            topics.append(topic)
        elif earlier.name == UNNAMED:
            earlier.name = topic.name
            earlier.kind = topic.kind
            earlier.seats = topic.seats

        if listed:
            self._read_list(listed[0])

    def _read_list(self, text: str) -> None:
        """Split a list into items, and give them to their topic. One that reads like prose is noted as unclear."""
        items = split_items(remove(rf"{_LIST_LEAD}|{_PLAN_LEAD}|^{_MODAL} .{{1,40}}? be ", text)) or [ListItem(text)]
        if search(_PLAN_LEAD, text):
            items = [item._replace(label=remove(rf"{_LIGHT_VERB}(?:the |an? )?", item.label)) for item in items]
        times = self._read_times(items)
        items = times or self._take_shared_ending(items)

        prose = r"\b(?:i|we|you|it|is|are|was|has|have|will|would|can|must|should|not|if|both|all)\b|n't|^no "
        labels = [item.label for item in items if not any(map(is_length, item.facts))]  # "paint it (2 h)" is a task
        is_prose = any(search(prose, label) or len(label.split()) > 9 for label in labels)
        trails = has_alternatives(text) and len(split(",", split(OR, text)[-1])) > 1 and not items[0].facts
        if (trails and not times) or is_prose:
            self.outline.unclear.append(text)

        topic = self._find_topic(items, are_times=bool(times))
        topic.items = items
        topic.source = text
        if topic.name == "day" and all(search(rf"^{MONTH}$", item.label) for item in items):
            topic.name = "month"

    def _find_topic(self, items: list[ListItem], *, are_times: bool) -> TopicOutline:
        """Return the topic without a list that these items answer, adding a new one if none fits."""
        kinds = ("time",) if are_times else ("tasks", "task", "one", "some")
        waiting = [topic for topic in self.outline.topics if not topic.items]
        if matching := [topic for topic in waiting if topic.kind in kinds]:
            return matching[-1]
        if len(waiting) == 1 and waiting[0].kind != "yes_no" and search(r"\d", items[0].label):
            return waiting[0]

        self.outline.topics.append(TopicOutline("day", "time") if are_times else TopicOutline(UNNAMED, "one"))
        return self.outline.topics[-1]

    def _read_times(self, items: list[ListItem]) -> list[ListItem]:
        """Return the items as times, or nothing unless all of them are times.

        Words before the first and after the last apply to all of them, and go to the headings.
        """
        labels = share_month([item.label for item in items], ", ".join(self.outline.headings))
        lead, labels[0] = self._split_off_time(labels[0])
        last = labels[-1].split()
        end = next((count for count in range(len(last), 0, -1) if is_time(" ".join(last[:count]), self._today)), 0)
        labels[-1] = remove(" (?:for|in|at|the|each)(?= |$)(?: the| each)?$", " ".join(last[:end]))
        shared = " ".join(last[end:])
        if len(labels) < 2 or not all(is_time(label, self._today) for label in labels):
            return []
        if self._splits_a_time(lead, shared, labels):
            return []

        ending = " ".join(last).removeprefix(labels[-1]).strip()
        if read_time(shared, self._today).rest and not search(_PURPOSE_OR_PLACE, ending):
            self.outline.unclear.append(ending)

        times = [item._replace(label=label) for item, label in zip(items, labels, strict=True)]
        patterns = [read_time(item.text, self._today) for item in times]
        if read_time(labels[-1], self._today).hours and not any(pattern.hours for pattern in patterns[:-1]):
            hours = search(r"(?:(?:at|from) )?\d\S*(?: ?(?:-|to) ?\d\S*)?(?: [ap]m)?$|\w+$", labels[-1])
            last_hours = hours[0] if hours else ""
            ending = last_hours if patterns[-1].has_days else times.pop().text
            shared = f"{ending} {shared}"
        elif _alternates_days_and_hours(patterns):
            pairs = zip(times[::2], times[1::2], strict=True)
            times = [ListItem(f"{day.label}, {hour.label}", day.facts + hour.facts) for day, hour in pairs]

        self.outline.headings += filter(None, (lead, shared))
        self.outline.title = lead or self.outline.title
        return times

    def _splits_a_time(self, lead: str, ending: str, labels: Sequence[str]) -> bool:
        """Return whether the words around the list belong to its first or last time, as in "16 March late morning"."""
        before, first, last, after = (read_time(text, self._today) for text in (lead, labels[0], labels[-1], ending))
        first_lost_its_day = before.has_days and last.has_days and not first.has_days
        last_lost_its_hours = bool(after.hours and first.hours and not last.hours)
        return first_lost_its_day or last_lost_its_hours

    def _split_off_time(self, label: str) -> tuple[str, str]:
        """Split a label into other words and the time that it ends in, if any."""
        parts = label.split()
        starts = range(len(parts))[-12:]
        start = next((index for index in starts if is_time(" ".join(parts[index:]), self._today)), len(parts))
        return " ".join(parts[:start]), remove("^(?:on |the |in )+", " ".join(parts[start:]))

    def _take_shared_ending(self, items: list[ListItem]) -> list[ListItem]:
        """Move a day that only the last item names to the headings, and return the items without it.

        The time in "pizza or sushi on Friday" applies to both.
        """
        label, ending = self._split_off_time(items[-1].label)
        has_own_days = any(read_time(item.text, self._today).has_days for item in items[:-1])
        if has_own_days or not label or not read_time(ending, self._today).has_days:
            return items
        self.outline.headings.append(ending)
        return [*items[:-1], items[-1]._replace(label=label)]


def _alternates_days_and_hours(patterns: Sequence[TimePattern]) -> bool:
    """Return whether the times pair up as a bare day and its bare hours: "Monday, 9am, Tuesday, 2pm"."""
    are_days = all(pattern.has_days and not pattern.hours for pattern in patterns[::2])
    are_hours = all(pattern.hours and not pattern.has_days for pattern in patterns[1::2])
    return len(patterns) % 2 == 0 and are_days and are_hours


def _is_same_topic(earlier: TopicOutline, later: TopicOutline) -> bool:
    """Return whether a later question asks for an earlier topic again.

    It does if both ask for a time, or both for tasks, or if it follows an unnamed list: "Rome or Paris. Where shall we
    go?".
    """
    if earlier.kind == later.kind and later.kind in ("time", "tasks"):
        return True
    return earlier.name == UNNAMED and bool(earlier.items) and later.kind in ("one", "some", "tasks")


def _classify_question(text: str) -> TopicOutline:
    """Return the name and kind of topic that a question asks for, judging by its question word."""
    match = search(rf"^(?:{_WH}|{_REQUEST})(?:'s)?", text)
    if match is None or search(_SPLITS_WORK, text):
        return TopicOutline("tasks", "tasks")

    word = match[0].lower().removesuffix("'s")
    rest = text[match.end() :].strip()
    if word == "rank":
        return TopicOutline("ranking", "one")
    if word == "who" and rest.removeprefix("is ").startswith("coming "):
        return TopicOutline(rest.removeprefix("is "), "yes_no")
    if word == "who":
        if search(r"^(?:is )?(?:in|up for.*|keen|coming)?$", rest):
            return TopicOutline(UNNAMED, "one", needs_list=True)
        return TopicOutline(remove(rf"^{_MODAL} (?:do )?(?:the )?", rest), "task")
    if word == "when":
        return TopicOutline("day", "time")
    if word == "where":
        return TopicOutline("destination" if search(r"vacation|holiday|travel|trip", rest) else "place", "one")
    if search(r"\b(?:cost|spend)$|^much\b.*\b(?:cost|spend)\b", rest):
        return TopicOutline("cost", "budget")
    if word == "how":
        noun = remove(_NOUN_END, rest)
        return TopicOutline(f"how {noun}"[:80] if noun else "way", "one")

    topic = name_topic(rest)
    return _classify_by_verb(rest) if topic.name == UNNAMED and word == "what" else topic


def _classify_by_verb(text: str) -> TopicOutline:
    """Outline the topic of a "what" without a noun by its verb: "shall we eat" asks for a set named "menu"."""
    if whole := search(
        r"\b(?:be|go|goes|put) (?:on|in|into) (?:the|our|an?) (.+)|(?:the|our|an?) (.+) (?:show|include|contain)", text
    ):
        return TopicOutline(name_topic(whole[1] or whole[2]).name, "some")
    if search(r"\b(?:eat|cook|grill|serve|order)\b", text):
        return TopicOutline("menu", "some")
    if verb := search(r"\b(?:drink|bring|pack|plant)\b", text):
        return TopicOutline("drinks" if verb[0] == "drink" else f"things to {verb[0]}", "some")
    return TopicOutline("activity" if search(r"\bwe do\b", text) else UNNAMED, "one")
