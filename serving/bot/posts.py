"""Members' messages in a group, as a room's question or comments, or as the project's posts."""

from memory.bot.store import GroupPost, LinkedGroup
from parley.errors import RequestError
from parley.identity import derive_id
from serving.api.messages import (
    MessageIn,
    ProjectMessageIn,
    post_message,
    post_room_message,
    withdraw_message,
    withdraw_room_message,
)
from serving.api.rooms import get_room_details
from serving.api.submissions.changes import cancel_room
from serving.bot.context import BotMember
from serving.bot.messenger import Incoming
from serving.bot.screen import Card


def hash_question(update: Incoming) -> str:
    """Return what tells whether an edit has changed a question. Some services report edits that change no word."""
    return derive_id("question", update.command, update.words).hex


async def add_comment(member: BotMember, update: Incoming, room: str, answered: GroupPost | None) -> str:
    """Post a reply under a room as a comment, which may answer another. Return what of it has not counted."""
    if not update.words:
        return "That has not counted. In the group I read only text, so please type your comment."

    state = await member.call(get_room_details, room)
    parents = [said.id for said in state.conversation if answered and said.id == answered.post and said.text]
    body = MessageIn(text=update.words, replies_to=parents[0] if parents else None)
    comment = await member.call(post_room_message, room, body, member.identify(update))
    await remember(member, update, room, post=comment.id)

    if state.status == "closed":  # Said once, since people go on talking under a decision.
        advice = "You have replied under a closed question. Comments no longer change it."
        if not state.is_final:
            advice += " Any participant can /reopen it."
        await member.screen.note(f"closed {room}", Card([member.bot.spell(advice)]))
    return "Your words are a comment. In the group I read no picture or file." if update.download else ""


async def add_post(member: BotMember, update: Incoming, group: LinkedGroup, answered: GroupPost | None) -> None:
    """Post a message in the project's conversation."""
    body = ProjectMessageIn(text=update.text, replies_to=(answered and answered.post) or None)
    post = await member.call(post_message, group.project, body, member.identify(update))
    await remember(member, update, "", post=post.id)


async def correct_post(member: BotMember, update: Incoming, group: LinkedGroup, earlier: GroupPost) -> None:
    """Replace a post or a comment by its edit."""
    if earlier.room:
        state = await member.call(get_room_details, earlier.room)
        if any((said.id, said.text) == (earlier.post, update.words.strip()) for said in state.conversation):
            return  # A withdrawal would take the proposal with it.
        post = await member.call(post_room_message, earlier.room, MessageIn(text=update.words), member.identify(update))
        await member.call(withdraw_room_message, earlier.room, earlier.post)
    else:
        post = await member.call(post_message, group.project, ProjectMessageIn(text=update.text, replaces=earlier.post))
    await remember(member, update, earlier.room, post=post.id)


async def withdraw_post(member: BotMember, group: LinkedGroup, post: GroupPost) -> str:
    """Take back a post, a comment or an undecided question. Its message stays a link in its chain of replies."""
    if post.person != member.uid:
        return "Only its author can withdraw a message, and only one that I have kept."

    result = "Your message is withdrawn, and your twin has forgotten it. I delete my messages that may repeat it."
    if post.question:
        if (await member.call(get_room_details, post.room)).status == "closed":  # Others may rely on it by now.
            advice = "Ask again in a new message."
            raise RequestError("That question is closed, so nothing has changed.", 409, advice)
        await member.call(cancel_room, post.room)
        result = "Your question is cancelled."
    elif post.room:
        await member.call(withdraw_room_message, post.room, post.post)
    else:
        await member.call(withdraw_message, group.project, post.post)
    await member.bot.store.put_post(GroupPost(chat=post.chat, message=post.message, room=post.room))
    return result


async def remember(member: BotMember, update: Incoming, room: str, **fields: str) -> None:
    """Store what a message has become, with these further `fields` of `GroupPost`."""
    post = GroupPost(chat=update.chat, message=update.message, person=member.uid, room=room, **fields)
    await member.bot.store.put_post(post)
