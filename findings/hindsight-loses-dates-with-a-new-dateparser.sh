#!/usr/bin/env bash
# hindsight-api-slim 1.1.0 with dateparser 1.5.1, which a fresh install gets: recall ignores the day in a question.
#
# "on 5 March 2024", "on 2024-03-05" and "3 days ago" should each give its temporal search a day, and do with dateparser
# 1.4.3. Hindsight allows any version from 1.4.2, but calls the internal `search_parse`, which now returns triples
# instead of pairs. It logs a warning, and answers without the temporal search. Its own patterns, as for "yesterday", still work.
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
cat >ask.py <<'PYTHON'
from datetime import datetime
from importlib.metadata import version

from hindsight_api.engine.search.temporal_extraction import extract_temporal_constraint

for words in ("on 5 March 2024", "on 2024-03-05", "3 days ago", "yesterday"):
    period = extract_temporal_constraint(f"What did Ana cook {words}?", datetime(2026, 6, 10))
    print(f"dateparser {version('dateparser')}  {words}: {period and period[0].date()}")
    assert bool(period) == (version("dateparser") == "1.4.3" or words == "yesterday"), "it has changed"
PYTHON
venv/bin/python ask.py
install dateparser==1.5.1
venv/bin/python ask.py
