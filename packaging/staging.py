# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""What the packages of Hanse hold, as a folder like /usr: bin/, share/, lib/."""
import datetime
import functools
import gzip
import json
import os
import pathlib
import platform
import re
import subprocess
from collections.abc import Iterable
from typing import NamedTuple

import kit
import private_openssl

ROOT = pathlib.Path(__file__).resolve().parent.parent
PROGRAM = ROOT / "build" / os.environ.get("HANSE_PRESET", "release") / "hanse"
HTML_MANUAL = ROOT / "build/html"
SUMMARY = "consortium ledger shared by several organisations"
DESCRIPTION = "Works with Ethereum, FISCO BCOS and Hyperledger Fabric clients."
# A system has these in the version of its glibc; every other library can be carried.
OF_GLIBC = re.compile(r"(ld-linux.*|linux-vdso|lib(c|m|dl|rt|pthread|resolv))\.so")
# The program loads it on demand (src/os/transfer.cpp). Preloading makes ldd list it and its dependencies.
LIBCURL = "libcurl.so.4"
LIBRARY_PACKAGE = re.compile(r"lib[a-z0-9.+-]*-dev\b|nlohmann-json3-dev")
CARGO_WORKSPACES = ("bridge", "bridge/tongsuo")
LICENCE_FILE = re.compile(r"(un)?licen[cs]e|copying|notice|copyright", re.IGNORECASE)


class Machine(NamedTuple):
    """What a package is for. Its program and the libraries that it loads are the machine's own; what a package says of
    them comes from this machine's build of the same sources."""
    name: str                               # as `uname -m` says it
    program: pathlib.Path
    ldd: tuple[str | pathlib.Path, ...]     # lists the libraries of a program, with libcurl
    root: pathlib.Path                      # where they lie
    emulator: tuple[str | pathlib.Path, ...] = ()   # the command that runs a program, if this machine cannot


# The machine may prefer the runtime libraries of its own GCC, but the packages use Debian's.
DEBIAN_LIBRARIES = f"/usr/lib/{platform.machine()}-linux-gnu"
THIS = Machine(platform.machine(), PROGRAM,
               ("env", f"LD_PRELOAD={LIBCURL}", f"LD_LIBRARY_PATH={DEBIAN_LIBRARIES}", "ldd"), pathlib.Path("/"))


def output_of(*command: str | pathlib.Path, cwd: str | pathlib.Path | None = None,
              env: dict[str, str] | None = None) -> str:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True, cwd=cwd, env=env).stdout


def arm64() -> Machine:
    """What the preset arm64 compiled, in qemu."""
    root = pathlib.Path(output_of(ROOT / "tools/arm64_root").strip())
    emulator = ("qemu-aarch64", "-L", root)
    ldd = (*emulator, "-E", "LD_TRACE_LOADED_OBJECTS=1", "-E", f"LD_PRELOAD={LIBCURL}")
    return Machine("aarch64", ROOT / "build/arm64/hanse", ldd, root, emulator)


@functools.cache
def version() -> str:
    return output_of(PROGRAM, "--version").split()[1]


def system_version() -> str:
    """Returns the version for dpkg and rpm, which sort a pre-release before its release if it has a tilde."""
    return version().replace("-", "~")


def python_version() -> str:
    return version().replace("-dev", ".dev0")


def built_at() -> int:
    """The time of every file is that of the commit: a commit gives the same bytes each time."""
    stamp = re.search(r"\+(\d{14})\.", version())
    at = datetime.datetime.strptime(stamp[1], "%Y%m%d%H%M%S") if stamp else datetime.datetime(1980, 1, 1)
    return int(at.replace(tzinfo=datetime.UTC).timestamp())


def write(path: pathlib.Path, data: str | bytes, runs: bool = False) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(data.encode() if isinstance(data, str) else data)
    path.chmod(0o755 if runs else 0o644)


def set_times(folder: pathlib.Path, time: int) -> None:
    for path in [folder, *folder.rglob("*")]:
        if path.is_dir():
            path.chmod(0o755)
        os.utime(path, (time, time))


def libraries(machine: Machine) -> dict[str, pathlib.Path]:
    """{name: file} of the shared libraries that not every system has."""
    found = re.findall(r"(\S+) => /(\S+)", output_of(*machine.ldd, machine.program))
    if LIBCURL not in dict(found):
        raise RuntimeError(f"{LIBCURL} for {machine.name} is missing; install libcurl4")
    files = {name: (machine.root / file).resolve() for name, file in found if not OF_GLIBC.match(name)}
    if machine == THIS:   # Installing GCC can redirect Debian's link to a newer copy, which no package owns.
        [own] = re.findall(r"^/usr/lib/\S+/libstdc\+\+\.so\.6\.[\d.]+$", output_of("dpkg", "-L", "libstdc++6"), re.M)
        files["libstdc++.so.6"] = pathlib.Path(own)
    return files


def owners_of(patterns: Iterable[str]) -> set[str]:
    """Returns the installed Debian packages that have these files."""
    return {line.split(":")[0] for line in output_of("dpkg", "-S", *patterns).splitlines()}


def development_packages() -> set[str]:
    """Returns the Debian packages that the program is compiled against."""
    named = set(LIBRARY_PACKAGE.findall((ROOT / "cmake/libraries.cmake").read_text()))
    return named - {"libgtest-dev", "libbenchmark-dev"}


