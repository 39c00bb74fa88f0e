# ruff: noqa: E501  patterns are read as one line, with the marks people write
"""Who speaks, and who is spoken of: the owner of a text by name or "I", and everybody else."""

import re
from functools import lru_cache

from parley.language.locale import people
from parley.records import Value


class Speaker(Value):
    """The person whose words a text is, and what others call them."""

    uid: str
    name: str
    aliases: tuple[str, ...] = ()

    @property
    def names(self) -> frozenset[str]:
        """Every lower-case way to call them: full name, each alias, and the first name."""
        return _names(self.uid, self.name, self.aliases)


@lru_cache(maxsize=256)  # asked for with every clause
def _names(uid: str, name: str, aliases: tuple[str, ...]) -> frozenset[str]:
    full = [name, *aliases]
    firsts = [name.split()[0] for name in full if name.split()]
    return frozenset(name.lower().strip() for name in [*full, *firsts, uid] if name.strip())


KIN = (
    r"(?:(?:step|half|grand|great|god|twin|younger|older|elder|little|big|late|best|old|good|close|ex|former|new|business|team|room) ?-?){0,4}"
    rf"(?:{people('en')}|dog|cat)"
)
MEDIC = (
    r"(?:doctor|dentist|allergist|gp|physio|physiotherapist|nutritionist|cardiologist|therapist|dietitian|dietician)"
)
DOCTOR = re.compile(
    rf"(?:and |but )?(?:my|the) {MEDIC}s? "
    r"(?:says?|said|told me|insists?|confirmed|warned me|tells me)(?: that)? (?=i )"
)
_TITLED = r"(?:mr|mrs|ms|miss|dr|prof|family|frau|herr|familie|dr)\.? (?P<titled>[A-Z][\w-]+)"
_WITH = r"(?:(?:call|talk|meeting|chat|notes?|conversation|interview|gespräch|telefonat|termin|notiz(?:en)?|treffen) (?:with|from|on|about|mit|zu|über|von) (?:(?:frau|herrn?|mrs?|ms|dr)\.? )?(?P<with>[A-Z][\w-]+)[^:]{0,30})"
LABELLED = re.compile(rf"^\W*(?:(?i:{_TITLED})|(?i:{_WITH}))(?: [A-Z][\w-]+)?: (?=\S)")


def tells_of_other(sentence: str, owner: Speaker) -> bool:
    """ "Mrs Lund: prefers Tuesdays", "Call with Tom: hates calls": notes that the owner took of somebody else."""
    found = LABELLED.match(sentence)
    if found is None:
        return False
    named = (found["titled"] or found["with"] or "").lower()
    return named not in {part for name in owner.names for part in name.split()}
