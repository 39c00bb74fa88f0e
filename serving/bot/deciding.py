"""What members do in rooms. Each handler calls an operation, and returns what its person alone is told."""

from collections.abc import Awaitable, Mapping

from negotiation.debate.count import SAY_THIS
from parley.errors import RequestError
from parley.rooms.public_poll import Answer
from serving.api.messages import MessageIn, post_room_message, request_pass, withdraw_room_message
from serving.api.participants import AcceptIn, accept_ballot, get_ballot
from serving.api.questions import answer_question
from serving.api.rooms import RoomIn, get_room_details, open_room, view_room
from serving.api.submissions import votes
from serving.api.submissions.ballots import VoteIn
from serving.api.submissions.changes import CloseIn, cancel_room, close_room, reopen_room
from serving.bot.context import OUTDATED, BotMember
from serving.bot.messenger import Incoming
from serving.bot.room_cards import MARKS
from serving.bot.screen import BotAction, Card

ROOM_COMMANDS = {"cancel": cancel_room, "reopen": reopen_room, "retry": request_pass}

_HOW_TO_OBJECT = (
    "What should change? Your next message is your objection. Only the mediator, an AI, reads it.\n"
    "Begin with /tell to let the group read them, or with /veto if the proposal is not possible for you."
)
_HOW_TO_CORRECT = (
    "What do you think, and why? Your next message replaces the guess. Only the mediator, an AI, reads it.\n"
    "Begin with /tell to let the group read it. Then your twin can also say it for you in later rooms."
)


async def decide(member: BotMember, update: Incoming) -> str:
    """Open a room for all members of a group: as Parley chooses, or as a `poll` or a `secret` one."""
    group = await member.bot.get_group(update.chat)
    if not update.words:
        return member.bot.spell(f"Add your question there: /{update.command} Where shall we eat on Friday?")

    body = RoomIn(
        project=group.project,
        question=update.words,
        wait_for_people=True,
        mode=None if update.command == "decide" else "poll",
        secret=update.command == "secret",
    )
    await member.call(open_room, body, update.id)
    return ""


async def close(member: BotMember, _: Incoming, room: str, proposal: str = "") -> str:
    """Close a room on the `proposal` in the message that is replied to."""
    state = await member.call(get_room_details, room)
    if state.you.may_manage and state.status == "open" and state.debate and state.debate.proposal and not proposal:
        return member.bot.spell("The room is still open. Reply with /close to the proposal that it would adopt.")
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
    title = (await member.call(view_room, room)).config.short_title
    blocks = [title, member.bot.spell(_HOW_TO_OBJECT)]
    prompt = Card(blocks, {"Never mind": ("drop_objection",)}, on_reply=("object", room, proposal))
    await member.screen.show("objection", {update.id: prompt})
    if not update.is_direct:
        await member.bot.messenger.answer_tap(update, "Tell me why, in our direct chat.")
    return ""


async def object_to(member: BotMember, update: Incoming, room: str, proposal: str) -> str:
    """Object to a proposal, in confidence unless the words begin with /tell."""
    is_private = update.command != "tell"
    body = votes.ObjectionIn(text=update.words, proposal=proposal, private=is_private, veto=update.command == "veto")
    reader = "Only the mediator" if is_private else "The group"
    sending = member.call(votes.object_to_proposal, room, member.uid, body)
    receipt = f"You have objected. {reader} reads why. The proposal may be revised."
    return await _send_words(member, update, room, sending, receipt)


async def _send_words(member: BotMember, update: Incoming, room: str, sending: Awaitable[object], result: str) -> str:
    """Await the `sending` of words that were asked for, stop asking, and return the `result` or the error."""
    try:
        await sending
    except RequestError as error:  # "What should change?" must still go, or no message would reach the twin.
        result = f"I have passed nothing on. {error} To try again, first tap the button."

    await member.bot.store.mark_handled(update.id)  # First, or a retry after a crash would tell the twin.
    await _end_objecting(member, room)
    return result


async def say_guess(member: BotMember, _: Incoming, room: str, question: str) -> str:
    """Post a twin's guess as its person's own words."""
    await member.call(answer_question, member.uid, votes.AnswerIn(question=question, answer=SAY_THIS))
    await _end_objecting(member, room)
    return "It is posted as your own words."


