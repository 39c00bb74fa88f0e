"""A person's talk with their twin. A message is only stored, so that no other person waits for its answer."""

from textwrap import shorten

from parley.identity import derive_id
from parley.issues.request import IssueRequest, OptionRequest
from serving.api.chat import ChatIn, TurnOut, list_turns, send_message, stream_message
from serving.api.messages import MessageIn, post_room_message
from serving.api.projects import list_projects
from serving.api.rooms import RoomIn, open_room
from serving.bot.context import OUTDATED, BotMember
from serving.bot.messenger import Incoming
from serving.bot.screen import BotAction, Card
from serving.bot.text import Block, Markdown, Titled

_SESSION = "chat bot"
_MAX_SOURCES = 5
_ALL_TURNS = 1_000_000


async def tell_twin(member: BotMember, update: Incoming, picked: str = "") -> str:
    """Store a message for the twin, or the number of what a button has `picked`. `show_answers` does the rest."""
    body = ChatIn(message=picked or update.text, session_id=_SESSION, message_id=derive_id("update", update.id).hex)
    answer = await member.call(stream_message, member.uid, body)
    await answer.aclose()
    return ""


async def show_answers(member: BotMember) -> None:
    """Show the twin's latest answer, delete those that were erased or withdrawn, and have it write the next one."""
    turns = await member.call(list_turns, member.uid, _SESSION, _ALL_TURNS)
    answers = [turn for turn in turns if turn.role == "twin"]
    cards = {}
    for answer in answers:
        is_latest = answer is answers[-1]
        buttons = await _list_buttons(member, answer) if is_latest else {}
        card = Card(_describe_answer(answer), buttons, is_past=not is_latest)
        cards[f"{answer.message_id} {card.digest}"] = card

    answered = {answer.message_id for answer in answers}
    waiting = [turn for turn in turns if turn.message_id not in answered and turn.content.strip()]
    cards["progress"] = Card(["Your twin is thinking…" if waiting else ""])
    await member.screen.show("answers", cards)
    if waiting:  # Its answer changes the journal, which brings us here again.
        body = ChatIn(message=waiting[0].content, session_id=_SESSION, message_id=waiting[0].message_id)
        await member.call(send_message, member.uid, body)


def _describe_answer(answer: TurnOut) -> list[Block]:
    """Return an answer with its receipts, its sources, and the exact words that it offers to pass on."""
    blocks: list[Block] = [Markdown(answer.content) if answer.kind == "generated" else answer.content]
    blocks += [receipt.text for receipt in answer.receipts]

    sources = []
    for cited in answer.evidence[:_MAX_SOURCES]:
        origin = ", ".join(filter(None, (cited.speaker, cited.source_file)))
        sources.append(f"“{shorten(cited.quote, 160, placeholder='…')}” {origin}".strip())
    if sources and answer.kind == "generated":  # Other answers quote them.
        blocks.append(Titled("Based on", "\n".join(sources)))

    if offer := answer.group_question:
        blocks.append(Titled("I can pass this on under your name", "\n".join([offer.question, *offer.options])))
    return blocks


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
    if offer is None:
        return OUTDATED

    if offer.room:
        await member.call(post_room_message, offer.room, MessageIn(text=offer.question), message_id)
    else:
        options = tuple(OptionRequest(label=label) for label in offer.options)
        issues = [IssueRequest(name="choice", kind="choice", options=options)] if options else None
        body = RoomIn(project=project, question=offer.question, issues=issues, wait_for_people=True)
        await member.call(open_room, body, message_id)
    return "It is passed on."
