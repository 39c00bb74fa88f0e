# Start with `make demo` or `make test`. `make help` lists all targets.
SHELL := /bin/bash
.DEFAULT_GOAL := help
unexport PYTHONDONTWRITEBYTECODE
export PYTHONUNBUFFERED := 1
PY := .venv/bin/python
PYTEST := $(PY) -m pytest -n auto --dist loadgroup --no-loadscope-reorder --durations 10
PARLEY := .venv/bin/parley
# This test generates load at a fixed rate, so it must not share the machine with others.
ALONE := tests/e2e/test_chaos.py
QUICK := tests/journeys tests/contracts tests/histories tests/unit
# The make of macOS is too old for this option.
OUTPUT_SYNC := $(if $(filter output-sync,$(.FEATURES)),--output-sync)
NODE_MODULES := node_modules tests/oidc_provider/node_modules tests/axe/node_modules
HAS_JAVA := java --version 2>/dev/null | awk 'NR == 1 { major = $$2 + 0 } END { exit major < 25 }'
HAS_NODE := command -v npm >/dev/null && node -e 'process.exit(parseInt(process.versions.node) >= 26 ? 0 : 1)'

.PHONY: help install extras dev demo test test-core test-slow test-wheel test-image test-open-webui neo4j-for-tests serve stop lint lint-python lint-web check unit-tests neo4j npm-for-tests rebuild client schema lock check-locks doctor my-model pictures load clean reset

help: ## List the targets
	@grep -hE '^[a-z0-9-]+:.*## ' Makefile | sed -E 's/^([a-z0-9-]+):[^#]*## /  make \1\t/' | expand -t 24

.venv/.ready: requirements/base.lock pyproject.toml
	@tools/install.sh $<
	@touch $@

.venv/.dev: requirements.lock pyproject.toml plugins/slack/pyproject.toml
	@tools/install.sh $<
	@.venv/bin/uv pip install --quiet --offline --python .venv --no-deps --no-build-isolation -e plugins/slack
	@touch $@ .venv/.ready

install: .venv/.ready ## Install Parley with its embedded databases into .venv

extras: ## Add every optional feature: connectors, OCR, voice notes, S3 and studies
	@tools/install.sh requirements/extras.lock

dev: .venv/.dev ## Add the extras, the Slack plug-in and the development tools

demo: .venv/.ready ## Watch twins plan a barbecue or, with an LLM, design a dating profile
	@$(PARLEY) demo

test: .venv/.dev ## Test the rules, the stores, and a first visit in a browser
	@$(PYTEST) -m "not slow and not core" $(QUICK)

test-core: .venv/.dev ## Test access, privacy, erasure, upgrades, the demo and two kills on Ray, and the page's main paths
	@$(MAKE) --no-print-directory npm-for-tests
	@$(PYTEST) -m "core and not slow" --ignore tests/unit

test-slow: .venv/.dev ## Test the rest, or one PART=api|page|bot|integration|unit|crashes|benchmarks|packages
ifeq ($(filter-out packages,$(PART)),)
	@$(MAKE) --no-print-directory -j2 $(OUTPUT_SYNC) test-wheel check-locks
endif
ifeq ($(filter-out crashes,$(PART)),)
	@$(PY) -m pytest -q $(ALONE)
endif
ifneq ($(PART),packages)
	@$(MAKE) --no-print-directory neo4j-for-tests npm-for-tests
	@$(PYTEST) -m slow --ignore $(ALONE) $(addprefix --part ,$(PART))
endif

test-wheel: .venv/.dev ## Install from the wheel and from a Git URL, and run the demo, a server and the studies
	@tools/test_wheel.sh

test-image: .venv/.dev ## Build the container image with Buildah, then decide, back up and restore in it (needs root)
	@tests/image/run.sh

test-open-webui: .venv/.dev ## Install Open WebUI into a temporary environment, and chat with twins through it
	@tests/e2e/open_webui/run.sh

neo4j-for-tests: .venv/.dev
	@if $(HAS_JAVA) && command -v mvn >/dev/null; then $(PARLEY) neo4j fetch; \
	elif [ -n "$$CI" ]; then echo "CI needs Java 25 or later and Maven" >&2; exit 1; \
	else echo "NOT RUN: the Neo4j half of the graph contract suite. Requires: Java 25 or later and Maven" >&2; fi

