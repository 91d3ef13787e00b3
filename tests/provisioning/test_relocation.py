"""Which paths follow a clone into its copy."""

import os
import shutil
from pathlib import Path
from types import SimpleNamespace

import pytest

from postroom.provisioning import relocation as relocation_module
from postroom.provisioning.relocation import Relocation


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("#!/code/shop/.venv/bin/python", "#!/copy/.venv/bin/python"),
        ("/code/shop:/code/shop/bin", "/copy:/copy/bin"),
        ("'/code/shop'", "'/copy'"),
        ("/code/shop/trees/my fix/src", "/copy/src"),
        ("file:///code/shop/trees/my%20fix", "file:///copy"),
        ("/code/shop-api/src /code/shop.git /code/shops /old/code/shop", None),
    ],
)
def test_only_the_clones_own_path_is_replaced(text, expected):
    relocation = Relocation([Path("/code/shop"), Path("/code/shop/trees/my fix")], Path("/copy"))
    assert relocation.in_text(text) == (expected or text)


def test_each_of_the_linked_packages_in_one_folder_is_replaced_and_no_other():
    followed = {f"node_modules/{name}": Path("/store", name) for name in ("jest", "jest-cli", "vitest")}
    relocation = Relocation([Path("/code/shop")], Path("/copy"), followed)
    for name in ("jest", "jest-cli", "vitest"):
        assert relocation.in_text(f"/store/{name}/main.js") == f"/copy/node_modules/{name}/main.js"
    assert relocation.in_text("/store/mocha/main.js") == "/store/mocha/main.js"


@pytest.mark.parametrize(
    ("link", "expected"),
    [("src", "src"), ("{root}/shop/src", "{root}/in/copy/src"), ("../lib", "{root}/lib"), ("/usr/bin", "/usr/bin")],
)
def test_a_link_follows_the_clone_or_keeps_its_destination(tmp_path, link, expected):
    clone = tmp_path / "shop"
    copy = tmp_path / "in/copy"
    clone.mkdir()
    copy.mkdir(parents=True)
    (clone / "link").symlink_to(link.format(root=tmp_path))
    Relocation([clone], copy).copy(clone, "link", (clone / "link").lstat())
    assert os.readlink(copy / "link") == expected.format(root=tmp_path)


@pytest.mark.parametrize(
    ("location", "expected"),
    [
        ("./", "./"),
        ("../cache/a.zip/", "../../cache/a.zip/"),
        ("./.yarn/__virtual__/a-1/2/cache/a.zip/", "./.yarn/__virtual__/a-1/3/cache/a.zip/"),
        ("./.yarn/__virtual__/a-1/1/packages/a/", "./.yarn/__virtual__/a-1/1/packages/a/"),
    ],
)
def test_yarn_still_finds_its_global_cache(tmp_path, location, expected):
    clone = tmp_path / "shop"
    copy = tmp_path / "in/copy"
    clone.mkdir()
    copy.mkdir(parents=True)
    (clone / ".pnp.cjs").write_text(f'"packageLocation": "{location}",')
    Relocation([clone], copy).copy(clone, ".pnp.cjs", (clone / ".pnp.cjs").stat())
    assert (copy / ".pnp.cjs").read_text() == f'"packageLocation": "{expected}",'


def test_a_binary_file_is_copied_as_it_is(tmp_path):
    content = b"\0" + os.fsencode(tmp_path / "shop")
    for name in ("shop", "copy"):
        (tmp_path / name).mkdir()
    (tmp_path / "shop/cart.so").write_bytes(content)
    status = (tmp_path / "shop/cart.so").stat()
    Relocation([tmp_path / "shop"], tmp_path / "copy").copy(tmp_path / "shop", "cart.so", status)
    assert (tmp_path / "copy/cart.so").read_bytes() == content
    assert (tmp_path / "copy/cart.so").stat().st_nlink == 1


@pytest.mark.parametrize("can_clone", [True, False], ids=["APFS", "ENOTSUP or EXDEV"])
def test_a_mac_clones_the_files_that_do_not_name_the_clone(tmp_path, monkeypatch, can_clone):
    shop = tmp_path / "shop"
    copy = tmp_path / "copy"
    asked = []

    def clonefile(original, target, flags):
        asked.append(os.path.basename(original))
        if not can_clone or os.path.lexists(target):
            return -1
        shutil.copy2(original, target)
        return 0

    monkeypatch.setattr(relocation_module, "_LIBC", SimpleNamespace(clonefile=clonefile))
    shop.mkdir()
    copy.mkdir()
    relocation = Relocation([shop], copy)
    for name, content in {"cart.so": b"\0" * 50_000, "cart.js": b"text", "cart.pth": bytes(shop)}.items():
        (shop / name).write_bytes(content)
        relocation.copy(shop, name, (shop / name).stat())
        assert (copy / name).read_bytes() == content.replace(bytes(shop), bytes(copy))
        assert (copy / name).stat().st_mtime_ns == (shop / name).stat().st_mtime_ns
    assert asked == [b"cart.so", b"cart.js"]
    with pytest.raises(FileExistsError):
        relocation.copy(shop, "cart.js", (shop / "cart.js").stat())
