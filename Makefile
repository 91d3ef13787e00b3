# `make demo` and `make test` do everything on a fresh machine; .venv is made by the first target that needs it.

PYTHON ?= python3
ARGS ?=
BIN := .venv/bin
# Containers often set this. Then each of the many processes would compile Postroom again, which an installed one does not.
unexport PYTHONDONTWRITEBYTECODE

help: ## List the targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-13s %s\n", $$1, $$2 }' Makefile

demo: .venv/ready tmux ## Watch how a todo survives a killed agent and a killed daemon
	@$(BIN)/postroom demo $(ARGS)

test: .venv/ready tmux postgresql tests/payloads/node_modules ## Run all tests, on SQLite and on a PostgreSQL that they start
	$(BIN)/pytest -n 3 $(ARGS)

test-agents: .venv/ready tmux ## Install the real agent programs (2 GB) and run the tests with them, without network
	$(BIN)/python tests/standins/agents.py $(BIN)/pytest -m agents tests $(ARGS)

check: lint test ## Check format, style, types and imports, then run all tests

lint: .venv/ready ## Check format, style, types and imports
	$(BIN)/ruff format --check .
	$(BIN)/ruff check .
	$(BIN)/mypy
	$(BIN)/python scripts/reference.py --check
	$(BIN)/lint-imports --no-logo

bench: .venv/ready tmux postgresql .cache/bench/ready ## Measure how fast everything is, beside other work queues (12 minutes)
	@PYTHONPATH=tests $(BIN)/python -W ignore bench/speed.py $(ARGS)

.cache/bench/ready: bench/requirements.txt bench/package.json bench/graphile.js
	@mkdir -p .cache/bench
	@$(UV) install --compile-bytecode --target .cache/bench/python -r bench/requirements.txt
	@cp bench/package.json bench/graphile.js .cache/bench && cd .cache/bench && npm install --no-audit --no-fund --loglevel=error
	@touch $@

scaling: .venv/ready postgresql ## Measure daemons on one PostgreSQL with up to 10,000,000 todos (5 minutes)
	@PYTHONPATH=tests $(BIN)/python -W ignore bench/scaling.py $(ARGS)

storm: .venv/ready tmux postgresql ## Kill, freeze and cut off everything at random, and prove that nothing is lost
	@PYTHONPATH=bench:tests $(BIN)/python -W ignore -m storm $(ARGS)

soak: .venv/ready tmux postgresql ## Do the work of six hours in twenty minutes, and measure whether anything grows
	@PYTHONPATH=bench:tests $(BIN)/python -W ignore bench/soak.py $(ARGS)

strangers: .venv/ready ## Let strangers write nonsense, drop connections and dawdle, and measure what an ordinary agent notices
	@PYTHONPATH=bench:tests $(BIN)/python -W ignore bench/strangers.py $(ARGS)

conformance: .venv/ready ## Run the official conformance suite for MCP servers; bench/conformance.yml says what has to fail
	@PYTHONPATH=tests $(BIN)/python bench/conformance.py $(ARGS)

screenshots: .venv/ready ## Take pictures of all web pages, and the one for the README
	@PYTHONPATH=tests $(BIN)/python scripts/screenshots.py

reference: .venv/ready ## Write the tables of docs/http.md again
	$(BIN)/python scripts/reference.py

requirements: .venv/ready ## Pin the dependencies of pyproject.toml again
	$(PIN) pyproject.toml -o requirements/runtime.txt
	$(PIN) pyproject.toml --group dev -c requirements/runtime.txt -o requirements/dev.txt
	echo uv | $(PIN) - -o requirements/uv.txt

UV = VIRTUAL_ENV=.venv UV_SYSTEM_CERTS=true $(BIN)/uv pip --quiet
PIN = $(UV) compile --universal --generate-hashes --python-version 3.11 --no-emit-index-url \
	--no-emit-find-links --no-annotate --custom-compile-command "make requirements" $(ARGS)

.venv/ready: pyproject.toml requirements/dev.txt
	@$(PYTHON) -c 'import sys; sys.exit(sys.version_info < (3, 11))' || { echo "Postroom needs Python 3.11 or newer." >&2; \
	  echo "Install it, or name another one: make PYTHON=python3.12 …" >&2; exit 1; }
	@$(PYTHON) -m venv .venv || { echo "On Debian and Ubuntu: apt-get install python3-venv" >&2; exit 1; }
	@echo "Installing what requirements/dev.txt pins into .venv"
	@$(BIN)/pip install --quiet --disable-pip-version-check --require-hashes -r requirements/uv.txt
	@$(UV) install --compile-bytecode --require-hashes -r requirements/dev.txt
	@$(UV) install --no-deps --no-build-isolation --editable .
	@touch $@

tests/payloads/node_modules: tests/payloads/package-lock.json
	@cd tests/payloads && npm ci --silent --ignore-scripts || echo "Without npm, GitHub's example payloads are not tested." >&2

tmux:
	@command -v tmux >/dev/null || { echo "tmux is missing. On Debian and Ubuntu: apt-get install tmux" >&2; exit 1; }

postgresql:
	@command -v initdb >/dev/null || test -n "$(wildcard /usr/lib/postgresql/*/bin/initdb)" || \
	  { echo "PostgreSQL is missing. On Debian and Ubuntu: apt-get install postgresql" >&2; exit 1; }

.PHONY: help demo test test-agents check lint bench scaling storm soak strangers conformance screenshots reference requirements tmux postgresql
