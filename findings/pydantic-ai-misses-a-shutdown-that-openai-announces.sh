#!/usr/bin/env bash
# pydantic-ai-slim 2.85.0, with openai 3.76.1: a model's profile has its provider's shutdown notice, but not the one for
# gpt-4o-mini and gpt-4.1-mini, which the OpenAI SDK beside it dates 2027-01-14. So no notice does not mean no shutdown.
# Seen: "gpt-4.1-nano 2026-10-23 2026-10-23", then "gpt-4o-mini 2027-01-14 None" and "gpt-4.1-mini 2027-01-14 None".
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
python3.12 -m venv venv
venv/bin/pip install --quiet --disable-pip-version-check 'pydantic-ai-slim[openai]==2.85.0' openai==3.76.1
venv/bin/python - <<'PYTHON'
import inspect
import re

from openai.types.shared import chat_model
from pydantic_ai.models.openai import OpenAIResponsesModel
from pydantic_ai.providers.openai import OpenAIProvider

notices = re.findall(r"- ([^:]+): Announced shutdown date: ([-\d]+)", " ".join(inspect.getsource(chat_model).split()))
seen = []
for name in ("gpt-4.1-nano", "gpt-4o-mini", "gpt-4.1-mini"):
    [announced] = [day for names, day in notices if f'"{name}"' in names]
    known = OpenAIResponsesModel(name, provider=OpenAIProvider(api_key="none")).profile.get("deprecation")
    seen.append((announced, known and str(known.retirement_date)))
    print(name, *seen[-1])
assert seen == [("2026-10-23", "2026-10-23"), ("2027-01-14", None), ("2027-01-14", None)]
PYTHON
