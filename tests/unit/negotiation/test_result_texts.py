"""Every word that a member reads of a result under default settings."""

from typing import NamedTuple

import pytest

from parley.issues.request import IssueRequest
from tests.fakes.room_people import make_config
from tests.unit.privacy.polls import Poll, ask

ALLERGY = "I am allergic to peanuts."
FOOD = ask("food", "pizza", "sushi", "satay")
DAYS = ask("day", "22 January 2031", "23 January 2031", kind="day")
TENT = ask("Buy a tent", kind="yes_no")


class Case(NamedTuple):
    """The ballots of Ana, Ben and Cem, and what Ben reads before and after the last one. The `diary` is Ana's."""

    issues: list[IssueRequest]
    ballots: tuple[str, str, str]
    leading: str
    public: str
    secret: str
    diary: str = ""


CASES = {
    "choice": Case(
        [FOOD],
        ("yy-", "yny", "~yy"),
        diary=ALLERGY,
        leading="Pizza leads. Waiting for 1 more person. | Ana and Ben voted for pizza. | It is the best liked of the"
        " options left. | Ruled out: satay.",
        public="Decided: pizza. | Ana and Ben voted for pizza. | Cem can accept pizza if need be. | Ruled out: satay.",
        secret="Decided: pizza. | It is the best liked of the options left. | Ruled out: satay.",
    ),
    "outvoted": Case(
        [ask("colour", "green", "white")],
        ("yn", "ny", "y~"),
        leading="No option is ahead so far. Waiting for 1 more person.",
        public="Decided: green. | Ana and Cem voted for green. | Ben voted against green.",
        secret="Decided: green. | It is the best-liked option.",
    ),
    "day": Case(
        [DAYS],
        ("y~", "y~", "ny"),
        leading="22 January 2031 leads. Waiting for 1 more person. | Ana and Ben voted for 22 January 2031. | It is "
        "the best-liked option.",
        public="Decided: 23 January 2031. | Cem voted for 23 January 2031. | Ana and Ben can accept 23 January 2031 "
        "if need be. | It is the only option left. | Ruled out: 22 January 2031.",
        secret="Decided: 23 January 2031. | It is the only option left. | Ruled out: 22 January 2031.",
    ),
    "best attended": Case(
        [DAYS],
        ("y~", "yn", "ny"),
        leading="22 January 2031 leads. Waiting for 1 more person. | Ana and Ben voted for 22 January 2031. | It is "
        "the only option left. | Ruled out: 23 January 2031.",
        public="Nothing was decided: there is no option that everybody can accept. | Ruled out: 22 January 2031 and "
        "23 January 2031. | Best attended: 22 January 2031 (without Cem); 23 January 2031 (without Ben). | "
        "The organiser can accept one of these, or offer other times. Nobody who cannot come will be booked.",
        secret="Nothing was decided: there is no option that everybody can accept. | Ruled out: 22 January 2031 and "
        "23 January 2031. | Best attended: 22 January 2031 (not everybody can come); 23 January 2031 (not "
        "everybody can come). | The organiser can accept one of these, or offer other times. Nobody who "
        "cannot come will be booked.",
    ),
    "none acceptable": Case(
        [ask("day", "22 January 2020", "23 January 2031", kind="day")],
        ("yn", "yn", "yy"),
        leading="So far, none of these options will do. Waiting for 1 more person. | Already past: 22 January 2020. |"
        " Ruled out: 23 January 2031. | The organiser can offer other options.",
        public="Nothing was decided: none of these options will do. | Already past: 22 January 2020. | Ruled out"
        ": 23 January 2031. | The organiser can offer other options.",
        secret="Nothing was decided: none of these options will do. | Already past: 22 January 2020. | Ruled out"
        ": 23 January 2031. | The organiser can offer other options.",
    ),
    "set": Case(
        [ask("snacks", "crisps", "olives", "peanuts", kind="subset", personal=True)],
        ("yn-", "yyy", "yyy"),
        diary=ALLERGY,
        leading="Crisps leads. Waiting for 1 more person. | Crisps | Optional, for those who want it: olives. | Ana "
        "and Ben voted for crisps. | These are the best-liked items. | Ruled out: peanuts.",
        public="Decided: crisps. | Crisps | Optional, for those who want it: olives. | Ana, Ben and Cem voted for "
        "crisps. | These are the best-liked items. | Ruled out: peanuts.",
        secret="Decided: crisps. | Crisps | Optional, for those who want it: olives. | These are the best-liked "
        "items. | Ruled out: peanuts.",
    ),
    "tasks": Case(
        [ask(name, kind="assignment") for name in ("gutters", "lawn", "fence")],
        ("ny~", "yy~", "~~y"),
        leading="In the lead: a split of 3 tasks. Waiting for 1 more person. | Ana: fence | Ben: gutters; lawn | Ben "
        "voted for taking on “gutters” and taking on “lawn”. | Ana can accept taking on “fence” if need be. |"
        " This split weighs what each person likes and is good at against their workload.",
        public="Decided: a split of 3 tasks. | Ben: gutters; lawn | Cem: fence | Ben voted for taking on “gutters” "
        "and taking on “lawn”. | Cem voted for taking on “fence”. | This split weighs what each person likes "
        "and is good at against their workload.",
        secret="Decided: a split of 3 tasks. | Ben: gutters; lawn | Cem: fence | This split weighs what each person "
        "likes and is good at against their workload.",
    ),
    "yes": Case(
        [TENT],
        ("y", "n", "~"),
        leading="So far, the answer is no. Waiting for 1 more person. | Ben voted against it. | There is no majority "
        "for it. | Ana voted for it. | Assumed: whoever likes what the question names says yes.",
        public="Decided: yes. | Ana voted for it. | Cem can accept it if need be. | Ben voted against it.",
        secret="Decided: yes. | Assumed: whoever likes what the question names says yes.",
    ),
    "no": Case(
        [TENT],
        ("n", "y", "n"),
        leading="So far, the answer is no. Waiting for 1 more person. | Ana voted against it. | There is no majority "
        "for it. | Ben voted for it. | Assumed: whoever likes what the question names says yes.",
        public="Decided: no. | Ana and Cem voted against it. | There is no majority for it. | Refused by most who "
        "have a view: Buy a tent. | Ben voted for it.",
        secret="Decided: no. | There is no majority for it. | Refused by most who have a view: Buy a tent. | "
        "Assumed: whoever likes what the question names says yes.",
    ),
    "several issues": Case(
        [DAYS, FOOD],
        ("ny~y-", "y~~yy", "yy~yy"),
        diary=ALLERGY,
        leading="In the lead: 23 January 2031 · sushi. Waiting for 1 more person. | Day: 23 January 2031 | Food: "
        "sushi | Ana voted for 23 January 2031. | Ana and Ben voted for sushi. | Ben can accept 23 January "
        "2031 if need be. | It is the best liked of the options left. | "
        "Every alternative to 23 January 2031 is ruled out. | Ruled out: 22 January 2031 and satay.",
        public="Decided: 23 January 2031 · sushi. | Day: 23 January 2031 | Food: sushi | Ana and Cem voted for 23 "
        "January 2031. | Ana, Ben and Cem voted for sushi. | Ben can accept 23 January 2031 if need be. | "
        "Every alternative to 23 January 2031 is ruled out. | Ruled out: 22 January 2031 and satay.",
        secret="Decided: 23 January 2031 · sushi. | Day: 23 January 2031 | Food: sushi | It is the best liked of the"
        " options left. | Every alternative to 23 January 2031 is ruled out."
        " | Ruled out: 22 January 2031 and satay.",
    ),
}


