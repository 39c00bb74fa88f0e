"""Ray 2.60 pickles a twin's profile in another thread, while the twin goes on reading it."""

import pickle
from io import BytesIO
from typing import override

from parley.profile.entries import ProfileEntry
from parley.profile.tastes import Preference
from tests.profiles import make_entry, make_profile


def test_a_profile_can_be_read_while_it_is_pickled() -> None:
    profile = make_profile(make_entry(Preference(subject="tea", score=1)))

    class InterruptedPickler(pickle.Pickler):
        @override
        def persistent_id(self, part: object) -> None:
            if isinstance(part, ProfileEntry):
                assert profile.current

    pickled = BytesIO()
    InterruptedPickler(pickled).dump(profile)

    assert pickle.loads(pickled.getvalue()).current == profile.current
