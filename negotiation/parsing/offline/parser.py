"""The offline question parser. It reads common forms, and reports the rest as unused instead of guessing."""

import asyncio
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from datetime import timedelta
from typing import NamedTuple, override

from negotiation.parsing.given import check_given, get_given_kind, is_yes_no, make_period, may_be_proposal, merge_issue
from negotiation.parsing.interface import Budget, Intent, ParsedQuestion, ParseRequest, QuestionParser
from negotiation.parsing.issues import (
    make_candidate,
    make_choice,
    make_open_time,
    make_proposal_question,
    make_subset,
    make_task,
    make_yes_no,
    mark_as_budget,
    number_duplicates,
)
from negotiation.parsing.offline.lists import (
    OR,
    ListItem,
    has_alternatives,
    normalise_notation,
    parse_item,
    remove,
    search,
    split,
    split_items,
    split_sentences,
)
from negotiation.parsing.offline.outline import (
    UNNAMED,
    IssueOutline,
    QuestionOutline,
    TopicKind,
    build_outline,
    name_topic,
)
from negotiation.parsing.offline.times import (
    complete_positions,
    find_occasion,
    find_unread_times,
    find_unread_zones,
    find_window,
    find_zone,
    is_qualifier,
    is_time,
    only_mentions_past,
    place_items,
    read_time,
)
from parley.attributes import OptionAttributes, RoomRules
from parley.errors import RequestError
from parley.issues import Issue, IssueKind
from parley.issues.assignment import AssignmentIssue
from parley.issues.request import IssueRequest
from parley.options import Candidate
from parley.schedule import Period
from parley.text.detect import detect_language
from parley.text.durations import parse_minutes, remove_durations
from parley.text.foods import DIET, find_foods
from parley.text.numerals import parse_count
from parley.text.prices import parse_prices, remove_prices
from parley.text.temporal.zones import find_zones, remove_zones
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

_THEN = "then "
_AFTER = "after "
_APART = "not the same person as "
_DUE = "due "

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
_KINDS: dict[IssueKind | None, TopicKind] = {
    "choice": "one",
    "subset": "some",
    "day": "time",
    "assignment": "task",
}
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


class TaskPlan(NamedTuple):
    """The tasks and the period that a question states, and the words that were not understood."""

    tasks: list[AssignmentIssue]
    period: Period | None
    unused: list[str]


def read_period(text: str, request: ParseRequest) -> Period | None:
    """Return the days that a text such as "over the next six weeks" or "by 5 March" names, or None."""
    window = find_window("", text, request.today)
    if window.last is None or window.last < request.today:
        return None
    return make_period(window.first or min(window.last, request.today + timedelta(days=1)), window.last)


def read_task_plan(sentences: list[str], request: ParseRequest) -> TaskPlan | None:
    """Read a question such as "Split over 6 weeks: design (10 h), then build (30 h)".

    Return None if it has another form, or says nothing that the general parser cannot read.
    """
    heading, _, listed = "".join(sentences[:1]).partition(":")
    unused = sentences[1:]
    if unused and not listed.strip():  # a bulleted list
        listed = unused.pop(0)
    items = split_items(listed.strip(" .?"))
    if not any(parse_minutes(fact) for item in items for fact in item.facts):
        return None
    is_plain_split = any(topic.kind == "tasks" for topic in build_outline([heading], request.today).topics)
    if not (is_plain_split or heading.casefold().split()[:1] == ["split"]):
        return None

    tasks: list[AssignmentIssue] = []
    for item in items:
        if tasks and item.label.casefold().startswith(_THEN):
            item = ListItem(parse_item(item.label[len(_THEN) :]).label, (*item.facts, _AFTER + tasks[-1].name))
        task, unread = _read_task(item, request)
        tasks.append(task)
        unused += unread

    has_rules = any(task.after or task.not_same_person or task.due for task in tasks)
    dated = read_period(heading, request)
    period = dated or read_period(heading.replace(" over ", " over the next "), request)
    if is_plain_split and not has_rules and period == dated:
        return None  # The general parser also reads shifts and other issues.
    if not (period or is_plain_split) and heading.split()[1:]:
        unused.append(heading)
    return TaskPlan(tasks, period, unused)


