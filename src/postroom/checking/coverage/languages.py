"""Tell source files from documentation and generated files, and describe the languages that are parsed."""

import re
from collections.abc import Callable
from dataclasses import dataclass, replace
from posixpath import splitext

import tree_sitter_go
import tree_sitter_javascript
import tree_sitter_python
import tree_sitter_typescript

from postroom.checking.manifests import is_lock_file
from postroom.core.files import decode


def _words(text: str) -> frozenset[str]:
    return frozenset(text.split())


@dataclass(frozen=True, kw_only=True)
class Grammar:
    """A tree-sitter grammar, and the roles of its node types."""

    language: str
    load: Callable[[], object]
    blocks: frozenset[str]
    """Their children are statements, before which another statement can be inserted."""
    clauses: frozenset[str]
    """Lines such as `else:` and `case 1:`, which lead to statements."""
    functions: frozenset[str]
    declarations: frozenset[str] = frozenset()
    """Functions whose first line does nothing until they are called."""
    no_code: frozenset[str]
    crash: bytes
    """A statement that fails a test. Compilers must not see that the code after it is unreachable."""


PYTHON = Grammar(
    language="python",
    load=tree_sitter_python.language,
    blocks=_words("module block"),
    clauses=_words("elif_clause else_clause except_clause finally_clause case_clause"),
    functions=_words("function_definition lambda"),
    no_code=_words("comment line_continuation future_import_statement global_statement nonlocal_statement"),
    crash=b'__import__("os")._exit(97);',
)
GO = Grammar(
    language="go",
    load=tree_sitter_go.language,
    blocks=_words("statement_list"),
    clauses=_words("expression_case type_case communication_case default_case"),
    functions=_words("function_declaration method_declaration func_literal"),
    declarations=_words("function_declaration method_declaration"),
    no_code=_words("comment else package_clause import_declaration type_declaration"),
    crash=b'func() { panic("planted by Postroom") }();',
)
_JAVASCRIPT_DECLARATIONS = _words("function_declaration generator_function_declaration method_definition")
JAVASCRIPT = Grammar(
    language="javascript",
    load=tree_sitter_javascript.language,
    blocks=_words("program statement_block"),
    clauses=_words("catch_clause finally_clause switch_case switch_default"),
    functions=_JAVASCRIPT_DECLARATIONS | _words("arrow_function function_expression generator_function"),
    declarations=_JAVASCRIPT_DECLARATIONS,
    no_code=_words(
        """comment else hash_bang_line empty_statement interface_declaration type_alias_declaration ambient_declaration
        function_signature method_signature abstract_method_signature"""
    ),
    crash=b'if ("postroom".length) throw new Error("planted by Postroom");',
)
_GRAMMARS = {
    ".py": PYTHON,
    ".go": GO,
    **dict.fromkeys(_words(".js .cjs .mjs .jsx"), JAVASCRIPT),
    **dict.fromkeys(_words(".ts .cts .mts"), replace(JAVASCRIPT, load=tree_sitter_typescript.language_typescript)),
    ".tsx": replace(JAVASCRIPT, load=tree_sitter_typescript.language_tsx),
}
_SLASH_COMMENTS = _words(
    ".c .h .cc .cpp .cxx .hpp .m .mm .cs .fs .java .kt .scala .groovy .rs .swift .dart .php .zig .sol .vue .svelte"
)
_HASH_COMMENTS = _words(".rb .ex .pl .pm .r .jl .cr .nim .sh")
_OTHER_SOURCES = _words(".lua .hs .ml .erl .clj .vb .f90")
_HASH_SETTINGS = _words(".toml .yml .yaml .cfg .ini")
_NO_CODE = re.compile(
    r"\.(md|mdx|markdown|rst|adoc|pyi|d\.[cm]?ts|min\.(js|css)|(js|css)\.map)$"
    r"|(^|/)(\.gitignore|\.mailmap|docs?/.*\.txt"
    r"|(README|LICEN[CS]E|COPYING|NOTICE|AUTHORS|CONTRIBUTORS|CHANGES|CHANGELOG|HISTORY|NEWS)(\.txt)?)$"
)
_AUXILIARY = re.compile(
    r"(^|/)(migrations|alembic|docs?|_?examples?|bench(marks?)?|scripts|\.\w+)/"
    r"|(^|/)((setup|noxfile|manage|[aw]sgi)\.py|\.[^/]*)$|\.(conf|config|stories|bench)\.\w+$"
)
_MIGRATION = re.compile(
    r"(^|/)(migrations?|alembic\w*/versions|db/migrate|drizzle(?=/.*\.sql$))/"
    r"(?!(.*/)?((__init__|env|index|(.*[._])?down)\.\w+$|\d+\.undo\.|U[\d._]+__))"  # the ways back of some tools
    r".*\.(py|sql|rb|[cm]?[jt]s)$"
)
_GENERATED = re.compile(r"(?m)^\s*(#|//|/?\*|<!--).*(@generated\b|(?i:generated\b.*\bdo not edit))")
_HEADER = re.compile(r"""(?:\s*(?:(?:#|//|<\?).*|/\*(?s:.*?)(?:\*/|\Z)|<!--(?s:.*?)(?:-->|\Z)|['"]use \w+['"];?))*""")
"""The comments before a file's first code."""
HEADER_BYTES = 1000


def grammar_of(path: str) -> Grammar | None:
    return _GRAMMARS.get(_suffix(path))


def language_of(path: str) -> str:
    """Return a name that the source files of one language share, or "" for a file that no tool measures."""
    if grammar := grammar_of(path):
        return grammar.language
    suffix = _suffix(path)
    return suffix if suffix in _SLASH_COMMENTS | _HASH_COMMENTS | _OTHER_SOURCES else ""


def is_auxiliary(path: str) -> bool:
    """Whether a source file is one that nobody expects tests to load, such as an example or a tool's settings."""
    return bool(_AUXILIARY.search(path))


def is_migration(path: str) -> bool:
    return bool(_MIGRATION.search(path)) and not _NO_CODE.search(path)


def has_no_code(path: str, content: bytes) -> bool:
    """Whether a file is documentation, has only types, or is written by a tool."""
    return bool(_NO_CODE.search(path)) or is_lock_file(path) or is_generated(content)


def is_generated(content: bytes) -> bool:
    """Whether a file begins with a comment that says so. A generator has that comment further down, in its template."""
    header = _HEADER.match(decode(content[:HEADER_BYTES], errors="replace"))
    return bool(header and _GENERATED.search(header[0]))


def no_code_pattern(path: str) -> re.Pattern[bytes]:
    """Return a pattern for the stripped lines without code, for a file that is not parsed."""
    suffix = _suffix(path)
    if suffix in _SLASH_COMMENTS:
        return re.compile(rb"//.*|/\*((?!\*/).)*(\*/)?|\*(/| .*)?|[{}();]*")
    if suffix in _HASH_COMMENTS | _HASH_SETTINGS:
        return re.compile(rb"(#.*|end)?")
    return re.compile(b"")


def _suffix(path: str) -> str:
    return splitext(path)[1].lower()
