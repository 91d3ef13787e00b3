# `make demo` and `make test` do everything on a fresh machine; .venv is made by the first target that needs it.

PYTHON ?= python3
ARGS ?=
NAME := queue
BIN := .venv/bin
RELEASE_PYTHON ?= $(BIN)/python
# tests/conftest.py chooses the number of workers.
PARALLEL := -n auto --dist worksteal
# Containers often set this. Then each of the many processes would compile Postroom again, which an installed one does not.
unexport PYTHONDONTWRITEBYTECODE

help: ## List the usual targets; CONTRIBUTING.md has the specialized ones
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-16s %s\n", $$1, $$2 }' Makefile

demo: .venv/runtime ## Watch scripted agents make a tested branch and a pull request (under a minute)
	@$(BIN)/postroom demo $(ARGS)

test: test-setup ## Run the cheap tests and one story of each file, on SQLite (a few minutes)
	$(BIN)/pytest $(PARALLEL) --part main $(ARGS)

test-matrix: test-setup ## Run what `make test` leaves out: the other stories, PostgreSQL, Gitea, tmux, Chromium, old releases and storms
	$(BIN)/pytest $(PARALLEL) --part matrix $(ARGS)

test-quick: .venv/ready ## Run a cross-section of the tests (under a minute)
	$(BIN)/pytest $(PARALLEL) --part quick $(ARGS)

test-benchmarks: test-setup .cache/bench/ready ## Run every benchmark once at its smallest size
	$(BIN)/pytest -n 3 --dist worksteal -p leftovers -p selection bench/test_benchmarks.py $(ARGS)

test-setup: .venv/ready
	@$(BIN)/python scripts/system_packages.py --optional
	@$(MAKE) --silent tests/payloads/node_modules tests/node_runners/node_modules

test-agents: .venv/ready tmux npm ## Install the real agent programs (2 GB) and test against them offline
	$(BIN)/python scripts/agent_programs.py $(BIN)/pytest -m agents tests $(ARGS)

# Build the container image, and follow its guide to a pull request (needs Podman and socat).
test-image: .venv/ready
	@$(BIN)/python scripts/system_packages.py gitea postgresql
	$(BIN)/pytest -m image tests/system/test_image.py $(ARGS)

check: lint test ## Run lint, then test

lint: .venv/ready ## Check formatting, style, types, import layers and generated docs
	$(BIN)/ruff format --check .
	$(BIN)/ruff check .
	$(BIN)/mypy
	$(BIN)/python scripts/reference.py --check
	$(BIN)/lint-imports --no-logo

bench: bench-$(NAME) ## Run the benchmark NAME=…; `make bench NAME=list` shows the names

storm: .venv/ready tmux postgresql ## Inject random crashes, pauses and network faults, and check the guarantees
	@PYTHONPATH=bench:tests $(BIN)/python -W ignore -m storm $(ARGS)

# Kill the daemon around each write to a forge, for 100 seeds.
publishing-crashes: .venv/ready tests/payloads/node_modules
	@PYTHONPATH=scripts:tests $(BIN)/python -W ignore bench/publishing_crashes.py $(ARGS)

# Let people act between the daemon's requests to a forge, and check that none of theirs is lost.
issue-model: .venv/ready tests/payloads/node_modules
	@PYTHONPATH=scripts:tests $(BIN)/python -W ignore bench/issue_model.py $(ARGS)

# Kill, suspend and lose three machines, and check what they push.
team-model: .venv/ready postgresql tests/payloads/node_modules
	@PYTHONPATH=scripts:tests $(BIN)/python -W ignore bench/team_model.py $(ARGS)

# Let a scripted agent misbehave at random, and compare each verdict with a fresh clone.
verdict-model: .venv/ready
	@PYTHONPATH=scripts:tests:$$PYTHONPATH $(BIN)/python -W ignore bench/verdict_model.py $(ARGS)

# Run the MCP conformance suite; bench/conformance.yml lists expected failures.
conformance: .venv/ready npm
	@PYTHONPATH=tests $(BIN)/python bench/conformance.py $(ARGS)

# Take screenshots of the web pages and of the demo.
screenshots: .venv/ready chromium
	@PYTHONPATH=tests $(BIN)/python scripts/screenshots.py
	@$(BIN)/python scripts/demo_picture.py

reference: .venv/ready ## Regenerate the HTTP, command and settings references
	$(BIN)/python scripts/reference.py

# Record this version's interface and sample data in tests/release/.
release-fixtures: .venv/ready postgresql
	PYTHONPATH=tests $(RELEASE_PYTHON) scripts/release_fixtures.py

requirements: .venv/ready ## Pin the dependencies of pyproject.toml
	$(PIN) pyproject.toml -o requirements/runtime.txt
	$(PIN) pyproject.toml --group dev -c requirements/runtime.txt -o requirements/dev.txt
	echo uv | $(PIN) - -o requirements/uv.txt

UV = VIRTUAL_ENV=.venv UV_SYSTEM_CERTS=true $(BIN)/uv pip --quiet
PIN = $(UV) compile --universal --generate-hashes --python-version 3.11 --no-emit-index-url \
	--no-emit-find-links --no-annotate --custom-compile-command "make requirements" $(ARGS)

.venv/ready: .venv/runtime requirements/dev.txt
	@echo "Installing what requirements/dev.txt pins into .venv"
	@$(UV) install --compile-bytecode --require-hashes -r requirements/dev.txt
	@touch $@

# Enough for the demo, which should not wait for the development tools.
.venv/runtime: pyproject.toml requirements/runtime.txt
	@$(PYTHON) -c 'import sys; sys.exit(sys.version_info < (3, 11))' || { echo "Postroom needs Python 3.11 or newer." >&2; \
	  echo "Install it, or name another one: make PYTHON=python3.12 …" >&2; exit 1; }
	@$(PYTHON) -c 'import ensurepip' 2>/dev/null || \
	  PYTHONPATH=scripts $(PYTHON) -c 'import system_packages; system_packages.install(["python3-venv"])'
	@$(PYTHON) -m venv .venv || { echo "On Debian and Ubuntu: apt-get install python3-venv" >&2; exit 1; }
	@echo "Installing what requirements/runtime.txt pins into .venv"
	@$(BIN)/pip install --quiet --disable-pip-version-check --require-hashes -r requirements/uv.txt
	@$(UV) install --require-hashes -r requirements/runtime.txt
	@$(UV) install --no-deps --build-constraints requirements/dev.txt --editable .
	@touch $@

tests/payloads/node_modules: tests/payloads/package-lock.json
	@cd tests/payloads && command -v npm >/dev/null && npm ci --silent --ignore-scripts || \
	  { echo "npm ci did not succeed: the browser and GitHub payload tests cannot run." >&2; \
	    test -z "$(filter-out 0 false,$(CI))"; }

tests/node_runners/node_modules: tests/node_runners/package-lock.json
	@cd tests/node_runners && command -v npm >/dev/null && npm ci --silent --ignore-scripts || \
	  { echo "npm ci did not succeed: the tests of Vitest, Jest and Mocha cannot run." >&2; \
	    test -z "$(filter-out 0 false,$(CI))"; }

chromium npm postgresql strace tmux: .venv/ready
	@$(BIN)/python scripts/system_packages.py $@

include bench/benchmarks.mk

.PHONY: help demo test test-matrix test-quick test-setup test-agents test-image check lint bench storm conformance \
	issue-model team-model verdict-model publishing-crashes screenshots reference release-fixtures requirements \
	chromium npm postgresql strace tmux test-benchmarks
