"""What passes between one person and the mediator alone, in the words that an LLM reads."""

from negotiation.debate.count import find_response, list_own_vetoers
from negotiation.debate.state import Debate
from parley.rooms.submissions import LimitAnswered


def list_told(debate: Debate, person: str) -> list[str]:
    """Return a person's own note, confidences and noes to a doubt, for their twin to protect and to judge by."""
    lines = [source.text for source in debate.list_own_note(person)]
    for said in debate.list_confided(person):
        asked = debate.find_asked(said)
        lines.append(f"Asked “{asked}”: {said.text}" if asked else said.text)

    history = debate.history
    hidden = history.list_hidden_questions()
    answers = {answer.question: answer for answer in history.get_submissions().select(LimitAnswered)}
    for id, answer in answers.items():
        question = history.find_question(id)
        if question and answer.person == person and not answer.is_possible and id not in hidden:
            lines.append(f"Asked “{question.text}”: No")
    return lines


def list_exchange(debate: Debate, person: str) -> list[str]:
    """Return the mediator's questions to a person with their answers, what else they have confided, and their veto."""
    confided = {said.id: said for said in debate.list_confided(person)}
    posted = {message.id for message in debate.history.conversation.list_messages()}
    lines = []
    for asked in debate.questions.values():
        if asked.person != person:
            continue
        reply = debate.replies.get(asked.id)
        if reply is None:
            answer = "(none yet)"
        elif reply.words in posted:
            answer = "(see the debate)"
        elif reply.words in confided:
            answer = confided.pop(reply.words).text
        else:  # To withdraw an answer or a permission is to decline.
            answer = "(declined)"
        lines.append(f"You asked: {asked.text} {asked.sentence} Answer: {answer}")

    lines += [f"{_name_subject(debate, said.replies_to)}, wrote to you: {said.text}" for said in confided.values()]
    if person not in list_own_vetoers(debate):
        return lines
    if find_response(debate, person) == "objected":
        return [*lines, "Says that the standing proposal is not possible for them."]
    return [*lines, "Said that an earlier version was not possible for them, and has not answered since."]


def _name_subject(debate: Debate, message: str | None) -> str:
    """Tell the mediator which of its messages, given by ID, some words answer."""
    if message is None:
        return "On the question"
    answered = debate.history.conversation.find_message(message)
    return f"On your {answered.kind} “{answered.text}”" if answered else "On a text of yours that is withdrawn"
