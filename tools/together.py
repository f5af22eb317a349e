# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""Groups C++ sources into unity translation units.

Most of a source's compile time goes into headers and the templates that they instantiate, and a unit pays that once.
Unlike CMake's UNITY_BUILD, this keeps sources apart if a file-local name of one could change the meaning of the other.
"""
import dataclasses
import functools
import pathlib
import re

ROOT = pathlib.Path(__file__).resolve().parent.parent
# Larger units shorten a full build and lengthen the rebuild after an edit.
UNIT_BYTES_MAX = 130_000
# Declarations at namespace scope start in the first column.
DEFINED = re.compile(r"^(?:template\s*<.*>\s*)?(?:struct|class|enum class|enum|union|concept|using)"
                     r"\s+(?!namespace)(\w+)\b(?!::)"
                     r"|^TEST(?:_[FP])?\((\w+, \w+)|^#define\s+(\w+)"
                     r"|^(?!namespace|extern|TEST|INST|FUZZ|enum|static_assert)"
                     r"[A-Za-z_[][^\n(={]*?\b(?<!::)(\w+)\s*[(={[]",
                     re.MULTILINE)
CONSTANTS = re.compile(r"^(?:static |inline |const).*;", re.MULTILINE)
CONSTANT = re.compile(r"\b(k[A-Z]\w*)\s*[={[(]")
NO_CODE = re.compile(r'''R"\w*\(.*?\)\w*"|'\\?"'|"(?:\\.|[^"\\\n])*"|//[^\n]*''', re.DOTALL)
ANONYMOUS = re.compile(r"^namespace \{.*?^\} +// namespace$", re.MULTILINE | re.DOTALL)
NAMESPACE = re.compile(r"^namespace ([\w:]+) \{", re.MULTILINE)
ALIAS = re.compile(r"^using (\w+) = (.*);", re.MULTILINE)
INCLUDE = re.compile(r'^#include "(.*)"', re.MULTILINE)
# A macro that is defined above an include configures that library.
SETTING = re.compile(r"^#define (.*)(?=(?s:.*)\n#include)", re.MULTILINE)
DIRECTIVE = re.compile(r"^using enum .*", re.MULTILINE)
# Unqualified calls, types and constants. Local variables hide outer names, so they cannot be affected.
USED = re.compile(r"(?<![.>:\w])(?:\w+(?=[(<])|k?[A-Z]\w+)")


def defined_in(text: str) -> set[str]:
    names = {name for match in DEFINED.finditer(text) for name in match.groups() if name}
    return names - {"void", "enum"} | {name for line in CONSTANTS.findall(text) for name in CONSTANT.findall(line)}


@functools.cache
def included_by(file: pathlib.Path, root: pathlib.Path = ROOT) -> frozenset[pathlib.Path]:
    """Returns the project's headers that a file includes, directly or not."""
    candidates = (base / name for name in INCLUDE.findall(file.read_text()) for base in (root / "src", root))
    direct = frozenset(header for header in candidates if header.is_file())
    return direct.union(*(included_by(header, root) for header in direct))


@functools.cache
def declared_by(header: pathlib.Path) -> set[str]:
    return defined_in(header.read_text())


@functools.cache
def namespaces_of(file: pathlib.Path) -> frozenset[str]:
    return frozenset(f"{name}::" for name in NAMESPACE.findall(file.read_text()))


@dataclasses.dataclass
class Unit:
    sources: list[str]
    size: int
    local: set[str]     # names that the sources define for themselves
    used: set[str]
    headers: frozenset[pathlib.Path]
    settings: list[str]     # macros and directives that stay in effect for the following sources
    namespaces: frozenset[str]
    aliases: set[tuple[str, str]]   # A type alias may be repeated.

    def affects(self, other: Unit) -> bool:
        local = self.local - {name for name, _ in self.aliases & other.aliases}
        scopes = tuple(self.namespaces) or ("",)
        return bool(local & other.used) or any(
            local & declared_by(header) and any(inner.startswith(scopes) for inner in namespaces_of(header))
            for header in other.headers - self.headers)

    def accepts(self, other: Unit) -> bool:
        fits = self.size + other.size <= UNIT_BYTES_MAX and self.settings == other.settings
        return fits and not self.affects(other) and not other.affects(self)

    def add(self, other: Unit) -> None:
        self.sources += other.sources
        self.size += other.size
        self.local |= other.local
        self.used |= other.used
        self.headers |= other.headers
        self.namespaces |= other.namespaces
        self.aliases |= other.aliases


def read_source(source: str) -> Unit:
    text = (ROOT / source).read_text()
    headers = included_by(ROOT / source)
    defined = defined_in(text)
    local = defined.difference(*map(declared_by, headers)) | defined_in("\n".join(ANONYMOUS.findall(text)))
    used = defined | set(USED.findall(NO_CODE.sub("", text)))
    settings = SETTING.findall(text) + DIRECTIVE.findall(text)
    return Unit([source], len(text), local - set(settings), used, headers, settings, namespaces_of(ROOT / source),
                set(ALIAS.findall(text)))


def together(sources: list[str]) -> list[list[str]]:
    """Puts each source, in order, into the first unit that accepts it."""
    units: list[Unit] = []
    for source in map(read_source, sources):
        if unit := next((unit for unit in units if unit.accepts(source)), None):
            unit.add(source)
        else:
            units.append(source)
    return [unit.sources for unit in units]
