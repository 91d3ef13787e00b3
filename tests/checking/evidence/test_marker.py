"""When a proof must see that broken code has run."""

from postroom.checking.evidence.mutation import can_print_marker


def test_the_headers_of_an_extension_do_not_excuse_a_python_project():
    assert can_print_marker(["cart.py", "tax.c", "tax.h", "rates.h"])


def test_compiled_code_cannot_print_it():
    assert not can_print_marker(["tool.py", "cart.c", "tax.c"])
    assert not can_print_marker(["cart.hpp"])
