# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""Writes the statement of payments.mjs as different programs save it, reads reports, and measures commands.

files.py write PLAN PATH    The file's name selects the style.
files.py read PATH          Prints the rows of a CSV report, or of a workbook's second sheet, as JSON.
files.py measure COMMAND    Prints the command's result, CPU time and peak memory as JSON.
"""

import csv
import json
import resource
import subprocess
import sys
import zipfile
from collections import namedtuple
from collections.abc import Iterator
from datetime import datetime, timedelta
from functools import cache
from pathlib import Path
from typing import Any
from xml.etree import ElementTree
from zoneinfo import ZoneInfo

import xlsxwriter  # type: ignore[import-not-found]

Payment = namedtuple("Payment", "id time payer payee cents")
PAYEES = ["Müller; Café", 'The "Best", Ltd', "Total"]
HEADER = ["Reference", "Booked", "Payer", "Payee", "Amount"]
FULL_WIDTH = {code: code + 0xFEE0 for code in range(0x21, 0x7F)}
SWAP_SEPARATORS = str.maketrans(",.", ".,")


def payments(plan: dict[str, Any]) -> Iterator[Payment]:
    """Yields the statement's rows. A damaged id is a float, and an unreadable amount is None."""
    start = datetime.fromtimestamp(plan["start"], ZoneInfo("Europe/Berlin")).replace(tzinfo=None)
    plants = dict(plan["plants"])
    for i in range(plan["rows"]):
        time = start + timedelta(seconds=i // plan["batch"])
        row = Payment(
            str(202601000000000001 + i * 1000),
            time,
            f"0x{0xABC000 + i % 97:040X}",
            PAYEES[i % 3],
            1 + i * 7919 % 1_000_000,
        )
        if i not in plants:
            yield row
            continue
        yield from {
            "amount": [row._replace(cents=row.cents + 2)],
            "rounded": [row._replace(cents=row.cents + 1)],
            "payee": [row._replace(payee="=1+1\n<b>")],
            "late": [row._replace(time=time + timedelta(hours=1))],
            "missing": [],
            "extra": [row, row._replace(id=f"X{i}")],
            "twice": [row, row],
            "damaged": [row._replace(id=float(row.id))],
            "unreadable": [row._replace(cents=None)],
        }[plants[i]]


def plain(cents: int) -> str:
    return f"{cents // 100}.{cents % 100:02}"


def grouped(cents: int) -> str:
    return f"{cents // 100:,}.{cents % 100:02}"


Style = namedtuple("Style", "encoding separator time amount id title total", defaults=(plain, "{}", "", ""))
STYLES = {
    "plain.csv": Style("utf-8", ",", "%Y-%m-%dT%H:%M:%S+01:00"),
    "us.csv": Style(
        "utf-8-sig", ",", "%m/%d/%Y %I:%M:%S %p", lambda c: "€" + grouped(c), '="{}"', "Statement\r\n", "Total"
    ),
    "german.csv": Style(
        "cp1252",
        ";",
        "%d.%m.%y %H:%M",
        lambda c: grouped(c).translate(SWAP_SEPARATORS) + " €",
        "{}",
        "Umsätze;Januar\r\n\r\n",
        "Summe",
    ),
    "chinese.csv": Style(
        "gb18030",
        ",",
        "%Y年%m月%d日 %H:%M:%S",
        lambda c: plain(c).translate(FULL_WIDTH),
        "`{}",
        "账户交易明细\r\n",
        "合计",
    ),
    "unicode.tsv": Style("utf-16", "\t", "%d/%m/%Y %H:%M:%S"),
    "pipes.txt": Style("utf-16-be", "|", "%Y%m%d%H%M%S", plain, "\t{}", "sep=|\r\n"),
}


def write_csv(rows: Iterator[Payment], path: Path) -> None:
    style = STYLES[path.name]
    format_time = cache(lambda time: time.strftime(style.time))
    with path.open("w", encoding=style.encoding, newline="") as file:
        file.write(style.title)
        writer = csv.writer(file, delimiter=style.separator)
        writer.writerow(HEADER)
        total = 0
        for row in rows:
            reference = f"{row.id:.5E}" if isinstance(row.id, float) else style.id.format(row.id)
            amount = "n/a" if row.cents is None else style.amount(row.cents)
            writer.writerow([reference, format_time(row.time), row.payer, row.payee, amount])
            total += row.cents or 0
        if style.total:
            writer.writerow([style.total, "", "", "", style.amount(total)])


def write_json_lines(rows: Iterator[Payment], path: Path) -> None:
    with path.open("w") as file:
        for row in rows:
            reference = int(row.id) if str(row.id).isdigit() else row.id
            values = [reference, row.time.isoformat(), row.payer, row.payee, row.cents and row.cents / 100]
            print(json.dumps(dict(zip(HEADER, values, strict=True))), file=file)


def write_workbook(rows: Iterator[Payment], path: Path) -> None:
    # The second style also has inline strings instead of shared ones.
    is_1904 = path.name == "1904.xlsx"
    options = {
        "date_1904": is_1904,
        "constant_memory": is_1904,
        "strings_to_formulas": False,
        "strings_to_urls": False,
        "default_date_format": "dd/mm/yy hh:mm",
    }
    with xlsxwriter.Workbook(path, options) as book:
        sheet = book.add_worksheet()
        sheet.merge_range(0, 0, 0, 4, "Statement")
        sheet.write_row(2, 0, HEADER)
        total = 0.0
        for number, row in enumerate(rows, 3):
            sheet.write_row(number, 0, [*row[:4], "n/a" if row.cents is None else row.cents * 0.01])
            total += (row.cents or 0) * 0.01
        sheet.write(number + 1, 0, "Total")
        sheet.write_formula(number + 1, 4, f"=SUM(E4:E{number + 1})", None, total)


def read_report(path: Path) -> list[list[str]]:
    if path.suffix == ".csv":
        with path.open(encoding="utf-8-sig", newline="") as file:
            return list(csv.reader(file))
    with zipfile.ZipFile(path) as book:
        sheet = ElementTree.fromstring(book.read("xl/worksheets/sheet2.xml"))
    assert sheet.find(".//{*}f") is None, "the report has a formula"
    return [["".join(cell.itertext()) for cell in row] for row in sheet.findall(".//{*}row")]


def measure(command: tuple[str, ...]) -> dict[str, object]:
    result = subprocess.run(command, capture_output=True, encoding="utf-8", check=False)
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return {
        "status": result.returncode,
        "stdout": result.stdout,
        "stderr": result.stderr,
        "seconds": usage.ru_utime + usage.ru_stime,
        "megabytes": usage.ru_maxrss * 1024 / 1e6,
    }


def main(action: str, *args: str) -> None:
    if action == "write":
        path = Path(args[1])
        write = {".xlsx": write_workbook, ".jsonl": write_json_lines}.get(path.suffix, write_csv)
        write(payments(json.loads(args[0])), path)
    else:
        print(json.dumps(read_report(Path(args[0])) if action == "read" else measure(args)))


if __name__ == "__main__":
    main(*sys.argv[1:])
