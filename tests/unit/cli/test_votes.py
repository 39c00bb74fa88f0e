"""Answers on the command line hold for the proposal that was shown."""

from io import StringIO
from unittest.mock import MagicMock

import pytest

from parley.client import models
from tests.cli import run_cli


@pytest.mark.parametrize(("command", "operation"), [("vote --proposal no", "cast_vote"), ("accept", "accept_ballot")])
def test_an_answer_names_the_proposal_that_was_shown(
    command: str, operation: str, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    proposal = models.BallotProposal(id="lido", label="Lido", wording="We go to the lido.", answer=None, in_doubt=True)
    client = MagicMock()
    client.__enter__.return_value = client
    client.get_room_details.return_value = MagicMock(status="open", progress=MagicMock(text=""))
    client.get_ballot.return_value = MagicMock(proposal=proposal, sections=[], version=2, notice="All see your vote.")
    monkeypatch.setattr("serving.cli.votes.open_client", lambda _: client)
    monkeypatch.setattr("serving.cli.votes.find_person", lambda _, person: person)
    monkeypatch.setattr("sys.stdin", StringIO("y\n"))

    assert run_cli([*command.split(), "ana", "outing"]) == 0
    assert "We go to the lido.\n  This may conflict with one of your limits" in capsys.readouterr().err
    sent = getattr(client, operation).call_args.kwargs
    assert sent["proposal_id"] == "lido"
    assert sent["version"] == 2
