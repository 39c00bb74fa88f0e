"""Finds out what an update asks for. Whatever a handler returns or raises is told to that person alone."""

import logging
from collections.abc import Awaitable, Callable
from contextlib import suppress
from copy import replace

from pydantic import ValidationError

from memory.bot.store import GroupPost, LinkedGroup
from parley.errors import LlmError, RequestError
from parley.identity import fit_title
from serving.api.schema import convert_validation_error
from serving.bot import conversation, deciding, groups, inbox, own_data, plan, posts, room_cards
from serving.bot.context import OUTDATED, BotMember, ChatBot
from serving.bot.messenger import ChatOutage, ChatRefusal, Incoming, identify_button
from serving.bot.screen import ON_REPLY, Card

log = logging.getLogger(__name__)

type _Handler = Callable[..., Awaitable[str]]
"""Takes the member, the update, and the arguments of its action."""

_ACTIONS: dict[str, _Handler] = {
    "agree": deciding.agree,
    "ask_objection": deciding.ask_objection,
    "object": deciding.object_to,
    "confirm_guess": deciding.confirm_guess,
    "withdraw_guess": deciding.withdraw_guess,
    "ask_position": deciding.ask_position,
    "answer": deciding.answer,
    "add_words": deciding.add_words,
    "drop_objection": deciding.drop_objection,
    "remark": deciding.remark,
    "accept": deciding.accept,
    "delegate": deciding.delegate,
    "mark_option": deciding.mark_option,
    "mark_ballot": deciding.mark_ballot,
    "learn": groups.set_learning,
    "tell_twin": conversation.tell_twin,
    "confide": conversation.confide,
    "forward": deciding.forward,
    "pass_on": conversation.pass_on,
    "let_hear": conversation.let_hear,
    "take_up": conversation.take_up,
    "dismiss": conversation.dismiss,
    "mark_task": plan.mark,
    "show_task": plan.show_task,
    "move_task": plan.move,
    "ask_label": plan.ask_label,
    "reword_task": plan.reword,
    "delete_task": plan.delete,
    "show_meetings": plan.show_meetings,
    "call_off": plan.call_off,
    "ask_challenge": deciding.ask_challenge,
    "challenge": deciding.challenge,
    "review": inbox.review,
    "pick_answer": inbox.pick_answer,
    "write_answer": inbox.write_answer,
    "accept_invitation": inbox.accept_invitation,
    "read_all": own_data.read_all,
    "list_sayable": own_data.list_sayable,
    "release": own_data.release,
    "take_back": own_data.take_back,
    "confirm_erasure": own_data.confirm_erasure,
    "erase_file": own_data.erase_file,
}
_GROUP_COMMANDS: dict[str, _Handler] = {
    **dict.fromkeys(deciding.QUESTION_COMMANDS, deciding.decide),
    "learn": groups.set_learning,
    "plan": plan.show_group_plan,
    "task": plan.add_own_task,
}
_DIRECT_COMMANDS: dict[str, _Handler] = {
    "plan": plan.show_own_plans,
    "status": room_cards.show_status,
    "tasks": plan.show_tasks,
    "limits": conversation.show_limits,
    "files": own_data.list_files,
    "invite": groups.invite_to_page,
    "timezone": own_data.set_timezone,
    "export": own_data.export,
    "erase": own_data.erase_account,
}
_ROOM_COMMANDS: dict[str, _Handler] = {
    "withdraw": deciding.withdraw_all,
    "close": deciding.close,
    **dict.fromkeys(deciding.ROOM_COMMANDS, deciding.manage),
}
_ROOM_REPLIES = ("comment", "remark", "mark_ballot")  # Their first argument is a room.
_COMMANDS = {*_GROUP_COMMANDS, *_DIRECT_COMMANDS, *_ROOM_COMMANDS, "tell", "veto", "link", "start", "join"}
_UNREADABLE = "I cannot read that kind of message. Send me text, a voice note, a picture or a file."
_FILE_IS_NO_ANSWER = "That went to your twin alone, as all files do. Please type whatever the mediator should read."
_HOW_TO_ASK = (
    "I cannot act on that. To answer a question, tap its buttons. To ask one, begin with /decide. /help has the rest."
)
_HELP = """In the group:
/decide QUESTION lets the twins negotiate a proposal. Without an AI model, it is a poll.
/poll QUESTION and /secret QUESTION put options to a vote.
/plan shows what is open, the tasks and what holds.
/task WORDS adds a task for yourself to the plan.
/learn on or off: whether twins learn from the group's talk.

As a reply to a question, or to any message under it:
Your words in the group are a comment. In your direct chat, begin one with /tell.
/veto says that the proposal is not possible for you.
/withdraw takes back what you and your twin said.
/close, /cancel and /retry are for whoever asked. In a debate, /close is a reply to the proposal.
/reopen is for a question that closed without a decision.

In your direct chat with me:
Talk to your twin, ask it for advice, or send it files and voice notes.
/start joins a group or changes what your twin may do there, and /account CODE links a Parley account.
/invite gives the owner a link for somebody who would use the page instead of this chat.
/status shows how your open questions stand and what your twin has guessed, and lets you answer unseen.
/plan shows your projects' plans. There you challenge a decision that you missed, or the owner calls off a meeting.
/tasks lets you accept, take, finish, move and hand back tasks.
/limits shows what never works for you, and lets you add to it.
/files shows what your twin may speak from.
/timezone, /export and /erase concern your account."""


