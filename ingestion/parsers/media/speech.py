"""Decode and transcribe a recording with faster-whisper. Runs in the sandbox."""

from io import BytesIO
from typing import Any

import av
import numpy as np
from faster_whisper import WhisperModel
from faster_whisper.vad import get_speech_timestamps
from numpy.typing import NDArray

from ingestion.parsers.sandbox_child import SandboxRejectionError

_SAMPLE_RATE = 16_000
_MAX_MINUTES = 30
_CONTAINERS = "wav,mp3,mov,ogg,flac,aac,amr,aiff,caf,matroska"  # No playlists: they make FFmpeg open other files.


def measure_speech(data: bytes, options: dict[str, Any]) -> float:
    """Return the seconds of speech in the recording called `options["name"]`."""
    spans = get_speech_timestamps(_decode(options["name"], data))
    return sum(span["end"] - span["start"] for span in spans) / _SAMPLE_RATE


def transcribe_speech(data: bytes, options: dict[str, Any]) -> str:
    """Return a recording's words, using the model in the folder `options["model"]`."""
    model = WhisperModel(options["model"], device="cpu", cpu_threads=1)
    # Whisper invents words for silence. Without sampling, a retried import gets the same text.
    segments, _ = model.transcribe(
        _decode(options["name"], data), vad_filter=True, temperature=0, condition_on_previous_text=False
    )
    return "".join(segment.text for segment in segments)


def _decode(name: str, data: bytes) -> NDArray[np.float32]:
    """Decode a recording to mono samples from -1 to 1, at 16 kHz. Reject it if it is too long."""
    resampler = av.AudioResampler("flt", "mono", _SAMPLE_RATE)
    samples = bytearray()
    with av.open(BytesIO(data), "r", container_options={"format_whitelist": _CONTAINERS}) as container:
        for frame in container.decode(audio=0):
            for resampled in resampler.resample(frame):
                samples += resampled.to_ndarray().tobytes()
            if len(samples) > 4 * _SAMPLE_RATE * 60 * _MAX_MINUTES:
                message = f"{name!r} is longer than {_MAX_MINUTES} minutes."
                raise SandboxRejectionError("too_large", message, "Split it, or upload its transcript.")
    return np.frombuffer(samples, np.float32)
