# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""Reads tests/long-tests.ini, the list of the tests that `./dev prove` runs."""
import configparser
import dataclasses
import pathlib

FILE = "tests/long-tests.ini"


@dataclasses.dataclass(frozen=True)
class LongTest:
    name: str
    command: str


def read_long_tests(root: pathlib.Path) -> list[LongTest]:
    file = configparser.ConfigParser(interpolation=None)
    file.read_string((root / FILE).read_text())
    tests = []
    for name in file.sections():
        command = file[name]["run"].replace("\n", " ")
        if "parts" in file[name]:
            tests += [LongTest(f"{name}/{number}", command.replace("PART", " ".join(part.split())))
                      for number, part in enumerate(file[name]["parts"].split("|"), 1)]
        else:
            tests.append(LongTest(name, command))
    return tests
