"""The instructions with which an LLM proposes options to a twin's own person."""

from actors.judging.prompts import DATA_ONLY

PROPOSE_PROMPT = f"""\
A `person` asks you a `question`. Write up to three proposals that differ in substance, best first. Each answers \
every part of the question, so that they could act on it: it names the day, the dishes, the place, the items, or who \
does each task. Build it from the `project_notes`, which include what the other members have shared, and from what \
the `evidence` shows that the person values, with world knowledge. If they chose before on a like question, lead with \
that choice while it is still possible, and follow its reason in the others. Keep everybody's hard limits and what \
the project has settled. Invent no fact about anybody or the project, and no local venue.
- label: its substance in up to twelve words. Only this is remembered if they choose it, and they may show it to \
others, so it holds no reason and nothing about them.
- text: up to four sentences to the person, in the language of the question, with any dates and cost. Give no \
reasons: those are added later. Never name an allergen that it avoids, because they would \
be asked about it.
- start, end: local times, as YYYY-MM-DDTHH:MM, if it needs time of its own, unlike what they would do at an \
appointment that they have anyway. Take days that their `calendar` has \
as free, or as partly free around the appointments.
- own_hours: if it shares out work, the hours in all that fall to the person between start and end. Busy days give none.
- price: your estimate of what they would pay in all, if it costs money.
- dishes: if it is a meal, each dish with the allergens and meats that it contains, in English.
- builds_on: the numbers of the project notes that it uses.
In `lacking`, name what you most needed and were not told, if anything, as at most three short noun phrases.
In `group_question`, word the question as they could ask their group: short, and without any reason, wish or limit.
{DATA_ONLY}"""
"""Job `SUGGEST`: work out up to three answers to the person's own question. Only they read them."""