def _read_task(item: ListItem, request: ParseRequest) -> tuple[AssignmentIssue, list[str]]:
    """Read a task with its hours, order, due date and possible owners. Also return the facts that were not read."""
    hours = None
    due = None
    after: list[str] = []
    apart: list[str] = []
    people: list[str] = []
    unread: list[str] = []

    for fact in item.facts:
        words = fact.casefold()
        minutes = parse_minutes(fact)
        deadline = read_period(f"by {fact[len(_DUE) :]}", request) if words.startswith(_DUE) else None
        named = [request.find_participant(name) for name in split(" or ", fact)]
        if words.startswith(_AFTER):
            after.append(parse_item(fact[len(_AFTER) :]).label)
        elif words.startswith(_APART):
            apart.append(parse_item(fact[len(_APART) :]).label)
        elif deadline:
            due = deadline.end
        elif minutes and hours is None:
            hours = minutes / 60
        elif all(named):
            people += filter(None, named)
        else:
            unread.append(fact)

    task = make_task(make_candidate(item.label, unread, None, OptionAttributes()), hours, people, request)
    return task.replace(after=after, not_same_person=apart, due=due), unread


class OfflineQuestionParser(QuestionParser):
    """Runs `parse_question` in a thread."""

    @override
    async def parse(self, request: ParseRequest) -> ParsedQuestion:
        return await asyncio.to_thread(parse_question, request)


def parse_question(request: ParseRequest) -> ParsedQuestion:
    """Parse a question.

    Foods and access stay in the labels and facts, where the offline matcher looks them up.

    Raises:
        RequestError: The given issues are invalid, or the question asks who does what and lists no tasks.
    """
    check_given(request.issues)
    given_issues = request.issues
    request, unread = normalise_notation(request)
    unread += find_unread_zones(request)
    zone = find_zone(request.question, request.timezone)
    request = request.replace(timezone=zone, question=complete_positions(request.question))

    intent, _ = split_proposal(request.question)
    if intent != "decision" and may_be_proposal(request):
        return make_proposal_question(intent, request, "rules")

    reader = RuleReader(request)
    sentences = list(filter(None, map(reader.take_rules, split_sentences(request.question))))
    plan = read_task_plan(sentences, request)
    if plan and not request.issues:
        return ParsedQuestion(
            issues=number_duplicates(plan.tasks),
            timezone=request.timezone,
            parsed_by="rules",
            rules=reader.rules,
            hours=reader.hours,
            period=plan.period,
            unused=tuple(plan.unused),
        )

    outline = build_outline(plan.unused if plan else sentences, request.today)
    if request.issues:
        outline = _adopt_given(outline, request)
    elif not outline.topics:
        outline = QuestionOutline(topics=[IssueOutline("answer", "one")], unclear=sentences)
    elif detect_language(split_words(remove_zones(request.question))) not in ("en", ""):
        outline.unclear = sentences
    _attach_facts(outline, given=bool(request.issues))

    builder = _IssueBuilder(outline, request)
    issues = [issue for topic in outline.topics for issue in builder.build(topic)]
    merged = tuple(merge_issue(given, issue, request) for given, issue in zip(given_issues, issues, strict=False))
    return ParsedQuestion(
        issues=merged or number_duplicates(issues),
        timezone=request.timezone,
        parsed_by="rules",
        title="" if search(_COURTESY, outline.title) else outline.title[:1].upper() + outline.title[1:],
        rules=reader.rules,
        hours=reader.hours,
        period=plan.period if plan else builder.find_period(merged or issues),
        optional=tuple(reader.optional),
        budget=reader.budget,
        unused=tuple(dict.fromkeys([*builder.find_unused(merged or issues), *unread, *builder.find_unread(issues)])),
    )


def split_proposal(question: str) -> tuple[Intent, str]:
    """Read the forms "Proposal: PLAN" and "Revised proposal: PLAN". Return PLAN without a short closing question."""
    heading, _, text = question.partition(":")
    words = split_words(heading)
    sentences = split_sentences(text)
    if "proposal" not in words or len(words) > 3 or not sentences:
        return "decision", question

    if sentences[1:] and sentences[-1].endswith("?") and len(sentences[-1].split()) <= 5:
        text = text.rstrip().removesuffix(sentences[-1])
    elif has_alternatives(sentences[-1]):
        return "decision", question
    return "revision" if "revised" in words else "proposal", text.strip()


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


def _attach_facts(outline: QuestionOutline, *, given: bool) -> None:
    """Make a sentence that starts with the name of one option a fact about that option.

    Free text never rewrites an option that was `given`: such a sentence is reported as unused instead.
    """
    for texts in (outline.background, outline.remarks):
        for text in list(texts):
            named = []
            for topic in outline.topics:
                named += [(topic.items, place) for place, item in enumerate(topic.items) if _mentions(text, item.label)]
            if len(named) != 1 or search(r"\b(?:out|closed|booked|must|only|if)\b", text):
                continue

            items, index = named[0]
            label = items[index].label
            opening = " ".join(text.split()[: len(label.split()) + 1])
            if _mentions(opening, label):
                if given:
                    outline.unclear.append(text)
                else:
                    items[index] = ListItem(label, (*items[index].facts, text))
                texts.remove(text)


