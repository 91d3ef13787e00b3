"""Which items of a Markdown text become requirements."""

import pytest

from postroom.core.checklist import read_checklist, read_requirements
from postroom.errors import TooLarge


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Limit uploads:\n\n- [ ] `POST /a` gets *413*\n- [ ] So does /b", ["`POST /a` gets *413*", "So does /b"]),
        ("Limit uploads:\n* [ ] a\n+ [ ] b\n1. [ ] c\n- [] d", ["a", "b", "c", "d"]),
        ("\ufeff- [ ] a\r\n-\xa0[\xa0]\xa0b\r-\t[ ]\tc  ", ["a", "b", "c"]),
        ("- [ ] a long\n  sentence\n\n  Its details.\n  - [ ] nested", ["a long sentence", "nested"]),
        ("- [ ] twice\n- [ ] twice", ["twice"]),
        ("- [x] done\n- [X] done too\n- [ ] ~~dropped~~\n- [ ] open", ["open"]),
        ("```\n- [ ] fenced\n```\n\n~~~md\n- [ ] fenced\n~~~\n\n    - [ ] indented", []),
        ("- [ ] a\n  ```\n  - [ ] fenced\n  ```", ["a"]),
        ("<!--\n- [ ] hidden\n-->", []),
        ("[ ] no list\n\n- plain\n- [ ]\n- [link](x)\n- an empty list [] here", []),
    ],
)
def test_the_unticked_items_count_word_for_word(text, expected):
    assert read_requirements(text) == expected
    assert read_requirements({"text": text}) == expected


def test_ticked_items_are_known_too():
    assert read_checklist("- [x] done\n- [ ] open").ticked == ["done"]


def test_a_list_past_the_limits_is_refused_with_them():
    items = [f"- [ ] item {number}" for number in range(51)]
    assert len(read_requirements("\n".join(items[:50]))) == 50
    with pytest.raises(TooLarge, match="at most 50 requirements"):
        read_requirements("\n".join(items))
    with pytest.raises(TooLarge, match="at most 500 characters"):
        read_requirements(f"- [ ] {'x' * 501}")