async def handle(bot: ChatBot, update: Incoming) -> None:
    """Carry out an update, and tell its user the result.

    One failing update must not hold up everybody, so its user is asked to try again. If Postgres or the chat service
    is down, telling them raises `SyncError` or `ChatOutage`, and the update is repeated.
    """
    try:
        result = await _route(bot, update)
    except ValidationError as error:
        result = convert_validation_error(error).describe()
    except RequestError as error:
        result = _explain_refusal(update, error) if error.status == 403 else error.describe()
    except (ChatRefusal, LlmError) as error:
        result = str(error)
    except ChatOutage as error:
        result = f"{error} Please try again."
    except Exception as error:
        log.error("the bot failed on an update", exc_info=error)
        result = "That has not worked, through a fault on my side. Please try again."

    with suppress(ChatRefusal):  # They have blocked the bot.
        await _tell(bot, update, result)


def _explain_refusal(update: Incoming, error: RequestError) -> str:
    """Say who may do what was refused. For a group's commands, that is said of the group and not of its project."""
    if update.command == "learn" or update.text == identify_button(groups.LEARN):
        return "Only the group's owner can do that."
    if update.command == "link":
        return "You own no project with that ID. For a new project, send the command alone."
    if update.command == "reopen":
        return "Only those who take part in that question can reopen it."
    if update.command in ("close", "cancel"):
        return "Only whoever asked the question, or the group's owner, can do that."
    return error.describe()


async def _tell(bot: ChatBot, update: Incoming, result: str) -> None:
    """Show a result beside the tapped button, or else in the user's direct chat, but never in a group."""
    is_shown = update.kind == "tap" and await bot.messenger.answer_tap(update, result)
    if is_shown or not result:
        return
    if member := await bot.find_member(user=update.user):
        is_elsewhere = update.kind in ("message", "edit") and not update.is_direct
        subject = bot.spell(f"/{update.command}") if update.command else "message"
        cause = f"About your {subject} in the group:" if is_elsewhere else ""
        await member.screen.note(f"result {update.id}", Card([cause, result]))
    elif update.is_direct:
        await bot.answer(update, result)