@pytest.mark.parametrize("secret", [False, True])
@pytest.mark.parametrize("name", CASES)
async def test_what_a_member_reads(name: str, secret: bool) -> None:
    case = CASES[name]
    poll = await Poll.open(*case.issues, ana=case.diary, secret=secret)
    await poll.vote(ana=case.ballots[0], ben=case.ballots[1])
    withheld = "The result is secret until the room closes. Waiting for 1 more person."
    assert " | ".join(await poll.read_text("ben")) == (withheld if secret else case.leading)
    await poll.vote(cem=case.ballots[2])
    assert " | ".join(await poll.read_text("ben")) == (case.secret if secret else case.public)


async def test_an_item_leads_only_once_somebody_has_rated_it() -> None:
    poll = await Poll.open(ask("snacks", "crisps", "olives", "peanuts", kind="subset"), ana=ALLERGY)
    state = await poll.read("ben")
    assert (state.record.headline, state.result.outcome) == ("Nothing leads yet. Waiting for 3 people.", "no_opinion")
    await poll.vote(ben="y--")
    assert (await poll.read("ben")).record.headline == "Crisps leads. Waiting for 2 more people."


async def test_abstainers_are_not_said_to_be_against() -> None:
    poll = await Poll.open(ask("motion", "Agree", "Abstain", "Disagree"))
    await poll.vote(ana="ynn", ben="nyn", cem="nyn")
    assert (await poll.read_text("ben"))[-1] == "Ana voted for Agree."


def test_a_choice_of_months_is_not_headed_day() -> None:
    [when] = make_config(["ana", "ben"], {"question": "When shall we go: July or August?"}).proposal.issues
    assert when.name == "month"
