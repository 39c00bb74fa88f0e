# ruff: noqa: E501, RUF001  patterns are read as one line
"""Detect credentials in text: PINs, passwords, keys, and card, account and passport numbers.

A credential is recognised by its format or checksum, or by a label next to a value. Labelled values need no valid
checksum, because a mistyped number is just as secret. Only its owner may ever be shown a credential.

Detection keeps a text from other people, and errs towards hiding. Masking takes the secret out of what an LLM reads,
so it must spare all other words, and its patterns are narrower.
"""

import re
from collections.abc import Iterable, Iterator

from parley.text.locale import join_locales

SECRET_MARK = "[secret]"

_NUMBER = r"[a-z]{0,6}[-.]?\d(?:(?:[ ./-]|[ ./-]?[a-z]{1,3}[ ./-]?)?\d){2,30}"
"""At least three digits, possibly mixed with letters: "4711", "C01X00T47", "15 070649 C 103"."""

_KEY = rf"(?:{_NUMBER}|(?=\S{{0,80}}\d)[\w/+=.-]{{6,200}})"

_QUALIFIER = (
    r"(?:\s+(?:for|of|to|at|on|in|from|by|von|vom|fürs?|ins|zu|zum|zur|am|an|im|der|des|auf|bei)\s[^.;:!?\n|]{1,50}?)?"
)
_COPULA = r"\s*(?:[:=|]|\b(?:is|are|was|reads|ist|sind|war|lautet|heißt)\b(?:\s+(?:still|now|always|also|just|immer|noch|jetzt|wieder)\b)*)[\s|:=#*'\"„“”`]*"
_LABEL_GAP = rf"{_QUALIFIER}(?:{_COPULA}|\s*[,#(-]?\s*['\"„“]?)"

_LOCKED_THING = r"(?:front |back |main )?(?:door|gate|alarm|safe|lock|locker|padlock|garage|entrance|entry|access|building|lobby|key ?box|key ?safe|vault|security|verification|confirmation|authenti\w+|one-time|login|log-in|2fa|sms|backup|recovery|activation|unlock|house|flat|bike lock|haustür|tür|tor|alarmanlage|alarm|tresor|schloss|schlüsselkasten|garage|keller|fahrradschloss)"
_CODE = (
    rf"(?:\b{_LOCKED_THING}[ -]?codes?|\bcodes? (?:for|to|of|on|für|zu|zum|zur|von|vom|am) (?:\w+ ){{0,2}}?{_LOCKED_THING}"
    r"|(?:tür|tor|alarm|zugangs|zutritts|zugriffs|sicherheits|bestätigungs|entsperr|freischalt|aktivierungs|safe|tresor|garagen|sperr)-?codes?"
    r"|\b(?:pins?(?:[ -]?(?:codes?|numbers?|nummer))?|tans?|otps?|cvv2?|cvc2?|geheimzahl|geheimnummer|prüfziffer|(?:zahlen)?[ck]ombination))"
)
_DOCUMENT_NUMBER = (
    r"\b(?:(?:passport|id(?:entity)?(?: card)?|national id|driv(?:ing|er'?s?) licen[cs]e|social security|national insurance|tax(?:payer)?|(?:health |travel |car )?insurance|policy|nhs|medicare|patient|"
    r"(?:bank |savings |current |checking |giro )?account|routing|(?:credit |debit |bank )card|card|visa|residence permit)(?: card)?(?: (?:numbers?|id|ref(?:erence)?)\b|,? (?:no|nr)\b\.?| ?#)"
    r"|ssn|nino|iban|sort code|passport(?= is [a-z]*\d)"
    r"|(?:reise|personal)?(?:pass|ausweis)(?:nummer|-?nr\.?)|(?:steuer|steueridentifikations|sozialversicherungs|rentenversicherungs|kranken\w*|versicherten|versicherungs|versicherungsschein|patienten|konto|führerschein|(?:kredit|bank|ec-?|giro)?karten)-?(?:nummer|nr\.?|id)\b)"
)
_KEYS = r"\b(?:(?:api|access|secret|private|licen[cs]e|product|activation|encryption|windows|steam|wi-?fi|wlan|network|ssh)[ _-]?(?:keys?|tokens?|secrets?)|(?:lizenz|produkt|aktivierungs|zugangs|wlan-?|netzwerk|api-?)schlüssel)"
_PASSWORD = r"(?:pass(?:words?|wort|phrases?|codes?)|kennwort|\b(?:pwd?|pw))"
_ORDINARY_WORD = r"(?:wrong|incorrect|too|so|very|not|never|in|on|at|under|written|the|a|an|i|my|your|our|what|required|needed|necessary|strong|weak|long|short|secure|safe|old|new|gone|lost|missing|expired|important|changed|forgotten|stored|saved|used|different|unknown|falsch|weg|alt|neu|lang|kurz|zu|nicht|sicher|unsicher|nötig|vergessen|abgelaufen|gespeichert|geändert|im|auf|unter|das|der|die|ein|kein\w*|mein)"
_RECOVERY_PHRASE = r"\b(?:(?:recovery|seed|backup|mnemonic|wallet|wiederherstellungs)[ -]?(?:phrase|words|wörter|seed))"

