# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""The packages: hanse_VERSION_ARCH.deb, hanse-VERSION-1.ARCH.rpm, hanse-VERSION-linux-ARCH.tar.gz and a wheel."""
import base64
import email.utils
import gzip
import hashlib
import os
import pathlib
import platform
import tarfile
import tempfile
import time
import zipfile

import glibc
import page_size
import staging

MAINTAINER = "The Hanse authors <hanse@localhost>"
OVERRIDES = """# Who builds the package looks after it: there is no address for all of them.
hanse: bogus-mail-host
hanse: bogus-mail-host-in-debian-changelog
"""
CHANGELOG = """hanse ({version}) stable; urgency=medium

  * Made from the sources that the version names.

 -- {maintainer}  {date}
"""
COPYRIGHT = """Copyright {year} the Hanse authors

Hanse is under the Apache License 2.0, whose text is in /usr/share/common-licenses/Apache-2.0. The program contains
code of the libraries whose licences are in notices.gz beside this file. The Solidity compiler in
/usr/share/hanse/solc is a program of its own under the GPL 3 (/usr/share/common-licenses/GPL-3); its LICENSE says more.
The licences of the scripts in the HTML manual are in html/assets.
"""
# dpkg-shlibdeps does not see libcurl, which is loaded on demand. CURLOPT_QUICK_EXIT needs version 7.87.
CONTROL = """Package: hanse
Version: {version}
Architecture: {architecture}
Maintainer: {maintainer}
Installed-Size: {size}
Depends: {libraries}, libcurl4 (>= 7.87.0), systemd-standalone-sysusers | systemd
Recommends: ca-certificates, tzdata, libedit2
Suggests: libpq5, libmariadb3, librdkafka1, libldap-2.5-0
Section: net
Priority: optional
Description: {summary}
 {description}
 .
 The service hanse@NAME runs the node whose folder is /var/lib/hanse/NAME.
"""
METADATA = """Metadata-Version: 2.1
Name: hanse
Version: {version}
Summary: {summary}
License: Apache-2.0

{description}
"""


def write_papers(folder: pathlib.Path) -> None:
    """What Debian wants to find beside a program."""
    at = staging.built_at()
    changes = CHANGELOG.format(version=staging.system_version(), maintainer=MAINTAINER,
                               date=email.utils.formatdate(at))
    staging.write(folder / "usr/share/doc/hanse/changelog.gz", gzip.compress(changes.encode(), mtime=0))
    staging.write(folder / "usr/share/doc/hanse/copyright", COPYRIGHT.format(year=time.gmtime(at).tm_year))
    staging.write(folder / "usr/share/lintian/overrides/hanse", OVERRIDES)


def packages_of_libraries(machine: staging.Machine) -> str:
    """With the versions that the program needs. dpkg-shlibdeps reads the control file of a source package, and knows
    only what is installed here: a program for another machine must need the same libraries."""
    if staging.libraries(machine).keys() != staging.libraries(staging.THIS).keys():
        raise RuntimeError(f"{machine.program} and {staging.PROGRAM} need different libraries")
    with tempfile.TemporaryDirectory() as source:
        staging.write(pathlib.Path(source, "debian/control"), "Source: hanse\n\nPackage: hanse\nArchitecture: any\n")
        program = pathlib.Path(source, "debian/hanse/usr/bin/hanse")     # in the folder of a package, as it expects
        program.parent.mkdir(parents=True)
        pathlib.Path(source, "debian/hanse/DEBIAN").mkdir()
        program.symlink_to(staging.PROGRAM)
        answer = staging.output_of("dpkg-shlibdeps", "-O", f"-l{staging.DEBIAN_LIBRARIES}", f"-e{program}", cwd=source)
    return answer.strip().split("shlibs:Depends=")[1]


def write_control(folder: pathlib.Path, machine: staging.Machine) -> None:
    architecture = staging.output_of("dpkg-architecture", f"-t{machine.name}-linux-gnu", "-qDEB_HOST_ARCH").strip()
    files = sorted(path for path in folder.rglob("*") if path.is_file())
    control = CONTROL.format(version=staging.system_version(), maintainer=MAINTAINER, architecture=architecture,
                             libraries=packages_of_libraries(machine),
                             size=sum(path.stat().st_size for path in files) // 1024,
                             summary=staging.SUMMARY, description=staging.DESCRIPTION)
    sums = [f"{hashlib.md5(path.read_bytes()).hexdigest()}  {path.relative_to(folder)}\n" for path in files]
    staging.write(folder / "DEBIAN/control", control)
    staging.write(folder / "DEBIAN/md5sums", "".join(sums))
    for script in (staging.ROOT / "packaging/deb").iterdir():
        staging.write(folder / "DEBIAN" / script.name, script.read_bytes(), runs=True)


def write_deb(directory: pathlib.Path, machine: staging.Machine) -> pathlib.Path:
    with tempfile.TemporaryDirectory() as place:
        folder = pathlib.Path(place, "hanse")
        (folder / "DEBIAN").mkdir(parents=True)
        (folder / "var/lib/hanse").mkdir(parents=True)
        staging.stage_program(folder / "usr", machine)
        staging.stage_html_manual(folder / "usr")
        staging.stage_service(folder / "usr")
        zsh = folder / "usr/share/zsh"
        (zsh / "site-functions").rename(zsh / "vendor-completions")   # where Debian's zsh looks
        page_size.check(folder, machine)
        write_papers(folder)
        write_control(folder, machine)
        staging.set_times(folder, staging.built_at())
        staging.output_of("dpkg-deb", "--root-owner-group", "--threads-max=1", "--build", folder, directory,
                          env={**os.environ, "SOURCE_DATE_EPOCH": str(staging.built_at())})
    return next(directory.glob("*.deb"))


