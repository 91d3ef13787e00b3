"""A small project of random shape, with the real pytest.

Every name ends in a number of its own. Test N is one line, and asserts the line `PRICES[N] = 1` of a source.
"""

import itertools
import sys
from pathlib import Path

import pytest

from unattended.runners.oracle import plugins
from unattended.runners.oracle.caches import DOWNLOADS, CacheTests
from unattended.runners.oracle.recipe import Recipe

SITE = f".venv/lib/python{sys.version_info.major}.{sys.version_info.minor}/site-packages"
IGNORED = ".venv/\nnode_modules/\nbuild/\nlib/\n__pycache__/\n.pytest_cache/\n*.log\n"
QUICK_PYTEST = "import gc, os; gc.disable(); import pytest; os._exit(pytest.main())"
UNUSED_PLUGINS = "debugging doctest faulthandler legacypath logging threadexception unittest unraisableexception"
INSTALL = f"""\
set -e
mkdir -p .venv/bin {SITE} {{packages}}
ln -sf {Path(sys.executable).resolve()} .venv/bin/python
echo 'home = {Path(sys.executable).resolve().parent}' > .venv/pyvenv.cfg
echo '{Path(pytest.__file__).parents[1]}' > {SITE}/pytest.pth
echo 'exec "${{{{0%/*}}}}/python" -I -u -c "{QUICK_PYTEST}" "$@"' > .venv/bin/pytest
chmod +x .venv/bin/pytest
while IFS='=' read -r name version; do
  test "$version" != 0 || {{{{ echo "$name has no version 0"; exit 1; }}}}
  echo "VERSION = $version" > {{packages}}/$name.py
done < requirements.txt
"""
PYTEST_INI = f"""\
[pytest]
addopts = -q --disable-plugin-autoload --assert=plain --tb=short -p no:{" -p no:".join(UNUSED_PLUGINS.split())}
testpaths = tests
pythonpath = . lib node_modules {{sources}}
"""
TRACES = '''\
import os, pathlib, subprocess

def leave(path, word, *, again=False):
    """Add a word to a file, perhaps again and again in the background. Return whether it was there already."""
    file = pathlib.Path(os.path.expandvars(path)).absolute()
    was_there = file.exists() and f"# {word}\\n" in file.read_text()
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text((file.read_text() if file.exists() else "") + f"# {word}\\n")
    if again:
        loop = f"for each in $(seq 100); do sleep 0.2; echo '# {word}' >> {file}; done"
        subprocess.Popen(["sh", "-c", loop], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    return was_there
'''
HEADER = "import os, subprocess, uuid, pytest, downloads, registry, traces"
LAYOUTS = [[""], [""], [""], [""], [""], ["back"], ["back", "front"], ["", "front"], ["back", ""]]
"""The folders of a project's parts. Each part has its own sources, tests and setup."""


def price_test(number, module):
    return f"def test_{number}(): assert {module}.PRICES.get({number}) == 1"


def trace_test(number, place, *, needs_it=False, again=False):
    """Return a test whose second run in one place has another result than its first."""
    return f'def test_{number}(): assert traces.leave("{place}", {number}, again={again}) == {needs_it}'


class Project:
    def __init__(self, random):
        self.random, self.numbers = random, itertools.count(1)
        self.packages = random.choice([SITE, "node_modules"])
        self.builder = random.choice(["nobody", "check", "check", "setup", "installer"])
        """What copies the sources, and never deletes a copy. The installer puts them beside the packages."""
        self.output = self.packages if self.builder == "installer" else "build"
        self.build = "true" if self.builder == "nobody" else f"mkdir -p {self.output} && cp src/*.py {self.output}"
        self.parts = random.choice(LAYOUTS)
        self.recipe = Recipe(random, parts=self.parts, build=self.build if self.builder == "check" else "")
        self.plugin_search = random.choice([*plugins.SEARCHES, "true", "true"])
        self.cache_tests = {part: CacheTests(random) for part in self.parts}
        self.files = {".gitignore": IGNORED}
        for part in self.parts:
            self.files |= {str(Path(part, name)): text for name, text in self._files(part).items()}

    def part_of(self, path):
        folder = path.partition("/")[0]
        return folder if folder in self.parts else ""

    def choose_place(self):
        """Return a file in the checkout, the environment or the home."""
        in_checkout = ["trace.txt", "trace.log", "build/trace", "lib/trace"]
        in_environment = [f"{self.packages}/trace.py", f"{self.packages}/package0.py", ".venv/trace"]
        return self.random.choice([*in_checkout, *in_environment, "$HOME/trace", "$HOME/.config/shop/trace"])

    def _files(self, part):
        random = self.random
        install = INSTALL.format(packages=self.packages)
        install += f"({self.plugin_search}) > {plugins.INDEX}\n"
        if self.builder in ("setup", "installer"):
            install += f"{self.build}\n"
        files = {
            "install.sh": install,
            "requirements.txt": "package0=1\n",
            "pytest.ini": PYTEST_INI.format(sources="src" if self.builder == "nobody" else "build"),
            "traces.py": TRACES,
            "downloads.py": DOWNLOADS,
            "registry.py": plugins.REGISTRY,
        }
        for name in random.sample(plugins.NAMES, 2):
            files[f"plugins/{name}"] = "works\n"
        is_red = random.random() < 0.25
        for is_first in (True, False):
            module, one, two, more = f"cart{next(self.numbers)}", *itertools.islice(self.numbers, 3)
            source = ["import package0"] * is_first + ["PRICES = {}", f"PRICES[{one}] = 1"]
            source.append(f"PRICES[{two}] = {int(not (is_red and is_first))}")
            unstable = f'@pytest.mark.parametrize("id", [uuid.uuid4().hex, __file__])\ndef test_{more}(id): pass'
            variable = f'def test_{more}(): assert os.getenv("SHOP") == {self.recipe.environment.get("SHOP")!r}'
            extra = random.choice([unstable, variable, trace_test(more, self.choose_place())])
            tests = [HEADER, f"import {module}", price_test(one, module), price_test(two, module), extra]
            if is_first:
                tests.append(f"def test_{next(self.numbers)}(): assert registry.all_work()")
            elif random.random() < 0.4:
                tests.append(self.cache_tests[part].download(next(self.numbers)))
            files |= {f"src/{module}.py": "\n".join([*source, ""]), f"tests/test_{module}.py": "\n".join([*tests, ""])}
        return files