_LABELLED = re.compile(
    rf"{_CODE}\b{_LABEL_GAP}{_NUMBER}|{_DOCUMENT_NUMBER}{_LABEL_GAP}{_NUMBER}|{_KEYS}\b{_LABEL_GAP}{_KEY}"
    rf"|{_PASSWORD}\b{_QUALIFIER}{_COPULA}(?!{_ORDINARY_WORD}\b)\S{{3,}}|{_RECOVERY_PHRASE}\b{_QUALIFIER}{_COPULA}(?:[a-zäöü]+[\s,]+){{6,}}"
    rf"|\b{_NUMBER}['\"”]?\s+(?:is|was|ist|war)\s+(?:\w+\s+){{1,4}}?(?:{_CODE}|{_DOCUMENT_NUMBER}|{_PASSWORD})\b"
    r"|\b(?:opens?|unlocks?|disarms?|entsperr\w+|öffne\w*|geht)\b[^.;:!?\n]{0,40}?\b(?:with|using|mit)\s(?:\w+\s)?\d[\d-]{3,}(?=\W*(?:$|[.,;!?\n]|auf\b))",
    re.IGNORECASE,
)
_NO_UNIT = r"(?!\s?(?:€|\$|£|%|[–-]\s?\d|(?:euros?|eur|dollars?|pounds?|yen|francs?|franken|percent|prozent|km|kilomet\w*|met(?:er|re)s?|miles?|kg|people|persons?|guests?|leute|personen|lines?|pages?|seiten|years?|jahren?|days?|tagen?|weeks?|wochen|months?|monaten?|minutes?|minuten?|hours?|stunden|o'?clock|uhr|am|pm|followers?|branch\w*|points?|times|mal|steps?|words|members|pieces|stück|holes?)\b))"
"""Rejects a number that is followed by a unit."""
_BARE_NUMBER = (
    r"(?<![\w€$£.,:/-])(?<!\bin )(?<!\bof )(?<!\bvon )(?<!\bim )(?<!since )(?<!until )(?<!page )(?<!room )(?<!\bat )(?-i:[A-Z]{1,3}[ -]?)?\d(?:[ -]?(?-i:[A-Z\d]{0,2})\d){2,24}(?-i:[ -]?[A-Z]\b)?(?![\w:]|[.,/]\d)"
    + _NO_UNIT
)
_ACCESS_WORD = r"(?:\b(?:pin(?![- ]?(?:up|board|wheel|point))|tan|otp|cv[vc]2?|geheimzahl|geheimnummer|pass ?code|lock ?box|key ?(?:box|safe|pad)|(?:number|bike|pad)? ?lock|safe|alarm|[ck]ombination|zugang|zutritt|schloss|schlüsselkasten|tresor|alarmanlage)\b|(?<!postal )(?<!zip )(?<!area )(?<!dress )(?<!source )(?<!country )(?<!colour )(?<!discount )(?<!course )(?<!post)\bcode\b)"
_ACCOUNT = r"\b(?:passport|ssn|social security|national insurance|tax (?:id|number|no\.?)|id(?:entity)? card|iban|sort code|sort|acc(?:oun)?t|reisepass|pass|personalausweis|ausweis\w*|konto\w*|steuer-?id\w*|sozialversicherung\w*)\b"
_FEW_WORDS = r"[^.;!?\n\d€$£]{1,30}?"
_AT_LEAST_SIX = r"(?=(?-i:[A-Z\d][ -]?){6})"
"""The length of an account's or a document's number. A shorter one near "account" is its balance."""
_NEARBY = re.compile(
    rf"{_ACCESS_WORD}{_FEW_WORDS}{_BARE_NUMBER}"
    rf"|{_ACCOUNT}{_FEW_WORDS}{_AT_LEAST_SIX}{_BARE_NUMBER}"
    rf"|\b(?:type|enter|press|dial|punch in|key in|tipp\w*|drück\w*|gib)\s(?:in\s)?{_BARE_NUMBER}"
    rf"|\buse\s{_BARE_NUMBER}\s(?:for|at|on)\s(?:\w+\s){{0,2}}?{_LOCKED_THING}\b"
    rf"|\b(?:get|come|let yourself|komm\w*|kommst)\s(?:in|into|rein|hinein)\b[^.;!?\n\d]{{0,25}}?\b(?:with|mit)\s{_BARE_NUMBER}",
    re.IGNORECASE,
)
"""A word for a lock, a document or an account, closely followed by a number without a unit."""
_HINT = re.compile(
    r"\d(?:(?:[ ./-]|[ ./-]?[A-Za-z]{1,3}[ ./-]?)?\d){2}|[Pp][Aa][Ss][Ss][WwPpCc]|[Kk]ennwort|\b[Pp][Ww]|[Pp]hrase|[Ss]eed|[Rr]ecovery|[Bb]ackup|[Ww]allet|[Mm]nemonic|[Ww]iederher"
)
_BEFORE = 120  # characters searched before a hint
_AFTER = 160  # and after it
_KEY_FORMATS = (
    r"\b(?:sk|pk|rk)[-_][\w-]{16,}|\b(?:gh[pousr]|github_pat|hf)_\w{20,}|\bglpat-[\w-]{16,}|\bxox[a-z]-[\w-]{10,}"
    r"|\b(?:AKIA|ASIA)[A-Z\d]{16}\b|\bAIza[\w-]{30,}|(?<![\w-])eyJ[\w-]{10,}(?:\.[\w-]{10,}){1,2}|\b[A-Z\d]{5}(?:-[A-Z\d]{5}){3,}\b"
)
_KNOWN_FORMAT = re.compile(
    r"-----BEGIN [A-Z ]*PRIVATE KEY-----|\b[a-z][a-z\d+.-]{1,20}://[^\s/:@]{1,200}:[^\s/@]{1,200}@|" + _KEY_FORMATS
)
_CARD = re.compile(r"(?<![\d.,/-])(?<!\d )(?:\d[ -]?){12,18}\d(?![ -]?\d)")
_CARD_ISSUER = re.compile(r"4(?:\d{12}|\d{15}|\d{18})|(?:5[1-5]|2[2-7]|35)\d{14}|3[47]\d{13}|3[068]\d{12}|6\d{15,18}")
_IBAN = re.compile(r"\b[A-Z]{2}\d{2}(?:[ -][A-Z\d]{1,4}){3,8}\b|\b[A-Z]{2}\d{2}[A-Z\d]{11,30}\b")
_RANDOM = re.compile(
    r"(?<![\w/.:=?&#%@-])(?=[\w+=-]*[a-z])(?=[\w+=-]*[A-Z])(?=[\w+=-]*\d[\w+=-]*\d)[\w+=-]{24,}(?![\w/.@])"
)

