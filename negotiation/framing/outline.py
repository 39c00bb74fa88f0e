"""Which list of a question answers which of its asks, and what its other sentences say about the items. Pure."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from negotiation.framing.asks import Ask, asks_in, is_asking, named
from negotiation.framing.lists import OR, Item, has_price, item_of, items_of, read_items, stem_apart, with_units
from negotiation.framing.provisos import hours_named
from negotiation.framing.times import TIME_BEGINS, is_time, with_months
from negotiation.framing.wording import find, pattern, sentences, split, without
from parley.language.amounts import amounts
from parley.language.locale import around
from parley.language.words import words

_COLON = r":(?!\S)| [-\u2013\u2014] "
_NEXT_ASK = r"(?:[,;]|<and>)(?: <and>)? (?=(?:<preposition> )?<asks>(?! <tells>)|<modal> <we>|<who>|<what>)"


class _List(NamedTuple):
    """`either`: its items exclude each other. `near`: what its own sentence asks."""

    heading: str
    items: list[Item]
    either: bool
    near: Sequence[Ask] = ()

    @property
    def is_of_times(self) -> bool:
        return all(is_time(item.label) for item in self.items)


class Outline:
    """A question taken apart: its `asks` with their items, and the `rest` of its words, which hold for all.

    `names`: what the participants are called, in lower case -> uid.
    """

    def __init__(self, question: str, names: Mapping[str, str]) -> None:
        self._question, self._names = question, names
        self.asks: list[Ask] = []
        self.rest: list[str] = []
        self._lists: list[_List] = []
        self._remarks: list[str] = []
        for sentence in sentences(question):
            if find(r"^\w+ (?:\w+ )?<tells>", sentence) and not find(OR, sentence) and hours_named(sentence, names):
                continue  # who has how much time is no option
            for part in _parts(sentence.rstrip("?! ")):
                self._read(part, asked=sentence.endswith("?"))
        self._hear_remarks()
        for listed in sorted(
            self._lists, key=lambda each: (not each.near, not any(_shares(each, a) for a in self.asks))
        ):
            self._attach(listed)
        self.asks = [ask for ask in self.asks if not self._is_answered_elsewhere(ask)]

    def _read(self, part: str, *, asked: bool) -> None:
        head, listed = _head_apart(part)
        items, of_all = items_of(listed)
        if not head and len(items) > 1 and not find(";", listed):
            head, items = stem_apart(items)
        near = asks_in(head)
        facts = (of_all,) if find("^<all>", of_all) and has_price(of_all) else ()
        read = read_items(with_units(with_months(items, self._question)))
        found = _List(head, [each._replace(facts=each.facts + facts) for each in read], bool(find(OR, listed)), near)
        if len(items) > 1 and self._is_offer(found, part, asked=asked):
            self.asks += near
            self._lists.append(found)
            self.rest += [head, of_all]
            self._remarks.append("")  # sentences that describe options stand together
        elif asks := asks_in(part) or (_whether(part) if asked else []):
            self.asks += asks
            self.rest.append(part)
            self._remarks.append("")
        else:
            self._remarks.append(part)

    def _is_offer(self, found: _List, part: str, *, asked: bool) -> bool:
        """Not every "and" lists options: "we are tired and hungry"."""
        open_asks = len(self.asks) > len(self._lists)
        alike = found.is_of_times or all(amounts(item.text) or "(" in item.text for item in found.items)
        if is_asking(found.items[0].text) or (not asked and not found.near and find("<not>", found.heading)):
            return False
        if _is_figure_of_speech(found, part) and not (found.near and find(_COLON, part) and alike):
            return False
        if not found.either and find("^<tells> ", found.items[-1].text):
            return False  # "the motorway takes 3 hours and has a toll"
        if found.near or len(pattern("<proposes>").findall(part)) == len(found.items):
            return True
        if alike and not self._names_options(part):
            return True
        if found.either:
            return asked or bool(find(f"{_COLON}|<offer>|<either>", part)) or not find("<not>", found.items[0].text)
        if sum(has_price(item.text) for item in found.items) == 1 and not find("<offer>", found.heading):
            return False
        bare = not find("<tells>|<we>", " ".join(item.label for item in found.items))
        introduced = find(_COLON, part) and len(found.items) > 2
        return bare and bool(find("<offer>|<work>", found.heading) or introduced or (open_asks and not found.heading))

    def _names_options(self, text: str) -> bool:
        return any(_is_about(text, item) for listed in self._lists for item in listed.items)

    def _hear_remarks(self) -> None:
        """A remark that begins with an option is a fact about it; a run of priced ones are options themselves."""
        run: list[Item] = []
        for remark in [*self._remarks, ""]:
            item = item_of(remark, sentence=True)
            if self._names_options(remark):
                self._add_facts(remark)
            elif run and find(r"^(?:it|they|es|sie|er)\b", remark):
                run[-1] = run[-1]._replace(text=f"{run[-1].text}. {remark}", facts=(*run[-1].facts, remark))
            elif item.facts and not find("^(?:<we>|<all>|<not>|every)|<cost>", item.label):
                run.append(item)
            else:
                if self._are_options(run):
                    self._lists.insert(self._place(run[0]), _List("", run, either=True))
                else:
                    self.rest += [each.text for each in run]
                self.rest.append(remark)
                run = []

    def _are_options(self, run: Sequence[Item]) -> bool:
        """Most of them name an amount; or there are three, and a "which" that nothing else answers."""
        which = sum(ask.wanted == "one" and bool(find("<which>", ask.clause)) for ask in self.asks)
        unanswered = which > sum(not listed.is_of_times for listed in self._lists)
        return sum(bool(amounts(each.text)) for each in run) > max(1, len(run) / 2) or (unanswered and len(run) > 2)

    def _place(self, item: Item) -> int:
        return sum(self._question.find(each.items[0].label) < self._question.find(item.label) for each in self._lists)

    def _add_facts(self, remark: str) -> None:
        about = ""
        for piece in split("[,;]|<and>", remark):
            about = piece if self._names_options(piece) else about
            for listed in self._lists:
                listed.items[:] = [
                    item._replace(facts=(*item.facts, piece)) if _is_about(about, item) else item
                    for item in listed.items
                ]

    def _attach(self, listed: _List) -> None:
        """To the ask of its own sentence, else to the one its heading names, else to the first of its kind."""
        priced = all(has_price(item.label) for item in listed.items)
        kinds = ("time",) if listed.is_of_times else ("cost", "one") if priced else ("one", "some", "tasks")
        if listed.either and all(item.label.partition(" ")[0].casefold() in self._names for item in listed.items):
            kinds = ("task",)
        free = [ask for ask in self.asks if not (ask.items or ask.wanted == "whether" or _is_idle(ask))]
        own = [ask for ask in reversed(listed.near) if not ask.items]
        fitting = [ask for ask in [*own, *free] if ask.wanted in kinds]
        called = [ask for ask in free if _shares(listed, ask) and (ask.wanted == "time") == listed.is_of_times]
        tasks = [ask for ask in free if ask.wanted == "task" and listed.either and not listed.is_of_times]
        sole = [
            ask
            for ask in free
            if ask.wanted == "one" and find("<which>", ask.clause) and len(self.asks) == len(self._lists) == 1
        ]
        ranked = [*(ask for ask in own if ask.wanted in kinds), *own, *called, *fitting, *tasks, *sole]
        ask = ranked[0] if ranked else _of_heading(listed)
        self.asks += [] if ranked else [ask]
        ask.items = listed.items
        if listed.either and ask.wanted == "some" and not ask.seats:
            ask.wanted = "one"

    def _is_answered_elsewhere(self, ask: Ask) -> bool:
        """ "What may it cost?" by the options' prices, "when?" by their dates, "what do you think?" by any list."""
        texts = [" ".join((item.label, *item.facts)) for other in self.asks for item in other.items]
        if not ask.items and ask is not self.asks[0] and find("<status>", ask.clause):
            return True  # "and which are optional?": every set is answered so
        if ask.items or not texts:
            return False
        match ask.wanted:
            case "cost":
                return any(map(has_price, texts))
            case "time":
                return sum(bool(find("<weekday>|<month>", text)) for text in texts) > 1
            case "tasks":
                return any(other.items for other in self.asks if other.wanted == "tasks")
            case _:
                return _is_idle(ask)


