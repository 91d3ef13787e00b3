# `make bench NAME=verify` runs the target bench-verify. The Makefile includes this file.

MEASURE = PYTHONPATH=scripts:tests $(BIN)/python -W ignore
# A benchmark is a target with a description.
BENCHMARKS = $(shell awk -F : '/^bench-[a-z]+:.*\043\043 / { print $$1 }' bench/benchmarks.mk)

bench-list:
	@awk -F ':.*## ' '/^bench-[a-z]+:.*## / { printf "  %-11s %s\n", substr($$1, 7), $$2 }' bench/benchmarks.mk

# Run every benchmark, one after the other, and go on after a failure.
bench-all:
	@$(MAKE) --no-print-directory --keep-going --jobs=1 $(BENCHMARKS)

bench-%:
	@echo "There is no benchmark named '$*'. To see the names: make bench NAME=list" >&2; exit 2

bench-queue: .venv/ready tmux postgresql npm .cache/bench/ready tests/payloads/node_modules ## Measure latency, and throughput against other work queues (20 minutes)
	@$(MEASURE) bench/speed.py $(ARGS)

bench-starts: .venv/ready postgresql ## Measure the daemon's start, a run's start, and label to pull request, beside a release (10 minutes)
	@$(MEASURE) bench/starts.py $(ARGS)

bench-wake: export HCOM_RELEASE = 0.7.31
bench-wake: .venv/ready tmux npm ## Measure how soon a message or a todo reaches a real agent's model, beside hcom (3 minutes)
ifeq ($(filter --smoke,$(ARGS)),)
	@$(UV) install --target .cache/hcom hcom==$(HCOM_RELEASE)
	@$(BIN)/python scripts/agent_programs.py env $(MEASURE) bench/wake_speed.py $(ARGS)
else
	@$(MEASURE) bench/wake_speed.py $(ARGS)
endif

bench-release: .venv/ready postgresql tests/payloads/node_modules ## Compare the queue's throughput with that of the last release (20 minutes)
	@$(MEASURE) bench/release_speed.py $(ARGS)

bench-tests: test-setup ## Measure how long `make test` takes
	@$(MEASURE) bench/suite_speed.py $(ARGS)

bench-runners: .venv/ready postgresql ## Measure a fallback's start, and claims beside blocked todos (5 minutes)
	@$(MEASURE) bench/runner_speed.py $(ARGS)

bench-logs: .venv/ready ## Measure the daemon's memory while it serves a 64 MiB run log
	@$(MEASURE) bench/run_log.py $(ARGS)

bench-workspaces: .venv/ready postgresql ## Measure a run's overhead in a repository of 40,000 files (2 minutes)
	@$(MEASURE) bench/workspace_speed.py $(ARGS)

bench-services: .venv/ready postgresql ## Measure how soon an empty database answers in the sandbox (1 minute)
	@$(MEASURE) bench/service_speed.py $(ARGS)

bench-tools: .venv/ready ## Measure what tools from conda-forge add to a command (1 minute)
	@$(MEASURE) bench/tool_speed.py $(ARGS)

bench-sandbox: .venv/ready npm postgresql ## Measure what the sandbox adds to a step and to `npm ci` (2 minutes)
	@$(MEASURE) bench/sandbox_speed.py $(ARGS)

bench-limits: .venv/ready postgresql ## Measure the overshoot and the CPU cost of a run's limits (2 minutes)
	@$(MEASURE) bench/resource_limits.py $(ARGS)

bench-processes: .venv/ready strace ## Count the programs that one sandboxed run executes
	@$(MEASURE) bench/run_programs.py $(ARGS)

bench-verdict: .venv/ready postgresql ## Measure the time from the end of the agent's turn to the pull request (8 minutes)
	@$(MEASURE) bench/verdict_speed.py $(ARGS)

bench-init: .venv/ready ## Measure `postroom init` with a right first guess (4 minutes)
	@$(MEASURE) bench/init_speed.py $(ARGS)

bench-verify: .venv/ready ## Measure `postroom verify` on large diffs, and on an unchanged tree (2 minutes)
	@$(MEASURE) bench/verify_speed.py $(ARGS)

bench-local: .venv/ready ## Measure `postroom verify --local` against typing the tests (4 minutes)
	@$(MEASURE) bench/local_speed.py $(ARGS)

bench-done: .venv/ready ## Measure what `postroom run --check` and `--worktree` cost an agent in a terminal (15 minutes)
	@$(MEASURE) bench/done_speed.py $(ARGS)

