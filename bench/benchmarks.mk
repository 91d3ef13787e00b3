# `make bench NAME=verify` runs the target bench-verify. The Makefile includes this file.

BASELINES := .cache/bench/release-0.2/ready .cache/bench/release-0.3/ready .cache/bench/release-0.5/ready
COMMIT_0.2 := 7bc80e3
COMMIT_0.3 := 6d02e3a
COMMIT_0.5 := f0823e0f

bench-list:
	@awk -F ':.*## ' '/^bench-[a-z]+:.*## / { printf "  %-11s %s\n", substr($$1, 7), $$2 }' bench/benchmarks.mk

bench-%:
	@echo "There is no benchmark named '$*'. To see the names: make bench NAME=list" >&2; exit 2

bench-queue: .venv/ready tmux postgresql npm .cache/bench/ready $(BASELINES) tests/payloads/node_modules ## Measure latency, and throughput against other work queues (20 minutes)
	@PYTHONPATH=tests $(BIN)/python -W ignore bench/speed.py $(ARGS)

bench-starts: .venv/ready postgresql ## Measure the daemon's start, a run's start, and label to pull request, beside 0.5 and 0.6 (10 minutes)
	@PYTHONPATH=scripts:tests $(BIN)/python -W ignore bench/starts.py $(ARGS)

bench-release: .venv/ready postgresql tests/payloads/node_modules ## Compare the queue's throughput with that of release 0.5 (15 minutes)
	@PYTHONPATH=scripts:tests $(BIN)/python -W ignore bench/release_speed.py $(ARGS)

bench-tests: test-setup ## Measure how long `make test` takes
	@PYTHONPATH=scripts:tests $(BIN)/python -W ignore bench/suite_speed.py $(ARGS)

bench-runners: .venv/ready postgresql ## Measure runner starts, and claims beside blocked todos (5 minutes)
	@PYTHONPATH=tests $(BIN)/python -W ignore bench/unattended.py $(ARGS)

bench-logs: .venv/ready ## Measure the daemon's memory while it serves a 64 MiB run log
	@PYTHONPATH=tests $(BIN)/python -W ignore bench/run_log.py

bench-workspaces: .venv/ready postgresql ## Measure a run's overhead in a repository of 40,000 files (2 minutes)
	@PYTHONPATH=tests $(BIN)/python -W ignore bench/workspace_speed.py $(ARGS)

bench-services: .venv/ready postgresql ## Measure how soon an empty database answers in the sandbox (1 minute)
	@PYTHONPATH=tests $(BIN)/python -W ignore bench/service_speed.py $(ARGS)

bench-tools: .venv/ready ## Measure what tools from conda-forge add to a command (1 minute)
	@PYTHONPATH=scripts:tests $(BIN)/python -W ignore bench/tool_speed.py $(ARGS)

bench-sandbox: .venv/ready npm postgresql ## Measure what the sandbox adds to a step and to `npm ci` (2 minutes)
	@PYTHONPATH=tests $(BIN)/python -W ignore bench/sandbox_speed.py $(ARGS)

bench-limits: .venv/ready postgresql ## Measure the overshoot and the CPU cost of a run's limits (2 minutes)
	@PYTHONPATH=scripts:tests $(BIN)/python -W ignore bench/resource_limits.py

bench-programs: .venv/ready ## Count the programs that one sandboxed run executes (needs strace)
	@PYTHONPATH=tests $(BIN)/python -W ignore bench/run_programs.py $(ARGS)

bench-verdict: .venv/ready postgresql ## Measure the time from the end of the agent's turn to the pull request (16 minutes)
	@PYTHONPATH=scripts:tests $(BIN)/python -W ignore bench/verdict_speed.py $(ARGS)

bench-init: .venv/ready ## Measure `postroom init` with a right first guess (4 minutes)
	@PYTHONPATH=scripts:tests $(BIN)/python -W ignore bench/init_speed.py $(ARGS)

bench-verify: .venv/ready ## Measure `postroom verify` on large diffs, and on an unchanged tree (2 minutes)
	@PYTHONPATH=scripts:tests $(BIN)/python -W ignore bench/verify_speed.py $(ARGS)

bench-findings: .venv/ready ## Count and time the runs that confirm five findings of a review (1 minute)
	@PYTHONPATH=scripts:tests $(BIN)/python -W ignore bench/finding_speed.py $(ARGS)

