"""Writing style: additive statistics of a person's own texts, and descriptions derived from them."""

from parley.style.description import compute_style_metrics, describe_style
from parley.style.tally import StyleTally, find_own_sentences

__all__ = ["StyleTally", "compute_style_metrics", "describe_style", "find_own_sentences"]
