"""How long a test waits for something that must happen."""

import os

PATIENCE_S = 300.0 if os.environ.get("CI") else 90.0
"""It only ends a hang, so a test that passes never uses it up.

In CI, several servers and browsers share two cores, and a step can take ten times as long. A developer would rather
hear of a failure soon.
"""
