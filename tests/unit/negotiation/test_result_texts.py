"""Every word that a member reads of a result under default settings."""

from typing import NamedTuple

import pytest

from parley.questions.request import IssueRequest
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
        leading="Pizza leads. Waiting for 1 more person. It works for at least 2 of 3. It came first when the two "
        "best rated options were compared. Not possible for somebody: satay. Assumed: the best-liked option "
        "wins. If it stays so, you get what you wanted (pizza).",
        public="Decided: pizza. It works for 3 of 3. It is the only option that works for everybody. Not possible "
        "for somebody: satay. Assumed: the best-liked option wins. You get what you wanted (pizza).",
        secret="Decided: pizza. As far as is known, it is possible for all 3. It came first when the two best rated "
        "options were compared. Not possible for somebody: satay. Assumed: the best-liked option wins. You "
        "get what you wanted (pizza).",
    ),
    "outvoted": Case(
        [ask("colour", "green", "white")],
        ("yn", "ny", "y~"),
        leading="No option is ahead so far. Waiting for 1 more person.",
        public="Decided: green. It works for 2 of 3. It does not suit Ben. Of the options that work for as many, it "
        "got a clear yes most often. You are outvoted in favour of green and give up white.",
        secret="Decided: green. As far as is known, it is possible for all 3. It came first when the two best rated "
        "options were compared. Assumed: the best-liked option wins. You are outvoted in favour of green and "
        "give up white.",
    ),
    "day": Case(
        [DAYS],
        ("y~", "y~", "ny"),
        leading="22 January 2031 leads. Waiting for 1 more person. It works for at least 2 of 3. It came first when "
        "the two best rated options were compared. If it stays so, you get what you wanted (22 January 2031).",
        public="Decided: 23 January 2031. It works for 3 of 3. It is the only option that nobody ruled out. Not "
        "possible for somebody: 22 January 2031. You settle for 23 January 2031 and give up 22 January 2031.",
        secret="Decided: 23 January 2031. As far as is known, it is possible for all 3. It is the only option that "
        "nobody ruled out. Not possible for somebody: 22 January 2031. You settle for 23 January 2031 and "
        "give up 22 January 2031.",
    ),
    "best attended": Case(
        [DAYS],
        ("y~", "yn", "ny"),
        leading="22 January 2031 leads. Waiting for 1 more person. It works for at least 2 of 3. It is the only "
        "option that nobody ruled out. Not possible for somebody: 23 January 2031. If it stays so, you get "
        "what you wanted (22 January 2031).",
        public="Nothing was decided: there is no option that everybody can accept. Best attended: 22 January 2031 "
        "(without Cem); 23 January 2031 (without Ben). The organiser can accept one of these, or offer other "
        "times. Nobody who cannot come will be booked. Not possible for you: 23 January 2031.",
        secret="Nothing was decided: there is no option that everybody can accept. Best attended: 22 January 2031 "
        "(not everybody can come); 23 January 2031 (not everybody can come). The organiser can accept one of these, "
        "or offer other times. Nobody who cannot come will be booked. Not possible for you: 23 January 2031.",
    ),
    "none acceptable": Case(
        [ask("day", "22 January 2020", "23 January 2031", kind="day")],
        ("yn", "yn", "yy"),
        leading="So far, none of these options will do. Waiting for 1 more person. Already past: 22 January 2020. "
        "Most who answered refuse 23 January 2031. The organiser can offer other options. Not possible for you: 23 "
        "January 2031.",
        public="Nothing was decided: none of these options will do. Already past: 22 January 2020. Most who answered "
        "refuse 23 January 2031. The organiser can offer other options. Not possible for you: 23 January "
        "2031.",
        secret="Nothing was decided: none of these options will do. Already past: 22 January 2020. Most who answered "
        "refuse 23 January 2031. The organiser can offer other options. Not possible for you: 23 January "
        "2031.",
    ),
    "set": Case(
        [ask("snacks", "crisps", "olives", "peanuts", kind="subset", personal=True)],
        ("yn-", "yyy", "yyy"),
        diary=ALLERGY,
        leading="Crisps leads. Waiting for 1 more person. It works for at least 2 of 3. Optional, for those who want "
        "it: olives. Each item was voted on separately. Not possible for somebody: peanuts. Assumed: the "
        "best-liked options win. If it stays so, you get what you wanted (crisps and olives) and give up "
        "peanuts.",
        public="Decided: crisps. It works for 3 of 3. Optional, for those who want it: olives. Each item was voted "
        "on separately. Not possible for somebody: peanuts. Assumed: the best-liked options win. You get what "
        "you wanted (crisps and olives) and give up peanuts.",
        secret="Decided: crisps. As far as is known, it is possible for all 3. Optional, for those who want it: "
        "olives. Each item was voted on separately. Not possible for somebody: peanuts. Assumed: the "
        "best-liked options win. You get what you wanted (crisps and olives) and give up peanuts.",
    ),
    "tasks": Case(
        [ask(name, kind="assignment") for name in ("gutters", "lawn", "fence")],
        ("ny~", "yy~", "~~y"),
        leading="In the lead: a split of 3 tasks. Waiting for 1 more person. It works for at least 2 of 3. This split"
        " weighs what each person likes and is good at against their workload. If it stays so, you take on "
        "“gutters” and “lawn”.",
        public="Decided: a split of 3 tasks. It works for 3 of 3. This split weighs what each person likes and is "
        "good at against their workload. You take on “gutters” and “lawn”.",
        secret="Decided: a split of 3 tasks. As far as is known, it is possible for all 3. This split weighs what "
        "each person likes and is good at against their workload. You take on “gutters” and “lawn”.",
    ),
    "yes": Case(
        [TENT],
        ("y", "n", "~"),
        leading="So far, the answer is no. Waiting for 1 more person. At least 1 of 3 said no. There is no majority "
        "for it. Assumed: whoever likes what the question names says yes. If it stays so, you get what you "
        "wanted (“no”).",
        public="Decided: yes. It works for 2 of 3. It does not suit Ben. On balance, people are for it. You are "
        "outvoted in favour of “yes” and give up “no”.",
        secret="Decided: yes. As far as is known, it is possible for all 3. On balance, people are for it. Assumed: "
        "whoever likes what the question names says yes. You are outvoted in favour of “yes” and give up "
        "“no”.",
    ),
    "no": Case(
        [TENT],
        ("n", "y", "n"),
        leading="So far, the answer is no. Waiting for 1 more person. At least 1 of 3 said no. There is no majority "
        "for it. Assumed: whoever likes what the question names says yes. If it stays so, you are outvoted in "
        "favour of “no” and give up “yes”.",
        public="Decided: no. 2 of 3 said no. There is no majority for it. Most who answered refuse “yes”. You are "
        "outvoted in favour of “no” and give up “yes”.",
        secret="Decided: no. There is no majority for it. Most who answered refuse “yes”. Assumed: whoever likes "
        "what the question names says yes. You are outvoted in favour of “no” and give up “yes”.",
    ),
    "several issues": Case(
        [DAYS, FOOD],
        ("ny~y-", "y~~yy", "yy~yy"),
        diary=ALLERGY,
        leading="In the lead: 23 January 2031 · sushi. Waiting for 1 more person. It works for at least 2 of 3. It "
        "came first when the two best rated options were compared. Not possible for somebody: 22 January 2031 "
        "(day); satay (food). Assumed: the best-liked option wins. If it stays so, you get what you wanted "
        "(sushi), settle for 23 January 2031 and give up 22 January 2031.",
        public="Decided: 23 January 2031 · sushi. It works for 3 of 3. Of the options that work for as many, it got "
        "a clear yes most often. Not possible for somebody: 22 January 2031 (day); satay (food). Assumed: the "
        "best-liked option wins. You get what you wanted (sushi), settle for 23 January 2031 and give up 22 "
        "January 2031.",
        secret="Decided: 23 January 2031 · sushi. As far as is known, it is possible for all 3. It came first when "
        "the two best rated options were compared. Not possible for somebody: 22 January 2031 (day); satay "
        "(food). Assumed: the best-liked option wins. You get what you wanted (sushi), settle for 23 January "
        "2031 and give up 22 January 2031.",
    ),
}


