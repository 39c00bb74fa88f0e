"""Read a plan with an LLM. Code checks that what it quotes was written, and that it accounts for every sentence."""

import asyncio
from collections.abc import Callable, Sequence
from functools import partial
from textwrap import wrap

from pydantic import Field

from negotiation.parsing.interface import ParseRequest
from negotiation.parsing.llm import OptionOutput, convert_option
from negotiation.plans.prompts import CHANGES_PROMPT, DIFF_PROMPT, READ_PLAN_PROMPT, SENTENCE_RANGE_PROMPT
from negotiation.plans.revision import PlanReading, RestoreItem, TextDiff
from parley.errors import LlmTooLarge, LlmUnusable, RequestError
from parley.issues.plan import PLAN_DATES, PLAN_TOTAL, Plan, find_days
from parley.llm.answers import ask_and_read, compose_prompt, require_numbers
from parley.llm.quotes import copy_quote, find_quote
from parley.options import MAX_PROPOSAL_LENGTH, Candidate
from parley.ports import ChatMessage, ChatModel
from parley.records import Value
from parley.schedule import Period

_MAX_WORDING_PARTS = 2


class ItemOutput(OptionOutput):
    """A part of the plan."""

    facts: list[str] = Field(default=[], description="short quotes, word for word")
    sentences: tuple[int, ...] = Field(description="the numbers of the sentences that describe it")
    owner: str | None = Field(default=None, description="a participant's name")
    hours: float | None = Field(default=None, gt=0, le=10_000)
    weekly_hours: float | None = Field(default=None, gt=0, le=168)


class PlanOutput(Value):
    """The parsed plan."""

    dates: ItemOutput | None = None
    is_working_period: bool = Field(
        default=False, description="`dates` only frames the work, unlike a trip or an event that everybody attends"
    )
    total: ItemOutput | None = None
    items: tuple[ItemOutput, ...] = ()
    kept: tuple[str, ...] = ()
    replaced: tuple[str, ...] = ()
    background: tuple[int, ...] = ()


async def read_with_llm(model: ChatModel, request: ParseRequest, previous: Plan, restore: RestoreItem) -> PlanReading:
    """Read the plan in `request.question`: a whole text, or only its changes to `previous`, which may be empty.

    Raises:
        LlmError: The model failed, or two of its answers failed a check.
    """
    diff = TextDiff(request.question, previous)
    stays = (f"{price.nights} nights" for item in previous.items for price in item.attributes.prices if price.nights)
    written = request.about("\n".join([request.question, *stays]))  # a revision need not repeat a stay's length

    def check(output: PlanOutput) -> PlanOutput:
        """Return the answer if it can be converted. Raises ValueError otherwise."""
        _Converter(output, diff, request, previous, lambda item: item).convert()  # Restoring is slow.
        return output

    output = PlanOutput()
    messages = _write_messages(request, diff, previous)
    if diff.repeated != diff.sentences.keys():
        try:
            output = await ask_and_read(model, messages, PlanOutput, check)
        except LlmTooLarge:
            output = await _read_halves(model, messages, list(diff.sentences), check)

    try:
        return await asyncio.to_thread(_Converter(output, diff, request, previous, partial(restore, written)).convert)
    except (ValueError, OverflowError, RequestError):
        raise LlmUnusable("The LLM's answer did not match the plan.") from None


async def _read_halves(
    model: ChatModel,
    messages: Sequence[ChatMessage],
    sentences: Sequence[int],
    check: Callable[[PlanOutput], PlanOutput],
) -> PlanOutput:
    """Ask for the items of each half of the sentences. Each call reads them all, for the headings and dates."""
    if len(sentences) < 2:
        raise LlmTooLarge("The plan is too long for the model.")

    *earlier, last = messages
    outputs: list[PlanOutput] = []
    middle = len(sentences) // 2
    for half in (sentences[:middle], sentences[middle:]):
        limit = SENTENCE_RANGE_PROMPT.format(first=half[0], last=half[-1])
        request = [*earlier, last.replace(content=f"{last.content}\n\n{limit}")]
        try:
            output = await ask_and_read(model, request, PlanOutput, check)
        except LlmTooLarge:
            output = await _read_halves(model, messages, half, check)
        outputs.append(output.replace(background=[number for number in output.background if number in half]))

    first, second = outputs
    return first.replace(
        items=[*first.items, *(item for item in second.items if item not in first.items)],
        total=first.total or second.total,
        replaced=(*first.replaced, *second.replaced),
        background=(*first.background, *second.background),
    )


def _write_messages(request: ParseRequest, diff: TextDiff, previous: Plan) -> list[ChatMessage]:
    """Write the request to read a plan: as a first version, as changes to the previous one, or as a diff."""

    def present(item: Candidate, *hidden: str) -> dict[str, object]:
        """Return an item as JSON data, with its owner's name and without the `hidden` fields."""
        named = item.replace(owner=request.participants.get(item.owner or ""))
        return named.model_dump(mode="json", exclude_defaults=True, exclude=set(hidden))

    prompt = READ_PLAN_PROMPT
    data: dict[str, object] = {"today": f"{request.today:%A %Y-%m-%d}", "timezone": request.timezone}
    data["participants"] = sorted(request.participants.values())
    if previous.period:
        data["previous_working_period"] = previous.period.model_dump(mode="json")

    if diff.unchanged:
        prompt = DIFF_PROMPT
        data["unchanged"] = [present(item, "text", "facts") for item in previous.items if item.id in diff.unchanged]
    elif previous.items:
        prompt = CHANGES_PROMPT
        data["previous"] = list(map(present, previous.items))
    return compose_prompt(prompt, data | {"sentences": diff.abridge()})


