"""The English stop words that keyword search ignores."""

_FUNCTION_WORDS = """
    a about above after again against all also am an and any are as at be because been before being below between
    both but by can cant could did didnt do does doesnt doing dont down during each few for from further get got had
    has have having he her here hers herself him himself his how i if im in into is isnt it its itself ive just like
    me more most my myself no nor not of off on once only or other ought our ours ourselves out over own really same
    she should so some such than that thats the their theirs them themselves then there these they this those
    through to too under until up us very was wasnt we were what whats when where which while who whom why will with
    would yes you your youre yours yourself yourselves
"""
STOP_WORDS = frozenset(_FUNCTION_WORDS.split())
