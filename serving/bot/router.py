"""Finds out what an update asks for. Whatever a handler returns or raises is told to that person alone."""

import logging
from collections.abc import Awaitable, Callable
from contextlib import suppress

from pydantic import ValidationError

from memory.bot.store import LinkedGroup
from parley.errors import LlmError, RequestError
from serving.api.schema import convert_validation_error
from serving.bot import conversation, deciding, groups, inbox, own_data, plan, posts, room_cards
from serving.bot.context import OUTDATED, BotMember, ChatBot
from serving.bot.messenger import ChatOutage, ChatRefusal, Incoming
from serving.bot.screen import ON_REPLY, BotAction, Card

log = logging.getLogger(__name__)

type _Handler = Callable[..., Awaitable[str]]
"""Takes the member, the update, and the arguments of its action."""

_ACTIONS: dict[str, _Handler] = {
    "agree": deciding.agree,
    "ask_objection": deciding.ask_objection,
    "object": deciding.object_to,
    "say_guess": deciding.say_guess,
    "ask_correction": deciding.ask_correction,
    "correct_guess": deciding.correct_guess,
    "drop_objection": deciding.drop_objection,
    "remark": deciding.remark,
    "accept": deciding.accept,
    "delegate": deciding.delegate,
    "mark_option": deciding.mark_option,
    "mark_ballot": deciding.mark_ballot,
    "tell_twin": conversation.tell_twin,
    "forward": conversation.forward,
    "pass_on": conversation.pass_on,
    "take_up": conversation.take_up,
    "dismiss": conversation.dismiss,
    "mark_task": plan.mark,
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
    "decide": deciding.decide,
    "poll": deciding.decide,
    "secret": deciding.decide,
    "learn": groups.set_learning,
    "plan": plan.show_group_plan,
}
_DIRECT_COMMANDS: dict[str, _Handler] = {
    "plan": plan.show_own_plans,
    "status": room_cards.show_status,
    "tasks": plan.show_tasks,
    "files": own_data.list_files,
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
_HELP = """In the group:
/decide QUESTION lets the twins negotiate a proposal. Without an AI model, it is a poll.
/poll QUESTION and /secret QUESTION put options to a vote.
/plan shows what is open, the tasks and what holds.
/learn on or off: whether twins learn from the group's talk.

As a reply to one of my messages on a question:
Your words in the group are a comment. In your direct chat, begin one with /tell.
/withdraw takes back what you and your twin said. As a reply to your own message, it takes back that one.
/close, /cancel, /reopen and /retry are for whoever asked. In a debate, /close is a reply to the proposal.

In your direct chat with me:
Talk to your twin, ask it for advice, or send it files and voice notes.
/start joins a group, and /account CODE links a Parley account.
/status shows how your open questions stand, and lets you answer unseen.
/plan shows your projects' plans, and /tasks lets you mark your tasks as done.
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
        result = _explain_refusal(update) if error.status == 403 else error.describe()
    except (ChatRefusal, LlmError) as error:
        result = str(error)
    except ChatOutage as error:
        result = f"{error} Please try again."
    except Exception as error:
        log.error("the bot failed on an update", exc_info=error)
        result = "That has not worked, through a fault on my side. Please try again."

    with suppress(ChatRefusal):  # They have blocked the bot.
        await _tell(bot, update, result)


def _explain_refusal(update: Incoming) -> str:
    """Say who may do what was refused. The operations' own words are about rooms, projects and tokens."""
    if update.command == "learn":
        return "Only the group's owner can do that."
    if update.command == "reopen":
        return "Whoever asked can reopen it. If the result is not possible for you, tell your twin why, and try again."
    if update.command in ("close", "cancel"):
        return "Only whoever asked the question, or the group's owner, can do that."
    return "You cannot do that. It may have been erased, or you may no longer take part."


async def _tell(bot: ChatBot, update: Incoming, result: str) -> None:
    """Show a result beside the tapped button, or else in the user's direct chat, but never in a group."""
    is_shown = update.kind == "tap" and await bot.messenger.answer_tap(update, result)
    if is_shown or not result:
        return
    if member := await bot.find_member(user=update.user):
        is_elsewhere = update.command and not update.is_direct
        cause = bot.spell(f"About your /{update.command} in the group:") if is_elsewhere else ""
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
    elif group and member and member.uid in group.joined:
        return await _route_group(member, update, group)
    elif update.command in _GROUP_COMMANDS:
        advice = "Join first: send me /start in a direct chat." if group else "Link this group first: /link"
        await bot.answer(update, bot.spell(advice))
    return ""


async def _route_tap(bot: ChatBot, update: Incoming, member: BotMember | None) -> str:
    action = await _find_action(bot, update.chat, update.message, update.text)
    if not action:
        return OUTDATED
    name, *arguments = action
    if name == "join":
        return await groups.join(bot, update, *arguments)

    has_joined = member and (update.is_direct or member.uid in (await bot.get_group(update.chat)).joined)
    if member and has_joined:
        return "You have joined already." if name == "invite" else await _ACTIONS[name](member, update, *arguments)
    await bot.messenger.invite(update)
    if member:  # Their direct chat exists, so the invitation may not start it again.
        await groups.offer_groups(bot, update)
    return ""


async def _route_direct(bot: ChatBot, update: Incoming, member: BotMember | None) -> str:
    if update.kind != "message":
        advice = "Your twin keeps what you first wrote. Tell it what is right, or what to forget."
        return advice if member and update.kind == "edit" else ""
    if update.command == "account":
        return await groups.link_account(bot, update)
    if update.command == "help":
        return bot.spell(_HELP)
    if member is None or update.command in ("start", "join"):
        await groups.offer_groups(bot, update)
        return "" if update.command else "I have not kept that, since you have no twin yet."
    if update.command in _DIRECT_COMMANDS:
        return await _DIRECT_COMMANDS[update.command](member, update)
    return await _route_words(member, update)


async def _route_words(member: BotMember, update: Incoming) -> str:
    """Pass a direct message on to what it replies to, to the mediator after Object, or else to the twin."""
    bot = member.bot
    answered = await member.screen.find(update.reply_to)
    if update.reply_to and answered is None:  # It may be meant for the mediator alone.
        return "I have passed nothing on, because that message takes no reply now. Please read my latest ones."
    action = answered.actions[ON_REPLY] if answered else await _find_awaited_objection(member)
    if update.download and action:
        return "I have passed nothing on. Please type your answer first."
    if update.download:
        await own_data.add_file(member, update, await update.download())
    if not update.text:
        return ""

    match action:
        case ["remark", room, proposal] if update.command == "close":
            return await deciding.close(member, update, room, proposal)
        case [name, room, *_] if name in _ROOM_REPLIES and update.command in _ROOM_COMMANDS:
            return await _ROOM_COMMANDS[update.command](member, update, room)
        case [name, *arguments] if update.command in ("", "tell", "veto"):
            return await _ACTIONS[name](member, update, *arguments)
        case _ if update.command in ("tell", "veto"):
            return "I have passed nothing on. Send that as a reply to the proposal or the question."
        case _ if update.command:
            return bot.spell(f"That command does nothing here.\n\n{_HELP}")
        case _:
            await conversation.tell_twin(member, update)
            await conversation.offer_forwarding(member, update)
            return ""


async def _find_awaited_objection(member: BotMember) -> BotAction:
    """Return what a person's next message does after they have tapped Object or Correct it, or ()."""
    awaited = await member.screen.list_replies("objection")
    return awaited[0] if awaited else ()


async def _route_group(member: BotMember, update: Incoming, group: LinkedGroup) -> str:
    """Handle the message of a member who has joined. Unknown commands may be another bot's, and are ignored."""
    bot = member.bot
    if update.command in _GROUP_COMMANDS:
        return await _GROUP_COMMANDS[update.command](member, update)

    match await _find_action(bot, update.chat, update.reply_to, ON_REPLY):
        case [_, room, proposal] if update.command == "close":
            return await deciding.close(member, update, room, proposal)
        case [_, room, *_] if update.command in _ROOM_COMMANDS:
            return await _ROOM_COMMANDS[update.command](member, update, room)
        case _ if update.command in _ROOM_COMMANDS:
            return "That has done nothing. Send it as a reply to the message that it is about."
        case _ if update.command in (*_DIRECT_COMMANDS, "veto"):
            return "That has done nothing. Send it here instead."
        case [_, room, *_] if update.words and update.command in ("", "tell"):
            await posts.add_comment(member, update, room)
        case _ if group.learns and update.text and not update.command:
            await posts.add_post(member, update, group)
    return ""


async def _route_change(bot: ChatBot, update: Incoming, member: BotMember | None, group: LinkedGroup) -> str:
    """Handle an edit, a deletion, a departure, or a group's new ID."""
    post = await bot.store.find_post(update.chat, update.message)
    if update.kind == "moved":
        await bot.store.change_group(group.replace(chat=update.text))
    elif update.kind == "left" and member and member.uid in group.joined:
        await groups.leave(member, group)
        return f"You have left “{group.title}”. " + bot.spell("Your twin stays here until you /erase it.")
    elif update.kind == "edit" and post and member and member.uid == post.person:
        await posts.correct_post(member, update, group, post)
    elif update.kind == "deletion" and post and (author := await bot.find_member(person=post.person)):
        await posts.withdraw_post(author, group, post)  # A moderator may have deleted it.
    return ""


async def _find_action(bot: ChatBot, chat: str, message: str, button: str) -> BotAction:
    """Return what a button of one of the bot's messages does, or () if that has gone."""
    sent = await bot.open_screen(chat).find(message)
    return sent.actions.get(button, ()) if sent else ()
