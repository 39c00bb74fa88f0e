"""A person's talk with their twin. A message is only stored, so that no other person waits for its answer."""

from dataclasses import replace
from textwrap import shorten

from memory.erasure.references import ERASED_ANSWER
from parley.chat import GroupQuestion
from parley.events.chat import WITHDRAWN_ANSWER
from parley.identity import derive_id
from parley.profile.sources import POSTED
from parley.rooms.requests import ListRequest, OptionRequest
from serving.api.chat import ChatIn, TurnOut, list_turns, send_message, stream_message
from serving.api.messages import MessageIn, ProjectMessageIn, post_message, post_room_message
from serving.api.projects import list_projects
from serving.api.questions import list_questions
from serving.api.recommendations import ChoiceIn, choose, get_recommendation
from serving.api.rooms import RoomIn, open_room
from serving.bot import inbox
from serving.bot.context import OUTDATED, BotMember
from serving.bot.messenger import Incoming
from serving.bot.screen import BotAction, Card
from serving.bot.text import Block, Markdown, Titled

_SESSION = "chat bot"
_NOT_A_REPLY = "That went to your twin, which may speak from it as from anything else that you tell it."
_MAX_SOURCES = 5
_NEW_TURNS = 20
_ALL_TURNS = 1_000_000


async def tell_twin(member: BotMember, update: Incoming, picked: str = "") -> str:
    """Store a message for the twin, or the number of what a button has `picked`. `write_answers` goes on."""
    body = ChatIn(message=picked or update.text, session_id=_SESSION, message_id=_identify_message(update))
    answer = await member.call(stream_message, member.uid, body)
    await answer.aclose()
    return ""


def _identify_message(update: Incoming) -> str:
    return derive_id("update", update.id).hex


async def offer_forwarding(member: BotMember, update: Incoming) -> None:
    """Offer to send a message as the answer to a private question. Only its person knows whom it was for."""
    cards = {}
    asked = [question for question in await member.call(list_questions, member.uid) if question.kind == "private"]
    if len(asked) == 1:  # Among several, only a reply tells which is meant.
        blocks = [_NOT_A_REPLY, f"If it answers the mediator's question about “{asked[0].title}”, tap below."]
        cards[update.id] = Card(blocks, {"Send it as my answer": ("forward", _identify_message(update), asked[0].id)})
    await member.screen.show("forwarding", cards)


async def forward(member: BotMember, tap: Incoming, message_id: str, question: str) -> str:
    """Answer a private question with a message that went to the twin."""
    turns = await member.call(list_turns, member.uid, _SESSION)
    words = {turn.message_id: turn.content for turn in turns if turn.role == "person"}.get(message_id)
    if not words:
        return OUTDATED

    result = await inbox.write_answer(member, replace(tap, text=words), question)
    await member.screen.show("forwarding", {})
    return result


async def show_answers(member: BotMember) -> None:
    """Show the twin's new answers, and delete those that were erased or withdrawn."""
    turns = await member.call(list_turns, member.uid, _SESSION, _ALL_TURNS)
    cards = {}
    for age, turn in zip(reversed(range(len(turns))), turns, strict=True):
        if turn.role == "twin" and turn.content not in (ERASED_ANSWER, WITHDRAWN_ANSWER):
            buttons = {} if age else await _list_buttons(member, turn)
            card = Card(_describe_answer(turn), buttons, is_past=age >= _NEW_TURNS)
            cards[f"{turn.message_id} {card.digest}"] = card
    if _list_unanswered(turns):
        cards["progress"] = Card(["Your twin is thinking…"])
    await member.screen.show("answers", cards)


async def write_answers(member: BotMember) -> None:
    """Have the twin answer the messages that wait, also after a restart."""
    for turn in _list_unanswered(await member.call(list_turns, member.uid, _SESSION)):
        body = ChatIn(message=turn.content, session_id=_SESSION, message_id=turn.message_id)
        await member.call(send_message, member.uid, body)


def _list_unanswered(turns: list[TurnOut]) -> list[TurnOut]:
    answered = {turn.message_id for turn in turns if turn.role == "twin"}
    return [turn for turn in turns if turn.message_id not in answered and turn.content.strip()]


