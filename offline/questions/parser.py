"""The offline question parser. It reads common forms, and reports the rest as unused instead of guessing."""

import asyncio
import re
from collections.abc import Iterator, Sequence
from datetime import timedelta
from typing import override

from negotiation.shared.parsing.budget import mark_as_budget
from negotiation.shared.parsing.given import check_given, get_given_kind, is_yes_no, make_period, merge_issue
from negotiation.shared.parsing.interface import ParsedQuestion, ParseRequest, QuestionParser
from negotiation.shared.parsing.issues import (
    make_candidate,
    make_choice,
    make_open_time,
    make_subset,
    make_task,
    make_yes_no,
    number_duplicates,
)
from offline.questions.lists import (
    OR,
    ListItem,
    drop_dots,
    has_alternatives,
    parse_item,
    remove,
    search,
    split,
    split_items,
    split_sentences,
)
from offline.questions.outline import (
    UNNAMED,
    IssueOutline,
    QuestionOutline,
    TopicKind,
    build_outline,
    name_topic,
)
from offline.questions.times import (
    find_occasion,
    find_other_notation,
    find_unread_times,
    find_window,
    has_unread_length,
    is_length,
    is_time,
    place_items,
    read_time,
)
from offline.text.detect import detect_language
from offline.text.durations import parse_minutes
from offline.text.labels import read_label
from offline.text.numerals import COUNT, parse_count
from offline.text.prices import parse_prices
from offline.text.topics import find_topics
from parley.attributes import OptionAttributes, RoomRules
from parley.errors import RequestError
from parley.issues import Issue, IssueKind
from parley.issues.assignment import AssignmentIssue
from parley.issues.request import IssueRequest
from parley.options import Candidate
from parley.rooms.question import RoomQuestion
from parley.schedule import Period
from parley.text.words import split_words

_RESTRICTS = (
    r"\b(?:must|ha(?:s|ve) to be|needs(?! to)|only|no|not|never|nobody|nothing|cannot|without|except"
    r"|unless|if|but|avoid|under"
    r"|at (?:most|least)|than|same|different|several|any or all|budget of|allerg\w+|wheelchair|accessible)\b"
    r"|n't(?! wait)"
    r"|\b(?:that|which) (?:has|is|allows)\b(?<!^which is)|\w-(?:free|friendly)"
)
_COURTESY = (
    r"^(?:hi|hey|hello|dear|thanks?|cheers|(?:kind|best) regards|let (?:me|us) know|vote|help me"
    r"|looking forward|(?:i )?can't wait)\b"
)
_MOST_TASKS = rf"^at most ({COUNT}) tasks? (?:each|per person)\.?$"
_WELCOME = r"^(?:other|more) (?:ideas|options|suggestions)(?: are)? welcome[.!]?$"
_KINDS: dict[IssueKind | None, TopicKind] = {
    "choice": "one",
    "subset": "some",
    "day": "time",
    "assignment": "task",
}


class OfflineQuestionParser(QuestionParser):
    """Runs `parse_question` in a thread."""

    @override
    async def parse(self, request: ParseRequest) -> ParsedQuestion:
        return await asyncio.to_thread(parse_question, request)


def parse_question(request: ParseRequest) -> ParsedQuestion:
    """Parse a question as `_read_question` does, and look its topics up in the tables. Raises RequestError."""
    parsed = _read_question(request)
    question = " ".join(request.question.split())
    ids = {"id": "unopened", "room": "unopened", "project": "unopened"}
    asked = RoomQuestion(**ids, text=question, issues=parsed.issues, participants=(), asked_at=request.asked_at)
    return parsed.replace(topics=find_topics(asked))


def _read_question(request: ParseRequest) -> ParsedQuestion:
    """Parse a question into issues, without an LLM. What is not understood goes into `unused`.

    Foods and access stay in the labels and facts, where the offline matcher looks them up.

    Raises:
        RequestError: The given issues are invalid, or the question asks who does what and lists no tasks.
    """
    check_given(request.issues)
    rules, sentences = _take_rules(split_sentences(drop_dots(request.question)))
    outline = build_outline(sentences, request.today)
    if request.issues:
        outline = _adopt_given(outline, request)
    elif not outline.topics:
        outline = QuestionOutline(topics=[IssueOutline("answer", "one")], unclear=sentences)
    elif detect_language(split_words(request.question)) not in ("en", ""):
        outline.unclear = sentences

    builder = _IssueBuilder(outline, request)
    issues = [issue for topic in outline.topics for issue in builder.build(topic)]
    merged = tuple(merge_issue(given, issue, request) for given, issue in zip(request.issues, issues, strict=False))
    unused = [*builder.find_unused(merged or issues), *find_other_notation(request), *builder.find_unread(issues)]
    return ParsedQuestion(
        issues=merged or number_duplicates(issues),
        timezone=request.timezone,
        parsed_by="rules",
        title="" if search(_COURTESY, outline.title) else outline.title[:1].upper() + outline.title[1:],
        rules=rules,
        period=builder.find_period(merged or issues),
        unused=tuple(dict.fromkeys(unused)),
    )


