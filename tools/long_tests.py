# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""Reads and runs the long tests: those of `./dev prove`, and the rounds of `./dev search`."""
import configparser
import dataclasses
import os
import pathlib
import re
import subprocess

FILE = "tests/long-tests.ini"
DEV_COMMAND = re.compile(r"\./dev (.+)")
SKIPPED = re.compile(r"SKIPPED: .*")
# These would make a test check another program, or fewer cases.
OVERRIDES = {"HANSE", "HANSE_STATETEST", "HANSE_WEB3_URL", "HANSE_TIMEOUT_MIN_MS", "CRYPTO_TEST", "GTEST_FILTER"}


@dataclasses.dataclass(frozen=True)
class LongTest:
    name: str
    command: str
    programs: tuple[str, ...]
    files: tuple[str, ...]
    is_optional: bool


def read_long_tests(root: pathlib.Path, name: str = FILE) -> list[LongTest]:
    file = configparser.ConfigParser(interpolation=None, defaults={"programs": "hanse", "files": "", "optional": "no"})
    file.read_string((root / name).read_text())
    return [LongTest(f"{title}/{number}", command, tuple(file[title]["programs"].split()),
                     tuple(file[title]["files"].split()), file.getboolean(title, "optional"))
            for title in file.sections() for number, command in enumerate(file[title]["run"].splitlines(), 1)]


def select(tests: list[LongTest], names: list[str]) -> list[LongTest]:
    """Returns the tests with these names, each of which is a section or one of its parts."""
    named = {name: [test for test in tests if name in (test.name, test.name.split("/")[0])] for name in names}
    if unknown := [name for name, found in named.items() if not found]:
        sections = dict.fromkeys(test.name.split("/")[0] for test in tests)
        raise SystemExit(f"unknown name {', '.join(unknown)}; choose from {', '.join(sections)}")
    return [test for found in named.values() for test in found]


def run_command(command: str, root: pathlib.Path, log_name: str) -> str:
    """Installs what the command needs, and runs it. Returns why it has not passed, or an empty string."""
    log = root / "build/long-tests" / f"{log_name.replace('/', '-')}.log"
    log.parent.mkdir(parents=True, exist_ok=True)
    setup = "".join(f"./dev setup {arguments} && " for arguments in DEV_COMMAND.findall(command))
    environment = {name: value for name, value in os.environ.items() if name not in OVERRIDES}
    with log.open("w") as output:
        status = subprocess.call(setup + command, shell=True, cwd=root, stdin=subprocess.DEVNULL, stdout=output,
                                 stderr=output, env=environment)
    if status != 0:
        return f"failed with exit status {status}; see {log.relative_to(root)}"
    skipped = SKIPPED.search(log.read_text(errors="replace"))
    return f"is incomplete: {skipped[0]}" if skipped else ""
