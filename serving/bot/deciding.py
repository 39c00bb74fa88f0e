"""What members do in rooms. Each handler calls an operation, and returns what its person alone is told."""

from collections.abc import Awaitable, Mapping
from copy import replace

from parley.errors import RequestError
from parley.rooms.public_poll import Answer
from serving.api.messages import (
    MessageIn,
    PositionIn,
    post_room_message,
    request_pass,
    state_position,
    withdraw_room_message,
)
from serving.api.participants import AcceptIn, accept_ballot, get_ballot
from serving.api.questions import answer_question
from serving.api.rooms import RoomIn, derive_room_id, get_room_details, list_rooms, open_room, view_room
from serving.api.submissions import votes
from serving.api.submissions.ballots import VoteIn
from serving.api.submissions.changes import CloseIn, cancel_room, close_room, reopen_room
from serving.api.unnamed_rooms import ChallengeIn, challenge_decision
from serving.bot import conversation
from serving.bot.context import OUTDATED, BotMember
from serving.bot.groups import count_awaited
from serving.bot.messenger import Incoming
from serving.bot.posts import hash_question, remember
from serving.bot.room_cards import MARKS
from serving.bot.screen import BotAction, Card

QUESTION_COMMANDS = ("decide", "poll", "secret")
ROOM_COMMANDS = {"cancel": cancel_room, "reopen": reopen_room, "retry": request_pass}

_MARKED = "Your marks count. The poll waits until you have marked every option, or tap “Leave it to my twin”."
_HOW_TO_OBJECT = (
    "What should change? What you write in the next five minutes is your objection. "
    "It goes to the mediator, an AI, and not to the group.\n"
    "Begin with /tell to let the group read a message, or with /veto if the proposal is not possible for you."
)
_STOPS_AGENT = "Any objection, also a private one, turns the agent's request to “stop”."
_HOW_TO_CHALLENGE = (
    "What should change? What you write in the next five minutes is your challenge. "
    "It goes to the mediator, an AI, and not to the group. The same people then decide again, and are not told who "
    "asked for that, but may guess it. The decision holds meanwhile, and ends if they decide nothing.\n"
    "Begin with /tell to let the group read it with your name, or with /veto if the decision is not possible for you."
)
_HOW_TO_STATE = (
    "What do you think, and why? What you write in the next five minutes is your own answer. "
    "It goes to the mediator, an AI, and not to the group.\n"
    "Begin with /tell to let the group read a message. Then your twin can also say it for you in later debates. "
    "Otherwise the group still sees any guess, until you withdraw it."
)
_HOW_TO_REMARK = "To object in private, tap Object under the proposal. To tell everybody, reply and begin with /tell."
_HOW_TO_ADD = (
    "What you write next is added for the mediator alone, until you have finished. "
    "After a pause of five minutes, it goes to your twin in confidence."
)


async def decide(member: BotMember, update: Incoming) -> str:
    """Open a room that waits for a whole group: as Parley chooses, or as a `poll` or a `secret` one."""
    group = await member.bot.get_group(update.chat)
    if not update.words:
        return member.bot.spell(f"Add your question there: /{update.command} Where shall we eat on Friday?")

    body = RoomIn(
        project=group.project,
        question=update.words,
        wait_for_people=True,
        expected=await count_awaited(member.bot, update.chat),
        mode=None if update.command == "decide" else "poll",
        secret=update.command == "secret",
    )
    # First, or the room could be shown before its topic is known.
    room = derive_room_id(body, member.access, member.identify(update))
    await remember(member, update, room, question=hash_question(update), thread=update.thread)
    await member.call(open_room, body, member.identify(update))
    return ""


async def close(member: BotMember, _: Incoming, room: str, proposal: str = "") -> str:
    """Close a room on the `proposal` in the message that is replied to."""
    state = await member.call(get_room_details, room)
    may_close = state.you.may_manage and state.status == "open" and not state.config.has_planner
    if may_close and state.debate and state.debate.proposal and not proposal:
        return member.bot.spell("The question is still open. Reply with /close to the proposal that it would adopt.")
    await member.call(close_room, room, CloseIn(proposal=proposal if state.debate else None))
    return ""


async def manage(member: BotMember, update: Incoming, room: str) -> str:
    """Carry out one of the `ROOM_COMMANDS`."""
    await member.call(ROOM_COMMANDS[update.command], room)
    return ""


async def withdraw_all(member: BotMember, _: Incoming, room: str) -> str:
    """Take back all that a person and their twin have said in a room, also to the mediator alone."""
    view = await member.call(view_room, room)
    posted = [message.id for message in view.build_state().conversation if message.is_yours and message.text]
    for id in (*posted, *view.own.list_confidences()):
        await member.call(withdraw_room_message, room, id)
    return "What you and your twin said there is withdrawn."


async def agree(member: BotMember, tap: Incoming, room: str, proposal: str) -> str:
    """Agree to a proposal."""
    await member.call(votes.agree, room, member.uid, votes.AgreementIn(proposal=proposal))
    await _end_objecting(member, room)
    return _confirm(member, tap, "You have agreed.")


