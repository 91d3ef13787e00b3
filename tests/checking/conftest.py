import pytest

from checking.cart import add_cart
from unattended.runners.repositories import sh


@pytest.fixture
def shop(tmp_path):
    sh(tmp_path, "git init -qb main shop")
    add_cart(tmp_path / "shop")
    return tmp_path / "shop"
