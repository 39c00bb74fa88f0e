"""Post messages in a group's project, and withdraw or hide them."""

from datetime import timedelta

from negotiation.room_state.messages import compose_message
from parley.events.project import MessagePosted
from parley.journal import StoredEvent
from parley.posts import build_message_events, build_withdrawal_events
from tests.unit.actors.world import PROJECT
from tests.unit.privacy.group import Group


async def post(group: Group, person: str, text: str, *context: StoredEvent) -> StoredEvent[MessagePosted]:
    message = MessagePosted(message=compose_message(PROJECT, person, text, None, None, None), by=person)
    at = group.world.clock.advance(timedelta(minutes=1))
    events = build_message_events(PROJECT, message, at, [str(earlier.id) for earlier in context])
    return (await group.world.journal.append(events, message.message.id))[0].narrow(MessagePosted)


async def withdraw(group: Group, message: StoredEvent[MessagePosted]) -> None:
    await group.world.journal.append(build_withdrawal_events(message, group.world.clock.now()), "withdrawal")
    await group.twins[message.event.by].memory.profile()


async def hide(group: Group, message: StoredEvent[MessagePosted]) -> None:
    events = build_withdrawal_events(message, group.world.clock.now(), is_hidden=True)
    await group.world.journal.append(events, "hiding")
    await group.twins[message.event.by].memory.profile()