def _is_figure_of_speech(found: _List, part: str) -> bool:
    """ "between 2 and 20 May", "eight or nine of us", "required or optional": none of them lists options."""
    if found.is_of_times:
        return not found.either and len(found.items) == 2 and find(f"{around('between')} ", part) is not None
    if not found.either and find("<we> <is>", found.heading) and has_price(found.items[0].label):
        return not all(has_price(item.text) for item in found.items)  # "we have 800 euros and ten days"
    roughly = not found.near and find(r"(?:<we>|<is>) .*(?:<number>|\b\d+) <or> (?:<number>|\d+) ", part)
    return bool(roughly and not has_price(part) and not find("^<modal>", part)) or any(
        find("^<status>", each.label) for each in found.items
    )


def _parts(sentence: str) -> list[str]:
    """A sentence is cut behind a list where another ask or another list begins."""
    if begun := pattern(rf"\([^()]*<or>[^()]*\)|{OR}").search(sentence):
        rest = sentence[begun.end() :]
        times = "" if find(TIME_BEGINS, sentence[: begun.start()]) else f"|, (?=(?:{TIME_BEGINS}).*<or>)"
        if cut := find(
            f"{_NEXT_ASK}{times}|, <and> (?=.*<or>)|, (?=[^,]*(?:<either>|<is>).*<or>)|(?:{_COLON}) ?(?=<asks>)", rest
        ):
            return [*_parts(sentence[: begun.end() + cut.start()].rstrip(", ")), *_parts(rest[cut.end() :])]
    parts: list[str] = []
    for piece in split(";", sentence):
        if parts and not (_is_list(piece) or is_asking(piece) or find(OR, parts[-1])):
            parts[-1] += f"; {piece}"
        else:
            parts.append(piece)
    return parts


