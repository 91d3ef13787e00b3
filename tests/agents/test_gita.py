"""gita's registry is read after people have edited it."""

import pytest

from postroom.agents.gita import find_repositories


@pytest.mark.parametrize(
    "text",
    [
        "   \n/src/shop,shop,,\n",
        "\ufeff/src/shop,shop\r\n,,,\r\n",
        ' /src/shop , "shop"\n',
        "# mine\n/src/shop;shop;;\n",
    ],
)
def test_an_edited_registry(tmp_path, monkeypatch, text):
    monkeypatch.setenv("GITA_PROJECT_HOME", str(tmp_path))
    (tmp_path / "gita").mkdir()
    (tmp_path / "gita/repos.csv").write_text(text)
    assert find_repositories("/src/shop/cart") == ("shop",)