class _Converter:
    """Checks one answer. `convert` raises ValueError with what the model has to correct."""

    def __init__(
        self,
        output: PlanOutput,
        diff: TextDiff,
        request: ParseRequest,
        previous: Plan,
        restore: Callable[[Candidate], Candidate],
    ) -> None:
        self._output = output
        self._diff = diff
        self._request = request
        self._previous = previous
        self._unread = list(previous.unread if output.kept and not diff.unchanged else ())
        self._sentences = dict(diff.unchanged)
        self._restore = restore

    def convert(self) -> PlanReading:
        """Join the answer's items with those that it keeps, and note the sentences that nothing covers."""
        output = self._output
        kept = self._keep()
        total = self._convert_item(output.total, PLAN_TOTAL) if output.total else kept.stated_total
        if total and not total.attributes.prices:
            raise ValueError("give `total` its price, or leave it out")
        dates, period = self._convert_dates(output.dates, kept) if output.dates else (kept.dates, kept.period)

        items = list(kept.contents)
        for number, new in enumerate(output.items):
            items.append(self._add_wording(self._convert_item(new, f"new-{number}"), new))
        if self._diff.unchanged:
            items.sort(key=lambda item: self._sentences.get(item.id, ()))

        covered = self._diff.repeated.union(output.background, *self._sentences.values())
        self._unread += [text for number, text in self._diff.sentences.items() if number not in covered]
        return PlanReading(
            items=tuple(items),
            dates=dates,
            total=total,
            period=period,
            sentences=self._sentences,
            unread=tuple(self._unread),
        )

    def _keep(self) -> Plan:
        """Return the part of the previous plan that stays. Raises ValueError if the answer names an unknown item."""
        output = self._output
        previous = self._previous
        unknown = {*output.kept, *output.replaced} - {PLAN_DATES, *previous.labels}
        if unknown:
            raise ValueError(f"{min(unknown)!r} is not the ID of an earlier item")

        ids = {*output.kept, *self._diff.unchanged}.difference(output.replaced)
        items = tuple(item for item in previous.items if item.id in ids)
        return Plan(items=items, period=previous.period if ids else None)

    def _convert_dates(self, output: ItemOutput, kept: Plan) -> tuple[Candidate | None, Period | None]:
        """Return (None, the period) if the plan's dates only frame its work, and otherwise (their item, None).

        In the latter case, raises ValueError if a `kept` item starts outside them.
        """
        dates = self._convert_item(output, PLAN_DATES)
        if self._output.is_working_period:
            return None, find_days(dates, self._request.zone)
        for item in kept.contents:
            if dates.start and dates.end and item.start and not dates.start <= item.start < dates.end:
                raise ValueError(f"{item.id!r} lies outside the new dates; restate it")
        return dates, None

    def _convert_item(self, output: ItemOutput, id: str) -> Candidate:
        """Build an item from the sentences that it cites. Raises ValueError for a wrong citation or owner.

        Prices and dates that are plainly written in its label and facts are restored.
        """
        require_numbers(output.sentences, self._diff.sentences, "sentence")
        self._sentences[id] = tuple(sorted(set(output.sentences)))
        source = [self._diff.sentences[number] for number in self._sentences[id]]
        source += [earlier.description for earlier in self._previous.items]

        try:
            item = convert_option(output, self._request.about("\n".join(source)))
        except ValueError as error:
            raise ValueError(f"in the sentences that {output.label!r} cites: {error}") from error

        owner = output.owner and self._request.find_participant(output.owner)
        if output.owner and not owner:
            raise ValueError(f"{output.owner!r} is not one participant; name one, or leave `owner` out")
        item = self._restore(item)
        return item.replace(id=id, owner=owner or None, hours=output.hours, weekly_hours=output.weekly_hours)

    def _add_wording(self, item: Candidate, output: ItemOutput) -> Candidate:
        """Return an item with the sentences that describe it as its text.

        Code copies the sentences, so that no detail is lost. What would not fit a twin's prompt stays unread.
        """
        wording = " ".join(self._extract_part(number, output) for number in self._sentences[item.id])
        parts = wrap(wording, MAX_PROPOSAL_LENGTH) or [""]
        self._unread += parts[_MAX_WORDING_PARTS:]
        facts = [fact for fact in item.facts if fact not in wording]
        return item.replace(text=parts[0], facts=(*parts[1:_MAX_WORDING_PARTS], *facts))

    def _extract_part(self, number: int, output: ItemOutput) -> str:
        """Return the sentence with this number, with "…" in place of the phrases of other items than `output`.

        An item must not be blamed for what belongs to another.
        """
        sentence = self._diff.sentences[number]

        def respell(phrase: str) -> str:
            """Return a phrase as the sentence spells it, if it occurs there."""
            return copy_quote(phrase, sentence) if find_quote(phrase, [sentence]) else phrase

        own = list(map(respell, (output.label, *output.facts)))
        phrases: set[str] = set()
        for other in self._output.items:
            if number in other.sentences:
                phrases.update(other.facts)
            if other.sentences == (number,):  # A longer item's label is often the subject of both.
                phrases.add(other.label)

        for phrase in sorted(map(respell, phrases), key=lambda text: (-len(text), text)):
            if not any(phrase in kept or kept in phrase for kept in own):
                sentence = sentence.replace(phrase, "…", 1)
        return sentence