npm-for-tests:
	@if $(HAS_NODE); then $(MAKE) --no-print-directory -s $(NODE_MODULES:=/.package-lock.json); \
	elif [ -n "$$CI" ]; then echo "CI needs Node.js 26 or later, with npm" >&2; exit 1; \
	else echo "NOT RUN: sign-in at a real provider, and the accessibility and TypeScript checks. Requires: Node.js 26 or later, with npm" >&2; fi

node_modules/.package-lock.json: package-lock.json
	@$(HAS_NODE) || { echo "Checking the page needs Node.js 26 or later, with npm" >&2; exit 1; }
	@npm ci

%/node_modules/.package-lock.json: %/package-lock.json
	@cd $* && npm ci

serve: .venv/.ready ## Start the server in the background
	@$(PARLEY) serve

stop: .venv/.ready ## Stop the server
	@$(PARLEY) stop

lint: lint-python lint-web ## Check formatting, lint, dead code, types, import layers and the docs

lint-python: .venv/.dev
	@.venv/bin/ruff format --check . && .venv/bin/ruff check .
	@$(PY) -m tests.architecture.dead_names
	@.venv/bin/pyrefly check --summary=none
	@.venv/bin/lint-imports --no-cache
	@NO_MKDOCS_2_WARNING=1 .venv/bin/mkdocs build --strict

lint-web: .venv/.dev node_modules/.package-lock.json ## Check the page and the TypeScript example against the OpenAPI document
	@$(PY) -m tools.print_openapi | npm run -s generate-types
	@npm run -s check-format && npm run -s check-types

check: .venv/.dev ## Run the linters and the fast unit tests
	@$(MAKE) --no-print-directory -j2 $(OUTPUT_SYNC) lint unit-tests

unit-tests:
	@$(PY) -m pytest -q -n auto --dist loadgroup -m "not slow and not core and not hypothesis" tests/unit
	@$(PY) -m pytest -q -m core tests/architecture

neo4j: .venv/.ready ## Download and start Neo4j (needs Java 25 and Maven)
	@$(PARLEY) neo4j start

rebuild: .venv/.ready ## Rebuild the Mem0 and graph projections from the journal
	@$(PARLEY) rebuild

client: .venv/.dev ## Regenerate parley.client from the OpenAPI document
	@$(PY) -m tools.generate_client

schema: .venv/.dev ## Regenerate memory/schema.sql from the migrations
	@$(PY) -m tools.write_schema

lock: .venv/.dev ## Update the lock files from pyproject.toml, keeping existing pins. To upgrade one: LOCK="-P NAME"
	@tools/lock.sh $(LOCK)

check-locks: .venv/.dev ## Resolve the lock files for macOS and Linux on ARM
	@tools/check_locks.sh

doctor: .venv/.ready ## Check the installation, the stores and the LLM
	@$(PARLEY) doctor

my-model: .venv/.ready ## Measure the main results with your LLM, after a cost estimate: ARGS="--sample"
	@$(PY) -m evals my-model $(ARGS)

pictures: .venv/.dev ## Update the screenshots in the docs and on the page
	@$(MAKE) --no-print-directory npm-for-tests
	@PARLEY_TEST_PICTURES=out/page $(PY) -m pytest -q tests/e2e/page/test_page.py tests/e2e/page/test_one_link.py tests/e2e/page/test_results.py tests/e2e/page/test_debate.py tests/e2e/page/test_first_visit.py
	@cp out/page/debate-light.png out/page/debate-dark.png serving/web/pictures/
	@for picture in docs/images/room.png docs/images/*-phone.png; do cp out/page/$${picture##*/} $$picture; done

load: .venv/.dev ## Load-test a temporary server with Locust: LOAD="--users 50 --run-time 5m"
	@tools/load_test.sh $(LOAD)

clean: ## Delete the environment, caches and reports, but no user data
	@rm -rf .venv .python .synapse build out *.egg-info .pytest_cache .ruff_cache .hypothesis .import_linter_cache .neo4j/lib $(NODE_MODULES)
	@find . -name __pycache__ -type d -not -path './.venv/*' -prune -exec rm -rf {} +

reset: .venv/.ready ## Delete all user data, after confirmation
	@$(PARLEY) reset
