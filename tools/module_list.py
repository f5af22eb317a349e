# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""Reads src/MODULES, for the build (build_plan.py), the dependency checker (modules) and the cost report (cost)."""
import configparser
import dataclasses
import fnmatch
import pathlib


@dataclasses.dataclass
class Module:
    """One section of src/MODULES, whose opening comment describes the keys."""
    path: str
    kind: str
    uses: list[str]
    tests_use: list[str]
    libraries: list[str]
    hot: list[str]
    alone: list[str]
    consensus: list[str]

    @property
    def name(self) -> str:
        """The form of the path that CMake's targets have."""
        return self.path.replace("/", "_")

    @property
    def directory(self) -> str:
        return self.path if self.path == "sim" else f"src/{self.path}"

    def selects(self, patterns: list[str], source: str) -> bool:
        """Returns whether the last pattern that matches the source does not start with "!"."""
        inside = source.removeprefix(f"{self.directory}/").removesuffix(".cpp").removesuffix(".hpp")
        matching = [pattern for pattern in patterns if fnmatch.fnmatchcase(inside, pattern.removeprefix("!"))]
        return bool(matching) and not matching[-1].startswith("!")


def read_modules(root: pathlib.Path) -> dict[str, Module]:
    """Returns the modules by path, in the order of the file."""
    sections = configparser.ConfigParser(interpolation=None)
    sections.read_string((root / "src/MODULES").read_text(), "src/MODULES")
    lists = ["uses", "tests_use", "libraries", "hot", "alone", "consensus"]
    modules = {}
    for path in sections.sections():
        section = sections[path]
        if unknown := set(section) - {"purpose", "kind", *lists}:
            raise SystemExit(f"src/MODULES: [{path}] has an unknown key: {min(unknown)}")
        if (kind := section.get("kind", "host")) not in ("core", "value", "host"):
            raise SystemExit(f"src/MODULES: [{path}] has an unknown kind: {kind}")
        modules[path] = Module(path, kind, *(section.get(key, "").split() for key in lists))
    return modules


def module_of(file: str, modules: dict[str, Module]) -> Module | None:
    """Returns the module of a path that is relative to the repository or to src/."""
    directories = pathlib.PurePosixPath(file.removeprefix("src/")).parents
    return next((modules[str(directory)] for directory in directories if str(directory) in modules), None)


def files_of(module: Module, root: pathlib.Path) -> list[str]:
    """Returns the module's sources and headers, relative to the repository."""
    return sorted(file.relative_to(root).as_posix() for file in (root / module.directory).rglob("*.[ch]pp"))
