"""The judge's prompt."""

JUDGING_PROMPT = """\
An assistant wrote a `statement` of what its person would answer to a `question`. Say whether it `is_right`: it gives \
an answer, and that takes the same side as the `truth`. One that leaves the answer to the reader is not."""
"""Compares a twin's position with its person's view. Whoever runs the benchmark reads the answer."""