def stage_self_contained(folder: pathlib.Path, machine: staging.Machine) -> None:
    """Stages the content of the tarball and the rpm, which needs no library of the system."""
    staging.stage_program(folder, machine)
    staging.stage_html_manual(folder)
    staging.stage_service(folder)
    staging.stage_libraries(folder, machine)
    glibc.stage(folder, machine)
    page_size.check(folder, machine)


def pack_rpm(folder: pathlib.Path, directory: pathlib.Path, machine: staging.Machine, version: str) -> pathlib.Path:
    """Packs a staged root directory. HOME is replaced so that the user's ~/.rpmmacros cannot change the result."""
    with tempfile.TemporaryDirectory() as work:
        macros = {"_topdir": work, "_dbpath": f"{work}/database", "_rpmdir": directory.resolve(),
                  "_rpmfilename": "%%{NAME}-%%{VERSION}-%%{RELEASE}.%%{ARCH}.rpm", "hanse_staged": folder,
                  "hanse_version": version, "hanse_summary": staging.SUMMARY[0].upper() + staging.SUMMARY[1:],
                  "hanse_description": staging.DESCRIPTION}
        staging.output_of("rpmbuild", "-bb", "--quiet", f"--target={machine.name}-linux",
                          *(f"--define={name} {value}" for name, value in macros.items()),
                          staging.ROOT / "packaging/rpm/hanse.spec",
                          env={**os.environ, "HOME": work, "SOURCE_DATE_EPOCH": str(staging.built_at())})
    return directory / f"hanse-{version}-1.{machine.name}.rpm"


def write_rpm(directory: pathlib.Path, machine: staging.Machine) -> pathlib.Path:
    with tempfile.TemporaryDirectory() as place:
        folder = pathlib.Path(place, "hanse")
        (folder / "var/lib/hanse").mkdir(parents=True)
        stage_self_contained(folder / "usr", machine)
        staging.set_times(folder, staging.built_at())
        return pack_rpm(folder, directory, machine, staging.system_version())


def owned_by_root(entry: tarfile.TarInfo) -> tarfile.TarInfo:
    entry.uid = entry.gid = 0
    entry.uname = entry.gname = "root"
    return entry


def pack_tar(folder: pathlib.Path, path: pathlib.Path, level: int = 9) -> None:
    """Writes a gzip-compressed tarball whose only top-level entry is the directory. Entries are sorted by name."""
    with gzip.GzipFile(path, "wb", level, mtime=0) as file, tarfile.open(fileobj=file, mode="w") as archive:
        archive.add(folder, folder.name, filter=owned_by_root)


def write_tar(directory: pathlib.Path, machine: staging.Machine) -> pathlib.Path:
    name = f"hanse-{staging.version()}-linux-{machine.name}"
    path = directory / f"{name}.tar.gz"
    with tempfile.TemporaryDirectory() as place:
        folder = pathlib.Path(place, name)
        stage_self_contained(folder, machine)
        staging.set_times(folder, staging.built_at())
        pack_tar(folder, path)
    return path


def wheel_tag(machine: staging.Machine) -> str:
    """For every Linux whose glibc is not older than that of this machine: everything else is carried."""
    return f"py3-none-manylinux_{platform.libc_ver()[1].replace('.', '_')}_{machine.name}"


def zip_files(folder: pathlib.Path, path: pathlib.Path) -> None:
    """All files by name, then the list of their hashes, as the format of wheels asks."""
    record = next(folder.glob("*.dist-info")) / "RECORD"
    lines: list[str] = []
    with zipfile.ZipFile(path, "w") as archive:
        for file in [*sorted(file for file in folder.rglob("*") if file.is_file()), record]:
            name = file.relative_to(folder).as_posix()
            data = file.read_bytes() if file != record else "".join([*lines, f"{name},,\n"]).encode()
            digest = base64.urlsafe_b64encode(hashlib.sha256(data).digest()).rstrip(b"=").decode()
            lines.append(f"{name},sha256={digest},{len(data)}\n")
            entry = zipfile.ZipInfo(name, time.gmtime(staging.built_at())[:6])
            entry.compress_type = zipfile.ZIP_DEFLATED
            entry.external_attr = (0o100755 if ".data/scripts/" in name else 0o100644) << 16
            archive.writestr(entry, data)


def write_wheel(directory: pathlib.Path, machine: staging.Machine, has_html: bool = True) -> pathlib.Path:
    release, tag = f"hanse-{staging.python_version()}", wheel_tag(machine)
    path = directory / f"{release}-{tag}.whl"
    with tempfile.TemporaryDirectory() as place:
        folder = pathlib.Path(place)
        data, about = folder / f"{release}.data", folder / f"{release}.dist-info"
        staging.stage_program(data / "data", machine)
        if has_html:
            staging.stage_html_manual(data / "data")
        staging.stage_libraries(data / "data", machine)
        page_size.check(data, machine)
        (data / "data/bin").rename(data / "scripts")
        staging.write(about / "METADATA", METADATA.format(version=staging.python_version(), summary=staging.SUMMARY,
                                                          description=staging.DESCRIPTION))
        staging.write(about / "WHEEL",
                      f"Wheel-Version: 1.0\nGenerator: hanse\nRoot-Is-Purelib: false\nTag: {tag}\n")
        zip_files(folder, path)
    return path
