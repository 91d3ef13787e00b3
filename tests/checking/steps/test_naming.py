"""From the name that an agent gives to the tests that have run."""

import pytest

from postroom.checking.evidence.catalog import Catalog, CatalogEntry
from postroom.checking.steps.naming import NameResolver
from postroom.core.requirement_results import NamedTest


def entry(file, function, *cases, status="fails_without_change", **more):
    return CatalogEntry(file=file, function=function, status=status, cases=dict.fromkeys(cases, status), **more)


ENTRIES = [
    entry("app/tests/test_cart.py", "Cart::test_total"),
    entry("app/tests/test_cart.py", "test_limit", "[avatar]", "[-1]", "[1]", digest="abc", is_changed=True),
    entry("app/tests/test_cart.py", "test_twice", is_changed=True),
    entry("app/tests/test_old.py", "test_twice", status="passes_without_change"),
    entry(
        "app/tests/test_old.py", "test_now", status="passes_without_change", old_name="app/tests/test_old.py::test_x"
    ),
    entry("web/cart.test.ts", "cart > adds up 2.5 items"),
    entry("shop/cart/cart_test.go", "TestTotal", "/empty_cart"),
    entry("root_test.go", "TestRoot"),
    entry("src/test/java/com/shop/CartTest.java", "CartTest.testTotal"),
    entry("src/cart.rs", "cart::tests::adds_up"),
    *(entry(f"test_{number}.py", "test_init") for number in range(11)),
]
TOTAL = "app/tests/test_cart.py::Cart::test_total"
ADDS_UP = "web/cart.test.ts > cart > adds up 2.5 items"


def find(name, *, is_complete=True, **known):
    return NameResolver(Catalog(entries=ENTRIES, is_complete=is_complete)).find(NamedTest(name=name, **known))


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        (TOTAL, TOTAL),
        ("test_total", TOTAL),
        ("`test_total()`", TOTAL),
        ("Cart.test_total", TOTAL),
        ("./tests/test_cart.py::test_total", TOTAL),
        ("tests\\test_cart.py::Cart::test_total", TOTAL),
        (f"/home/ann/shop/{TOTAL}", TOTAL),
        ("app.tests.test_cart.Cart.test_total", TOTAL),
        ("test_total (tests.test_cart.Cart.test_total)", TOTAL),
        ("test_total (tests.test_cart.Cart)", TOTAL),
        ("test_limit", "app/tests/test_cart.py::test_limit"),
        ("test_cart.py::test_limit[-1]", "app/tests/test_cart.py::test_limit[-1]"),
        ("test_twice", "app/tests/test_cart.py::test_twice"),  # the one that the change has added
        ("test_old.test_twice", "app/tests/test_old.py::test_twice"),
        ("adds up 2.5 items", ADDS_UP),
        ("cart adds up 2.5 items", ADDS_UP),
        ("cart.test.ts \u203a cart \u203a adds up 2.5 items", ADDS_UP),
        ("example.com/shop/cart.TestTotal", "shop/cart/cart_test.go > TestTotal"),
        ("TestTotal/empty_cart", "shop/cart/cart_test.go > TestTotal/empty_cart"),
        ("--- PASS: TestTotal/empty cart (0.00s)", "shop/cart/cart_test.go > TestTotal/empty_cart"),
        ("shop.TestRoot", "root_test.go > TestRoot"),
        ("tests/test_cart.py::Cart::test_total PASSED [ 50%]", TOTAL),
        ("adds up 2.5 items (45ms)", ADDS_UP),
        ("com.shop.CartTest#testTotal", "src/test/java/com/shop/CartTest.java > CartTest.testTotal"),
        ("tests::adds_up", "src/cart.rs > cart::tests::adds_up"),
    ],
)
def test_a_test_is_found_in_any_usual_spelling(name, expected):
    [test] = find(name)
    assert test.name == expected
    assert test.status != "missing"


@pytest.mark.parametrize(
    "name",
    [
        "test_tot",
        "Other.test_total",
        "test_old.py::test_total",
        "test_limit[post]",
        "test_cart.py",
        "Cart",
        "items",
        "…",
    ],
)
def test_no_other_test_stands_in_for_one_that_does_not_exist(name):
    assert find(name) == [NamedTest(name=name, status="missing")]
    assert find(name, is_complete=False) == [NamedTest(name=name, status="unobserved")]


def test_a_name_of_many_tests_is_ambiguous():
    assert [test.status for test in find("test_init")] == ["ambiguous"]


@pytest.mark.parametrize(
    ("name", "digest", "expected"),
    [
        ("test_cart.py::test_size", "abc", "app/tests/test_cart.py::test_limit"),
        ("test_cart.py::test_size[1]", "abc", "app/tests/test_cart.py::test_limit[1]"),
        ("test_cart.py::test_size[2]", "abc", "test_cart.py::test_size[2]"),
        ("app/tests/test_old.py::test_x", "", "app/tests/test_old.py::test_now"),
    ],
)
def test_a_renamed_test_is_followed(name, digest, expected):
    parameters = "".join(name.partition("[")[1:])
    assert [test.name for test in find(name, digest=digest, parameters=parameters)] == [expected]


def test_a_new_test_with_a_similar_name_is_suggested():
    assert (
        NameResolver(Catalog(entries=ENTRIES)).suggest("Mixin.test_limits")[0] == "app/tests/test_cart.py::test_limit"
    )


def test_what_merged_work_has_shown_of_a_test_still_holds():
    assert [test.status for test in find("test_now")] == ["passes_without_change"]
    assert [test.status for test in find("test_now", status="fails_without_change")] == ["fails_without_change"]