async def _route(bot: ChatBot, update: Incoming) -> str:
    if update.is_direct and update.kind in ("message", "tap"):
        await bot.store.set_direct_chat(update.user, update.chat)
    member = await bot.find_member(user=update.user)
    if update.kind == "tap":
        return await _route_tap(bot, update, member)
    if update.is_direct:
        return await _route_direct(bot, update, member)

    group = await bot.store.find_group(update.chat)
    if update.kind != "message":
        return await _route_change(bot, update, member, group) if group else ""
    post = await bot.store.find_post(update.chat, update.reply_to)
    if update.command == "withdraw" and group and member and post:  # also after their removal from the project
        return await posts.withdraw_post(member, group, post)

    if update.command == "account":
        await bot.store.drop_code(update.words)
        await bot.answer(update, "Others have seen that code, so it has ended. Send a new one in our direct chat.")
    elif update.command == "help":
        await bot.answer(update, bot.spell(_HELP))
    elif update.command == "link" and group is None:
        await groups.link(bot, update)
    elif group:
        return await _route_group(bot, update, member, group, post)
    elif update.command in _GROUP_COMMANDS:
        await bot.answer(update, bot.spell("Link this group first: /link"))
    return ""


async def _route_tap(bot: ChatBot, update: Incoming, member: BotMember | None) -> str:
    sent = await bot.open_screen(update.chat).find(update.message)
    action = sent.actions.get(update.text) if sent else None
    if not action:
        return OUTDATED
    name, *arguments = action
    if name == "join":
        return await groups.join(bot, update, *arguments)

    has_joined = member and (update.is_direct or member.uid in (await bot.get_group(update.chat)).joined)
    if member and has_joined:
        return "You have joined already." if name == "invite" else await _ACTIONS[name](member, update, *arguments)
    await bot.messenger.invite(update)
    if name != "invite" and not update.is_direct:
        await groups.ask_to_join(bot, update)
    if member:  # Their direct chat exists, so the invitation may not start it again.
        await groups.offer_groups(bot, update)
    return ""


async def _route_direct(bot: ChatBot, update: Incoming, member: BotMember | None) -> str:
    if update.kind != "message" and not (update.kind == "edit" and update.text):
        return ""
    if update.command == "account":
        return await groups.link_account(bot, update)
    if update.command == "help":
        return bot.spell(_HELP)
    if member is None or update.command in ("start", "join"):
        await groups.offer_groups(bot, update)
        return "" if update.command else "I have not kept that, since you have no twin yet."
    if update.command in _DIRECT_COMMANDS:
        return await _DIRECT_COMMANDS[update.command](member, update)

    # First, so that a file that is refused does not take its caption along.
    result = await _route_words(member, update)
    if update.download and update.kind == "message":
        await own_data.add_file(member, update, await update.download())
    return result


async def _route_words(member: BotMember, update: Incoming) -> str:
    """Pass a direct message on to what it replies to or follows, or else to the twin: in doubt, in confidence."""
    answered = await member.screen.find(update.reply_to)
    action = answered.actions[ON_REPLY] if answered else ()
    awaited = await conversation.keep_listening(member, update)
    if not action or (action[0] == "remark" and not update.command):
        action = awaited or action
    if update.command == "veto" and (not action or action[0] == "confide"):  # It is about no room yet.
        action = await deciding.find_only_room(member) or action
    if not update.text:
        return (_FILE_IS_NO_ANSWER if action else "") if update.download else _UNREADABLE
    if update.forwarded_from:  # Like all its lines, this one is a quotation.
        update = replace(update, text=f"> Forwarded from {fit_title(update.forwarded_from, 80)}:\n{update.text}")

    match action:
        case _ if update.kind == "edit":  # It may go on with something private, or change no word at all.
            return await conversation.confide(member, update)
        case ["remark", room, proposal] if update.command == "close":
            return await deciding.close(member, update, room, proposal)
        case [name, room, *_] if name in _ROOM_REPLIES and update.command in _ROOM_COMMANDS:
            return await _ROOM_COMMANDS[update.command](member, update, room)
        case _ if update.command not in ("", "tell", "veto"):
            advice = member.bot.spell("That command does nothing here. /help lists those that do.")
            return await conversation.confide(member, update, cause=advice) if update.words else advice
        case [name, *arguments]:
            return await _send_or_confide(member, update, name, *arguments)

    # A reply to their own message, to one in another chat, or to one that has gone, may be about something private.
    # So may what follows a pause, unless they had finished.
    is_unclear = update.command or (update.reply_to and not answered) or member.account.awaited
    if is_unclear or await member.screen.list_replies("objection") or await conversation.list_private_questions(member):
        return await conversation.confide(member, update)
    return await conversation.tell_twin(member, update)