def _describe_answer(answer: TurnOut) -> list[Block]:
    """Return an answer with its receipts, its sources, and the exact words that it offers to pass on."""
    reply = _omit_choices(answer.content, answer)
    blocks: list[Block] = [Markdown(reply) if answer.kind == "generated" else reply]
    blocks += [_omit_choices(receipt.text, answer) for receipt in answer.receipts]

    evidence = answer.evidence
    if any(receipt.kind == "recorded" for receipt in answer.receipts):  # It cites the message that was just sent.
        evidence = [cited for cited in evidence if cited.source_file]

    sources = []
    for cited in evidence[:_MAX_SOURCES]:
        origin = ", ".join(filter(None, (cited.speaker, cited.source_file)))
        quote = "" if cited.source_file in POSTED else f"“{shorten(cited.quote, 160, placeholder='…')}”"
        sources.append(" · ".join(filter(None, (quote, origin))))  # A post is only named, since it can be withdrawn.
    if sources and answer.kind == "generated":  # Other answers quote them.
        blocks.append(Titled("Based on", "\n".join(dict.fromkeys(sources))))

    if offer := answer.group_question:
        blocks.append(Titled("If you tap below, the group reads", "\n".join([offer.question, *offer.options])))
    return blocks


def _omit_choices(text: str, answer: TurnOut) -> str:
    """Leave out a recommendation's closing list of options, which its buttons show."""
    return text.replace("\n".join(["", *answer.pick_list]), "") if answer.cards else text


async def _list_buttons(member: BotMember, answer: TurnOut) -> dict[str, BotAction]:
    """Return buttons to choose among an answer's recommendations, and to take up its offer."""
    buttons: dict[str, BotAction] = {}
    for number, option in enumerate(answer.cards, 1):
        buttons[f"Choose {number}: {option.label}"] = ("tell_twin", str(number))

    offer = answer.group_question
    if offer and offer.room:
        buttons["Post it"] = ("pass_on", answer.message_id, "")
    elif offer:
        for project in await member.call(list_projects, member.uid):
            if offer.project in (None, project.id):
                buttons[f"Ask “{project.title}”"] = ("pass_on", answer.message_id, project.id)
    return buttons


async def pass_on(member: BotMember, _: Incoming, message_id: str, project: str) -> str:
    """Post the comment, or put to a project the question, that the twin's answer has offered."""
    turns = await member.call(list_turns, member.uid, _SESSION)
    offer = {turn.message_id: turn.group_question for turn in turns if turn.role == "twin"}.get(message_id)
    return await _send_offer(member, offer, project, message_id) if offer else OUTDATED


async def take_up(member: BotMember, _: Incoming, recommendation: str, project: str) -> str:
    """Send the draft of what the twin has noticed to its project, and let the twin learn from that."""
    noticed = await member.call(get_recommendation, recommendation)
    assert noticed.group_question is not None
    result = await _send_offer(member, noticed.group_question, project, recommendation)
    await member.call(choose, recommendation, ChoiceIn(option=noticed.recommended))
    return result


async def dismiss(member: BotMember, _: Incoming, recommendation: str) -> str:
    """Dismiss what the twin has noticed."""
    await member.call(choose, recommendation, ChoiceIn(dismiss=True))
    return "Nothing is sent. Your twin learns from that."


async def _send_offer(member: BotMember, offer: GroupQuestion, project: str, key: str) -> str:
    """Post a comment or a message, or open a room, once for each `key`."""
    if offer.room:
        await member.call(post_room_message, offer.room, MessageIn(text=offer.question), key)
    elif offer.is_post:
        await member.call(post_message, project, ProjectMessageIn(text=offer.question), key)
    else:
        options = tuple(OptionRequest(text=label) for label in offer.options)
        lists = [ListRequest(name="choice", options=options)] if options else None
        body = RoomIn(
            project=project, question=offer.question, lists=lists, ends=list(offer.ends), wait_for_people=True
        )
        await member.call(open_room, body, key)
    return "It is passed on."
