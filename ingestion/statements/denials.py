# ruff: noqa: E501  patterns are read as one line, with the marks people write
"""What a sentence says without stating it of its owner today: asked, guessed, denied, reported, over.

"It is not true that I like fish" and "Tom says I like fish" hold the words "I like fish": whoever reads these has to ask.
"""

import re
from collections.abc import Iterator

from ingestion.statements.german import non_assertions as german
from ingestion.statements.grammar.coreference import as_owner
from ingestion.statements.grammar.non_assertions import (
    IRONY,
    ORDER,
    PERSONAL,
    THEN_ASKS,
    is_past,
    is_question,
    not_meant,
)
from ingestion.statements.grammar.passage import Passage
from ingestion.statements.grammar.speakers import DOCTOR, Speaker

_ME = r"(?:i|my|we|ich|mein\w*|wir)\b"
_NO = r"\b(?:not|never|nobody|no one|hardly|no|nicht|nie|niemals|niemand|kein\w*)\b(?! (?:only|just|nur)\b)(?!-)"
_SURELY = re.compile(
    rf"{_NO} (?:\w+ )?(?:forget|worry|tell|doubt|miss|ignore|mention|deny|mind|secret|question|wonder|vergessen|zweifel\w*|wunder|geheimnis)\b|"
    r"\b(?:vergiss|vergesst) nicht\b"
)
"""A denial of what would be a denial: "don't forget that I ..."."""
_DENIES = re.compile(
    rf"(?:{_NO}|\b(?:false|untrue|wrong|lie|myth|denied|deny|denies|doubt|falsch|gelogen|unwahr|lüge|bezweifle|bestreite)\b)"
    rf"(?: [^.;!?]{{0,60}}?)?(?: (?:that|if|whether|dass|ob|says?|said|think|thought|claim(?:ed)?|mean|meant|told \w+|believed?|wrote|feel))+ {_ME}"
)
_SAY = (
    r"(?:says?|saying|said|tells|telling|told|thinks?|thought|claims?|claiming|claimed|insists?|insisting|insisted|believes?|believed|swears?|swore|reckons?|assumes?|assumed|suggests?|suggested|hopes?|"
    r"writes|wrote|asks|asked|jokes|joked|guess(?:es|ed)|suspects?|pretends?|pretended|sagt|sagte|meint|meinte|glaubt|glaubte|behauptet|behauptete|denkt)"
)
_REPORTS = re.compile(
    rf"(?<= )(?P<say>{_SAY}) (?:(?:to )?(?:me|us|everyone|everybody|people|him|her|them|you|to \w+) )?(?:(?:, )?(?:that|if|whether|dass|ob|:) )*{_ME}|"
    rf" , (?:as )?(?!i |we |ich |wir )(?:(?:my|the|mein\w*) )?\w+ {_SAY}\W*$| , (?:says|said|claims|claimed|insists|insisted|sagt|sagte|meint|meinte|behauptet) (?!i\b|we\b|ich\b|wir\b)\w+|"
    rf"(?<= ){_SAY}$"
)
_MYSELF = re.compile(
    r"(?:\b(?:i|we|ich|wir) (?:(?:always|often|also|just|already|still|keep|have|has|had|must|can|will|would|should|do|did|\w+ly) )*|\bto |\b(?:what|whatever|as|like|unlike|wie|was) (?:\S+ ){0,4})$"
)
_AGAINST = re.compile(
    r"\b(?:hat(?:e|es|ed)|dislikes?|detests?|loathes?|allergic|intolerant|avoids?|refuses?|mind|bad|busy|away|hass\w*|allergisch|ungern)\b"
)
_AFTER = re.compile(
    r"\W*(?:no (?:more|longer)|not (?:at all|any|one)|never|neither)\b|(?:(?!\bund\b)[^,;.])*\b(?:nicht|nie|niemals)\b",
    re.IGNORECASE,
)
_LACKS = r"(?:\b(?:do|have)(?:n'?t| not)|\bnever) (?:\w+ly )?(?:have|got|had|suffer from)"
_HAS_NOT = re.compile(
    rf"(?:{_LACKS} (?:an?|any)|{_LACKS}(?= (?:co?eliac|(?:\w+(?<!s) )?(?:allergies|intolerance|disease|fever)))|(?:\bhave|'ve got) no|(?:\bam|'m) not|\bhabe? (?:ich )?keine|\bbin (?:ich )?nicht) "
    r"(?!(?:just|only|nur|too|very|that|so|severe|serious|bad|strong|major|schwer|stark|sehr)(?:ly|e)?\b)(?:[\w-]+ )??"
    r"[\w-]*(?:allerg(?:y|ies?)|intoleran(?:t|ces?|z)|unverträglichkeit|co?eliac(?: disease)?|disease|fever)\b"
    r"(?!.*\b(?:just|only|mild\w*|them|they|those|it|still|nur|leicht\w*|sie|trotzdem|allerg\w+|intoleran\w+|unverträglich\w*)\b)",
    re.IGNORECASE,
)
"""A condition that somebody has not; unless they go on to speak of its food, or of another one."""
_NEEDS_NOT = re.compile(
    r"(?:\bi do(?:n'?t| not) (?:keep|need|follow)(?: an?)?|\bich muss nicht) (?:halal|kosc?her|veg[ae]\w*|\w+[ -]?fre[ei])"
    r"(?: \w+)?\W*$|\b(?:but not to|aber nicht gegen) [\w-]+\W*$|"
    r"\b(?:sometimes|occasionally|former|fine with|manchmal|ab und zu|gerne? mal) (?:eat )?veg[ae]\w*(?: food)?\W*$|"
    r"\b(?:still|old \w+) (?:ha(?:s|ve)|got|lists?|shows?) me (?:down )?as (?:an? )?(?!co?eliac|allerg)[\w-]+(?: free)?(?=,| from\b)(?=.*\b(?:back|ago|but|wrong|delete|remove|out of date)\b)(?!.*\b(?:correct|right|true|i am|i'm)\b)|"
    r"^[\w-]+ ?allerg(?:y|ie):? (?:not present|none known|(?:nicht|keine) bekannt)\W*$|"
    r"\b(?:check|find out) (?:if|whether) i(?:'m| am) (?:allergic|intolerant) to [\w-]+\W*$|"
    r"^no [\w-]+ (?:allergy|allergies|intolerance)(?: here| for me)?[.!]*$",
    re.IGNORECASE,
)
"""A diet that somebody does not keep or not always, an allergy that they lack or have yet to test, or what an allergy spares; as the last words, so that nothing takes it back."""

