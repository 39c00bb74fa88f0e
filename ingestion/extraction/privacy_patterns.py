# ruff: noqa: E501  patterns are read as one line
"""The English and German wordings that `ingestion.extraction.privacy` looks for. All expect lower-case text."""

import re


def _compile_keywords(pattern: str) -> re.Pattern[str]:
    """Compile a pattern that never starts inside a word. Without `re.IGNORECASE` it is several times faster."""
    return re.compile(rf"(?!\B\w)(?:{pattern})")


_MUST_NOT_LEARN = (
    r"\b(?<!\bi )(?<!\bwe )(?<!\byou )(?:can'?t|cannot|can never|must not|mustn'?t|must never|should not|shouldn'?t|(?:is not|isn't|are not|aren't) supposed to) (?:ever )?(?:know|find out|hear(?= about| of))"
    r"(?=(?: this| it| yet| though| please)*\s*(?:$|[.,;:!)])| (?:about|of|that|i|we|until|before)\b)|"
    r"\b(?:darf|dürfen|soll|sollen) (?!ich\b|wir\b)(?:\w+ ){0,4}(?:nichts?|nie|niemals|auf keinen fall) (?:davon )?(?:erfahren|wissen|mitbekommen|herausfinden)\b(?! (?:sein|wirken|genug)\b)"
)
"""Matches "Ben must not find out", but not "Ben must not know much about wine"."""
_ONLY_YOU = (
    r"\b(?:you(?:'re| are) the (?:only|first) (?:one|person) (?:(?:who|that) knows|to know|i(?:'ve| have) told)|only \w+ knows,? and (?:now )?you|"
    r"du bist d(?:er|ie) einzige,? d(?:er|ie) (?:es|das|davon) weiß)(?=(?: this| it| so far| yet)?\s*(?:$|[.,;:!)]))"
)
_THIS = r"(?:(?:all|any)(?: of)? )?(?:this|that|it)"
_OTHERS = r"(?:any ?(?:one|body)|every(?:one|body)|people|them|him|her|(?:the|my) \w+)(?: else| at \w+)?"
_SUBJECTS = (
    "i",
    "we",
    "they",
    "he",
    "she",
    "who",
    "people",
    "i just",
    "i really",
    "i also",
    "i still",
    "i'd",
    "i would",
)
_NO_SUBJECT = "".join(rf"(?<!\b{subject} )" for subject in _SUBJECTS)
_DO_NOT = (
    rf"\b(?:(?=do|never){_NO_SUBJECT}(?:don'?t|do not|never)|pls no|(?:promise|swear|me|you) not to|(?:rather|better|best|let'?s|please|you(?: must| should)?) not|"
    r"(?:you|u) (?:really )?(?:can'?t|can ?not|didn'?t|won'?t|mustn'?t|shouldn'?t)) (?:ever |you dare |go )?"
)
"""Matches the start of a prohibition, but not "I don't" or "I can't"."""
_WHAT_I_SAID = rf"(?: (?:about )?(?:{_THIS}|anything|what i|my|with {_OTHERS})|(?=\W*$))"
"""With any other object, "don't share" may well be an opinion, as about a product's user data."""
_TELL = (
    rf"(?:tell|mention|blab)(?:ing)?|(?:(?:repeat|spread|forward|discuss|reveal|post|leak)(?:ing)?|share|disclose|(?:talk|speak) (?:to \w+ )?about){_WHAT_I_SAID}|(?:say|breathe) (?:anything|a word|a thing|\w+ (?:to|in front of))|"
    rf"pass {_THIS} (?:on|along)|bring (?:\w+ ){{0,3}}up|(?:put|write|send|say) (?:\w+ ){{1,3}}(?:in|on|to) (?:\w+ ){{0,2}}(?:group|chat|channel)|"
    rf"let (?:on|{_THIS} (?:get (?:out|around|back)|slip|leave)|(?:{_OTHERS}|\w+) (?:know|find out|hear))"
)
_DO_NOT_TELL = (
    rf"{_DO_NOT}(?:{_TELL})\b(?! (?:me|yourself|the difference|(?:\w+ )?apart|how|if|whether|by|from)\b)|"
    r"\b(?:won'?t|can'?t|don'?t|cannot|not|never) tell (?:any ?(?:one|body)|a soul|people|the others)\b|\bdidn'?t hear (?:this|that|it) from me\b"
)
_KEEP_IT_HERE = (
    rf"\b(?:keep|kept) (?:(?:{_THIS}|the|my|what|everything) (?:[\w']+ ){{0,5}})?(?:to (?:yo)?ursel(?:f|ves)|to ourselves|under (?:wraps|your hat)|on the (?:down[ -]?low|dl))\b|\bkeep (?:a secret|quiet about)\b|"
    rf"\b(?:keep|kept) (?:{_THIS}|what i(?:'ve| have)? (?:just )?(?:said|told you|wrote))(?: one| bit| part| info)? (?:please )?(?:between|(?:a )?secret|private|quiet|confidential|hush|from {_OTHERS})|"
    r"\b(?:this|that|it) (?:stays|(?:must|has to|should) stay|(?:doesn'?t|does not|can'?t|must not) leave) (?:here|(?:in )?(?:this|the) (?:chat|room|group|call))\b|"
    r"\b(?:this|that|it) (?:goes no|(?:must not|mustn't|can'?t) go any) further\b|\b(?:our (?:little )?secret|(?:this is|that'?s|that is|that was) (?:private|not public))(?=(?: yet| btw| though| ok)?\s*(?:$|[^\w\s]))"
)
_WANTS_IT_UNKNOWN = rf"\b(?:don'?t|do not) want (?:{_OTHERS}|\w+) (?:to know|knowing|to find out|finding out)\b|\brather (?:no ?(?:one|body)(?: else)? knew|(?:{_OTHERS}|\w+) (?:didn'?t|did not) know)\b"
_OPENS_ASIDE = r"(?:^\W*|[,;:(] ?|\b(?:and|but|so|also|ok|btw|just|only|strictly|this|that|is|was|\w+'s|thats) |\b(?:keep|kept|stay|remain)\w* (?:[\w']+ ){0,8})"
_BETWEEN_US = rf"(?:{_OPENS_ASIDE}between (?:us|the two of us)|\bbetween (?:(?:you|u) (?:and|&) (?:me|i)|me (?:and|&) (?:you|u)|ourselves))\b(?! (?:and|two|three|four|five|all|we|there)\b)"
"""Matches "keep it between us", but not what a group has or shares between them."""
SECRECY_REQUEST = _compile_keywords(
    rf"{_MUST_NOT_LEARN}|{_DO_NOT_TELL}|{_KEEP_IT_HERE}|{_WANTS_IT_UNKNOWN}|"
    rf"\b(?:strictly|just|only|stays?) between us\b|{_BETWEEN_US}|"
    r"\b(?:is|it'?s|that'?s|stays|remains|treat this as) (?:a |an |my |still |all |top[ -]|big |strictly |totally |meant to be )*(?:secret|confidential|classified|hush-hush|for your (?:eyes|ears) only)\b|"
    r"\btell no[ -]?(?:one|body)\b|\bnot a word (?:of (?:this|it) )?to\b|\bkein wort (?:davon )?zu\b|\bverrate?(?:'?s| es| das) (?:bitte )?nicht\b|"
    r"\boff the record\b|\bin (?:strict |the strictest |total )?confidence\b(?! (?:in|that|about)\b)|\bconfidentially\b|\bfor your (?:eyes|ears) only\b|"
    r"\bno ?(?:one|body)(?: else| at \w+)? (?:should|must|can|has to|needs to|may|is (?:supposed|allowed) to|knows?|is to) (?:know|hear|find out|about)\b|\bno ?(?:one|body) (?:else knows|(?:at \w+ )?knows (?:this|(?:it |that )?yet(?! (?:wh\w+|how|if)\b)))\b|\bmum's the word\b|\bmy lips are sealed\b|"
    rf"{_ONLY_YOU}|"
    r"\b(?:i (?:have not|haven't|never) told (?:anyone|anybody|a soul|many people)|(?:only|just) (?:you|a few people) know)\b|"
    r"\btop[ -]secret(?=\s*(?:$|[^\w\s]))|^\W*(?:strictly |please )?(?:private|confidential|secret|entre nous)\b(?! \w+ (?:is|are)\b)(?=\W*(?:$|[:,;.!|]))|\((?:private|confidential|secret|between us)\)|"
    r"\b(?:bleibt|nur|das|ganz|mal|jetzt|bitte|aber) (?:bitte |aber |jetzt |mal )*unter uns\b|^\W*(?:mal |ganz |jetzt mal |nur )?unter uns(?: gesagt)?\b|"
    r"\b(?:bitte |aber )*(?:nicht|nichts|nix|niemandem|keinem|niemand)(?: davon)? (?:weiter ?sagen|weiter ?erzählen|weitergeben|rumerzählen|herumerzählen|verraten|erzählen|sagen)\b|"
    r"\b(?:sag|erzähl|verrat)(?:e|e?t)?(?:'?s)? (?:\w+ ){0,3}(?:niemand(?:em|en)?|keinem|nichts? weiter|(?:nichts|nix) (?:davon|darüber))\b|"
    r"\bbehalt(?:et?)?(?:'?s)? (?:\w+ ){0,4}für (?:dich|euch)\b|\bim vertrauen\b|\bstreng(?:stens)? (?:geheim|vertraulich)\b|\bvertraulich\b|\bnur für (?:dich|deine ohren|deine augen)\b|"
    r"\b(?:muss|soll|darf|braucht) (?:sonst |das |es |davon )*(?:niemand|keiner|kein mensch)(?: sonst)? (?:davon |zu )*(?:wissen|erfahren|mitbekommen)\b|\bweiß (?:sonst |bisher |noch )*(?:niemand|keiner)\b|^\W*(?:privat|geheim)\b(?=\W*(?:$|[:,;.!|]))|\((?:privat|vertraulich|geheim)\)"
)
REQUEST_OPENING = re.compile(
    rf"^\W*{_ONLY_YOU}|"
    rf"^\W*(?:[\w']+ ){{1,4}}(?:{_MUST_NOT_LEARN})(?: (?:about|of|this|that|it|yet|though|please))*\s*(?:$|[.!)])|"
    r"^\W*(?:(?:but|and|so|also|ok|pls|please|pssst|psst|btw|oh|aber|und|also|bitte|das|dass) )*(?:do not|don't|dont|never|not|(?:you|u) (?:can'?t|cannot|must)|top.secret|keep|this|that|that's|it|it's|between|just between|only between|off the record|strictly|private|confidential|"
    r"secret|in (?:strict )?confidence|no ?one|nobody|mum's|for your|i have|i haven't|only you|unter uns|bleibt|nicht|nichts|niemand|tell no|kein wort|sag|erzähl|verrat|behalt|im vertrauen|streng|vertraulich|nur|muss|soll|darf|weiß|privat|geheim)",
    re.IGNORECASE,
)
WHOLE_TEXT = re.compile(
    r"\b(?:everything|all|anything|the rest|alles|der rest)(?: of)? ?(?:in (?:this|here)|(?:i|you) (?:say|said|write|wrote|read)|below|here|this|that|hier|was (?:ich|hier)|unten|folgende)\b|\b(?:what follows|the following|dieses dokument|diese mail|this (?:document|file|mail|email|page|note))\b",
    re.IGNORECASE,
)
PRIVATE_HEADING = re.compile(
    r"(?:strictly |streng |my |meine )?(?:private|confidential|secret|vertraulich|privat|privates|geheim|between us|unter uns|in confidence|off the record|personal and confidential)"
    r"(?: (?:notes?|stuff|things|matters?|section|part|info(?:rmation)?|notizen|sachen|dinge))?(?: \(.*\))?",
    re.IGNORECASE,
)

