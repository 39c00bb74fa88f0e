# ruff: noqa: E501, RUF001, SIM905  word lists are read as one line
"""English and German word lists and patterns for style statistics.

They are in lower case with ASCII apostrophes.

A tally stores only words from these lists, so its size is bounded and it cannot hold confidential text.
"""

import re

IMPERSONAL = frozenset(
    "the a an of in on at by for with from into through during between among against without within upon under over "
    "der den dem des ein eine einen einem einer eines im auf bei beim mit nach von vom zu zum zur für gegen durch über unter "
    "vor aus seit während wegen trotz gemäß bezüglich".split()
)
"""Articles and prepositions, which are more frequent in formal text."""
PERSONAL = frozenset(
    "i i'm i've i'd i'll im ive me my mine you you're you've you'll your yours we we're we've we'll us our he him his she her "
    "they them their ich mich mir mein meine meinen meinem meiner du dich dir dein deine deinen deinem deiner wir uns unser "
    "unsere er ihm ihn ihr euch euer eure oh ah wow oops ugh hmm hm huh na ach aha puh tja".split()
)
"""Personal pronouns and interjections, which are more frequent in casual text."""
FORMAL = frozenset(
    "regarding concerning furthermore moreover therefore hereby kindly sincerely accordingly nevertheless thus hence whom shall "
    "pursuant respectively additionally consequently bezüglich hinsichtlich ferner daher jedoch somit hiermit gemäß sofern "
    "folglich ebenfalls selbstverständlich diesbezüglich gegebenenfalls zudem dennoch geehrte geehrter geehrten".split()
)
SLANG = frozenset(
    "lol lmao rofl omg wtf idk tbh imo imho btw gonna wanna gotta kinda sorta dunno yeah yep yup nope nah u ur thx pls plz ppl "
    "cuz coz dude bro ugh meh ya yay ok okay damn crap ain't y'all lemme gimme tho rn ikr smh af xoxo "
    "ne nen nem nix nich krass geil mega joa jo nö nee naja hä boah digga hab gehts gibts vllt bissl kp echt halt".split()
)
CONTRACTED = frozenset(
    "it's that's he's she's what's there's let's here's who's where's how's dont cant wont im ive didnt doesnt isnt wasnt thats "
    "whats youre geht's gibt's hab's ist's wär's wird's".split()
)
CONTRACTION = re.compile(r"(?:n't|'(?:m|re|ve|ll|d))$")
LAUGHTER = re.compile(r"(?:ha|he|hi){2,}h?$")

DU = frozenset("du dich dir dein deine deinen deinem deiner".split())
SIE = frozenset("Sie Ihnen Ihr Ihre Ihren Ihrem Ihrer Ihres".split())
"""German polite address. It counts only in mid-sentence, where the capital letter is significant."""


_ADDRESSEE = r"(?=\s*(?:[!,.:]|$)|\s+(?:all|everyone|everybody|team|folks|guys|zusammen|allerseits)\b|\s+[^\W\d_]+(?:\s[^\W\d_]+)?\s*(?:[!,.:]|$))"
GREETINGS: tuple[tuple[str, re.Pattern[str]], ...] = tuple(
    (name, re.compile(rf"\W*(?:{form})(?![-'\w])", re.IGNORECASE))
    for name, form in (
        ("good morning", rf"good morning{_ADDRESSEE}"),
        ("good afternoon", rf"good afternoon{_ADDRESSEE}"),
        ("good evening", rf"good evening{_ADDRESSEE}"),
        ("guten morgen", rf"guten morgen{_ADDRESSEE}"),
        ("guten tag", "guten tag"),
        ("guten abend", rf"guten abend{_ADDRESSEE}"),
        ("sehr geehrte", "sehr geehrter?"),
        ("hi there", "hi+ there"),
        ("hey", "he+y+a?"),
        ("hi", "hi+"),
        ("hello", "hello+"),
        ("hallo", "hallo+|hallö+chen"),
        ("hallöchen", "hallöle"),
        ("moin", "moin(?: moin)?|moinsen"),
        ("servus", "servus"),
        ("grüß gott", "grü(?:ß|ss) gott"),
        ("grüezi", "grüezi"),
        ("dear", rf"dear{_ADDRESSEE}"),
        ("liebe", rf"lieber?(?:s)?(?=\s+[A-ZÄÖÜ]){_ADDRESSEE}"),
        ("morning", rf"(?:mornin[g']?){_ADDRESSEE}"),
        ("yo", rf"yo+{_ADDRESSEE}"),
        ("hej", "hej"),
        ("na", r"na(?=\s*[!,?]|\s+du\b)"),
    )
)
"""(canonical name, pattern) pairs for the start of a text. The first match wins."""

