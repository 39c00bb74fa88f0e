"""Limit whoever keeps putting new options to the same few people. See `negotiation.probing`."""

from collections.abc import Collection, Sequence
from functools import partial

from memory.accounts.probes import Asker, ProbeStore
from negotiation.probing.exposure import add_ideas, list_link_users
from negotiation.probing.limits import build_inquiry_probe, build_probes, find_excess
from negotiation.state import RoomHistory
from parley.arguments import Comment
from parley.errors import RequestError
from parley.probes import Probe
from parley.proposals import Proposal
from parley.rooms.submissions import CandidateAnswer, Submission, Vote
from serving.auth.access import Access
from serving.replica import Replica


async def limit_question(
    proposal: Proposal, access: Access, replica: Replica, history: RoomHistory | None = None
) -> None:
    """Count a question against its asker's limits, before any twin sees it. Raises RequestError (429).

    Args:
        proposal: The question and its participants as the caller wants them.
        history: The room so far, if the caller changes one.
    """
    if not access.caller.owner:
        submissions = list(history.get_submissions().values()) if history else []
        await _record(proposal, _name_asker(access), list_link_users(submissions), replica)


async def limit_seats(people: Collection[str], history: RoomHistory, access: Access, replica: Replica) -> None:
    """Count a room's options for a caller who makes these `people` its participants. Raises RequestError (429)."""
    proposal = add_ideas(history.get_config().proposal, history.get_submissions().values())
    await limit_question(proposal.replace(participants=tuple(people)), access, replica, history)


async def limit_ideas(submissions: Sequence[Submission], history: RoomHistory, replica: Replica) -> None:
    """Count the options that new submissions propose against their authors' limits. Raises RequestError (429)."""
    config = history.get_config()
    for submission in submissions:
        if config.is_guarded and isinstance(submission, Vote | CandidateAnswer | Comment) and submission.proposed:
            lists = [each for each in config.proposal.issues if each.name in submission.proposed]
            blank = config.proposal.with_issues(each.with_candidates(()) for each in lists)
            link_users = list_link_users([*history.get_submissions().values(), *submissions])
            await _record(add_ideas(blank, [submission]), submission.person, link_users, replica)


async def limit_inquiry(project: str, question: str, people: Collection[str], access: Access, replica: Replica) -> None:
    """Count a question to these people's twins. Each answers alone, in any company. Raises RequestError (429)."""
    if not access.caller.owner:
        store, asker = ProbeStore(replica.adapters.postgres), _name_asker(access)
        sponsor = (await store.find_inviters([asker])).get(asker, asker)
        probes = {person: build_inquiry_probe(question) for person in people if person != asker}
        check = partial(_check, replica.settings.serve.rate_limit_scale)
        await store.record(Asker(asker, sponsor, project), probes, replica.adapters.clock.now(), check)


def _name_asker(access: Access) -> str:
    return access.caller.person or f"program {access.caller.subject}"


async def _record(proposal: Proposal, asker: str, link_users: Collection[str], replica: Replica) -> None:
    """Whoever makes a link can use it any number of times, so those who came by it may all be the same person."""
    store = ProbeStore(replica.adapters.postgres)
    inviters = await store.find_inviters([asker, *proposal.participants, proposal.opened_by or asker])
    host = proposal.opened_by if proposal.opened_by and asker in link_users else asker
    sponsor = inviters.get(host, host)
    suspects = {sponsor, host, *link_users}
    suspects.update(person for person, inviter in inviters.items() if inviter in (sponsor, host))
    probes = build_probes(proposal, asker, suspects)
    if proposal.is_large:  # a crowd that came by link hides each of its members
        probes = {person: probe for person, probe in probes.items() if person not in suspects}
    if probes:
        check = partial(_check, replica.settings.serve.rate_limit_scale)
        await store.record(Asker(asker, sponsor, proposal.project), probes, replica.adapters.clock.now(), check)


def _check(scale: float, new: Probe, own: Sequence[Probe], related: Sequence[Probe]) -> None:
    excess = find_excess(new, own, related, scale)
    if excess:
        raise RequestError(
            f"The same few people have been asked about {excess} within a day. More could reveal their private limits.",
            429,
            "Keep to the options that you have already asked about, ask the people directly, or try again in 24 hours.",
        )
