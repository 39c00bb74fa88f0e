"""How a room looks in the group, and in a participant's direct chat."""

from collections.abc import Collection, Iterator
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta

from negotiation.poll.ballot_form import BallotAnswer
from negotiation.shared.reader import Reader
from negotiation.view import RoomState, RoomView
from parley.errors import RequestError
from parley.identity import derive_id, is_pseudonym, room_address
from parley.rooms.public_debate import OwnAnswer, ShownProposal
from serving.api.calendars import get_room_calendar
from serving.api.participants import OwnBallot, get_ballot, present_ballot
from serving.api.people import get_person
from serving.api.reports import describe_votes
from serving.auth.tokens import OWNER
from serving.bot.context import BotMember, ChatBot
from serving.bot.messenger import ChatFile, ChatRefusal, identify_button
from serving.bot.screen import BotAction, Card
from serving.bot.text import Block, Markdown, Titled

MARKS: dict[BallotAnswer, str] = {"yes": "yes", "if_need_be": "maybe", "no": "no"}
"""A ballot's answers, as they are typed."""

_GROUP = Reader(insider=True)  # It is nobody, so the room shows it nobody's own part.
_MAX_OPTION_BUTTONS = 12
_NEWS_FOR = timedelta(days=7)
_ELSEWHERE = (
    "I cannot show this question's debate or result here until everybody who takes part has tapped Join. "
    "Meanwhile it is in your direct chat with me, and on the page."
)
_TAPS_ARE_SEEN = "Everybody sees your reaction. To answer unseen, use your direct chat with me."
_RESPONSES = {
    "none": "",
    "agreed": "You have agreed.",
    "objected": "You have objected.",
    "delegated": "You have left this to your twin.",
}
_TWIN_VIEWS = {
    "against": "Your twin is against this.",
    "impossible": "Your twin thinks that it is not possible for you.",
}


async def show_room(bot: ChatBot, chat: str, room: str) -> None:
    """Bring a room's messages in the group up to date, if it is put to all members."""
    withdrawal = await bot.store.find_last_withdrawal(room)  # First, so that no older words are shown under it.
    view = await bot.services.rooms.view(room, _GROUP)
    if not view.config.open_to_members or view.status == "draft" or view.config.is_under_review:
        return

    state = view.build_state()
    group = await bot.get_group(chat)
    if placeholder := await _find_placeholder(bot, chat, view):
        cards = {f"elsewhere {placeholder.digest}": replace(placeholder, is_past=state.status != "open")}
    else:
        edition = identify_edition(state, withdrawal)
        cards = {f"{key} {edition}": card for key, card in _build_group_cards(bot, view, state, group.joined)}
        if state.status == "closed":
            decision = await _build_decision(bot, state)
            cards[f"decision {decision.digest}"] = decision
    await bot.open_screen(chat).show(room_address(room), cards)


def identify_edition(state: RoomState, withdrawal: int) -> str:
    """Return what changes when words or names leave a room. An edit would keep them in a message's history."""
    return derive_id("edition", state.question, withdrawal, sum(map(is_pseudonym, state.people.names))).hex


async def _find_placeholder(bot: ChatBot, chat: str, view: RoomView) -> Card | None:
    """Return what a group gets in place of a room that it may not read, or None if it may.

    Only those who joined in the chat have agreed that it reads their words. So the card is empty if somebody else
    asked the question. It is also empty for a room with guests, which nobody in the group can mend.
    """
    try:
        await bot.messenger.check_group(chat)
    except ChatRefusal as refusal:
        return Card([f"I can show a question only in the direct chats and on the page. {refusal}"])

    group = await bot.get_group(chat)
    question = view.config.proposal
    shown = await bot.store.list_messages(chat, room_address(view.id))
    is_shown = any(not sent.key.startswith("elsewhere") for sent in shown)
    people = question.participants if is_shown else view.config.names  # Nobody's leaving may publish a hidden room.
    others = set(people).difference(group.joined)
    if not question.admits_guests and all(map(is_pseudonym, others)):
        return None
    if question.admits_guests or question.opened_by not in group.joined:
        return Card([])
    return Card([Titled(question.question, _ELSEWHERE)], {"Join": ("invite",)}, ("comment", view.id))


def _build_group_cards(
    bot: ChatBot, view: RoomView, state: RoomState, joined: Collection[str]
) -> Iterator[tuple[str, Card]]:
    """Yield the debate, and then the proposal or the poll, each with a key.

    They leave out whether the room is at work, which would tell when somebody has answered in private.
    """
    comment = ("comment", state.room_id)
    is_past = state.status != "open"
    debate: list[Block] = [Titled(state.question)]
    for message in state.conversation:
        is_told = message.voice == "mediator" or message.author in joined
        if is_told and message.text and message.kind != "proposal":
            debate.append(Titled(message.label, message.text))

    buttons: dict[str, BotAction] = {}
    blocks: list[Block] = []
    if state.debate is None:
        blocks = _describe_poll(state)
        buttons = {} if view.config.is_secret else _list_option_buttons(state.room_id, present_ballot(view))
    elif proposal := state.debate.proposal:
        count = f"{state.debate.agreed} of {len(state.people.participants)} have agreed."
        blocks = [*_describe_proposal(proposal), _list_facts(state, proposal), f"{state.debate.notice} {count}".strip()]
        buttons = _list_answer_buttons(state.room_id, proposal)
    else:
        debate.append(state.debate.notice)
        if state.debate.has_failed:
            debate.append(bot.spell("Whoever asked can reply to this with /retry."))
    yield "debate", Card(debate, on_reply=comment, is_past=is_past)

    if is_past:
        buttons = {}
    elif state.debate is None:
        blocks.append(f"{view.config.poll_notice} Your full ballot is in your direct chat with me.")
    elif buttons and bot.messenger.shows_taps:
        blocks.append(_TAPS_ARE_SEEN)
    yield "proposal", Card(blocks, buttons, comment, is_past=is_past)


