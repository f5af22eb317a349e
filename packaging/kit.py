# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""Copies the project templates and the contract library to DIRECTORY, in the layout of share/hanse/kit.

    packaging/kit.py DIRECTORY"""
import os
import pathlib
import re
import shutil
import sys

ROOT = pathlib.Path(__file__).resolve().parent.parent
# Running a template or an example creates these directories. Some of them contain keys.
BUILD_OUTPUT = {"node_modules", "target", "build", "dist", "artifacts", "generated", "cache", ".gradle", "data",
                "mychain", "network"}
COPYRIGHT = re.compile(rb"^(//|#|--) Copyright the Hanse authors\n", re.MULTILINE)


def read_tree(directory: pathlib.Path) -> dict[pathlib.Path, bytes]:
    """Follows symbolic links, which some package formats cannot contain."""
    files = {}
    for parent, subdirectories, names in os.walk(directory, followlinks=True):
        subdirectories[:] = set(subdirectories) - BUILD_OUTPUT
        for name in names:
            file = pathlib.Path(parent, name)
            files[file.relative_to(directory)] = file.read_bytes()
    return files


def replace_tree(directory: pathlib.Path, files: dict[pathlib.Path, bytes]) -> None:
    if read_tree(directory) == files:
        return
    shutil.rmtree(directory, ignore_errors=True)
    for name, content in files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_bytes(content)


def main() -> None:
    kit = pathlib.Path(sys.argv[1])
    # A generated project belongs to its user.
    templates = {name: COPYRIGHT.sub(b"", content) for name, content in read_tree(ROOT / "templates").items()}
    replace_tree(kit / "templates", templates)
    licence = {pathlib.Path("LICENSE"): (ROOT / "LICENSE").read_bytes()}
    replace_tree(kit / "packages/@hanse/contracts", read_tree(ROOT / "contracts/src") | licence)


if __name__ == "__main__":
    main()