# Masking. Of a pattern's groups, the one that takes part in a match is the secret.
_ANY_PASSWORD = rf"(?:(?:{_PASSWORD}|passwd|mot de passe|contraseña|\bsenha|wachtwoord|hasło|lösenord|пароль)(?![a-z])|密[码碼]|パスワード|비밀번호)"
_ANY_KEY = rf"(?:{_KEYS}|[_-]key|token|secret|bearer)\b"
_JOINING_WORD = r"(?:and|but|so|because|if|i|und|aber|weil|ich)\b"
_PURPOSE = rf"(?: (?:for|of|to|at|on|von|vom|fürs?|zu[mr]?|am|der|des)(?: (?!{_JOINING_WORD})[\w'’-]+){{1,4}}?)?"
_SEPARATOR = r"[*\"']{0,2} ?[:=：][\s*:]*"
_IS = r" (?:is|was|ist|war|lautet|est|es|é)(?: (?:still|now|immer|noch|jetzt))*:? "
_SAME_CLAUSE = rf"(?:(?!\b{_JOINING_WORD})[^.,;!?\n。，]){{0,40}}?"
_CLAUSE_END = rf"(?= *(?:$|[.,;!(|\r\n]| {_JOINING_WORD}))"
_PLAIN_WORD = rf"(?!(?:{_ORDINARY_WORD}|to|of|with|no|same|really|hard|easy|bad|terrible|annoying|reset|stolen|hacked)\b|{_JOINING_WORD})[^\W\d]++"
_TOKEN = r"[!-~À-ÿ]{2,200}(?<![.,;:)\"'`*|])"
_ODD_TOKEN = rf"(?!https?:)(?=\S{{0,60}}?(?:\d|\w[!#$%&*+@_]\w|\w-\w+-\w|(?-i:[a-z][A-Z]))){_TOKEN}"
"""Is no word: it has a digit, or a sign or a capital inside."""
_MIXED_TOKEN = rf"(?<![!#-&+-9?-_a-{{])(?!https?:)(?=[a-z][!-~]{{5}})(?=[!-~]{{0,60}}?\d){_TOKEN}"
"""Is no word, time or amount: it starts with a letter, and has a digit and at least six characters."""
_DIGITS = rf"(?<![\w€$£])(?-i:(?:[A-Z]{{1,5}}[ -]?)?\d(?:[ ./-]?(?:[A-Z]{{1,3}} ?)?\d){{2,30}}[A-Z]{{0,2}})(?![\w:]|[.,]\d){_NO_UNIT}"
_LABELLED_SECRET = re.compile(
    "|".join(
        (
            rf"{_ANY_PASSWORD}{_PURPOSE}(?:{_SEPARATOR}|{_IS})(?:[\"“„'`]([^\"“”'`\n]{{3,80}})[\"“”'`]|({_ODD_TOKEN}))",
            rf"{_ANY_PASSWORD}(?<!words){_PURPOSE}(?:{_SEPARATOR}|{_IS})((?<!\n){_PLAIN_WORD}(?:[ -]{_PLAIN_WORD}){{0,5}}|{_PLAIN_WORD}){_CLAUSE_END}",
            rf"\bpass{_SEPARATOR}({_MIXED_TOKEN})",
            rf"(?-i:PASS|PASSWORD|SECRET|TOKEN|_KEY)=[\"']?({_TOKEN})",
            rf"{_ANY_PASSWORD}(?:[是为は]|(?:{_SAME_CLAUSE}{_IS})| ?\|? ?)(\d{{4,}}+[a-z]*+){_NO_UNIT}",
            rf"{_ANY_PASSWORD}{_SAME_CLAUSE}({_MIXED_TOKEN})",
            rf"{_RECOVERY_PHRASE}{_PURPOSE}(?:{_SEPARATOR}|{_IS})([a-z]{{3,8}}(?:,? (?!{_JOINING_WORD}|the\b)[a-z]{{3,8}}\b){{11,23}})",
            rf"{_ANY_KEY}{_PURPOSE}(?:{_SEPARATOR}|{_IS}| )[\"'`]?((?=[\w/+.-]{{0,80}}\d)[a-z\d][a-z\d_/+=.-]{{7,200}}(?<!\.))",
            rf"(?:{_CODE}|{_DOCUMENT_NUMBER}|{_KEYS}|\b(?:passport|id card|bank account(?=:? \d{{7}}))){_PURPOSE}(?:{_SEPARATOR}|{_IS}|[ ,|#-]{{1,3}})[\"'`*]*({_DIGITS})",
            rf"\b(?:(?-i:PIN|TAN)|lock ?box|key ?(?:box|safe|pad))\b{_SAME_CLAUSE}(?=\d{{4}})({_BARE_NUMBER})",
            rf"\b(?:opens|unlocks?|disarms?|entsperr\w+){_SAME_CLAUSE} (?:with|mit) (\d{{4,}}){_CLAUSE_END}",
            rf"\b(?<!\d[ ./-])({_DIGITS}|{_MIXED_TOKEN}){_IS}(?:\w+ ){{1,3}}?(?:{_CODE}|{_PASSWORD})\b",
        )
    ),
    re.IGNORECASE,
)
_FORMATTED_SECRET = re.compile(
    r"://[^\s/:@]{0,200}:([^\s/@]{1,200})@"
    rf"|({_KEY_FORMATS})"
    r"|(?<![\w/.=?&#%@+-])((?=\w*[a-z])(?=\w*[A-Z])(?=(?:[A-Za-z]*+\d++){3})[A-Za-z\d]{24,}+)(?![\w/@])",
    re.ASCII,
)
_SECRET_HINT = re.compile(
    rf"\d(?:[ ./-]?[a-z]{{0,3}}\d){{2}}|{_ANY_PASSWORD}|{_RECOVERY_PHRASE}|pass[:=]|key|token|secret|bearer|schlüssel",
    re.IGNORECASE,
)
_MASKING_HINT = re.compile(rf"{_ANY_PASSWORD}|pass:|pin\b|token|bearer|=|://:")
"""Where masking may find more than detection does. It takes four times as long."""
_SECRET_COLUMN = re.compile(rf"[ *\"]*(?:\w+[ _])?(?:{_ANY_PASSWORD}|pin|cv[vc])[ *\"\r]*", re.IGNORECASE)
_CELL_BORDER = re.compile(r"[|\t]|[,;](?! )")
_PASSWORD_LIST = re.compile(
    rf"^[#* ]*+(?:[\w-]++ )?{_ANY_PASSWORD}[*: \r]*\n\s*+((?:[^#\r\n].*\n?)+)", re.IGNORECASE | re.MULTILINE
)
"""A title such as "Passwords", and the paragraph below it."""
_LISTED_SECRET = re.compile(_MIXED_TOKEN, re.IGNORECASE)
_MONTH = join_locales(lambda locale: (names.split()[0].capitalize() for names in locale.months))
_DATE = re.compile(rf"(?<![\w-])(?:\d{{4}}-\d\d-\d\d|{_MONTH} 20\d\d)(?![\d-])")


