"""Certificates and explanations of verdicts."""

from collections.abc import Mapping, Sequence
from itertools import permutations

import pytest

from negotiation.options.candidates import fill_open_issues
from negotiation.tally import RoundReport, build_verdict
from negotiation.people.consent import ConsentLog
from negotiation.people.submissions import Submissions
from negotiation.outcomes.winner import TallyInput
from parley.ballots import Absence, Ballot, CountedBallot, IssueRatings, Rating
from parley.errors import ErrorCode
from parley.options import Choice, Option, make_option
from parley.results import Result
from tests.fakes.room_people import issue, make_candidates, make_config, make_options, veto

PEOPLE = ("ana", "ben", "cara")


def ballot(person: str, options: Sequence[Option], scores: Sequence[float], **more: object) -> CountedBallot:
    """Scores in the order of the options; below 0 is a veto with evidence e-<person>."""
    ratings = tuple(
        Rating(
            option=option.id,
            score=max(0.0, score),
            confidence=0.9,
            evidence=(f"{person}-1",),
            veto=veto(f"e-{person}", "it is too far") if score < 0 else None,
        )
        for option, score in zip(options, scores, strict=True)
    )
    return CountedBallot(person=person, ratings=ratings).model_copy(update=more)


def make_inputs(
    scores: Mapping[str, Sequence[float]],
    names: Sequence[str] = ("a", "b", "c"),
    absences: Sequence[Absence] = (),
    **request: object,
) -> TallyInput:
    config = make_config(PEOPLE, {"issues": [issue("film", *names).model_dump()], **request})
    options = make_options("film", *names)
    return TallyInput(
        config=config,
        proposal=config.proposal,
        positions={person: Ballot(person=person) for person in scores},
        options=options,
        ballots=[ballot(person, options, each) for person, each in scores.items()],
        absences=absences,
    )


def count(inputs: TallyInput) -> Result:
    return build_verdict(inputs, Submissions({}, ConsentLog()), RoundReport(inputs.proposal))


def get_winner(verdict: Result) -> str | None:
    return None if verdict.winner is None else verdict.winner.label


def get_label(inputs: TallyInput, option: str | None) -> str | None:
    return next((each.label for each in inputs.options if each.id == option), None)


def test_config_selects_rule() -> None:
    scores = {"ana": (5, 1, 0), "ben": (4, 5, 3), "cara": (4, 5, 3)}
    assert get_winner(count(make_inputs(scores, rule="star"))) == "b"
    assert get_winner(count(make_inputs(scores, rule="approval"))) == "a"


def test_vetoes_are_listed_and_explained() -> None:
    inputs = make_inputs({"ana": (-1, 3, 2), "ben": (5, 3, 2), "cara": (5, 3, 2)})
    verdict = count(inputs)
    assert get_winner(verdict) == "b"
    (record,) = verdict.certificate.vetoes
    assert (record.person, get_label(inputs, record.option), record.veto.evidence_id) == ("ana", "a", "e-ana")
    assert "Ana rules out a: it is too far." in verdict.explanation


def test_lists_veto_of_candidate_outside_pool() -> None:
    names = tuple(f"f{n:02}" for n in range(20))
    config = make_config(PEOPLE, {"issues": [issue("film", *names).model_dump()]})
    rating = Rating(option="f07", score=0, confidence=1, veto=veto("e7", "seen it"))
    options = make_options("film", "f01", "f02")
    inputs = TallyInput(
        config=config,
        proposal=config.proposal,
        positions={"ana": Ballot(person="ana", ratings=(IssueRatings(issue="film", ratings=(rating,)),))},
        options=options,
        ballots=[ballot(person, options, (4, 3)) for person in PEOPLE],
    )
    verdict = count(inputs)
    assert [(each.person, each.option) for each in verdict.certificate.vetoes] == [("ana", "f07")]
    assert "Ana rules out f07: seen it." in verdict.explanation


def test_vetoes_of_one_item_are_grouped() -> None:
    """A menu is ruled out for what is in it: the dish is named, not every menu it is part of."""
    names = ("a", "b", "c")
    config = make_config(PEOPLE, {"issues": [{**issue("menu", *names).model_dump(), "kind": "subset"}]})
    menus = [
        Choice(issue="menu", candidates=make_candidates(*each)) for each in (("a",), ("a", "b"), ("a", "c"), ("b", "c"))
    ]
    options = [make_option([menu]) for menu in menus]
    rating = Rating(option="a", score=0, confidence=1, veto=veto("e-ana", "it is too far"))
    verdict = count(
        TallyInput(
            config=config,
            proposal=config.proposal,
            positions={"ana": Ballot(person="ana", ratings=(IssueRatings(issue="menu", ratings=(rating,)),))},
            options=options,
            ballots=[ballot("ana", options, (-1, -1, -1, 2)), ballot("ben", options, (5, 4, 3, 2))],
        )
    )
    assert len(verdict.certificate.vetoes) == 3
    assert verdict.explanation.count("rules out") == 1
    assert "Ana rules out a: it is too far." in verdict.explanation


