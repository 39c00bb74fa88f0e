"""What a room counts as being about."""

import pytest

from negotiation.questions.understanding import describe_understanding
from offline.text.topics import find_topics, find_topics_by_list
from tests.unit.matching.keyless import make_question
from tests.unit.parley.questions import configure


@pytest.mark.parametrize(
    ("question", "topics"),
    [
        ("Film for Friday - Paddington 3 / Alien / Knives Out", ""),
        ("Which film: Chicken Run or Alien?", ""),
        ("React Native, Flutter or just a PWA?", ""),
        ("Name for the pub quiz team: Quizzly Bears or Les Quizerables?", ""),
        ("Sage green or off-white?", ""),
        ("Can we move standup from 9 to 10:30?", ""),
        ("Who cooks and who washes up?", ""),
        ("What shall we eat?", "food"),
        ("Dinner on Thursday, Friday or Saturday?", "food"),
        ("Ndole or pizza?", "food"),
        ("Chicken or tofu?", "food"),
        ("Shall we cook peanut stew?", "food"),
        ("Dinner: Roma or Lotus?", "food place"),
        ("Pizza night: Luigi's or Mario's?", "food place"),
        ("Which pub: The Red Lion or The Crown?", "food place"),
        ("Birthday gift: Kindle or Fitbit?", ""),
        ("Python or Rust?", ""),
        ("Which one shall we take: Python or Rust?", ""),
        ("Which design shall we take: Ana's or Ben's?", ""),
        ("Should we have a code freeze?", ""),
        ("Which one shall we take: Zarzuela or Neither?", "food place"),
        ("Luigi's or Wagamama?", "food place"),
        ("Offsite: The Cellar or Riverside Pavilion?", "place"),
        ("The Loft or Zibbo?", "place"),
        ("Bowling or a board game?", "place"),
        ("Cottage or camping?", "place"),
        ("Which hotel shall we pick: Ritz or Savoy?", "place"),
        ("Any ideas for what to do on Cleo's birthday?", "place"),
        ("Should we go hiking on Saturday?", "place"),
        ("Mia's (no lift) or Tom's?", "place"),
    ],
)
def test_the_question_and_its_options_tell_the_topics(question: str, topics: str) -> None:
    config = configure(question)
    assert config.question.topics == describe_understanding(config).topics == tuple(topics.split())


def test_a_later_option_can_add_a_topic() -> None:
    assert find_topics(make_question("Alien", "Up", "Curry", text="Alien or Up?")) == ("food",)


def test_a_menu_and_an_activity_keep_their_own_topics() -> None:
    listed = {"menu": ("Pizza", "Ndole"), "afterwards": ("Bowling", "Zorbing"), "extra": ("Zibbo", "Zabbo")}
    lists = [{"name": name, "options": labels} for name, labels in listed.items()]
    found = find_topics_by_list(configure("Saturday", lists=lists).question)
    assert found == {"menu": ("food",), "afterwards": ("place",), "extra": ("food", "place")}