@functools.cache
def shared_library_packages() -> set[str]:
    """Returns the Debian packages of libraries(). dpkg knows a file under either /lib or /usr/lib."""
    return owners_of(f"*/{file.parent.name}/{file.name}" for file in libraries(THIS).values())


@functools.cache
def notices(machine: Machine) -> str:
    """The licences of all that is in the program and the libraries. Each text stands once, after all who have it."""
    packages = development_packages() | shared_library_packages() | {"libc6"}
    files_of = {f"Debian: {name}": [pathlib.Path("/usr/share/doc", name, "copyright")] for name in packages}
    # Debian's copyright files refer to these instead of quoting them.
    files_of["Debian: common licences"] = sorted(pathlib.Path("/usr/share/common-licenses").glob("*-[0-9]*"))
    lists = [output_of("cargo", "metadata", "--quiet", "--locked", "--format-version=1",
                       f"--filter-platform={machine.name}-unknown-linux-gnu", cwd=ROOT / package)
             for package in CARGO_WORKSPACES]
    for crate in (crate for crates in lists for crate in json.loads(crates)["packages"]):
        folder = pathlib.Path(crate["manifest_path"]).parent
        files_of[f"Rust: {crate['name']} {crate['version']}, {crate['license']}"] = [
            file for depth in ("*", "*/*", "*/*/*")   # C that a crate brings has its own, in its folder
            for file in sorted(folder.glob(depth)) if LICENCE_FILE.match(file.name) and file.is_file()]
    files_of["The page of the console"] = [PROGRAM.parent / "page-licences.txt"]
    names_of: dict[str, list[str]] = {}
    for name in sorted(files_of):
        names_of.setdefault("\n".join(file.read_text(errors="replace") for file in files_of[name]), []).append(name)
    return "\n\n".join("\n".join([*names, "", text]) for text, names in names_of.items())


def stage_binary(folder: pathlib.Path, machine: Machine) -> None:
    (folder / "bin").mkdir(parents=True)
    output_of(f"{machine.name}-linux-gnu-strip", "--strip-unneeded", "--remove-section=.comment", machine.program,
              "-o", folder / "bin/hanse")


def stage_monitoring(folder: pathlib.Path) -> None:
    for name in ("alerts.yaml", "dashboard.json"):
        write(folder / "share/hanse" / name, (ROOT / "packaging/monitoring" / name).read_bytes())


def stage_program(folder: pathlib.Path, machine: Machine) -> None:
    """Program, manual page, completion, what Prometheus and Grafana read, the Solidity compiler, licences of others."""
    stage_binary(folder, machine)
    write(folder / "share/man/man1/hanse.1.gz",
          gzip.compress(output_of(PROGRAM, "man", env={"HOME": "~"}).encode(), mtime=0))
    for shell, path in {"bash": "bash-completion/completions/hanse", "zsh": "zsh/site-functions/_hanse",
                        "fish": "fish/vendor_completions.d/hanse.fish"}.items():
        write(folder / "share" / path, output_of(PROGRAM, "completion", shell))
    stage_monitoring(folder)
    for name in ("soljson.js", "soljson-gm.js", "LICENSE"):
        write(folder / "share/hanse/solc" / name, (PROGRAM.parent / "solc" / name).read_bytes())
    for file in filter(pathlib.Path.is_file, (PROGRAM.parent / "kit").rglob("*")):
        write(folder / "share/hanse" / file.relative_to(PROGRAM.parent), file.read_bytes())
    for page in filter(pathlib.Path.is_file, (ROOT / "docs").rglob("*")):   # Errors and alerts cite these pages.
        write(folder / "share/doc/hanse" / page.relative_to(ROOT), page.read_bytes())
    for file, content in kit.read_tree(ROOT / "examples").items():   # The tutorial and the quick starts use them.
        write(folder / "share/doc/hanse/examples" / file, content)
    write(folder / "share/doc/hanse/notices.gz", gzip.compress(notices(machine).encode(), mtime=0))


def stage_html_manual(folder: pathlib.Path) -> None:
    """Copies what tools/html_manual has built."""
    if not (HTML_MANUAL / "index.html").exists():
        raise RuntimeError(f"{HTML_MANUAL} is missing; run ./dev html")
    for file in filter(pathlib.Path.is_file, HTML_MANUAL.rglob("*")):
        write(folder / "share/doc/hanse/html" / file.relative_to(HTML_MANUAL), file.read_bytes())


def stage_service(folder: pathlib.Path) -> None:
    for unit in ("hanse@.service", "hanse-rpc@.service", "hanse-gateway@.service", "hanse-executor@.service",
                 "hanse-export@.service"):
        write(folder / "lib/systemd/system" / unit, (ROOT / "packaging" / unit).read_bytes())
    write(folder / "lib/sysusers.d/hanse.conf", (ROOT / "packaging/sysusers.conf").read_bytes())


def stage_libraries(folder: pathlib.Path, machine: Machine) -> None:
    """Beside the program, which looks there first; for systems that are not the Debian that it was built on."""
    for name, file in libraries(machine).items():
        write(folder / "lib/hanse" / private_openssl.private_name(name), private_openssl.rename(file.read_bytes()))
    write(folder / "bin/hanse", private_openssl.rename((folder / "bin/hanse").read_bytes()), runs=True)
    write(folder / "share/doc/hanse/LICENSE", (ROOT / "LICENSE").read_bytes())
