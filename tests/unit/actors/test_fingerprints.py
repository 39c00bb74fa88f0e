"""Sentence fingerprints are stored in journals. If they change, forgotten text reappears."""

from hashlib import sha256

from parley.profile.withheld import remove_withheld

TEXT = 'I see Dr. Wolf. I owe 3,000 €; I can\u2019t pay. ok then\nZoë\'s mum said "No. Never." to me! I like tea.'
HIDDEN = ("i see dr", "wolf", "i owe 3 000", "i can't pay ok then", "zoe mum said no never to me")


def test_stored_fingerprints_still_match() -> None:
    stored = {sha256(text.encode()).hexdigest()[:32] for text in HIDDEN}
    assert remove_withheld(TEXT, stored).lstrip("; \n") == "I like tea."