def test_tie_break_is_seeded_and_reported() -> None:
    tied = {"ana": (4, 4, 0), "ben": (4, 4, 0), "cara": (4, 4, 0)}
    winners = {get_winner(count(make_inputs(tied, seed=seed))) for seed in range(12)}
    assert winners == {"a", "b"}
    inputs = make_inputs(tied, seed=3)
    verdict = count(inputs)
    assert {get_label(inputs, option) for option in verdict.certificate.tied} == {"a", "b"}
    assert "A random tie-break chose among: a; b" in verdict.explanation
    assert (verdict.certificate.seed, verdict.certificate.config_hash) == (3, inputs.config.hash)


def test_no_quorum_names_absentees() -> None:
    absence = Absence(person="ben", phase="ballots", code=ErrorCode.VOTE_ERROR, reason="no answer within 30 s")
    verdict = count(make_inputs({"ana": (5, 1, 0)}, absences=[absence]))
    assert (verdict.outcome, verdict.winner) == ("no_quorum", None)
    assert (verdict.certificate.present, verdict.certificate.quorum) == (1, 2)
    assert "1 of 3 voted, 2 are needed." in verdict.explanation
    assert "Ben did not vote: no answer within 30 s." in verdict.explanation


def test_all_vetoed_lists_vetoes() -> None:
    verdict = count(make_inputs({"ana": (-1, 3, 3), "ben": (5, -1, -1), "cara": (5, 5, 5)}))
    assert (verdict.outcome, verdict.winner) == ("all_vetoed", None)
    assert "there is no option that everybody can accept" in verdict.explanation
    assert "Ana rules out a: it is too far." in verdict.explanation
    assert "Ben rules out b, c: it is too far." in verdict.explanation


def test_no_candidates_outcome() -> None:
    config = make_config(PEOPLE, {"question": "Where should we go on vacation?"})
    positions = {person: Ballot(person=person) for person in PEOPLE}
    verdict = count(TallyInput(config, fill_open_issues(config.proposal, []), positions, (), ()))
    assert (verdict.outcome, verdict.winner) == ("no_candidates", None)
    assert "nobody proposed anything" in verdict.explanation


def test_unfilled_issue_is_reported() -> None:
    config = make_config(PEOPLE, {"question": "Where should we go on vacation, and which film should we see?"})
    proposal = fill_open_issues(config.proposal, [{"film": make_candidates("a")}])
    options = make_options("film", "a")
    ballots = [ballot(person, options, (4,)) for person in PEOPLE]
    verdict = count(TallyInput(config, proposal, {}, options, ballots))
    assert get_winner(verdict) == "a"
    assert "Left open, because nobody proposed anything: destination." in verdict.explanation


def test_only_remaining_option_is_not_called_a_runoff() -> None:
    explanation = count(make_inputs({"ana": (-1, 3, -1), "ben": (5, 3, 2)})).explanation
    assert "It was the only option without a veto." in explanation and "runoff" not in explanation


def test_dissent_is_named() -> None:
    verdict = count(make_inputs({"ana": (5, 1, 0), "ben": (5, 1, 0), "cara": (1, 4, 0)}))
    assert "Dissent: Cara (1 of 5)." in verdict.explanation


def test_nearly_neutral_score_is_not_dissent() -> None:
    assert "Dissent" not in count(make_inputs({"ana": (5, 1, 0), "ben": (5, 1, 0), "cara": (2.3, 2.5, 0)})).explanation


def test_blank_ballot_is_reported() -> None:
    inputs = make_inputs({"ana": (5, 1, 0), "ben": (5, 1, 0)})
    blank = CountedBallot(
        person="cara",
        ratings=tuple(
            Rating(option=option.id, score=2.5, confidence=0.5, basis="unknown") for option in inputs.options
        ),
    )
    verdict = count(TallyInput(inputs.config, inputs.proposal, {}, inputs.options, [*inputs.ballots, blank]))
    assert get_winner(verdict) == "a"
    assert "Cara had no opinion." in verdict.explanation


def test_predicted_share_is_reported() -> None:
    inputs = make_inputs({"ana": (5, 1, 0), "ben": (5, 1, 0)})
    predicted = [each.model_copy(update={"predicted": each.person == "ben"}) for each in inputs.ballots]
    verdict = count(TallyInput(inputs.config, inputs.proposal, {}, inputs.options, predicted))
    assert verdict.certificate.predicted_share == 0.5
    assert "Votes that are partly predicted: Ben." in verdict.explanation


@pytest.mark.parametrize("order", list(permutations(PEOPLE)))
def test_ballot_order_does_not_matter(order: Sequence[str]) -> None:
    scores = {"ana": (3.3, 1.1, 0.7), "ben": (0.1, 4.9, 3.2), "cara": (4.7, 0.2, 2.6)}
    assert count(make_inputs({person: scores[person] for person in order})) == count(make_inputs(scores))