def mask_secrets(text: str, before: str = "", after: str = "") -> str:
    """Replace each secret with `SECRET_MARK`, and keep its label: "My PIN is [secret]".

    The label may also stand in the words `before` or `after` the text.
    """
    spans = [(start - len(before), end - len(before)) for start, end in _find_secrets(before + text + after)]
    inside = [(max(start, 0), end) for start, end in spans if end > 0 and start < len(text)]
    return _replace_spans(text, sorted(inside), SECRET_MARK)


def find_credentials(text: str) -> list[tuple[int, int]]:
    """Return the sorted [start, end) character spans of credentials and their labels. They may overlap."""
    return sorted({match for match in _scan_text(text) if match[0] < match[1]})


def has_credentials(text: str) -> bool:
    """Return whether the text contains a PIN, a password, a key or a similar secret."""
    return next(_scan_text(text), None) is not None


def redact_credentials(text: str) -> str:
    """Replace each credential and its label with "…"."""
    return _replace_spans(text, find_credentials(text), "…")


def _replace_spans(text: str, spans: Iterable[tuple[int, int]], mark: str) -> str:
    """Replace sorted spans with a mark. Those that overlap share one."""
    kept = []
    position = 0
    for start, end in spans:
        if start >= position:
            kept.append(text[position:start])
        position = max(position, end)
    return mark.join([*kept, text[position:]])


