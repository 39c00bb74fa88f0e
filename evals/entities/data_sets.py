"""The datasets of `evals ner`, and the mapping of their labels to common types.

All use a CoNLL format: one token per line with a BIO label, and a blank line between sentences.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

TYPES = ("person", "organisation", "place")

_CONLL_TYPES = {"PER": "person", "ORG": "organisation", "LOC": "place"}
_WNUT_TYPES = {
    "person": "person",
    "location": "place",
    "corporation": "organisation",
    "group": "organisation",
    "creative-work": "work",
    "product": "product",
}
_CROSSNER_TYPES = {
    **dict.fromkeys(("person", "politician", "writer", "musicalartist", "scientist", "researcher"), "person"),
    **dict.fromkeys(("organisation", "politicalparty", "band", "university"), "organisation"),
    **dict.fromkeys(("location", "country"), "place"),
    **dict.fromkeys(("book", "poem", "album", "song", "magazine", "academicjournal"), "work"),
    **dict.fromkeys(("event", "election", "conference"), "event"),
    "product": "product",
}


@dataclass(frozen=True)
class LabelledSentence:
    """A tokenised sentence with its gold entities.

    Attributes:
        tokens: The tokens.
        spans: Token ranges [start, end), each with one of `TYPES`, "work", "event", "product" or "other".
    """

    tokens: tuple[str, ...]
    spans: tuple[tuple[int, int, str], ...]

    @property
    def text(self) -> str:
        """The tokens joined by spaces."""
        return " ".join(self.tokens)

    @property
    def token_offsets(self) -> list[tuple[int, int]]:
        """Each token's character range [start, end) in `text`."""
        position = 0
        offsets: list[tuple[int, int]] = []
        for token in self.tokens:
            offsets.append((position, position + len(token)))
            position += len(token) + 1
        return offsets


@dataclass(frozen=True)
class NerDataset:
    """The location and format of a dataset.

    Attributes:
        name: Its display name.
        files: Candidate paths by split, relative to `--data`.
        types: The common type for each of its labels.
        tweets: Whether it consists of tweets.
        token: The index of the token column.
        label: The index of the label column.
    """

    name: str
    files: Mapping[str, Sequence[str]]
    types: Mapping[str, str]
    tweets: bool = False
    token: int = 0
    label: int = 1


_DOMAINS = ("ai", "literature", "music", "politics", "science")

DATASETS = (
    NerDataset(
        "UNER-EWT",
        {
            "dev": ("uner_english_ewt/en_ewt-ud-dev.iob2",),
            "test": ("uner_english_ewt/en_ewt-ud-test.iob2",),
        },
        _CONLL_TYPES,
        token=1,
        label=2,
    ),
    *(
        NerDataset(
            f"CrossNER {domain}",
            {part: (f"crossner/{domain}/{part}.txt",) for part in ("train", "dev", "test")},
            _CROSSNER_TYPES,
        )
        for domain in _DOMAINS
    ),
    NerDataset(
        "Broad Twitter",
        {part: (f"broad_twitter_corpus/splits/btc.{part}",) for part in ("train", "dev", "test")},
        _CONLL_TYPES,
        tweets=True,
    ),
    NerDataset(
        "WNUT-17",
        {
            "train": ("wnut17/wnut17train.conll",),
            "dev": ("wnut17/emerging.dev.conll",),
            "test": ("wnut17/emerging.test.annotated", "wnut17/emerging.test.conll"),
        },
        _WNUT_TYPES,
        tweets=True,
    ),
)


def read_split(folder: Path, dataset: NerDataset, split: str) -> list[LabelledSentence]:
    """Return a split's sentences, or none if its file is missing. Raise `ValueError` if it is invalid."""
    for name in dataset.files.get(split, ()):
        file = folder / name
        if file.exists():
            try:
                text = file.read_text(encoding="utf-8")
            except (OSError, UnicodeDecodeError) as cause:
                raise ValueError(f"{file} cannot be read: {cause}") from cause
            return list(parse_conll(text, dataset, str(file)))
    return []


def parse_conll(text: str, dataset: NerDataset, name: str = "") -> Iterator[LabelledSentence]:
    """Yield the sentences of a CoNLL text. Raise `ValueError`, citing file `name`, for a short line."""
    tokens: list[str] = []
    labels: list[str] = []
    for number, line in enumerate([*text.split("\n"), ""], start=1):
        if not line.strip():
            if tokens:
                yield _build_sentence(tokens, labels, dataset)
            tokens = []
            labels = []
            continue
        if dataset.token and line.startswith("#"):  # a comment, where lines are numbered
            continue

        columns = line.rstrip("\r").split("\t") if "\t" in line else line.split()
        if len(columns) <= max(dataset.token, dataset.label):
            raise ValueError(f"{name} line {number} is not in the format of {dataset.name}: {line[:60]!r}")
        # A blank inside a token would look like two of them.
        tokens.append("_".join(columns[dataset.token].split()) or "_")
        labels.append(columns[dataset.label].strip())


def _build_sentence(tokens: Sequence[str], labels: Sequence[str], dataset: NerDataset) -> LabelledSentence:
    """Build a sentence from its tokens, joining their BIO labels into typed spans."""
    spans: list[tuple[int, int, str]] = []
    for position, label in enumerate(labels):
        mark, _, name = label.partition("-")
        if mark not in ("B", "I"):
            continue

        kind = dataset.types.get(name, "other")
        continues = mark == "I" and spans and spans[-1][1] == position and labels[position - 1][2:] == name
        if continues:
            spans[-1] = (spans[-1][0], position + 1, kind)
        else:
            spans.append((position, position + 1, kind))
    return LabelledSentence(tuple(tokens), tuple(spans))
