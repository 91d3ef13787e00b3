"""The script that the runner starts in place of an agent program. Its turn lasts until the demo deletes a file."""

import re
import sys
import time
from pathlib import Path

from postroom.cli.demo import shop
from postroom.core.request import call

RESULT = {"title": "Return 0 for an empty cart", "summary": "`total` read the first price, which an empty cart lacks."}


def fix(task: str, working: Path) -> None:
    Path("cart.py").write_text(shop.FIXED_CART)
    Path("test_empty_cart.py").write_text(shop.EMPTY_CART_TEST)
    [(todo_id, lease_id)] = re.findall(r"id (\S+) and lease_id ([^,]+)", task)
    call("POST", f"/v1/todos/{todo_id}/complete", {"lease_id": lease_id, "result": RESULT})
    working.touch()
    while working.exists():
        time.sleep(0.1)


if __name__ == "__main__":
    fix(sys.stdin.read(), Path(sys.argv[1]))