async def ask_correction(member: BotMember, update: Incoming, room: str, question: str) -> str:
    """Ask for the words that replace a guess. They are awaited as an objection's are."""
    buttons: dict[str, BotAction] = {"Never mind": ("drop_objection",)}
    prompt = Card([member.bot.spell(_HOW_TO_CORRECT)], buttons, on_reply=("correct_guess", room, question))
    await member.screen.show("objection", {update.id: prompt})
    return ""


async def correct_guess(member: BotMember, update: Incoming, room: str, question: str) -> str:
    """Replace a guess by the person's words, in confidence unless they begin with /tell."""
    body = votes.AnswerIn(question=question, answer=update.words, tell_group=update.command == "tell")
    reader = "The group" if body.tell_group else "Only the mediator"
    sending = member.call(answer_question, member.uid, body)
    return await _send_words(member, update, room, sending, f"Your twin learns from that. {reader} reads it.")


async def drop_objection(member: BotMember, _: Incoming) -> str:
    """Take down the request for an objection's words."""
    await member.screen.show("objection", {})
    return "Your messages go to your twin again."


async def _end_objecting(member: BotMember, room: str) -> None:
    """Take down the request for an objection's words, unless it is about another room."""
    if any(about == room for _, about, _ in await member.screen.list_replies("objection")):
        await member.screen.show("objection", {})


async def remark(member: BotMember, update: Incoming, room: str, proposal: str = "") -> str:
    """Take a reply to a room's message in the direct chat. Without a command, it is unclear whom it is for."""
    if update.command == "veto" and proposal:
        return await object_to(member, update, room, proposal)
    if update.command == "tell":
        await member.call(post_room_message, room, MessageIn(text=update.words), update.id)
        return "Your comment is posted."
    advice = "To object in private, tap Object under the proposal. To tell everybody, reply and begin with /tell."
    return member.bot.spell(f"I have passed nothing on. {advice}")


async def accept(member: BotMember, _: Incoming, room: str, *options: str) -> str:
    """Let the twin's marks on the options with these IDs stand as its person's vote."""
    await member.call(accept_ballot, room, member.uid, AcceptIn(options=list(options)))
    return "Your twin's marks count as your vote."


async def delegate(member: BotMember, tap: Incoming, room: str) -> str:
    """Leave a room's decision to the twin."""
    await member.call(accept_ballot, room, member.uid, delegate=True)
    await _end_objecting(member, room)
    return _confirm(member, tap, "You have left this to your twin.")


async def mark_option(member: BotMember, _: Incoming, room: str, option: str) -> str:
    """Say yes to one option of a poll."""
    return await _vote(member, room, {option: "yes"})


async def mark_ballot(member: BotMember, update: Incoming, room: str, *rows: str) -> str:
    """Mark a ballot, whose `rows`, by option ID, were shown in this order, from a reply such as "1 yes, 2 no"."""
    numbered = {str(number): row for number, row in enumerate(rows, 1)}
    answers = {word: answer for answer, word in MARKS.items()}
    words = [word.strip(".:;") for word in update.words.lower().replace(",", " ").split()]
    try:
        marks = {numbered[number]: answers[word] for number, word in zip(words[::2], words[1::2], strict=True)}
    except (KeyError, ValueError):
        return f"Nothing is marked. After each number from 1 to {len(rows)}, write yes, maybe or no: “1 yes, 2 no”."
    return await _vote(member, room, marks)


async def _vote(member: BotMember, room: str, marks: Mapping[str, Answer]) -> str:
    """Vote with these marks, by option ID, and with the person's earlier ones."""
    ballot = await member.call(get_ballot, room, member.uid)
    if marks.keys() - ballot.option_ids:
        return OUTDATED

    answers: dict[str, Answer] = {row.option.id: row.answer for row in ballot.rows if row.answer}
    await member.call(votes.cast_vote, room, member.uid, VoteIn(answers={**answers, **marks}))
    return "Your vote counts. Your twin answers for any option that you have not marked."