bench-confinement: .venv/ready postgresql ## Measure what the sandbox and a database's copy add to an agent's check (3 minutes)
	@$(MEASURE) bench/confinement_speed.py $(ARGS)

bench-panes: .venv/ready tmux ## Measure `postroom team start`, and what a further task costs (3 minutes)
	@$(MEASURE) bench/team_start.py $(ARGS)

bench-growth: .venv/ready tests/payloads/node_modules ## Measure a team's commands at their usual size, and at ten times that (2 minutes)
	@$(MEASURE) bench/growth.py $(ARGS)

bench-findings: .venv/ready ## Count and time the runs that confirm five findings of a review (1 minute)
	@$(MEASURE) bench/finding_speed.py $(ARGS)

bench-round: .venv/ready ## Count the setups and test runs of a review comment with one finding (1 minute)
	@$(MEASURE) bench/review_round.py $(ARGS)

bench-personal: .venv/ready ## Measure a bridged MCP call, and a run's start with 50 skills (2 minutes)
	@$(MEASURE) bench/personal_speed.py $(ARGS)

bench-watch: .venv/ready npm ## Measure what the hooks and their coverage add to a run of the tests (12 minutes)
	@$(MEASURE) bench/watch_speed.py $(ARGS)

bench-preview: .venv/ready postgresql chromium ## Measure what four pairs of screenshots add to a run (3 minutes)
	@$(MEASURE) bench/preview_speed.py $(ARGS)

bench-tasks: .venv/ready postgresql ## Measure how soon an agent starts after `postroom do`, and after a part's merge (2 minutes)
	@$(MEASURE) bench/work_speed.py $(ARGS)

bench-secrets: .venv/ready ## Measure the search for secrets in a commit of 10 MB (1 minute)
	@$(MEASURE) bench/secret_search.py $(ARGS)

bench-issues: .venv/ready ## Measure the Issues page beside 100,000 issues (1 minute)
	@$(MEASURE) bench/issues_page.py $(ARGS)

bench-plans: .venv/ready postgresql ## Measure dependencies, schedules and the edit hook (15 minutes)
	@$(MEASURE) bench/plan_speed.py $(ARGS)

bench-notices: .venv/ready postgresql ## Measure the CPU cost of waking 50 agents beside 100,000 todos (5 minutes)
	@$(MEASURE) bench/waking_cost.py $(ARGS)

bench-polling: .venv/ready postgresql tests/payloads/node_modules ## Measure the delay and the cost of polling (7 minutes)
	@$(MEASURE) bench/quiet_polls.py $(ARGS)

bench-backlog: .venv/ready tests/payloads/node_modules ## Count the conflict runs of six pull requests, and the requests while 200 issues wait
	@$(MEASURE) bench/backlog.py $(ARGS)

bench-quotas: .venv/ready tests/payloads/node_modules ## Count the requests to GitLab, Linear and Jira while ten pull requests wait (75 minutes)
	@$(MEASURE) bench/quotas.py $(ARGS)

bench-team: .venv/ready postgresql ## Count the runs that two daemons need to get twenty issues merged (5 minutes)
	@$(MEASURE) bench/team_week.py $(ARGS)

bench-scaling: .venv/ready postgresql ## Measure 1 to 3 daemons on PostgreSQL with up to 10,000,000 todos (10 minutes)
	@$(MEASURE) bench/scaling.py $(ARGS)

bench-soak: .venv/ready tmux postgresql ## Check for resource leaks under sustained load (20 minutes on each engine)
	@$(MEASURE) bench/soak.py $(ARGS)

bench-overload: .venv/ready postgresql ## Measure latency and memory under large or malformed requests, and slow clients
	@$(MEASURE) bench/overload.py $(ARGS)

.cache/bench/ready: bench/requirements.txt bench/package.json bench/graphile.js
	@mkdir -p .cache/bench
	@$(UV) install --compile-bytecode --target .cache/bench/python -r bench/requirements.txt
	@cp bench/package.json bench/graphile.js .cache/bench && cd .cache/bench && npm install --no-audit --no-fund --loglevel=error
	@touch $@

# Other names of some benchmarks.
bench-programs: bench-processes ;
bench-publishing: bench-starts ;
bench-review: bench-secrets bench-issues ;
bench-strangers: bench-overload ;
bench-work: bench-tasks ;
publishing-latency: bench-starts
scaling: bench-scaling
soak: bench-soak
strangers: bench-overload
