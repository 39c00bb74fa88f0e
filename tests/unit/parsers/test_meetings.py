"""Meeting transcripts and captions."""

import pytest

from tests.unit.parsers.builders import pdf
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
    "meet.txt": f"Plan - Transcript\nAttendees\nAna Sousa, Ben Hall\nTranscript\nAna Sousa: {OWN}\nBen Hall: {OTHER}\n",
    "teams.txt": f"0:0:0.0 --> 0:0:3.5\nAna Sousa\n{OWN}\n0:0:4.0 --> 0:0:5.5\nBen Hall\n{OTHER}\n",
    "zoom.txt": f"[Ana Sousa] 10:02:03\n{OWN}\n\n[Ben Hall] 10:02:09\n{OTHER}\n",
    "rev.txt": f"Ana Sousa (00:03):\n{OWN}\n\nBen Hall (01:02:09):\n{OTHER}\n",
    "fathom.md": f"0:03 - Ana Sousa (Quay Press)\n  {OWN}\n\n0:09 - Ben Hall\n  {OTHER}\n",
    "otter.pdf": pdf(["Ana Sousa  0:03", OWN, "Ben Hall  0:09", OTHER]),
    "fireflies.json": [{"speaker_name": "Ana Sousa", "sentence": OWN}, {"speaker_name": "Ben", "sentence": OTHER}],
    "names.txt": f"Ben Hall\n{OTHER}\n\nAna Sousa\n{OWN}\n\nBen Hall\nFine.\n",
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


@pytest.mark.parametrize(
    "text",
    ["9:00 - Harbour\nI love sailing.\n12:30 - Lunch\nNo celery.", "In bed at 0:30\nTired.\nWoke up at 7:15\nTea."],
)
def test_notes_with_times_are_not_a_meeting(text: str) -> None:
    assert parse("a.txt", text).source == "text"


@pytest.mark.parametrize("label", ["[SPEAKER_0{}]: ", "Speaker {}\n", "**Speaker {}:** "])
def test_numbered_speakers_are_not_the_user(label: str) -> None:
    document = parse("a.txt", f"{label.format(1)}{OTHER}\n\n{label.format(2)}{OWN}\n")
    assert [item.text for item in document.items] == [OTHER, OWN]
    assert own_words(document) == ""