def _mentions(text: str, label: str) -> bool:
    """Return whether a text has all the words of a label, apart from articles."""
    name = set(split_words(label)) - {"the", "a"}
    return bool(name) and name <= set(split_words(text))


class _IssueBuilder:
    """Turns an outline's topics into issues, with the time and price that the rest of the question gives them."""

    def __init__(self, outline: QuestionOutline, request: ParseRequest) -> None:
        self._outline = outline
        self._request = request
        self._context_parts = [*outline.background, *outline.headings, *filter(self._is_detail, outline.remarks)]
        self._context = ", ".join(self._context_parts)

        asks_for_time = any(topic.kind == "time" for topic in outline.topics)
        self._occasion = None if asks_for_time else find_occasion(self._context, request)

        priced = [text for text in (*outline.headings, *outline.background, *outline.remarks) if parse_prices(text)]
        is_shared = len(priced) == 1 and (
            priced[0] in outline.headings or search(r"\b(?:both|all|either)\b", priced[0])
        )
        self._price_text = priced[0] if is_shared and not search(f"{_RESTRICTS}|budget|spend|max", priced[0]) else ""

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
        if all(isinstance(issue, AssignmentIssue) and issue.hours and not issue.is_fixed for issue in issues):
            after_hours = [topic.name.partition(")")[2] for topic in self._outline.topics if topic.kind == "task"]
            return read_period(", ".join([self._context, *after_hours]), self._request)
        return None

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
            has_price = bool(parse_prices(text)) and not (text == self._price_text and options)
            if has_price or (search(_RESTRICTS, text) and not self._is_detail(text)):
                yield text
            elif text not in outline.headings and text != self._price_text and not self._is_detail(text):
                is_chatter = search(_COURTESY, text) or len(split_words(text)) <= 2
                may_list = is_open and len(split_items(text)) > 1
                if self._names_something(text, options) or (not is_chatter and (text in outline.remarks or may_list)):
                    yield text

        if not self._request.issues:
            yield from (topic.source for topic in outline.topics if topic.items and self._is_inconsistent(topic))

    def find_unread(self, issues: Sequence[Issue]) -> Iterator[str]:
        """Yield what was not read of the choices of a time, unless the planner gave typed times."""
        names = {topic.name for topic in self._outline.topics if topic.kind == "time"}
        typed = {
            given.name
            for given in self._request.issues
            if any(option.start or option.attributes.recurrence for option in given.options)
        }
        for issue in issues:
            if issue.name not in typed and (issue.name in names or issue.subject_kind == "time"):
                yield from find_unread_times(issue.candidates, self._context_parts, self._request)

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
        names_diet = any(food.role == DIET for food in find_foods(text))
        is_about_options = not self._request.issues and any(_mentions(text, option.label) for option in options)
        return names_person or names_diet or is_about_options

    def _is_detail(self, text: str) -> bool:
        """Return whether a remark only gives the time or the length: "It has to be in May", "8pm as usual"."""
        filler = r"\b(?:it|is|has to|must|be|takes|starts|sometime|please|both|as usual|only|about|we need)\b"
        bare = remove(filler, text)
        today = self._request.today
        if find_zones(text):
            bare = remove(r"\b(?:all|times|are|in)\b", remove_zones(text))
        return is_time(bare, today) or (is_qualifier(bare, today) and not parse_prices(bare))

    def _make_candidates(self, items: Sequence[ListItem]) -> list[Candidate]:
        """Build a candidate for each item, with its time and prices.

        Given options are read one by one, so that one option's text cannot change another's time.
        """
        groups = [[item] for item in items] if self._request.issues else [items]
        times = [when for group in groups for when in place_items(group, self._context, self._request)]
        dated = [item for item, when in zip(items, times, strict=True) if when]
        if all(only_mentions_past(item.text, self._request.today) for item in dated):
            times = [None for _ in items]

        candidates = []
        for item, when in zip(items, times, strict=True):
            prices = parse_prices(item.text) or parse_prices(self._price_text)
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
        for item, task in zip(tasks, self._make_candidates(tasks), strict=True):
            minutes = parse_minutes(item.text) or common
            allowed = people or self._find_people(", ".join(fact for fact in item.facts if not parse_minutes(fact)))
            issues.append(make_task(task, minutes / 60 if minutes else None, allowed, self._request))
            if not allowed and any(map(self._request.find_participant, split_words(" ".join(item.facts)))):
                self._outline.unclear.append(item.text)
        return issues

    def _find_people(self, text: str) -> list[str]:
        """Return the IDs in "Ana, Ben or Cleo", or nothing unless all of them are participants."""
        uids = [self._request.find_participant(name) for name in split(f",|{OR}", text)]
        return list(filter(None, uids)) if all(uids) else []