def _describe_proposal(proposal: ShownProposal) -> list[Block]:
    name = "Proposal" if proposal.version == 1 else f"Proposal {proposal.version}"
    return [
        Titled(f"{name}: {proposal.headline}"),
        Markdown(proposal.decision),
        Markdown(proposal.explanation),
    ]


def _list_facts(state: RoomState, proposal: ShownProposal) -> str:
    """Return the facts that are checked and booked, with the room's time zone."""
    zone = [f"Times are in {state.config.proposal.timezone}."] if proposal.facts.meetings else []
    return "\n".join([*proposal.fact_lines, *zone])


def _list_answer_buttons(room: str, proposal: ShownProposal) -> dict[str, BotAction]:
    """Return Agree and Object. Their labels name the version, so that a tap on an earlier one is told apart."""
    version = "" if proposal.version == 1 else f" to proposal {proposal.version}"
    return {f"Agree{version}": ("agree", room, proposal.id), f"Object{version}": ("ask_objection", room, proposal.id)}


def _describe_poll(state: RoomState) -> list[Block]:
    """Describe what leads or has won, why, and the public votes."""
    blocks: list[Block] = [Titled(state.record.headline, state.record.count)]
    blocks += [Titled(section.title, "\n".join(section.lines)) for section in state.record.sections]
    if state.grid:
        blocks.append("\n".join(describe_votes(row, state) for row in state.grid.rows if row.votes))
    return blocks


def _list_option_buttons(room: str, ballot: OwnBallot) -> dict[str, BotAction]:
    """Return a button that says yes to each option that can still win, or none if they are too many."""
    buttons: dict[str, BotAction] = {}
    for label, (_, row) in ballot.name_rows().items():
        if not row.ruled_out:
            buttons[f"Yes: {label}"] = ("mark_option", room, str(ballot.version), identify_button(label))
    return buttons if len(buttons) <= _MAX_OPTION_BUTTONS else {}


async def _build_decision(bot: ChatBot, state: RoomState) -> Card:
    """Build a closed room's result with its calendar file. It has only what no withdrawal takes away."""
    blocks: list[Block] = [state.title, Titled(state.record.headline)]
    if state.winner and state.debate and (proposal := state.debate.proposal):
        blocks = [Titled(f"Decided: {proposal.headline}"), Markdown(proposal.decision), _list_facts(state, proposal)]

    file = None
    with suppress(RequestError):  # It has no time.
        file = ChatFile("decision.ics", await get_room_calendar(bot.services, bot.authorise(OWNER), state.room_id))
    is_past = bot.services.adapters.clock.now() - state.progress.rounds[-1].at > _NEWS_FOR
    return Card([*blocks, state.record.count], on_reply=("comment", state.room_id), file=file, is_past=is_past)


async def build_own_card(member: BotMember, state: RoomState) -> Card:
    """Build what a participant is asked in an open room. It has no text while there is nothing to answer."""
    room = state.room_id
    if state.debate is None:
        ballot = await member.call(get_ballot, room, member.uid)
        if not ballot.name_rows():
            return Card([])
        blocks = _describe_ballot(ballot)
        buttons = _list_option_buttons(room, ballot)
        if not any(row.is_blank for _, row in ballot.name_rows().values()):
            buttons["Looks right"] = ("accept", room, str(ballot.version))
        on_reply = ("mark_ballot", room, str(ballot.version), *map(identify_button, ballot.name_rows()))
    elif (proposal := state.debate.proposal) and state.debate.you:
        blocks = [*_describe_proposal(proposal), state.debate.notice, *_describe_own_answer(state.debate.you, proposal)]
        buttons = _list_answer_buttons(room, proposal)
        on_reply = ("remark", room, proposal.id)
    else:
        return Card([])

    if state.you.for_you:
        person = await member.call(get_person, member.uid)
        blocks.append(Titled(f"For you, with any times in {person.timezone}", "\n".join(state.you.for_you)))
    blocks.append(_RESPONSES.get(state.you.response, "You have answered."))
    return Card([state.question, *blocks], buttons | {"Leave it to my twin": ("delegate", room)}, on_reply)


def _describe_own_answer(own: OwnAnswer, proposal: ShownProposal) -> Iterator[Block]:
    """Yield what has changed since the reader answered, and why their twin is against the proposal."""
    if own.is_asked_again:
        changes = [f"New: {line.removeprefix('- ')}" for line in proposal.added]
        changes += [f"Dropped: {line.removeprefix('- ')}" for line in proposal.removed]
        yield Markdown("\n".join(["**Changed since you answered**", *changes]))
    if own.twin in _TWIN_VIEWS:
        yield Titled(_TWIN_VIEWS[own.twin], "\n".join(own.reasons))


def _describe_ballot(ballot: OwnBallot) -> list[Block]:
    """Describe a person's ballot as numbered lines, and how to mark them."""
    lines = []
    for number, (label, (_, row)) in enumerate(ballot.name_rows().items(), 1):
        line = f"{number}. {label}"
        if row.answer:
            line += f": {MARKS[row.answer]}"
        elif row.suggested:
            line += f": your twin says {MARKS[row.suggested]}"
        if row.ruled_out:
            line += " (ruled out)"
        elif row.in_doubt:
            line += " (it may break a limit of yours, so your no rules it out)"
        lines.append(line)
    return [
        Titled("Your ballot", "\n".join(lines)),
        f"To mark it, use Reply on this message and write yes, maybe or no, like “1 yes, 2 no”. {ballot.notice}",
    ]
