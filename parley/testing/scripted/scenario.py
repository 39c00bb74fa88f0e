"""What a test tells the scripted LLM, and what it can read back."""

import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

type Json = dict[str, Any]


@dataclass(frozen=True)
class Call:
    """A request. `schema` names the type of its answer, and is None in a chat. `turns` are the user's messages."""

    schema: str | None
    turns: Sequence[str]

    @property
    def prompt(self) -> str:
        """All its turns as one text."""
        return "\n".join(self.turns)

    @property
    def data(self) -> Json:
        """The input of a job that gets a JSON object. Otherwise it is empty."""
        return json.loads(self.turns[0]) if self.turns[0].startswith('{"') else {}

    @property
    def texts(self) -> str:
        """What an extraction is to read, without the context around it."""
        return "\n".join(re.findall(r"<text[^>]*>(.*?)</text>", self.turns[0], re.DOTALL))


def entry(kind: str, object: str | None = None, audience: str = "group", **fields: object) -> Json:
    """Describe what is extracted from a sentence. Its `wording` is that sentence, unless it is given."""
    return {"kind": kind, "audience": audience, **({"object": object} if object else {}), **fields}


@dataclass(frozen=True)
class Move:
    """What the mediator answers once its briefing has the words `when`. Of several such moves, it makes the last.

    Attributes:
        decision: By default the headline. Without either, the move only asks.
        ends: It ends each line of the briefing's plan that has any of these words.
        facts: As in `WrittenFacts`, with members by name. A fact without a `line` is stated where its label is.
        for_occasion: The first words of the lines that are over with its meeting or meal. By default, it guesses.
        ask_people: By a member's name, a private question, or a question and the sentence that it asks to tell.
    """

    headline: str = ""
    decision: str = ""
    explanation: str = ""
    when: str = ""
    picks: Sequence[str] = ()
    ends: Sequence[str] = ()
    facts: Json = field(default_factory=dict)
    ask_people: Mapping[str, str | tuple[str, str]] = field(default_factory=dict)
    concessions: str = ""
    for_occasion: Sequence[str] | None = None


@dataclass(frozen=True)
class Scenario:
    """A story for the scripted LLM. What it leaves out gets a default.

    Attributes:
        question: Words of the question or planner's proposal that it is for. Prompts about another do not get it.
        sentences: What is extracted from each: an `entry`, or a list of any number.
        lists: The lists of the question, as in `QuestionOutput`.
        repliers: The names of the members whose twins answer the first message on which their entries bear, with those.
        guesses: By a member's name, what their twin guesses in place of a position, from all its entries.
        sure: How sure a twin is of a sentence that has these words, in percent. Of any other, it is 90.
        content: How sure a twin is that a proposal with these words needs no asking. "Ana: words" is for Ana's twin
            alone. The lowest number counts, and without any it is 40.
        strikes: Twins strike each line that has any of these words.
        planner_facts: What is read from a planner's text, like a move's `facts`.
        planner_ends: A planner's text ends each line of the plan that has any of these words.
        one_off: An intention that has any of these words is a one-off change.
        replies: The answer to a chat message that has these words, with its citations and tags.
        answers: By schema, any other answer, or a function of the `Call` that gives it. None stands for the default.
    """

    question: str = ""
    sentences: Mapping[str, Json | list[Json]] = field(default_factory=dict)
    lists: Sequence[Json] = ()
    repliers: Sequence[str] = ()
    guesses: Mapping[str, str] = field(default_factory=dict)
    moves: Sequence[Move] = ()
    sure: Mapping[str, int] = field(default_factory=dict)
    content: Mapping[str, int] = field(default_factory=dict)
    strikes: Sequence[str] = ()
    planner_facts: Json = field(default_factory=dict)
    planner_ends: Sequence[str] = ()
    one_off: Sequence[str] = ()
    replies: Mapping[str, str] = field(default_factory=dict)
    answers: Mapping[str | None, Any] = field(default_factory=dict)

    def rate_sureness(self, person: str, proposal: str) -> int:
        """Return what `content` says of this person's twin and this proposal, in percent."""
        found = (sure for words, sure in self.content.items() if words.removeprefix(f"{person}: ") in proposal)
        return min(found, default=40)

    def is_for(self, call: Call) -> bool:
        """Return whether a request is about this scenario's `question`, or about none."""
        asked = call.data.get("question") or call.data.get("proposal")
        return not asked or self.question in str(asked)
