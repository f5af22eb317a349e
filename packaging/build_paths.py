# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""Finds paths of the build machine in a package's binaries. Such a path can reveal the builder's name, and prevents
anyone else from reproducing the package."""
import os
import pathlib
import re
import tempfile

import glibc
import staging


def build_directories() -> set[pathlib.Path]:
    """Returns the checkout, the home directory and the caches, each also with its symbolic links resolved."""
    home, variables = pathlib.Path.home(), ("CARGO_HOME", "RUSTUP_HOME", "HANSE_BRIDGE_CACHE", "XDG_CACHE_HOME")
    directories = [staging.ROOT, home, home / ".cargo", home / ".cache",
                   *(pathlib.Path(path) for path in map(os.getenv, variables) if path)]
    return {path for directory in directories for path in (directory.absolute(), directory.resolve())}


def find(content: bytes, directory: pathlib.Path) -> list[str]:
    """Returns the paths in the content that start with the directory.

    Messages and URLs also contain names such as /root and /opt/hanse, so those count only if one of their entries
    follows. A top-level name must also start the path. Others need not, because Rust does not terminate its strings."""
    is_top_level = len(directory.parts) == 2
    prefixes = list(directory.glob("*")) if is_top_level or directory.name == "hanse" else [directory]
    if not directory.name or not prefixes or bytes(directory) not in content:
        return []
    start = rb"(?<![\w.-])" if is_top_level else b""
    pattern = start + rb"(?:%b)(?![\w.-])[\w./+-]*" % b"|".join(re.escape(bytes(prefix)) for prefix in prefixes)
    return [os.fsdecode(path) for path in re.findall(pattern, content)]


def find_in_binaries(machine: staging.Machine) -> list[str]:
    """Searches the binaries that are compiled on this machine: the stripped program and the launcher."""
    with tempfile.TemporaryDirectory() as place:
        folder = pathlib.Path(place)
        staging.stage_binary(folder, machine)
        glibc.compile_launcher(folder / "bin/launcher", machine)
        contents = [binary.read_bytes() for binary in folder.glob("bin/*")]
    directories = build_directories()
    return sorted({path for content in contents for directory in directories for path in find(content, directory)})