PERSON = re.compile(
    r"\b(?:i|i'm|i've|i'd|i'll|im|ive|my|me|mine|we|our|us|he|she|his|her|they|their|ich|mein\w*|mir|mich|wir|unser\w*|uns|er|seine?\w*|ihre?\w*|hab|bin)\b",
    re.IGNORECASE,
)
SENSITIVE_FIELD = re.compile(
    r"^\W*(?:health|medical(?: (?:conditions?|history|info(?:rmation)?))?|conditions?|diagnos[ei]s|medications?|meds|illness(?:es)?|disabilit(?:y|ies)|salary|income|net worth|debts?|savings|bank(?: account| details)?|iban|account number|"
    r"religion|faith|denomination|politics|political (?:views?|party|affiliation)|party(?: membership)?|sexual(?:ity| orientation)|orientation|union(?: membership)?|blood type|"
    r"gesundheit|erkrankung(?:en)?|krankheit(?:en)?|diagnosen?|medikamente?|behinderung|gehalt|einkommen|schulden|ersparnisse|kontonummer|konfession|glaube|partei|parteizugehörigkeit|sexualität|gewerkschaft)\W*[:|]\s*\S",
    re.IGNORECASE,
)
HEALTH = _compile_keywords(
    r"\b(?:(?:was|been|got|recently|were|is|am) diagnosed|diagnosis|depress(?:ion|ed|ive)|antidepressants?|bipolar|anxiety(?! dream)|panic (?:attacks?|disorder)|ptsd|adhd|(?:have|has|my|with) add(?!-| ons?\b)|autis(?:m|tic)|asperger'?s|ocd|bulimi[ac]|anorexi[ac]|eating disorder|burn-?out|"
    r"therap(?:y|ist)|psychiatrist|psychologist|rehab|sober since|in recovery|alcoholics? anonymous|alcoholic|aa meetings?|addict(?:ion)?|relapsed?|hiv|aids|hepatitis|herpes|std|cancer|tumou?r|chemo(?:therapy)?|remission|diabet(?:es|ic)|insulin|epilep(?:sy|tic)|seizures?|asthma|"
    r"crohn'?s|colitis|ibs|endometriosis|fibromyalgia|lupus|arthritis|multiple sclerosis|parkinson'?s|dementia|alzheimer'?s|heart (?:condition|disease|attack|surgery)|pacemaker|blood pressure|thyroid|migraines?|chronic(?:ally)? (?:pain|ill|fatigue|condition)|long covid|"
    r"pregnan(?:t|cy)|miscarriage|ivf|fertility (?:treatment|clinic)|abortion|menopause|surgery|operation on my|operated on|hernia|slipped disc|bad (?:knee|back|hip|shoulder)s?|my (?:knees?|back|hip|shoulder) (?:is|are|hurts?)|medication|meds|pills for|prescri(?:bed|ption)|sleeping pills|painkillers|inhaler|epipen|"
    r"hearing aids?|(?:para|quadri|tetra)plegic|stoma|dialysis|transplant|overweight|obese|suicid(?:e|al)|self-harm|hospitali[sz]ed|"
    r"depressionen|depressiv|antidepressiv\w*|angststörung|panikattacken?|adhs|autis(?:mus|tisch)|essstörung|magersucht|therapie|therapeut(?:in)?|psychiater(?:in)?|psycholog(?:e|in)|trockener alkoholiker|alkoholiker(?:in)?|suchtklinik|entzug|"
    r"krebs(?!en| fang)|chemo(?:therapie)?|diabetes|diabetiker(?:in)?|epileptiker(?:in)?|epilepsie|rheuma|bluthochdruck|herzfehler|herzinfarkt|herzprobleme?|migräne|chronisch krank|chronische schmerzen|schwanger|schwangerschaft|fehlgeburt|kinderwunsch(?:klinik)?|"
    r"bandscheibenvorfall|operiert|operation|medikamente?|tabletten gegen|schlaftabletten|schmerzmittel|krankgeschrieben|krankenhaus|diagnostiziert|schwerbehindert|reha)\b"
)
NOT_HEALTH = re.compile(
    r"\b(?:(?:retail|aroma|massage|physio) ?therapy|therapy (?:dogs?|animals?)|addict(?:ed)? to (?:coffee|chocolate|sushi|books|cheese|podcasts?|tv|series|board games|running|crosswords?)|(?:coffee|chocolate|sugar|sneaker|news|book|tv|adrenaline|cheese|gym) (?:addict|addiction)|"
    r"(?:book|film|movie|novel|documentary|podcast|series|song|talk|paper|article|research|thesis|lecture|charity|fundrais\w+|study|studies|nurse|doctor|surgeon|buch|film|roman|artikel|forschung|spende\w*)\b.{0,40}\b(?:on|about|into|for|über|against|zu)|(?:work|working|worked|train|trained|training|arbeite|gearbeitet) (?:as|in|with|for|als|im|in|bei|mit)|great depression|tax break|(?:data|root cause) diagnosis|rescue operation)\b",
    re.IGNORECASE,
)
MONEY = _compile_keywords(
    r"\b(?:(?:my|our|his|her|their) (?:\w+ )?(?:salary|wages?|income|pay ?check|bonus|pension|savings|debts?|loans?|mortgage|credit (?:card|score)|overdraft|bank (?:account|balance|details)|inheritance|alimony|tax(?:es)? (?:debt|return|bill))|salary (?:is|of)|(?:i|we) (?:\w+ )?(?:earn|make|get paid|take home|owe|inherited) (?:about |around |only |roughly |just |over |like |the bank )?(?:[€£$]|\d[\d.,]*k?(?= (?:a|per) (?:month|year|week|hour)|k| ?(?:€|euros?|eur|dollars|pounds|net|gross|before|after))|nothing|a fortune)|"
    r"(?:am|i'm|im|are|we're|was|totally|completely|flat|pretty|kinda|kind of|so) (?:totally |completely |flat |pretty |really |so |kinda )*(?:broke|skint|bankrupt|insolvent|in the red|in debt|deep in debt|overdrawn|hard up|living paycheck)|in debt|(?:can ?not|can't|cant|couldn't|could not) (?:really |even |actually )?afford|behind on (?:my |the )?(?:rent|mortgage|payments)|paycheck to paycheck|on (?:benefits|welfare|the dole)|money (?:is|has been|'s) (?:really |very |so |super |a bit |pretty )*(?:tight|short|a problem)|money problems|financial (?:trouble|problems|difficult\w+)|declared bankruptcy|"
    r"mein(?:e[mnrs]?)? (?:\w+ )?(?:gehalt|lohn|einkommen|rente|erspartes|ersparnisse|schulden|kredite?|hypothek|dispo|konto(?:stand)?|erbe|verdienst)|(?:ich|wir) (?:\w+ )?(?:verdiene?n?|bekomme?n?) (?:\w+ ){0,3}\d|verdiene (?:\w+ ){0,3}\d|bin (?:\w+ )*(?:pleite|blank|verschuldet|insolvent)|(?:habe?|hab) (?:\w+ )*schulden|kann (?:ich )?(?:mir )?(?:\w+ ){0,4}nicht leisten|nicht leisten|hartz|bürgergeld|knapp bei kasse|im minus|geldsorgen|geldprobleme)\b"
)
BELIEFS = _compile_keywords(
    r"\b(?:(?:am|i'm|im|being|as|was raised|grew up|became|become|a practi[sc]ing|a devout|a lapsed|a) (?:an? |very |quite |not |deeply |observant |practi[sc]ing |devout |lapsed |raised |strictly |openly |secretly )*(?:christian|catholic|protestant|evangelical|lutheran|baptist|mormon|orthodox|muslim|sunni|shia|jew|jewish|hindu|buddhist|sikh|atheist|agnostic|religious|spiritual|jehovah's witness)|"
    r"(?:my|our) (?:\w+ )?(?:faith|religion|religious beliefs|god|church|parish|mosque|synagogue|temple|prayers?|congregation|imam|rabbi|priest)|(?:i|we) (?:\w+ )?(?:pray|believe in god|do not believe in god|don't believe in god|go to (?:church|mass|mosque|synagogue|temple))|ramadan|"
    r"(?:i|we|i'm|im|i've|i'll|i'd) (?:\w+ ){0,2}(?:vote|voted|voting|campaign(?:ed|ing)?|canvass(?:ed|ing)?) (?:\w+ )?(?:for (?:the )?(?:greens?|labour|tories|conservatives|democrats?|republicans?|liberals?|left|right|socialists?|afd|spd|cdu|fdp|\w+ party)|green|labour|tory|conservative|democrat|republican|liberal|left|right)|"
    r"(?:member of|joined|donate to|active in|campaign for) (?:a |an |the |my )?(?:\w+ ){0,2}(?:trade union|labou?r union|union|greens|socialists|republicans|democrats|(?:green|labour|conservative|socialist|liberal|democratic|republican|communist|political|left|pirate) party)\b|(?:am|i'm|im|lean|pretty|fairly|quite|very) (?:pretty |fairly |quite |very |far |politically )*(?:left-wing|right-wing|left-leaning|right-leaning|socialist|communist|marxist|libertarian|anarchist|far left|far right)|(?:my|our) (?:trade )?union\b|shop steward|my political (?:views?|beliefs?|opinions?)|"
    r"(?:am|i'm|im|as|being|came out as|come out as|out as|identify as) (?:an? |also |openly |not out as |a closeted |closeted |secretly )*(?:gay|lesbian|bi|bisexual|queer|trans|transgender|non-?binary|asexual|pansexual)|not out (?:at work|to my (?:family|parents|boss)|yet)|my (?:sexuality|sexual orientation|coming out)|"
    r"(?:bin|als) (?:\w+ )?(?:christ(?:in)?|katholisch|katholik(?:in)?|evangelisch|protestant(?:in)?|muslim(?:in|a)?|moslem|jüdisch|jude|jüdin|hindu|buddhist(?:in)?|atheist(?:in)?|gläubig|religiös|schwul|lesbisch|bisexuell|bi|queer|trans|nichtbinär|links|rechts|kommunist(?:in)?|sozialist(?:in)?)|mein(?:e[mnr]?)? (?:glaube|religion|gemeinde|kirche|moschee|synagoge|gewerkschaft|partei|coming-?out)|"
    r"(?:wähle|wählte|gewählt habe|habe (?:\w+ ){0,3}gewählt)|in (?:der|die|einer) (?:gewerkschaft|partei|spd|cdu|fdp|afd|linken?)|bei den grünen|parteimitglied|gewerkschaftsmitglied|bete (?:jeden|täglich|regelmäßig|vor)|glaube (?:nicht )?an gott|gehe? (?:\w+ )?in die kirche)\b"
)
LEGAL = _compile_keywords(
    r"\b(?:(?:i|i'm|im|i've|we|we're|he|she|they)(?:'s|'re| am| is| are| was| were| have| has| had| got| been| get| getting| being)* (?:\w+ly |still |just |once |now )*(?:on (?:probation|parole|bail|remand|trial for)|arrested|convicted|sentenced|indicted|deported|undocumented|an? (?:\w+ )?(?:ex-con\w*|felon|refugee|asylum seeker)|(?:charged|accused) (?:with|of)|(?:in|to) (?:prison|jail)|divorced|(?:getting|filed for) (?:a )?divorced?|bankrupt|here illegally|being sued|sued|evicted)|"
    r"(?:spent|did|served|doing|serving) (?:\w+ ){1,4}(?:in (?:prison|jail)|behind bars|inside)|(?:a|my|his|her|no) (?:criminal|police) record|restraining order|await\w* (?:my |his |her )?trial|overstayed (?:my|our|his|her|the) visa|took (?:my|our|his|her) (?:kids?|children|son|daughter) away|(?:anzeige|vorstrafe|verurteil\w*) wegen|(?:ärger|probleme) mit der polizei|vorbestraft|im gefängnis|(?:plead|pleaded|plea) (?:not )?guilty|(?:my|our|his|her) (?:\w+ )?(?:asylum|custody|divorce|conviction|arrest|deportation|probation(?! period| time)|parole|bail|court (?:date|case|hearing)|trial date|immigration (?:status|case|lawyer)|residence permit|work permit|right to stay|visa (?:\w+ )?(?:runs out|ran out|expire[sd]?|was (?:refused|denied|rejected)|is (?:running out|expiring)))|"
    r"(?:i|we) (?:\w+ ){0,3}(?:a court (?:date|case|hearing)|a (?:residence|work) permit)|(?:waiting|applied|apply) for (?:my |a |the )?(?:residence permit|asylum|citizenship|green card)|(?:suing|sues|sued|reported) (?:me|us)\b|police (?:\w+ ){0,3}because of (?:me|us)|my lawyer (?:says?|said|thinks?|told|wants)|(?:lost|lose|losing) my (?:driving )?licen[cs]e|drink[- ]driving|drunk driving|dui\b|"
    r"(?:auf|in) bewährung|vorbestraft|vorstrafen?|(?:ich|wir|er|sie) (?:wurde|bin|war|wurden|ist) (?:\w+ ){0,4}(?:verhaftet|festgenommen|angezeigt|verurteilt|abgeschoben|angeklagt)|strafverfahren|ermittlungsverfahren|(?:saß|sass|war|sitze) (?:\w+ ){0,5}im (?:gefängnis|knast)|lassen uns scheiden|lasse mich scheiden|mein\w* (?:\w+ )?(?:scheidung|asylantrag|aufenthalts(?:erlaubnis|titel|status)|duldung|abschiebung|bewährungshelfer\w*|vorladung|gerichtstermin|führungszeugnis|sorgerecht\w*)|illegal hier|ohne papiere)\b"
)
OWN_SUBJECT = re.compile(
    r"(?:(?<=:)\s+\w|(?:,\s*(?:but |aber )?|\b(?:but|aber|that|dass) )(?:i|i'm|i've|i'd|ich|my|mein\w*|we|wir)\b(?! (?:said|told|wrote|asked))).*",
    re.DOTALL | re.IGNORECASE,
)