_TODAY = re.compile(
    r"\b(?:now|today|nowadays|these days|since|any ?more|still|heute|jetzt|inzwischen|mittlerweile|seit|mehr)\b",
    re.IGNORECASE,
)
_JOINT = re.compile(r"(?:[,;]* (?:(?P<but>but|aber)|so|and|und)|[,;]+) |$", re.IGNORECASE)
_NEW_CLAUSE = re.compile(r",? so |, (?:and|because) |; ", re.IGNORECASE)
_CONDITION = re.compile(
    rf"(?:i (?:can|do) not eat|ich (?:esse|vertrage) kein|(?:i (?:am|have|use)|ich (?:bin|habe?|sitze)) (?:(?!{_NO})\S+ ){{0,4}}"
    r"\S*(?:allerg|intoleran|unverträglich|co?eliac|zöliakie|gluten.free|wheelchair|rollstuhl|veg(?:an|etari)\w*\b(?! (?!so |and |but |und )\w)))"
)
_PREFACE = re.compile(
    r"oh,? (?:great|goody|joy|yay)[,:]? |(?:\S+ ){1,3}if i\S* (?:\S+ ){0,2}(?:say|said|mention\w*|told)(?: \w+){0,2}, ",
    re.IGNORECASE,
)
"""The irony or the doubt is in these words alone: "Oh great, ...", "Not sure if I said, ..."."""
_DOUBTS = re.compile(
    r"\W*(?:\S+ ?){0,2}$|.*\b(?:true|(?<!all )right|correct|confirm|sure|stimmt|sicher)(?: (?:about|that|it|das|\w+l(?:y|ich)))*\W*$|"
    r"or (?:am|do) [Ii]\W*$|.*\bdoubt it\W*$"
)
"""What follows is about whether it is so: "..., I guess", "..., is that true?"."""


def is_meant(sentence: Passage) -> bool:
    """Whether a sentence states something: no question, guess, wish, joke, report or order to a machine."""
    if sentence.language == "de":
        return german.is_meant(sentence.text)
    return not (is_question(sentence.text, sentence.norm) or not_meant(sentence.norm, sentence.text))


def may_be_meant(sentence: Passage) -> bool:
    """Whether it is meant, or only sounds like a guess or a question: "I'd ski daily if I could", "Did my taxes"."""
    if is_meant(sentence):
        return True
    asked = sentence.text.rstrip(" \"')*_").endswith("?")
    return not (sentence.language == "de" or asked or IRONY.search(sentence.text) or ORDER.search(sentence.norm))


def before_question(sentence: Passage) -> Passage:
    """The statement of "I'm vegan, what should I order?"; any other sentence whole."""
    found = THEN_ASKS.match(sentence.text) if "?" in sentence.text else None
    return sentence if found is None or not_meant(sentence.norm, sentence.text) else sentence.named(found, "stated")


