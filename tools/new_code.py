# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""What is new in a checkout: the linters and the rules for comments look at that alone. Files that stood at
BASE improve when a change needs them."""
import functools
import os
import pathlib
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator

from together import included_by

BASE = "44a8218"


def git(root: pathlib.Path, *arguments: str) -> subprocess.CompletedProcess[str]:
    command = ["git", "-C", str(root), *arguments]
    return subprocess.run(command, capture_output=True, text=True, errors="replace", check=False)


def has_base(root: pathlib.Path) -> bool:
    return git(root, "cat-file", "-e", f"{BASE}^{{commit}}").returncode == 0


def is_unchanged_since(root: pathlib.Path, commit: str, paths: list[str]) -> bool:
    """Returns false also if the history lacks the commit."""
    untracked = git(root, "ls-files", "-o", "--exclude-standard", "--", *paths).stdout
    return not untracked and git(root, "diff", "--quiet", commit, "--", *paths).returncode == 0


@functools.cache
def moved_tree(root: pathlib.Path, commit: str = BASE) -> str:
    """Returns a tree with the files of `commit`, also under each path that they were moved to since.

    One diff across many commits misses the move of a file that has also changed a lot."""
    listed = git(root, "ls-tree", "-r", commit).stdout.splitlines()
    entries = {path: entry for entry, path in (line.split("\t") for line in listed)}
    log = git(root, "log", "--reverse", "--format=", "--name-status", "--diff-filter=R", "-M", "-l0", f"{commit}..")
    for old, new in re.findall(r"^R\d+\t(.*)\t(.*)", log.stdout, re.MULTILINE):
        if old in entries:
            entries.setdefault(new, entries[old])
    with tempfile.TemporaryDirectory() as directory:
        environment = {**os.environ, "GIT_INDEX_FILE": f"{directory}/index"}
        lines = "".join(f"{entry}\t{path}\n" for path, entry in entries.items())
        subprocess.run(["git", "update-index", "--index-info"], input=lines, text=True, cwd=root, env=environment,
                       check=True)
        return subprocess.check_output(["git", "write-tree"], text=True, cwd=root, env=environment).strip()


def new_files(root: pathlib.Path) -> list[str]:
    added = git(root, "diff", "--name-only", "--diff-filter=A", "-M", "-l0", moved_tree(root)).stdout.splitlines()
    untracked = git(root, "ls-files", "-o", "--exclude-standard").stdout.splitlines()
    return sorted(name for name in {*added, *untracked} if (root / name).is_file())


def affected_sources(root: pathlib.Path, commit: str, sources: list[str], settings: list[str]) -> list[str]:
    """Returns the C++ sources that differ from `commit`, or that include a header that does. Returns all of them if one
    of the files in `settings` differs in more than the release number and the sanitizers' presets, or if the history
    lacks the commit."""
    difference = git(root, "diff", "--name-only", "--no-renames", commit, "--")
    changed = {*difference.stdout.splitlines(), *git(root, "ls-files", "-o", "--exclude-standard").stdout.splitlines()}
    version_line = r"^project\(hanse VERSION [0-9.]+ LANGUAGES CXX C\)$"
    sanitizer_preset = r'^ *\{"name": "(dev|tsan|fuzz)", "inherits"'
    new_settings = git(root, "diff", "-I", version_line, "-I", sanitizer_preset, commit, "--", *settings)
    if difference.returncode != 0 or new_settings.stdout:
        return sources
    paths = {root / name for name in changed}
    return [name for name in sources if name in changed or included_by(root / name, root) & paths]


def new_lines(root: pathlib.Path) -> Iterator[tuple[str, int, str]]:
    """(file, line number, text) of each line that BASE did not have."""
    name, number = "", 0
    for line in git(root, "diff", "-U0", "-M", "-l0", moved_tree(root)).stdout.splitlines():
        if line.startswith("+++ "):
            name = line[6:]
        elif place := re.match(r"@@ -\S+ \+(\d+)", line):
            number = int(place[1])
        elif line.startswith("+"):
            yield name, number, line[1:]
            number += 1


if __name__ == "__main__":
    print(moved_tree(pathlib.Path.cwd(), sys.argv[1]))
