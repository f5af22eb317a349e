# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""Lists the files and lines that the linters check: those that the first release, BASE, did not have."""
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
RECENT_SECONDS = 12 * 3600
NOT_AN_INCLUDE = "^([^#]|#[^i]|#i[^n])"


def git(root: pathlib.Path, *arguments: str) -> subprocess.CompletedProcess[str]:
    command = ["git", "-C", str(root), *arguments]
    return subprocess.run(command, capture_output=True, text=True, errors="replace", check=False)


def git_output(root: pathlib.Path, *arguments: str) -> str:
    """Raises an error if Git fails, because an empty output would mean that there is nothing to check."""
    return subprocess.check_output(["git", "-C", str(root), *arguments], text=True, errors="replace")


def has_base(root: pathlib.Path) -> bool:
    return git(root, "cat-file", "-e", f"{BASE}^{{commit}}").returncode == 0


@functools.cache
def moved_tree(root: pathlib.Path, commit: str = BASE) -> str:
    """Returns a tree with the files of `commit`, also under each path that they were moved to since.

    One diff across many commits misses the move of a file that has also changed a lot."""
    listed = git_output(root, "ls-tree", "-r", commit).splitlines()
    entries = {path: entry for entry, path in (line.split("\t") for line in listed)}
    log = git_output(root, "log", "--reverse", "--format=", "--name-status", "--diff-filter=R", "-M", "-l0",
                     f"{commit}..")
    for old, new in re.findall(r"^R\d+\t(.*)\t(.*)", log, re.MULTILINE):
        if old in entries:
            entries.setdefault(new, entries[old])
    with tempfile.TemporaryDirectory() as directory:
        environment = {**os.environ, "GIT_INDEX_FILE": f"{directory}/index"}
        lines = "".join(f"{entry}\t{path}\n" for path, entry in entries.items())
        subprocess.run(["git", "update-index", "--index-info"], input=lines, text=True, cwd=root, env=environment,
                       check=True)
        return subprocess.check_output(["git", "write-tree"], text=True, cwd=root, env=environment).strip()


def new_files(root: pathlib.Path) -> list[str]:
    added = git_output(root, "diff", "--name-only", "--diff-filter=A", "-M", "-l0", moved_tree(root)).splitlines()
    untracked = git_output(root, "ls-files", "-o", "--exclude-standard").splitlines()
    return sorted(name for name in {*added, *untracked} if (root / name).is_file())


def last_release(root: pathlib.Path) -> str:
    releases = {path.read_text().strip() for path in root.glob("tests/released/*/commit")}
    distances = {name: int(git_output(root, "rev-list", "--count", f"{name}..HEAD")) for name in releases
                 if git(root, "merge-base", "--is-ancestor", name, "HEAD").returncode == 0}
    if not distances:
        raise SystemExit("cannot tell which files have changed: the history has no release of tests/released")
    return min(distances, key=lambda name: distances[name])


def changed_files(root: pathlib.Path, base: str = "HEAD") -> set[str]:
    """Returns the files that differ from `base`, or that a commit has changed within RECENT_SECONDS before HEAD.

    A move, or an edit of only #include lines, is not a change."""
    since = int(git_output(root, "log", "-1", "--format=%ct")) - RECENT_SECONDS
    edits = ["--name-only", "-M", f"-G{NOT_AN_INCLUDE}"]
    listings = [git_output(root, "diff", *edits, base, "--"),
                git_output(root, "log", "--format=", "-m", f"--max-age={since}", *edits),
                git_output(root, "ls-files", "-o", "--exclude-standard")]
    return {name for listing in listings for name in listing.splitlines()}


def sources_covering(root: pathlib.Path, changed: set[str], sources: list[str]) -> list[str]:
    """Returns the changed sources and, for each changed header, at least one source that includes it."""
    chosen = [name for name in sources if name in changed]
    for header in sorted(name for name in changed if name.endswith(".hpp")):
        nearest_first = sorted(sources, key=lambda name: -len(os.path.commonpath([name, header])))
        includers = (name for name in chosen + nearest_first if root / header in included_by(root / name, root))
        if (includer := next(includers, None)) and includer not in chosen:
            chosen.append(includer)
    return chosen


def new_lines(root: pathlib.Path) -> Iterator[tuple[str, int, str]]:
    """(file, line number, text) of each line that BASE did not have."""
    name, number = "", 0
    for line in git_output(root, "diff", "-U0", "-M", "-l0", moved_tree(root)).splitlines():
        if line.startswith("+++ "):
            name = line[6:]
        elif place := re.match(r"@@ -\S+ \+(\d+)", line):
            number = int(place[1])
        elif line.startswith("+"):
            yield name, number, line[1:]
            number += 1


if __name__ == "__main__":
    print(moved_tree(pathlib.Path.cwd(), sys.argv[1]))