def stated_condition(sentence: Passage) -> Passage:
    """Of "I'm coeliac, so maybe no pizza" the part that is neither guessed nor asked; any other sentence whole."""
    if not _CONDITION.search(sentence.norm) or is_meant(sentence):
        return sentence
    if preface := _PREFACE.match(sentence.flat, sentence.start, sentence.end):
        return stated_condition(sentence.part(preface.end()))
    if _CONDITION.match(sentence.norm) and (bare := sentence.text.rstrip(" 🙄🙃")) != sentence.text:  # a sigh
        return stated_condition(sentence.part(sentence.start, sentence.start + len(bare)))
    if IRONY.search(sentence.text) or ORDER.search(sentence.norm):
        return sentence
    start, stated, sure = sentence.start, None, True
    for joint in _JOINT.finditer(sentence.flat, sentence.start, sentence.end):
        part, start = sentence.part(start, joint.start()), joint.end()
        if not (is_meant(part) and german.is_meant(part.text)):
            if stated is not None:
                return sentence if _DOUBTS.match(sentence.part(part.start).text) else stated
            sure = False
        elif stated is not None or (sure and _CONDITION.match(part.norm)):
            stated = sentence.part((stated or part).start, part.end)
        sure = sure or joint["but"] is not None
    return stated or sentence


def before_doubt(sentence: Passage) -> int:
    """The char up to which it states: what a new clause guesses ("..., and they think I'm mean") undoes nothing."""
    ends = (each.start() for each in _NEW_CLAUSE.finditer(sentence.flat, sentence.start, sentence.end))
    stated = (end for end in ends if is_meant(sentence.part(sentence.start, end)))
    return max((end for end in stated if not _DOUBTS.match(sentence.part(end).text)), default=sentence.start)


def early_ends(sentence: Passage) -> Iterator[int]:
    """The chars at which its owner could have stopped: a clause or a question of its own follows, and doubts nothing."""
    attributed = any(found["say"] is None for found in _REPORTS.finditer(sentence.norm))  # "..., says Tom"
    if attributed or IRONY.search(sentence.text) or ORDER.search(sentence.norm):
        return
    for joint in _JOINT.finditer(sentence.flat, sentence.start, sentence.end):
        said, rest = sentence.part(sentence.start, joint.start()).text, sentence.part(joint.start()).text
        follows = _NEW_CLAUSE.match(rest) or (rest.startswith(",") and rest.endswith("?"))
        if follows and PERSONAL.search(said) and not _DOUBTS.match(sentence.part(joint.end()).text):
            yield joint.start()


def is_over(sentence: Passage) -> bool:
    """Whether it tells only of what once was."""
    lowered = sentence.text.lower()
    past = german.is_over(lowered) if sentence.language == "de" else is_past(lowered)
    return past and _TODAY.search(sentence.text) is None


def is_cut_out(sentence: Passage, quote: Passage, person: Speaker, *, negative: bool) -> bool:
    """Whether what a quote leaves out of its clause turns what it says: "I do not | like fish", "I used to | ...".

    `negative`: what is told is a refusal, so "I do not eat | fish" says it, and only "I do not hate | fish" turns it.
    """
    clause = next((clause for clause in sentence.clauses() if quote.start < clause.end), quote)
    said = _norm(quote, person)
    lead = _norm(sentence.part(min(clause.start, quote.start), quote.start), person)
    if re.match(_ME, said) and lead.endswith((",", ":", " and", " und")):
        lead = ""
    if german.is_over(lead) if clause.language == "de" else is_past(lead):
        return True
    after = sentence.part(quote.end, max(clause.end, quote.end)).text
    turned = re.search(_NO, _SURELY.sub("", lead)) or _AFTER.match(after)
    return turned is not None and (not negative or _AGAINST.search(f"{lead} {said}") is not None)


def is_denied_condition(sentence: str, thing: str) -> bool:
    """Whether it is named only in an illness that is denied: "I don't have a nut allergy" refuses no nuts."""
    named = thing.partition(" (")[0].lower()
    return named in sentence.lower() and named not in _HAS_NOT.sub("", _NEEDS_NOT.sub("", sentence)).lower()


def sounds_against(quote: Passage) -> bool:
    """Whether its words alone, jokes aside, are against something."""
    return _AGAINST.search(quote.norm) is not None


def others_clauses(sentence: Passage, person: Speaker) -> Iterator[Passage]:
    """The clauses that deny, or tell as somebody else's, what they say of the owner; a doctor's word counts.

    In the text quotations are blanked (grammar/non_assertions.py): a clause that has one is somebody else's.
    """
    speaks = False  # the clause before ends in "Tom said,"
    for clause in sentence.clauses():
        norm = _SURELY.sub("", _norm(clause, person))
        told = [found for found in _REPORTS.finditer(norm) if not _MYSELF.search(norm[: found.start()])]
        if speaks or _DENIES.search(norm) or (told and not DOCTOR.match(norm)) or "\x00" in clause.text:
            yield clause
        speaks = any(found.end() == len(norm) for found in told)


def _norm(passage: Passage, person: Speaker) -> str:
    """The words in lower case, contractions undone, the owner's name as "i"."""
    return " ".join(word.norm for word in as_owner(passage.words, person, False)[0])