@pytest.mark.parametrize("secret", [False, True])
@pytest.mark.parametrize("name", CASES)
async def test_what_a_member_reads(name: str, secret: bool) -> None:
    case = CASES[name]
    poll = await Poll.open(*case.issues, ana=case.diary, secret=secret)
    await poll.vote(ana=case.ballots[0], ben=case.ballots[1])
    withheld = "The result is secret until the poll closes. Waiting for 1 more person."
    assert " ".join(await poll.read_text("ben")) == (withheld if secret else case.leading)
    await poll.vote(cem=case.ballots[2])
    assert " ".join(await poll.read_text("ben")) == (case.secret if secret else case.public)


async def test_an_item_leads_only_once_somebody_has_rated_it() -> None:
    poll = await Poll.open(ask("snacks", "crisps", "olives", "peanuts", kind="subset"), ana=ALLERGY)
    state = await poll.read("ben")
    assert (state.headline, state.verdict.outcome) == ("Nothing leads yet. Waiting for 3 people.", "no_opinion")
    await poll.vote(ben="y--")
    assert (await poll.read("ben")).headline == "Crisps leads. Waiting for 2 more people."


async def test_abstainers_are_not_said_to_be_against() -> None:
    poll = await Poll.open(ask("motion", "Agree", "Abstain", "Disagree"))
    await poll.vote(ana="ynn", ben="nyn", cem="nyn")
    assert (await poll.read_text("ben"))[-1] == "Ana voted for Agree."


def test_a_choice_of_months_is_not_headed_day() -> None:
    [when] = make_config(["ana", "ben"], {"question": "When shall we go: July or August?"}).proposal.issues
    assert when.name == "month"