_SIGNATURE = r"(?:\W+(?:[A-ZÄÖÜ][\w'-]{0,30}|an alle|to all|all|everyone|euch|dir|in advance|im voraus|so much|a lot|again|then|tomorrow|later|morgen|bald)){0,3}\W*$"
SIGN_OFFS: tuple[tuple[str, re.Pattern[str]], ...] = tuple(
    (name, re.compile(rf"\W*(?i:{form}){_SIGNATURE}"))
    for name, form in (
        ("best regards", "best regards"),
        ("kind regards", "(?:kind|warm)(?:est)? regards"),
        ("regards", "regards"),
        ("best wishes", "best wishes"),
        ("all the best", "all the best"),
        ("yours sincerely", "(?:yours )?sincerely"),
        ("best", "best"),
        ("cheers", "cheers"),
        ("thanks", "(?:many )?thanks|thx|thank you"),
        ("take care", "take care"),
        ("see you", "(?:see|c) (?:you|ya|u)|cu"),
        ("bye", "bye(?:-bye| bye)?"),
        ("love", "(?:lots of )?love"),
        ("xx", "x{1,4}|(?:xo)+x?"),
        ("mit freundlichen grüßen", "mit (?:freundlichen|besten|lieben) gr(?:ü|ue)(?:ß|ss)en|mfg"),
        ("viele grüße", "(?:viele|beste|schöne|herzliche) gr(?:ü|ue)(?:ß|ss)e|vg"),
        ("liebe grüße", "(?:ganz )?liebe gr(?:ü|ue)(?:ß|ss)e|lg|glg"),
        ("gruß", "gru(?:ß|ss)|gr(?:ü|ue)(?:ß|ss)e"),
        ("bis dann", "bis (?:dann|später|bald|denn|die tage|gleich)"),
        ("tschüss", "tsch(?:ü|ö)+(?:ss+|ß)?(?:i)?|ciao(?: ciao)?"),
        ("danke", "(?:vielen |lieben )?dank(?:e)?"),
    )
)
"""(canonical name, pattern) pairs for a closing line, which may end in the writer's name."""

_EMOJI_BASE = r"[\U0001F300-\U0001F3FA\U0001F400-\U0001FAFF\u2600-\u26FF\u2705\u270A-\u270D\u2728\u274C\u2753-\u2757\u2763\u2764\u2B50]"
_EMOJI_MODIFIERS = r"[\U0001F3FB-\U0001F3FF\uFE0F]*"
EMOJI = re.compile(
    rf"(?P<flag>[\U0001F1E6-\U0001F1FF]{{2}})|(?P<face>{_EMOJI_BASE}){_EMOJI_MODIFIERS}(?:\u200D{_EMOJI_BASE}{_EMOJI_MODIFIERS})*|"
    r"(?<![^\s(.,!?])(?P<typed>[:;=]['’]?-?[)(DPp/]+|[xX]D+|<3+|\^\^)(?![^\s).,!?])"
)
"""A flag, an emoticon or an emoji. The `face` group omits skin tone and the later parts of a joined emoji."""
TRAILING_EMOJI = re.compile(rf"(?:[ \t]{{0,3}}{_EMOJI_BASE}{_EMOJI_MODIFIERS})+")
"""Emoji that follow a sentence's closing punctuation."""