bench-personal: .venv/ready ## Measure a bridged MCP call, and a run's start with 50 skills (2 minutes)
	@PYTHONPATH=scripts:tests $(BIN)/python -W ignore bench/personal_speed.py $(ARGS)

bench-watch: .venv/ready npm ## Measure what the hooks and their coverage add to a run of the tests (12 minutes)
	@PYTHONPATH=scripts:tests $(BIN)/python -W ignore bench/watch_speed.py $(ARGS)

bench-preview: .venv/ready postgresql chromium ## Measure what four pairs of screenshots add to a run (3 minutes)
	@PYTHONPATH=scripts:tests $(BIN)/python -W ignore bench/preview_speed.py $(ARGS)

bench-work: .venv/ready postgresql ## Measure how soon an agent starts after `postroom do`, and after a part's merge (2 minutes)
	@PYTHONPATH=scripts:tests $(BIN)/python -W ignore bench/work_speed.py $(ARGS)

bench-review: .venv/ready postgresql ## Measure the search for secrets, and the Issues page beside 100,000 issues (1 minute)
	@PYTHONPATH=tests $(BIN)/python -W ignore bench/review_speed.py

bench-plans: .venv/ready postgresql ## Measure dependencies, schedules and the edit hook (15 minutes)
	@PYTHONPATH=tests $(BIN)/python -W ignore bench/plan_speed.py $(ARGS)

bench-polling: .venv/ready postgresql tests/payloads/node_modules ## Measure the delay and the cost of polling (7 minutes)
	@PYTHONPATH=tests $(BIN)/python -W ignore bench/quiet_polls.py $(ARGS)

bench-backlog: .venv/ready tests/payloads/node_modules ## Count the conflict runs of six pull requests, and the requests while 200 issues wait
	@PYTHONPATH=tests $(BIN)/python -W ignore bench/backlog.py $(ARGS)

bench-quotas: .venv/ready tests/payloads/node_modules ## Count the requests to GitLab, Linear and Jira while ten pull requests wait (75 minutes)
	@PYTHONPATH=tests $(BIN)/python -W ignore bench/quotas.py $(ARGS)

bench-team: .venv/ready postgresql ## Count the runs that two daemons need to get twenty issues merged (5 minutes)
	@PYTHONPATH=scripts:tests $(BIN)/python -W ignore bench/team_week.py $(ARGS)

bench-scaling: .venv/ready postgresql ## Measure 1 to 3 daemons on PostgreSQL with up to 10,000,000 todos (10 minutes)
	@PYTHONPATH=tests $(BIN)/python -W ignore bench/scaling.py $(ARGS)

bench-publishing: .venv/ready postgresql ## Measure the time from an event to its pull request (3 minutes)
	@PYTHONPATH=scripts:tests $(BIN)/python -W ignore bench/publishing_latency.py $(ARGS)

bench-soak: .venv/ready tmux postgresql ## Check for resource leaks under sustained load (20 minutes)
	@PYTHONPATH=bench:tests $(BIN)/python -W ignore bench/soak.py $(ARGS)

bench-strangers: .venv/ready ## Measure latency under malformed requests and slow clients
	@PYTHONPATH=bench:tests $(BIN)/python -W ignore bench/strangers.py $(ARGS)

.cache/bench/ready: bench/requirements.txt bench/package.json bench/graphile.js
	@mkdir -p .cache/bench
	@$(UV) install --compile-bytecode --target .cache/bench/python -r bench/requirements.txt
	@cp bench/package.json bench/graphile.js .cache/bench && cd .cache/bench && npm install --no-audit --no-fund --loglevel=error
	@touch $@

.cache/bench/release-%/ready: | .venv/ready
	@$(BIN)/python -m venv --clear --without-pip $(@D)
	@git archive --prefix=source/ --output=$(@D)/source.tar $(COMMIT_$*) || \
	  { echo "The benchmark needs the history of this repository: git fetch --unshallow" >&2; exit 1; }
	@tar -xf $(@D)/source.tar -C $(@D)
	@$(UV) install --python $(@D) --require-hashes -r $(@D)/source/requirements/runtime.txt
	@$(UV) install --python $(@D) --compile-bytecode --no-deps --build-constraints requirements/dev.txt $(@D)/source
	@touch $@

# Other names of some benchmarks.
publishing-latency: bench-publishing
scaling: bench-scaling
soak: bench-soak
strangers: bench-strangers
