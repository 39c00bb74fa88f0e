"""What a twin would most like to ask its person, and their answers."""

from fastapi import APIRouter

from actors.prediction.crowd import Proposition
from actors.prediction.questions import AT_A_TIME, Question
from actors.voting.recommendation import Shown, proposal_of
from negotiation.history import History, Sheet
from parley.ballots import Proposal
from parley.errors import RequestError
from parley.identity import chat_key, new_transaction, twin_address
from parley.preferences import Decision, Rated
from parley.records import EpisodeKind
from serving.api.dependencies import Replica
from serving.background.recounts import whole_stream
from serving.learning.shapes import TwinAnswerIn, TwinQuestion, TwinQuestions
from serving.learning.votes import decision_drafts, message_drafts, moment
from serving.routes.people import TheReplica, Uid

router = APIRouter(prefix="/twin/{uid}/questions", tags=["twins"])

_SCORES = {"yes": 5.0, "pass": 2.5, "no": 0.0}
_LATEST = 20  # rooms, and recommendations, that may still be open


@router.get("", responses={404: {}})
async def twin_questions(uid: Uid, replica: TheReplica) -> TwinQuestions:
    """At most three questions: those whose answers would change most open decisions, and tell most about the rest."""
    return TwinQuestions(
        questions=[
            TwinQuestion(
                id=each.id, text=each.text, answers=list(_SCORES) if each.about else [], decisions=each.decisions
            )
            for each in (await _open(uid, replica))[:AT_A_TIME]
        ]
    )


@router.post("/{question}/answer", responses={404: {}})
async def answer_twin(uid: Uid, question: Uid, body: TwinAnswerIn, replica: TheReplica) -> TwinQuestions:
    """Answer one, and get the next. The answer is for the twin alone; answering again replaces it."""
    asked = next((each for each in await _open(uid, replica) if each.id == question), None) or await _earlier(
        uid, question, replica
    )
    if asked.about is not None and body.answer is not None:
        decision = Decision(
            subject=_subject(question),
            question=asked.about.question,
            options=(Rated(label=asked.about.label, score=_SCORES[body.answer]),),
            at=await moment(replica, uid),
            why=body.words or "",
        )
        drafts = await decision_drafts(replica, uid, decision)
    elif asked.about is None and body.words is not None:
        drafts = await message_drafts(replica, uid, body.words, _subject(question))
    else:
        raise RequestError("That does not answer it.", 422, f"Give `{'answer' if asked.about else 'words'}`.")
    await replica.adapters.journal.append(drafts, new_transaction())
    return await twin_questions(uid, replica)


def _subject(question: str) -> str:
    return f"question-{question}"


async def _earlier(uid: str, question: str, replica: Replica) -> Question:
    for each in (await replica.twin(uid).card()).decisions.values():
        if each.subject == _subject(question):
            return Question(id=question, text=each.question, about=Proposition(each.question, each.best.label))
    raise RequestError(f"No question {question!r} is open.", 404, f"See GET /twin/{uid}/questions.")


async def _open(uid: str, replica: Replica) -> list[Question]:
    person, journal = await replica.adapters.registry.person(uid), replica.adapters.journal
    decided = {
        each.payload["subject"].partition("#")[0] for each in await replica.feedback.events(EpisodeKind.CHOICE, uid)
    }
    shown = map(Shown.of, (await replica.feedback.events(EpisodeKind.RECOMMENDATION, uid))[-_LATEST:])
    unchosen = [proposal_of(each.request, uid, person.timezone) for each in shown if each.subject not in decided]
    return [
        each
        for each in await replica.twin(uid).questions([*await _rooms(uid, decided, replica), *unchosen])
        if each.about or not await journal.find(twin_address(uid), chat_key(_subject(each.id), "1", "person"))
    ]


async def _rooms(uid: str, decided: set[str], replica: Replica) -> list[Proposal]:
    """The person's rooms that are under way, came to no clear end, or ended without their opinion."""
    journal, found = replica.adapters.journal, list[Proposal]()
    projects = {each.id for each in await replica.adapters.registry.projects_of(uid)}
    for room in await journal.rooms_of(uid, _LATEST):
        history = History(await whole_stream(journal, room))
        proposal, verdict = history.proposal(history.current), history.current.verdict
        settled = verdict is not None and verdict.outcome == "decided" and uid not in verdict.without_opinion
        if not settled and room not in decided and proposal.project in projects:
            found.append(_without_vetoed(proposal, history.current))
    return found


def _without_vetoed(proposal: Proposal, sheet: Sheet) -> Proposal:
    """No answer brings back what somebody has ruled out: by itself, or with every option that has it."""
    vetoed = {each.option for each in verdict.certificate.vetoes} if (verdict := sheet.verdict) else set[str]()
    holders: dict[tuple[str, str], set[str]] = {}
    for option in sheet.options:
        for part in ((choice.issue, each.id) for choice in option.choices for each in choice.candidates):
            holders.setdefault(part, set()).add(option.id)
    left = (
        (issue, tuple(each for each in issue.candidates if holders.get((issue.name, each.id), {each.id}) - vetoed))
        for issue in proposal.issues
    )
    return proposal.model_copy(
        update={"issues": tuple(issue.model_copy(update={"candidates": rest}) for issue, rest in left)}
    )
