"""Members' messages in a group, as a room's comments or as the project's posts."""

from memory.bot.store import GroupPost, LinkedGroup
from serving.api.messages import (
    MessageIn,
    ProjectMessageIn,
    post_message,
    post_room_message,
    withdraw_message,
    withdraw_room_message,
)
from serving.api.rooms import get_room_details
from serving.bot.context import BotMember
from serving.bot.messenger import Incoming


async def add_comment(member: BotMember, update: Incoming, room: str) -> None:
    """Post a reply to one of a room's messages as a comment."""
    comment = await member.call(post_room_message, room, MessageIn(text=update.words), update.id)
    await _remember(member, update, room, comment.id)


async def add_post(member: BotMember, update: Incoming, group: LinkedGroup) -> None:
    """Post a message in the project's conversation."""
    answered = await member.bot.store.find_post(update.chat, update.reply_to)
    body = ProjectMessageIn(text=update.text, replies_to=answered.post if answered and not answered.room else None)
    post = await member.call(post_message, group.project, body, update.id)
    await _remember(member, update, "", post.id)


async def correct_post(member: BotMember, update: Incoming, group: LinkedGroup, earlier: GroupPost) -> None:
    """Replace a post or a comment by its edit."""
    if earlier.room:
        state = await member.call(get_room_details, earlier.room)
        if any((said.id, said.text) == (earlier.post, update.words.strip()) for said in state.conversation):
            return  # A withdrawal would take the proposal with it.
        comment = await member.call(post_room_message, earlier.room, MessageIn(text=update.words), update.id)
        await member.call(withdraw_room_message, earlier.room, earlier.post)
        await _remember(member, update, earlier.room, comment.id)
    else:
        body = ProjectMessageIn(text=update.text, replaces=earlier.post)
        post = await member.call(post_message, group.project, body)
        await _remember(member, update, "", post.id)


async def withdraw_post(member: BotMember, group: LinkedGroup, post: GroupPost) -> str:
    """Take back a post or a comment."""
    if post.person != member.uid:
        return "Only its author can withdraw that message."
    if post.room:
        await member.call(withdraw_room_message, post.room, post.post)
    else:
        await member.call(withdraw_message, group.project, post.post)
    await member.bot.store.drop_post(post)
    return "Your message is withdrawn, and your twin has forgotten it. I delete my messages that may repeat it."


async def _remember(member: BotMember, update: Incoming, room: str, id: str) -> None:
    post = GroupPost(chat=update.chat, message=update.message, person=member.uid, room=room, post=id)
    await member.bot.store.put_post(post)