def _confirm(member: BotMember, tap: Incoming, receipt: str) -> str:
    """Return a tap's receipt, unless the tap is a reaction that they see in the group. It would take a message."""
    return "" if member.bot.messenger.shows_taps and not tap.is_direct else receipt


async def ask_objection(member: BotMember, update: Incoming, room: str, proposal: str) -> str:
    """Ask for an objection's words in the direct chat."""
    config = (await member.call(view_room, room)).config
    blocks = [config.short_title, member.bot.spell(_HOW_TO_OBJECT), _STOPS_AGENT if config.asks_approval else ""]
    prompt = Card(blocks, on_reply=("object", room, proposal))
    await conversation.listen(member, update, prompt, "objection", "Never mind")
    if not update.is_direct:
        await member.bot.messenger.answer_tap(update, "Tell me why, in our direct chat.")
    return ""


async def ask_position(member: BotMember, update: Incoming, room: str) -> str:
    """Ask for a person's own answer to a room's question. It is awaited as an objection's words are."""
    title = (await member.call(view_room, room)).config.short_title
    prompt = Card([title, member.bot.spell(_HOW_TO_STATE)], on_reply=("answer", room, ""))
    return await conversation.listen(member, update, prompt, "objection", "Never mind")


async def object_to(member: BotMember, update: Incoming, room: str, proposal: str = "") -> str:
    """Object to a proposal, by default the latest, in confidence unless the words begin with /tell."""
    sending = member.call(votes.object_to_proposal, room, member.uid, _read_objection(update, proposal))
    return await _send_words(member, update, sending, "You have objected.", room, proposal)


def _read_objection(update: Incoming, proposal: str = "") -> votes.ObjectionIn:
    return votes.ObjectionIn(
        text=update.words or ("This is not possible for me." if update.command == "veto" else ""),
        proposal=proposal or None,
        private=update.command != "tell",
        veto=update.command == "veto",
    )


async def ask_challenge(member: BotMember, update: Incoming, room: str, project: str) -> str:
    """Ask for the words of a challenge to a room's decision. They are awaited as an objection's are."""
    decision = (await member.bot.services.adapters.plans.load(project)).find_decision(room)
    prompt = Card(
        [decision.title if decision else "", member.bot.spell(_HOW_TO_CHALLENGE)], on_reply=("challenge", room, project)
    )
    return await conversation.listen(member, update, prompt, "objection", "Never mind")


async def challenge(member: BotMember, update: Incoming, room: str, project: str) -> str:
    """Challenge a room's decision, in confidence unless the words begin with /tell."""
    await drop_objection(member)
    body = ChallengeIn(**_read_objection(update).model_dump(include={"text", "private", "veto"}))
    opened = await member.call(challenge_decision, project, room, body)
    receipt = f"You have challenged it. {'The mediator, not the group,' if body.private else 'The group'} reads why."
    return await confirm_words(member, update, receipt, opened.room_id)


async def answer(member: BotMember, update: Incoming, room: str, question: str) -> str:
    """Answer the mediator's `question`, or else the room's, in confidence unless the words begin with /tell."""
    is_public = update.command == "tell"
    if question:
        body = votes.AnswerIn(question=question, answer=update.words, tell_group=is_public)
        sending = member.call(answer_question, member.uid, body)
    else:
        sending = member.call(state_position, room, member.uid, PositionIn(text=update.words, private=not is_public))
    return await _send_words(member, update, sending, "I have your answer.", room)


async def _send_words(
    member: BotMember, update: Incoming, sending: Awaitable[object], receipt: str, room: str, proposal: str = ""
) -> str:
    """Await the `sending` of words that were asked for, stop asking, and confirm them."""
    await member.screen.show("objection", {})
    try:
        await sending
    except RequestError as error:  # The proposal may have changed while they were typing.
        receipt = f"That has not counted as an answer. {error.describe_cause()}"
        return await _tell_mediator(member, update, receipt, room, proposal)
    reader = "The group" if update.command == "tell" or not update.is_direct else "The mediator, not the group,"
    return await confirm_words(member, update, f"{receipt} {reader} reads your words.", room, proposal)


async def add_words(member: BotMember, update: Incoming, room: str, proposal: str = "") -> str:
    """Add a line to an objection or an answer. It replaces nothing, and needs no proposal to stand."""
    if update.command:
        return await remark(member, update, room, proposal)
    return await _tell_mediator(member, update, "That is added.", room, proposal)


async def _tell_mediator(member: BotMember, update: Incoming, receipt: str, room: str, proposal: str) -> str:
    await member.call(state_position, room, member.uid, PositionIn(text=update.words, private=True))
    return await confirm_words(
        member, update, f"{receipt} The mediator, not the group, reads your words.", room, proposal
    )


