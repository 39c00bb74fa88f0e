"""Find what may be secret or sensitive, by a few English and German words. In doubt, it stays private."""

import re
from functools import lru_cache

from ingestion.extraction.spans import CharSpan, flatten, merge_spans
from ingestion.parsers.blocks import split_blocks
from parley.text.credentials import has_credentials
from parley.text.sentences import split_sentences

_SECRECY = re.compile(
    r"\b(?:secret|confiden(?:ce|tial)|off the record|between (?:us|you|ourselves)|to (?:yo)?ursel|eyes only|only you\b"
    r"|(?:keep|is|'s|stays?) (?:\w+ ){0,3}(?:private|quiet)(?: btw)?\W*(?:$|[^\w\s])"
    r"|keep (?:\w+ ){1,4}private|under wraps"
    r"|(?:\w+n'?t|not|never|cannot) (?:\w+ )?"
    r"(?:tell|mention|repeat|share|say|discuss|bring .{1,30} up|put (?:this|that))"
    r"|(?:let|want) (?:\w+ ){1,4}know|(?:this|that|it) stays|nichts davon"
    r"|(?:no ?one|nobody) (?:\w+ ){0,3}(?:knows?|find out)|(?:must not|mustn'?t|can'?t) (?:know|find out)|not a word"
    r"|tell no|haven'?t told|unter uns|vertraulich|geheim|niemand|weiter(?:sag|erzähl)|für dich)"
    r"|(?:^\W*|\()privat(?:e|es)?(?: \w+)?\W*(?:$|[:)])",
    re.IGNORECASE | re.MULTILINE,
)
_WHOLE_TEXT = re.compile(r"\b(?:all|everything|anything|above|file|document|mail|note|page|alles)\b", re.IGNORECASE)
_SENSITIVE = re.compile(
    r"\b(?:diagnos|depress|anxi|panic|bipolar|adhd|autis|disorder|therap|psychiatr|rehab|sober|alcoholic|addiction"
    r"|aa meeting|hiv\b|cancer|chemo|diabet|epilep|asthma|chronic|pregnan|miscarr|ivf\b|abortion|surge[or]|operated"
    r"|medicat|meds\b|pills|hospital\b|disab|illness|disease|suicid|health\b|\w+plegic|krank|schwanger"
    r"|salary|income|debt|loan|mortgage|savings|bankrupt|broke\b|afford|i (?:earn|owe)|gehalt|schulden"
    r"|relig|faith|church|mosque|synagogue|pray|christian|catholic|muslim|jewish|hindu|atheist|politic|voted|union\b"
    r"|gay\b|lesbian|bisexual|queer|trans\b|sexual|affair|divorc|arrest|prison|jail|convict|probation|asyl|lawyer"
    r"|in recovery|criminal|police|court date|custody|restraining|undocumented|visa\b|permit\b|suing|drink driv"
    r"|bewährung|vorbestraft|verhaftet|aufenthalts|strafverf|gefängnis|scheid)",
    re.IGNORECASE,
)


@lru_cache(maxsize=64)  # Each message is checked for each of its neighbours.
def requests_secrecy(text: str) -> bool:
    """Check whether a text seems to ask to keep something private."""
    return _SECRECY.search(flatten(text)) is not None


@lru_cache(maxsize=8)  # The parts of a document share its text.
def find_secret_start(text: str) -> int:
    """Return the character from which a text is secret, or its length.

    Code cannot tell what a request refers to, so it covers the paragraph before it and all that follows.
    """
    previous = 0
    for block in split_blocks(text):
        words = text[block.start : block.end]
        if requests_secrecy(words):
            return 0 if _WHOLE_TEXT.search(words) else previous
        previous = block.line
    return len(text)


def is_sensitive(text: str) -> bool:
    """Check whether a text has a credential, or a word about health, money, beliefs or legal trouble."""
    return _SENSITIVE.search(text) is not None or has_credentials(text)


def find_sensitive_spans(text: str) -> list[CharSpan]:
    """Find the sensitive sentences, as sorted, disjoint character ranges."""
    sentences = (span for block in split_blocks(text) for span in split_sentences(text, block.start, block.end))
    return merge_spans((start, end) for start, end in sentences if is_sensitive(text[start:end]))