def _is_list(text: str) -> bool:
    """By itself, so that a semicolon before it parts lists and not items."""
    if find(rf"\w.*(?<!,) (?:{OR})|\).*\(", text):
        return True
    items = with_months(items_of(_head_apart(text)[1])[0])
    return len(items) > 1 and all(find("<weekday>|<month>", each) for each in items[-2:]) and is_time(items[-1])


def _head_apart(part: str) -> tuple[str, str]:
    """What stands before a list, and the list. No head where it has to be found in the first item."""
    colon = find(":(?!\\S)", part) or find(_COLON, part)
    if colon and not find(OR, part[: colon.start()]) and not (colon[0] != ":" and part.count(colon[0]) > 1):
        head, rest = part[: colon.start()], part[colon.end() :].strip()
        if not is_asking(rest) and not find("^<modal> <we>", rest):
            return head, rest
        inner, listed = _head_apart(rest)
        return (f"{head}: {inner}", listed) if inner else ("", listed)
    if not is_asking(part):
        lead = find(r"^[^,]*, (?=<modal> <we>|<asks>(?! <tells>))", part)
        return _head_apart(part[lead.end() :]) if lead else ("", part)
    if (bracket := find(r"\(_+\)", part)) and find(OR, inside := part[bracket.start() + 1 : bracket.end() - 1]):
        return part[: bracket.start()] + part[bracket.end() :], inside
    comma = find(r",(?! (?:<and> )?(?:<preposition> )?<asks>)|<either>|\bout of\b", part)
    if comma and find(OR, part[comma.end() :]):
        return part[: comma.start()], part[comma.end() :].strip()
    return part, ""


def _is_idle(ask: Ask) -> bool:
    return not ask.seats and find("<idle>", ask.clause) is not None


def _whether(part: str) -> list[Ask]:
    opening = find("^(?:<filler> )?<modal> (?:<we> )?", part)
    return [Ask(part[opening.end() :], "whether", part)] if opening else []


def _stems(text: str) -> set[str]:
    return {word.rstrip("s")[:5] for word in words(without("<article>|<preposition>|<modal>|<we>|<and>", text))}


def _shares(listed: _List, ask: Ask) -> bool:
    return len(listed.heading.split()) < 7 and bool(_stems(listed.heading) & _stems(f"{ask.name} {ask.clause[:6]}"))


def _is_about(remark: str, item: Item) -> bool:
    subject = _stems(item_of(remark, sentence=True).label)
    return bool(subject) and subject <= _stems(item.label)


def _of_heading(listed: _List) -> Ask:
    """A list that nothing asked for is called by the words before it."""
    heading = without(r"^(?:<filler> )?(?:<modal>|<we>|<is>|rather| )+|<either>| (?:<tells>|<is>).*", listed.heading)
    if find("<work>", heading) and not listed.either:
        return Ask("tasks", "tasks", listed.heading)
    name = named(heading).name
    return Ask("day" if (name == "choice" or len(name) < 3) and listed.is_of_times else name, "one", listed.heading)