def _take_rules(sentences: Sequence[str]) -> tuple[RoomRules, list[str]]:
    """Return the rules "At most one task each" and "Other ideas are welcome", and the other sentences."""
    rules = RoomRules()
    others = []
    for sentence in sentences:
        if most := search(_MOST_TASKS, sentence):
            rules = rules.replace(max_tasks_each=parse_count(most[1]))
        elif search(_WELCOME, sentence):
            rules = rules.replace(other_options_welcome=True)
        else:
            others.append(sentence)
    return rules, others


def _adopt_given(outline: QuestionOutline, request: ParseRequest) -> QuestionOutline:
    """Replace the topics with the planner's issues. Options keep what the question lists about them."""
    listed = [item for topic in outline.topics for item in topic.items]
    plans = [topic.name for topic in outline.topics if topic.kind == "yes_no"]
    topics = [_make_given_topic(given, listed, request) for given in request.issues]
    if len(topics) == 1 and topics[0].kind == "yes_no":
        if len(plans) != 1:
            return QuestionOutline(topics=[IssueOutline(max(request.question, topics[0].name, key=len), "yes_no")])
        topics[0].name = max(plans.pop(), topics[0].name, key=len)

    tasks = [topic.name for topic in outline.topics if topic.kind == "task"]
    labels = [item.label for topic in topics for item in topic.items]
    restrictions = [text for text in outline.unclear if search(_RESTRICTS, text)]
    unclear = [text for text in restrictions if not any(label in text for label in labels)]
    headings = outline.headings + (plans + tasks if len(topics) == 1 else [])
    return QuestionOutline(topics, headings, outline.background, outline.remarks, unclear, outline.title)


def _make_given_topic(given: IssueRequest, listed: Sequence[ListItem], request: ParseRequest) -> IssueOutline:
    """Convert a given issue into a topic. Its options without facts take those that the question has `listed`."""

    def add_facts(item: ListItem) -> ListItem:
        """Give an item without facts those of the one listed item that names it, but no second price."""
        matches = [other for other in listed if _mentions(other.label, item.label)]
        if item.facts or len(matches) != 1:
            return item
        facts = tuple(fact for fact in matches[0].facts if not (parse_prices(fact) and parse_prices(item.label)))
        return ListItem(item.label, facts)

    name = given.name
    kind = _KINDS.get(get_given_kind(given, request))
    implied = name_topic(name).kind
    if kind == "task":
        return IssueOutline(name, "tasks", items=[add_facts(ListItem(name))])
    if given.kind == "yes_no" or is_yes_no(option.label for option in given.options):
        return IssueOutline(name, "yes_no")

    items = [add_facts(ListItem(option.label, option.facts)) for option in given.options]
    if implied == "budget":
        kind = implied
    elif kind is None:
        kind = "one" if items and implied == "some" else implied
    return IssueOutline(name, kind, items=items)


def _mentions(text: str, label: str) -> bool:
    """Return whether a text has all the words of a label, apart from articles."""
    name = set(split_words(label)) - {"the", "a"}
    return bool(name) and name <= set(split_words(text))


def _strip_task(item: ListItem) -> ListItem:
    """Return a task without its order: "then the roof" is "roof"."""
    return item._replace(label=parse_item(remove("^then ", item.label)).label)


