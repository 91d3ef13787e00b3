"""Reading `.postroom.toml`, and making a recipe of it."""

import pytest

from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.core.checks import Check


@pytest.mark.parametrize(
    ("content", "mistake"),
    [
        ("check = 1", "must be a string"),
        ('directory = "../x"', "inside"),
        ('tests = "a"', "list"),
        ("check = ", "Invalid"),
    ],
)
def test_a_mistake_is_named(content, mistake):
    with pytest.raises(ValueError, match=mistake):
        Project.parse(content.encode())


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_file_from_windows_reads_like_a_clean_one(encoding):
    assert Project.parse('check = """\r\na\r\nb"""\r\n'.encode(encoding)) == Project(check="a\nb")


@pytest.mark.parametrize("text", ['\n```toml\ncheck\xa0=\xa0"make test"\n```\n', 'check = "make\xa0test"'])
def test_a_pasted_file_reads_like_a_clean_one(text):
    assert Project.parse(text.encode()) == Project(check="make test")


@pytest.mark.parametrize(
    ("content", "mistake"),
    [
        ('[checks]\ncommand = "a"', "list of tables"),
        ('[[checks]]\nname = "a"', "needs a command"),
        ('[[checks]]\ncheck = "a"', "check cannot be set here; the settings are name"),
        ('[[checks]]\ncommand = "a"\n[[checks]]\ncommand = "a"', "same name: a"),
        ('[[checks]]\ncommand = "a"\nenvironment = {"A;b" = "c"}', "not the name of a variable"),
        ('[[checks]]\ncommand = "a"\nenvironment = {A = 1}', "table of strings"),
        ('only = "pytest"', "placeholder"),
    ],
)
def test_a_mistake_in_a_list_of_checks_is_named(content, mistake):
    with pytest.raises(ValueError, match=mistake):
        Project.parse(content.encode())


def test_a_mistyped_placeholder_gets_a_warning_and_shell_text_none():
    def warn(command):
        return [warning.split()[0] for warning in Recipe.of(Project(check=command)).warnings]

    assert warn("t --xml={reprot} {Report} {file}") == ["{reprot}", "{Report}", "{file}"]
    assert warn("t {report} ${REPORT} ${file} {a,b} {port}; find -exec x {} ; awk '{print}' HEAD^{tree}") == []


@pytest.mark.parametrize(
    ("other", "names"),
    [
        (Check(command="lint"), ["pytest", "lint"]),
        (Check(command="pytest", directory="web"), ["pytest in the root", "pytest in web"]),
        (Check(command="pytest --junitxml={report}"), ["pytest in the root", "pytest in the root (2)"]),
        (Check(name="pytest", command="lint"), ["pytest in the root", "pytest in the root (2)"]),
    ],
)
def test_checks_have_unique_names(other, names):
    recipe = Recipe.of(Project(check="pytest", checks=[other]))
    assert [check.name for check in recipe.checks] == names
