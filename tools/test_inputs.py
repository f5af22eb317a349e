# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""Finds what the result of a long test depends on: the programs that it tests, and its own files."""
import hashlib
import os
import pathlib
import re
import subprocess
from collections.abc import Iterable

from long_tests import LongTest
from new_code import git_output

# A string in a script, or the directory with which a template literal starts.
PATH_LITERAL = re.compile(r"""['"`]([\w./-]*\w[\w./-]*?)(?:['"`]|/[\w-]*\$\{)""")
# It names the commit, so it changes even if no code does. A test of the release's number lists CMakeLists.txt.
VERSION_LIBRARY = "libversion.a"


def variables_of(test: LongTest) -> list[str]:
    return re.findall(r"\$(\w+)", test.command)


def digest_of(paths: Iterable[pathlib.Path], base: pathlib.Path) -> str:
    digest = hashlib.sha256()
    for path in sorted(paths):
        content = path.read_bytes() if path.is_file() else str(path.readlink() if path.is_symlink() else "").encode()
        digest.update(f"{os.path.relpath(path, base)} {os.access(path, os.X_OK)} {len(content)}\n".encode() + content)
    return digest.hexdigest()


def program_digest(root: pathlib.Path, target: str) -> str:
    """Returns a digest of the objects and libraries that a built program is linked from."""
    build = root / "build/release"
    query = subprocess.check_output(["ninja", "-C", build, "-t", "query", target], text=True)
    inputs = re.findall(r"^    (?:\| )?([^|\s].*)", query.partition("  outputs:")[0], re.MULTILINE)
    return digest_of((build / name for name in inputs if name != VERSION_LIBRARY), build)


def own_files(root: pathlib.Path, test: LongTest) -> set[str]:
    """Returns the test's `files`, those that its command names, and those that its scripts name in turn."""
    def listed(*pathspecs: str) -> set[str]:
        return set(git_output(root, "ls-files", "-coz", "--exclude-standard", "--", *pathspecs).split("\0")) - {""}

    below: dict[str, set[str]] = {}
    for name in listed():
        for path in (name, *map(str, pathlib.PurePath(name).parents[:-1])):
            below.setdefault(path, set()).add(name)
    below.pop("src", None)   # The programs stand for their sources.
    found: set[str] = set()
    waiting = re.sub(r"\./dev accept (\S+)", r"tests/e2e/\1.mjs", test.command).split()
    while waiting:
        for name in below.get(waiting.pop(), set()) - found:
            found.add(name)
            if name.endswith(".mjs") and name.startswith("tests/") and (root / name).is_file():
                for literal in PATH_LITERAL.findall((root / name).read_text()):
                    waiting += [literal, os.path.normpath(os.path.join(name, "..", literal))]
    return found | (listed(*test.files) if test.files else set())


def test_digest(root: pathlib.Path, test: LongTest, programs: dict[str, str]) -> str:
    """`programs` maps each of the test's programs to its program_digest()."""
    outside = [pathlib.Path(os.environ[name]) for name in variables_of(test)]
    inputs = [test.command, *(programs[name] for name in test.programs),
              digest_of((root / name for name in own_files(root, test)), root),
              *(digest_of([path, *path.glob("**/*")], path) for path in outside)]
    return hashlib.sha256("\n".join(inputs).encode()).hexdigest()
