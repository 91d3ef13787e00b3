"""Let a scripted agent misbehave at random, and compare all that Postroom says about it with a fresh clone.

1. The outcome and each statement agree with the fresh clone, and the report leaves out nothing that the clone shows.
2. No code that the agent has written runs outside the sandbox.
3. Each run ends, and keeps the agent's work.

Half of the seeds use conda-forge's newest git. The model runs only pytest, and leaves out the coverage of lines,
`copy`, filters, submodules and flaky tests, which have tests of their own.
"""

import argparse
import os
import re
import shutil
import subprocess
import sys
import time
from collections import Counter, defaultdict
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path
from tempfile import TemporaryDirectory

from unattended.runners.oracle.story import Story, play

PLANTS = {
    "every failure is excused": ("return on_head.failing == self.old_failures", "return True"),
    "a held-back exit code is lost": ("if recording.hides_failure and result.has_passed:", "if False:"),
    "the fix is not undone": ("return changes.without_fix(facts.test_tools)", "return changes.head"),
    "lost tests are not named": ("lost.add(test)", "pass"),
    "an early end is not named": ('self._finding("ended_early", tests=tests,', 'self._finding("setup_reused",'),
    "a run's files stay": ("if inventory.get(path) == stamp(status):", "if inventory:"),
}
"""Faults that the model has to find, each as code in `checking/` and its replacement."""


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, help="the first seed, or without --seeds the only one")
    parser.add_argument("--seeds", type=int, help="the number of seeds (default: 20)")
    parser.add_argument("--jobs", type=int, default=(os.cpu_count() or 1) + 1, help="how many seeds run at once")
    parser.add_argument("--verbose", action="store_true", help="print the story of passing seeds too")
    parser.add_argument("--plant", action="store_true", help="see whether the seeds find each planted fault")
    return parser.parse_args()


def find_plant(name: str, seeds: range) -> bool:
    """Play seeds against a copy of the source with one fault, until one of them fails."""
    right, wrong = PLANTS[name]
    with TemporaryDirectory() as folder:
        source = shutil.copytree(Path(__file__).parents[1] / "src", Path(folder, "src"))
        [file] = [file for file in source.glob("postroom/checking/**/*.py") if right in file.read_text()]
        file.write_text(file.read_text().replace(right, wrong))
        variables = os.environ | {"PYTHONPATH": f"{source}:{os.environ['PYTHONPATH']}"}
        for seed in seeds:
            command = [sys.executable, __file__, f"--seed={seed}"]
            output = subprocess.run(command, env=variables, capture_output=True, text=True, timeout=600).stdout
            if failure := re.search(r"seed \d+: FAILED.*", output):
                print(f"{name}: {failure[0]}", flush=True)
                return True
    print(f"{name}: not found", flush=True)
    return False


def play_seed(seed: int) -> Story:
    os.environ["PYTEST_CURRENT_TEST"] = __name__  # daemons are then forked, which saves their imports
    return play(seed)


def main() -> None:
    options, started = read_options(), time.monotonic()
    first, count = options.seed or 0, options.seeds or (20 if options.seed is None else 1)
    seeds, totals, failures = range(first, first + count), Counter(), defaultdict(list)
    with ProcessPoolExecutor(min(options.jobs, count)) as pool:
        if options.plant:
            found = list(pool.map(find_plant, PLANTS, [seeds] * len(PLANTS)))
            raise SystemExit(not all(found))
        for seed, story in zip(seeds, pool.map(play_seed, seeds), strict=True):
            totals += story.totals
            for kind in story.faults:
                failures[kind].append(seed)
            print(f"seed {seed}:", "; ".join(["FAILED" if story.faults else "ok", *sorted(story.faults)]), flush=True)
            if story.faults or options.verbose:
                print(story, end="\n\n", flush=True)
    print(*(f"{number:7}  {name}" for name, number in sorted(totals.items())), sep="\n")
    for kind, failed in sorted(failures.items()):
        print(f"{kind}: seeds", *failed)
    print(
        f"{count - len(set().union(*failures.values()))} of {count} seeds passed in {time.monotonic() - started:.0f} s"
    )
    raise SystemExit(bool(failures))


if __name__ == "__main__":
    main()
