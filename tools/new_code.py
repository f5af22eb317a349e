# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""What is new in a checkout: the linters and the rules for comments look at that alone. Files that stood at
BASE improve when a change needs them."""
import pathlib
import re
import subprocess
from collections.abc import Iterator

BASE = "44a8218"


def git(root: pathlib.Path, *arguments: str) -> subprocess.CompletedProcess[str]:
    command = ["git", "-C", str(root), *arguments]
    return subprocess.run(command, capture_output=True, text=True, errors="replace", check=False)


def has_base(root: pathlib.Path) -> bool:
    return git(root, "cat-file", "-e", f"{BASE}^{{commit}}").returncode == 0


def new_files(root: pathlib.Path) -> list[str]:
    added = git(root, "diff", "--name-only", "--diff-filter=A", "-M", "-l0", BASE).stdout.splitlines()
    untracked = git(root, "ls-files", "-o", "--exclude-standard").stdout.splitlines()
    return sorted(name for name in {*added, *untracked} if (root / name).is_file())


def new_lines(root: pathlib.Path) -> Iterator[tuple[str, int, str]]:
    """(file, line number, text) of each line that BASE did not have."""
    name, number = "", 0
    for line in git(root, "diff", "-U0", "-M", "-l0", BASE).stdout.splitlines():
        if line.startswith("+++ "):
            name = line[6:]
        elif place := re.match(r"@@ -\S+ \+(\d+)", line):
            number = int(place[1])
        elif line.startswith("+"):
            yield name, number, line[1:]
            number += 1
