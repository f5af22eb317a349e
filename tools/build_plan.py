#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""Turns src/MODULES and the sources into calls of add_module() (cmake/module.cmake), and writes the unity units.

    build_plan.py DIRECTORY PROCESSOR ON|OFF     writes DIRECTORY/modules.cmake; OFF compiles each source separately

A unit has sources of one directory only, and is named after the first of them. Adding or removing a source therefore
recompiles at most its own directory."""
import collections
import pathlib
import re
import sys

from module_list import Module, files_of, read_modules
from together import ROOT, included_by, together

ROLES = {"_test.cpp": "TESTS", "_fuzz.cpp": "FUZZERS", "_bench.cpp": "BENCHES", "_main.cpp": "MAINS"}
SIMD = re.compile(r"_(ifma|fma512|fma)\.cpp$")
INJECTED_BUG = re.compile(r"^[^#/\n]*\b(PLANTED\w*|PROBE)\(", re.MULTILINE)
# Each module gets the first of these precompiled headers (cmake/headers) whose module it depends on.
HEADERS = {"admin": "admin/layout", "fabric": "fabric/config", "ledger": "protocol"}


def dependencies(paths: list[str], modules: dict[str, Module]) -> set[str]:
    found: set[str] = set()
    waiting = list(paths)
    while waiting:
        if (path := waiting.pop()) not in found:
            found.add(path)
            waiting += modules[path].uses
    return found


def precompiled_header(paths: list[str], modules: dict[str, Module]) -> str:
    below = dependencies(paths, modules)
    return next((header for header, needed in HEADERS.items() if needed in below), "host")


def has_injected_bugs(source: str) -> bool:
    """Returns whether the simulator needs its own build of the source (src/base/plant.hpp)."""
    return any(INJECTED_BUG.search(file.read_text()) for file in [ROOT / source, *included_by(ROOT / source)])


def role_of(source: str, module: Module, is_simulated: bool) -> str:
    """Returns the argument of add_module() that lists the source."""
    if role := next((role for suffix, role in ROLES.items() if source.endswith(suffix)), None):
        return role
    if SIMD.search(source):
        return "SIMD"
    if is_simulated and has_injected_bugs(source):
        return "PLANTED"
    return "HOT" if module.selects(module.hot, source) else "COLD"


def write_if_changed(file: pathlib.Path, text: str) -> None:
    if not file.exists() or file.read_text() != text:
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)


def write_units(sources: list[str], module: Module, output: pathlib.Path) -> list[str]:
    directories: dict[str, list[str]] = collections.defaultdict(list)
    for source in sources:
        directories[source if module.selects(module.alone, source) else source.rpartition("/")[0]].append(source)
    files = []
    for unit in (unit for group in directories.values() for unit in together(group)):
        files.append(output / unit[0].removeprefix("src/"))
        write_if_changed(files[-1], "".join(f'#include "{source}"\n' for source in unit))
    return [str(file) for file in files]


def plan(module: Module, modules: dict[str, Module], output: pathlib.Path, processor: str, unity: bool) -> str:
    sources: dict[str, list[str]] = collections.defaultdict(list)
    is_simulated = module.path in dependencies(modules["sim"].uses, modules)
    for source in files_of(module, ROOT):
        if source.endswith(".cpp") and (processor == "x86_64" or not SIMD.search(source)):
            sources[role_of(source, module, is_simulated)].append(source)
    sources.pop("MAINS", None)
    sources["TESTS"] += sources["FUZZERS"]    # The tests replay the corpora.
    if unity:
        for role in ("HOT", "PLANTED", "COLD", "TESTS"):
            sources[role] = write_units(sources[role], module, output)
    arguments = {
        "KIND": [module.kind],
        "HEADER": [precompiled_header(module.uses, modules)],
        "TEST_HEADER": [precompiled_header([module.path, *module.tests_use], modules)],
        "TEST_LEVEL": ["hot" if "tests" in module.hot else "cold"],
        "USES": [f"module_{modules[path].name}" for path in module.uses],
        "TESTS_USE": [f"module_{modules[path].name}" for path in module.tests_use],
        "LIBRARIES": module.libraries,
        **sources,
    }
    lines = [" ".join([key, *(f'"{value}"' for value in values)]) for key, values in arguments.items() if values]
    return f"add_module({module.path}\n  " + "\n  ".join(lines) + ")\n"


def main() -> None:
    output, processor, unity = pathlib.Path(sys.argv[1]), sys.argv[2], sys.argv[3] == "ON"
    modules = read_modules(ROOT)
    calls = [plan(module, modules, output, processor, unity) for module in modules.values()]
    write_if_changed(output / "modules.cmake", "".join(calls))


main()
