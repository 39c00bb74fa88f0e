"""Generate reproducible, diary-like Markdown of any size.

It has dated entries, lists and occasional preferences. Invented words make every paragraph unique, so no cache can skip
parsing, embedding or storing it.
"""

import random

_VOCABULARY = """
onset: b br c cl d dr f fl g gr h k l m n p pl pr r s sh st t tr v w
vowel: a e i o u ai ea ee io ou
coda: l m n r s st nd ck th - -
person: Ana Ben Chloe Dev Emil Farah Goran Hana Ines Jonas Kira Luca Mia Noor Oskar Petra Rui Sofia Tom Vera
place: Porto Lisbon Berlin Graz Lyon Bergen Cork Turin Split Ghent Seville Aarhus Basel Leeds Tartu Varna
thing: bicycle kitchen garden bridge harbour ferry library mountain river workshop orchestra bakery balcony lighthouse
thing: market museum orchard sweater lantern notebook telescope violin kayak blanket teapot ladder compass drawer window
verb: carried painted borrowed repaired remembered followed measured opened planned sketched visited watched
adjective: quiet heavy narrow bright crooked patient early wooden salty distant polite unusual yellow damp
dish: lentil_soup grilled_sardines mushroom_risotto apple_cake pumpkin_curry rye_bread goat_cheese lamb_stew plum_jam
dish: pickled_beetroot black_coffee mint_tea pear_tart potato_salad fried_rice walnut_bread fish_pie bean_chili
"""
_PREFERENCES = (
    "I love {0}.",
    "I don't like {0}.",
    "I would rather have {0} than {1}.",
    "I can't stand {0}.",
    "I really enjoy {0} on a Sunday.",
    "I'm interested in {0}.",
    "Since March I prefer {0} to {1}.",
)
_QUESTIONS = ("Do I like {adjective} {dish}?", "Who {verb} the {thing} in {place}?")
_FRAMES = (
    "{person} {verb} the {adjective} {thing} near {place} before the {word} came back.",
    "In {place} we {verb} a {thing} that {person} had called {word}.",
    "Nobody had told {person} that the {thing} of {place} was so {adjective}, and the {word} was gone.",
    "There is a {adjective} {thing} behind the {thing2}, where {person} once {verb} a {word} for {number} euros.",
    "On the way to {place} the {adjective} {word} stood beside the {thing}, and it rained for {number} hours.",
    "Was it {person} who {verb} the {word}, or did the {thing} simply stay {adjective}?",
    "The {word} from {place} arrived {number} days late; {person} {verb} it anyway and wrote to {person2}.",
)


def _parse_vocabulary() -> dict[str, list[str]]:
    """Return the words by kind. "-" stands for an empty string and "_" for a space."""
    found: dict[str, list[str]] = {}
    for line in _VOCABULARY.split("\n")[1:-1]:
        kind, words = line.split(": ")
        found.setdefault(kind, []).extend(word.replace("_", " ").strip("-") for word in words.split())
    return found


class ProseGenerator:
    """A seeded text generator with a rolling pool of `words` invented words."""

    def __init__(self, seed: int, words: int = 400) -> None:
        self._rng = random.Random(seed)
        self._vocabulary = _parse_vocabulary()
        self._words = [self.make_word() for _ in range(words)]

    def make_document(self, size: int) -> str:
        """Return a Markdown document of whole dated entries, at least `size` bytes long."""
        parts = [f"# {self.make_word().title()} {self._pick_word('thing')}\n\n"]
        length = len(parts[0])
        while length < size:
            entry = self._make_entry()
            length += len(entry.encode())
            parts.append(entry)
        return "".join(parts)

    def make_preference(self) -> str:
        """Return a first-person sentence that states a like or a dislike."""
        first, second = self._rng.sample(self._vocabulary["dish"], 2)
        return self._pick(_PREFERENCES).format(f"{self.make_word()} {first}", second)

    def make_tastes(self) -> str:
        """Return three sentences: a dish that the writer loves, one they like and one they dislike."""
        return "I love {}. I like {}. I don't like {}.".format(*self.pick_dishes(3))

    def pick_dishes(self, count: int) -> list[str]:
        """Return `count` distinct dish names, at most 18."""
        return self._rng.sample(self._vocabulary["dish"], count)

    def make_question(self) -> str:
        """Return a random question to a twin about a preference or an event."""
        words = {kind: self._pick_word(kind) for kind in ("dish", "thing", "place", "verb", "adjective")}
        return self._pick(_QUESTIONS).format(**words)

    def make_sentence(self) -> str:
        """Return a narrative sentence that states no preference."""
        self._words[self._rng.randrange(len(self._words))] = self.make_word()
        return self._pick(_FRAMES).format(
            person=self._pick_word("person"),
            person2=self._pick_word("person"),
            verb=self._pick_word("verb"),
            adjective=self._pick_word("adjective"),
            thing=self._pick_word("thing"),
            thing2=self._pick_word("thing"),
            place=self._pick_word("place"),
            word=self._pick(self._words),
            number=self._rng.randrange(2, 90),
        )

    def _make_entry(self) -> str:
        """Return a diary entry in Markdown: a date as its heading, paragraphs and sometimes a list."""
        day = f"{self._rng.randrange(2023, 2026)}-{self._rng.randrange(1, 13):02}-{self._rng.randrange(1, 29):02}"
        paragraphs = [self._make_paragraph() for _ in range(self._rng.randrange(2, 5))]
        items = [f"- {self.make_sentence()}" for _ in range(self._rng.randrange(4))]
        listed = ["\n".join(items)] if items else []
        return "\n\n".join([f"## {day}", *paragraphs, *listed]) + "\n\n"

    def _make_paragraph(self) -> str:
        """Return three to seven narrative sentences. One paragraph in five also states a preference."""
        sentences = [self.make_sentence() for _ in range(self._rng.randrange(3, 8))]
        if self._rng.random() < 0.2:
            sentences.insert(self._rng.randrange(len(sentences)), self.make_preference())
        return " ".join(sentences)

    def make_word(self) -> str:
        """Return a new invented word."""
        return "".join(self._pick_word("onset") + self._pick_word("vowel") + self._pick_word("coda") for _ in range(2))

    def _pick_word(self, kind: str) -> str:
        return self._pick(self._vocabulary[kind])

    def _pick[T](self, choices: list[T] | tuple[T, ...]) -> T:
        return choices[self._rng.randrange(len(choices))]
