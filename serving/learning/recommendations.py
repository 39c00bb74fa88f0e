"""A twin recommends; its person chooses."""

from fastapi import APIRouter

from actors.voting.recommendation import Shown, decided, option_meant, turned_down
from parley.errors import RequestError
from parley.identity import new_transaction, owner_of
from parley.language.quotation import FIRST_PERSON
from serving.api.dependencies import Replica
from serving.learning.shapes import ChoiceIn, ChoiceOut, ShownOut
from serving.learning.votes import decision_drafts, moment, statement_drafts
from serving.routes.people import TheReplica, Uid
from serving.routes.profiles import recommendations_of

router = APIRouter(prefix="/recommendations", tags=["twins"])


@router.get("/{id}", responses={404: {}})
async def recommendation(id: Uid, replica: TheReplica) -> ShownOut:
    """A recommendation as it was shown, and what its person chose."""
    uid, shown = await _shown(id, replica)
    decisions = (await replica.twin(uid).card()).decisions.values()
    return ShownOut(
        id=id,
        person=uid,
        context=shown.request.context,
        recommendations=await recommendations_of(replica, uid, shown.advice),
        chosen=next(
            (each.best.label for each in decisions if each.subject == shown.subject and each.polarity > 0), None
        ),
    )


@router.post("/{id}/choice", responses={404: {}})
async def choose(id: Uid, body: ChoiceIn, replica: TheReplica) -> ChoiceOut:
    """Tell the twin what its person chose. It counts from the next request on; choosing again replaces it."""
    uid, shown = await _shown(id, replica)
    labels = [each.label for each in shown.advice]
    said = " ".join((body.option or body.words or "").split())
    meant = option_meant(said, labels)
    if body.option and meant is None:
        raise RequestError("That option was not shown.", 422, f"Give one of {labels}, or your own choice as `words`.")
    why = " ".join(
        filter(None, [said if body.words and meant and meant.casefold() != said.casefold() else "", body.why])
    )
    at = await moment(replica, uid)
    refusal = None if meant else turned_down(shown, said, why, at)
    decision = refusal or decided(shown, meant or said, why, at)
    drafts = await decision_drafts(replica, uid, decision)
    if meant is None and FIRST_PERSON.search(said):
        drafts += await statement_drafts(replica, uid, said, drafts[0])
    await replica.adapters.journal.append(drafts, new_transaction())
    first = labels[0] if labels else None
    return ChoiceOut(
        id=str(drafts[0].id),
        person=uid,
        chosen=None if refusal else meant or said,
        recommended=first,
        matched=meant in labels[:1],
    )


async def _shown(id: str, replica: Replica) -> tuple[str, Shown]:
    """Whose it is, and what it said."""
    if (episode := await replica.feedback.recommendation(id)) is None:
        raise RequestError(f"There is no recommendation {id!r}.", 404, "Ask for one: POST /recommendations/generate.")
    return owner_of(episode.stream), Shown.of(episode)
