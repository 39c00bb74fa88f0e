"""Find the options in an English request to choose between named things."""

import re

_VERB = r"(?:get|have|eat|drink|order|buy|take|pick|choose|do|play|watch|visit|learn|use|go(?: to| for| with| on)?)"
_OR = re.compile(rf",? (?:or|vs\.?|versus) (?:should (?:i|we) (?:{_VERB} )?)?", re.IGNORECASE)
_FORMS = [
    re.compile(form, re.IGNORECASE)
    for form in (
        r".*\b(?:choose|decide|pick|torn) between (?P<list>.+)",
        r"(?:wh\w+|help me)\b[^,:?]*\b(?:should|would|prefer|like|better|best|recommend|think|choose|decide|pick)\b"
        r"[^,:?]*?(?:[,:?]| -) (?P<list>.+)",
        rf"(?:(?:should|shall) (?:i|we)|do you think (?:i|we) should|would (?:i|you) rather) (?:{_VERB} )?(?P<list>.+)",
        r"(?:(?:do|would) (?:i|you)|do you think i'd) (?:prefer|like|enjoy|want|recommend|pick|choose) (?P<list>.+)",
    )
]
_BARE_LIST = re.compile(r"(?:[^:]+: )?(?P<list>[^:?]+(?=\?)|(?:\w+, )*\w+ (?:or|vs) \w+)\?*")
_CLAUSE_WORD = re.compile(
    r"\b(?:i|we|you|it|am|is|are|was|were|do|does|did|has|have|can|will|would|should|any\w*|no|not"
    r"|what|which|who|when|where|why|how)\b|\?",
    re.IGNORECASE,
)
_OCCASION = re.compile(
    r"(?:,? (?:more|better|tonight|today|tomorrow|(?:this|next) \w+|on \w+day|for (?:breakfast|lunch|dinner)))+$",
    re.IGNORECASE,
)
_ASKS_FOR_WORST = re.compile(r"\b(?:drop|avoid|skip|cancel|quit|give up|less|least|worse|worst)\b", re.IGNORECASE)
_MAX_OPTIONS = 12


def find_options(question: str) -> list[str]:
    """Return the things that a question asks to choose between, or nothing if it asks something else.

    "Should I get Thai or pizza tonight?" gives "Thai" and "pizza". "Am I allergic to nuts or soy?" gives nothing.
    """
    question = " ".join(question.replace("\u2019", "'").split())
    matches = (form.fullmatch(question.rstrip("?!. ")) for form in _FORMS)
    match = next(filter(None, matches), None) or _BARE_LIST.fullmatch(question)
    if match is None or _ASKS_FOR_WORST.search(question):
        return []

    parts = _OR.split(match["list"])
    if len(parts) == 1 and "between" in question[: match.start("list")]:
        parts = match["list"].rsplit(" and ", 1)
    options = [option for part in parts[:-1] for option in part.split(", ")]
    if not 0 < len(options) < _MAX_OPTIONS or any(map(_CLAUSE_WORD.search, parts)):
        return []

    shares_occasion = not _OCCASION.search(options[0])
    return [*options, _OCCASION.sub("", parts[-1]) if shares_occasion else parts[-1]]