def _find_secrets(text: str) -> Iterator[tuple[int, int]]:
    """Yield the [start, end) span of each secret without its label, in no particular order."""
    text = _DATE.sub(lambda date: ";" * len(date[0]), text)  # Prompts are full of dates, and none is a secret.
    matches = list(_FORMATTED_SECRET.finditer(text))
    for start, end in _find_search_windows(text, _SECRET_HINT):
        matches += _LABELLED_SECRET.finditer(text, start, end)

    for listed in _PASSWORD_LIST.finditer(text):
        matches += _LISTED_SECRET.finditer(text, *listed.span(1))

    yield from (match.span(match.lastindex or 0) for match in matches)
    yield from _find_secret_cells(text)
    yield from _find_accounts(text)


def _find_secret_cells(text: str) -> Iterator[tuple[int, int]]:
    """Yield the spans of the cells below a head such as "Password", in Markdown tables and pasted CSV."""
    is_secret: list[bool] = []  # for each column of the current table
    position = 0
    for line in text.split("\n"):
        cells = _CELL_BORDER.split(line)
        is_head = len(cells) != len(is_secret)
        if is_head:
            is_secret = [_SECRET_COLUMN.fullmatch(cell) is not None for cell in cells]
            is_secret[1 if line.startswith("|") else 0] = False  # The first cell labels its row.

        for column, cell in enumerate(cells):
            if is_secret[column] and not is_head and cell.strip(" :-\r"):
                yield position + len(cell) - len(cell.lstrip()), position + len(cell.rstrip())
            position += len(cell) + 1


