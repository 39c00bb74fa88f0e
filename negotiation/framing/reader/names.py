"""What an issue is called: by the words that ask for it, else by those before its list. Pure."""

import re
from collections.abc import Mapping, Sequence

from negotiation.framing.asks import Ask, Wanted, asks_in, named
from negotiation.framing.wording import find, pattern, sentences, without
from parley.language.amounts import amounts
from parley.language.words import words

_UNNAMED = {"time": "day", "some": "selection", "cost": "cost"}
_LONGEST = 4  # words


def name_lists(lists: Mapping[int, Ask], around: str) -> None:
    """Names them in place. `lists` by where they begin in `around`: the question with semicolons for their items."""
    heads = {at: re.split(r"[;?!]|\.\s|\n(?=.*\w\w)", around[:at])[-1].strip() for at in lists}
    own = {at: _asked(head) for at, head in heads.items()}
    taken = {each[0].name for each in own.values() if len(each) == 1}
    free = [ask for ask in _asked(around) if ask.name not in taken]
    for at, listed in lists.items():
        if listed.wanted == "tasks":
            continue
        fitting = [ask for ask in [*own[at], *free] if ask.wanted in _answers(listed)]
        called = [ask for ask in fitting if ask in own[at] or stems(heads[at]) & stems(ask.name)]
        ask = next(iter(called or fitting), None)
        free = [each for each in free if ask is None or each.name != ask.name]
        listed.name = ask.name if ask else _of_heading(heads[at], listed) or _UNNAMED.get(_answers(listed)[0], "choice")
        listed.clause = ask.clause if ask else ""


def name_of_open(clause: str, wanted: Wanted) -> Ask:
    if wanted == "whether" or (wanted == "one" and is_yes_or_no(clause)):
        return Ask(without("^(?:<filler> )?<modal> (?:<we> )?", clause), "whether", clause)
    asked = asks_in(clause) or ([named(clause)] if find("^<article>", clause) else [])
    if len(asked) == 1 and find("^(?:<when>|<where>|(?:<which>|<what>) <time>)", clause):
        return asked[0]
    ask = next((each for each in asked if (each.wanted == "time") == (wanted == "time")), None)
    if ask and (ask.wanted in ("tasks", "cost") or (ask.wanted == "one" and find("^<how>|<which_one>", clause))):
        return ask
    if ask and (ask.wanted, wanted) == ("task", "some") and not find("<modal> <we>", clause):
        return ask  # "who should organise it", not "who should we invite"
    return Ask(ask.name, wanted, clause, ask.seats) if ask else Ask(_UNNAMED.get(wanted, "answer"), wanted, clause)


def is_yes_or_no(clause: str) -> bool:
    return bool(find("^(?:<filler> )?<modal> (?!you|ihr)<we>", clause)) and not find("<asks>|<wants>", clause)


def stems(text: str) -> set[str]:
    return {word.rstrip("s")[:5] for word in words(without("<article>|<preposition>|<modal>|<we>|<and>", text))}


def _asked(text: str) -> list[Ask]:
    """Not "what do you think?", which names nothing."""
    asks = (ask for sentence in sentences(text) for part in re.split("[;:]", sentence) for ask in asks_in(part.strip()))
    meant = (ask for ask in asks if not find("<idle>", ask.clause))
    return [ask if _is_a_name(ask.name) else _task(ask) for ask in meant if _is_a_name(ask.name) or _is_a_task(ask)]


def _is_a_task(ask: Ask) -> bool:
    """Its name may be long: people's skills are held against it. Not "who should we invite"."""
    return ask.wanted == "task" and len(ask.name.split()) > _LONGEST and not find("^<we>", ask.name)


def _task(ask: Ask) -> Ask:
    return Ask(without("^<takes> (?:<article> )?", ask.name), "task", ask.clause)


def _answers(listed: Ask) -> Sequence[Wanted]:
    if listed.wanted == "time":
        return ("time",)
    if all(any(amount.is_money for amount in amounts(item.label)) for item in listed.items):
        return ("cost", "one")
    return (listed.wanted, "one", "some", "task")


def _of_heading(head: str, listed: Ask) -> str:
    """ "Night:", "Should the logo be", "For the afternoon,"; "" for words that only offer."""
    noun = find(r"\b(?:the|der|die|das|den|zum|als) (\w+(?: \w+)??)(?:,| <is>| <article>|$)", head)
    titled = noun or find(r"(?:^|, )([\w ]+)(?::| [-\u2013])", head)
    ask = named(titled[1] if titled else "")
    fits = (ask.wanted == "time") >= (listed.wanted == "time") and not pattern("<offer>|<asks>").search(ask.name)
    return ask.name if fits and _is_a_name(ask.name) else ""


def _is_a_name(name: str) -> bool:
    return (
        len(name) > 2
        and name[:3].isalpha()
        and len(name.split()) <= _LONGEST
        and bool(stems(name) - {"choic", "one", "davon", "gibt", "wheth"})
    )
