"""NegMAS's stacked alternating offers on the games of `bench random-utilities`: JSON in, JSON out.

NegMAS is AGPL: this runs in an environment of its own, and nothing of Parley imports it.
"""

import json
import random
import sys

import numpy as np
from negmas import AspirationNegotiator, LinearAdditiveUtilityFunction, SAOMechanism, make_issue

ROUNDS = 100


def negotiate(points: list[list[list[float]]]) -> dict[str, object]:
    """Play one game and return the `deal` (a value index per issue, or None) and the number of `offers`.

    Args:
        points: Utilities indexed by person, issue and value. A dealbreaker scores worse than no deal.
    """
    issues = [make_issue(len(values), name=f"issue{index}") for index, values in enumerate(points[0])]
    session = SAOMechanism(issues=issues, n_steps=ROUNDS)
    for person_points in points:
        values = [dict(enumerate(row)) for row in person_points]
        utility = LinearAdditiveUtilityFunction(
            values, weights=[1.0] * len(person_points), issues=issues, reserved_value=0.0
        )
        session.add(AspirationNegotiator(), ufun=utility)
    agreement = session.run().agreement
    return {"deal": agreement and [int(value) for value in agreement], "offers": len(session.trace)}


if __name__ == "__main__":
    for line in sys.stdin:
        random.seed(0)
        np.random.seed(0)
        print(json.dumps(negotiate(json.loads(line))), flush=True)
