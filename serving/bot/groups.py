"""Linking a group to a project, joining it and leaving it."""

from contextlib import suppress
from copy import replace
from secrets import token_hex
from zoneinfo import available_timezones

from babel.dates import LOCALTZ

from actors.knowing.profile.disclosure import DisclosureOut
from memory.bot.store import LinkedGroup
from negotiation.room_state.names import distinguish_names
from parley.identity import derive_id, derive_uid_stem, fit_title
from parley.people import Project
from parley.rooms.config import MAX_PARTICIPANTS
from parley.rooms.submissions import GroupSizeChanged, Left
from serving.api.invitations import LinkIn, create_link
from serving.api.people import depart, get_person
from serving.api.privacy import DisclosureIn, change_disclosure
from serving.api.projects import list_member_names
from serving.api.sessions import make_person
from serving.api.submissions.seats import end_guest_consent, seat_members
from serving.auth.rules import owns_project
from serving.bot.context import BotMember, ChatBot
from serving.bot.messenger import ChatRefusal, Incoming, list_admins
from serving.bot.screen import BotAction, Card
from serving.bot.text import Markdown, Titled
from serving.runtime.record import find_base_url

LEARN = "Let twins learn from our talk"
_JOIN: dict[str, BotAction] = {"Join": ("invite",)}
_WELCOME = (
    "Tap Join to get a twin: an AI that learns what you want in a direct chat, and negotiates for you. "
    "Then ask here, like this: /decide What do we do first, and who does it?"
)
_WELCOME_OFFLINE = (
    "No AI model is connected, so every question is a poll. Tap Join to get a twin, which helps you to vote. "
    "Then ask here, with the options: /decide Pizza or sushi?"
)
_NOT_LEARNING = (
    "I keep only members' questions, and their replies under them. Whoever linked this group can let twins learn from "
    "all that members write here after joining. Nobody else's messages are kept."
)
_LEARNING = (
    "Twins now learn from all that members who have joined write here, until the owner says /learn off. "
    "Nobody else's messages are kept."
)
_PASSED_ON = (
    "It passes on ordinary wishes and plans that you tell it, and labelled guesses at your view. Matters of health, "
    "money or faith go only to the mediator, another AI, and without their cause. It asks before it speaks from a file."
)
_TERMS = (
    "Your twin is an AI that learns from what you tell it here, and negotiates for you. Everybody in the group reads "
    f"what it says, also those who have not joined, and so do any members of the project elsewhere. {_PASSED_ON}"
)
_MODES = {"speak_for_me": "Speak for me", "settle_for_me": "Speak, and settle small things", "only_vote": "Only vote"}
_SETTLING = (
    "If you let it settle small things, it agrees for you when it is sure that you would not mind, and tells you once "
    "a day. It never settles a listed cost, or your task or meeting. It asks about other risks, such as what cannot "
    "be undone, but can miss them."
)
_TERMS_OF_SETTLING = f"{_SETTLING} You can choose again with /start."
_TERMS_OFFLINE = (
    "For now no AI model is connected, so there are only polls, and no mediator. Your twin reads only calendars and "
    "plain statements, such as “I am allergic to peanuts”. Check that it confirms each one."
)
_NOTHING_TO_SAY = "So far your twin has nothing that it may say there. Tell it here what you want."
_LINK_DAYS = 2  # Few, since only the page can revoke a link.
_LINK_TERMS = (
    f"For {_LINK_DAYS} days, whoever opens this link can become a member on the page, and read the plan and its "
    "debates. Send it to nobody else."
)
_ANONYMOUS = "That has not counted, because I cannot tell who sent it. Please send it under your own name."
_LINK_ACCOUNT_FIRST = (
    "For a new project, say /link alone. To link a project of yours, first send me /account CODE in a direct chat."
)
_ATTACHED = (
    "This group is linked to an existing project. While I am here, everybody in the group can join it, and then read "
    "its plan and its debates. Its members elsewhere read what you ask and post in it."
)
_HAS_ACCOUNT = "If you have a Parley account, first get a code on its page, and send it here: /account CODE"


async def link(bot: ChatBot, update: Incoming) -> None:
    """Link a private group to a new project, or to the one that is named, if the operator allows this user to."""
    if update.user not in list_admins(bot.service, bot.services.settings):
        advice = (
            f"You may not link groups yet. Whoever runs Parley can allow it: add {update.user} to "
            f"PARLEY_BOT__{bot.service.upper()}__ADMINS in .env, and restart the server. "
        ) + bot.spell("Then say /link again.")
        await bot.answer(update, advice if update.user else _ANONYMOUS)
        return
    try:
        title = fit_title(await bot.messenger.check_group(update.chat), 200)
    except ChatRefusal as refusal:
        await bot.answer(update, str(refusal))
        return
    if update.words:
        await _attach(bot, update)
    else:
        project = Project(id=f"{derive_uid_stem(title)}-{token_hex(4)}", title=title)
        await bot.store.add_group(update.chat, project, update.user, update.thread)