def _scan_text(text: str) -> Iterator[tuple[int, int]]:
    """Yield the [start, end) span of each credential that a pattern finds, in no particular order."""
    for start, end in _find_search_windows(text, _HINT):
        for pattern in (_LABELLED, _NEARBY):
            yield from (match.span() for match in pattern.finditer(text, start, end))
    for pattern in (_KNOWN_FORMAT, _RANDOM):
        yield from (match.span() for match in pattern.finditer(text))
    yield from _find_accounts(text)
    if _MASKING_HINT.search(text.lower()):  # No LLM sees what is masked, so none can judge it private.
        yield from _find_secrets(text)


def _find_accounts(text: str) -> Iterator[tuple[int, int]]:
    """Yield the spans of the card numbers and IBANs with a valid checksum."""
    yield from (match.span() for match in _CARD.finditer(text) if _is_card(re.sub(r"\D", "", match[0])))
    for match in _IBAN.finditer(text):
        if length := _measure_iban(match[0]):
            yield match.start(), match.start() + length


def _find_search_windows(text: str, hints: re.Pattern[str]) -> Iterator[tuple[int, int]]:
    """Yield the merged character spans around hints of a credential, such as three digits or "password".

    Only these are searched, because running the full patterns over a long text takes seconds.
    """
    start = 0
    end = 0
    for hint in hints.finditer(text):
        if hint.start() - _BEFORE > end:
            if end:
                yield start, end
            start = max(0, hint.start() - _BEFORE)
        end = hint.end() + _AFTER
    if end:
        yield start, end


def _is_card(digits: str) -> bool:
    """Return whether the number has a known issuer prefix and a valid Luhn checksum."""
    doubled = (int(digit) * (1 + index % 2) for index, digit in enumerate(reversed(digits)))
    return _CARD_ISSUER.fullmatch(digits) is not None and sum(value // 10 + value % 10 for value in doubled) % 10 == 0


def _measure_iban(text: str) -> int:
    """Return the length of the valid IBAN that starts a text, or 0. Capitalised words may follow it."""
    groups = re.split(r"[ -]", text)
    while groups and not _is_iban("".join(groups)):
        groups.pop()
    return len(" ".join(groups))


def _is_iban(number: str) -> bool:
    """Return whether a number without separators has the length and the ISO 7064 checksum of an IBAN."""
    if not 15 <= len(number) <= 34:
        return False
    digits = "".join(str(int(character, 36)) for character in number[4:] + number[:4])
    return int(digits) % 97 == 1
