"""How cues count beside what the words of the card say (pure). They lift no veto; no guess outdoes what is plain."""

from collections.abc import Callable, Iterator, Sequence

from actors.matching.availability import statements
from actors.matching.preference_match import Impression, of_wish
from parley.ballots import Stance, Veto
from parley.preferences import Cue, Cues, KnownPreference, PreferenceCard, PreferenceKind

_LOOSE = 0.5  # `sure` up to which an impression rests on a likeness
_OPINION = 0.35  # weight from which the card is not silent
_FAINT = 0.15  # weight below which a likeness is dropped: in a runoff a hair's breadth is a whole vote
_FOR, _AGAINST = 0.4, 0.55  # what a mention counts: things are named kindly far more often than they are wished for
_FADING = 0.7  # each mention beside the next


def with_doubts(card: PreferenceCard, cues: Cues | None, judged: Callable[[PreferenceCard], Stance]) -> Stance:
    """Of all that rule the thing out, the veto that is cast is the one least in doubt."""
    stance, doubts = judged(card), cues.doubts if cues else {}
    if stance.veto is None or stance.veto.evidence_id not in doubts:
        return stance
    for most in (0, *sorted(doubts.values())):
        entries = tuple(each for each in card.preferences if doubts.get(each.evidence_id, 0) <= most)
        if veto := judged(card.model_copy(update={"preferences": entries})).veto:
            return stance.model_copy(update={"veto": veto.model_copy(update={"doubt": most})})
    return stance


def with_cues(found: Sequence[Impression], cues: Cues | None, card: PreferenceCard, label: str) -> list[Impression]:
    """Where a model has read the entries, its word takes the place of likenesses; what is to be asked stays."""
    if cues is None:
        return list(found)
    entries = {known.evidence_id: known for known in card.current}
    found = list(_overruled(found, cues.related or (), card))
    plain = {each.evidence for each in found if each.sure > _LOOSE and abs(each.weight) >= _OPINION} & entries.keys()
    found = [each for each in found if each.sure >= _LOOSE or each.unknown or abs(each.weight) >= _FAINT]
    if cues.related is not None:
        heard = [cue for cue in cues.related if cue.vetoes or (cue.weight and cue.evidence not in plain)]
        found = [each for each in found if each.sure > _LOOSE or each.unknown]
        found = [each._replace(weight=each.weight / 4) if each.sure < _LOOSE else each for each in found]
        found += [_related(cue, entries.get(cue.evidence), label) for cue in heard]
    said = [entries[each].preference for each in plain]
    welcome = [each.valid_from for each in said if each.polarity > 0]
    hindrances = [cue for cue in cues.guessed if cue.hinders and all(at <= cue.said_at for at in welcome)]
    if doubt := min((cue.weight for cue in hindrances), default=0):  # what may be impossible is the less welcome
        found = [each._replace(weight=each.weight * (1 + doubt)) if each.weight > 0 else each for each in found]
    things = [cue for cue in cues.guessed if not cue.hinders]
    silent = all(each.kind is PreferenceKind.AVAILABILITY for each in said)
    return [*found, *(_doubt(cue, label) for cue in hindrances), *_guesses(things if silent else ())]


def _overruled(found: Sequence[Impression], related: Sequence[Cue], card: PreferenceCard) -> Iterator[Impression]:
    """A match of words that the model passed over counts a quarter, a liking that it turns round nothing.

    Vetoes, times and what is to be asked stay as they are; and no option talks itself out of a dislike.
    """
    times = {each.known.evidence_id for each in statements(card)} if related else set[str]()
    told = {cue.evidence: cue.weight for cue in related if cue.evidence not in times}
    for each in found:
        weight = told.get(each.evidence)
        if weight is None or each.veto or each.unknown:
            yield each
        elif not weight < 0 < each.weight:
            yield each if weight else each._replace(weight=each.weight / 4)


def _doubt(cue: Cue, label: str) -> Impression:
    """The room asks its person, whose no is a veto."""
    return Impression(cue.weight, 0.4, cue.evidence, unknown=f"whether {label} is possible", guess=True)


def _guesses(cues: Sequence[Cue]) -> Iterator[Impression]:
    for age, cue in enumerate(reversed(cues)):
        weight = (_FOR if cue.weight > 0 else _AGAINST) * _FADING**age * cue.weight
        yield Impression(weight, 0.3 * abs(cue.weight), cue.evidence, guess=True)


def _related(cue: Cue, known: KnownPreference | None, label: str) -> Impression:
    if known is None:
        return _doubt(cue, label) if cue.weight == -1 else Impression(cue.weight, 0.5, cue.evidence)
    kind = known.preference.kind
    if cue.vetoes and kind is PreferenceKind.AVAILABILITY:
        veto = Veto(kind="calendar", evidence_id=cue.evidence, reason="not free at that time")
        return Impression(-1.0, 0.9, cue.evidence, "is not free then", veto=veto)
    if cue.vetoes:
        veto = Veto(kind="dealbreaker", evidence_id=cue.evidence, reason="a dealbreaker")
        return Impression(-1.0, 0.9, cue.evidence, "cannot accept it", veto=veto)
    if cue.weight == -1:
        return _doubt(cue, label)._replace(sure=0.7, reason="is wary of it", guess=False)
    if kind in (PreferenceKind.LIKE, PreferenceKind.DISLIKE, PreferenceKind.INTEREST):
        return of_wish(known, cue.weight, 0.7)
    return Impression(cue.weight, 0.7, cue.evidence, "finds it suitable" if cue.weight > 0 else "is wary of it")
