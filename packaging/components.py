# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""Finds the third-party software in the packages, from the build's own records. sbom.py writes the result."""
import functools
import json
import pathlib
import re
import urllib.parse
from collections.abc import Iterable, Iterator
from typing import Literal, NamedTuple

import staging

# static: compiled into the binary. headers: only its headers are. bundled: separate files in the package. system: the
# binary loads the system's copy.
Inclusion = Literal["static", "headers", "bundled", "system"]
# dpkg-query and tools/arm64_root print this for each package.
DEBIAN_FORMAT = "${Package} ${Version} ${source:Package} ${source:Version}\n"
DEBIAN_RELEASE = "12"


class Component(NamedTuple):
    purl: str
    name: str
    version: str   # empty if it is whichever the system has
    licence: str   # empty if unknown; an SPDX expression, except for Debian's packages
    inclusion: Inclusion
    # Debian's security advisories name source packages. Both are empty unless this is a Debian package with a version.
    source_name: str = ""
    source_version: str = ""


def component(kind: str, name: str, version: str, licence: str, inclusion: Inclusion) -> Component:
    purl = f"pkg:{kind}/{urllib.parse.quote(name)}@{urllib.parse.quote(version, safe='')}"
    return Component(purl, name, version, licence, inclusion)


def debian_licence(copyright_text: str) -> str:
    """Returns the main licence in a machine-readable copyright file, by Debian's name for it."""
    for paragraph in copyright_text.split("\n\n"):
        if re.search(r"^Files:\s+\*\s", paragraph, re.MULTILINE):
            found = re.search(r"^License: *(\S.*)", paragraph, re.MULTILINE)
            return found[1].strip() if found else ""
    return ""


def debian_components(inclusions: dict[str, Inclusion], machine: staging.Machine) -> Iterator[Component]:
    if machine.root == staging.THIS.root:
        listing = staging.output_of("dpkg-query", f"--showformat={DEBIAN_FORMAT}", "--show", *inclusions)
    else:
        listing = (machine.root / "versions").read_text()
    versions = {name: rest for name, *rest in map(str.split, listing.splitlines())}
    for name, inclusion in inclusions.items():
        version, source, source_version = versions[name]
        licence = debian_licence(pathlib.Path("/usr/share/doc", name, "copyright").read_text(errors="replace"))
        if inclusion == "system":
            yield Component(f"pkg:deb/debian/{urllib.parse.quote(name)}", name, "", licence, inclusion)
            continue
        found = component("deb/debian", name, version, licence, inclusion)
        upstream = urllib.parse.quote(f"{source}@{source_version}", safe="")
        yield found._replace(purl=f"{found.purl}?distro=debian-{DEBIAN_RELEASE}&upstream={upstream}",
                             source_name=source, source_version=source_version)


@functools.cache
def static_packages() -> set[str]:
    """Returns the Debian packages whose archives and objects the linker read (cmake/stale.cmake records them)."""
    inputs = staging.PROGRAM.with_name("hanse.link.d").read_text().split()
    files = {pathlib.Path(name).resolve() for name in inputs if re.fullmatch(r"/(usr/)?lib/.*\.[ao]", name)}
    return staging.owners_of(map(str, files))


def debian_libraries(machine: staging.Machine, has_libraries: bool, has_glibc: bool) -> Iterable[Component]:
    inclusions: dict[str, Inclusion] = dict.fromkeys(staging.development_packages(), "headers")
    for name in static_packages():
        inclusions[name] = "static"
    for name in staging.shared_library_packages():
        inclusions[name] = "bundled" if has_libraries else "system"
    inclusions["libc6"] = "bundled" if has_glibc else "system"
    return debian_components(inclusions, machine)


def rust_crates(machine: staging.Machine) -> Iterator[Component]:
    """Omits build scripts' dependencies and macros, which are not linked, and Hanse's own crates, which have a path."""
    for workspace in staging.CARGO_WORKSPACES:
        depth = ["--depth=1"] if workspace == "bridge/tongsuo" else []   # Only that crate's C sources are compiled.
        tree = staging.output_of("cargo", "tree", "--quiet", "--locked", "--edges=normal,no-proc-macro",
                                 f"--target={machine.name}-unknown-linux-gnu", "--prefix=none", "--format={p}|{l}|",
                                 *depth, cwd=staging.ROOT / workspace)
        for name, version, licence in re.findall(r"^(\S+) v(\S+)(?: \([^/].*\))?\|(.*)\|", tree, re.MULTILINE):
            yield component("cargo", name, version, re.sub(r" */ *", " OR ", licence), "static")
    compilers = staging.output_of("readelf", "--string-dump=.comment", machine.program)
    for version in re.findall(r"rustc version (\S+)", compilers):
        yield component("generic", "rust-std", version, "MIT OR Apache-2.0", "static")


def cpp_runtime(machine: staging.Machine) -> Iterator[Component]:
    """A cross build loads Debian's copy instead (cmake/standard_library.cmake)."""
    if machine == staging.THIS:
        version = staging.output_of("g++", "-dumpfullversion").strip()
        yield component("generic", "libstdc++", version, "GPL-3.0-or-later WITH GCC-exception-3.1", "static")


def console_packages() -> Iterator[Component]:
    """web/vite.config.mjs lists each package that has code in the console's pages."""
    listing = (staging.PROGRAM.parent / "page-licences.txt").read_text()
    for name, version, licence in re.findall(r"^npm: (\S+) (\S+), (.*)", listing, re.MULTILINE):
        yield component("npm", name, version, "" if licence == "undefined" else licence, "static")


def contract_tools() -> Iterator[Component]:
    """The npm package solc declares the licence of its wrapper, but the packages have only the compiler."""
    [version] = re.findall(r"^soljson\.js is Solidity ([\d.]+)", (staging.PROGRAM.parent / "solc/LICENSE").read_text())
    yield component("npm", "solc", version, "GPL-3.0-only", "bundled")
    library = json.loads((staging.PROGRAM.parent / "kit/packages/@openzeppelin/contracts/package.json").read_text())
    yield component("npm", library["name"], library["version"], library["license"], "bundled")


def manual_assets() -> Iterator[Component]:
    """Yields the scripts and the theme that tools/html_manual copies."""
    directory = staging.ROOT / "tools/manual"
    locked = json.loads((directory / "package-lock.json").read_text())["packages"]
    for name in locked[""]["dependencies"]:
        package = locked[f"node_modules/{name}"]
        yield component("npm", name, package["version"], package.get("license", ""), "bundled")
    [version] = re.findall(r"^zensical-ui==(\S+)", (directory / "requirements.txt").read_text(), re.MULTILINE)
    yield component("pypi", "zensical-ui", version, "MIT", "bundled")


@functools.cache
def in_every_package(machine: staging.Machine) -> list[Component]:
    return [*rust_crates(machine), *cpp_runtime(machine), *console_packages(), *contract_tools(), *manual_assets()]