async def _attach(bot: ChatBot, update: Incoming) -> None:
    """Link a group to the project whose ID follows the command. Only its owner may, since all in the group can join."""
    member = await bot.find_member(user=update.user)
    if member is None:
        await bot.answer(update, bot.spell(_LINK_ACCOUNT_FIRST))
        return
    await member.access.require(owns_project("id"), id=update.words)
    is_linked = await bot.store.attach_group(update.chat, update.words, update.thread)
    await bot.answer(update, _ATTACHED if is_linked else "That project has a group on this chat service already.")


async def show_group(bot: ChatBot, chat: str) -> None:
    """Show a group its terms, anew whenever they change, and catch up with who has left it unreported."""
    group = await bot.get_group(chat)
    withdrawal = (
        "delete it" if bot.messenger.reports_deletions else "reply to it with /withdraw. Deleting is not enough"
    )
    terms = [
        _WELCOME if bot.services.adapters.llm.name else _WELCOME_OFFLINE,
        _LEARNING if group.learns else _NOT_LEARNING,
        f"To take a message back, {withdrawal}.",
    ]
    buttons = _JOIN if group.learns else {**_JOIN, LEARN: ("learn", "on")}
    card = Card([Titled("This group decides with Parley"), *map(bot.spell, terms)], buttons)
    await bot.open_screen(chat, thread=group.thread).show("terms", {str(group.learns): card})

    await bot.messenger.check_group(chat)  # It raises if the bot has been removed, and so sees no members.
    for person in group.joined:
        member = await bot.find_member(person=person)
        if member and not await bot.messenger.is_member(chat, member.account.user):
            await leave(member, group)


async def set_learning(member: BotMember, update: Incoming, tapped: str = "") -> str:
    """Let the owner choose, by a word or by the one that they have `tapped`, whether the talk becomes posts."""
    group = await member.bot.get_group(update.chat)
    choice = tapped or update.words.lower()
    await member.access.require(owns_project("id"), id=group.project)
    if choice not in ("on", "off"):
        return member.bot.spell("Say /learn on, or /learn off.")
    await member.bot.store.change_group(replace(group, learns=choice == "on"))
    return ""


async def ask_to_join(bot: ChatBot, update: Incoming) -> None:
    """Tell somebody that their message or tap has not counted. The bot may write to them only in the group."""
    text = f"{update.name}, that has not counted, because you have not joined. Tap Join, and then try again."
    cause = derive_id("not joined", update.user, update.message).hex  # Further taps on one message get no more.
    card = Card([text], _JOIN) if update.user else Card([_ANONYMOUS])
    await bot.open_screen(update.chat, thread=update.thread).note(cause, card)


def list_modes(bot: ChatBot) -> dict[str, str]:
    """Return the label of each mode that a member can choose on this server."""
    return {mode: label for mode, label in _MODES.items() if bot.services.adapters.llm.name or mode != "settle_for_me"}


def describe_modes(bot: ChatBot) -> list[str]:
    """Return what somebody must know to choose a mode in a project that may have no group."""
    settling = _SETTLING if bot.services.adapters.llm.name else ""
    return [
        f"To join, choose what your twin may do. If it speaks, the project's members and agents read it. {_PASSED_ON}",
        settling,
    ]


def explain_silence(choice: DisclosureOut) -> str:
    """Return the step that is missing if a twin may speak but has nothing to speak from, or else ""."""
    return _NOTHING_TO_SAY if choice.mode != "only_vote" and not choice.group else ""


async def offer_groups(bot: ChatBot, update: Incoming) -> None:
    """Offer a user, in their direct chat, each linked group that they are in, and tell them what joining means."""
    member = await bot.find_member(user=update.user)
    has_llm = bool(bot.services.adapters.llm.name)
    modes = list_modes(bot)
    cards = {}
    for group in await bot.store.list_groups():
        if await _is_in_group(bot, group, update.user):
            buttons: dict[str, BotAction] = {label: ("join", group.chat, mode) for mode, label in modes.items()}
            notes = ["It also learns from what you write in the group."] if group.learns else []
            notes.append(bot.spell(_TERMS_OF_SETTLING) if has_llm else _TERMS_OFFLINE)
            notes.append(await bot.services.write_operator_notice())
            notes += [] if member else [bot.spell(_HAS_ACCOUNT)]
            terms = Titled(f"To join “{group.title}”, choose what your twin may do", _TERMS)
            cards[f"{update.id} {group.chat}"] = Card([terms, *notes], buttons)

    alone = Card([bot.spell("You are in no linked group. Add me to a private one, and say /link there.")])
    screen = member.screen if member else bot.open_screen(update.chat)
    await screen.show("offers", cards or {update.id: alone})


async def _is_in_group(bot: ChatBot, group: LinkedGroup, user: str) -> bool:
    """Return whether a user is in a group, which is still private and still has the bot."""
    with suppress(ChatRefusal):
        await bot.messenger.check_group(group.chat)
        return await bot.messenger.is_member(group.chat, user)
    return False


