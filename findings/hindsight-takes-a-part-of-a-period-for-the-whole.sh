#!/usr/bin/env bash
# hindsight-api-slim 1.1.0: the temporal search of recall looks at days that the question excludes.
#
# It should get the period that is asked for, or none. But the first pattern that matches anywhere in the question wins,
# whatever words surround it, and nothing is logged. Asked on 10 June 2026:
#   the day before yesterday           2026-06-09 to 2026-06-09, which is yesterday
#   in the last week of March 2024     2026-06-01 to 2026-06-07, two years off
#   before March 2024                  2024-03-01 to 2024-03-31
#   between March 2024 and June 2024   2024-03-01 to 2024-03-31
# This runs the step that gives recall its period. Its searches by meaning and by words are separate.
# Takes about a minute. Needs Python 3.12.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
python3.12 -m venv venv
install() { venv/bin/pip install --quiet --disable-pip-version-check --no-compile --no-warn-conflicts "$@"; }
install --no-deps hindsight-api-slim==1.1.0  # and of its many dependencies, those that it imports here
install aiohttp==3.14.5 asyncpg==0.32.0 httpx==0.29.0 json-repair==0.64.11 numpy==2.6.0 obstore==0.12.1 orjson==3.13.0 \
    opentelemetry-exporter-otlp-proto-http==1.46.1 opentelemetry-exporter-prometheus==0.67b1 pgvector==0.5.1 \
    pydantic==2.14.4 python-dotenv==1.2.5 sqlalchemy==2.0.59 greenlet==3.3.2 toktok-rs==0.3.0 dateparser==1.4.3
export HINDSIGHT_API_EMBEDDINGS_PROVIDER=openai HINDSIGHT_API_RERANKER_PROVIDER=rrf  # Neither is called.
venv/bin/python - <<'PYTHON'
from datetime import datetime

from hindsight_api.engine.search.temporal_extraction import extract_temporal_constraint

PERIODS = {
    "the day before yesterday": "2026-06-09 to 2026-06-09",
    "in the last week of March 2024": "2026-06-01 to 2026-06-07",
    "before March 2024": "2024-03-01 to 2024-03-31",
    "between March 2024 and June 2024": "2024-03-01 to 2024-03-31",
}
for words, known in PERIODS.items():
    start, end = extract_temporal_constraint(f"What did Ana cook {words}?", datetime(2026, 6, 10))
    period = f"{start.date()} to {end.date()}"
    print(f"{words:35}{period}")
    assert period == known, "it has changed"
PYTHON
