"""The scripted LLM. `model.py` takes each request, and passes it to `reading.py`, `twin.py` or `mediator.py`."""
