"""Meeting transcripts and captions."""

import pytest

from tests.unit.parsers.sources import OTHER, OWN, TEAMS_VTT, own_words, parse

CUE = "00:00:01.000 --> 00:00:02.000"
SRT = "00:00:01,000 --> 00:00:02,000"
TRANSCRIPTS = {
    "teams.vtt": TEAMS_VTT.replace("\n", "\r\n").encode("utf-16"),
    "two-voices.vtt": f"WEBVTT\n\n{CUE}\n<v.loud Sousa, Ana>{OWN}<v Hall, Ben>{OTHER}\n",
    "zoom.vtt": f"WEBVTT\n\n1\n{CUE}\nAna Sousa (she/her): {OWN}\n\n2\n{CUE}\n{OTHER}\n",
    "webex.vtt": f'WEBVTT\n\n1 "Ana Sousa" (12)\n{CUE}\n{OWN}\n\n2 "Ben Hall" (13)\n{CUE}\n{OTHER}\n',
    "otter.srt": f"1\n{SRT}\nAna Sousa: {OWN[:20]}\n\n2\n{SRT}\n{OWN[21:]}\n- {OTHER}\n",
    "meet.sbv": f"0:00:01.000,0:00:02.000\n(Ana Sousa)\n{OWN}\n(Ben Hall)\n{OTHER}\n",
    "fireflies.json": [{"speaker_name": "Ana Sousa", "sentence": OWN}, {"speaker_name": "Ben", "sentence": OTHER}],
    "table.csv": f"Speaker,Start Time,End Time,Text\nBen Hall,0:01,0:03,{OTHER}\nAna Sousa,0:04,0:06,{OWN}\n",
    "recall.json": [
        {"participant": {"name": name}, "words": [{"text": word} for word in text.split()]}
        for name, text in (("Ana Sousa", OWN), ("Ben Hall", OTHER))
    ],
    "teams.json": {"entries": [{"speakerDisplayName": "Ana Sousa", "text": OWN}, {"text": OTHER}]},
}


@pytest.mark.parametrize("name", TRANSCRIPTS)
def test_only_the_users_turns_are_theirs(name: str) -> None:
    document = parse(name, TRANSCRIPTS[name])
    assert own_words(document) == OWN
    assert OTHER in [item.text for item in document.items]


def test_unnamed_speakers_and_broken_cues_are_reported() -> None:
    document = parse("a.vtt", f"WEBVTT\n\n{CUE}\n{OTHER}\n\n00:xx --> 00:02\nLost words\n")
    report = " ".join(document.left_out)
    assert not own_words(document)
    assert "without a named speaker" in report
    assert "valid captions were left out: 1" in report
