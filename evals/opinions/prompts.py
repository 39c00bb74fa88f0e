"""The prompt of the baseline that reads a person directly, without a twin."""

DIRECT_PROMPT = """\
Read what one person wrote and chose. Then predict how they would vote on each numbered option: give the probability, \
from 0 to 1, that they agree with it. Give the higher number to the option that they would prefer."""
"""Predicts a person's agreement with each option. Only the benchmark's scoring reads the answer."""