async def confirm_words(member: BotMember, update: Incoming, receipt: str, room: str, proposal: str = "") -> str:
    """Confirm an objection or an answer, and wait for further lines."""
    card = Card([receipt, _HOW_TO_ADD], on_reply=("add_words", room, proposal))
    return await conversation.listen(member, update, card)


async def forward(member: BotMember, tap: Incoming, action: str, room: str, subject: str, *lines: str) -> str:
    """Send the messages to the twin with the IDs `lines` as the objection to, or the answer on, a `subject`."""
    words = await conversation.join_lines(member, lines)
    send = {"object": object_to, "challenge": challenge, "answer": answer}[action]
    return await send(member, replace(tap, text=words), room, subject) if words.strip() else OUTDATED


async def confirm_guess(member: BotMember, _: Incoming, room: str, id: str) -> str:
    """Post a twin's guess as its person's own words, if it is still the one that they have read."""
    own = (await member.call(get_room_details, room)).you.debate
    if not (own and own.guess and own.guess.id == id):
        return OUTDATED
    await member.call(state_position, room, member.uid, PositionIn(text=own.guess.text))
    await _end_objecting(member, room)
    return "It is posted as your own words."


async def withdraw_guess(member: BotMember, _: Incoming, room: str, id: str) -> str:
    """Take back a twin's guess, and nothing else that it or its person has said."""
    await member.call(withdraw_room_message, room, id)
    await member.screen.show("status", {})  # It quotes the guess.
    return "The guess is withdrawn."


async def drop_objection(member: BotMember, _: Incoming | None = None) -> str:
    """Stop waiting for a person's words, and take down the request for them."""
    await member.bot.store.await_words(member.uid)
    await member.screen.show("objection", {})
    return "Your messages go to your twin again."


async def _end_objecting(member: BotMember, room: str) -> None:
    """Take down the request for an objection's words, unless it is about another room."""
    if any(about == room for _, about, _ in await member.screen.list_replies("objection")):
        await drop_objection(member)


async def find_only_room(member: BotMember) -> BotAction:
    """Return what a reply would do in a person's only open room, or () if they have none or several."""
    rooms = [room.room_id for room in await member.call(list_rooms, person=member.uid) if room.status == "open"]
    return ("remark", rooms[0]) if len(rooms) == 1 else ()


async def remark(member: BotMember, update: Incoming, room: str, proposal: str = "") -> str:
    """Take a reply to a room's message in the direct chat. Without a command, it is unclear whom it is for."""
    if update.command == "veto":
        return await object_to(member, update, room, proposal)
    if update.command == "tell":
        await member.call(post_room_message, room, MessageIn(text=update.words), member.identify(update))
        return "Your comment is posted."
    return await conversation.confide(member, update, cause=member.bot.spell(_HOW_TO_REMARK))


async def accept(member: BotMember, _: Incoming, room: str, *options: str) -> str:
    """Let the twin's marks on the options with these IDs stand as its person's vote."""
    await member.call(accept_ballot, room, member.uid, AcceptIn(options=list(options)))
    return "Your twin's marks count as your vote."


async def delegate(member: BotMember, tap: Incoming, room: str) -> str:
    """Leave a debate, or a poll's unmarked options, to the twin, so that the room no longer waits for its person."""
    await member.call(accept_ballot, room, member.uid, delegate=True)
    await _end_objecting(member, room)
    return _confirm(member, tap, "Whatever you have not answered is left to your twin.")


async def mark_option(member: BotMember, tap: Incoming, room: str, option: str) -> str:
    """Say yes to one option of a poll."""
    receipt = _confirm(member, tap, "Your vote counts. Tap any other option that suits you, and then Done.")
    return await _vote(member, room, {option: "yes"}, receipt)


async def mark_ballot(member: BotMember, update: Incoming, room: str, *rows: str) -> str:
    """Mark a ballot, whose `rows`, by option ID, were shown in this order, from a reply such as "1 yes, 2 no"."""
    numbered = {str(number): row for number, row in enumerate(rows, 1)}
    answers = {word: answer for answer, word in MARKS.items()}
    words = [word.strip(".:;") for word in update.words.lower().replace(",", " ").split()]
    try:
        marks = {numbered[number]: answers[word] for number, word in zip(words[::2], words[1::2], strict=True)}
    except KeyError, ValueError:
        advice = f"Reply to the ballot, with yes, maybe or no after each number from 1 to {len(rows)}: “1 yes, 2 no”."
        return await conversation.confide(member, update, cause=f"Nothing is marked. {advice}")
    return await _vote(member, room, marks, _MARKED)


async def _vote(member: BotMember, room: str, marks: Mapping[str, Answer], receipt: str) -> str:
    """Vote with these marks, by option ID, and with the person's earlier ones. Return the `receipt` if that counts."""
    ballot = await member.call(get_ballot, room, member.uid)
    if marks.keys() - ballot.option_ids:
        return OUTDATED

    answers: dict[str, Answer] = {row.option.id: row.answer for row in ballot.rows if row.answer}
    await member.call(votes.cast_vote, room, member.uid, VoteIn(answers={**answers, **marks}))
    return receipt