class _IssueBuilder:
    """Turns an outline's topics into issues, with the time that the rest of the question gives them."""

    def __init__(self, outline: QuestionOutline, request: ParseRequest) -> None:
        self._outline = outline
        self._request = request
        self._context_parts = [*outline.background, *outline.headings, *filter(self._is_detail, outline.remarks)]
        self._context = ", ".join(self._context_parts)

        asks_for_time = any(topic.kind == "time" for topic in outline.topics)
        self._occasion = None if asks_for_time else find_occasion(self._context, request)

    def build(self, topic: IssueOutline) -> list[Issue]:
        """Build a topic's issue, or one for each of its tasks."""
        if topic.kind in ("task", "tasks"):
            return self._build_tasks(topic)
        if topic.kind == "yes_no":
            return [make_yes_no(self._make_candidates([ListItem(topic.name)])[0])]
        if topic.kind == "time" and not topic.items:
            window = find_window(topic.name, self._context, self._request.today)
            return [make_open_time(topic.name, window, self._request)]

        issue = self._build_list(topic)
        return [mark_as_budget(issue) if topic.kind == "budget" else issue]

    def _build_list(self, topic: IssueOutline) -> Issue:
        """Build the choice of one or of several of a topic's items."""
        name = self._get_name(topic)
        candidates = self._make_candidates(topic.items)
        if topic.kind != "some" and not topic.seats:
            return make_choice(name, candidates, self._occasion)
        if self._request.issues and topic.items:
            return make_subset(name, candidates, self._occasion)
        personal = bool(search(r"\b(?:profiles?|fields|directory)\b", f"{topic.name} {self._context}"))
        return make_subset(name, candidates, self._occasion, seats=topic.seats, personal=personal)

    def find_period(self, issues: Sequence[Issue]) -> Period | None:
        """Return the days that the question names, if it only shares out hours of work that have no fixed time."""
        if not all(isinstance(issue, AssignmentIssue) and issue.hours and not issue.is_fixed for issue in issues):
            return None

        today = self._request.today
        after_hours = [topic.name.partition(")")[2] for topic in self._outline.topics if topic.kind == "task"]
        text = ", ".join([self._context, *after_hours])
        window = find_window("", re.sub(rf" over (?={COUNT} )", " over the next ", text), today)
        if window.last is None or window.last < today:
            return None
        return make_period(window.first or min(window.last, today + timedelta(days=1)), window.last)

    def find_unused(self, issues: Sequence[Issue]) -> Iterator[str]:
        """Yield the parts of the question that may restrict the result, but are in none of the issues.

        Text before the question sets the scene unless it shows otherwise.
        """
        outline = self._outline
        options = [subject for issue in issues for subject in issue.list_subjects()]
        is_open = any(not topic.items for topic in outline.topics)

        yield from outline.unclear
        yield from (topic.name for topic in outline.topics if topic.kind == "task" and search(_RESTRICTS, topic.name))
        for text in (*outline.background, *outline.headings, *outline.remarks):
            if parse_prices(text) or (search(_RESTRICTS, text) and not self._is_detail(text)):
                yield text
            elif text not in outline.headings and not self._is_detail(text):
                is_chatter = search(_COURTESY, text) or len(split_words(text)) <= 2
                may_list = is_open and len(split_items(text)) > 1
                if self._names_something(text, options) or (not is_chatter and (text in outline.remarks or may_list)):
                    yield text

        if not self._request.issues:
            yield from (topic.source for topic in outline.topics if topic.items and self._is_inconsistent(topic))

    def find_unread(self, issues: Sequence[Issue]) -> Iterator[str]:
        """Yield the texts about times that say more than was parsed.

        Issues for which the planner gave a start or a recurrence are skipped.
        """
        today = self._request.today
        names = {topic.name for topic in self._outline.topics if topic.kind == "time"}
        typed = {
            given.name
            for given in self._request.issues
            if any(option.start or option.attributes.recurrence for option in given.options)
        }
        for issue in issues:
            if issue.name in typed:
                continue
            if issue.name in names or issue.subject_kind == "time":
                yield from find_unread_times(issue.candidates, self._context_parts, today)
            yield from (option.description for option in issue.list_subjects() if has_unread_length(option, today))

    def _get_name(self, topic: IssueOutline) -> str:
        """Return the name for a topic's issue.

        A list that answers no question is named by its heading: "Dinner: soup or salad?".
        """
        own = (sentence for sentence in split_sentences(self._request.question) if f": {topic.source}" in sentence)
        heading, colon, _ = next(own, self._request.question).partition(": ")
        name = name_topic(heading).name
        is_plain = len(name.split()) <= 3 and not any(map(self._request.find_participant, split_words(name)))
        return name if topic.name == UNNAMED and colon and is_plain else topic.name

    def _is_inconsistent(self, topic: IssueOutline) -> bool:
        """Return whether a list was probably misread: its items are not alike, or it fits no question."""
        today = self._request.today
        topics = self._outline.topics
        if topic.kind in ("task", "tasks"):
            return False

        times = place_items(topic.items, self._context, self._request)
        if topic.kind == "time":
            has_several = any(len(read_time(item.text, today).hours) > 1 for item in topic.items)
            return None in times or len(set(times)) < len(times) or has_several

        if len({is_time(item.label, today) for item in topic.items}) > 1 or (any(times) and not all(times)):
            return True
        if topic.name != UNNAMED:
            return False

        if self._occasion and all(item.label.isdigit() for item in topic.items):
            return True  # "Sunday: 10 or 11?" may or may not list hours
        is_asked = topic.question or has_alternatives(topic.source) or "?" in self._request.question
        return not is_asked or any(other.kind == "task" and not other.items for other in topics)

    def _names_something(self, text: str, options: Sequence[Candidate]) -> bool:
        """Return whether a text starts with a participant, names a diet, or mentions a parsed option."""
        names_person = self._request.find_participant(text.partition(" ")[0]) is not None
        names_diet = any(part.diets for part in read_label(text).parts)
        is_about_options = not self._request.issues and any(_mentions(text, option.label) for option in options)
        return names_person or names_diet or is_about_options

    def _is_detail(self, text: str) -> bool:
        """Return whether a remark only gives the time or the length: "It has to be in May", "8pm as usual"."""
        filler = r"\b(?:it|is|has to|must|be|takes|starts|sometime|please|both|as usual|only|about|we need)\b"
        bare = remove(filler, text)
        return is_time(bare, self._request.today) or is_length(bare)

    def _make_candidates(self, items: Sequence[ListItem]) -> list[Candidate]:
        """Build a candidate for each item, with its time and prices.

        Given options are read one by one, so that one option's text cannot change another's time.
        """
        groups = [[item] for item in items] if self._request.issues else [items]
        times = [when for group in groups for when in place_items(group, self._context, self._request)]

        candidates = []
        for item, when in zip(items, times, strict=True):
            prices = parse_prices(item.text)
            categories = ("time",) if is_time(item.label, self._request.today) else ()
            attributes = OptionAttributes(categories=categories, prices=tuple(prices[:8]))
            candidates.append(make_candidate(item.label, item.facts, when or self._occasion, attributes))
        return candidates

    def _build_tasks(self, topic: IssueOutline) -> list[Issue]:
        """Build an assignment for each task of a topic, or a choice if a "who" lists outsiders.

        Raises:
            RequestError: The topic names no task.
        """
        people = self._find_people(", ".join(item.label for item in topic.items)) if topic.kind == "task" else []
        if topic.kind == "task" and topic.items and not people:  # "Who do we hire: Sparkle or Homely?"
            return [make_choice(topic.name[:80], self._make_candidates(topic.items), self._occasion)]

        tasks = topic.items if topic.kind == "tasks" else split_items(topic.name)
        if not tasks:
            raise RequestError(
                "the question asks who does what, but not what there is to do",
                what_to_do="list the tasks after a colon, as in: Who does what: website, budget, catering?",
            )

        about_all = [text for text in (self._context, tasks[-1].text) if search(r"\beach\b", text)]
        common = parse_minutes(", ".join(about_all))
        issues: list[Issue] = []
        for item, task in zip(tasks, self._make_candidates(list(map(_strip_task, tasks))), strict=True):
            minutes = parse_minutes(item.text) or common
            others = [fact for fact in item.facts if not parse_minutes(fact)]
            allowed = people or self._find_people(", ".join(others))
            issue = make_task(task, minutes / 60 if minutes else None, allowed, self._request)
            if issues and search("^then ", item.label):
                issue = issue.replace(after=(issues[-1].name,))
            issues.append(issue)

            names_person = not allowed and any(map(self._request.find_participant, split_words(" ".join(others))))
            if names_person or search(rf"\b(?:after|before|due|by)\b|{_RESTRICTS}", " ".join(others)):
                self._outline.unclear.append(item.text)
        return issues

    def _find_people(self, text: str) -> list[str]:
        """Return the IDs in "Ana, Ben or Cleo", or nothing unless all of them are participants."""
        uids = [self._request.find_participant(name) for name in split(f",|{OR}", text)]
        return list(filter(None, uids)) if all(uids) else []