async def join(bot: ChatBot, update: Incoming, chat: str, mode: str) -> str:
    """Make somebody in a group a member of its project, with a twin and with seats in its open rooms."""
    group = await bot.get_group(chat)
    if not await _is_in_group(bot, group, update.user):
        return "You are not in that group, or it is no longer private."
    if await bot.store.is_barred(chat, update.user):
        return "You have been removed from that group's project. Only its owner can let you in again, on the page."
    member = await bot.find_member(user=update.user) or await _register(bot, update, group)
    person = await member.call(get_person, member.uid)

    # Being in the group is their invitation. Their choice comes before their seats, so that their twin speaks at once.
    await end_guest_consent(member.uid, group.project, bot.services)
    await bot.services.memberships.join(group.project, member.uid, f"group on {bot.service}")
    await bot.store.add_member(group.project, member.uid)
    choice = await member.call(
        change_disclosure, member.uid, group.project, DisclosureIn.model_validate({"mode": mode})
    )
    await update_awaited(bot, chat)
    await seat_members(group.project, bot.services)
    if update.user == group.founder:
        await bot.services.memberships.transfer(group.project, member.uid)
        await bot.store.change_group(replace(group, founder=None))

    advice = bot.spell(
        "Now tell your twin here what matters to you, or send it files and voice notes. "
        "Use /limits for what never works for you: the group hears none of that. /help has the rest."
    )
    zone = f"Your time zone is {person.timezone.removeprefix('Etc/')}. " + bot.spell("To change it: /timezone Lisbon")
    await member.screen.note(
        update.id, Card([Titled(f"You have joined “{group.title}”", advice), explain_silence(choice), zone])
    )
    return ""


async def _register(bot: ChatBot, update: Incoming, group: LinkedGroup) -> BotMember:
    """Create a person for a user. Chat services tell no time zone, so they get that of the project's owner.

    Nobody chooses a name here, so one that a member has gets a number.
    """
    registry = bot.services.adapters.registry
    owner = (await registry.get_project(group.project)).owner
    timezone = (await registry.get_person(owner)).timezone if owner else _find_local_zone()
    taken = await list_member_names(group.project, bot.services)
    [name] = distinguish_names({update.user: fit_title(update.name, 110)}, taken.values()).values()
    await bot.store.add_account(update.user, update.chat, make_person(name, timezone))
    await bot.store.set_direct_chat(update.user, update.chat)
    member = await bot.find_member(user=update.user)
    assert member is not None
    return member


def _find_local_zone() -> str:
    """Return this machine's IANA time zone, since the server is often a member's laptop."""
    return str(LOCALTZ) if str(LOCALTZ) in available_timezones() else "UTC"


async def link_account(bot: ChatBot, update: Incoming) -> str:
    """Make a direct chat that of an existing account, by its one-time code."""
    if not await bot.store.use_code(update.words, update.user, update.chat):
        advice = "Get a new one on the page. If this chat has another twin, first /export and /erase that."
        return bot.spell(f"That code does not work. {advice}")
    await offer_groups(bot, update)
    return "This chat now reaches the twin of your account."


async def invite_to_page(member: BotMember, update: Incoming) -> str:
    """Give an owner the invitation link of each linked project, for people who are not in the chat."""
    services = member.bot.services
    projects = await services.adapters.registry.list_person_projects(member.uid)
    linked = {group.project for group in await member.bot.store.list_groups()}
    owned = [project for project in projects if project.owner == member.uid and project.id in linked]
    for project in owned:
        made = await member.call(
            create_link, project.id, LinkIn(room=None, days=_LINK_DAYS), find_base_url(services.settings)
        )
        card = Card([Titled(f"Invite to “{project.title}”", made.url), _LINK_TERMS, Markdown(made.notice)])
        await member.screen.note(f"{update.id} {project.id}", card)
    return "" if owned else "Only a project's owner invites people to the page. Or add them to the group."


async def leave(member: BotMember, group: LinkedGroup) -> str:
    """Undo the joining of somebody who is no longer in a group, even if they are signed out or suspended.

    Whoever was a member before stays one. Otherwise a group's administrator could expel the project's owner.
    """
    if await member.bot.store.drop_earlier_member(group.project, member.uid):
        return f"You have left the group of “{group.title}”. You stay in the project, and get its questions here."
    await depart(group.project, Left(person=member.uid), member.bot.services)
    return f"You have left “{group.title}”. " + member.bot.spell("Your twin stays here until you /erase it.")


async def count_awaited(bot: ChatBot, chat: str) -> int | None:
    """Return how many people a room waits for: all in its group, joined or not. None if one is alone there."""
    size = min(await bot.messenger.count_members(chat), MAX_PARTICIPANTS)
    return size if size > 1 else None


async def update_awaited(bot: ChatBot, chat: str) -> None:
    """Tell a group's open rooms its size. They know nothing of those who come or go without having joined."""
    for room in await bot.store.list_open_rooms(chat):
        await bot.services.rooms.submit(room, GroupSizeChanged(expected=await count_awaited(bot, chat)))
