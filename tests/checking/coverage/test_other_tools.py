"""The account of changed lines with the real Go, c8, Jest and Vitest."""

import json

import pytest

from requirements import require

pytestmark = pytest.mark.matrix

GO = """
    package cart

    import "errors"

    type Cart struct {
        Prices []int
    }

    var ErrEmpty = errors.New("empty") // run

    // Total adds up.
    func Total(price int) (int, error) { // run
        switch { // run
        case price < 0: // not_run
            return 0, errors.New( // not_run
                "negative", // not_run
            ) // not_run
        }
        if price > 0 { // run
            price++ // run
        } else {
            price-- // not_run
        }
        return price, nil // run
    }

    func Unused() int { // not_run
        return 1 // not_run
    }
"""
JAVASCRIPT = """
    'use strict'
    /* Add
       up. */
    function total(price) { // run
      let result // run
      result = price > 0 // run
        ? price // run
        : 0 // not_run
      if (price < 0) // run
        throw new Error( // not_run
          'negative') // not_run
      switch (price) { // run
        case 7: // not_run
          result = 0 // not_run
      }
      return result // run
    }
    const double = (price) => // run
      price * 2 // not_run
    class Cart { // run
      unused() { // not_run
        return 1 // not_run
      }
    }
    module.exports = { total, double, Cart } // run
"""
TYPESCRIPT = """
    import type { Stats } from 'node:fs'
    import { sep } from 'node:path' // run
    export interface Item {
      price: number
    }
    export function total(item: Item): number { // run
      if (!sep) { // run
        return 0 // not_run
      }
      return item.price // run
    }
    export function unused(stats: Stats) { // not_run
      return stats.size // not_run
    }
"""


def package(script, **dependencies):
    return {"package.json": json.dumps({"scripts": {"test": script}, "devDependencies": dependencies})}


def account_with_npm(shop):
    require("npm")
    setup = "npm install --no-package-lock --no-audit --prefer-offline"
    return shop.account({"setup": setup, "check": "npm test"})


@pytest.mark.parametrize("command", ["go test ./...", "make cover"])
def test_go(shop, command):
    require("go")
    shop.commit(
        {
            "go.mod": "module example.com/cart\n",
            "Makefile": b"test:\n\tgo test ./...\ncover:\n\tgo test -coverprofile=cover.out ./...\n",
            "cart.go": GO,
            "cart/cart.go": "package cart\nfunc Other() int { return 1 }\n",
            "cart_test.go": 'package cart\nimport "testing"\nfunc TestTotal(t *testing.T) { Total(1) }\n',
        }
    )
    files = shop.account({"check": command})
    shop.assert_as_marked(files["cart.go"])
    assert files["cart.go"].gaps == [(27, 28)]
    assert files["cart/cart.go"].not_run == [(2, 2)]


def test_node_without_c8(shop):
    test = "require('node:test')('total', () => { require('./cart').total(1) })"
    shop.commit(package("node --test") | {"cart.js": JAVASCRIPT, "cart.test.js": test, "new.js": "exports.a = 1"})
    files = account_with_npm(shop)
    shop.assert_as_marked(files["cart.js"])
    assert files["cart.js"].gaps == [(19, 19), (21, 22)]
    assert files["new.js"].reason == "no test was seen to load it"


def test_jest_and_a_process_that_its_test_starts(shop):
    test = "test('total', () => { require('./cart').total(1); require('child_process').execSync('node cli.js') })"
    config = json.dumps({"collectCoverage": True})
    sources = {"cart.js": JAVASCRIPT, "cli.js": "console.log(1)"}
    shop.commit(package("jest", jest="30.5.2") | sources | {"cart.test.js": test, "jest.config.json": config})
    files = account_with_npm(shop)
    shop.assert_as_marked(files["cart.js"])
    assert files["cli.js"].run == [(1, 1)]
    assert shop.log.failed_measurements == []


def test_vitest_without_a_coverage_provider(shop):
    test = "import { total } from './cart'\ntest('total', () => { total({ price: 1 }) })"
    manifest = package("vitest run --globals", vitest="3.2.7", vite="6")
    config = "export default { test: { coverage: { reporter: ['text'] } } }"
    shop.base = shop.commit(manifest | {"vitest.config.mjs": config})
    shop.commit({"cart.ts": TYPESCRIPT, "cart.test.ts": test})
    shop.assert_as_marked(account_with_npm(shop)["cart.ts"])
    assert shop.log.failed_measurements == []
    assert "setup" not in " ".join(shop.log.steps)


@pytest.mark.parametrize(("script", "dependencies"), [("node --test", {}), ("jest", {"jest": "30.5.2"})])
def test_a_body_on_the_line_of_its_condition(shop, script, dependencies):
    source = """
        exports.total = function (price) { // run
          if (price < 0) return // not_run
          if (price > 99) { price = 99 } // not_run
          if (price === 2) return 0 // run
          if (price || NaN) price++ // not_measured
          return price // run
        }
    """
    test = "(global.test || require('node:test'))('total', () => { [1, 2].map(require('./cart').total) })"
    shop.commit(package(script, **dependencies) | {"cart.js": source, "cart.test.js": test})
    shop.assert_as_marked(account_with_npm(shop)["cart.js"])
    assert "crashes" not in " ".join(shop.log.steps)
