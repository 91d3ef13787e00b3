"""Let a scripted agent misbehave at random, and compare all that Postroom says about it with a fresh clone.

To test another release, put its `src` on the PYTHONPATH.
"""

import argparse
import os
import time
from collections import Counter, defaultdict
from concurrent.futures import ProcessPoolExecutor

from runners.oracle.story import Story, play


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, help="the first seed, or without --seeds the only one")
    parser.add_argument("--seeds", type=int, help="the number of seeds (default: 20)")
    parser.add_argument("--jobs", type=int, default=(os.cpu_count() or 1) + 1, help="how many seeds run at once")
    parser.add_argument("--verbose", action="store_true", help="print the story of passing seeds too")
    return parser.parse_args()


def play_seed(seed: int) -> Story:
    os.environ["PYTEST_CURRENT_TEST"] = __name__  # daemons are then forked, which saves their imports
    return play(seed)


def main() -> None:
    options, started = read_options(), time.monotonic()
    first, count = options.seed or 0, options.seeds or (20 if options.seed is None else 1)
    seeds, totals, failures = range(first, first + count), Counter(), defaultdict(list)
    with ProcessPoolExecutor(min(options.jobs, count)) as pool:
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