async def _send_or_confide(member: BotMember, update: Incoming, name: str, *arguments: str) -> str:
    """Carry out the action that takes a direct message. If that is refused, the twin keeps the words."""
    try:
        return await _ACTIONS[name](member, update, *arguments)
    except (RequestError, ValidationError) as error:
        refusal = error if isinstance(error, RequestError) else convert_validation_error(error)
        return await conversation.confide(member, update, cause=refusal.describe_cause())


async def _route_group(
    bot: ChatBot, update: Incoming, member: BotMember | None, group: LinkedGroup, answered: GroupPost | None
) -> str:
    """Handle a message in a linked group. Whatever is for the bot counts or gets an answer, and other talk gets none.

    An unknown command may be another bot's.
    """
    sent = await bot.open_screen(update.chat).find(update.reply_to)
    _, room, *proposal = (sent and sent.actions[ON_REPLY]) or ("comment", answered.room if answered else "")
    if room:  # Replies to it are under that room too, whatever becomes of it.
        await bot.store.put_post(GroupPost(chat=update.chat, message=update.message, room=room))

    is_for_bot = room or sent or update.command in _COMMANDS or bot.messenger.address.lower() in update.text.lower()
    if member is None or member.uid not in group.joined:
        if is_for_bot:
            await groups.ask_to_join(bot, update)
        return ""

    match update.command:
        case command if command in _GROUP_COMMANDS:
            return await _GROUP_COMMANDS[command](member, update)
        case "close" if room:
            return await deciding.close(member, update, room, *proposal)
        case "veto" if room:
            return await deciding.object_to(member, update, room, *proposal)
        case command if room and command in _ROOM_COMMANDS:
            return await _ROOM_COMMANDS[command](member, update, room)
        case "" | "tell" if room:
            return await posts.add_comment(member, update, room, answered)
        case command if command in _DIRECT_COMMANDS and not update.words:  # It is answered in their direct chat.
            return await _DIRECT_COMMANDS[command](member, update)
        case command if command in _DIRECT_COMMANDS:  # Its words may be private, or confirm an erasure.
            return "Nothing changed. Send it here instead."
        case command if command in (*_ROOM_COMMANDS, "tell", "veto"):
            return "Nothing changed. Send it as a reply to the message you mean."
        case "" if group.learns and update.text:
            await posts.add_post(member, update, group, answered)
    return bot.spell(_HOW_TO_ASK) if is_for_bot else ""


async def _route_change(bot: ChatBot, update: Incoming, member: BotMember | None, group: LinkedGroup) -> str:
    """Handle an edit, a deletion, a departure, or a group's new ID."""
    post = await bot.store.find_post(update.chat, update.message)
    if update.kind == "moved":
        await bot.store.change_group(replace(group, chat=update.text))
    elif update.kind == "left" and member and member.uid in group.joined:
        return await groups.leave(member, group)
    elif update.kind == "left":
        await groups.update_awaited(bot, update.chat)
    elif update.kind == "edit":
        return await _route_edit(bot, update, member, group, post)
    elif update.kind == "deletion" and post and (author := await bot.find_member(person=post.person)):
        await posts.withdraw_post(author, group, post)  # A moderator may have deleted it.
    return ""


async def _route_edit(
    bot: ChatBot, update: Incoming, member: BotMember | None, group: LinkedGroup, earlier: GroupPost | None
) -> str:
    """Correct a post or a comment. Any other edit takes back what the message was, and asks what it asks now."""
    result = ""
    if member and earlier and earlier.person == member.uid:
        if earlier.question == posts.hash_question(update):
            return ""
        if earlier.post and update.command in ("", "tell"):
            await posts.correct_post(member, update, group, earlier)
            return ""
        result = await posts.withdraw_post(member, group, earlier)

    if update.command in deciding.QUESTION_COMMANDS:
        return await _route_group(bot, update, member, group, None)
    if update.command in _COMMANDS:  # An edit that changes no word would repeat it, perhaps days later.
        return f"{result} An edit carries out no command, so please send it as a new message.".strip()
    return result
